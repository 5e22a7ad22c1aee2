//! Nobody signs unseen: a proposal, a review and a snapshot each take a [`Seen`], which only [`Session::show`] makes.

use super::Session;
use crate::reviews::{self, Shown, Unseen};
use cairn_core::{Digest, Failure, Platform, Result};
use cairn_trust::{Opinion, Subject};
use std::collections::BTreeSet;

/// What the signer has been shown, and has agreed to.
pub struct Seen {
    definitions: BTreeSet<Digest>,
    snapshot: bool,
}

impl Session<'_> {
    /// Shows what opinions of `subjects`, and a snapshot if one is to follow, would stand behind. Asks nothing if
    /// nothing has changed, or if `cairn review` has shown all of it.
    pub fn show(&self, subjects: &[&Subject], snapshot: bool) -> Result<Seen> {
        let changes = reviews::changes(self.gate, subjects, if snapshot { &Platform::ALL } else { &[] })?;
        let shown = Shown::read(self.store);
        let unseen: Vec<_> =
            changes.into_iter().filter_map(|change| Unseen::of(change, &shown, self.person())).collect();
        if !unseen.is_empty() {
            self.desk.confirm_changes(&unseen)?;
        }
        Ok(Seen { definitions: subjects.iter().map(|subject| subject.definition).collect(), snapshot })
    }
}

impl Seen {
    /// What a proposal or a review of the subject says.
    pub(super) fn opinion(&self, subject: &Subject, timestamp: i64) -> Result<Opinion> {
        if !self.definitions.contains(&subject.definition) {
            return Err(not_shown(subject.name.as_str()));
        }
        Ok(Opinion { name: subject.name.clone(), definition: subject.definition, timestamp })
    }

    pub(super) fn require_snapshot(&self) -> Result<()> {
        if self.snapshot { Ok(()) } else { Err(not_shown("the snapshot")) }
    }
}

fn not_shown(what: &str) -> Failure {
    Failure::failed(format!("{what} was not shown, so it cannot be signed")).cause("this is a bug in cairn")
}
