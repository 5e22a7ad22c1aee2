//! Who uses a store: package trees, applications and Dockerfiles, one file `users/HEX` each, which holds the path.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::path::{Path, PathBuf};

use crate::digest::Digest;

use super::Store;

const USERS: &str = "users";

/// Notes that the package tree at `root` uses the store at `home`.
pub(crate) fn register(home: &Path, root: &Path) -> io::Result<()> {
    let users = home.join(USERS);
    let place = users.join(Digest::of(root.as_os_str().as_bytes()).hex());
    if place.exists() {
        return Ok(());
    }
    fs::create_dir_all(&users)?;
    let temporary = place.with_extension(std::process::id().to_string());
    fs::write(&temporary, root.as_os_str().as_bytes())?;
    fs::rename(&temporary, &place)
}

impl Store {
    /// Those that have used this store, whether they still exist or not.
    pub fn users(&self) -> BTreeSet<PathBuf> {
        let files = fs::read_dir(self.home.join(USERS)).into_iter().flatten().flatten();
        let paths = files.filter_map(|file| fs::read(file.path()).ok());
        paths.filter(|path| !path.is_empty()).map(|path| OsString::from_vec(path).into()).collect()
    }

    /// Notes that the application or Dockerfile at `root` uses this store.
    pub fn register(&self, root: &Path) -> io::Result<()> {
        register(&self.home, root)
    }

    /// Forgets what was at `root`.
    pub fn unregister(&self, root: &Path) {
        // What stays is looked at again the next time.
        let _ = fs::remove_file(self.home.join(USERS).join(Digest::of(root.as_os_str().as_bytes()).hex()));
    }
}
