//! `cairn sign --settle DIGEST`: a root ends the objections that the tree has now.
//!
//! A settlement names them one by one. What is objected later is not in it and stops
//! the image again.

use super::Session;
use cairn_core::failure::{Failure, Result};
use cairn_trust::quorum::{Question, objections};
use cairn_trust::statement::{Settlement, Statement};
use cairn_trust::subject::Subject;

impl Session<'_> {
    /// Settles the package for `image`; says what it settles.
    pub fn settlement(&mut self, subject: &Subject, image: &str) -> Result<Statement> {
        let image = image.parse().map_err(|_| Failure::usage(format!("{image} is not an image digest")))?;
        let found = self.signatures(subject)?;
        // What a snapshot names is settled, too, if its file is gone.
        let named = self.gate.judge()?.named.clone();
        let question = Question { named, ..subject.question(image, self.now) };
        let raised = objections(&question, &found.signed, self.trust.rules());
        for objection in &raised {
            self.output.note(&format!("{}: settles: {objection}", subject.name));
        }
        if raised.is_empty() {
            self.output.note(&format!("{}: nobody objects to {image}", subject.name));
        }
        let mut settles: Vec<String> = raised.iter().map(cairn_trust::quorum::Objection::name).collect();
        settles.sort();
        settles.dedup();
        Ok(Statement::Settlement(Settlement {
            definition: subject.definition,
            platform: subject.platform.to_string(),
            image,
            settles,
            timestamp: self.now,
        }))
    }
}
