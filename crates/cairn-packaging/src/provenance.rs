//! Where each source comes from, and whether its generated files hide anything. The records are in the tree's
//! `provenance/`, by source hash, and are never part of a digest.
//!
//! ```text
//! origins     the table of origins, and which changes must stand out (in `cairn-review`, like `signature`)
//! lookup      finding an origin in Debian's indexes, with `signature`, or with `registries`
//! check       running provenance/check on an archive, in the sandbox, with `generators`
//! record      writing both kinds of record, for `cairn update --records`
//! ```

pub(crate) mod check;
mod generators;
pub(crate) mod lookup;
pub mod record;
mod registries;

use cairn_core::digest::Digest;
use cairn_core::plan::SourceUrl;
use cairn_core::tree::Name;
pub(crate) use cairn_review::provenance::{diff_path, origins, signature};
use std::collections::BTreeMap;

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
