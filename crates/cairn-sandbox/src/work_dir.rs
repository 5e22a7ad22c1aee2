//! The directory that one run needs on the host's disk, and its removal.
//!
//! overlayfs wants a place of its own on the filesystem of `upper`; all else that a run
//! needs beside its layers lives in memory (see [`crate::root`]).

use std::fs::{self, DirBuilder, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use rustix::fs::{CWD, Dir, FileType, OFlags, getxattr};
use rustix::io::Errno;

use crate::error::Error;
use crate::file::open_at;
use crate::request::Mount;

/// Removes what it made when dropped.
#[derive(Debug)]
pub struct Workplace {
    dir: PathBuf,
    /// How many mounts may need a place besides the root filesystem.
    mounts: usize,
}

impl Workplace {
    /// Prepare `dir`, which may hold the remains of a run that was killed.
    pub fn new(dir: &Path, mounts: &[Mount]) -> Result<Workplace, Error> {
        let host = |path: &Path, source| Error::Host { path: path.to_owned(), source };
        let dir = std::path::absolute(dir).map_err(|source| host(dir, source))?;
        let place = Workplace { dir, mounts: mounts.len() };
        let writable = |&n: &usize| matches!(mounts[n], Mount::Bind { read_only: false, .. });
        let more = (0..mounts.len()).filter(writable).map(|n| place.dir.join(overlay_of(n)));
        for overlay in std::iter::once(place.overlay()).chain(more) {
            let make = || DirBuilder::new().mode(0o755).create(&overlay);
            match make() {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
                    clear(&overlay);
                    make().map_err(|source| host(&overlay, source))?;
                }
                other => other.map_err(|source| host(&overlay, source))?,
            }
        }
        match lacks(&place.dir).map_err(|errno| host(&place.dir, errno.into()))? {
            Some(problem) => Err(Error::Disk { path: place.dir.clone(), problem }),
            None => Ok(place),
        }
    }

    /// The directory itself; in the sandbox's own view, memory covers it.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// For overlayfs.
    pub fn overlay(&self) -> PathBuf {
        self.dir.join("overlay")
    }
}

/// The name of such a place for a writable mount by its number.
pub fn overlay_of(mount: usize) -> String {
    format!("overlay-{mount}")
}

impl Drop for Workplace {
    fn drop(&mut self) {
        clear(&self.overlay());
        (0..self.mounts).for_each(|mount| clear(&self.dir.join(overlay_of(mount))));
    }
}

fn clear(overlay: &Path) {
    // What overlayfs leaves after a run that ended well: a directory of mode 0, which
    // only root may enter, and in it the mark of a volatile mount.
    let work = overlay.join("work");
    let _ = fs::set_permissions(&work, Permissions::from_mode(0o700));
    let incompatible = work.join("incompat");
    let volatile = incompatible.join("volatile");
    let _ = fs::remove_file(volatile.join("dirty"));
    if [&volatile, &incompatible, &work, overlay].iter().all(|dir| fs::remove_dir(dir).is_ok()) {
        return;
    }
    open_up(overlay);
    let _ = fs::remove_dir_all(overlay);
}

/// What the disk of `dir`, which is not empty, lacks. overlayfs mounts such a disk all the same
/// and then shows files that were removed.
fn lacks(dir: &Path) -> Result<Option<&'static str>, Errno> {
    if getxattr(dir, crate::OWNER_XATTR, &mut [0u8; 1][..]) == Err(Errno::OPNOTSUPP) {
        return Ok(Some("this disk has no extended attributes, in which builds record owners and deletions"));
    }
    let open = open_at(CWD, dir, OFlags::RDONLY | OFlags::DIRECTORY)?;
    for entry in Dir::new(open)? {
        if entry?.file_type() == FileType::Unknown {
            return Ok(Some(
                "this file system does not store file types in directory entries (XFS with ftype=0, ext4 without \
                 filetype), so that deleted files would come back",
            ));
        }
    }
    Ok(None)
}

/// Give the owner every right on the directories from `path` down.
fn open_up(path: &Path) {
    if fs::symlink_metadata(path).is_ok_and(|found| found.is_dir()) {
        let _ = fs::set_permissions(path, Permissions::from_mode(0o700));
        for entry in fs::read_dir(path).into_iter().flatten().flatten() {
            open_up(&entry.path());
        }
    }
}
