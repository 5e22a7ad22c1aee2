//! Versions that the tree no longer defines: replaced, withdrawn or disputed.

use super::{Gate, NO_SIGNERS, inherit_worst};
use crate::history::{History, listed};
use crate::inputs;
use crate::judge::{Judge, entry};
use crate::quorum::Question;
use crate::statement::{Snapshot, Statement};
use crate::verdict::{Status, Verdict};
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::tree::Name;
use std::collections::BTreeSet;
use std::rc::Rc;

const NEVER_LISTED: &str = "no snapshot has listed this image";
const UNRECORDED: &str = "the tree does not record this package";

impl Gate {
    /// Name, version and digest of every image that a snapshot has listed or somebody has voted for.
    pub fn known_images(&self) -> Result<BTreeSet<(Name, String, Digest)>> {
        let judge = self.judge()?;
        let mut names = judge.trust.signed_packages().map_err(doing("read signatures/"))?;
        for snapshot in judge.history().map_err(doing("read snapshots/"))?.snapshots() {
            names.extend(snapshot.entries.iter().filter_map(|entry| entry.name.parse::<Name>().ok()));
        }
        let versions = names.iter().flat_map(|name| self.versions(judge, name).to_vec());
        Ok(versions.map(|version| (version.name, version.version, version.image)).collect())
    }

    /// Each definition and image of a package that a snapshot lists or a vote names.
    pub(super) fn versions(&self, judge: &Judge, name: &Name) -> Rc<[Question]> {
        let read = || -> Rc<[Question]> {
            let snapshots = judge.history().into_iter().flat_map(History::snapshots);
            let entries = snapshots.filter_map(|snapshot| listed(snapshot, name, self.platform.as_str()));
            let mut found: BTreeSet<_> =
                entries.map(|e| (e.version.clone(), e.definition, e.image)).collect();
            for definition in judge.trust.signed_definitions(name).unwrap_or_default() {
                for signed in &judge.trust.signatures(name, &definition).unwrap_or_default().signed {
                    if let Statement::Reproduction(vote) = &signed.statement
                        && (vote.definition, vote.platform.as_str()) == (definition, self.platform.as_str())
                    {
                        found.insert((vote.version.clone(), definition, vote.image));
                    }
                }
            }
            let question = |(version, definition, image): (String, Digest, Digest)| {
                let (name, platform) = (name.clone(), self.platform.as_str().to_owned());
                Question { name, version, definition, image, platform, now: judge.now, named: Vec::new() }
            };
            found.into_iter().map(question).collect()
        };
        self.cache.versions.borrow_mut().entry(name.clone()).or_insert_with(read).clone()
    }

    /// For a recorded image that seems only to lack signatures: editing the tree must not make a
    /// withdrawn or older image look like a new one.
    pub(super) fn check_past(&self, judge: &Judge, question: &Question, verdict: &mut Verdict) {
        let Question { name, image, platform, .. } = question;
        let history = match judge.history() {
            Ok(history) => history,
            Err(unreadable) => return verdict.lower(Status::Refused, unreadable),
        };
        let image_in = |snapshot: &Snapshot| listed(snapshot, name, platform).map(|entry| entry.image);
        let Some(last) = history.snapshots().rfind(|snapshot| image_in(snapshot) == Some(*image)) else {
            return;
        };
        if let Some(number) = history.withdrawal(&judge.trust.evidence, name, platform, last.number) {
            verdict.lower(Status::Withdrawn, format!("withdrawn in snapshot {number}"));
        } else if let Some(newer) =
            history.snapshots().find(|s| s.number > last.number && image_in(s).is_some())
        {
            let why = format!("a rollback: snapshot {} lists a newer image than digests/", newer.number);
            verdict.lower(Status::Refused, why);
        }
    }

    /// Several definitions can give one image. An objection to any of them counts; otherwise the best does.
    pub(super) fn judge_older(&self, name: &Name, image: Digest) -> Verdict {
        let Ok(judge) = &self.judge else {
            return match self.recorded.contains_key(name) {
                true => Verdict::new(Status::Unsigned, [NO_SIGNERS.to_owned()]),
                false => Verdict::new(Status::Refused, [UNRECORDED, NO_SIGNERS].map(str::to_owned)),
            };
        };
        let versions = self.versions(judge, name);
        let verdicts = versions.iter().filter(|v| v.image == image).map(|v| self.judge_version(judge, v));
        // Without a vote, nobody has claimed that the definition gives this image.
        let is_objection = |v: &Verdict| v.status() == Status::Disputed && !v.tally.votes.is_empty();
        verdicts.min_by_key(|v| (!is_objection(v), v.status())).unwrap_or_else(|| {
            let mut verdict = Verdict::new(Status::Refused, [NEVER_LISTED.to_owned()]);
            if let Some(subject) = self.subject(name) {
                verdict.reasons.extend(judge.judge_older(&subject.question(image, judge.now)).reasons);
            }
            verdict
        })
    }

    fn judge_version(&self, judge: &Judge, version: &Question) -> Verdict {
        let Question { name, platform, .. } = version;
        let lists_it = |snapshot: &Snapshot| listed(snapshot, name, platform) == Some(&entry(version));
        let is_defined = self
            .subject(name)
            .is_some_and(|s| (s.definition, s.image) == (version.definition, Some(version.image)));
        // The votes for what the tree defines now do expire, and the newest snapshot must list it.
        let is_superseded = judge
            .snapshot()
            .is_ok_and(|newest| listed(newest, name, platform).is_some() && !lists_it(newest));
        let mut verdict =
            if is_defined && !is_superseded { judge.judge(version) } else { judge.judge_older(version) };
        // Votes alone are not a release: people also vote for drafts that are never finished.
        let history = judge.history().ok();
        let Some((history, last)) =
            history.and_then(|all| Some((all, all.snapshots().rfind(|s| lists_it(s))?)))
        else {
            verdict.lower(Status::Refused, NEVER_LISTED);
            return verdict;
        };
        if let Some(number) = history.withdrawal(&judge.trust.evidence, name, platform, last.number) {
            verdict.lower(Status::Withdrawn, format!("withdrawn in snapshot {number}"));
        }
        match inputs::text(&judge.trust.evidence, &version.definition) {
            Some(text) => {
                self.inherit_from_amd64(&mut verdict, &text);
                self.inherit_from_pins(&mut verdict, name, Some(&text));
                self.inherit_from_released_pins(&mut verdict, version.definition);
                inherit_worst(&mut verdict, &inputs::packages(&text), |name, image| {
                    self.verdict_on(name, image)
                });
            }
            // The text is not signed, so a site could leave it out to hide a withdrawn input.
            None => verdict.lower(Status::Refused, inputs::missing(&version.definition)),
        }
        // An older image may have known faults, so it never passes for the current one.
        if verdict.is_trusted() {
            let successor = judge.snapshot().ok().and_then(|newest| listed(newest, name, platform));
            let since = match successor.filter(|successor| successor.image != version.image) {
                Some(successor) => format!("the current image is {}", successor.image),
                None if !self.recorded.contains_key(name) => "the package has no current image".to_owned(),
                None => "the tree has moved on".to_owned(),
            };
            let why = format!("replaced: it was trusted in snapshot {}, and {since}", last.number);
            verdict.lower(Status::Replaced, why);
        }
        verdict
    }
}
