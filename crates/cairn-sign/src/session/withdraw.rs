//! `cairn withdraw`: a statement that counts at once, and then a snapshot that names it, so that no site can omit it.

use super::Session;
use crate::snapshot::{Content, hold};
use cairn_core::{Digest, Failure, Platform, Result, doing};
use cairn_trust::directory::WITHDRAWALS;
use cairn_trust::statement::{Reinstatement, Withdrawal};
use cairn_trust::{Entry, Ground, Objection, Role, Snapshot, Statement, Status, TrustState, withdrawals};
use std::collections::{BTreeMap, BTreeSet};

impl Session<'_> {
    /// Withdraws these images or, without a reason, agrees to end their withdrawals. Returns the snapshot.
    pub fn withdraw(
        &mut self,
        images: &[Entry],
        reason: Option<&str>,
        memory: TrustState,
    ) -> Result<Snapshot> {
        self.needs(Role::Maintainer)?;
        let by_image: BTreeMap<Digest, &Entry> = images.iter().map(|entry| (entry.image, entry)).collect();
        let Some(reason) = reason else { return self.reinstate(images, memory) };
        let entries: Vec<Entry> = by_image.into_values().cloned().collect();
        self.sign_withdrawal(&entries, reason)?;
        self.repeat_in_snapshot(&entries, reason, memory)
            .map_err(|why| why.hint("the withdrawal itself is signed and counts: commit signatures/"))
    }

    fn sign_withdrawal(&mut self, entries: &[Entry], reason: &str) -> Result<()> {
        let earlier = self.trust.open_all(WITHDRAWALS).map_err(doing("read the withdrawals"))?.signed;
        let mut said =
            Withdrawal { entries: entries.to_vec(), reason: reason.to_owned(), timestamp: self.now };
        // An equal statement may have been ended already.
        while earlier.iter().any(|one| matches!(&one.statement, Statement::Withdrawal(old) if *old == said)) {
            said.timestamp += 1;
        }
        self.add_to(WITHDRAWALS, "withdrawal", &Statement::Withdrawal(said))
    }

    /// Whoever withdraws is in a hurry, and must not sign other people's changes along the way.
    fn repeat_in_snapshot(
        &mut self,
        entries: &[Entry],
        reason: &str,
        memory: TrustState,
    ) -> Result<Snapshot> {
        let (gate, judge) = (self.gate, self.gate.judge()?);
        let mut named = judge.named.clone();
        entries.iter().for_each(|entry| {
            withdrawals::add(&mut named, Objection::new(entry, Ground::Withdrawal(reason)))
        });
        if !hold::goes_beyond(gate, judge, &self.signer.person.id, entries) {
            return self.sign_tree(&named, memory);
        }
        self.output.note("This snapshot leaves out the tree's other changes since the last release.");
        self.sign_content(Content::holding(gate, judge, &named, &Platform::ALL)?, memory)
    }

    fn reinstate(&mut self, entries: &[Entry], memory: TrustState) -> Result<Snapshot> {
        self.show(&[], true)?;
        let judge = self.gate.judge()?;
        let images = BTreeSet::from_iter(entries.iter().map(|entry| entry.image));
        let is_removed = |entry: &Entry| {
            let gate = self.gate.on(entry.platform.parse().unwrap_or_default());
            let verdict = gate.verdict_on(&entry.name, entry.image);
            verdict.status() == Status::Withdrawn
                && !verdict.is_inherited()
                && gate.recorded().get(&entry.name) != Some(&entry.image)
        };
        let is_meant =
            |named: &Objection| named.withdrawn_image().is_some_and(|image| images.contains(&image));
        let others: Vec<Objection> = judge.named.iter().filter(|named| !is_meant(named)).cloned().collect();
        let ends: BTreeSet<Digest> =
            judge.withdrawals.iter().filter(|one| is_meant(&one.named)).map(|one| one.statement).collect();
        if others.len() == judge.named.len() && entries.iter().any(is_removed) {
            return Err(Failure::failed("there is no withdrawal to take back")
                .cause("a snapshot withdrew this package by leaving it out, as earlier releases of cairn did")
                .hint("to bring an image back, restore its definition and release it again"));
        }
        if !ends.is_empty() {
            let said = Reinstatement { ends, images, timestamp: self.now };
            self.add_to(WITHDRAWALS, "reinstatement", &Statement::Reinstatement(said))?;
        }
        self.sign_tree(&others, memory)
    }
}
