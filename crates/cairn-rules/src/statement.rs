//! What a signature says: ten kinds of small JSON documents.
//!
//! A reproduction is the document that podman and skopeo know ("simple signing"), so
//! that they verify it without us; what they do not know stands in `optional`:
//!
//! ```json
//! {"critical":{"identity":{"docker-reference":"registry.example/cairn/core/zlib:1.3.1"},
//!              "image":{"docker-manifest-digest":"sha256:…"},
//!              "type":"atomic container signature"},
//!  "optional":{"creator":"cairn 0.1.0","timestamp":1790000000,
//!              "cairn":{"role":"reproducer","name":"core/zlib","version":"1.3.1",
//!                       "definition":"sha256:…","platform":"linux/amd64","engine":"embedded",
//!                       "cpu":"AuthenticAMD","distribution":"debian-12","kernel":"6.12"}}}
//! ```
//!
//! All others are `{"cairn":{"type":KIND,…}}` with KIND one of `maintainer`, `review`,
//! `dispute`, `settlement`, `withdrawal`, `reinstatement`, `snapshot`, `root`, `set`. The reader refuses a
//! member that is missing, unknown (only `optional` may hold others) or of another type, and every
//! document longer than [`MAX_BYTES`] ([`MAX_SNAPSHOT_BYTES`] for a snapshot).

mod check;
mod objection;
mod wire;

use crate::prelude::*;

pub use objection::{Ground, Objection};

/// The longest statement in bytes.
pub const MAX_BYTES: usize = 64 * 1024;
/// The most objections that one settlement names: as many as a directory has signatures.
pub const MAX_SETTLED: usize = 256;
/// The longest snapshot, root, set, withdrawal or reinstatement in bytes.
pub const MAX_SNAPSHOT_BYTES: usize = 4 * 1024 * 1024;

/// What somebody signed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "wire::Document", into = "wire::Document")]
pub enum Statement {
    /// I built this definition, alone, and got this image.
    Reproduction(Reproduction),
    /// I propose this definition.
    Maintainer(Opinion),
    /// I read this definition and the change of its sources.
    Review(Opinion),
    /// I built this definition and got something else.
    Dispute(Dispute),
    /// The roots looked into a disagreement: this image is right.
    Settlement(Settlement),
    /// Nobody may use these images.
    Withdrawal(Withdrawal),
    /// These withdrawals should end.
    Reinstatement(Reinstatement),
    /// The whole set as it is now.
    Snapshot(Snapshot),
    /// The people, their keys and the policy as they are now.
    Root(Root),
    /// Reproductions, proposals or reviews under one signature, each a whole statement.
    Set(Vec<Statement>),
}

impl Statement {
    /// The document on one line, with its members in the order of the fields. A snapshot is known by the hash of this,
    /// so the escapes must stay those of the specification.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut text = serde_json::to_string(self).expect("all keys are strings");
        for special in ['<', '>', '&', '\u{2028}', '\u{2029}'] {
            if text.contains(special) {
                text = text.replace(special, &format!("\\u{:04x}", u32::from(special)));
            }
        }
        text.into_bytes()
    }

    /// When its signer says that it was made. A root has no such time, and a set has that of its last entry.
    pub fn time(&self) -> Option<i64> {
        match self {
            Statement::Reproduction(said) => Some(said.timestamp),
            Statement::Maintainer(said) | Statement::Review(said) => Some(said.timestamp),
            Statement::Dispute(said) => Some(said.timestamp),
            Statement::Settlement(said) => Some(said.timestamp),
            Statement::Withdrawal(said) => Some(said.timestamp),
            Statement::Reinstatement(said) => Some(said.timestamp),
            Statement::Snapshot(said) => Some(said.created),
            Statement::Set(entries) => entries.iter().filter_map(Statement::time).max(),
            Statement::Root(_) => None,
        }
    }

    /// The package and definition of a statement that may be an entry of a set.
    pub fn set_key(&self) -> Option<(&Name, Digest)> {
        match self {
            Statement::Reproduction(vote) => Some((&vote.entry.name, vote.entry.definition)),
            Statement::Maintainer(opinion) | Statement::Review(opinion) => {
                Some((&opinion.name, opinion.definition))
            }
            _ => None,
        }
    }
}

/// A built image: what was built, from what, where.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reproduction {
    /// `REPOSITORY/GROUP/NAME:VERSION`, what podman compares with what it pulls.
    pub reference: String,
    /// What was built, and what came out.
    pub entry: Entry,
    /// The program that wrote this, for people to read.
    pub creator: String,
    /// Seconds since 1970.
    pub timestamp: i64,
    /// Whether a person or a machine says so.
    pub role: Reproducer,

    /// Where it was built.
    pub host: Host,
    /// Its RUN lines were allowed a network: `"network":true` in `optional`.
    pub network: bool,
    /// The image of `bootstrap/twins` that it was built with: `"twins"` in `optional`.
    pub twins: Option<Digest>,
}

/// Who reproduced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Reproducer {
    /// Counts as a vote.
    #[serde(rename = "reproducer")]
    Person,
    /// Never counts as a vote, but its disagreement is an alarm like any other.
    Machine,
    /// Somebody outside the team, who neither counts nor blocks.
    Witness,
}

/// What the builder says of the machine. Only its diversity is ever used, so a lie
/// can at most make two equal machines look different.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Host {
    /// `embedded`, `docker`, `podman`, `buildah` or `plain`.
    pub engine: String,
    /// CPUID vendor, `GenuineIntel`.
    pub cpu: String,
    /// `ID-VERSION_ID` of os-release, `debian-12`.
    pub distribution: String,
    /// `6.12`.
    pub kernel: String,
}

/// An opinion on a definition.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opinion {
    /// The package.
    pub name: Name,
    /// The definition.
    pub definition: Digest,
    /// Seconds since 1970.
    pub timestamp: i64,
}

/// An image that came out otherwise.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    /// The package.
    pub name: Name,
    /// What was built.
    pub definition: Digest,
    /// For which platform.
    pub platform: String,
    /// What `digests/` says.
    pub expected: Digest,
    /// What came out.
    pub got: Digest,
    /// What differs, a line a file, as far as the signer could tell (at most 1,000).
    pub files: Vec<String>,
    /// Seconds since 1970.
    pub timestamp: i64,
    /// Where.
    #[serde(flatten)]
    pub host: Host,
}

/// The end of a disagreement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settlement {
    /// What was built.
    pub definition: Digest,
    /// For which platform.
    pub platform: String,
    /// Which image is right.
    pub image: Digest,
    /// The objections that this ends, `PERSON sha256:…` of the bytes they signed;
    /// at most [`MAX_SETTLED`]. What is not named here goes on.
    pub settles: BTreeSet<String>,
    /// Seconds since 1970.
    pub timestamp: i64,
}

/// A maintainer's objection to images, whichever definition gives them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Withdrawal {
    /// Sorted by image, no two alike.
    pub entries: Vec<Entry>,
    /// What users are told.
    pub reason: String,
    /// Seconds since 1970.
    pub timestamp: i64,
}

/// A maintainer's consent to end withdrawals.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reinstatement {
    /// The withdrawals, by the digest of the bytes that were signed.
    pub ends: BTreeSet<Digest>,
    /// They end for these images only.
    pub images: BTreeSet<Digest>,
    /// Seconds since 1970.
    pub timestamp: i64,
}

/// Every image of the set at one time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// Grows by one or more; a client refuses a lower one than it has seen.
    pub number: i64,
    /// Seconds since 1970.
    pub created: i64,
    /// Seconds since 1970; from then on it is refused.
    pub expires: i64,
    /// Sorted by name and platform, no two alike.
    pub entries: Vec<Entry>,
    /// Every objection that was open then: it goes on when its file is gone. Without any, the member is omitted.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub objections: BTreeSet<Objection>,
}

impl Snapshot {
    /// What it lists for a package.
    pub fn listed(&self, name: &Name, platform: &str) -> Option<&Entry> {
        let found = self.entries.binary_search_by_key(&(name, platform), |one| (&one.name, &one.platform));
        self.entries.get(found.ok()?)
    }

    /// Whether it lists this very image, with this definition and version.
    pub fn lists(&self, entry: &Entry) -> bool {
        self.listed(&entry.name, &entry.platform) == Some(entry)
    }

    pub fn on(&self, platform: Platform) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(move |entry| entry.platform == platform.as_str())
    }
}

/// The claim that a definition gives an image: what a [`Snapshot`] lists, and what a verdict is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The package.
    pub name: Name,
    /// Its version; may be empty.
    pub version: String,
    /// Its definition.
    pub definition: Digest,
    /// `linux/amd64`.
    pub platform: String,
    /// Its image.
    pub image: Digest,
}

/// The trusted files at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Root {
    /// Grows by exactly one.
    pub version: i64,
    /// Seconds since 1970; from then on it is refused.
    pub expires: i64,
    /// How many of `people` must sign this and the next one.
    pub threshold: usize,
    /// Whose signatures make this and the next one, with the fingerprints of the keys
    /// that count for each; no key twice.
    pub people: BTreeMap<String, Vec<String>>,
    /// `trust/policy.toml` and every file below `trust/keys/`, by path.
    pub files: BTreeMap<String, Digest>,
}

impl Root {
    /// The hash of the document as cairn writes it.
    pub fn fingerprint(&self) -> Digest {
        Digest::of(&Statement::Root(self.clone()).to_bytes())
    }

    /// The fingerprints of all its people's keys.
    pub fn keys(&self) -> impl Iterator<Item = &String> {
        self.people.values().flatten()
    }

    /// Whether it differs from `before` only in its version and expiry.
    pub fn renews(&self, before: &Root) -> bool {
        (self.threshold, &self.people, &self.files) == (before.threshold, &before.people, &before.files)
    }
}
