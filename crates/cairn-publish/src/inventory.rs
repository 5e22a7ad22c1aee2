//! What a published directory holds. It is read from the files that clients read, and each fact
//! stands in more than one of them, so a damaged file loses nothing.

use crate::directory::{Directory, blob_path};
use cairn_core::digest::Digest;
use cairn_core::index::{Index, TaggedImage};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use itertools::Itertools;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// All that is published of one package.
#[derive(Debug, Default)]
pub struct Holdings {
    /// Its paths below `v2/`: one for each `--repository` that it was published with.
    pub paths: BTreeSet<String>,
    pub images: BTreeSet<Digest>,
    pub tags: BTreeMap<String, BTreeMap<Platform, Digest>>,
}

impl Holdings {
    pub fn set(&mut self, tag: String, platform: Platform, image: Digest) {
        self.tags.entry(tag).or_default().insert(platform, image);
    }

    /// The image that the package's page is about: amd64's, if there is one.
    pub fn latest(&self) -> Option<Digest> {
        self.tags.get("latest")?.values().next().copied()
    }

    pub fn tags_of(&self, image: &Digest) -> Vec<String> {
        self.tags
            .iter()
            .filter(|(_, images)| images.values().contains(image))
            .map(|(tag, _)| tag.clone())
            .collect()
    }
}

pub type Inventory = BTreeMap<Name, Holdings>;

/// `files` are all files of the directory. Of several paths, the tags of the one with `prefix` count.
pub fn read(directory: &Directory, files: &BTreeSet<String>, prefix: &str) -> Inventory {
    let mut inventory = Inventory::new();
    let index = Index::parse(&fs::read(directory.path("index.json")).unwrap_or_default()).unwrap_or_default();
    let mut platforms = BTreeMap::new();
    for TaggedImage { name, tag, platform, image } in index.tagged() {
        let holdings = inventory.entry(name).or_default();
        holdings.images.insert(image);
        holdings.set(layout::tag(&tag), platform, image);
        platforms.insert(image, platform);
    }
    let mut tags = Vec::new();
    for file in files {
        if let Some((name, path, image)) = split(file, "extensions/v2/", "/signatures") {
            let holdings = inventory.entry(name).or_default();
            holdings.paths.insert(path.to_owned());
            holdings.images.extend(image.parse::<Digest>().ok());
        } else if let Some((name, path, reference)) = split(file, "v2/", "/manifests") {
            let reference = reference.strip_suffix(".manifest").unwrap_or(reference);
            let bytes = fs::read(directory.path(file)).unwrap_or_default();
            let (image, holdings) = (Digest::of(&bytes), inventory.entry(name.clone()).or_default());
            holdings.paths.insert(path.to_owned());
            if layout::tag(reference) == reference {
                let single = || {
                    let platform = platforms.get(&image).copied().or_else(|| platform_of(directory, &bytes));
                    vec![(platform.unwrap_or_default(), image)]
                };
                for entry in Index::parse(&bytes).and_then(|index| index.images()).unwrap_or_else(single) {
                    tags.push((path == format!("{prefix}{name}"), name.clone(), reference, entry));
                }
            } else if reference == image.to_string() && is_image(&bytes) {
                holdings.images.insert(image);
            }
        }
    }
    // `TAG.manifest` is written first and read last, so it decides after an interrupted run.
    tags.sort_by_key(|(is_ours, ..)| *is_ours);
    for (_, name, tag, (platform, image)) in tags {
        let holdings = inventory.entry(name).or_default();
        if holdings.images.contains(&image) {
            holdings.set(tag.to_owned(), platform, image);
        }
    }
    inventory
}

/// Beside images, `manifests/` holds indexes, and documents about a subject.
fn is_image(document: &[u8]) -> bool {
    Value::parse(document)
        .is_ok_and(|value| value.get("subject").is_none() && matches!(Index::of(&value), Ok(None)))
}

fn platform_of(directory: &Directory, manifest: &[u8]) -> Option<Platform> {
    let config = cairn_core::image::config_of(manifest).ok()?;
    directory.json(&blob_path(&config))?["architecture"].as_str()?.parse().ok()
}

/// The package, PATH and LAST of `{top}PATH{kind}/LAST`.
fn split<'a>(file: &'a str, top: &str, kind: &str) -> Option<(Name, &'a str, &'a str)> {
    let (directory, last) = file.strip_prefix(top)?.rsplit_once('/')?;
    let path = directory.strip_suffix(kind)?;
    let start = path.rmatch_indices('/').nth(1).map_or(0, |(at, _)| at + 1);
    Some((path[start..].parse().ok()?, path, last))
}
