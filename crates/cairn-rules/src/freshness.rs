//! Rule 7: the whole set at one time, so that nobody can offer an old image that was trusted once, or a mixture of
//! two sets.
//!
//! The highest number that enough maintainers have signed is in force. Higher ones are pending: they make nothing
//! trusted, but what they object to or withdraw counts at once. Of two complete snapshots with one number
//! neither is used, unless this client has seen one of them before.

use crate::prelude::*;
use crate::{Ledger, Policy, SeenSnapshot, Signed, Snapshot, Statement, Unaccepted};

/// How far the number of a pending snapshot may lie above the one before it.
pub const MAX_GAP: i64 = 100;

/// Why there is no set to compare an image with.
#[derive(Debug, thiserror::Error)]
pub enum Stale {
    #[error("there is no snapshot of the whole set")]
    None,
    #[error("snapshot {0} exists in two versions")]
    Two(i64),
    #[error("snapshot {number}: {source}")]
    Unaccepted { number: i64, source: Unaccepted },
    #[error("the snapshots cannot be read: {0}")]
    Unreadable(#[from] Fault),
}

/// A snapshot, and the maintainers who have signed it.
#[derive(Debug, Clone)]
pub struct Candidate {
    pub snapshot: Snapshot,
    pub seen: SeenSnapshot,
    pub signers: BTreeSet<String>,
    /// Whether they are enough.
    pub is_complete: bool,
}

impl Candidate {
    /// Fails if it is older than what was `seen`, or has expired by its own word or by the policy's.
    pub(crate) fn check(
        &self,
        policy: &Policy,
        seen: Option<SeenSnapshot>,
        now: i64,
    ) -> Result<(), Unaccepted> {
        let number = self.seen.number;
        match seen {
            Some(seen) if number < seen.number => Err(Unaccepted::Rollback { known: seen.number, number }),
            Some(seen) if number == seen.number && self.seen != seen => Err(Unaccepted::Replaced(number)),
            _ if has_expired(&self.snapshot, policy, now) => Err(Unaccepted::Expired),
            _ => Ok(()),
        }
    }
}

/// The policy's limit also binds a snapshot that claims a later expiry, which would let a site freeze its users. One
/// that is dated ahead would get round that limit.
fn has_expired(Snapshot { created, expires, .. }: &Snapshot, policy: &Policy, now: i64) -> bool {
    let too_old = now.saturating_sub(*created) > i64::from(policy.maximum_age.snapshot_days) * DAY;
    *expires <= now || too_old || *created > now.saturating_add(DAY)
}

/// Every snapshot that enough maintainers signed, oldest first. A signature counts here if its key was valid when the
/// snapshot was made, and is not revoked. The releases that the root records need none.
pub fn releases(ledger: &Ledger) -> Result<Vec<Candidate>, Stale> {
    let (recorded, mut all) = (Vec::from_iter(ledger.past.releases()), Vec::new());
    for number in numbers(ledger)? {
        all.extend(candidates(ledger, number, None)?);
    }
    all.retain(|one| one.is_complete || recorded.contains(&one.seen));
    Ok(all)
}

/// The signed snapshots from the highest number down to the first that is complete.
pub fn recent(ledger: &Ledger, now: i64) -> Result<Vec<Candidate>, Stale> {
    let (mut all, numbers) = (Vec::new(), numbers(ledger)?);
    // A release that has lost a signer still supersedes all before it, with their images and their objections.
    let floor = ledger.past.last_release().map(|last| last.number);
    for number in numbers.iter().copied().rev().take_while(|number| Some(*number) >= floor) {
        all.extend(candidates(ledger, number, Some(now))?.into_iter().filter(|one| !one.signers.is_empty()));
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

/// The one of the [`recent`] snapshots that is in force. `seen` is what was remembered before.
pub(crate) fn in_force(
    ledger: &Ledger,
    recent: &[Candidate],
    seen: Option<SeenSnapshot>,
    now: i64,
) -> Result<Candidate, Stale> {
    // If the remembered snapshot has lost a signer, that is the reason to give, not a rollback.
    let number = match recent.iter().find(|one| one.is_complete || Some(one.seen) == seen) {
        Some(candidate) => candidate.seen.number,
        None => *numbers(ledger)?.last().ok_or(Stale::None)?,
    };
    let too_few =
        |have| Unaccepted::TooFew { whose: "maintainers", have, need: ledger.policy.snapshot.threshold };
    let mut source = too_few(0);
    let (mut accepted, mut rivals) =
        (Vec::new(), Vec::from_iter(recent.iter().filter(|one| one.seen.number == number)));
    // The last one gives the reason. An abandoned draft must not make an expiry look like an attack.
    rivals.sort_by_key(|one| (one.is_complete, Some(one.seen) == seen));
    for one in rivals {
        match one.check(&ledger.policy, seen, now) {
            Ok(()) if one.is_complete => accepted.push(one.clone()),
            Ok(()) => source = too_few(one.signers.len()),
            Err(why) => source = why,
        }
    }
    // Choosing one would let whoever serves the files decide what users get.
    if accepted.len() > 1 {
        return Err(Stale::Two(number));
    }
    accepted.pop().ok_or(Stale::Unaccepted { number, source })
}

/// The numbers in `snapshots/`, ascending.
fn numbers(ledger: &Ledger) -> Result<Vec<i64>, Fault> {
    Ok(ledger.snapshots.as_ref().map_err(Fault::clone)?.keys().copied().collect())
}

/// Each distinct snapshot of that number. Keys must count at the time `at`, or else when the snapshot was made.
pub(crate) fn candidates(ledger: &Ledger, number: i64, at: Option<i64>) -> Result<Vec<Candidate>, Fault> {
    let Some(drafts) = ledger.snapshots.as_ref().ok().and_then(|all| all.get(&number)) else {
        return Ok(Vec::new());
    };
    let mut all = Vec::new();
    // The number is checked so that an old snapshot cannot be copied into a newer directory.
    for draft in drafts.as_ref().map_err(Fault::clone)?.iter().filter(|draft| draft.snapshot.number == number)
    {
        let at = at.unwrap_or(draft.snapshot.created);
        let signers =
            draft.signatures.values().filter_map(|(key, signed)| ledger.people.maintainer(key, signed, at));
        let signers: BTreeSet<String> = signers.map(str::to_owned).collect();
        all.push(Candidate {
            snapshot: draft.snapshot.clone(),
            seen: SeenSnapshot { number, digest: draft.digest },
            is_complete: signers.len() >= ledger.policy.snapshot.threshold,
            signers,
        });
    }
    Ok(all)
}

/// The maintainer who signed this as the snapshot of that number, if the key counts now.
pub fn signer<'a>(ledger: &'a Ledger, signed: &Signed, number: i64, now: i64) -> Option<&'a str> {
    let is_it = matches!(&signed.statement, Statement::Snapshot(snapshot) if snapshot.number == number);
    ledger.people.maintainer(&signed.fingerprint, &signed.digest, now).filter(|_| is_it)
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
