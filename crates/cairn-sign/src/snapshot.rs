//! What the next snapshot says: the images in `digests/` that nobody objects to, and every open objection and
//! withdrawal. Once a snapshot names an objection, removing its file changes nothing.

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::tree::Name;
use cairn_trust::expiry;
use cairn_trust::freshness::Candidate;
use cairn_trust::gate::Gate;
use cairn_trust::judge::{self, Judge};
use cairn_trust::quorum::{CLOCK_SLACK, Question, disputed, open};
use cairn_trust::statement::{Entry, Named};
use std::collections::{BTreeMap, BTreeSet};

pub struct Content {
    pub entries: Vec<Entry>,
    pub objections: Vec<Named>,
    /// Recorded images that it does not list, each with the reason.
    pub left_out: Vec<String>,
}

impl Content {
    /// `named` are the objections and withdrawals to carry on, as far as they are still open.
    pub fn of(gate: &Gate, named: &[Named]) -> Result<Content> {
        let Judge { trust, recent, now, .. } = gate.judge()?;
        let withdrawals: BTreeMap<Digest, &Named> =
            named.iter().filter_map(|one| Some((one.withdrawn_image()?, one))).collect();
        let mut objections: BTreeSet<Named> = named
            .iter()
            .filter(|one| trust.people.may_object(&one.person, &one.statement))
            .cloned()
            .collect();
        let current: Vec<Question> = gate
            .platforms()
            .flat_map(Gate::subjects)
            .filter_map(|s| Some(s.question(s.image?, *now)))
            .collect();
        let defined: BTreeSet<_> = current.iter().map(|question| question.definition).collect();
        // An objection to the version before must outlive its file, too.
        let before = recent
            .iter()
            .flat_map(|one| &one.snapshot.entries)
            .filter(|entry| !defined.contains(&entry.definition));
        let (mut entries, mut left_out) = (Vec::new(), Vec::new());
        for question in before.filter_map(|entry| Question::about(entry, *now)).chain(current) {
            let question = Question { named: named.to_vec(), ..question };
            let found = trust
                .signatures(&question.name, &question.definition)
                .map_err(doing(format!("read the signatures of {}", question.name)))?;
            objections.retain(|o| (o.definition, &o.platform) != (question.definition, &question.platform));
            objections.extend(open(&question, &found.signed, trust.rules()).into_iter().map(|o| Named {
                definition: question.definition,
                platform: question.platform.clone(),
                person: o.person,
                statement: o.statement,
            }));
            let withdrawn = withdrawals.get(&question.image).map(|withdrawal| withdrawal.person.clone());
            match withdrawn.or_else(|| disputed(&question, &found.signed, trust.rules())) {
                _ if !defined.contains(&question.definition) => {}
                Some(why) => left_out.push(format!("{}: left out: {why}", question.name)),
                None => entries.push(judge::entry(&question)),
            }
        }
        objections.extend(named.iter().filter(|one| one.withdrawn_image().is_some()).cloned());
        entries.sort_by(|a, b| (&a.name, &a.platform).cmp(&(&b.name, &b.platform)));
        Ok(Content { entries, objections: objections.into_iter().collect(), left_out })
    }

    /// The snapshot with the highest number, if it says this and is not due for renewal.
    pub fn signed_as<'a>(&self, judge: &'a Judge) -> Option<&'a Candidate> {
        let highest = judge.recent.first()?.seen.number;
        let same_number = || judge.recent.iter().filter(|one| one.seen.number == highest);
        // Completing a second snapshot of one number would void both.
        let is_taken = same_number().any(|one| one.is_complete);
        same_number().find(|Candidate { snapshot, .. }| {
            (&snapshot.entries, &snapshot.objections) == (&self.entries, &self.objections)
                && (!is_taken || judge.snapshot().is_ok_and(|in_force| in_force == snapshot))
                && snapshot.created <= judge.now + CLOCK_SLACK
                && !expiry::of_snapshot(snapshot, &judge.trust.policy, judge.now).is_due
        })
    }
}

/// The recorded image of a package and those that snapshots have listed, on every platform: all, or the one with that digest.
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
