//! The one index that a set of images has.
//!
//! Nobody signs an index, so it must leave its author no choice. cairn computes it from the images, and accepts
//! somebody else's only if it has exactly that form. Any other member could make another client choose other bytes:
//! those written in Go read `Digest` as `digest`.

use cairn_format::index::{Descriptor, Index, MANIFEST_TYPE};
use cairn_format::json::Value;
use cairn_format::{Digest, Name, Platform};
use std::collections::BTreeMap;

/// One image for each platform.
pub type Images = BTreeMap<Platform, Digest>;

/// Gets the manifest of a package's image from anywhere. The result is checked against the digest.
pub type Manifests<'a> = &'a dyn Fn(&Name, Digest) -> Option<Vec<u8>>;

/// The index of these manifests.
pub fn of_manifests(manifests: impl IntoIterator<Item = (Platform, impl AsRef<[u8]>)>) -> Vec<u8> {
    let describe = |bytes: &[u8]| (Digest::of(bytes), bytes.len() as u64);
    write(&manifests.into_iter().map(|(platform, bytes)| (platform, describe(bytes.as_ref()))).collect())
}

/// The index of a package's images; `None` if one of their manifests is missing or wrong.
pub fn compute(name: &Name, images: &Images, manifests: Manifests<'_>) -> Option<Vec<u8>> {
    let checked = |image: Digest| manifests(name, image).filter(|bytes| Digest::of(bytes) == image);
    let all = images.iter().map(|(platform, image)| Some((*platform, checked(*image)?)));
    all.collect::<Option<Vec<_>>>().map(of_manifests)
}

/// The images in `document`, if it is the index that cairn writes for them.
pub fn read(document: &[u8]) -> Option<Images> {
    let entry = |entry: &Descriptor| Some((entry.platform()?, (entry.digest()?, entry.size()?)));
    let entries: BTreeMap<_, _> =
        Index::parse(document)?.manifests.iter().map(entry).collect::<Option<_>>()?;
    let is_canonical = !entries.is_empty() && write(&entries) == document;
    is_canonical.then(|| entries.into_iter().map(|(platform, (image, _))| (platform, image)).collect())
}

fn write(entries: &BTreeMap<Platform, (Digest, u64)>) -> Vec<u8> {
    let manifests = entries.iter().map(|(platform, (image, size))| {
        let platform =
            Value::object([("architecture", platform.architecture().into()), ("os", "linux".into())]);
        Descriptor::new(MANIFEST_TYPE, *image, *size).with("platform", platform)
    });
    Index { manifests: manifests.collect() }.into_json().compact().into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn images() -> Images {
        [(Platform::Amd64, Digest::of(b"x")), (Platform::Arm64, Digest::of(b"arm"))].into()
    }

    #[test]
    fn an_index_that_another_client_could_read_differently_is_refused() {
        let honest = of_manifests([(Platform::Arm64, "arm"), (Platform::Amd64, "x")]);
        assert_eq!(read(&honest), Some(images()));
        let honest = String::from_utf8(honest).expect("JSON");
        for (from, to) in [
            (r#""size":1"#, r#""size":1,"Digest":"other""#),
            (r#""size":1"#, r#""size":1,"urls":["https://a.example"]"#),
            (r#""size":1"#, r#""size":1,"data":"e30=""#),
            (r#""os":"linux""#, r#""os":"linux","Architecture":"arm64""#),
            (r#""os":"linux""#, r#""os":"linux","variant":"v1""#),
            ("]}", r#"],"Manifests":[]}"#),
            ("]}", r#"],"Layers":[]}"#),
            ("]}", "]} "),
            ("arm64", "amd64"),
            ("arm64", "riscv64"),
            ("image.manifest", "image.index"),
        ] {
            assert_eq!(read(honest.replacen(from, to, 1).as_bytes()), None, "{to}");
        }
        assert_eq!(read(&write(&BTreeMap::new())), None);
    }

    #[test]
    fn a_site_cannot_change_a_computed_index_by_serving_another_manifest() {
        let name = "core/a".parse().expect("a name");
        for (arm64, expected) in [(Some("arm"), Some(images())), (Some("other"), None), (None, None)] {
            let site = |_: &Name, image| {
                if image == Digest::of(b"x") { Some("x".into()) } else { arm64.map(Vec::from) }
            };
            assert_eq!(compute(&name, &images(), &site).and_then(|index| read(&index)), expected);
        }
    }
}
