//! Documents about an image, found by whoever has the image: an SBOM, where it comes from.

use cairn_core::digest::Digest;
use cairn_core::image::MANIFEST_TYPE;
use cairn_core::index::Descriptor;
use cairn_core::json::Value;

use crate::blobs::Stored;
use crate::directory::{Directory, Error, blob_path};
use crate::registry;

/// The config of an artifact that has none.
const EMPTY: &[u8] = b"{}";

/// One document about an image.
pub struct Referrer {
    /// As `application/spdx+json`.
    pub media_type: &'static str,
    /// What the file is called when somebody fetches it.
    pub title: String,
    pub content: String,
}

/// Puts the documents beside the image `subject`, and the list that names them.
pub(crate) fn publish(
    directory: &Directory,
    repository: &str,
    subject: &Stored,
    referrers: &[Referrer],
) -> Result<(), Error> {
    let put = |bytes: &[u8]| {
        let digest = Digest::of(bytes);
        directory.put(&blob_path(&digest), bytes)?;
        directory.link(&blob_path(&digest), &format!("v2/{repository}/blobs/{digest}")).map(|()| digest)
    };
    let mut list = Vec::new();
    for Referrer { media_type, title, content } in referrers {
        put(content.as_bytes())?;
        put(EMPTY)?;
        let layer = Descriptor::of(media_type, content.as_bytes())
            .with_annotations(&[("org.opencontainers.image.title", title)]);
        let manifest = Value::object([
            ("schemaVersion", Value::from(2)),
            ("mediaType", MANIFEST_TYPE.into()),
            ("artifactType", (*media_type).into()),
            ("config", Descriptor::of("application/vnd.oci.empty.v1+json", EMPTY).into()),
            ("layers", Value::Array(vec![layer.into()])),
            ("subject", Descriptor::of(MANIFEST_TYPE, &subject.manifest).into()),
        ])
        .compact();
        let digest = put(manifest.as_bytes())?;
        directory.sync()?;
        registry::manifest(directory, repository, &digest.to_string(), manifest.as_bytes())?;
        // Clients ask for the referrers of each referrer, and take a 404 for a missing API.
        registry::index(directory, &format!("v2/{repository}/referrers/{digest}"), Vec::new())?;
        list.push(Descriptor::of(MANIFEST_TYPE, manifest.as_bytes()).with("artifactType", *media_type));
    }
    directory.sync()?;
    registry::index(directory, &format!("v2/{repository}/referrers/{}", subject.image.manifest), list)
}
