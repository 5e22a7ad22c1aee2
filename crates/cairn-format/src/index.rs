//! OCI indexes, and the descriptors that they and manifests are made of.
//!
//! An index is named by its hash, and `push` adds to indexes that others wrote. So a descriptor keeps all its
//! members, in their order, whether or not cairn knows them.

use crate::digest::Digest;
use crate::json::Value;
use crate::name::Name;
use crate::platform::Platform;
use crate::reference::split_tag;

/// Media type of a manifest.
pub const MANIFEST_TYPE: &str = "application/vnd.oci.image.manifest.v1+json";
/// The media type of an index.
pub const INDEX_TYPE: &str = "application/vnd.oci.image.index.v1+json";

/// The annotation with `NAME:TAG` in `index.json`.
pub const REFERENCE: &str = "org.opencontainers.image.ref.name";
/// The same on each image of a tag with several platforms, whose index has the former.
pub const PLATFORM_REFERENCE: &str = "cairn.ref.name";

/// A list of manifests and other indexes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Index {
    pub manifests: Vec<Descriptor>,
}

/// A document that two clients could read in two ways.
#[derive(Debug, thiserror::Error)]
#[error("a document is both an index and a manifest")]
pub struct Ambiguous;

impl Index {
    /// `None` if the document is something else, such as a manifest.
    pub fn of(document: &Value) -> Result<Option<Index>, Ambiguous> {
        let Some(entries) = document.get("manifests").and_then(Value::as_array) else { return Ok(None) };
        if document.get("layers").is_some() {
            return Err(Ambiguous);
        }
        Ok(Some(Index { manifests: entries.iter().map(Descriptor::read).collect() }))
    }

    /// `None` for anything but a valid index.
    pub fn parse(bytes: &[u8]) -> Option<Index> {
        Index::of(&Value::parse(bytes).ok()?).ok()?
    }

    /// The first entry for this platform, or else the first that names no platform.
    pub fn select(&self, platform: Platform) -> Option<&Descriptor> {
        let exact = self.manifests.iter().find(|entry| entry.platform() == Some(platform));
        exact.or_else(|| self.manifests.iter().find(|entry| entry.get("platform").is_none()))
    }

    /// Its images; `None` if it holds anything but images for our platforms.
    pub fn images(&self) -> Option<Vec<(Platform, Digest)>> {
        self.manifests.iter().map(|entry| entry.platform().zip(entry.digest())).collect()
    }

    /// The digest that all entries have: one image can have several names.
    pub fn only_digest(&self) -> Option<Digest> {
        let first = self.manifests.first()?.digest();
        if self.manifests.iter().all(|entry| entry.digest() == first) { first } else { None }
    }

    /// The images that the `index.json` of a published directory lists.
    pub fn tagged(&self) -> impl Iterator<Item = TaggedImage> {
        self.manifests.iter().filter_map(|entry| {
            let (name, tag) =
                split_tag(entry.annotation(REFERENCE).or(entry.annotation(PLATFORM_REFERENCE))?);
            Some(TaggedImage {
                name: name.parse().ok()?,
                tag: tag?.to_owned(),
                platform: entry.platform()?,
                image: entry.digest()?,
            })
        })
    }

    pub fn into_json(self) -> Value {
        Value::object([
            ("schemaVersion", 2.into()),
            ("mediaType", INDEX_TYPE.into()),
            ("manifests", Value::Array(self.manifests.into_iter().map(Value::from).collect())),
        ])
    }
}

/// One platform's image under `NAME:TAG`.
#[derive(Debug)]
pub struct TaggedImage {
    pub name: Name,
    /// As it is written, which need not be a valid tag.
    pub tag: String,
    pub platform: Platform,
    pub image: Digest,
}

/// A pointer to a blob: its media type, digest and size, and perhaps more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Descriptor(Vec<(String, Value)>);

impl Descriptor {
    pub fn new(media_type: &str, digest: Digest, size: u64) -> Descriptor {
        Descriptor(Vec::new())
            .with("mediaType", media_type)
            .with("digest", digest.to_string())
            .with("size", size.cast_signed())
    }

    /// The descriptor of these bytes.
    pub fn of(media_type: &str, bytes: &[u8]) -> Descriptor {
        Descriptor::new(media_type, Digest::of(bytes), bytes.len() as u64)
    }

    /// One that somebody else wrote. Its members are checked when they are used.
    pub fn read(value: &Value) -> Descriptor {
        Descriptor(value.as_object().unwrap_or_default().to_vec())
    }

    /// Appends a member.
    pub fn with(mut self, key: &str, value: impl Into<Value>) -> Descriptor {
        self.0.push((key.to_owned(), value.into()));
        self
    }

    pub fn with_annotations(self, annotations: &[(&str, &str)]) -> Descriptor {
        self.with("annotations", Value::object(annotations.iter().map(|&(key, text)| (key, text.into()))))
    }

    pub fn get(&self, key: &str) -> Option<&Value> {
        self.0.iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    pub fn digest(&self) -> Option<Digest> {
        self.get("digest")?.as_str()?.parse().ok()
    }

    pub fn size(&self) -> Option<u64> {
        self.get("size")?.as_number()?.try_into().ok()
    }

    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.get("annotations")?.text(key)
    }

    /// `None` unless it names one of our platforms.
    pub fn platform(&self) -> Option<Platform> {
        let stated = self.get("platform")?;
        let parts = ["os", "architecture", "variant"].map(|key| stated.text(key).unwrap_or_default());
        parts.join("/").trim_end_matches('/').parse().ok()
    }
}

impl From<Descriptor> for Value {
    fn from(descriptor: Descriptor) -> Value {
        Value::Object(descriptor.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_for_another_system_is_neither_chosen_nor_judged_in_the_place_of_ours() {
        let entry = |os: &str| {
            let platform = Value::object([("architecture", "amd64".into()), ("os", os.into())]);
            Descriptor::of("type", os.as_bytes()).with("platform", platform)
        };
        let index = Index { manifests: vec![entry("windows"), entry("linux")] };
        assert_eq!(index.select(Platform::Amd64), Some(&entry("linux")));
        assert_eq!((index.select(Platform::Arm64), index.images()), (None, None));
        assert_eq!(Index::parse(index.clone().into_json().compact().as_bytes()), Some(index));
        assert_eq!(Index::parse(br#"{"manifests":[],"layers":[]}"#), None);
    }

    #[test]
    fn an_image_with_two_tags_is_one_image() {
        let only = |blobs: [&[u8]; 2]| {
            Index { manifests: blobs.map(|blob| Descriptor::of("type", blob)).into() }.only_digest()
        };
        assert_eq!(only([b"a", b"a"]), Some(Digest::of(b"a")));
        assert_eq!(only([b"a", b"b"]), None);
    }
}
