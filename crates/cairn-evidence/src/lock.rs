//! Several cairn processes can update what a client remembers at the same time.

use cairn_format::failure::{Result, doing};
use rustix::fs::{FlockOperation, flock};
use std::fs::{self, File};
use std::path::Path;

/// Locks the directory of a file, and makes it if necessary.
pub(crate) fn lock_beside(file: &Path) -> Result<File> {
    let directory = file.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(directory).map_err(doing(format!("make {}", directory.display())))?;
    let lock = File::open(directory).map_err(doing(format!("open {}", directory.display())))?;
    flock(&lock, FlockOperation::LockExclusive).map_err(doing(format!("lock {}", directory.display())))?;
    Ok(lock)
}
