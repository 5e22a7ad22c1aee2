//! Rule 2: who got something else, and what the roots settled.

use super::{Question, Rules};
use crate::prelude::*;
use crate::statement::Settlement;
use core::fmt;

/// A counting statement of somebody who did not get the image in question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Dissent {
    /// Who.
    pub person: String,
    /// Of the bytes that were signed.
    pub statement: Digest,
    /// What it says; `None` if its file is gone and only a snapshot names it.
    pub said: Option<Said>,
}

/// What an objection says.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Said {
    /// The image that was got instead.
    pub got: Digest,
    /// A dispute; otherwise a vote for the other image.
    pub disputes: bool,
    /// Seconds since 1970, by the signer's word.
    pub timestamp: i64,
}

impl Dissent {
    /// What a settlement calls it: `PERSON sha256:…`.
    pub fn name(&self) -> String {
        format!("{} {}", self.person, self.statement)
    }
}

impl fmt::Display for Dissent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let person = &self.person;
        match &self.said {
            Some(Said { got, disputes: true, timestamp }) => {
                write!(f, "{person} signed a dispute on {}, got {got}", date::show(*timestamp))
            }
            Some(Said { got, timestamp, .. }) => {
                write!(f, "{person} got {got} on {}", date::show(*timestamp))
            }
            None => write!(
                f,
                "{person} objected, as the newest snapshot says, and the file with {} is gone",
                self.statement
            ),
        }
    }
}

/// All of them, and every root's newest word.
#[derive(Debug, Default)]
pub(super) struct Objections {
    raised: BTreeSet<Dissent>,
    settlements: BTreeMap<String, Word>,
}

/// When a root settled, for which image, and what: greater is what counts.
type Word = (i64, Digest, Vec<String>);

impl Objections {
    pub fn raise(&mut self, objection: Dissent) {
        self.raised.insert(objection);
    }

    /// Keeps a root's newest settlement; of two at one second the one with the greater
    /// image, then the greater list, so that the order of files decides nothing.
    pub fn settle(&mut self, root: &str, said: &Settlement) {
        let word = (said.timestamp, said.image, said.settles.clone());
        let newest = match self.settlements.remove(root) {
            Some(kept) => kept.max(word),
            None => word,
        };
        self.settlements.insert(root.to_owned(), newest);
    }

    pub fn raised(&self) -> impl Iterator<Item = &Dissent> {
        self.raised.iter()
    }

    /// Why the image must not be used, in a sentence; `None` if nothing stands against it.
    pub fn against(&self, question: &Question, rules: Rules<'_>) -> Option<String> {
        let image = question.image;
        let settled_for: BTreeSet<Digest> = self.settlements.values().map(|(_, image, _)| *image).collect();
        let other = |o: &&Digest| **o != image && self.roots(|s| s.1 == **o) >= rules.root_threshold;
        if let Some(other) = settled_for.iter().find(other) {
            return Some(format!("not everybody got this image: the root signers settled for {other}"));
        }
        let open: Vec<String> = self.open(question, rules).map(Dissent::to_string).collect();
        (!open.is_empty()).then(|| format!("not everybody got this image: {}", open.join("; ")))
    }

    /// Those that too few roots have settled for this image by name.
    pub fn open(&self, question: &Question, rules: Rules<'_>) -> impl Iterator<Item = &Dissent> {
        self.raised.iter().filter(move |dissent| !self.is_settled(question, &dissent.name(), rules))
    }

    pub fn is_settled(&self, question: &Question, name: &String, rules: Rules<'_>) -> bool {
        let roots = self.roots(|(_, right, settles)| *right == question.image && settles.contains(name));
        roots >= rules.root_threshold || rules.past.has_settled(question.definition, question.image, name)
    }

    /// How many roots' newest settlement is so.
    fn roots(&self, holds: impl Fn(&Word) -> bool) -> usize {
        self.settlements.values().filter(|word| holds(word)).count()
    }
}
