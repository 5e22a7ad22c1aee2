//! Replacing a file in one step.

use crate::failure::{Result, doing};
use std::fs;
use std::io;
use std::io::Write;
use std::path::Path;

/// Writes a file that is there whole or not at all.
pub fn write_whole(path: &Path, bytes: &[u8]) -> Result<()> {
    // A name that no verifier reads, should this be killed half-way.
    let written = fs::create_dir_all(path.parent().unwrap_or(Path::new("")))
        .and_then(|()| write_through("part", path, bytes));
    written.map_err(doing(format!("write {}", path.display())))
}

/// The same for a file that other processes may be replacing too. Its directory must exist.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    write_through(&std::process::id().to_string(), path, bytes)
}

fn write_through(ending: &str, path: &Path, bytes: &[u8]) -> io::Result<()> {
    let part = path.with_file_name(format!(".{}.{ending}", path.file_name().unwrap_or_default().display()));
    // Never through a link that came with the tree.
    let _ = fs::remove_file(&part);
    let mut file = fs::File::create_new(&part)?;
    let written = file.write_all(bytes).and_then(|()| file.sync_all()).and_then(|()| fs::rename(&part, path));
    written.inspect_err(|_| drop(fs::remove_file(&part)))
}
