//! The records in the tree's `provenance/`, as far as a review relies on them. `cairn-packaging` writes them.

pub mod changes;
pub mod origins;
pub mod signature;

use cairn_core::{Digest, Store};
use std::path::PathBuf;

/// The diffs from the last check of a source on this machine.
pub fn diff_path(store: &Store, source: &Digest) -> PathBuf {
    store.logs().join(format!("generated-{}.diff", source.hex()))
}
