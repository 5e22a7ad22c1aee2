//! What the store knows of builds that others have repeated.

use cairn_core::digest::Digest;
use cairn_core::store::{self, Store};

use super::Builder;
use super::Engine;
use super::record::{BuildRecord, Origin};
use crate::steps::Key;

/// Who has reproduced the build of this record, according to its store.
pub fn reproduced(store: &Store, record: &BuildRecord) -> Result<Option<String>, store::Error> {
    let known = store.get_step(&reproduced_key(record))?;
    Ok(known.and_then(|bytes| String::from_utf8(bytes).ok()).filter(|witnesses| !witnesses.is_empty()))
}

/// The key of what [`reproduced`] reads: of one definition and one image.
pub fn reproduced_key(record: &BuildRecord) -> Digest {
    let mut key = Key::new("reproduced");
    key.bytes(record.definition.as_bytes()).bytes(record.image.as_bytes());
    key.finish()
}

/// The other image that a second build on this machine gave. No later agreement erases it; a rebuild does.
pub fn differed(store: &Store, record: &BuildRecord) -> Result<Option<Digest>, store::Error> {
    let known = store.get_step(&differed_key(Builder::of(store), record))?;
    Ok(known.and_then(|bytes| String::from_utf8(bytes).ok()?.parse().ok()))
}

pub(super) fn differed_key(builder: Builder, record: &BuildRecord) -> Digest {
    let mut key = Key::new("not reproduced");
    key.digests(&[builder.id, record.definition, record.image]);
    key.number(record.finished.cast_unsigned()).number(record.milliseconds.cast_unsigned());
    key.finish()
}

impl Engine {
    /// Remembers that a second build gave another image, and forgets who agreed before.
    pub(crate) fn note_difference(&self, record: &BuildRecord, second: Digest) -> Result<(), store::Error> {
        self.store.put_step(&reproduced_key(record), b"")?;
        self.store.put_step(&differed_key(self.builder, record), second.to_string().as_bytes())
    }

    /// Makes a build this machine's own, after `engine` has repeated it here in an empty store and without twins.
    pub(crate) fn adopt(&self, record: &BuildRecord, engine: &str) -> Result<(), store::Error> {
        if record.origin != Origin::Built || record.engine != engine {
            return Ok(());
        }
        BuildRecord { host: self.host(self.builder.with(None)), ..record.clone() }.save(&self.store)
    }
}
