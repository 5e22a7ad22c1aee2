//! `cairn sign --snapshot`: signing the pending snapshot, or the next one.

use super::{Seen, Session};
use crate::snapshot::{Content, hold, last_number};
use cairn_core::date::{self, DAY};
use cairn_core::{Failure, Result, doing, write_whole};
use cairn_trust::{
    Candidate, Entry, Ground, Judge, Objection, Role, Snapshot, Stale, Statement, TrustState, inputs,
};

impl Session<'_> {
    /// Signs what the tree says now. Returns the snapshot.
    pub fn snapshot(&mut self, memory: TrustState, seen: &Seen) -> Result<Snapshot> {
        seen.require_snapshot()?;
        let gate = self.gate;
        self.sign_tree(&gate.judge()?.named, memory)
    }

    pub(super) fn sign_tree(&mut self, named: &[Objection], memory: TrustState) -> Result<Snapshot> {
        self.needs(Role::Maintainer)?;
        self.refuse_broken()?;
        // The votes of this very session count.
        let judge = self.gate.judge()?.reopen()?;
        let held = hold::platforms(self.gate, &judge, named)?;
        for (platform, condition) in &held {
            self.output.note(&format!("{platform} keeps its released images until {condition}."));
        }
        let content = Content::holding(self.gate, &judge, named, &Vec::from_iter(held.into_keys()))?;
        if let Some(Entry { name, platform, .. }) = self.locked_out(&judge, &content) {
            self.desk.confirm_lockout(&format!(
                "{name} lacks signatures for {platform}, so completing the snapshot now locks out its users"
            ))?;
        }
        self.sign_content(content, memory)
    }

    /// An image without enough signatures that would replace a released one if this signer signed `content`.
    fn locked_out<'a>(&self, judge: &Judge, content: &'a Content) -> Option<&'a Entry> {
        let in_force = judge.snapshot().ok()?;
        let signers = content.signed_as(judge).into_iter().flat_map(|one| &one.signers);
        let others = signers.filter(|person| **person != self.signer.person.id).count();
        if others + 1 < judge.trust.policy.snapshot.threshold {
            return None;
        }
        let is_replacement =
            |one: &Entry| in_force.listed(&one.name, &one.platform).is_some_and(|old| old != one);
        content.entries.iter().find(|one| is_replacement(one) && !judge.passes(one))
    }

    pub(super) fn sign_content(&mut self, content: Content, memory: TrustState) -> Result<Snapshot> {
        let (judge, policy, next) = (self.gate.judge()?, &self.trust.policy, self.next_number(memory)?);
        self.keep_definitions()?;
        self.restore_lost_files()?;
        content.left_out.iter().for_each(|why| self.output.note(why));
        let is_new =
            |one: &&Objection| judge.last_complete().is_none_or(|last| !last.objections.contains(one));
        for one in content.objections.iter().filter(is_new) {
            if let Ground::Withdrawal(reason) = one.ground() {
                self.output.note(&format!("{} is withdrawn: {reason}", one.statement));
            }
        }
        let is_open =
            |one: &&Candidate| takes_signatures(one.is_complete, self.now - one.snapshot.created, self.renew);
        // Signatures add up only over identical bytes, so a later maintainer signs the first one's snapshot, dates and
        // all.
        let (snapshot, mut signers) = match content.signed_as(judge).filter(is_open) {
            Some(one) => (one.snapshot.clone(), one.signers.clone()),
            None => {
                let Content { entries, objections, .. } = content;
                let expires = self.now + i64::from(policy.maximum_age.snapshot_days) * DAY;
                (
                    Snapshot { number: next, created: self.now, expires, entries, objections },
                    Default::default(),
                )
            }
        };
        signers.insert(self.signer.person.id.clone());
        let Snapshot { number, expires, .. } = snapshot;
        let progress = format!(
            "Snapshot {number} has {} of {} signatures, and lasts until {}.",
            signers.len(),
            policy.snapshot.threshold,
            date::show(expires)
        );
        let statement = Statement::Snapshot(snapshot.clone());
        let signed = self.trust.snapshot(number).map_err(doing("read snapshots/"))?.signed;
        if !signed
            .iter()
            .any(|one| one.fingerprint == self.signer.key.fingerprint && one.statement == statement)
        {
            self.add_to(&format!("snapshots/{number}"), "snapshot", &statement)?;
        }
        self.output.note(&progress);
        Ok(snapshot)
    }

    fn next_number(&self, memory: TrustState) -> Result<i64> {
        let judge = self.gate.judge()?;
        if let Err(unreadable @ Stale::Unreadable(_)) = judge.snapshot() {
            return Err(doing("read snapshots/")(unreadable));
        }
        let seen = memory.snapshot.map_or(0, |seen| seen.number);
        if seen > judge.last_complete().map_or(0, |snapshot| snapshot.number) {
            return Err(Failure::failed(format!("snapshot {seen} was seen here, and the tree lacks it"))
                .cause("it may name objections that must not be forgotten")
                .hint(format!("git pull, or bring snapshots/{seen} back")));
        }
        last_number(judge, seen)?
            .checked_add(1)
            .ok_or_else(|| Failure::failed("the snapshot numbers are used up"))
    }

    fn refuse_broken(&self) -> Result<()> {
        if let Some((name, gate)) = self.gate.platforms().find_map(|gate| Some((gate.unreadable()?, gate))) {
            let failure =
                Failure::failed(format!("{name} cannot be read, and a snapshot without it would remove it"));
            return Err(match self.tree.broken.get(name) {
                Some(error) => failure.because(error),
                None => failure.hint(format!("cairn build --dry-run --platform {}", gate.platform())),
            });
        }
        Ok(())
    }

    /// Stores what each recorded image is built from, for when the tree has moved on.
    pub(super) fn keep_definitions(&self) -> Result<()> {
        let evidence = &self.trust.evidence;
        for subject in
            self.gate.platforms().flat_map(|gate| gate.subjects()).filter(|subject| subject.image.is_some())
        {
            if evidence.text(&subject.definition).is_none() {
                write_whole(&evidence.path(&inputs::path(&subject.definition)), subject.text.as_bytes())?;
            }
        }
        Ok(())
    }
}

/// Whether a signer joins a snapshot with the same content, which is `age` seconds old, instead of starting the next.
fn takes_signatures(is_complete: bool, age: i64, renew: bool) -> bool {
    match (is_complete, renew) {
        (false, _) => true,
        (true, true) => false,
        // Signing a complete snapshot again means renewing it, except on its first day.
        (true, false) => age < DAY,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_late_signer_does_not_start_a_snapshot_that_everybody_must_sign_again() {
        for (is_complete, age, renew, joins) in [
            (false, 9 * DAY, true, true),
            (true, DAY - 1, false, true),
            (true, DAY, false, false),
            (true, 0, true, false),
        ] {
            assert_eq!(takes_signatures(is_complete, age, renew), joins);
        }
    }
}
