//! Bringing a permitted image into the store, with a record of where it came from.

use crate::error::{Failure, Result, doing};
use crate::output::Output;
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_trust::gate::Permit;

/// Takes the image from the first place that has it. Also gives the number of bytes that came.
pub fn receive(
    store: &Store,
    permit: &Permit<'_>,
    places: &[String],
    output: Output,
) -> Result<(BuildRecord, u64)> {
    let subject = permit.subject();
    let bytes = cairn_fetch::image::pull(store, places, &permit.image(), &output)?;
    let image = layout::image(store, &permit.image()).map_err(doing(format!("read {}", subject.name)))?;
    let platform = format!("{}/{}", image.config.os, image.config.architecture);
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
        origin: if permit.verdict().is_trusted() { Origin::Pulled } else { Origin::Unvouched },
        finished: 0,
        milliseconds: 0,
        cpu_milliseconds: None,
        host: Vec::new(),
    };
    record.save(store).map_err(doing("write to the store"))?;
    Ok((record, bytes))
}
