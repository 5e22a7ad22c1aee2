//! The rule: an image is used only if enough people vouch for it and nobody objects.
//!
//! [`decide`] is pure. It is given a question (is this image what this definition
//! gives?), every statement whose signature was found good, the policy, the people and
//! the time, and answers with a [`Tally`] or a [`Refusal`]. In this order:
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

pub use objections::{Dissent, Said};

use crate::past::Past;
use crate::people::People;
use crate::policy::Policy;
use crate::statement::{Entry, Objection, Reproduction, Statement};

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

/// Is `image` what `definition` gives?
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Question {
    /// The package.
    pub name: Name,
    /// Its version; part of the signed reference.
    pub version: String,
    /// The definition in the tree.
    pub definition: Digest,
    /// The image in hand.
    pub image: Digest,
    /// `linux/amd64`.
    pub platform: String,
    /// Seconds since 1970.
    pub now: i64,
    /// The objections that the newest snapshot names, whatever they are about. One whose file
    /// is gone goes on.
    pub named: Vec<Objection>,
}

impl Question {
    pub fn new(
        name: &Name,
        version: &str,
        definition: Digest,
        platform: &str,
        image: Digest,
        now: i64,
    ) -> Question {
        let (name, version, platform) = (name.clone(), version.to_owned(), platform.to_owned());
        Question { name, version, definition, image, platform, now, named: Vec::new() }
    }

    /// Is this entry of a snapshot right?
    pub fn about(entry: &Entry, now: i64) -> Option<Question> {
        Some(Question::new(
            &entry.name.parse().ok()?,
            &entry.version,
            entry.definition,
            &entry.platform,
            entry.image,
            now,
        ))
    }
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
    /// What does not count: where it was found, and why.
    pub ignored: Vec<(String, String)>,
    /// Every good vote with its file, superseded or not. Each person's newest comes first.
    all_votes: Vec<(String, Vote)>,
}

/// Why an image is not trusted. Never empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// Everything that is missing or in the way.
    pub reasons: Vec<Reason>,
    /// What was counted.
    pub tally: Box<Tally>,
}

/// One thing that is missing or in the way.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum Reason {
    #[error("{0}")]
    Disagreement(String),
    #[error("{have} of {need} {what}")]
    TooFew { what: &'static str, have: u32, need: u32 },
}

/// Answers the question.
pub fn decide(question: &Question, signed: &[Signed], rules: Rules<'_>) -> Result<Tally, Refusal> {
    match shortfall(question, signed, rules) {
        (reasons, tally) if reasons.is_empty() => Ok(tally),
        (reasons, tally) => Err(Refusal { reasons, tally: Box::new(tally) }),
    }
}

/// What is missing or in the way, and what was counted.
pub fn shortfall(question: &Question, signed: &[Signed], rules: Rules<'_>) -> (Vec<Reason>, Tally) {
    count::all(question, signed, rules).answer()
}

/// Everything that stands against the image in question, settled or not: what roots read
/// before they settle. Sorted by person.
pub fn objections(question: &Question, signed: &[Signed], rules: Rules<'_>) -> Vec<Dissent> {
    count::all(question, signed, rules).objections.raised().cloned().collect()
}

/// The objections that too few roots have settled for this image: what a snapshot names.
pub fn open(question: &Question, signed: &[Signed], rules: Rules<'_>) -> Vec<Dissent> {
    let count = count::all(question, signed, rules);
    count.objections.open(question, rules).cloned().collect()
}

/// Those of the named objections that enough roots have settled for this image.
pub fn settled(
    question: &Question,
    signed: &[Signed],
    rules: Rules<'_>,
    mut names: Vec<String>,
) -> Vec<String> {
    let objections = count::all(question, signed, rules).objections;
    names.retain(|name| objections.is_settled(question, name, rules));
    names
}

/// Why the image may not stand in a snapshot, in a sentence: it has an open objection, or
/// the root signers settled for another.
pub fn disputed(question: &Question, signed: &[Signed], rules: Rules<'_>) -> Option<String> {
    count::all(question, signed, rules).objections.against(question, rules)
}
