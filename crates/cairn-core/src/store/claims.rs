//! Removing trees while other processes use the store.
//!
//! ```text
//! locks/claims         shared while a claim grows, exclusive during a removal
//! locks/claim-NAME     one digest a line; locked for as long as its owner lives
//! ```
//!
//! A build claims a tree before it asks whether the tree is there. So either a removal sees the claim, or the build
//! sees no tree and makes it again. One file holds all claims of a build, which can use more trees than a process
//! may have open files.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use super::{Guard, Lock, Result, Store, TempDir, at, lock};
use crate::digest::Digest;

const GATE: &str = "claims";
const PREFIX: &str = "claim-";

/// Digests that no [`Removal`] touches while this lives.
#[derive(Debug)]
pub struct Claim<'a> {
    store: &'a Store,
    /// Created for the first digest, so that merely looking at a store writes nothing.
    file: Mutex<Option<ClaimFile>>,
}

#[derive(Debug)]
struct ClaimFile {
    path: PathBuf,
    lines: File,
    ids: BTreeSet<Digest>,
    _alive: Guard,
}

/// Takes trees out of the store. Nobody can claim anything until it is dropped.
#[derive(Debug)]
pub struct Removal<'a> {
    store: &'a Store,
    claimed: BTreeSet<Digest>,
    /// Dropped before `bin`, because deleting a large tree takes long.
    _gate: Guard,
    bin: TempDir,
}

impl Store {
    /// An empty claim.
    pub fn claim(&self) -> Claim<'_> {
        Claim { store: self, file: Mutex::new(None) }
    }

    /// Begins a removal, and forgets the claims of processes that were killed.
    pub fn removal(&self) -> Result<Removal<'_>> {
        let (bin, _gate) = (self.tmp_dir()?, self.lock(GATE, Lock::Exclusive)?);
        let mut claimed = BTreeSet::new();
        for (_, path) in self.locks_named(PREFIX)? {
            if !lock::is_held(&path) {
                // Its owner may have removed it just now.
                let _ = fs::remove_file(&path);
                continue;
            }
            match fs::read_to_string(&path) {
                Ok(text) => claimed.extend(text.lines().filter_map(|line| Digest::from_hex(line).ok())),
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
                Err(error) => return Err(at("read", &path)(error)),
            }
        }
        Ok(Removal { store: self, claimed, _gate, bin })
    }

    /// The lock files whose names begin with `prefix`, each with the rest of its name.
    fn locks_named(&self, prefix: &str) -> Result<Vec<(String, PathBuf)>> {
        let locks = self.home.join("locks");
        let entries: Vec<_> = fs::read_dir(&locks).and_then(Iterator::collect).map_err(at("list", &locks))?;
        let named = |entry: &fs::DirEntry| {
            Some((entry.file_name().to_str()?.strip_prefix(prefix)?.to_owned(), entry.path()))
        };
        Ok(entries.iter().filter_map(named).collect())
    }
}

impl Claim<'_> {
    /// Claims `id`, whether or not the store has such a tree.
    pub fn add(&self, id: &Digest) -> Result<()> {
        let mut file = self.file.lock().expect("no panic while it is held");
        if file.as_ref().is_some_and(|file| file.ids.contains(id)) {
            return Ok(());
        }
        let _gate = self.store.lock(GATE, Lock::Shared)?;
        let file = match &mut *file {
            Some(file) => file,
            none => none.insert(ClaimFile::create(self.store)?),
        };
        // The line end comes first, in case a full disk cut the line before short.
        file.lines.write_all(format!("\n{}", id.hex()).as_bytes()).map_err(at("write", &file.path))?;
        file.ids.insert(*id);
        Ok(())
    }
}

impl ClaimFile {
    fn create(store: &Store) -> Result<ClaimFile> {
        let path = store.home.join("locks").join(format!("{PREFIX}{}", store.unique_name()));
        let lines = File::create(&path).map_err(at("write", &path))?;
        let _alive = lock::acquire(&path, Lock::Exclusive)?;
        Ok(ClaimFile { path, lines, ids: BTreeSet::new(), _alive })
    }
}

impl Drop for ClaimFile {
    fn drop(&mut self) {
        // Otherwise the next removal does it.
        let _ = fs::remove_file(&self.path);
    }
}

impl Removal<'_> {
    /// Whether somebody holds a lock `{prefix}HEX` without having claimed `HEX`.
    pub fn has_unclaimed_lock(&self, prefix: &str) -> Result<bool> {
        let is_unclaimed = |hex: &str, path: &Path| {
            Digest::from_hex(hex).is_ok_and(|id| !self.claimed.contains(&id)) && lock::is_held(path)
        };
        Ok(self.store.locks_named(prefix)?.iter().any(|(hex, path)| is_unclaimed(hex, path)))
    }

    /// Removes the tree `id`, if there is one. Returns false if it is claimed.
    pub fn remove(&self, id: &Digest) -> Result<bool> {
        if self.claimed.contains(id) {
            return Ok(false);
        }
        let path = self.store.tree_path(id);
        if path.is_dir() {
            self.store.dirty.set()?;
            fs::rename(&path, self.bin.path().join(id.hex())).map_err(at("remove", &path))?;
            self.store.remove_tree_notes(id)?;
        }
        Ok(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tar::Owners;

    fn store_with_tree(name: &str) -> (Store, Digest) {
        let home = std::env::temp_dir().join(format!("cairn-claims-{name}-{}", std::process::id()));
        let (store, id) = (Store::open(&home).expect("it opens"), Digest::of(b"tree"));
        let tmp = store.tmp_dir().expect("writable");
        fs::write(tmp.path().join("file"), "text").expect("writable");
        store.commit_tree(tmp.path(), &id, &Owners::Disk).expect("writable");
        (store, id)
    }

    fn remove(store: &Store, id: &Digest) -> bool {
        store.removal().and_then(|removal| removal.remove(id)).expect("writable")
    }

    #[test]
    fn a_tree_that_another_build_uses_stays_until_that_build_ends() {
        let (store, id) = store_with_tree("used");
        let other = Store::open(store.home()).expect("it opens twice");
        let claim = other.claim();
        claim.add(&id).expect("writable");
        assert!(!remove(&store, &id) && store.has_tree(&id));
        drop(claim);
        assert!(remove(&store, &id) && !store.has_tree(&id));
        assert_eq!(store.verify().expect("readable"), []);
        assert_eq!(fs::read_dir(store.home().join("tmp")).expect("readable").count(), 0);
        super::super::remove_all(store.home()).expect("it is ours");
    }

    #[test]
    fn a_killed_build_keeps_nothing_for_ever() {
        let (store, id) = store_with_tree("killed");
        let left = store.home().join("locks/claim-killed");
        fs::write(&left, id.hex()).expect("writable");
        assert!(remove(&store, &id) && !left.exists());
        super::super::remove_all(store.home()).expect("it is ours");
    }
}
