//! One person signs votes, reviews, proposals, settlements or a snapshot.

mod own_build;
mod place;
mod seen;
mod set;
mod settle;
mod snapshot;
mod vote;
mod withdraw;
mod witness;

pub use seen::Seen;

use crate::reviews::Unseen;
use crate::signer::Signer;
use cairn_build::record::BuildRecord;
use cairn_core::{Failure, Name, Platform, Report, Result, Store, Tree, doing};
use cairn_trust::{FoundSignatures, Gate, Role, Statement, Subject, Trust, directory};
use std::collections::BTreeSet;

/// One person at one sitting. What is signed stands in `vote`, `set`, `settle` and `snapshot`.
pub struct Session<'a> {
    tree: &'a Tree,
    trust: &'a Trust,
    store: &'a Store,
    gate: &'a Gate,
    signer: Signer<'a>,
    output: &'a dyn Report,
    desk: &'a dyn Desk,
    /// Inputs that a vote may rest on, as far as they were checked.
    sound_inputs: BTreeSet<(Platform, Name)>,
    now: i64,
    written: usize,
    /// Votes are signed for in-toto, too.
    pub in_toto: bool,
    /// Signs again even what is not about to expire.
    pub renew: bool,
}

/// What a session needs from the program around it.
pub trait Desk {
    /// Shows the changes. Fails unless the signer agrees to them.
    fn confirm_changes(&self, changes: &[Unseen<'_>]) -> Result<()>;
    /// Warns that a snapshot is about to be completed too early. Fails if the signer would rather wait.
    fn confirm_lockout(&self, why: &str) -> Result<()>;
    /// Runs all steps of a build again.
    fn rebuild(&self, record: &BuildRecord) -> Result<()>;
    /// Reports a statement that was signed.
    fn signed(&self, subject: &Subject, kind: &str);
}

impl<'a> Session<'a> {
    pub fn new(
        tree: &'a Tree,
        store: &'a Store,
        gate: &'a Gate,
        signer: Signer<'a>,
        output: &'a dyn Report,
        desk: &'a dyn Desk,
    ) -> Result<Session<'a>> {
        let judge = gate.judge()?;
        Ok(Session {
            tree,
            trust: &judge.trust,
            store,
            gate,
            signer,
            output,
            desk,
            sound_inputs: BTreeSet::new(),
            now: judge.now,
            written: 0,
            in_toto: false,
            renew: false,
        })
    }

    pub fn gate(&self) -> &'a Gate {
        self.gate
    }

    pub fn person(&self) -> &'a str {
        &self.signer.person.id
    }

    /// The number of signatures so far.
    pub fn written(&self) -> usize {
        self.written
    }

    /// Signs that this person proposes the definition.
    pub fn propose(&mut self, subject: &Subject, seen: &Seen) -> Result<()> {
        self.needs(Role::Maintainer)?;
        self.write(subject, "maintainer", &Statement::Maintainer(seen.opinion(subject, self.now)?))
    }

    /// Signs that this person has read the definition.
    pub fn review(&mut self, subject: &Subject, seen: &Seen) -> Result<()> {
        self.needs(Role::Reviewer)?;
        self.not_the_author(subject)?;
        self.write(subject, "review", &Statement::Review(seen.opinion(subject, self.now)?))
    }

    fn signatures(&self, subject: &Subject) -> Result<FoundSignatures> {
        self.trust
            .signatures(&subject.name, &subject.definition)
            .map_err(doing(format!("read the signatures of {}", subject.name)))
    }

    /// A review of one's own proposal would be signed in vain.
    fn not_the_author(&self, subject: &Subject) -> Result<()> {
        let found = self.signatures(subject)?;
        let me = &self.signer.person.id;
        let own = found
            .signed
            .iter()
            .any(|one| matches!(one.statement, Statement::Maintainer(_)) && self.trust.people.is_by(one, me));
        match own {
            true => Err(Failure::failed(format!("{me} proposed {} and cannot review it", subject.name))
                .cause("a definition's author does not count as its reviewer")),
            false => Ok(()),
        }
    }

    /// Fails if the signer does not have the role.
    fn needs(&self, role: Role) -> Result<()> {
        let person = self.signer.person;
        if person.roles.contains(&role) {
            return Ok(());
        }
        Err(Failure::failed(format!("{} does not have the role {role:?}", person.id))
            .cause(format!("trust/keys/{}/person.toml lists the roles", person.id)))
    }

    /// Signs a statement into the definition's directory.
    fn write(&mut self, subject: &Subject, kind: &str, statement: &Statement) -> Result<()> {
        let directory = directory::signature_directory(&subject.name, &subject.definition);
        match self.place(subject, kind, statement)? {
            Some(name) => self.write_in(&directory, &name, statement)?,
            None => {
                self.output.note(&format!("{}: this objection stands already", subject.name));
                self.written += 1;
            }
        }
        self.desk.signed(subject, kind);
        Ok(())
    }
}
