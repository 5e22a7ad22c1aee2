//! Every snapshot that enough maintainers signed: what was released, and what was taken back.

use crate::directory::{Evidence, Trust};
use crate::freshness::{self, Stale};
use crate::inputs;
use crate::roots::SeenSnapshot;
use crate::statement::{Entry, Objection, Snapshot};
use cairn_core::parallel;
use cairn_core::tree::Name;

/// Oldest first.
#[derive(Debug)]
pub struct History(Vec<(Snapshot, SeenSnapshot)>);

impl History {
    /// A signature counts here if its key was valid when the snapshot was made, and is not revoked. The
    /// releases that the root records need none.
    pub fn read(trust: &Trust) -> Result<History, Stale> {
        let numbers = trust.evidence.numbered("snapshots")?;
        let mut complete = Vec::new();
        for candidates in
            parallel::map(&numbers, parallel::cpus(), |number| freshness::candidates(trust, *number, None))
        {
            complete.extend(
                candidates?.into_iter().filter(|one| one.is_complete).map(|one| (one.snapshot, one.seen)),
            );
        }
        let recorded = trust.past.releases().filter(|seen| complete.iter().all(|(_, other)| other != seen));
        let recorded: Vec<_> =
            recorded.filter_map(|seen| Some((freshness::remembered(trust, seen)?, seen))).collect();
        complete.extend(recorded);
        complete.sort_by_key(|(_, seen)| seen.number);
        Ok(History(complete))
    }

    pub fn newest(&self) -> Option<&(Snapshot, SeenSnapshot)> {
        self.0.last()
    }

    pub fn snapshots(&self) -> impl DoubleEndedIterator<Item = &Snapshot> {
        self.0.iter().map(|(snapshot, _)| snapshot)
    }

    pub(crate) fn seen(&self) -> impl Iterator<Item = SeenSnapshot> {
        self.0.iter().map(|(_, seen)| *seen)
    }

    /// The first snapshot after number `since` that [`drops`] the package.
    pub fn withdrawal(&self, evidence: &Evidence, name: &Name, platform: &str, since: i64) -> Option<i64> {
        let mut steps = self.snapshots().zip(self.snapshots().skip(1));
        let step = steps
            .find(|(before, after)| after.number > since && drops(evidence, before, after, name, platform));
        step.map(|(_, after)| after.number)
    }
}

/// Whether `after` leaves out a package that `before` lists, other than for a dispute or a new objection. That is how
/// earlier releases withdrew a package. Today's snapshots explain each such gap with [`Objection::Removal`].
pub fn drops(evidence: &Evidence, before: &Snapshot, after: &Snapshot, name: &Name, platform: &str) -> bool {
    let Some(entry) = listed(before, name, platform) else { return false };
    let is_about_it = |objection: &Objection| {
        objection.definition() == entry.definition
            || inputs::package_of(evidence, &objection.definition()).as_ref() == Some(name)
    };
    listed(after, name, platform).is_none()
        && !after.objections.iter().any(|one| one.disputed_image() == Some(entry.image))
        && !after.objections.iter().any(|new| !before.objections.contains(new) && is_about_it(new))
}

/// What a snapshot lists for a package.
pub fn listed<'a>(snapshot: &'a Snapshot, name: &Name, platform: &str) -> Option<&'a Entry> {
    let wanted = (name.as_str(), platform);
    let found = snapshot.entries.binary_search_by(|e| (e.name.as_str(), e.platform.as_str()).cmp(&wanted));
    found.ok().map(|at| &snapshot.entries[at])
}
