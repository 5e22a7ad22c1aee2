//! The rule: an image is used only if enough people vouch for it and nobody objects.
//!
//! [`count`] is given a question (is this image what this definition gives?), every statement whose signature was
//! found good, the policy, the people and the time, and answers with a [`Tally`]. In this order:
//!
//! 1. A statement counts for its signer only while the key counts: known, not revoked,
//!    the statement's time within the key's days and not in the future.
//! 2. *Disagreement.* A counting reproducer, machines included, who got another image for
//!    this (definition, platform), or who signed a dispute about it, has objected. Every
//!    objection blocks the image until as many roots as the root threshold settle it by
//!    name, so that a later one blocks again. As many who settle for another image block
//!    this one in any case. An objection that the newest snapshot names counts even if
//!    its file is gone.
//! 3. *Reproducers.* Those who say exactly this (name, definition, platform, image,
//!    reference), are people with that role, and said so within the maximum age. A
//!    person is one vote, whatever the number of keys, roles or signatures; the newest
//!    statement gives the facts of the machine.
//! 4. *Diversity.* Distinct organisations, CPU vendors, engines, distributions among them.
//!    An empty fact is no value.
//! 5. *Maintainers and reviewers* of this definition; who proposed it does not review it.
//!
//! Nothing that is wrong with one signature makes another one count less: junk is
//! listed in [`Tally::ignored`] and changes no answer.

mod count;
mod objections;

use crate::prelude::*;
use crate::{Objection, Past, People, Policy, Reproduction, Statement};

pub use count::count;
pub use objections::{Dissent, Said};

/// Clocks of honest people differ; a statement may be this far in the future, in seconds.
pub const CLOCK_SLACK: i64 = DAY;

/// A statement whose signature is cryptographically good, and the key that made it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Signed {
    /// The key's fingerprint, as in `person.toml`.
    pub fingerprint: String,
    /// What it signed.
    pub statement: Statement,
    /// Of the bytes that were signed: what a settlement calls it by.
    pub digest: Digest,
    /// Where it was found, for people to read.
    pub source: String,
}

/// The trusted input.
#[derive(Debug, Clone, Copy)]
pub struct Rules<'a> {
    /// How many are enough.
    pub policy: &'a Policy,
    /// Who they are.
    pub people: &'a People,
    /// What was ended under earlier roots.
    pub past: &'a Past,
    /// How many roots settle a disagreement.
    pub root_threshold: usize,
    /// Seconds since 1970.
    pub now: i64,
    /// The time of the oldest vote that still counts.
    pub oldest_vote: i64,
    /// The objections that recent snapshots name, whatever they are about. One whose file is gone goes on.
    pub named: &'a [Objection],
}

/// One person's vote.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Vote {
    /// The person's directory name.
    pub person: String,
    /// Their organisation.
    pub organisation: String,
    /// The key that was used.
    pub fingerprint: String,
    /// What was said.
    pub said: Reproduction,
}

/// Who said what, counted.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Tally {
    /// People who rebuilt the image, by name.
    pub votes: Vec<Vote>,
    /// Machines that did: shown, never counted.
    pub machines: Vec<String>,
    /// Who proposed the definition.
    pub maintainers: BTreeSet<String>,
    /// Who reviewed it.
    pub reviewers: BTreeSet<String>,
    /// Everything that stands against the image, settled or not. Sorted by person.
    pub objections: BTreeSet<Dissent>,
    /// The names of the objections that enough roots have settled for this image, whether or not they are here.
    pub settled: BTreeSet<String>,
    /// The objections that have not been settled: what a snapshot names.
    pub open: Vec<Dissent>,
    /// Why the image is disputed: it has an open objection, or the root signers settled for another.
    pub dispute: Option<String>,
    /// What does not count: where it was found, and why.
    pub ignored: Vec<(String, String)>,
    /// Every good vote with its file, superseded or not. Each person's newest comes first.
    all_votes: Vec<(String, Vote)>,
}

/// A number that does not reach its threshold.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{have} of {need} {what}")]
pub struct TooFew {
    pub what: &'static str,
    pub have: usize,
    pub need: usize,
}
