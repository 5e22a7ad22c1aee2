//! Unpacked trees and the directories they grow up in.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::remove;
use super::unchecked::Kind;
use super::{Error, Result, Store, at, sum};
use crate::digest::Digest;
use crate::tar::{self, Owners};

/// The end of the name of the file that keeps a tree's [`Others`].
pub(super) const OWNERS: &str = ".owners";

/// Owners of symbolic links and the like, by path.
type Others = BTreeMap<Vec<u8>, (u32, u32)>;

impl Store {
    /// Where the tree `id` is or would be.
    pub fn tree_path(&self, id: &Digest) -> PathBuf {
        self.home.join("trees").join(id.hex())
    }

    /// Whether there is such a tree. Its files are looked at only if a crash of the
    /// machine can have damaged them.
    pub fn has_tree(&self, id: &Digest) -> bool {
        self.is_sound(Kind::Tree, id) && self.tree_path(id).is_dir()
    }

    /// Makes the directory `tree` the tree `id`. If there is one already, that one
    /// stays and `tree` is removed: both were made from the same inputs.
    pub fn commit_tree(&self, tree: &Path, id: &Digest, owners: &Owners) -> Result<PathBuf> {
        self.commit(tree, id, owners, || sum::of(tree, owners).ok())
    }

    /// As [`Store::commit_tree`], for a tree that has just been packed as the layer `id`:
    /// it is not read once more.
    pub fn commit_layer(&self, tree: &Path, id: &Digest, owners: &Owners) -> Result<PathBuf> {
        self.commit(tree, id, owners, || Some(*id))
    }

    fn commit(
        &self,
        tree: &Path,
        id: &Digest,
        owners: &Owners,
        sum: impl FnOnce() -> Option<Digest>,
    ) -> Result<PathBuf> {
        if self.has_tree(id) {
            remove(tree)?;
        } else {
            self.place_tree(tree, id, owners, sum())?;
        }
        Ok(self.tree_path(id))
    }

    /// Unpacks the layer `id`, every byte of which is hashed before, as the tree `id`.
    pub fn unpack(&self, id: &Digest) -> Result<()> {
        let failed = |source| Error::Layer { digest: *id, source };
        let blob = io::BufReader::with_capacity(1 << 20, self.open_blob(id)?);
        let tmp = self.tmp_dir()?;
        let root = tmp.new_tree().map_err(at("make", tmp.path()))?;
        let owners = match self.root {
            true => Owners::Disk,
            // No file has this owner, so each one gets its own written on it.
            false => Owners::Logical { default: (u32::MAX, u32::MAX), others: Others::new() },
        };
        let mut reader = tar::Reader::new(blob, tar::Strictness::Layer);
        let owners = match tar::extract(&mut reader, &root, &owners).map_err(failed)? {
            Owners::Logical { others, .. } => Owners::Logical { default: (0, 0), others },
            Owners::Disk => Owners::Disk,
        };
        // Layers of other tools need not be packed as ours are.
        let sum = sum::of(&root, &owners).ok();
        self.place_tree(&root, id, &owners, sum)
    }

    /// Moves a whole tree and what is kept beside it to their places.
    fn place_tree(&self, tree: &Path, id: &Digest, owners: &Owners, sum: Option<Digest>) -> Result<()> {
        self.dirty.set()?;
        let place = self.tree_path(id);
        if let Owners::Logical { others, .. } = owners
            && !others.is_empty()
        {
            self.write_whole(&self.sidecar(id), &print_owners(others))?;
        } else if !place.exists() {
            // A removal that was killed can have left the owners of an earlier tree of this name.
            let _ = fs::remove_file(self.sidecar(id));
        }
        if let Some(sum) = sum {
            self.put_sum(id, &sum)?;
        }
        match fs::rename(tree, &place) {
            Ok(()) => Ok(()),
            // Somebody else was faster.
            Err(_) if place.is_dir() => remove(tree),
            Err(source) => Err(Error::Io { action: "make", path: place, source }),
        }
    }

    /// Removes `path`. It loses its name first, so that a kill leaves no part of a tree for a build to find.
    pub(super) fn remove_whole(&self, path: &Path) -> Result<()> {
        // A full disk can refuse the new name, and that is when people clean up.
        let aside = self.temporary().ok().filter(|aside| fs::rename(path, aside).is_ok());
        remove(aside.as_deref().unwrap_or(path))
    }

    /// Removes the tree `id` and what is kept beside it.
    pub(super) fn remove_tree(&self, id: &Digest) -> Result<()> {
        self.remove_whole(&self.tree_path(id))?;
        self.remove_tree_notes(id)
    }

    /// Removes what is kept beside the tree `id`.
    pub(super) fn remove_tree_notes(&self, id: &Digest) -> Result<()> {
        remove(&self.sidecar(id))?;
        remove(&sum::path(&self.home, id))
    }

    /// Who owns the files of the tree `id`.
    pub fn tree_owners(&self, id: &Digest) -> Result<Owners> {
        if self.root {
            return Ok(Owners::Disk);
        }
        let path = self.sidecar(id);
        let others = parse_owners(&super::read(&path)?.unwrap_or_default()).ok_or(Error::Owners { path })?;
        Ok(Owners::Logical { default: (0, 0), others })
    }

    fn sidecar(&self, id: &Digest) -> PathBuf {
        self.home.join("trees").join(format!("{}{OWNERS}", id.hex()))
    }
}

/// One line `UID:GID PATH` each, ended by NUL because paths may hold line ends.
fn print_owners(others: &Others) -> Vec<u8> {
    let line = |(path, (uid, gid)): (&Vec<u8>, &(u32, u32))| {
        [format!("{uid}:{gid} ").as_bytes(), path, b"\0"].concat()
    };
    others.iter().flat_map(line).collect()
}

fn parse_owners(bytes: &[u8]) -> Option<Others> {
    let mut others = BTreeMap::new();
    for line in bytes.split_inclusive(|byte| *byte == 0) {
        let line = line.strip_suffix(b"\0")?;
        let space = line.iter().position(|byte| *byte == b' ')?;
        others.insert(line[space + 1..].to_vec(), tar::parse_owner(&line[..space])?);
    }
    Some(others)
}
