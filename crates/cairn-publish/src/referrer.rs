//! Documents about an image, found by whoever has the image: an SBOM, where it comes from.

use cairn_core::digest::Digest;
use cairn_core::image::MANIFEST_TYPE;
use cairn_core::json::Value;

use crate::folder::{Error, Folder, blob_path};
use crate::registry::{self, length};

/// The config of an artifact that has none.
const EMPTY: &[u8] = b"{}";

/// One document about an image.
#[derive(Debug)]
pub struct Referrer {
    /// As `application/spdx+json`.
    pub media_type: &'static str,
    /// What the file is called when somebody fetches it.
    pub title: String,
    pub content: Vec<u8>,
}

/// Puts the documents beside the image `subject`, and the list that names them.
pub(crate) fn publish(
    folder: &Folder,
    repository: &str,
    subject: (&Digest, usize),
    referrers: &[Referrer],
) -> Result<(), Error> {
    let put = |bytes: &[u8]| {
        let digest = Digest::of(bytes);
        folder.put(&blob_path(&digest), bytes)?;
        folder.link(&blob_path(&digest), &format!("v2/{repository}/blobs/{digest}")).map(|()| digest)
    };
    let described = |media_type: &str, digest: &Digest, size: usize| {
        vec![
            ("mediaType", Value::from(media_type)),
            ("digest", digest.to_string().into()),
            ("size", length(size).into()),
        ]
    };
    let mut list = Vec::new();
    for Referrer { media_type, title, content } in referrers {
        let mut layer = described(media_type, &put(content)?, content.len());
        let title = Value::object([("org.opencontainers.image.title", title.as_str().into())]);
        layer.push(("annotations", title));
        let config = described("application/vnd.oci.empty.v1+json", &put(EMPTY)?, EMPTY.len());
        let manifest = Value::object([
            ("schemaVersion", Value::from(2)),
            ("mediaType", MANIFEST_TYPE.into()),
            ("artifactType", (*media_type).into()),
            ("config", Value::object(config)),
            ("layers", Value::Array(vec![Value::object(layer)])),
            ("subject", Value::object(described(MANIFEST_TYPE, subject.0, subject.1))),
        ])
        .compact();
        let digest = put(manifest.as_bytes())?;
        folder.sync()?;
        registry::manifest(folder, repository, &digest.to_string(), manifest.as_bytes())?;
        // Clients ask for the referrers of each referrer, and take a 404 for a missing API.
        registry::index(folder, &format!("v2/{repository}/referrers/{digest}"), Vec::new())?;
        let mut entry = described(MANIFEST_TYPE, &digest, manifest.len());
        entry.push(("artifactType", (*media_type).into()));
        list.push(Value::object(entry));
    }
    folder.sync()?;
    registry::index(folder, &format!("v2/{repository}/referrers/{}", subject.0), list)
}
