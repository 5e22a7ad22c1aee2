//! Where a statement is written: never over an objection, never where no verifier reads.
//!
//! `PERSON.KEY.KIND.sig` is replaced when its signer says something newer. An objection is
//! not: it stands until the roots settle it, also if its author has changed his mind.

use super::Session;
use cairn_core::{Digest, Result, write_whole};
use cairn_trust::{Signed, Statement, Subject, quorum};
use std::collections::BTreeSet;

/// The other image, if the statement objects to `image`.
fn objects(statement: &Statement, image: Digest) -> Option<Digest> {
    match statement {
        Statement::Dispute(said) => Some(said.got),
        Statement::Reproduction(said) => Some(said.entry.image).filter(|got| *got != image),
        _ => None,
    }
}

impl Session<'_> {
    /// The file for a statement about the subject; `None` if the signer has objected in the
    /// same way already, and nobody has settled that.
    pub(super) fn place(
        &self,
        subject: &Subject,
        kind: &str,
        statement: &Statement,
    ) -> Result<Option<String>> {
        let first = self.signer.file_name(kind);
        let Some(image) = subject.image else { return Ok(Some(first)) };
        let found = self.signatures(subject)?;
        let objections: Vec<(&Signed, Digest)> =
            found.signed.iter().filter_map(|s| Some((s, objects(&s.statement, image)?))).collect();
        if let Some(got) = objects(statement, image) {
            let open = quorum::count(&subject.entry(image), &found.signed, self.trust.rules(self.now)).open;
            let me = &self.signer.person.id;
            let is_dispute = |statement: &Statement| matches!(statement, Statement::Dispute(_));
            let is_same = |(signed, other): &(&Signed, Digest)| {
                *other == got
                    && is_dispute(&signed.statement) == is_dispute(statement)
                    && open.iter().any(|one| (&one.person, one.statement) == (me, signed.digest))
            };
            if objections.iter().any(is_same) {
                self.restore_lost_files()?;
                return Ok(None);
            }
        }
        let taken: BTreeSet<&str> = objections.iter().map(|(signed, _)| signed.source.as_str()).collect();
        let mut names =
            std::iter::once(first).chain((2..).map(|n| self.signer.file_name(&format!("{n}.{kind}"))));
        Ok(names.find(|name| !taken.contains(name.as_str())))
    }

    /// Signs a statement into `directory/name`.
    pub(super) fn write_in(&mut self, directory: &str, name: &str, statement: &Statement) -> Result<()> {
        self.signer.write(&self.trust.keyring, &self.trust.evidence, directory, name, statement)?;
        self.written += 1;
        self.gate.judge()?.remember_signed(&format!("{directory}/{name}"), statement)
    }

    /// The same under a name that depends on the statement and the time, so that git can merge any two branches.
    pub(super) fn add_to(&mut self, directory: &str, kind: &str, statement: &Statement) -> Result<()> {
        let hash = Digest::of(&[&statement.to_bytes()[..], &self.now.to_be_bytes()].concat());
        self.write_in(directory, &self.signer.file_name(&format!("{:.16}.{kind}", hash.hex())), statement)
    }

    /// Puts back the disputes and withdrawals that this machine has seen and the tree lacks.
    pub(super) fn restore_lost_files(&self) -> Result<()> {
        for (path, bytes) in self.gate.judge()?.lost_files() {
            let file = self.trust.evidence.path(path);
            if std::fs::read(&file).ok().as_ref() != Some(bytes) {
                write_whole(&file, bytes)?;
                self.output
                    .note(&format!("{path} is restored: it was seen here before, and the tree lacked it"));
            }
        }
        Ok(())
    }
}
