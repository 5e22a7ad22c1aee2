//! Telling a crash of the machine from a crash of a process.
//!
//! A killed process loses nothing: what it wrote is in the kernel's memory. A crash of
//! the machine may leave names whose content never reached the disk. So a process puts
//! a marker `dirty/BOOT.NAME` down before its first write. Whoever closes the store
//! brings everything to the disk, and then takes away its own marker and those of
//! processes that were killed. A marker of another boot means that the machine went down
//! before anybody did: see [`super::unchecked`].

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use super::{Lock, Result, at, lock, unchecked};
use super::{list, remove};
use crate::disk::file_name;

/// This process's marker. Syncs when it is dropped.
#[derive(Debug)]
pub(super) struct Marker {
    home: PathBuf,
    path: PathBuf,
    /// A name that no other process has, even in another process namespace.
    nonce: String,
    present: Mutex<bool>,
}

impl Marker {
    pub(super) fn new(home: &Path) -> Marker {
        let nonce = kernel_random("uuid");
        let path = home.join("dirty").join(format!("{}.{nonce}", kernel_random("boot_id")));
        Marker { home: home.to_owned(), path, nonce, present: false.into() }
    }

    pub(super) fn nonce(&self) -> &str {
        &self.nonce
    }

    /// Must be called before anything becomes visible under its final name.
    pub(super) fn set(&self) -> Result<()> {
        let mut present = self.present.lock().expect("no thread panics while holding it");
        if !*present {
            File::create(&self.path).and_then(|file| file.sync_all()).map_err(at("write", &self.path))?;
            let dir = self.home.join("dirty");
            File::open(&dir).and_then(|dir| dir.sync_all()).map_err(at("sync", &dir))?;
            *present = true;
        }
        Ok(())
    }

    /// Brings the whole file system of the store to the disk, then removes the marker.
    /// Nothing may be put into the store meanwhile.
    pub(super) fn sync(&self) -> Result<()> {
        let mut present = self.present.lock().expect("no thread panics while holding it");
        if *present {
            sync_all(&self.home)?;
            remove(&self.path)?;
            *present = false;
        }
        Ok(())
    }

    /// Syncs for this process and for all that were killed.
    fn close(&self) -> Result<()> {
        let killed = left_behind(&self.home, &self.path)?;
        if killed.is_empty() {
            return self.sync();
        }
        sync_all(&self.home)?;
        killed.iter().try_for_each(|path| remove(path))?;
        self.sync()
    }
}

impl Drop for Marker {
    fn drop(&mut self) {
        // After a failure the markers stay, and what was written is checked again.
        let _ = self.close();
    }
}

/// If the machine crashed while the store was in use, notes what that can have damaged.
pub(super) fn recover(home: &Path) -> Result<()> {
    if markers(home, Boot::Earlier)?.is_empty() {
        return Ok(());
    }
    let _alone = lock::acquire(&home.join("locks/store"), Lock::Exclusive)?;
    let stale = markers(home, Boot::Earlier)?;
    if stale.is_empty() {
        return Ok(());
    }
    unchecked::mark_all(home, unchecked::Kind::Blob)?;
    unchecked::mark_all(home, unchecked::Kind::Tree)?;
    let tmp = home.join("tmp");
    remove(&tmp)?;
    fs::create_dir(&tmp).map_err(at("make", &tmp))?;
    sync_all(home)?;
    stale.iter().try_for_each(|path| remove(path))
}

/// Markers of this boot, other than `own`, whose processes are gone: none can be alive
/// if nobody uses the store.
fn left_behind(home: &Path, own: &Path) -> Result<Vec<PathBuf>> {
    let mut found = markers(home, Boot::This)?;
    found.retain(|path| path != own);
    let users = home.join("locks/store");
    if !found.is_empty() && lock::alone(&users)?.is_none() {
        found.clear();
    }
    Ok(found)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Boot {
    This,
    Earlier,
}

fn markers(home: &Path, of: Boot) -> Result<Vec<PathBuf>> {
    let (mut found, boot) = (list(&home.join("dirty"))?, kernel_random("boot_id"));
    found.retain(|path| file_name(path).starts_with(&boot) == (of == Boot::This));
    Ok(found)
}

/// `boot_id` is the kernel's name for the time since it was started, `uuid` is new at
/// each reading. Without them the process id must do, and every marker looks like one
/// of this boot.
fn kernel_random(name: &str) -> String {
    match fs::read_to_string(format!("/proc/sys/kernel/random/{name}")) {
        Ok(id) => id.trim().to_owned(),
        Err(_) if name == "uuid" => std::process::id().to_string(),
        Err(_) => String::new(),
    }
}

/// Brings the file system of the store to the disk.
fn sync_all(home: &Path) -> Result<()> {
    let dir = File::open(home).map_err(at("open", home))?;
    rustix::fs::syncfs(&dir).map_err(at("sync", home))
}
