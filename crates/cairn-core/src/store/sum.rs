//! What a tree is compared with: `sums/HEX` holds the digest of the tree `HEX`.
//!
//! It is the digest of the tree as a layer, so a tree that became a layer or was
//! unpacked from one need not be read again.

use std::io::{self};
use std::path::{Path, PathBuf};

use super::hashing::HashingWriter;
use super::{Error, Result, Store};
use crate::digest::Digest;
use crate::tar::{self, Owners, WalkError};
use crate::text::lossy;

/// Where the sum of the tree `id` is.
pub(super) fn path(home: &Path, id: &Digest) -> PathBuf {
    home.join("sums").join(id.hex())
}

/// The sum of the tree at `root`.
pub(super) fn of(root: &Path, owners: &Owners) -> Result<Digest, WalkError> {
    let mut writer = tar::write_any_tree(root, owners, HashingWriter::new(io::sink()))?;
    let (digest, _) = writer.finish().map_err(tar::WriteError::from)?;
    Ok(digest)
}

impl Store {
    /// The recorded sum of the tree `id`. A damaged record counts as none.
    pub(super) fn tree_sum(&self, id: &Digest) -> Result<Option<Digest>> {
        Ok(super::read(&path(&self.home, id))?.and_then(|text| lossy(&text).trim_end().parse().ok()))
    }

    /// The sum that the tree `id` has now.
    pub(super) fn sum_tree(&self, id: &Digest) -> Result<Digest> {
        let root = self.tree_path(id);
        of(&root, &self.tree_owners(id)?).map_err(|source| Error::Tree { path: root, source })
    }

    pub(super) fn put_sum(&self, id: &Digest, sum: &Digest) -> Result<()> {
        self.write_whole(&path(&self.home, id), format!("{sum}\n").as_bytes())
    }
}
