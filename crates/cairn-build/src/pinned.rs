//! Images that a definition pins by digest.
//!
//! A canonical image is in the store as it is. Any other pin, such as an index, an image with compressed layers
//! or a lock file, has a record that names the canonical image made from it.

use cairn_core::digest::Digest;
use cairn_core::image::{self, Config, Image, Layer};
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::store::{Error, Store};

use crate::steps::Key;

/// The key of that record. An index stands for another image on each platform.
pub fn key(pin: &Digest, platform: Platform) -> Digest {
    Key::new("pinned image 1").digest(pin).platform(platform).finish()
}

/// The image that a pin stands for, if the store has all of it.
pub fn find(store: &Store, pin: &Digest, platform: Platform) -> Option<Image> {
    let image = layout::image(store, recorded(store, pin, platform).first().unwrap_or(pin)).ok()?;
    image.layers.iter().all(|layer| store.has_blob(&layer.digest)).then_some(image)
}

/// The contents of the files that lost their capabilities when the pinned image was made canonical.
pub fn stripped(store: &Store, pin: &Digest, platform: Platform) -> Vec<Digest> {
    recorded(store, pin, platform).into_iter().skip(1).collect()
}

/// The lines of a record: the manifest, and then what was [stripped].
fn recorded(store: &Store, pin: &Digest, platform: Platform) -> Vec<Digest> {
    let text: String = store.get_parsed(&key(pin, platform)).ok().flatten().unwrap_or_default();
    text.lines().flat_map(str::parse).collect()
}

/// Records that a pin stands for the image with this manifest.
pub fn record(store: &Store, pin: &Digest, platform: Platform, manifest: &Digest) -> Result<(), Error> {
    store.put_text(&key(pin, platform), manifest)
}

/// Stores the image that a pin stands for. Its layers are in the store already.
pub fn save(
    store: &Store,
    pin: &Digest,
    platform: Platform,
    config: &Config,
    layers: &[Layer],
    stripped: &[Digest],
) -> Result<(), Error> {
    let assembled = image::assemble(config, layers);
    store.put_blob(&assembled.config_bytes)?;
    let manifest = store.put_blob(&assembled.manifest_bytes)?;
    let lines: Vec<_> = [manifest].iter().chain(stripped).map(Digest::to_string).collect();
    store.put_text(&key(pin, platform), lines.join("\n"))
}
