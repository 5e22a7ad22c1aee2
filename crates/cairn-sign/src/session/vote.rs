//! `cairn sign` without a word: a vote for what this machine itself built, or a dispute.

use super::Session;
use crate::{host, in_toto};
use cairn_build::record::{BuildRecord, Origin};
use cairn_build::{listing, reproduce};
use cairn_core::{Digest, Failure, Name, Platform, Result, doing, layout, write_whole};
use cairn_trust::statement::Dispute;
use cairn_trust::{
    Accept, Entry, Gate, Pin, Reproducer, Reproduction, Role, Statement, Status, Subject, directory, inputs,
};
use std::path::PathBuf;

const CREATOR: &str = concat!("cairn ", env!("CARGO_PKG_VERSION"));

impl Session<'_> {
    /// Signs the local build of a package that was named.
    pub fn vote(&mut self, subject: &Subject) -> Result<()> {
        let Some(record) = self.signable(subject, true)? else { return Ok(()) };
        self.vote_singly(subject, &self.own_build(subject, record)?)
    }

    /// The record of the local build, if it may be signed. For a package that was named, most obstacles are errors.
    pub(super) fn signable(&mut self, subject: &Subject, named: bool) -> Result<Option<BuildRecord>> {
        if !self.signer.person.is_machine() {
            self.needs(Role::Reproducer)?;
        }
        let Some(record) = self.record(Origin::Built, subject)? else {
            if named {
                return Err(Failure::failed(format!(
                    "{} was not built here from its current definition",
                    subject.name
                ))
                .suggest(format!("build --no-cache {}", subject.name)));
            }
            return Ok(None);
        };
        if subject.image.is_none() {
            self.output.note(&format!("{}: not signed, digests/ has no image for it yet", subject.name));
            return Ok(None);
        }
        if self.dispute_if_unreproducible(subject, &record)? {
            return Ok(None);
        }
        match self.obstacle(subject, &record)? {
            None => Ok(Some(record)),
            Some(obstacle) if named => Err(obstacle),
            Some(obstacle) => {
                self.output.note(&format!("{}: not signed", obstacle.what));
                Ok(None)
            }
        }
    }

    /// Why a local build must not be signed.
    fn obstacle(&mut self, subject: &Subject, record: &BuildRecord) -> Result<Option<Failure>> {
        let name = &subject.name;
        // A machine looks at nothing: it vouches only for what it got twice.
        if self.signer.person.is_machine()
            && reproduce::reproduced(self.store, record).map_err(doing("read the build records"))?.is_none()
        {
            let what = format!("{name} was built here, but not reproduced");
            return Ok(Some(Failure::failed(what).suggest(format!("reproduce {name}"))));
        }
        // Whoever chose the bytes of an input could have chosen this result, however many people reproduce it.
        if let Some(pin) = unsound_pin(self.gate, name) {
            let what = format!("{name} rests on {pin}, which is not trusted: {}", pin.verdict().summary());
            return Ok(Some(Failure::failed(what).suggest("pin    # moves to the current images")));
        }
        Ok(self.unvouched_input(subject)?.map(|input| {
            Failure::failed(format!("{name} rests on {input}, which is neither trusted nor built here"))
                .suggest(format!("build --no-cache {input}"))
        }))
    }

    /// A vote in the definition's own directory, after a dispute if the image differs.
    pub(super) fn vote_singly(&mut self, subject: &Subject, record: &BuildRecord) -> Result<()> {
        if let Some(expected) = subject.image.filter(|expected| *expected != record.image) {
            self.dispute(subject, record, expected, record.image)?;
        }
        let reproduction = self.reproduction(subject, record);
        if self.in_toto {
            // No verifier of ours reads this copy of the vote.
            let signed = self.signer.sign_openpgp(in_toto::link(&reproduction.entry).as_bytes())?;
            write_whole(&self.link_path(subject), &signed)?;
        }
        self.write(subject, "reproduction", &Statement::Reproduction(reproduction))
    }

    /// The record of an image of this definition in the store. Only [`Origin::Built`] is this machine's own.
    pub(super) fn record(&self, origin: Origin, subject: &Subject) -> Result<Option<BuildRecord>> {
        BuildRecord::load(self.store, origin, &subject.definition).map_err(doing("read the build records"))
    }

    /// An image below the subject that is neither trusted nor built here from such images.
    fn unvouched_input(&mut self, subject: &Subject) -> Result<Option<Name>> {
        let cross = inputs::cross_packages(&subject.text);
        let (own, amd64) = (self.gate.on(subject.platform), self.gate.on(Platform::Amd64));
        for (gate, (name, image)) in
            subject.needs.iter().map(|input| (own, input)).chain(cross.iter().map(|input| (amd64, input)))
        {
            if self.sound_inputs.contains(&(gate.platform(), name.clone())) {
                continue;
            }
            let Some(input) = gate.subject(name) else { return Ok(Some(name.clone())) };
            let has = |origin| {
                self.record(origin, input).map(|record| record.is_some_and(|record| record.image == *image))
            };
            // A machine's vote makes no image trusted, so it may rest on any download that nobody has rejected.
            let was_accepted = has(Origin::Pulled)? || self.signer.person.is_machine();
            let is_own = unsound_pin(gate, name).is_none() && has(Origin::Built)?;
            let fault = if is_own { self.unvouched_input(input)? } else { Some(name.clone()) };
            if fault.is_some() && !others_vouch(gate.verdict(name).status(), was_accepted) {
                return Ok(fault);
            }
            self.sound_inputs.insert((gate.platform(), name.clone()));
        }
        Ok(None)
    }

    pub(super) fn reproduction(&self, subject: &Subject, record: &BuildRecord) -> Reproduction {
        let machine = self.signer.person.is_machine();
        Reproduction {
            reference: format!(
                "{}/{}:{}",
                self.trust.policy.repository,
                subject.name,
                layout::tag(&record.version)
            ),
            entry: Entry {
                version: record.version.clone(),
                platform: record.platform.clone(),
                ..subject.entry(record.image)
            },
            creator: CREATOR.to_owned(),
            timestamp: self.now,
            role: if machine { Reproducer::Machine } else { Reproducer::Person },

            host: host::facts(record),
            network: record.had_network(),
            twins: record.twins(),
        }
    }

    pub(super) fn dispute(
        &mut self,
        subject: &Subject,
        record: &BuildRecord,
        expected: Digest,
        got: Digest,
    ) -> Result<()> {
        self.output.note(&format!(
            "{}: this machine got {got} and digests/ says {expected}: signing a dispute",
            subject.name
        ));
        // The second build of `reproduce` is not kept.
        let files = if self.store.has_blob(&got) { self.differing(expected, got)? } else { Vec::new() };
        let dispute = Dispute {
            name: subject.name.clone(),
            definition: subject.definition,
            platform: record.platform.clone(),
            expected,
            got,
            files,
            timestamp: self.now,
            host: host::facts(record),
        };
        self.write(subject, "dispute", &Statement::Dispute(dispute))
    }

    /// What differs, or every local file if the recorded image is not in the store.
    fn differing(&self, expected: Digest, got: Digest) -> Result<Vec<String>> {
        let local = layout::image(self.store, &got).map_err(doing("read the image that was built here"))?;
        let recorded = layout::image(self.store, &expected).ok();
        if recorded.is_none() {
            self.output.note("the recorded image is not in the store: the dispute lists every local file");
        }
        listing::differing(self.store, recorded.as_ref(), &local).map_err(doing("list the files that differ"))
    }

    pub(super) fn link_path(&self, subject: &Subject) -> PathBuf {
        let directory = directory::signature_directory(&subject.name, &subject.definition);
        self.trust.evidence.path(&directory).join(self.signer.link_name())
    }
}

fn unsound_pin<'a>(gate: &'a Gate, name: &Name) -> Option<&'a Pin> {
    gate.pins(name).iter().find(|pin| pin.permit(Accept::Unsigned).is_err())
}

/// Whether a vote may rest on an input that this machine cannot vouch for itself.
fn others_vouch(status: Status, was_trusted_when_pulled: bool) -> bool {
    match status {
        Status::Trusted => true,
        Status::Withdrawn | Status::Disputed => false,
        // Such an image stays good while a new snapshot is signed.
        Status::Replaced | Status::Unsigned | Status::Unvouched | Status::Refused => was_trusted_when_pulled,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_vote_rests_on_a_download_that_was_never_trusted_or_has_been_rejected_since() {
        for (status, if_pulled, otherwise) in [
            (Status::Trusted, true, true),
            (Status::Unvouched, true, false),
            (Status::Refused, true, false),
            (Status::Withdrawn, false, false),
            (Status::Disputed, false, false),
        ] {
            assert_eq!([true, false].map(|pulled| others_vouch(status, pulled)), [if_pulled, otherwise]);
        }
    }
}
