//! What a package is: a digest of all that its image can depend on.
//!
//! The digest is the SHA-256 of this text, in which every line ends in a line feed:
//!
//! ```text
//! cairn definition 1
//! package core/zlib
//! platform linux/arm64                     unless it is amd64
//! arg NAME LENGTH                          only if one was given; then VALUE and a
//! VALUE                                    line feed
//! recipe sha256:… Containerfile            its content
//! application stage 2                      only for an application: its target
//! context NAME IMAGE@sha256:…              what a name in it stands for, such as a lock file
//! publisher ADDRESS FINGERPRINT            who must vouch for an image that it pins
//! file 644 sha256:… patches/0001-x.patch   755 if its owner may execute it
//! link sha256:… files/a                    the digest of the target's name
//! dir files/empty                          only directories with nothing in them
//! source sha256:…                          the checksum of every ADD from the network
//! image core/gcc sha256:…                  the manifest of every image it is built from
//! ```
//!
//! `file`, `link` and `dir` are the context without what the ignore file hides, in one
//! list sorted by path. The other lines are sorted too, packages before other images.
//! No address of a source is in it, no path outside the package, and no argument that
//! changes nothing.

use std::collections::BTreeMap;

use crate::digest::Digest;
use crate::plan::{DEBIAN_MIRROR, ImageRef};
use crate::platform::{ARGUMENT, CROSS};
use crate::tree::FileEntry;
use crate::tree::{FileKind, Name, Package, RECIPE};

/// The digest of the definition, given the images of all its dependencies.
///
/// # Panics
///
/// If an image of a dependency is missing.
pub fn definition_digest(package: &Package, dependencies: &BTreeMap<Name, Digest>) -> Digest {
    Digest::of(definition_list(package, dependencies).as_bytes())
}

/// The text that [`definition_digest`] hashes.
pub fn definition_list(package: &Package, dependencies: &BTreeMap<Name, Digest>) -> String {
    let mut lines = vec![format!("cairn definition 1\npackage {}", package.name)];
    lines.extend(package.platform().unless_default().map(|platform| format!("platform {platform}")));
    for (name, value) in package.args.iter() {
        if !matches!(name.as_str(), DEBIAN_MIRROR | "SOURCE_DATE_EPOCH" | ARGUMENT)
            && !name.starts_with(CROSS)
        {
            lines.push(format!("arg {name} {}\n{value}", value.len()));
        }
    }
    if let FileKind::File { digest, .. } = &package.containerfile.kind {
        lines.push(format!("recipe {digest} {RECIPE}"));
    }
    lines.extend_from_slice(&package.settings);
    lines.extend(package.files.iter().map(|FileEntry { path, kind }| match kind {
        FileKind::File { digest, executable } => {
            format!("file {} {digest} {path}", if *executable { 755 } else { 644 })
        }
        FileKind::Link { target } => format!("link {} {path}", Digest::of(target.as_bytes())),
        FileKind::EmptyDir => format!("dir {path}"),
    }));
    lines.extend(package.needs.sources.keys().map(|checksum| format!("source {checksum}")));
    for image in package.needs.images.keys() {
        let manifest = match image {
            ImageRef::Digest { digest, .. } => digest,
            ImageRef::Package(name) => {
                dependencies.get(name).expect("the image of every dependency is given")
            }
        };
        lines.push(format!("image {image} {manifest}"));
    }
    lines.join("\n") + "\n"
}
