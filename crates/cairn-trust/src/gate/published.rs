//! The gate without a tree. The snapshot stands in for `digests/`, and the texts of the definition digests for
//! the Containerfiles.

use super::{Gate, Source};
use crate::bundle::DROPPED;
use crate::envelope::MAX_FILE;
use crate::history::{History, listed};
use crate::inputs;
use crate::judge::Judge;
use crate::subject::Subject;
use crate::verdict::{Status, Verdict};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use std::collections::BTreeMap;
use std::rc::Rc;

impl Gate {
    /// Judges what a publisher's evidence says. Its subjects are sorted by name.
    ///
    /// Of its pins it knows only what the publisher reports in [`DROPPED`].
    pub(crate) fn published(judge: Judge) -> Gate {
        let judge = Rc::new(judge);
        Gate::pair(
            Gate::published_on(Platform::Amd64, judge.clone()),
            Gate::published_on(Platform::Arm64, judge),
        )
    }

    fn published_on(platform: Platform, judge: Rc<Judge>) -> Gate {
        let evidence = &judge.trust.evidence;
        let dropped = evidence.read(DROPPED, MAX_FILE).unwrap_or_default();
        let dropped = String::from_utf8_lossy(&dropped);
        // The names in the list are only for earlier releases of cairn.
        let dropped_definitions = dropped.lines().filter_map(|line| line.parse().ok()).collect();
        let entries = judge.last_complete().into_iter().flat_map(|snapshot| &snapshot.entries);
        let (mut subjects, mut recorded) = (Vec::new(), BTreeMap::new());
        for entry in entries.filter(|entry| entry.platform == platform.as_str()) {
            let Ok(name) = entry.name.parse::<Name>() else { continue };
            recorded.insert(name.clone(), entry.image);
            // A site that withholds the text cannot hide the inputs: a package without a subject is refused.
            subjects.extend(inputs::text(evidence, &entry.definition).map(|text| Subject {
                name,
                version: entry.version.clone(),
                definition: entry.definition,
                image: Some(entry.image),
                needs: inputs::packages(&text),
                platform,
                text: text.into(),
            }));
        }
        Gate::new(platform, Ok(judge), subjects, recorded, Source::Publisher { dropped_definitions })
    }

    /// Whether there is no tree, and the evidence has no current definition of the package either.
    pub(super) fn lacks_definition(&self, name: &Name) -> bool {
        matches!(self.source, Source::Publisher { .. }) && self.subject(name).is_none()
    }

    /// Why a published package has no current image. Never better than refused.
    pub(super) fn judge_unlisted(&self, name: &Name) -> Verdict {
        let Ok(judge) = &self.judge else { return Verdict::default() };
        let snapshots = judge.history().into_iter().flat_map(History::snapshots);
        let last = snapshots.rev().find_map(|snapshot| listed(snapshot, name, self.platform.as_str()));
        if let Some(verdict) = last.map(|entry| self.judge_older(name, entry.image))
            && verdict.status().is_rejected()
        {
            return verdict;
        }
        let why = match judge.snapshot() {
            Err(stale) => stale.to_string(),
            Ok(_) if self.recorded.contains_key(name) => {
                "the text of its definition is missing or wrong".to_owned()
            }
            Ok(snapshot) => format!("snapshot {} does not list this package", snapshot.number),
        };
        Verdict::new(Status::Refused, [why])
    }
}
