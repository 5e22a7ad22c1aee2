//! `cairn sign --snapshot` and `cairn withdraw`: signing the pending snapshot, or the next one.

use super::Session;
use crate::snapshot::Content;
use cairn_core::atomic::write_whole;
use cairn_core::date::{self, DAY};
use cairn_core::failure::{Failure, Result, doing};
use cairn_trust::freshness::{Candidate, Stale};
use cairn_trust::inputs;
use cairn_trust::people::Role;
use cairn_trust::statement::{Entry, Named, Snapshot, Statement};
use cairn_trust::trust_state::TrustState;

impl Session<'_> {
    /// Signs what the tree says now. Returns the snapshot.
    pub fn snapshot(&mut self, memory: TrustState) -> Result<Snapshot> {
        let gate = self.gate;
        self.sign_snapshot(&gate.judge()?.named, memory)
    }

    /// Signs a snapshot that withdraws these images or, without a reason, no longer does.
    pub fn withdraw(
        &mut self,
        images: &[Entry],
        reason: Option<&str>,
        memory: TrustState,
    ) -> Result<Snapshot> {
        let mut named = self.gate.judge()?.named.clone();
        for entry in images {
            let is_about_it = |one: &Named| one.withdrawn_image() == Some(entry.image);
            match reason {
                Some(_) if named.iter().any(is_about_it) => {}
                Some(reason) => named.push(Named::withdrawing(entry, reason)),
                None => named.retain(|one| !is_about_it(one)),
            }
        }
        self.sign_snapshot(&named, memory)
    }

    fn sign_snapshot(&mut self, named: &[Named], memory: TrustState) -> Result<Snapshot> {
        self.needs(Role::Maintainer)?;
        let (gate, policy) = (self.gate, &self.trust.policy);
        let (judge, newest) = (gate.judge()?, self.newest_number(memory)?);
        self.refuse_broken()?;
        self.keep_definitions()?;
        let content = Content::of(gate, named)?;
        content.left_out.iter().for_each(|why| self.output.note(why));
        let is_new = |one: &&Named| judge.last_complete().is_none_or(|last| !last.objections.contains(one));
        for one in content.objections.iter().filter(is_new).filter(|one| one.withdrawn_image().is_some()) {
            self.output.note(&format!("{} is {}", one.statement, one.person));
        }
        let is_open =
            |one: &&Candidate| takes_signatures(one.is_complete, self.now - one.snapshot.created, self.renew);
        let (snapshot, mut signers) = match content.signed_as(judge).filter(is_open) {
            Some(one) => (one.snapshot.clone(), one.signers.clone()),
            None => {
                let Content { entries, objections, .. } = content;
                let expires = self.now + i64::from(policy.maximum_age.snapshot_days) * DAY;
                (
                    Snapshot {
                        number: newest.saturating_add(1),
                        created: self.now,
                        expires,
                        entries,
                        objections,
                    },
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
        self.write_in(
            &format!("snapshots/{number}"),
            &self.signer.file_name("snapshot"),
            &Statement::Snapshot(snapshot.clone()),
        )?;
        self.output.note(&progress);
        Ok(snapshot)
    }

    fn newest_number(&self, memory: TrustState) -> Result<i64> {
        if let Err(unreadable @ Stale::Unreadable(_)) = self.gate.judge()?.snapshot() {
            return Err(doing("read snapshots/")(unreadable));
        }
        let newest =
            self.trust.evidence.numbered("snapshots").map_err(doing("read snapshots/"))?.pop().unwrap_or(0);
        if let Some(seen) = memory.snapshot.filter(|seen| seen.number > newest) {
            return Err(Failure::failed(format!(
                "snapshot {} was seen here, and the tree lacks it",
                seen.number
            ))
            .cause("it may name objections that must not be forgotten")
            .hint(format!("git pull, or bring snapshots/{} back", seen.number)));
        }
        Ok(newest)
    }

    fn refuse_broken(&self) -> Result<()> {
        if let Some((name, gate)) = self.gate.platforms().find_map(|gate| Some((gate.unreadable()?, gate))) {
            let failure = Failure::failed(format!(
                "{name} cannot be read, and a snapshot without it would withdraw it"
            ));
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
            if inputs::text(evidence, &subject.definition).is_none() {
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
