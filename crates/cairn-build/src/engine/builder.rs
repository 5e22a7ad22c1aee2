//! The identity of a store on a machine, which tells its own builds from those that came with a copy.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::time::{Duration, UNIX_EPOCH};

use cairn_core::digest::Digest;
use cairn_core::store::Store;

use crate::lineage::Lineage;
use crate::record::BuildRecord;
use crate::steps::Key;

/// One store on one machine. It is known by what a copy cannot keep, so renaming the store changes nothing.
#[derive(Clone, Copy, Debug)]
pub struct Builder {
    pub(crate) id: Digest,
    /// When the store was created or copied here, since 1970.
    created: Duration,
}

impl Builder {
    pub fn of(store: &Store) -> Builder {
        let metadata = |name| fs::metadata(store.home().join(name)).ok();
        let steps = metadata("steps");
        let born = steps.as_ref().and_then(|steps| steps.created().ok()?.duration_since(UNIX_EPOCH).ok());
        // Not every file system has birth times. The file `mode` is written once.
        let changed = || {
            let mode = metadata("mode")?;
            Some(Duration::new(mode.ctime().try_into().ok()?, mode.ctime_nsec().try_into().ok()?))
        };
        let created = born.filter(|born| !born.is_zero()).or_else(changed).unwrap_or(Duration::MAX);
        let mut key = Key::new("builder");
        key.bytes(&fs::read("/etc/machine-id").unwrap_or_default());
        key.number(steps.map_or(0, |steps| steps.ino())).bytes(&created.as_nanos().to_le_bytes());
        Builder { id: key.finish(), created }
    }

    /// The lineage of what it makes now.
    pub(crate) fn with(self, twins: Option<Digest>) -> Lineage {
        Lineage::Made { builder: self.id, twins }
    }

    /// Whether it ran every step of this build, and knows with which twins.
    pub fn made(self, record: &BuildRecord) -> bool {
        self.recognises(record.lineage(), record.finished, record.was_emulated())
    }

    fn recognises(self, lineage: Option<Lineage>, finished: i64, was_emulated: bool) -> bool {
        match lineage {
            Some(Lineage::Made { builder, .. }) => builder == self.id,
            Some(Lineage::Unknown) => false,
            // Earlier releases recorded only the time.
            None => !was_emulated && u64::try_from(finished).is_ok_and(|time| time > self.created.as_secs()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Lineage::Unknown;

    fn builder(name: &str) -> Builder {
        Builder { id: Digest::of(name.as_bytes()), created: Duration::from_secs(100) }
    }

    #[test]
    fn an_upgrade_keeps_own_builds_and_a_copy_keeps_none() {
        for (lineage, finished, was_emulated, is_own) in [
            (Some(builder("ada").with(None)), 0, true, true),
            (Some(builder("bob").with(None)), 200, false, false),
            (Some(Unknown), 200, false, false),
            (None, 200, false, true),
            (None, 100, false, false),
            (None, 200, true, false),
        ] {
            assert_eq!(builder("ada").recognises(lineage, finished, was_emulated), is_own, "{lineage:?}");
        }
    }
}
