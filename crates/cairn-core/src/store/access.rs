//! Whether another user can change a file, or has changed a tree.

use std::fs::{self, Metadata};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use rustix::process::geteuid;

/// Whether somebody else has changed the tree at `root` since it was moved there. The
/// kernel notes when, and nobody can set that time.
pub(super) fn is_changed(root: &Path) -> io::Result<bool> {
    let meta = fs::metadata(root)?;
    Ok(is_open(&meta) || has_changed_since(root, changed(&meta))?)
}

fn has_changed_since(dir: &Path, moved: (i64, i64)) -> io::Result<bool> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let meta = entry.metadata()?;
        if is_open(&meta) && changed(&meta) > moved
            || meta.is_dir() && has_changed_since(&entry.path(), moved)?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether others can change it.
fn is_open(meta: &Metadata) -> bool {
    !is_ours(meta) || !meta.is_symlink() && meta.mode() & 0o022 != 0
}

fn changed(meta: &Metadata) -> (i64, i64) {
    (meta.ctime(), meta.ctime_nsec())
}

pub(super) fn is_ours(meta: &Metadata) -> bool {
    meta.uid() == geteuid().as_raw()
}
