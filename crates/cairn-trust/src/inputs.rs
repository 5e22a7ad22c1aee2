//! `signatures/definitions/HEX`: the text that a definition digest is the hash of.
//!
//! It tells what an image was built from when the tree no longer has that definition. It needs no
//! signature, because its name is its hash.

use crate::folder;
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

const MAX_BYTES: usize = 16 << 20;

pub fn path(tree: &Path, definition: &Digest) -> PathBuf {
    tree.join("signatures/definitions").join(definition.hex())
}

/// The text, if it is there and has this hash.
pub fn text(tree: &Path, definition: &Digest) -> Option<String> {
    let bytes = folder::read(&path(tree, definition), MAX_BYTES).ok()?;
    String::from_utf8(bytes).ok().filter(|text| Digest::of(text.as_bytes()) == *definition)
}

/// The packages that the text names, with their images.
pub fn packages(text: &str) -> BTreeMap<Name, Digest> {
    let package = |line: &str| {
        let (name, image) = line.strip_prefix("image ")?.split_once(' ')?;
        Some((name.parse().ok()?, image.parse().ok()?))
    };
    text.lines().filter_map(package).collect()
}
