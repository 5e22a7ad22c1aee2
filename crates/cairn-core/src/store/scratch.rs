//! Scratch space, which lasts as long as its owner.
//!
//! ```text
//! tmp/OWNER.N          a file or directory that is not finished
//! locks/owner-OWNER    locked from before the first of those until the process ends
//! ```

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use super::{Guard, Lock, Result, Store, at, lock, remove_all};
use crate::disk::entries;
use crate::disk::file_name;
use crate::disk::set_mode;

/// The part of `tmp/` that belongs to one open store.
#[derive(Debug)]
pub(super) struct Scratch {
    home: PathBuf,
    owner: String,
    /// Taken on first use, so that merely looking at a store writes nothing.
    alive: Mutex<Option<Guard>>,
}

impl Scratch {
    pub(super) fn new(home: &Path, owner: &str) -> Scratch {
        Scratch { home: home.to_owned(), owner: owner.to_owned(), alive: Mutex::new(None) }
    }

    /// A name that no other process uses.
    pub(super) fn unique_name(&self) -> String {
        static COUNT: AtomicU64 = AtomicU64::new(0);
        format!("{}.{}", self.owner, COUNT.fetch_add(1, Ordering::Relaxed))
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_file(sign_of_life(&self.home, &self.owner));
    }
}

fn sign_of_life(home: &Path, owner: &str) -> PathBuf {
    home.join("locks").join(format!("owner-{owner}"))
}

/// Removes what dead processes left. Whatever cannot be removed is tried again by the next command.
pub(super) fn sweep(home: &Path) {
    for path in entries(home.join("tmp")) {
        // Anything else is meant to outlive its process, such as a download that the next one continues.
        let parts = file_name(&path).split_once('.');
        let Some((owner, _)) = parts.filter(|(_, number)| number.parse::<u64>().is_ok()) else { continue };
        let sign = sign_of_life(home, owner);
        if !lock::is_held(&sign) {
            let _ = remove_all(&path);
            let _ = fs::remove_file(sign);
        }
    }
}

impl Store {
    /// A path under `tmp/` that no other process uses or removes.
    pub(super) fn temporary(&self) -> Result<PathBuf> {
        let Scratch { home, owner, alive } = &self.scratch;
        let mut alive = alive.lock().expect("no panic while it is held");
        if alive.is_none() {
            *alive = Some(lock::acquire(&sign_of_life(home, owner), Lock::Exclusive)?);
        }
        Ok(home.join("tmp").join(self.scratch.unique_name()))
    }

    /// Writes a file that is there whole or not at all.
    pub(super) fn write_whole(&self, path: &Path, bytes: &[u8]) -> Result<()> {
        super::write_through(&self.temporary()?, path, bytes)
    }

    /// A new directory on the same file system as the trees.
    pub fn tmp_dir(&self) -> Result<TempDir> {
        let path = self.temporary()?;
        fs::create_dir(&path).map_err(at("make", &path))?;
        Ok(TempDir { path })
    }
}

/// A directory that is removed when it is dropped, unless it was renamed away.
#[derive(Debug)]
pub struct TempDir {
    path: PathBuf,
}

impl TempDir {
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Makes the root of a tree in it. The root is in no layer, so its mode is 0755, whatever our umask says.
    pub fn new_tree(&self) -> std::io::Result<PathBuf> {
        let root = self.path.join("tree");
        fs::create_dir(&root)?;
        set_mode(&root, 0o755).map(|()| root)
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        // After a failure, the next command removes it.
        let _ = remove_all(&self.path);
    }
}
