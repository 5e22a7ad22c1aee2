//! What `cairn pin` has decided about a file: its edits, and what it has to tell the user.

use std::collections::BTreeSet;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::Name;

use super::document::{Document, Use};
use super::edits::Edits;
use super::line::range;
use crate::catalogue::Catalogue;
use cairn_client::settings::Settings;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Remark {
    Warning(String),
    Question(String),
    Suggestion(String),
    Obstacle(String),
}

/// Each of these is `FILE:LINE: TEXT`, with the line numbers of the new file.
#[derive(Default)]
pub struct Remarks {
    /// Differences that may matter.
    pub warnings: Vec<String>,
    /// Known differences, such as another series of a language, to which the user must agree.
    pub questions: Vec<String>,
    /// Lock files that would spare a line the network.
    pub suggestions: Vec<String>,
    /// What is left for the user to do, each with its remedy.
    pub obstacles: Vec<String>,
}

pub struct Outcome<'a> {
    document: &'a Document,
    pub(super) edits: Edits<'a>,
    /// Each with an offset in the old text.
    remarks: BTreeSet<(usize, Remark)>,
    /// One for each image that is left without an acceptable pin.
    pub(super) problems: Vec<(usize, Failure)>,
    pub(super) used: Vec<(&'a Catalogue, Name)>,
    /// The old images' paths that have been looked for in the project's files.
    pub(super) searched: BTreeSet<String>,
    /// More has changed than the pins of the publishers' own images.
    pub is_translation: bool,
}

impl<'a> Outcome<'a> {
    pub(super) fn new(document: &'a Document) -> Outcome<'a> {
        let refused = document.skipped.iter().map(|(offset, why)| (*offset, Remark::Obstacle(why.clone())));
        Outcome {
            document,
            edits: Edits::new(&document.text),
            remarks: refused.collect(),
            problems: Vec::new(),
            used: Vec::new(),
            searched: BTreeSet::new(),
            is_translation: false,
        }
    }

    /// An obstacle in a stage that is not built is only a warning.
    pub(super) fn remark(&mut self, offset: usize, remark: Remark) {
        let remark = match (remark, self.document.is_built(offset)) {
            (Remark::Obstacle(text), false) => {
                Remark::Warning(format!("{text} (the target does not need this stage)"))
            }
            (remark, _) => remark,
        };
        self.remarks.insert((offset, remark));
    }

    pub(super) fn set(&mut self, image: &Use<'_>, name: &str, digest: Digest) {
        if image.name == name && image.digest == Some(digest) {
            return;
        }
        let (span, text) = self.document.replacement(image, name, digest);
        // Two lines can share an argument and need different images.
        if self.edits.overlapping(&range(span)).is_some_and(|other| other != text) {
            self.edits.replace(range(image.word.span()), format!("{name}@{digest}"));
        } else {
            self.edits.replace(range(span), text);
        }
    }

    fn at(&self, offset: usize, text: &str) -> String {
        format!("{}:{}: {text}", self.document.path.display(), self.edits.new_line_number(offset))
    }

    /// Each edit as `FILE:LINE: OLD -> NEW`.
    pub fn changes(&self) -> Vec<String> {
        let text = &self.document.text;
        let changes = self.edits.iter().map(|(old, new)| (old.start, text[old.clone()].trim(), new.trim()));
        changes.map(|(offset, old, new)| self.at(offset, &format!("{old} -> {new}"))).collect()
    }

    pub fn diff(&self) -> String {
        self.edits.diff(&self.document.path.to_string_lossy())
    }

    pub fn remarks(&self) -> Remarks {
        let mut remarks = Remarks::default();
        for (offset, remark) in &self.remarks {
            match remark {
                Remark::Warning(text) => remarks.warnings.push(self.at(*offset, text)),
                Remark::Question(text) => remarks.questions.push(self.at(*offset, text)),
                Remark::Suggestion(text) => remarks.suggestions.push(self.at(*offset, text)),
                Remark::Obstacle(text) => remarks.obstacles.push(self.at(*offset, text)),
            }
        }
        remarks
    }

    pub fn problems(&self) -> Vec<Failure> {
        let placed =
            |(offset, why): &(usize, Failure)| Failure { what: self.at(*offset, &why.what), ..why.clone() };
        self.problems.iter().map(placed).collect()
    }

    /// Records the publishers, and then edits the file, so that no new pin is ever left unjudged.
    pub fn apply(&self, settings: &mut Settings) -> Result<()> {
        self.used.iter().try_for_each(|(catalogue, package)| catalogue.record(settings, package))?;
        let text = self.edits.apply();
        if text == self.document.text { Ok(()) } else { self.document.write(&text) }
    }
}
