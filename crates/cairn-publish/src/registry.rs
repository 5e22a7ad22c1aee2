//! Images where a registry's clients ask for them. `path` is `PREFIX/GROUP/NAME`.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cairn_core::digest::Digest;
use cairn_core::image::{CREATED, INDEX_TYPE, MANIFEST_TYPE};
use cairn_core::json::Value;
use cairn_core::tree::Name;

use crate::blobs::Stored;
use crate::folder::{Error, Folder, blob_path};

/// Makes the blobs of an image those of a repository, with their compressed copies.
pub fn attach(folder: &Folder, path: &str, stored: &Stored) -> Result<(), Error> {
    for digest in stored.blobs() {
        for ending in ["", ".gz"] {
            folder.link(&(blob_path(&digest) + ending), &format!("v2/{path}/blobs/{digest}{ending}"))?;
        }
    }
    Ok(())
}

/// A web server can tell the media type by the ending. An object store needs the name that clients ask for.
pub fn manifest(folder: &Folder, path: &str, reference: &str, bytes: &[u8]) -> Result<(), Error> {
    let file = format!("v2/{path}/manifests/{reference}");
    folder.put(&format!("{file}.manifest"), bytes)?;
    folder.link(&format!("{file}.manifest"), &file)
}

pub fn tag(folder: &Folder, path: &str, tag: &str, stored: &Stored) -> Result<(), Error> {
    manifest(folder, path, tag, &stored.manifest)?;
    folder.symlink(&format!("../manifests/{}", stored.image.manifest), &format!("v2/{path}/links/{tag}"))
}

pub fn tag_list(folder: &Folder, path: &str, tags: impl Iterator<Item = String>) -> Result<(), Error> {
    let list = Value::object([("name", Value::from(path)), ("tags", Value::strings(tags))]);
    folder.put(&format!("v2/{path}/tags/list"), list.compact().as_bytes()).map(drop)
}

/// Replaces the votes for an image; gives whether that changed anything.
pub fn votes(folder: &Folder, path: &str, image: &Digest, votes: &[Vec<u8>]) -> Result<bool, Error> {
    folder.put(&format!("extensions/v2/{path}/signatures/{image}"), signatures(image, votes).as_bytes())
}

/// The answer to "who signed this?": each vote is a binary OpenPGP message.
fn signatures(manifest: &Digest, votes: &[Vec<u8>]) -> String {
    let entries = votes.iter().enumerate().map(|(index, vote)| {
        Value::object([
            ("schemaVersion", Value::from(2)),
            ("name", format!("{manifest}@{:032x}", index + 1).into()),
            ("type", "atomic".into()),
            ("content", BASE64_STANDARD.encode(vote).into()),
        ])
    });
    Value::object([("signatures", Value::Array(entries.collect()))]).compact()
}

pub(crate) fn length(bytes: usize) -> i64 {
    i64::try_from(bytes).unwrap_or(i64::MAX)
}

/// What `index.json` says of one tag.
pub fn index_entry(name: &Name, tag: &str, stored: &Stored) -> Value {
    let config = &stored.image.config;
    let annotations = [
        ("org.opencontainers.image.created", Value::from(CREATED)),
        ("org.opencontainers.image.ref.name", format!("{name}:{tag}").into()),
    ];
    Value::object([
        ("mediaType", Value::from(MANIFEST_TYPE)),
        ("digest", stored.image.manifest.to_string().into()),
        ("size", length(stored.manifest.len()).into()),
        ("annotations", Value::object(annotations)),
        ("platform", crate::platforms::platform(&config.os, &config.architecture)),
    ])
}

/// Writes an OCI index.
pub fn index(folder: &Folder, file: &str, entries: Vec<Value>) -> Result<(), Error> {
    let index = Value::object([
        ("schemaVersion", Value::from(2)),
        ("mediaType", INDEX_TYPE.into()),
        ("manifests", Value::Array(entries)),
    ]);
    folder.put(file, index.compact().as_bytes()).map(drop)
}

/// The files that make the folder a layout and a registry.
pub fn top(folder: &Folder, entries: Vec<Value>) -> Result<(), Error> {
    folder.put("oci-layout", br#"{"imageLayoutVersion":"1.0.0"}"#)?;
    folder.put("v2/index.json", b"{}")?;
    index(folder, "v2/no-referrers.json", Vec::new())?;
    index(folder, "index.json", entries)
}
