//! What a former export left in the directory. A signature that it wrote would go on vouching
//! for an image that cairn refuses now.

use cairn_core::failure::{Result, doing};
use std::fs;
use std::path::Path;
use walkdir::WalkDir;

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
    let tops = ["lookaside", "sqv", "in-toto"].map(|name| dir.join(name));
    for entry in tops
        .iter()
        .filter(|top| top.exists())
        .flat_map(|top| WalkDir::new(top).min_depth(1).contents_first(true))
    {
        let entry = entry.map_err(doing("remove an earlier export"))?;
        if entry.file_type().is_dir() {
            // It goes if nothing is left in it.
            let _ = fs::remove_dir(entry.path());
        } else if entry.file_name().to_str().is_some_and(ours) {
            fs::remove_file(entry.path()).map_err(doing(format!("remove {}", entry.path().display())))?;
        }
    }
    Ok(())
}
