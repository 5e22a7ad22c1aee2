//! Where a result was made, and with which twins.
//!
//! Neither is part of a key, so a build reuses every result. But a vote says that the signer's machine built the
//! image, so each step records both, and an image inherits them from all of its steps, cached ones included.

use std::os::unix::fs::MetadataExt;
use std::time::{Duration, UNIX_EPOCH};
use std::{fmt, fs};

use cairn_core::digest::Digest;
use cairn_core::store::Store;

use crate::record::BuildRecord;
use crate::steps::Key;

/// The name of the fact in a build record.
pub(crate) const FACT: &str = "provenance";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Provenance {
    /// It was not recorded, or its parts come from different places.
    Unknown,
    /// `twins` is the image whose programs stood in for emulated ones.
    Made { builder: Digest, twins: Option<Digest> },
}

impl Provenance {
    /// That of a result which has both parts.
    pub(crate) fn and(self, other: Provenance) -> Provenance {
        match (self, other) {
            (Self::Made { builder, twins }, Self::Made { builder: second, twins: more })
                if builder == second && twins.zip(more).is_none_or(|(a, b)| a == b) =>
            {
                Self::Made { builder, twins: twins.or(more) }
            }
            _ => Self::Unknown,
        }
    }

    pub(crate) fn parse(text: &str) -> Provenance {
        match text.split(' ').map(Digest::from_hex).collect::<Vec<_>>()[..] {
            [Ok(builder)] => Self::Made { builder, twins: None },
            [Ok(builder), Ok(twins)] => Self::Made { builder, twins: Some(twins) },
            _ => Self::Unknown,
        }
    }
}

impl fmt::Display for Provenance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown => f.write_str("unknown"),
            Self::Made { builder, twins: None } => f.write_str(&builder.hex()),
            Self::Made { builder, twins: Some(twins) } => write!(f, "{} {}", builder.hex(), twins.hex()),
        }
    }
}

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

    /// The provenance of what it makes now.
    pub(crate) fn with(self, twins: Option<Digest>) -> Provenance {
        Provenance::Made { builder: self.id, twins }
    }

    /// Whether it ran every step of this build, and knows with which twins.
    pub fn made(self, record: &BuildRecord) -> bool {
        self.recognises(record.provenance(), record.finished, record.was_emulated())
    }

    fn recognises(self, provenance: Option<Provenance>, finished: i64, was_emulated: bool) -> bool {
        match provenance {
            Some(Provenance::Made { builder, .. }) => builder == self.id,
            Some(Provenance::Unknown) => false,
            // Earlier releases recorded only the time.
            None => !was_emulated && u64::try_from(finished).is_ok_and(|time| time > self.created.as_secs()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Provenance::Unknown;

    fn builder(name: &str) -> Builder {
        Builder { id: Digest::of(name.as_bytes()), created: Duration::from_secs(100) }
    }

    #[test]
    fn one_borrowed_step_or_one_twin_marks_the_whole_image() {
        let [plain, old, new] =
            [None, Some(&b"old"[..]), Some(b"new")].map(|twins| builder("ada").with(twins.map(Digest::of)));
        for (first, second, whole) in [
            (plain, plain, plain),
            (plain, new, new),
            (new, new, new),
            (old, new, Unknown),
            (plain, builder("bob").with(None), Unknown),
            (plain, Unknown, Unknown),
        ] {
            assert_eq!(
                [first.and(second), second.and(first), Provenance::parse(&whole.to_string())],
                [whole; 3]
            );
        }
    }

    #[test]
    fn an_upgrade_keeps_own_builds_and_a_copy_keeps_none() {
        for (provenance, finished, was_emulated, is_own) in [
            (Some(builder("ada").with(None)), 0, true, true),
            (Some(builder("bob").with(None)), 200, false, false),
            (Some(Unknown), 200, false, false),
            (None, 200, false, true),
            (None, 100, false, false),
            (None, 200, true, false),
        ] {
            assert_eq!(
                builder("ada").recognises(provenance, finished, was_emulated),
                is_own,
                "{provenance:?}"
            );
        }
    }
}
