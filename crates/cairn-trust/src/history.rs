//! Every snapshot that enough maintainers signed: what was released, and what was taken back.

use crate::folder::{self, Trust};
use crate::freshness::{self, Stale};
use crate::inputs;
use crate::roots::Seen;
use crate::statement::{Entry, Named, Snapshot};
use cairn_core::tree::Name;
use std::path::Path;

/// Oldest first.
#[derive(Debug)]
pub struct History(Vec<(Snapshot, Seen)>);

impl History {
    /// A signature counts here if its key was valid when the snapshot was made, and is not revoked.
    pub fn read(trust: &Trust, tree: &Path) -> Result<History, Stale> {
        let mut complete = Vec::new();
        for number in folder::numbered(&tree.join("snapshots"))? {
            for (digest, (snapshot, signers)) in freshness::candidates(trust, tree, number, None)? {
                if signers.len() >= trust.policy.snapshot.threshold as usize {
                    complete.push((snapshot, Seen { number, digest }));
                }
            }
        }
        Ok(History(complete))
    }

    pub fn newest(&self) -> Option<&(Snapshot, Seen)> {
        self.0.last()
    }

    pub fn snapshots(&self) -> impl DoubleEndedIterator<Item = &Snapshot> {
        self.0.iter().map(|(snapshot, _)| snapshot)
    }

    /// The first snapshot after number `since` that drops the package, other than for a new objection.
    pub fn withdrawal(&self, tree: &Path, name: &Name, platform: &str, since: i64) -> Option<i64> {
        let is_about_it = |objection: &Named| match inputs::text(tree, &objection.definition) {
            Some(text) => text.lines().nth(1) == Some(format!("package {name}").as_str()),
            None => false,
        };
        let drops = |(before, after): &(&Snapshot, &Snapshot)| {
            after.number > since
                && listed(before, name, platform).is_some()
                && listed(after, name, platform).is_none()
                && !after.objections.iter().any(|new| !before.objections.contains(new) && is_about_it(new))
        };
        self.snapshots().zip(self.snapshots().skip(1)).find(drops).map(|(_, after)| after.number)
    }
}

/// What a snapshot lists for a package.
pub fn listed<'a>(snapshot: &'a Snapshot, name: &Name, platform: &str) -> Option<&'a Entry> {
    let wanted = (name.as_str(), platform);
    let found = snapshot.entries.binary_search_by(|e| (e.name.as_str(), e.platform.as_str()).cmp(&wanted));
    found.ok().map(|at| &snapshot.entries[at])
}
