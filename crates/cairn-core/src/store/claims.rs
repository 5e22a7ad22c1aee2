//! Removing trees while other processes use the store.
//!
//! ```text
//! locks/claims         shared while a claim grows, exclusive during a removal
//! claims/NAME          one digest a line; locked for as long as its owner lives
//! claims/begun-HEX     the same for the steps of an unfinished package; it outlives its owner
//! ```
//!
//! A build claims a tree before it asks whether the tree is there. So either a removal sees the claim, or the build
//! sees no tree and makes it again. One file holds all claims of a build, which can use more trees than a process
//! may have open files.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use super::list;
use super::{Guard, Lock, Result, Store, TempDir, at, lock};
use crate::digest::Digest;
use crate::disk::file_name;
use crate::text::lossy;

const GATE: &str = "claims";
const BEGUN: &str = "begun-";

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

    /// Claims `tree` for the work `attempt` until [`Store::end_begun`], even if this process is killed.
    pub fn keep_begun(&self, attempt: &Digest, tree: &Digest) -> Result<()> {
        let path = self.begun(attempt);
        append(&mut open(&path)?, tree).map_err(at("write", &path))
    }

    /// Gives up those claims.
    pub fn end_begun(&self, attempt: &Digest) {
        // Otherwise the trees stay until `gc`.
        let _ = fs::remove_file(self.begun(attempt));
    }

    fn begun(&self, attempt: &Digest) -> PathBuf {
        self.home.join("claims").join(format!("{BEGUN}{}", attempt.hex()))
    }

    /// Begins a removal, and forgets the claims of processes that were killed.
    pub fn removal(&self) -> Result<Removal<'_>> {
        let (bin, _gate) = (self.tmp_dir()?, self.lock(GATE, Lock::Exclusive)?);
        let (dir, mut claimed) = (self.home.join("claims"), BTreeSet::new());
        fs::create_dir_all(&dir).map_err(at("make", &dir))?;
        for path in list(&dir)? {
            if file_name(&path).starts_with(BEGUN) || lock::is_held(&path) {
                claimed.extend(read(&path)?);
            } else {
                // Its owner may have removed it just now.
                let _ = fs::remove_file(&path);
            }
        }
        Ok(Removal { store: self, claimed, _gate, bin })
    }
}

/// The digests in a file of claims.
pub(super) fn read(path: &Path) -> Result<Vec<Digest>> {
    Ok(lossy(&super::read(path)?.unwrap_or_default()).lines().flat_map(Digest::from_hex).collect())
}

fn open(path: &Path) -> Result<File> {
    let dir = fs::create_dir_all(path.parent().unwrap_or(path));
    dir.and_then(|()| File::options().create(true).append(true).open(path)).map_err(at("write", path))
}

/// The line end comes first, in case a full disk cut the line before short.
fn append(file: &mut File, id: &Digest) -> io::Result<()> {
    file.write_all(format!("\n{}", id.hex()).as_bytes())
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
        append(&mut file.lines, id).map_err(at("write", &file.path))?;
        file.ids.insert(*id);
        Ok(())
    }
}

impl ClaimFile {
    fn create(store: &Store) -> Result<ClaimFile> {
        let path = store.home.join("claims").join(store.scratch.unique_name());
        let lines = open(&path)?;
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
        assert_eq!(store.examine().expect("readable").problems, []);
        assert_eq!(fs::read_dir(store.home().join("tmp")).expect("readable").count(), 0);
        super::super::remove_all(store.home()).expect("it is ours");
    }

    #[test]
    fn the_steps_of_an_unfinished_package_stay_until_it_is_finished() {
        let ((store, id), attempt) = (store_with_tree("begun"), Digest::of(b"attempt"));
        Store::open(store.home()).and_then(|other| other.keep_begun(&attempt, &id)).expect("writable");
        assert!(!remove(&store, &id));
        store.end_begun(&attempt);
        assert!(remove(&store, &id));
        super::super::remove_all(store.home()).expect("it is ours");
    }

    #[test]
    fn a_killed_build_keeps_nothing_for_ever() {
        let (store, id) = store_with_tree("killed");
        let left = store.home().join("claims/killed");
        append(&mut open(&left).expect("writable"), &id).expect("writable");
        assert!(remove(&store, &id) && !left.exists());
        super::super::remove_all(store.home()).expect("it is ours");
    }
}
