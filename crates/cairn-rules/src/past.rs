//! `trust/past.txt`: what a quorum has decided, where the keys and thresholds of the root in force no longer show it.
//!
//! ```text
//! reinstated IMAGE WITHDRAWAL
//! released NUMBER SNAPSHOT
//! settled DEFINITION IMAGE PERSON OBJECTION
//! ```
//!
//! The root lists this file, so its signers vouch for it. Counting old signatures by an old root would not do: a
//! thief could go on signing with a revoked key, and choose the date. No line here makes a snapshot current or
//! counts as a vote.

use crate::SeenSnapshot;
use crate::prelude::*;

/// Its name below `trust/`.
pub const FILE: &str = "past.txt";

/// The lines of the file. One of an unknown form decides nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Past(pub BTreeSet<String>);

impl Past {
    pub fn parse(bytes: &[u8]) -> Past {
        Past(String::from_utf8_lossy(bytes).split_terminator('\n').map(str::to_owned).collect())
    }

    pub(crate) fn releases(&self) -> impl Iterator<Item = SeenSnapshot> {
        self.0.iter().filter_map(|line| {
            let (number, digest) = line.strip_prefix("released ")?.split_once(' ')?;
            Some(SeenSnapshot { number: number.parse().ok()?, digest: digest.parse().ok()? })
        })
    }

    pub(crate) fn last_release(&self) -> Option<SeenSnapshot> {
        self.releases().max_by_key(|one| one.number)
    }
}

pub fn released(SeenSnapshot { number, digest }: SeenSnapshot) -> String {
    format!("released {number} {digest}")
}

pub fn reinstated(withdrawal: Digest, image: Digest) -> String {
    format!("reinstated {image} {withdrawal}")
}

/// `objection` is named as in a settlement.
pub fn settled(definition: Digest, image: Digest, objection: &str) -> String {
    format!("settled {definition} {image} {objection}")
}
