//! A store belongs to one user, and nobody else gets into it.
//!
//! Images have setuid programs and directories that everybody may write to. On the host's
//! file system they would serve every local user, so the store's directories have mode 0700.
//! They inherit neither a group nor an access control list from the directory that the store
//! lies in: an ordinary user's sandbox knows no group but the user's own.

use std::fs::{self, DirBuilder, Metadata};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, chown};
use std::path::Path;

use rustix::io::Errno;
use rustix::process::{getegid, geteuid};

use super::{DIRS, Error, Result, at, unchecked};
use crate::disk::entries;
use crate::disk::file_name;
use crate::disk::set_mode;

/// What else a store may have, and what every ext4 volume has.
const OTHERS: [&str; 8] =
    ["mode", "version", "claims", "users", "stat", "trust.json", "unchecked", "lost+found"];

const LISTS: [&str; 2] = ["system.posix_acl_default", "system.posix_acl_access"];

/// Makes the directories of the store at `home`, or checks that they are ours and closes them.
///
/// Returns false on a read-only disk: what is in the store can still be used.
pub(super) fn claim(home: &Path) -> Result<bool> {
    let parent = home.parent().unwrap_or(home);
    if !home.exists() {
        fs::create_dir_all(parent).map_err(at("make", parent))?;
    }
    // Somebody may keep a store in a directory like /tmp: then only what is in it is closed.
    let mut writable = directory(home, is_dedicated(home))?;
    let is_open = |meta: Metadata| is_ours(&meta) && meta.mode() & 0o077 != 0;
    if writable && fs::metadata(home.join("trees")).is_ok_and(is_open) {
        // Others could reach the trees until now.
        unchecked::mark_all(home, unchecked::Kind::Tree)?;
    }
    for dir in DIRS {
        for (end, _) in dir.match_indices('/') {
            writable &= directory(&home.join(&dir[..end]), true)?;
        }
        writable &= directory(&home.join(dir), true)?;
    }
    Ok(writable)
}

fn is_ours(meta: &Metadata) -> bool {
    meta.uid() == geteuid().as_raw()
}

/// Makes one directory, or checks it and, if it is `only` the store's, closes it.
fn directory(path: &Path, only: bool) -> Result<bool> {
    let new = match DirBuilder::new().mode(0o700).create(path) {
        Ok(()) => true,
        Err(error) if error.kind() == ErrorKind::AlreadyExists => false,
        Err(error) if error.kind() == ErrorKind::ReadOnlyFilesystem => return Ok(false),
        Err(error) => return Err(at("make", path)(error)),
    };
    let meta = owned(path)?;
    if !new && (!only || is_closed(path, &meta)) {
        return Ok(true);
    }
    match close(path, new || meta.mode() & 0o2000 != 0) {
        Err(error) if error.kind() == ErrorKind::ReadOnlyFilesystem => Ok(false),
        closed => closed.map(|()| true).map_err(at("close to others", path)),
    }
}

/// Fails if the directory is somebody else's. A link to another disk is fine as long as
/// nobody else can point it elsewhere.
fn owned(path: &Path) -> Result<Metadata> {
    let meta = fs::metadata(path).map_err(at("open", path))?;
    let link = fs::symlink_metadata(path).map_err(at("open", path))?;
    let owner = if is_ours(&link) { meta.uid() } else { link.uid() };
    match owner == geteuid().as_raw() {
        true => Ok(meta),
        false => Err(Error::Owner { path: path.to_owned(), owner }),
    }
}

fn is_closed(path: &Path, meta: &Metadata) -> bool {
    let has = |list| rustix::fs::getxattr(path, list, &mut [0u8; 0]).is_ok();
    meta.mode() & 0o7077 == 0 && !LISTS.into_iter().any(has)
}

/// `inherited`: the group may be that of the directory above.
fn close(path: &Path, inherited: bool) -> io::Result<()> {
    for list in LISTS {
        match rustix::fs::removexattr(path, list) {
            Ok(()) | Err(Errno::NODATA | Errno::NOTSUP) => {}
            Err(error) => return Err(error.into()),
        }
    }
    if inherited {
        chown(path, None, Some(getegid().as_raw()))?;
    }
    set_mode(path, 0o700)
}

/// Whether nothing but a store is in the directory.
fn is_dedicated(home: &Path) -> bool {
    let known =
        |name: &str| OTHERS.contains(&name) || DIRS.iter().any(|dir| dir.split('/').next() == Some(name));
    entries(home).iter().map(|path| file_name(path)).all(known)
}

/// What a message calls the user with this number.
pub(super) fn user(number: u32) -> String {
    let accounts = fs::read_to_string("/etc/passwd").unwrap_or_default();
    let name = accounts.lines().find_map(|line| {
        let mut fields = line.split(':');
        let name = fields.next()?;
        (fields.nth(1)? == number.to_string()).then(|| name.to_owned())
    });
    name.unwrap_or_else(|| format!("user {number}"))
}
