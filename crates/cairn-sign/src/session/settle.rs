//! `cairn sign --settle DIGEST`: a root ends the objections that the tree has now.
//!
//! A settlement names them one by one. What is objected later is not in it and stops
//! the image again.

use super::Session;
use cairn_core::{Failure, Result, doing};
use cairn_trust::directory::signature_directory;
use cairn_trust::quorum::{self, CLOCK_SLACK, Dissent};
use cairn_trust::{Entry, Role, Settlement, Statement, Subject};

impl Session<'_> {
    /// Signs that `image` is right, for the package's definition and for each other one under which it is disputed.
    pub fn settle(&mut self, subject: &Subject, image: &str) -> Result<()> {
        let image = image.parse().map_err(|_| Failure::usage(format!("{image} is not an image digest")))?;
        self.needs(Role::Root)?;
        let judge = self.gate.judge()?;
        let question = subject.entry(image);
        let others = judge.disputed_elsewhere(&question).map_err(doing("read signatures/"))?;
        for (other, _) in &others {
            let settlement = Statement::Settlement(self.settlement(other)?);
            self.add_to(&signature_directory(&other.name, &other.definition), "settlement", &settlement)?;
        }
        // An older image is not what the current definition gives.
        if !others.is_empty() && subject.image != Some(image) {
            self.desk.signed(subject, "settlement");
            return Ok(());
        }
        let settlement = self.settlement(&question)?;
        if settlement.settles.is_empty() && others.is_empty() {
            self.output.note(&format!("{}: nobody objects to {image}", subject.name));
        }
        self.write(subject, "settlement", &Statement::Settlement(settlement))
    }

    /// Says what it settles.
    fn settlement(&self, question: &Entry) -> Result<Settlement> {
        let Entry { name, definition, platform, image, .. } = question.clone();
        let found = self.trust.signatures(&name, &definition).map_err(doing("read signatures/"))?;
        // What a snapshot names is settled, too, if its file is gone.
        let raised = quorum::count(question, &found.signed, self.gate.judge()?.rules()).objections;
        raised.iter().for_each(|objection| self.output.note(&format!("{name}: settles: {objection}")));
        let settles = raised.iter().map(Dissent::name).collect();
        // Clients remember the one that this replaces, and take the newer of the two.
        let own = found.signed.iter().filter(|one| one.fingerprint == self.signer.key.fingerprint);
        let timestamp = own.fold(self.now, |time, one| match &one.statement {
            Statement::Settlement(said) if said.timestamp < self.now + CLOCK_SLACK => {
                time.max(said.timestamp + 1)
            }
            _ => time,
        });
        Ok(Settlement { definition, platform, image, settles, timestamp })
    }
}
