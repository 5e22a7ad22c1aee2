//! What the next snapshot says: the images in `digests/` that nobody objects to, and every open objection and
//! withdrawal. Once a snapshot names an objection, removing its file changes nothing.

pub(crate) mod hold;

use cairn_core::{Digest, Failure, Name, Platform, Result, doing};
use cairn_trust::quorum::CLOCK_SLACK;
use cairn_trust::{
    Candidate, Entry, Gate, Ground, Judge, Objection, Snapshot, Subject, expiry, freshness, upgrade,
};
use std::collections::{BTreeMap, BTreeSet};

pub struct Content {
    pub entries: Vec<Entry>,
    pub objections: BTreeSet<Objection>,
    /// Recorded images that it does not list, each with the reason.
    pub left_out: Vec<String>,
}

impl Content {
    /// `named` are the objections and withdrawals to carry on, as far as they are still open.
    pub fn of(gate: &Gate, named: &[Objection]) -> Result<Content> {
        let judge = gate.judge()?;
        Content::holding(
            gate,
            judge,
            named,
            &Vec::from_iter(hold::platforms(gate, judge, named)?.into_keys()),
        )
    }

    /// For the `held` platforms, it lists the images of the last release instead of those in `digests/`.
    pub(crate) fn holding(
        gate: &Gate,
        judge: &Judge,
        named: &[Objection],
        held: &[Platform],
    ) -> Result<Content> {
        let is_held = |platform: &str| held.iter().any(|one| one.as_str() == platform);
        let recorded =
            Vec::from_iter(gate.platforms().flat_map(Gate::subjects).filter_map(Subject::recorded));
        let released = judge.last_complete().into_iter().flat_map(|snapshot| &snapshot.entries);
        let moving = recorded.iter().filter(|entry| !is_held(&entry.platform));
        let (mut entries, mut left_out) = (Vec::new(), Vec::new());
        for entry in released.filter(|entry| is_held(&entry.platform)).chain(moving) {
            let withdrawal = named.iter().find(|one| one.withdrawn_image() == Some(entry.image));
            match (
                withdrawal.map(Objection::ground),
                judge.disputed(entry).map_err(unreadable(entry))?.first(),
            ) {
                (Some(Ground::Withdrawal(reason)), _) => {
                    left_out.push(format!("{}: left out: withdrawn: {reason}", entry.name))
                }
                (_, Some((_, why))) => left_out.push(format!("{}: left out: {why}", entry.name)),
                _ => entries.push(entry.clone()),
            }
        }
        entries.sort_by_key(|entry| (entry.name.clone(), entry.platform.clone()));
        let objections = objections(judge, named, &recorded)?;
        let mut next = Snapshot { number: 0, created: 0, expires: 0, entries, objections };
        next.objections.extend(removals(judge, &next));
        Ok(Content { entries: next.entries, objections: next.objections, left_out })
    }

    /// The removals of the last release are no reason to start another snapshot. A pending snapshot must have the right
    /// ones, or signing it would withdraw.
    fn is_said_by(&self, snapshot: &Snapshot, is_released: bool) -> bool {
        let said = snapshot.objections.iter().filter(|one| !(is_released && one.ground() == Ground::Removal));
        snapshot.entries == self.entries && said.eq(&self.objections)
    }

    /// The snapshot with the highest number, if it says this and is not due for renewal.
    pub fn signed_as<'a>(&self, judge: &'a Judge) -> Option<&'a Candidate> {
        let highest = judge.recent.first()?.seen.number;
        if highest > last_number(judge, 0).ok()? {
            return None;
        }
        let same_number = || judge.recent.iter().filter(|one| one.seen.number == highest);
        // Completing a second snapshot of one number would void both.
        let is_taken = match same_number().filter(|one| one.is_complete).count() {
            0 => false,
            1 => true,
            _ => return None,
        };
        same_number().find(|Candidate { snapshot, .. }| {
            self.is_said_by(snapshot, judge.last_complete() == Some(snapshot))
                && (!is_taken || judge.snapshot().is_ok_and(|in_force| in_force == snapshot))
                && snapshot.created <= judge.now + CLOCK_SLACK
                && !expiry::of_snapshot(snapshot, &judge.trust.policy, judge.now).is_due
        })
    }
}

/// The number that the next snapshot must exceed. `seen` is the one that this client remembers.
pub(crate) fn last_number(judge: &Judge, seen: i64) -> Result<i64> {
    let numbers = judge.trust.evidence.numbered("snapshots").map_err(doing("read snapshots/"))?;
    let complete = judge.last_complete().or_else(|| judge.releases().next_back());
    Ok(freshness::last_number(&numbers, complete.map_or(0, |snapshot| snapshot.number).max(seen)))
}

/// Marks each released package that `next` leaves out, where verifiers would otherwise take that for a withdrawal.
fn removals(judge: &Judge, next: &Snapshot) -> Vec<Objection> {
    let Some(last) = judge.last_complete() else { return Vec::new() };
    let dropped =
        last.entries.iter().filter(|entry| upgrade::drops(&judge.trust.evidence, last, next, entry));
    dropped.map(|entry| Objection::new(entry, Ground::Removal)).collect()
}

fn unreadable<E: std::error::Error>(question: &Entry) -> impl FnOnce(E) -> Failure {
    doing(format!("read the signatures of {}", question.name))
}

/// Every withdrawal, and every objection that is not known to be settled.
fn objections(judge: &Judge, named: &[Objection], recorded: &[Entry]) -> Result<BTreeSet<Objection>> {
    // An objection to the version before must outlive its file, too.
    let before = judge.recent.iter().flat_map(|one| &one.snapshot.entries);
    let defined: BTreeSet<_> = recorded.iter().map(|entry| entry.definition).collect();
    let mut asked = BTreeMap::new();
    for entry in before.filter(|entry| !defined.contains(&entry.definition)).chain(recorded) {
        for one in judge.related(entry).map_err(unreadable(entry))?.into_iter().chain([entry.clone()]) {
            asked.insert((one.definition, one.image, one.name.clone()), one);
        }
    }
    let counted: BTreeSet<_> = asked.values().map(|entry| (entry.definition, &entry.platform)).collect();
    let stays = |one: &&Objection| match one.ground() {
        Ground::Dissent(person) => {
            !counted.contains(&(one.definition, &one.platform))
                && judge.trust.people.may_object(person, &one.statement)
        }
        _ => false,
    };
    let mut all: BTreeSet<Objection> = named.iter().filter(stays).cloned().collect();
    for entry in asked.values() {
        for open in judge.tally(entry).map_err(unreadable(entry))?.open {
            all.insert(Objection::dissent(entry, &open.person, open.statement));
            all.insert(Objection::new(entry, Ground::DisputedImage));
        }
    }
    let disputed: BTreeSet<Digest> = all.iter().map(|one| one.definition).collect();
    let is_open_tie =
        |one: &Objection| one.ground() == Ground::DisputedImage && disputed.contains(&one.definition);
    all.extend(named.iter().filter(|one| one.withdrawn_image().is_some() || is_open_tie(one)).cloned());
    Ok(all)
}

/// The recorded image of a package and those that snapshots have listed, on every platform: all, or the one with
/// that digest.
pub fn versions(gate: &Gate, name: &Name, image: Option<Digest>) -> Result<Vec<Entry>> {
    let releases = gate.judge()?.history.as_ref().map_err(doing("read snapshots/"))?;
    let listed =
        releases.iter().flat_map(|one| &one.snapshot.entries).filter(|entry| entry.name == *name).cloned();
    let recorded = gate.platforms().filter_map(|gate| gate.subject(name)?.recorded());
    let wanted = listed.chain(recorded).filter(|entry| image.is_none_or(|image| image == entry.image));
    let by_image: BTreeMap<Digest, Entry> = wanted.map(|entry| (entry.image, entry)).collect();
    if by_image.is_empty() {
        return Err(Failure::usage(format!("neither digests/ nor any snapshot has such an image of {name}")));
    }
    Ok(by_image.into_values().collect())
}
