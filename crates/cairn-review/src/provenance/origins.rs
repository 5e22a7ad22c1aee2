//! `provenance/origins.tsv`: who vouches for the hash of each source.

use cairn_build::seeds::generated::rows;
use cairn_core::tree::read_or_empty;
use cairn_core::{Digest, Result, text};
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

pub const FILE: &str = "provenance/origins.tsv";

const HEADING: &str = "\
# Who vouches for each source. Written by `cairn update --records`; see docs/guides/provenance.md.
# SHA256 <tab> kind <tab> file <tab> evidence; if signed, also <tab> key <tab> SHA256 of the signature
";

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    Unknown,
    Repacked,
    Registry,
    Debian,
    Tree,
    /// `key` is the fingerprint of a primary key.
    Signed {
        key: String,
        signature: Digest,
    },
}

impl Kind {
    /// Its word in the table, its strength, and its description.
    fn facts(&self) -> (&'static str, u8, &'static str) {
        match self {
            Kind::Unknown => ("unknown", 0, "UNKNOWN"),
            Kind::Repacked => ("repacked", 1, "repacked by Debian"),
            Kind::Registry => ("registry", 2, "a registry's checksum"),
            Kind::Debian => ("debian", 2, "listed in Debian's signed index"),
            Kind::Tree => ("tree", 2, "this tree's history"),
            Kind::Signed { .. } => ("signed", 3, "signed by upstream"),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Origin {
    pub kind: Kind,
    pub file: String,
    /// For a signed source, the signature's path in Debian's archive.
    pub evidence: String,
}

impl Origin {
    pub fn strength(&self) -> u8 {
        self.kind.facts().1
    }

    pub fn key(&self) -> Option<&str> {
        if let Kind::Signed { key, .. } = &self.kind { Some(key) } else { None }
    }

    /// What a reviewer must not miss if this origin follows `old`.
    pub fn alarm(&self, old: &Origin) -> Option<String> {
        let what = match (old.key(), self.key()) {
            (Some(old), Some(new)) if old != new => "KEY CHANGED",
            _ if self.strength() < old.strength() => "WEAKER ORIGIN",
            _ => return None,
        };
        Some(format!("{what}: {}: {self}; before, {}: {old}", self.file, old.file))
    }

    pub fn parse(fields: &[&str]) -> Option<(Digest, Origin)> {
        let [checksum, word, file, evidence, rest @ ..] = fields else { return None };
        let unsigned = [Kind::Unknown, Kind::Repacked, Kind::Registry, Kind::Debian, Kind::Tree];
        let kind = match (*word, rest) {
            ("signed", [key, signature]) if key.len() >= 40 && key.bytes().all(|c| c.is_ascii_hexdigit()) => {
                Kind::Signed { key: (*key).to_owned(), signature: text::hash(signature)? }
            }
            (word, []) => unsigned.into_iter().find(|kind| kind.facts().0 == word)?,
            _ => return None,
        };
        Some((
            text::hash(checksum)?,
            Origin { kind, file: (*file).to_owned(), evidence: (*evidence).to_owned() },
        ))
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.key() {
            Some(key) => write!(f, "{} with key {key}", self.kind.facts().2),
            None => write!(f, "{} ({})", self.kind.facts().2, self.evidence),
        }
    }
}

pub type Origins = BTreeMap<Digest, Origin>;

/// What the file names of a project's releases have in common.
pub fn stem(file: &str) -> String {
    file.replace(|c: char| !c.is_alphabetic(), "")
}

pub fn read(root: &Path) -> Result<Origins> {
    Ok(rows(FILE, &read_or_empty(root, FILE)?, Origin::parse)?.into_iter().collect())
}

/// Sorted by file name, so that a diff shows a release beside its predecessor.
pub fn text(origins: &Origins) -> String {
    let mut sorted = Vec::from_iter(origins);
    sorted.sort_by_key(|(_, origin)| &origin.file);
    let mut text = HEADING.to_owned();
    for (checksum, Origin { kind, file, evidence }) in sorted {
        let mut fields = vec![checksum.hex(), kind.facts().0.to_owned(), file.clone(), evidence.clone()];
        if let Kind::Signed { key, signature } = kind {
            fields.extend([key.clone(), signature.hex()]);
        }
        text += &(fields.join("\t") + "\n");
    }
    text
}
