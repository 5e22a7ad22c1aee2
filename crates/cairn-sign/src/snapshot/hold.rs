//! When a snapshot repeats a platform's released images instead of listing those in `digests/`. A platform is held
//! as a whole, because its images are built from one another.

use cairn_core::{Name, Platform, Result, doing};
use cairn_trust::{Entry, Gate, Judge, Objection, Status, expiry};
use std::collections::{BTreeMap, BTreeSet};

/// How far a platform has followed the changes to its released packages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Lag {
    None,
    /// A new image has no vote.
    Unvoted,
    /// A new definition has the old digest, and nobody has voted for that.
    Unbuilt,
}

impl Lag {
    fn is_held(self, other: Lag) -> bool {
        self > other || self == Lag::Unbuilt
    }
}

/// The platforms whose users a snapshot of `digests/` would lock out, each with what it waits for.
pub fn platforms(gate: &Gate, judge: &Judge, named: &[Objection]) -> Result<BTreeMap<Platform, String>> {
    let unvoted = |platform| (platform, "each changed package has a vote there".to_owned());
    let mut held: BTreeMap<_, _> = lagging(gate, judge)?.into_iter().map(unvoted).collect();
    for side in gate.platforms() {
        let Some(name) = blocked_update(side, judge, named)? else { continue };
        // arm64 images can be built from those for amd64.
        let is_affected =
            |other: &&Gate| side.platform() == Platform::Amd64 || other.platform() == side.platform();
        for other in gate.platforms().filter(is_affected).filter(|other| !other.recorded().is_empty()) {
            held.insert(other.platform(), format!("the update of {name} is trusted or reverted"));
        }
    }
    Ok(held)
}

/// A package whose released image nobody objects to, and whose new one would be refused: somebody objects to it or to
/// an input, or it still lacks signatures when the release needs a new snapshot at once. `judge` and `named` may be newer
/// than the gate's verdicts.
fn blocked_update<'a>(gate: &'a Gate, judge: &Judge, named: &[Objection]) -> Result<Option<&'a Name>> {
    let Some(release) = judge.last_complete() else { return Ok(None) };
    let deadline = expiry::of_snapshot(release, &judge.trust.policy, judge.now);
    // The first signer of a snapshot locks nobody out, and the second may bring the missing votes.
    let could_complete = judge.trust.policy.snapshot.threshold == 1
        || judge.recent.iter().any(|one| one.seen.number > release.number);
    let is_ending = deadline.is_due && deadline.days_left < expiry::LAST_DAYS;
    // A new root can leave the release without enough signers, while its images keep their votes.
    let lacks_signers = judge.snapshot().is_err() && release.entries.iter().any(|one| judge.passes(one));
    let cannot_wait = could_complete && (is_ending || lacks_signers);
    let mut blocked = BTreeSet::new();
    for subject in gate.subjects() {
        let Some(entry) = subject.recorded().filter(|entry| !release.lists(entry)) else { continue };
        let (name, disputes) = (&subject.name, judge.disputed(&entry).map_err(doing("read signatures/"))?);
        let is_blocked = subject.needs.keys().any(|input| blocked.contains(input))
            || gate.verdict(name).status().is_rejected()
            || named.iter().any(|one| one.withdrawn_image() == Some(entry.image))
            || !disputes.is_empty()
            || cannot_wait && !judge.passes(&entry);
        if !is_blocked {
            continue;
        }
        if release
            .listed(name, &entry.platform)
            .is_some_and(|old| !gate.verdict_on(name, old.image).status().is_rejected())
        {
            return Ok(Some(name));
        }
        blocked.insert(name);
    }
    Ok(None)
}

/// The platforms whose users would be locked out by a release for the other one.
fn lagging(gate: &Gate, judge: &Judge) -> Result<Vec<Platform>> {
    let used: Vec<&Gate> = gate.platforms().filter(|gate| !gate.recorded().is_empty()).collect();
    let [first, second] = used[..] else { return Ok(Vec::new()) };
    let (a, b) = (lag(first, judge)?, lag(second, judge)?);
    let held = [(first, a.is_held(b)), (second, b.is_held(a))].into_iter().filter(|(_, is_held)| *is_held);
    Ok(held.map(|(gate, _)| gate.platform()).collect())
}

/// Whether the tree's snapshot would do more than this person has agreed to: release a definition that they have
/// neither proposed nor reviewed, go back to an older one, or drop a package other than those in `withdrawn`.
pub fn goes_beyond(gate: &Gate, judge: &Judge, person: &str, withdrawn: &[Entry]) -> bool {
    let Some(released) = judge.last_complete() else { return false };
    let is_dropped = |entry: &Entry| {
        let gate = gate.on(entry.platform.parse().unwrap_or_default());
        let recorded = gate.subject(&entry.name).and_then(|subject| subject.image);
        recorded.is_none() && !withdrawn.iter().any(|one| one.image == entry.image)
    };
    let has_unseen = |gate: &Gate| {
        changes(gate, judge).any(|(question, _)| {
            let verdict = gate.verdict(&question.name);
            !verdict.tally.has_opinion(person) || verdict.status() != Status::Unvouched
        })
    };
    released.entries.iter().any(is_dropped)
        || gate.platforms().any(|gate| gate.unreadable().is_some() || has_unseen(gate))
}

fn lag(gate: &Gate, judge: &Judge) -> Result<Lag> {
    let mut worst = Lag::None;
    for (question, released) in changes(gate, judge) {
        let Some(released) = released else { continue };
        let tally = judge.tally(&question).map_err(doing("read signatures/"))?;
        // Nobody will vote for what is built on a withdrawn image.
        if tally.votes.is_empty() && gate.verdict(&question.name).status() != Status::Withdrawn {
            worst = worst.max(if released.image == question.image { Lag::Unbuilt } else { Lag::Unvoted });
        }
    }
    Ok(worst)
}

/// The recorded images that the last release does not list and nobody has withdrawn, each with what it lists instead.
fn changes<'a>(gate: &'a Gate, judge: &'a Judge) -> impl Iterator<Item = (Entry, Option<&'a Entry>)> {
    gate.subjects().iter().filter_map(|subject| {
        let (entry, last) = (subject.recorded()?, judge.last_complete()?);
        let released = last.listed(&entry.name, &entry.platform);
        (released != Some(&entry) && !judge.names_withdrawn(entry.image)).then_some((entry, released))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fix_for_one_platform_leaves_the_other_one_served() {
        for (own, other, is_held) in [
            (Lag::None, Lag::Unbuilt, false),
            (Lag::Unbuilt, Lag::None, true),
            (Lag::Unvoted, Lag::None, true),
            (Lag::Unbuilt, Lag::Unbuilt, true),
            // A team may sign the snapshot before its votes.
            (Lag::Unvoted, Lag::Unvoted, false),
            (Lag::Unvoted, Lag::Unbuilt, false),
        ] {
            assert_eq!(own.is_held(other), is_held, "{own:?} beside {other:?}");
        }
    }
}
