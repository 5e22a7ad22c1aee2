//! `signatures/definitions/HEX`: the text that a definition digest is the hash of.
//!
//! It tells what an image was built from when the tree no longer has that definition. It needs no
//! signature, because its name is its hash.

use crate::directory::Evidence;
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use std::collections::BTreeMap;

const MAX_BYTES: usize = 16 << 20;

pub const DIRECTORY: &str = "signatures/definitions";

pub fn path(definition: &Digest) -> String {
    format!("{DIRECTORY}/{}", definition.hex())
}

/// The text, if it is there and has this hash.
pub fn text(evidence: &Evidence, definition: &Digest) -> Option<String> {
    let bytes = evidence.read(&path(definition), MAX_BYTES).ok()?;
    String::from_utf8(bytes).ok().filter(|text| Digest::of(text.as_bytes()) == *definition)
}

/// Why an image without its text is refused.
pub(crate) fn missing(definition: &Digest) -> String {
    format!("its inputs are not known: its team must restore {}", path(definition))
}

/// The package that a definition belongs to, if its text is there.
pub fn package_of(evidence: &Evidence, definition: &Digest) -> Option<Name> {
    text(evidence, definition)?.lines().nth(1)?.strip_prefix("package ")?.parse().ok()
}

/// The packages that the text names, with their images.
pub fn packages(text: &str) -> BTreeMap<Name, Digest> {
    text.lines().filter_map(package).collect()
}

/// The amd64 packages that the text of a definition for another platform names.
pub fn cross_packages(text: &str) -> BTreeMap<Name, Digest> {
    let input = |line: &str| {
        let (name, rest) = line.strip_prefix("image ")?.split_once('@')?;
        Some((cairn_core::platform::cross_package(name)?, rest.split_once(' ')?.1.parse().ok()?))
    };
    text.lines().filter_map(input).collect()
}

/// The inputs whose images differ, if the two texts differ in nothing else.
pub fn only_changed(old: &str, new: &str) -> Option<Vec<Name>> {
    if old.lines().count() != new.lines().count() {
        return None;
    }
    let different = old.lines().zip(new.lines()).filter(|(old, new)| old != new);
    different
        .map(|(old, new)| {
            let (old, new) = (package(old)?.0, package(new)?.0);
            (old == new).then_some(new)
        })
        .collect()
}

fn package(line: &str) -> Option<(Name, Digest)> {
    let (name, image) = line.strip_prefix("image ")?.split_once(' ')?;
    Some((name.parse().ok()?, image.parse().ok()?))
}
