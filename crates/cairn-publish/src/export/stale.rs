//! What a former export left in the directory. A signature that it wrote would go on vouching
//! for an image that cairn refuses now.

use cairn_core::failure::{Result, doing};
use std::fs;
use std::path::Path;

/// Removes the files that an export writes and that clients look for by name. Everything
/// else in the directory is somebody's own.
pub fn remove(dir: &Path) -> Result<()> {
    let ours = |file: &str| {
        let (stem, end) = file.rsplit_once('.').unwrap_or((file, ""));
        match end {
            "" => stem.strip_prefix("signature-").is_some_and(|n| n.parse::<u32>().is_ok()),
            "link" => stem.starts_with("build."),
            "json" => stem == "snapshot",
            _ => matches!(end, "sig" | "pgp" | "layout"),
        }
    };
    ["lookaside", "sqv", "in-toto"].iter().try_for_each(|name| sweep(&dir.join(name), &ours))
}

fn sweep(directory: &Path, ours: &dyn Fn(&str) -> bool) -> Result<()> {
    let failed = || doing::<std::io::Error>(format!("remove an earlier export from {}", directory.display()));
    let entries = match fs::read_dir(directory) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(()),
        entries => entries.map_err(failed())?,
    };
    for entry in entries {
        let entry = entry.map_err(failed())?;
        if entry.file_type().map_err(failed())?.is_dir() {
            sweep(&entry.path(), ours)?;
            // It goes if that was all.
            let _ = fs::remove_dir(entry.path());
        } else if entry.file_name().to_str().is_some_and(ours) {
            fs::remove_file(entry.path()).map_err(failed())?;
        }
    }
    Ok(())
}
