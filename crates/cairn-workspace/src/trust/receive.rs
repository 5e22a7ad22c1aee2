//! Bringing a permitted image into the store, with a record of where it came from.

use super::Verifier;
use cairn_build::engine::pulled::register_prebuilt;
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::{Failure, Report, Result, Store, doing, layout};
use cairn_trust::Permit;

impl Verifier<'_> {
    /// Downloads an image, which builds then use if the tree records it. Returns the number of bytes that came.
    pub fn pull(&self, permit: &Permit<'_>, places: &[String]) -> Result<u64> {
        let Verifier { workspace, .. } = self;
        let (store, name) = (workspace.store()?, &permit.subject().name);
        let (record, bytes) = receive(store, permit, places, &*workspace.ui)?;
        if let Some(tree) = workspace.tree_recording(name, permit.image()) {
            register_prebuilt(store, tree, &[&record])?;
        }
        store.sync().map_err(doing("write to the store"))?;
        let own =
            BuildRecord::load(store, Origin::Built, &record.definition).map_err(doing("read the store"))?;
        if let Some(own) = own.filter(|own| own.image != record.image) {
            workspace.ui.warn(&format!(
                "your own build of {name} differs, and is kept: cairn diff {} {}",
                record.image, own.image
            ));
        }
        Ok(bytes)
    }
}

/// Takes the image from the first place that has it. Also gives the number of bytes that came.
pub fn receive(
    store: &Store,
    permit: &Permit<'_>,
    places: &[String],
    report: &dyn Report,
) -> Result<(BuildRecord, u64)> {
    let subject = permit.subject();
    let bytes = cairn_fetch::image::pull(store, places, &permit.image(), report)?;
    let image = layout::image(store, &permit.image()).map_err(doing(format!("read {}", subject.name)))?;
    let platform = format!("{}/{}", image.config.os, image.config.architecture);
    // The platform in the votes is only the signers' word, and the record below would repeat it.
    if platform != subject.platform.as_str() {
        return Err(Failure::failed(format!("the image of {} is for {platform}", subject.name)));
    }
    let record = BuildRecord {
        name: subject.name.clone(),
        version: subject.version.clone(),
        definition: subject.definition,
        image: image.manifest,
        config: image.config_digest,
        layers: image.layers.iter().map(|layer| layer.digest).collect(),
        platform,
        engine: "import".to_owned(),
        // Never `Built`, or a download could become this machine's vote.
        origin: if permit.verdict().is_trusted() { Origin::Pulled } else { Origin::Unvouched },
        finished: 0,
        milliseconds: 0,
        cpu_milliseconds: None,
        host: Vec::new(),
    };
    record.save(store).map_err(doing("write to the store"))?;
    Ok((record, bytes))
}
