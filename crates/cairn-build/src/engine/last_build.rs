//! What `cairn gc` keeps for an application: all that its last build used. Its files change too often for the
//! present definition to say what is worth keeping.

use std::path::Path;

use cairn_core::digest::Digest;

use super::package::Package;
use crate::chain::Trees;
use crate::error::Error;
use crate::pinned;
use crate::record::BuildRecord;
use crate::steps::Key;

/// The record that names all of it, for the application in `dir`.
pub fn key(dir: &Path) -> Digest {
    Key::new("last build of an application").path(dir).finish()
}

pub(super) fn remember(package: &Package<'_>, steps: &[Digest]) -> Result<(), Error> {
    let (store, source) = (&package.engine.store, package.source);
    let mut roots =
        vec![BuildRecord::key(&package.definition), super::measured::times_key(&package.definition)];
    roots.push(package.engine.estimate_key(source.name.as_str()));
    roots.extend(steps.iter().chain(source.needs.sources.keys()));
    roots.extend(source.pins().flat_map(|(_, pin)| [pin, pinned::key(&pin, source.platform())]));
    roots.extend(package.input_layers()?.iter().map(Trees::layer_key));
    let lines: Vec<String> = roots.iter().map(Digest::to_string).collect();
    store.put_step(&key(&source.dir), lines.join("\n").as_bytes())?;
    store.register(&source.dir).map_err(Error::Io)
}
