//! Replacing a file in one step.

use crate::failure::{Result, doing};
use std::fs;
use std::io::Write;
use std::path::Path;

/// Writes a file that is there whole or not at all.
pub fn write_whole(path: &Path, bytes: &[u8]) -> Result<()> {
    let failed = || doing::<std::io::Error>(format!("write {}", path.display()));
    if let Some(directory) = path.parent() {
        fs::create_dir_all(directory).map_err(failed())?;
    }
    // A name that no verifier reads, should this be killed half-way; and never through a link
    // that came with the tree.
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let part = path.with_file_name(format!(".{name}.part"));
    let _ = fs::remove_file(&part);
    let mut file = fs::File::create_new(&part).map_err(failed())?;
    file.write_all(bytes).and_then(|()| file.sync_all()).map_err(failed())?;
    fs::rename(&part, path).map_err(failed())
}
