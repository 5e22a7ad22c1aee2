//! Who uses a store: package trees, applications and Dockerfiles, one file `users/HEX` each, which holds the path.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::path::{Path, PathBuf};

use super::Store;
use crate::atomic;
use crate::digest::Digest;
use crate::disk::entries;

const USERS: &str = "users";

/// Notes that the package tree at `root` uses the store at `home`.
pub(crate) fn register(home: &Path, root: &Path) -> io::Result<()> {
    let place = place(home, root);
    if place.exists() {
        return Ok(());
    }
    fs::create_dir_all(home.join(USERS))?;
    atomic::replace(&place, root.as_os_str().as_bytes())
}

fn place(home: &Path, root: &Path) -> PathBuf {
    home.join(USERS).join(Digest::of(root.as_os_str().as_bytes()).hex())
}

impl Store {
    /// Those that have used this store, whether they still exist or not.
    pub fn users(&self) -> BTreeSet<PathBuf> {
        let paths = entries(self.home.join(USERS)).into_iter().flat_map(fs::read);
        paths.filter(|path| !path.is_empty()).map(|path| OsString::from_vec(path).into()).collect()
    }

    /// Notes that the application or Dockerfile at `root` uses this store.
    pub fn register(&self, root: &Path) -> io::Result<()> {
        register(&self.home, root)
    }

    /// Forgets what was at `root`.
    pub fn unregister(&self, root: &Path) {
        // What stays is looked at again the next time.
        let _ = fs::remove_file(place(&self.home, root));
    }
}
