//! Where each source comes from, and whether its generated files hide anything. The records are in the tree's
//! `provenance/`, by source hash, and are never part of a digest.
//!
//! ```text
//! origins     the table of origins, and which changes must stand out
//! lookup      finding an origin in Debian's indexes, with `signature`, or with `registries`
//! check       running provenance/check on an archive, in the sandbox, with `generators`
//! record      writing both kinds of record, for `cairn update --records`
//! ```

pub(crate) mod check;
mod generators;
pub(crate) mod lookup;
pub mod origins;
pub mod record;
mod registries;
pub(crate) mod signature;

use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::plan::SourceUrl;
use cairn_core::store::Store;
use cairn_core::tree::{Name, read_text};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// New contents, by path in the tree.
type Files = BTreeMap<String, String>;

/// A source that needs a record.
#[derive(Clone)]
pub(crate) struct Subject {
    pub package: Name,
    pub checksum: Digest,
    pub url: SourceUrl,
    /// Its path in Debian's archive.
    pub pool: Option<String>,
    /// The key that signed it or its predecessor.
    pub key: Option<String>,
}

/// A file of the tree. A missing one is empty.
pub(crate) fn read(root: &Path, path: &str) -> Result<String> {
    Ok(read_text(root, path).map_err(doing(format!("read {path}")))?.unwrap_or_default())
}

/// The diffs from the last check of a source on this machine.
pub(crate) fn diff_path(store: &Store, source: &Digest) -> PathBuf {
    store.logs().join(format!("generated-{}.diff", source.hex()))
}
