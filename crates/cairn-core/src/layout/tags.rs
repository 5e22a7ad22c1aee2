//! The tags of a published directory, as its indexes list them.

use crate::digest::Digest;
use crate::json::Value;
use crate::name::Name;
use crate::platform::Platform;

/// The annotation with `NAME:TAG` in `index.json`.
pub const REFERENCE: &str = "org.opencontainers.image.ref.name";
/// The same on each image of a tag with several platforms, whose index has the former.
pub const PLATFORM_REFERENCE: &str = "cairn.ref.name";

/// An entry of `index.json` that is an image.
pub fn tagged(entry: &Value) -> Option<(Name, String, Platform, Digest)> {
    let annotations = entry.get("annotations")?;
    let (name, tag) =
        annotations.get(REFERENCE).or(annotations.get(PLATFORM_REFERENCE))?.as_str()?.split_once(':')?;
    let (platform, image) = image(entry)?;
    Some((name.parse().ok()?, super::tag(tag), platform, image))
}

/// The images in an index; `None` if it is not one, or holds anything else.
pub fn index_entries(document: &[u8]) -> Option<Vec<(Platform, Digest)>> {
    let index = Value::parse(document).ok().filter(|index| index.get("layers").is_none())?;
    index.get("manifests")?.as_array()?.iter().map(image).collect()
}

fn image(entry: &Value) -> Option<(Platform, Digest)> {
    Some((
        entry.get("platform")?.get("architecture")?.as_str()?.parse().ok()?,
        entry.get("digest")?.as_str()?.parse().ok()?,
    ))
}
