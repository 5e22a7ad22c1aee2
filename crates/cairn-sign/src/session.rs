//! One person signs votes, reviews, proposals, settlements or a snapshot.

mod own_build;
mod place;
mod set;
mod settle;
mod snapshot;
mod vote;
mod withdraw;

use crate::signer::Signer;
use cairn_build::record::BuildRecord;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_trust::directory::{self, FoundSignatures, Trust};
use cairn_trust::gate::Gate;
use cairn_trust::people::Role;
use cairn_trust::statement::{Opinion, Statement};
use cairn_trust::subject::Subject;
use std::collections::BTreeSet;
use std::sync::Arc;

/// One person at one sitting. What is signed stands in `vote`, `set`, `settle` and `snapshot`.
pub struct Session<'a> {
    pub tree: &'a Tree,
    pub trust: &'a Trust,
    pub store: &'a Store,
    pub signer: Signer<'a>,
    pub output: &'a dyn Report,
    /// Told the kind of each statement that was signed.
    pub signed: &'a dyn Fn(&Subject, &str),
    /// Runs all steps of a build again.
    pub rebuild: &'a dyn Fn(&BuildRecord) -> Result<()>,
    /// Given a warning before a snapshot is completed too early. Fails if the signer would rather wait.
    pub confirm: &'a dyn Fn(&str) -> Result<()>,
    pub gate: &'a Gate,
    /// Inputs that a vote may rest on, as far as they were checked.
    pub sound_inputs: BTreeSet<(Platform, Name)>,
    pub now: i64,
    /// Votes are signed for in-toto, too.
    pub in_toto: bool,
    /// Signs again even what is not about to expire.
    pub renew: bool,
    pub written: usize,
}

impl Session<'_> {
    /// Signs that this person proposes the definition.
    pub fn propose(&mut self, subject: &Subject) -> Result<()> {
        self.needs(Role::Maintainer)?;
        self.write(subject, "maintainer", &Statement::Maintainer(self.opinion(subject)))
    }

    /// Signs that this person has read the definition.
    pub fn review(&mut self, subject: &Subject) -> Result<()> {
        self.needs(Role::Reviewer)?;
        self.not_the_author(subject)?;
        self.write(subject, "review", &Statement::Review(self.opinion(subject)))
    }

    fn signatures(&self, subject: &Subject) -> Result<Arc<FoundSignatures>> {
        self.trust
            .signatures(&subject.name, &subject.definition)
            .map_err(doing(format!("read the signatures of {}", subject.name)))
    }

    fn opinion(&self, subject: &Subject) -> Opinion {
        Opinion { name: subject.name.to_string(), definition: subject.definition, timestamp: self.now }
    }

    /// A review of one's own proposal would be signed in vain.
    fn not_the_author(&self, subject: &Subject) -> Result<()> {
        let found = self.signatures(subject)?;
        let me = &self.signer.person.id;
        let own = found.signed.iter().any(|signed| {
            let signer = self.trust.people.owner(&signed.fingerprint).map(|(person, _)| &person.id);
            matches!(signed.statement, Statement::Maintainer(_)) && signer == Some(me)
        });
        match own {
            true => Err(Failure::failed(format!("{me} proposed {} and cannot review it", subject.name))
                .cause("a definition's author does not count as its reviewer")),
            false => Ok(()),
        }
    }

    /// Fails if the signer does not have the role.
    pub fn needs(&self, role: Role) -> Result<()> {
        let person = self.signer.person;
        if person.roles.contains(&role) {
            return Ok(());
        }
        Err(Failure::failed(format!("{} does not have the role {role:?}", person.id))
            .cause(format!("trust/keys/{}/person.toml lists the roles", person.id)))
    }

    /// Signs a statement into the definition's directory.
    pub fn write(&mut self, subject: &Subject, kind: &str, statement: &Statement) -> Result<()> {
        let directory = directory::signature_directory(&subject.name, &subject.definition);
        match self.place(subject, kind, statement)? {
            Some(name) => self.write_in(&directory, &name, statement)?,
            None => {
                self.output.note(&format!("{}: this objection stands already", subject.name));
                self.written += 1;
            }
        }
        (self.signed)(subject, kind);
        Ok(())
    }
}
