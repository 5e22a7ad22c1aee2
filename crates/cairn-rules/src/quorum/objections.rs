//! Rule 2: who got something else, and what the roots settled.

use super::Rules;
use crate::prelude::*;
use crate::{Entry, Settlement, Tally, past};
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

/// Every root's newest settlement, by person.
#[derive(Default)]
pub(super) struct Settlements(BTreeMap<String, Word>);

/// When a root settled, for which image, and what: greater is what counts.
type Word = (i64, Digest, BTreeSet<String>);

impl Settlements {
    /// Of two at one second it keeps the one with the greater image, then the greater list, so that the order of
    /// files decides nothing.
    pub fn add(&mut self, root: &str, said: &Settlement) {
        let word = (said.timestamp, said.image, said.settles.clone());
        if self.0.get(root) < Some(&word) {
            self.0.insert(root.to_owned(), word);
        }
    }

    /// Decides which of the tally's objections are still open, and so whether the image is disputed.
    pub fn apply(&self, question: &Entry, rules: Rules<'_>, tally: &mut Tally) {
        let Entry { definition, image, .. } = *question;
        let lists_for = |wanted| self.0.values().filter(move |word| word.1 == wanted).map(|word| &word.2);
        let is_settled = |name: &&String| {
            lists_for(image).filter(|list| list.contains(*name)).count() >= rules.root_threshold
        };
        tally.settled = lists_for(image).flatten().filter(is_settled).cloned().collect();
        let has_ended = |name: String| {
            tally.settled.contains(&name) || rules.past.0.contains(&past::settled(definition, image, &name))
        };
        tally.open = tally.objections.iter().filter(|one| !has_ended(one.name())).cloned().collect();

        let others = self.0.values().map(|word| word.1).filter(|other| *other != image);
        let why = match others.filter(|other| lists_for(*other).count() >= rules.root_threshold).min() {
            Some(other) => format!("the root signers settled for {other}"),
            None if tally.open.is_empty() => return,
            None => Vec::from_iter(tally.open.iter().map(Dissent::to_string)).join("; "),
        };
        tally.dispute = Some(format!("not everybody got this image: {why}"));
    }
}
