//! `signatures/definitions/HEX`: the text that a definition digest is the hash of.
//!
//! It tells what an image was built from when the tree no longer has that definition. It needs no
//! signature, because its name is its hash.

use crate::prelude::*;

pub const DIRECTORY: &str = "signatures/definitions";

pub fn path(definition: &Digest) -> String {
    format!("{DIRECTORY}/{}", definition.hex())
}

/// The package that a definition belongs to.
pub fn package_of(text: &str) -> Option<Name> {
    text.lines().nth(1)?.strip_prefix("package ")?.parse().ok()
}

/// The packages that the text names, with their images.
pub fn packages(text: &str) -> BTreeMap<Name, Digest> {
    text.lines().filter_map(package).collect()
}

/// The amd64 packages that the text of a definition for another platform names.
pub fn cross_packages(text: &str) -> BTreeMap<Name, Digest> {
    let input = |line: &str| {
        let (name, rest) = line.strip_prefix("image ")?.split_once('@')?;
        Some((cairn_format::platform::cross_package(name)?, rest.split_once(' ')?.1.parse().ok()?))
    };
    text.lines().filter_map(input).collect()
}

/// The package and image in a line of the text.
pub fn package(line: &str) -> Option<(Name, Digest)> {
    let (name, image) = line.strip_prefix("image ")?.split_once(' ')?;
    Some((name.parse().ok()?, image.parse().ok()?))
}
