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
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use rustix::fs::{FlockOperation, flock};

use crate::digest::{self, Digest};

use super::{Result, Store, at};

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
        flock(file, FlockOperation::LockExclusive).map_err(|error| at("lock", mark)(error.into()))?;
        if !mark.exists() {
            return Ok(());
        }
        match kind {
            Kind::Blob => {
                let path = self.blob_path(id);
                let whole = || io::Result::Ok(digest::copy(File::open(&path)?, io::sink())?.0 == *id);
                if !whole().unwrap_or(false) {
                    gone(fs::remove_file(&path)).map_err(at("remove", &path))?;
                }
            }
            Kind::Tree => self.settle_tree(id)?,
        }
        gone(fs::remove_file(mark)).map_err(at("remove", mark))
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
    let (things, marks) = (kind.things(home), kind.marks(home));
    for entry in fs::read_dir(&things).map_err(at("list", &things))? {
        let name = entry.map_err(at("list", &things))?.file_name();
        if Digest::from_hex(&name.to_string_lossy()).is_ok() {
            let made = fs::create_dir_all(&marks).and_then(|()| File::create(marks.join(name)));
            made.map_err(at("write", &marks))?;
        }
    }
    Ok(())
}

/// Whether some marks may be left.
pub(super) fn any(home: &Path) -> bool {
    home.join("unchecked").exists()
}

fn gone(removed: io::Result<()>) -> io::Result<()> {
    match removed {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}
