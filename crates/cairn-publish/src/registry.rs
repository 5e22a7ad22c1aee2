//! Images where a registry's clients ask for them. `path` is `PREFIX/GROUP/NAME`.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cairn_core::digest::Digest;
use cairn_core::image::Image;
use cairn_core::image::{CREATED, INDEX_TYPE, MANIFEST_TYPE};
use cairn_core::json::Value;
use cairn_core::layout::{PLATFORM_REFERENCE, REFERENCE};
use cairn_core::tree::Name;
use std::collections::BTreeSet;

use crate::blobs::Stored;
use crate::folder::{Error, Folder, blob_path};
use crate::platforms;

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

/// Points a tag at an image, or at an index of one for each platform. Returns the entries for `index.json`.
pub fn tag(
    folder: &Folder,
    name: &Name,
    paths: &BTreeSet<String>,
    tag: &str,
    images: &[&Stored],
) -> Result<Vec<Value>, Error> {
    let reference = format!("{name}:{tag}");
    let link = |path, target: Digest| {
        folder.symlink(&format!("../manifests/{target}"), &format!("v2/{path}/links/{tag}"))
    };
    if let [stored] = images {
        for path in paths {
            manifest(folder, path, tag, &stored.manifest)?;
            link(path, stored.image.manifest)?;
        }
        return Ok(vec![index_entry(REFERENCE, &reference, stored)]);
    }
    let entry = |stored: &&Stored| {
        let Image { manifest, config, .. } = &stored.image;
        platforms::entry(
            MANIFEST_TYPE,
            *manifest,
            stored.manifest.len(),
            platforms::platform(&config.os, &config.architecture),
        )
    };
    let index = platforms::index(images.iter().map(entry).collect()).compact().into_bytes();
    let digest = Digest::of(&index);
    folder.put(&blob_path(&digest), &index)?;
    for path in paths {
        folder.put(&format!("v2/{path}/manifests/{digest}"), &index)?;
        folder.sync()?;
        folder.put(&format!("v2/{path}/manifests/{tag}"), &index)?;
        link(path, digest)?;
        // Only an image has that ending.
        folder.remove(&format!("v2/{path}/manifests/{tag}.manifest"))?;
    }
    let whole = Value::object([
        ("mediaType", Value::from(INDEX_TYPE)),
        ("digest", digest.to_string().into()),
        ("size", length(index.len()).into()),
        ("annotations", Value::object([(REFERENCE, reference.as_str().into())])),
    ]);
    Ok(images
        .iter()
        .map(|stored| index_entry(PLATFORM_REFERENCE, &reference, stored))
        .chain([whole])
        .collect())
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
fn index_entry(annotation: &str, reference: &str, stored: &Stored) -> Value {
    let config = &stored.image.config;
    let annotations =
        [("org.opencontainers.image.created", Value::from(CREATED)), (annotation, reference.into())];
    Value::object([
        ("mediaType", Value::from(MANIFEST_TYPE)),
        ("digest", stored.image.manifest.to_string().into()),
        ("size", length(stored.manifest.len()).into()),
        ("annotations", Value::object(annotations)),
        ("platform", platforms::platform(&config.os, &config.architecture)),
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
