//! `cairn sign` without names: everything that this person has not signed yet, with one signature.

use super::{Seen, Session};
use cairn_core::{Digest, Result};
use cairn_trust::directory::SETS;
use cairn_trust::{Role, Signed, Statement, Subject, expiry, quorum};

/// So many entries stay below the size limit of a statement.
const ENTRIES_PER_SET: usize = 4000;

impl Session<'_> {
    /// Votes for what was built here, unless a vote stands and is not about to expire. Gives the number of
    /// votes that stand already.
    pub fn vote_all(&mut self) -> Result<usize> {
        let (mut entries, mut only_in_set, mut standing) = (Vec::new(), Vec::new(), 0);
        for subject in self.gate.subjects() {
            let Some(record) = self.signable(subject, false)? else { continue };
            let singly = self.in_toto || self.trust.policy.signs_per_image(subject.name.group());
            if subject.image == Some(record.image)
                && !self.renew
                && self.has_voted(subject, record.image, singly)?
            {
                standing += 1;
                continue;
            }
            let record = self.own_build(subject, record)?;
            // A differing result goes beside the votes that it contradicts, with its dispute, and never into a set.
            if subject.image != Some(record.image) {
                self.vote_singly(subject, &record)?;
            } else {
                entries.push(Statement::Reproduction(self.reproduction(subject, &record)));
                match singly {
                    true => self.vote_singly(subject, &record)?,
                    false => only_in_set.push(subject),
                }
            }
        }
        self.write_set("reproduction", entries, &only_in_set)?;
        Ok(standing)
    }

    /// Proposes these definitions with one signature.
    pub fn propose_all(&mut self, subjects: &[&Subject], seen: &Seen) -> Result<()> {
        self.needs(Role::Maintainer)?;
        let entries =
            subjects.iter().map(|subject| seen.opinion(subject, self.now).map(Statement::Maintainer));
        self.write_set("maintainer", entries.collect::<Result<_>>()?, subjects)
    }

    /// Signs reviews of these definitions with one signature.
    pub fn review_all(&mut self, subjects: &[&Subject], seen: &Seen) -> Result<()> {
        self.needs(Role::Reviewer)?;
        let entries = subjects.iter().map(|subject| seen.opinion(subject, self.now).map(Statement::Review));
        self.write_set("review", entries.collect::<Result<_>>()?, subjects)
    }

    /// With `singly`, only a single signature by a key of the kind in use will do.
    fn has_voted(&self, subject: &Subject, image: Digest, singly: bool) -> Result<bool> {
        let found = self.signatures(subject)?;
        let is_mine = |signed: &&Signed| {
            self.trust.people.owner(&signed.fingerprint).is_some_and(|(person, key)| {
                let has_form = found.files.contains_key(&signed.source) && key.kind == self.signer.key.kind;
                person.id == self.signer.person.id && key.revoked.is_none() && (!singly || has_form)
            })
        };
        let mine: Vec<Signed> = found.signed.iter().filter(is_mine).cloned().collect();
        let soon = self.now + expiry::notice(self.trust.policy.maximum_age.signature_days);
        let counts = |at: i64| {
            let tally = quorum::count(&subject.entry(image), &mine, self.trust.rules(at));
            tally.votes.iter().any(|vote| self.gate.accepts_twins(vote.said.twins))
                || !tally.machines.is_empty()
        };
        Ok(counts(self.now) && counts(soon) && (!self.in_toto || self.link_path(subject).exists()))
    }

    /// `subjects` are those that have no single signature. If there are none, no set is needed.
    fn write_set(&mut self, kind: &str, mut entries: Vec<Statement>, subjects: &[&Subject]) -> Result<()> {
        if subjects.is_empty() {
            return Ok(());
        }
        entries.sort_by(|a, b| a.set_key().cmp(&b.set_key()));
        for part in entries.chunks(ENTRIES_PER_SET) {
            let set = Statement::Set(part.to_vec());
            // Named by content, so that no set replaces another and git merges them.
            let name = self.signer.file_name(&format!("{:.16}.{kind}", Digest::of(&set.to_bytes()).hex()));
            self.write_in(SETS, &name, &set)?;
        }
        subjects.iter().for_each(|subject| self.desk.signed(subject, kind));
        self.keep_definitions()
    }
}
