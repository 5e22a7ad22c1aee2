//! Noticing that a store is a copy.
//!
//! Trees keep owners and deleted directories in extended attributes, which `tar`, `zip` and the caches of CI hosts
//! drop. So the file `mode` has an attribute that holds its inode number. If that is missing or wrong, every tree is
//! [compared with its sum](super::unchecked) before its next use.

use std::os::unix::fs::MetadataExt;
use std::path::Path;

use rustix::fs::{XattrFlags, getxattr, setxattr};
use rustix::io::Errno;

use super::{Result, at, lock, unchecked};

const ATTRIBUTE: &str = "user.cairn.inode";

pub(super) fn detect(home: &Path) -> Result<()> {
    let marker = home.join("mode");
    let inode = marker.metadata().map_err(at("read", &marker))?.ino().to_string();
    let mut value = [0; 20];
    match getxattr(&marker, ATTRIBUTE, &mut value) {
        Ok(length) if value[..length] == *inode.as_bytes() => return Ok(()),
        // Nothing can be built on such a file system.
        Err(Errno::NOTSUP) => return Ok(()),
        _ => {}
    }
    if rustix::fs::access(&marker, rustix::fs::Access::WRITE_OK) == Err(Errno::ROFS) {
        return Ok(());
    }
    // Another process is doing the same, or has done it.
    let Some(_alone) = lock::alone(&home.join("locks/store"))? else { return Ok(()) };
    unchecked::mark_all(home, unchecked::Kind::Tree)?;
    // If this fails, the next process checks the trees again.
    let _ = setxattr(&marker, ATTRIBUTE, inode.as_bytes(), XattrFlags::empty());
    Ok(())
}
