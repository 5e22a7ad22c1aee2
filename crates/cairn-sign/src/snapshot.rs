//! What the next snapshot says: the images in `digests/` that nobody objects to, and every open objection and
//! withdrawal. Once a snapshot names an objection, removing its file changes nothing.

pub(crate) mod hold;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use cairn_trust::expiry;
use cairn_trust::freshness::{self, Candidate};
use cairn_trust::gate::Gate;
use cairn_trust::history;
use cairn_trust::judge::{self, Judge};
use cairn_trust::quorum::{CLOCK_SLACK, Dissent, Question, open};
use cairn_trust::statement::{Entry, Objection, Snapshot};
use std::collections::{BTreeMap, BTreeSet};

pub struct Content {
    pub entries: Vec<Entry>,
    pub objections: Vec<Objection>,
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
        let subjects = gate.platforms().flat_map(Gate::subjects);
        let recorded: Vec<Question> =
            subjects.filter_map(|s| Some(s.question(s.image?, judge.now))).collect();
        let released = judge.last_complete().into_iter().flat_map(|snapshot| questions(snapshot, judge));
        let moving = recorded.iter().filter(|question| !is_held(&question.platform)).cloned();
        let (mut entries, mut left_out) = (Vec::new(), Vec::new());
        for question in released.filter(|question| is_held(&question.platform)).chain(moving) {
            let withdrawal = named.iter().find_map(|one| one.reason_to_withdraw(question.image));
            let withdrawal = withdrawal.map(|reason| format!("withdrawn: {reason}"));
            let disputes = judge.disputed(&question).map_err(unreadable(&question))?;
            match withdrawal.as_ref().or(disputes.first().map(|(_, why)| why)) {
                Some(why) => left_out.push(format!("{}: left out: {why}", question.name)),
                None => entries.push(judge::entry(&question)),
            }
        }
        entries.sort_by(|a, b| (&a.name, &a.platform).cmp(&(&b.name, &b.platform)));
        let objections = objections(judge, named, recorded)?;
        let mut next = Snapshot { number: 0, created: 0, expires: 0, entries, objections };
        next.objections.extend(removals(judge, &next));
        next.objections.sort();
        Ok(Content { entries: next.entries, objections: next.objections, left_out })
    }

    /// Earlier releases did not tie objections to their images, which is no reason to start another snapshot. Nor are
    /// the removals of the last release. A pending snapshot must have the right ones, or signing it would withdraw.
    fn is_said_by(&self, snapshot: &Snapshot, is_released: bool) -> bool {
        let said = || snapshot.objections.iter().filter(|one| !(is_released && one.is_removal()));
        let without_ties = self.objections.iter().filter(|one| one.disputed_image().is_none());
        snapshot.entries == self.entries && (said().eq(&self.objections) || said().eq(without_ties))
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
    let complete = judge.last_complete().or_else(|| judge.history().ok()?.snapshots().next_back());
    Ok(freshness::last_number(&numbers, complete.map_or(0, |snapshot| snapshot.number).max(seen)))
}

fn questions(snapshot: &Snapshot, judge: &Judge) -> impl Iterator<Item = Question> {
    snapshot.entries.iter().filter_map(|entry| Question::about(entry, judge.now))
}

/// Marks each released package that `next` leaves out, where verifiers would otherwise take that for a withdrawal.
fn removals(judge: &Judge, next: &Snapshot) -> Vec<Objection> {
    let Some(last) = judge.last_complete() else { return Vec::new() };
    let is_dropped = |entry: &&Entry| {
        entry
            .name
            .parse()
            .is_ok_and(|name| history::drops(&judge.trust.evidence, last, next, &name, &entry.platform))
    };
    last.entries.iter().filter(is_dropped).map(Objection::removal).collect()
}

fn unreadable<E: std::error::Error>(question: &Question) -> impl FnOnce(E) -> Failure {
    doing(format!("read the signatures of {}", question.name))
}

/// Every withdrawal, and every objection that is not known to be settled.
fn objections(judge: &Judge, named: &[Objection], recorded: Vec<Question>) -> Result<Vec<Objection>> {
    let trust = &judge.trust;
    // An objection to the version before must outlive its file, too.
    let before = judge.recent.iter().flat_map(|one| questions(&one.snapshot, judge));
    let defined: BTreeSet<_> = recorded.iter().map(|question| question.definition).collect();
    let mut asked = BTreeMap::new();
    for question in before.filter(|question| !defined.contains(&question.definition)).chain(recorded) {
        let related = judge.related(&question).map_err(unreadable(&question))?;
        for one in related.into_iter().chain([Question { named: named.to_vec(), ..question }]) {
            asked.insert((one.definition, one.image, one.name.clone()), one);
        }
    }
    let counted: BTreeSet<_> =
        asked.values().map(|question| (question.definition, &question.platform)).collect();
    let is_uncounted_dissent = |one: &&Objection| match one {
        Objection::Dissent { definition, platform, person, statement } => {
            !counted.contains(&(*definition, platform)) && trust.people.may_object(person, statement)
        }
        _ => false,
    };
    let mut all: BTreeSet<Objection> = named.iter().filter(is_uncounted_dissent).cloned().collect();
    for question in asked.values() {
        let found = trust.signatures(&question.name, &question.definition).map_err(unreadable(question))?;
        let Question { definition, image, ref platform, .. } = *question;
        for Dissent { person, statement, .. } in open(question, &found.signed, trust.rules()) {
            all.insert(Objection::Dissent { definition, platform: platform.clone(), person, statement });
            all.insert(Objection::DisputedImage { definition, platform: platform.clone(), image });
        }
    }
    let disputed: BTreeSet<Digest> = all.iter().map(Objection::definition).collect();
    let is_open_tie =
        |one: &Objection| one.disputed_image().is_some() && disputed.contains(&one.definition());
    all.extend(named.iter().filter(|one| one.withdrawn_image().is_some() || is_open_tie(one)).cloned());
    Ok(all.into_iter().collect())
}

/// The recorded image of a package and those that snapshots have listed, on every platform: all, or the one with
/// that digest.
pub fn versions(gate: &Gate, name: &Name, image: Option<Digest>) -> Result<Vec<Entry>> {
    let judge = gate.judge()?;
    let snapshots = judge.history().map_err(doing("read snapshots/"))?.snapshots();
    let listed =
        snapshots.flat_map(|snapshot| &snapshot.entries).filter(|entry| entry.name == name.as_str()).cloned();
    let recorded = gate
        .platforms()
        .filter_map(|gate| gate.subject(name))
        .filter_map(|s| Some(judge::entry(&s.question(s.image?, judge.now))));
    let wanted = listed.chain(recorded).filter(|entry| image.is_none_or(|image| image == entry.image));
    let by_image: BTreeMap<Digest, Entry> = wanted.map(|entry| (entry.image, entry)).collect();
    if by_image.is_empty() {
        return Err(Failure::usage(format!("neither digests/ nor any snapshot has such an image of {name}")));
    }
    Ok(by_image.into_values().collect())
}
