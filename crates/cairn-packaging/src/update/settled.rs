//! `settled.tsv`: findings of `cairn update` that somebody has looked at, so that they are not reported again.
//!
//! ```text
//! PACKAGE <tab> CVE numbers or Debian's revisions <tab> reason
//! ```
//!
//! A comment in the definition settles a CVE too, but it changes the definition's digest, which needs new signatures.

use cairn_build::seeds::generated::rows;
use cairn_core::failure::Result;
use cairn_core::tree::{Name, Package, read_or_empty};
use std::path::Path;

const FILE: &str = "settled.tsv";

#[derive(Default)]
pub struct Settled(Vec<(Name, String)>);

impl Settled {
    pub fn read(root: &Path) -> Result<Settled> {
        let text = read_or_empty(root, FILE)?;
        let row = |fields: &[&str]| match *fields {
            [name, what, reason] if !reason.trim().is_empty() => Some((name.parse().ok()?, what.to_owned())),
            _ => None,
        };
        rows(FILE, &text, row).map(Settled)
    }

    fn words(&self, package: &Name) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |(name, _)| name == package).flat_map(|(_, what)| what.split_whitespace())
    }

    /// The definition, as if its comments named the settled CVEs.
    pub(super) fn definition(&self, package: &Package) -> String {
        format!("{}\n# {}", package.recipe.text, Vec::from_iter(self.words(&package.name)).join(" "))
    }

    pub(super) fn has(&self, package: &Name, revision: &str) -> bool {
        self.words(package).any(|word| word == revision)
    }
}
