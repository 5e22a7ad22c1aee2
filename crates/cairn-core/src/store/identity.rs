//! The identity of a store on a machine, which tells its own builds from those that came with a copy.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use super::{Key, Store};
use crate::digest::Digest;

#[derive(Clone, Copy, Debug)]
pub(super) struct Identity {
    pub(super) id: Digest,
    /// When the store was created or copied here, since 1970.
    pub(super) created: Duration,
}

impl Identity {
    pub(super) fn of(home: &Path) -> Identity {
        let metadata = |name| fs::metadata(home.join(name)).ok();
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
        Identity { id: key.finish(), created }
    }
}

impl Store {
    /// Names this store on this machine by what a copy cannot keep, so renaming the store changes nothing.
    pub fn identity(&self) -> Digest {
        Identity::of(&self.home).id
    }
}
