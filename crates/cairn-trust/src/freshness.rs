//! The whole set at one time: `snapshots/N/`, so that nobody can offer an old image
//! that was trusted once, or a mixture of two sets.
//!
//! The highest N that enough maintainers have signed is in force. Higher ones are pending: they make nothing
//! trusted, but what they object to or withdraw counts at once. Of two complete snapshots with one number
//! neither is used, unless this client has seen one of them before.

use crate::directory::{DirectoryError, Trust};
use crate::envelope::{self, MAX_FILE};
use crate::people::Role;
use crate::quorum::Signed;
use crate::roots::{self, SeenSnapshot, Unaccepted};
use crate::statement::{Snapshot, Statement};
use cairn_core::digest::Digest;
use std::collections::{BTreeMap, BTreeSet};

/// How far the number of a pending snapshot may lie above the one before it.
pub const MAX_GAP: i64 = 100;

/// Why there is no set to compare an image with.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum Stale {
    #[error("there is no snapshot of the whole set")]
    None,
    #[error("snapshot {0} exists in two versions")]
    Two(i64),
    #[error("snapshot {number}: {source}")]
    Unaccepted { number: i64, source: Unaccepted },
    #[error("the snapshots cannot be read: {0}")]
    Unreadable(#[from] DirectoryError),
}

/// A snapshot that at least one maintainer has signed.
#[derive(Debug, Clone)]
pub struct Candidate {
    pub snapshot: Snapshot,
    pub seen: SeenSnapshot,
    pub signers: BTreeSet<String>,
    /// Whether they are enough.
    pub is_complete: bool,
}

/// The snapshots from the highest number down to the first that is complete.
pub fn recent(trust: &Trust, now: i64) -> Result<Vec<Candidate>, Stale> {
    let (mut all, numbers) = (Vec::new(), trust.evidence.numbered("snapshots")?);
    // A release that has lost a signer still supersedes all before it, with their images and their objections.
    let floor = trust.past.last_release().map(|last| last.number);
    for number in numbers.iter().copied().rev().take_while(|number| Some(*number) >= floor) {
        all.extend(candidates(trust, number, Some(now))?);
        if all.iter().any(|candidate| candidate.is_complete) {
            break;
        }
    }
    if let Some(released) = all.iter().find(|one| one.is_complete).map(|one| one.seen.number).or(floor) {
        let last = last_number(&numbers, released);
        all.retain(|candidate| candidate.seen.number <= last);
    }
    Ok(all)
}

/// The highest of the ascending `numbers` that small steps lead to from a complete snapshot. Clients never go back,
/// so nobody may skip ahead alone and use up the numbers.
pub fn last_number(numbers: &[i64], complete: i64) -> i64 {
    numbers
        .iter()
        .fold(complete, |last, next| if (1..=MAX_GAP).contains(&(next - last)) { *next } else { last })
}

/// The one of the [`recent`] snapshots that is in force, and what to remember of it. `seen` is what was
/// remembered before.
pub fn in_force(
    trust: &Trust,
    recent: &[Candidate],
    seen: Option<SeenSnapshot>,
    now: i64,
) -> Result<(Snapshot, SeenSnapshot), Stale> {
    // If the remembered snapshot has lost a signer, that is the reason to give, not a rollback.
    let complete = recent.iter().find(|candidate| candidate.is_complete || Some(candidate.seen) == seen);
    let number = match complete {
        Some(candidate) => candidate.seen.number,
        None => *trust.evidence.numbered("snapshots")?.last().ok_or(Stale::None)?,
    };
    let rule = (trust.policy.snapshot.threshold as usize, trust.policy.maximum_age.snapshot_days);
    let mut source = Unaccepted::TooFew { whose: "maintainers", have: 0, need: rule.0 };
    let mut accepted = Vec::new();
    for one in recent.iter().filter(|candidate| candidate.seen.number == number) {
        match roots::accept_snapshot(&one.snapshot, one.seen.digest, seen, one.signers.len(), rule, now) {
            Ok(()) => accepted.push((one.snapshot.clone(), one.seen)),
            Err(why) => source = why,
        }
    }
    match accepted.pop() {
        // Choosing one would let whoever serves the files decide what users get.
        Some(_) if !accepted.is_empty() => Err(Stale::Two(number)),
        Some(one) => Ok(one),
        None => Err(Stale::Unaccepted { number, source }),
    }
}

/// A snapshot that this client or the root remembers, if any file still holds it. Its hash authenticates it.
pub(crate) fn remembered(Trust { evidence, .. }: &Trust, seen: SeenSnapshot) -> Option<Snapshot> {
    let directory = format!("snapshots/{}", seen.number);
    let read = |name: &String| envelope::peek(&evidence.read(&format!("{directory}/{name}"), MAX_FILE).ok()?);
    let names = evidence.signature_names(&directory).ok()?;
    match names.iter().filter_map(read).find(|statement| Digest::of(&statement.to_bytes()) == seen.digest)? {
        Statement::Snapshot(snapshot) => Some(snapshot),
        _ => None,
    }
}

/// Each distinct snapshot of that number. Keys must count at the time `at`, or else when the snapshot was made.
pub(crate) fn candidates(trust: &Trust, number: i64, at: Option<i64>) -> Result<Vec<Candidate>, Stale> {
    let mut all: BTreeMap<Digest, Candidate> = BTreeMap::new();
    for signed in trust.snapshot(number)?.signed {
        let Statement::Snapshot(said) = &signed.statement else { continue };
        let Some((snapshot, person)) = signer(trust, &signed, number, at.unwrap_or(said.created)) else {
            continue;
        };
        let same = all.values().find(|other| other.snapshot == *snapshot).map(|other| other.seen.digest);
        let digest = same.unwrap_or_else(|| Digest::of(&signed.statement.to_bytes()));
        let candidate = all.entry(digest).or_insert_with(|| Candidate {
            snapshot: snapshot.clone(),
            seen: SeenSnapshot { number, digest },
            signers: BTreeSet::new(),
            is_complete: false,
        });
        candidate.signers.insert(person.to_owned());
        candidate.is_complete = candidate.signers.len() >= trust.policy.snapshot.threshold as usize;
    }
    Ok(all.into_values().collect())
}

/// The snapshot of that number and the maintainer who signed it, if the key counts now.
pub fn signer<'a>(
    trust: &'a Trust,
    signed: &'a Signed,
    number: i64,
    now: i64,
) -> Option<(&'a Snapshot, &'a str)> {
    let Statement::Snapshot(snapshot) = &signed.statement else { return None };
    let (person, key) = trust.people.owner(&signed.fingerprint)?;
    let counts = key.covers(&signed.digest) && (key.not_before.0..key.not_after.0).contains(&now);
    // The number is checked so that an old snapshot cannot be copied into a newer directory.
    let good = snapshot.number == number && counts && person.roles.contains(&Role::Maintainer);
    good.then_some((snapshot, person.id.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stray_directory_cannot_use_up_the_numbers() {
        for (numbers, complete, last) in [
            (&[1, 2, 3][..], 1, 3),
            (&[1, i64::MAX - 1], 1, 1),
            (&[i64::MAX], 0, 0),
            (&[1, 101, 202], 1, 101),
            (&[1, 5000, 5001], 5000, 5001),
        ] {
            assert_eq!(last_number(numbers, complete), last, "{numbers:?}");
        }
    }
}
