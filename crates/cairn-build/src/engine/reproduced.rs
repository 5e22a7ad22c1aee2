//! What the store knows of builds that others have repeated.

use cairn_core::digest::Digest;
use cairn_core::store::{self, Store};

use super::Builder;
use super::Engine;
use super::record::{BuildRecord, Origin};
use crate::steps::Key;

/// Who has reproduced the build of this record, according to its store.
pub fn reproduced(store: &Store, record: &BuildRecord) -> Result<Option<String>, store::Error> {
    Ok(store.get_parsed::<String>(&reproduced_key(record))?.filter(|witnesses| !witnesses.is_empty()))
}

/// The key of what [`reproduced`] reads: of one definition and one image.
pub fn reproduced_key(record: &BuildRecord) -> Digest {
    Key::new("reproduced").digest(&record.definition).digest(&record.image).finish()
}

/// The other image that a second build on this machine gave. No later agreement erases it; a rebuild does.
pub fn differed(store: &Store, record: &BuildRecord) -> Result<Option<Digest>, store::Error> {
    store.get_parsed(&differed_key(Builder::of(store), record))
}

pub(super) fn differed_key(builder: Builder, record: &BuildRecord) -> Digest {
    Key::new("not reproduced")
        .digests(&[builder.id, record.definition, record.image])
        .number(record.finished.cast_unsigned())
        .number(record.milliseconds.cast_unsigned())
        .finish()
}

/// Remembers that a second build gave another image, and forgets who agreed before.
pub(crate) fn note_difference(
    store: &Store,
    record: &BuildRecord,
    second: Digest,
) -> Result<(), store::Error> {
    store.put_step(&reproduced_key(record), b"")?;
    store.put_text(&differed_key(Builder::of(store), record), second)
}

/// Makes a build this machine's own, after `witness` has repeated it here in an empty store and without twins.
pub(crate) fn adopt(engine: &Engine, record: &BuildRecord, witness: &str) -> Result<(), store::Error> {
    if record.origin != Origin::Built || record.engine != witness {
        return Ok(());
    }
    BuildRecord { host: engine.host(engine.builder.with(None)), ..record.clone() }.save(&engine.store)
}
