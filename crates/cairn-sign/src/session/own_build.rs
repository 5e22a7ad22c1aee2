//! A vote says that the signer's machine built the image, with tools that the team trusts.

use super::Session;
use cairn_build::record::{BuildRecord, Origin};
use cairn_build::{Builder, reproduce};
use cairn_core::{Failure, Result, doing};
use cairn_trust::Subject;

impl Session<'_> {
    /// `record` if this signer can vouch for it, and otherwise the record of a new build.
    pub(super) fn own_build(&self, subject: &Subject, record: BuildRecord) -> Result<BuildRecord> {
        let Some(doubt) = self.doubt(&record) else { return Ok(record) };
        let name = &subject.name;
        self.output.note(&format!("{name}: building it again before the vote, because {doubt}"));
        let failure = Failure::failed(format!("{name} must be built again, because {doubt}"))
            .suggest(format!("build --rebuild {name}"));
        self.desk.rebuild(&record).map_err(|why| failure.clone().cause(why.line()))?;
        self.record(Origin::Built, subject)?.filter(|record| self.doubt(record).is_none()).ok_or(failure)
    }

    fn doubt(&self, record: &BuildRecord) -> Option<&'static str> {
        if !Builder::of(self.store).made(record) {
            Some("some of its steps come from a copied store, an earlier cairn or other twins")
        } else if !self.gate.accepts_twins(record.twins()) {
            Some("it was built with twins that are not trusted")
        } else {
            None
        }
    }

    /// A machine disputes an image that it got only once in two builds. A person is warned, and decides.
    /// Returns whether a dispute was signed.
    pub(super) fn dispute_if_unreproducible(
        &mut self,
        subject: &Subject,
        record: &BuildRecord,
    ) -> Result<bool> {
        let second = reproduce::differed(self.store, record).map_err(doing("read the build records"))?;
        let Some((second, expected)) = second.zip(subject.image) else { return Ok(false) };
        if !self.signer.person.is_machine() {
            self.output.warn(&format!("{}: cairn reproduce got another image here: {second}", subject.name));
            return Ok(false);
        }
        let got = if record.image == expected { second } else { record.image };
        self.dispute(subject, record, expected, got).map(|()| true)
    }
}
