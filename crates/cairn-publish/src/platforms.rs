//! One tag for several platforms: the index that a registry gets instead of a single image.

use cairn_core::image::MANIFEST_TYPE;
use cairn_core::index::{Descriptor, Index};
use cairn_core::json::Value;

/// `linux`, `amd64`, as an entry has it.
pub fn platform(os: &str, architecture: &str) -> Value {
    Value::object([("architecture", architecture.into()), ("os", os.into())])
}

/// What a tag holds beside images for `ours`. `document` is what the registry has, `config` that of its
/// image, if it is one. `None`: it cannot be told which platform that is for.
pub fn others(document: &[u8], config: Option<&Value>, ours: &Value) -> Option<Vec<Descriptor>> {
    let value = Value::parse(document).ok()?;
    let same = |platform: &Value| ["os", "architecture"].iter().all(|key| platform.get(key) == ours.get(key));
    if let Some(index) = Index::of(&value).ok()? {
        let (replaced, mut kept): (Vec<_>, Vec<_>) =
            index.manifests.into_iter().partition(|entry| entry.get("platform").is_some_and(same));
        // An attestation by buildx goes with its image.
        kept.retain(|entry| {
            let subject = entry.annotation("vnd.docker.reference.digest");
            subject.is_none()
                || !replaced.iter().any(|image| image.get("digest").and_then(Value::as_str) == subject)
        });
        return Some(kept);
    }
    let member = |key: &'static str| Some((key, config?.get(key)?.clone()));
    let theirs = Value::object([member("architecture")?, member("os")?].into_iter().chain(member("variant")));
    if same(&theirs) {
        return Some(Vec::new());
    }
    let media_type = value.get("mediaType").and_then(Value::as_str).unwrap_or(MANIFEST_TYPE);
    Some(vec![Descriptor::of(media_type, document).with("platform", theirs)])
}

/// The index of these images, whoever of them was pushed last.
pub fn index(mut manifests: Vec<Descriptor>) -> Value {
    manifests.sort_by_key(|entry| entry.get("platform").map(Value::compact));
    Index { manifests }.into_json()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pushed_index_is_the_one_that_verify_accepts() {
        let entry = |name: &str| {
            Descriptor::of(MANIFEST_TYPE, name.as_bytes()).with("platform", platform("linux", name))
        };
        let pushed = index(vec![entry("arm64"), entry("amd64")]).compact();
        assert_eq!(cairn_trust::index::read(pushed.as_bytes()).map(|images| images.len()), Some(2));
    }

    #[test]
    fn an_attestation_goes_with_the_image_that_is_replaced() {
        let index = br#"{"manifests":[{"digest":"a","platform":{"os":"linux","architecture":"amd64"}},
            {"digest":"b","annotations":{"vnd.docker.reference.digest":"a"}}]}"#;
        let kept =
            |architecture| others(index, None, &platform("linux", architecture)).map(|kept| kept.len());
        assert_eq!((kept("amd64"), kept("arm64")), (Some(0), Some(2)));
    }

    #[test]
    fn an_image_for_another_processor_stays_under_the_tag() {
        let ours = platform("linux", "amd64");
        assert_eq!(others(b"{}", None, &ours), None, "a platform that is not known");
        let others = |document: &[u8], config: Option<&Value>, ours: &Value| {
            others(document, config, ours).expect("readable")
        };
        let theirs = |architecture| platform("linux", architecture);
        let kept = others(b"{}", Some(&theirs("arm64")), &ours);
        assert_eq!(kept, [Descriptor::of(MANIFEST_TYPE, b"{}").with("platform", theirs("arm64"))]);
        assert!(others(b"{}", Some(&theirs("amd64")), &ours).is_empty(), "a new one takes its place");

        let mine = Descriptor::of(MANIFEST_TYPE, b"x").with("platform", ours.clone());
        let both = index([vec![mine], kept.clone()].concat()).compact();
        assert_eq!(others(both.as_bytes(), None, &ours), kept);
        assert_eq!(others(both.as_bytes(), None, &theirs("riscv64")).len(), 2);
    }
}
