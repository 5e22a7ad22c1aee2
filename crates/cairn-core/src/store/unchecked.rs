//! What may be damaged, until somebody needs it.
//!
//! After a crash of the machine every blob and tree gets a mark, a file `unchecked/KIND/HEX`.
//! Whoever needs a marked thing compares it with its hash first: if it is whole, the mark
//! goes; if not, a layer's tree is unpacked once more from its blob, and everything else
//! is as good as never made. Nothing else is read, and nothing that is whole is lost.
//! Records carry a checksum and sources are hashed at every use: they need no mark.
//!
//! Trees are also marked in a store that was copied, or that was open to other users.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use rustix::fs::{FlockOperation, flock};

use super::{Result, Store, at};
use super::{list, named_digest, remove};
use crate::digest::{self, Digest};

/// What can have a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Blob,
    Tree,
}

impl Kind {
    fn marks(self, home: &Path) -> PathBuf {
        home.join("unchecked").join(match self {
            Kind::Blob => "blobs",
            Kind::Tree => "trees",
        })
    }

    fn things(self, home: &Path) -> PathBuf {
        home.join(match self {
            Kind::Blob => "blobs/sha256",
            Kind::Tree => "trees",
        })
    }
}

impl Store {
    /// False if `id` turns out to be damaged; what is not there is sound.
    pub(super) fn is_sound(&self, kind: Kind, id: &Digest) -> bool {
        if !self.doubts {
            return true;
        }
        let mark = kind.marks(&self.home).join(id.hex());
        match File::open(&mark) {
            Ok(file) => self.settle(kind, id, &mark, &file).is_ok(),
            Err(error) => error.kind() == ErrorKind::NotFound,
        }
    }

    /// Checks `id`, and removes it if it is damaged. An error means that it may be
    /// damaged and is still there.
    fn settle(&self, kind: Kind, id: &Digest, mark: &Path, file: &File) -> Result<()> {
        // Another process may be at it, or done with it.
        flock(file, FlockOperation::LockExclusive).map_err(at("lock", mark))?;
        if !mark.exists() {
            return Ok(());
        }
        match kind {
            Kind::Blob if digest::file(&self.blob_path(id)).is_ok_and(|got| got == *id) => {}
            Kind::Blob => remove(&self.blob_path(id))?,
            Kind::Tree => self.settle_tree(id)?,
        }
        remove(mark)
    }

    fn settle_tree(&self, id: &Digest) -> Result<()> {
        if self.tree_sum(id)?.is_some_and(|recorded| self.sum_tree(id).ok() == Some(recorded)) {
            return Ok(());
        }
        self.remove_tree(id)?;
        // If the blob is not what it should be, either, the tree is simply not there.
        if self.has_blob(id) && self.unpack(id).is_err() {
            self.remove_tree(id)?;
        }
        Ok(())
    }
}

/// Marks everything of this kind in the store at `home`.
pub(super) fn mark_all(home: &Path, kind: Kind) -> Result<()> {
    let marks = kind.marks(home);
    for id in list(&kind.things(home))?.iter().filter_map(|path| named_digest(path)) {
        fs::create_dir_all(&marks)
            .and_then(|()| File::create(marks.join(id.hex())))
            .map_err(at("write", &marks))?;
    }
    Ok(())
}

/// Whether some marks may be left.
pub(super) fn any(home: &Path) -> bool {
    home.join("unchecked").exists()
}
