//! A store for a witness: what it needs, and nothing that it is to find out by itself.

use std::fs;
use std::os::unix::fs::lchown;
use std::path::Path;
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::image::Image;
use cairn_core::store::Store;
use cairn_core::tree::Name;

use super::{ReproduceError, Witness};
use crate::engine::pulled::register_prebuilt;
use crate::engine::{Built, Engine};
use crate::layer;
use crate::pinned;
use crate::record::{BuildRecord, Origin};

/// Makes the store of `witness`: the images `given`, and the sources of the packages
/// `names`, which it is to build.
pub(super) fn hand_over(
    engine: &Engine,
    given: &[Arc<Built>],
    names: &[Name],
    witness: &dyn Witness,
) -> Result<(), ReproduceError> {
    let home = witness.home();
    let failed = |source| ReproduceError::Io { path: home.to_owned(), source };
    if home.exists() && fs::read_dir(home).map_err(failed)?.next().is_some() {
        return Err(ReproduceError::NotEmpty(home.to_owned()));
    }
    let store = Store::open(home)?;
    // There they were not built.
    let copied = |built: &Arc<Built>| BuildRecord { origin: Origin::Imported, ..built.record.clone() };
    let records: Vec<BuildRecord> = given.iter().map(copied).collect();
    for record in &records {
        copy_image(&engine.store, &store, &*engine.image(&record.image)?)?;
        record.save(&store)?;
    }
    register_prebuilt(&store, &engine.tree, &records.iter().collect::<Vec<_>>())?;
    for name in names {
        for (_, pin) in engine.tree.packages[name].pins() {
            if let Some(image) = pinned::find(&engine.store, &pin, engine.tree.platform) {
                copy_image(&engine.store, &store, &image)?;
                pinned::record(&store, &pin, engine.tree.platform, &image.manifest)?;
            }
        }
        for source in engine.tree.packages[name].needs.sources.keys() {
            copy_source(&engine.store, &store, source)?;
        }
    }
    if engine.is_emulating() {
        copy_source(&engine.store, &store, &crate::emulator::checksum())?;
    }
    store.sync()?;
    drop(store);
    if let Some(owner) = witness.owner() {
        // No tree is in it yet, so it may still become the store of anybody.
        fs::remove_file(home.join("mode")).map_err(failed)?;
        let give = |path: &Path| lchown(path, Some(owner.0), Some(owner.1));
        layer::walk(home, b"", &mut |path, _, _| give(path)).and_then(|()| give(home)).map_err(failed)?;
    }
    Ok(())
}

/// Copies an image, every byte verified.
fn copy_image(from: &Store, to: &Store, image: &Image) -> Result<(), ReproduceError> {
    let copy = |blob: &Digest| -> Result<(), ReproduceError> {
        let mut writer = to.blob_writer()?;
        from.copy_blob(blob, &mut writer)?;
        writer.commit(Some(*blob))?;
        Ok(())
    };
    [image.manifest, image.config_digest]
        .iter()
        .chain(image.layers.iter().map(|layer| &layer.digest))
        .try_for_each(copy)
}

/// Copies a source if the first build needed it.
fn copy_source(from: &Store, to: &Store, source: &Digest) -> Result<(), ReproduceError> {
    if !from.source_path(source).exists() || to.source_path(source).exists() {
        return Ok(());
    }
    let copied = to.source_writer()?.fill(from.open_source(source)?, Some(*source));
    copied.map_err(|error| ReproduceError::Io { path: to.source_path(source), source: error })?;
    Ok(())
}
