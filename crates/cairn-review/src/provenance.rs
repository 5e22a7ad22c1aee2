//! The records in the tree's `provenance/`, as far as a review relies on them. `cairn-packaging` writes them.

pub mod changes;
pub mod origins;
pub mod signature;

use cairn_core::tree::read_text;
use cairn_core::{Digest, Result, Store, doing};
use std::path::{Path, PathBuf};

/// A file of the tree. A missing one is empty.
pub fn read(root: &Path, path: &str) -> Result<String> {
    Ok(read_text(root, path).map_err(doing(format!("read {path}")))?.unwrap_or_default())
}

/// The diffs from the last check of a source on this machine.
pub fn diff_path(store: &Store, source: &Digest) -> PathBuf {
    store.logs().join(format!("generated-{}.diff", source.hex()))
}
