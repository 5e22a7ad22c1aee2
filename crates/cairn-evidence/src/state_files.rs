//! The files in which a client remembers. Several cairn processes can update them at the same time.

use cairn_format::{Result, doing};
use rustix::fs::{FlockOperation, flock};
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::Path;

/// `None` if there is no such file. Any other fault is an error, because forgetting would allow a rollback.
pub fn read_if_present(file: &Path) -> Result<Option<Vec<u8>>> {
    match fs::read(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        bytes => bytes.map(Some).map_err(doing(format!("read {}", file.display()))),
    }
}

/// Locks the directory of a file, and makes it if necessary.
pub(crate) fn lock_beside(file: &Path) -> Result<File> {
    let directory = file.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(directory).map_err(doing(format!("make {}", directory.display())))?;
    let lock = File::open(directory).map_err(doing(format!("open {}", directory.display())))?;
    flock(&lock, FlockOperation::LockExclusive).map_err(doing(format!("lock {}", directory.display())))?;
    Ok(lock)
}
