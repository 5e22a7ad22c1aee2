//! Every snapshot that enough maintainers signed: what was released.

use crate::freshness::{self, Stale};
use crate::ledger::Ledger;
use crate::prelude::*;
use crate::roots::SeenSnapshot;
use crate::statement::{Entry, Snapshot};

/// Oldest first.
#[derive(Debug)]
pub struct History(pub Vec<(Snapshot, SeenSnapshot)>);

impl History {
    /// A signature counts here if its key was valid when the snapshot was made, and is not revoked. The
    /// releases that the root records need none.
    pub fn of(ledger: &Ledger) -> Result<History, Stale> {
        let (recorded, mut all) = (Vec::from_iter(ledger.past.releases()), Vec::new());
        for number in freshness::numbers(ledger)? {
            let candidates = freshness::candidates(ledger, number, None)?.into_iter();
            let released = candidates.filter(|one| one.is_complete || recorded.contains(&one.seen));
            all.extend(released.map(|one| (one.snapshot, one.seen)));
        }
        Ok(History(all))
    }

    pub fn newest(&self) -> Option<&(Snapshot, SeenSnapshot)> {
        self.0.last()
    }

    pub fn snapshots(&self) -> impl DoubleEndedIterator<Item = &Snapshot> {
        self.0.iter().map(|(snapshot, _)| snapshot)
    }
}

/// What a snapshot lists for a package.
pub fn listed<'a>(snapshot: &'a Snapshot, name: &Name, platform: &str) -> Option<&'a Entry> {
    let wanted = (name.as_str(), platform);
    let found = snapshot.entries.binary_search_by(|e| (e.name.as_str(), e.platform.as_str()).cmp(&wanted));
    found.ok().map(|at| &snapshot.entries[at])
}
