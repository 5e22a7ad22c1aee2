//! Images where a registry's clients ask for them. `path` is `PREFIX/GROUP/NAME`.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cairn_core::digest::Digest;
use cairn_core::image::{CREATED, MANIFEST_TYPE};
use cairn_core::index::{Descriptor, INDEX_TYPE, Index, PLATFORM_REFERENCE, REFERENCE};
use cairn_core::tree::Name;
use cairn_trust::index::of_manifests;
use serde_json::json;
use std::collections::BTreeSet;

use crate::blobs::Stored;
use crate::directory::{Directory, Error, blob_path};
use crate::platforms;

/// Makes the blobs of an image those of a repository, with their compressed copies.
pub fn attach(directory: &Directory, path: &str, stored: &Stored) -> Result<(), Error> {
    for digest in &stored.blobs {
        for ending in ["", ".gz"] {
            directory.link(&(blob_path(digest) + ending), &format!("v2/{path}/blobs/{digest}{ending}"))?;
        }
    }
    Ok(())
}

/// A web server can tell the media type by the ending. An object store needs the name that clients ask for.
pub fn manifest(directory: &Directory, path: &str, reference: &str, bytes: &[u8]) -> Result<(), Error> {
    let file = format!("v2/{path}/manifests/{reference}");
    directory.put(&format!("{file}.manifest"), bytes)?;
    directory.link(&format!("{file}.manifest"), &file)
}

/// Points a tag at an image, or at an index of one for each platform. Returns the entries for `index.json`.
pub fn tag(
    directory: &Directory,
    name: &Name,
    paths: &BTreeSet<String>,
    tag: &str,
    images: &[&Stored],
) -> Result<Vec<Descriptor>, Error> {
    let reference = format!("{name}:{tag}");
    let link = |path, target: Digest| {
        directory.symlink(&format!("../manifests/{target}"), &format!("v2/{path}/links/{tag}"))
    };
    if let [stored] = images {
        for path in paths {
            manifest(directory, path, tag, &stored.manifest)?;
            link(path, stored.image.manifest)?;
        }
        return Ok(vec![index_entry(REFERENCE, &reference, stored)]);
    }
    let index = index_of(images);
    let digest = Digest::of(&index);
    directory.put(&blob_path(&digest), &index)?;
    for path in paths {
        directory.put(&format!("v2/{path}/manifests/{digest}"), &index)?;
        directory.sync()?;
        directory.put(&format!("v2/{path}/manifests/{tag}"), &index)?;
        link(path, digest)?;
        // Only an image has that ending.
        directory.remove(&format!("v2/{path}/manifests/{tag}.manifest"))?;
    }
    let whole = Descriptor::of(INDEX_TYPE, &index).with_annotations(&[(REFERENCE, &reference)]);
    Ok(images
        .iter()
        .map(|stored| index_entry(PLATFORM_REFERENCE, &reference, stored))
        .chain([whole])
        .collect())
}

/// The index of one image for each platform.
pub fn index_of(images: &[&Stored]) -> Vec<u8> {
    let platform = |stored: &Stored| stored.image.config.architecture.parse().unwrap_or_default();
    of_manifests(images.iter().map(|stored| (platform(stored), &stored.manifest)))
}

pub fn tag_list(directory: &Directory, path: &str, tags: Vec<&String>) -> Result<(), Error> {
    directory.put(&format!("v2/{path}/tags/list"), json!({"name": path, "tags": tags}).to_string())
}

/// Replaces the answer to "who signed this?", in which each vote is a binary OpenPGP message. Gives whether it changed.
pub fn votes(directory: &Directory, path: &str, image: &Digest, votes: &[Vec<u8>]) -> Result<bool, Error> {
    let entries = votes.iter().zip(1..).map(|(vote, number)| {
        json!({"schemaVersion": 2, "name": format!("{image}@{number:032x}"), "type": "atomic", "content": BASE64_STANDARD.encode(vote)})
    });
    let (file, answer) = (
        format!("extensions/v2/{path}/signatures/{image}"),
        json!({"signatures": Vec::from_iter(entries)}).to_string(),
    );
    let is_new = !directory.holds(&file, answer.as_bytes());
    directory.put(&file, answer).map(|()| is_new)
}

/// What `index.json` says of one tag.
fn index_entry(annotation: &str, reference: &str, stored: &Stored) -> Descriptor {
    Descriptor::of(MANIFEST_TYPE, &stored.manifest)
        .with_annotations(&[("org.opencontainers.image.created", CREATED), (annotation, reference)])
        .with("platform", platforms::platform(&stored.image.config.os, &stored.image.config.architecture))
}

/// Writes an OCI index.
pub fn index(directory: &Directory, file: &str, manifests: Vec<Descriptor>) -> Result<(), Error> {
    directory.put(file, Index { manifests }.into_json().compact())
}

/// The files that make the directory a layout and a registry.
pub fn top(directory: &Directory, entries: Vec<Descriptor>) -> Result<(), Error> {
    directory.put("oci-layout", br#"{"imageLayoutVersion":"1.0.0"}"#)?;
    directory.put("v2/index.json", b"{}")?;
    index(directory, "v2/no-referrers.json", Vec::new())?;
    index(directory, "index.json", entries)
}
