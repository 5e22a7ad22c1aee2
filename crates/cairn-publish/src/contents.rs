//! What is in an image: its files, and the SBOMs among them.

use crate::directory::Error;
use cairn_core::digest::Digest;
use cairn_core::image::Image;
use cairn_core::tar::{Entry, Kind, Reader, Strictness};
use cairn_core::text::redact;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufReader, Read};
use std::path::PathBuf;

/// Where packages keep what they say of themselves: `NAME.spdx.json`.
pub const SBOMS: &str = "var/lib/db/sbom/";
/// Most have a few kilobytes.
const MAX_SBOM: u64 = 16 << 20;

/// What a container would see of an image.
pub struct Contents {
    /// Without the directories.
    pub files: Vec<Entry>,
    /// Without the passwords of any URL.
    pub sboms: Vec<String>,
}

/// Reads all layers, each from its `path`. Of several that have a file, the topmost counts.
pub fn read(image: &Image, path: impl Fn(&Digest) -> PathBuf) -> Result<Contents, Error> {
    let mut files: BTreeMap<Vec<u8>, (Entry, Option<String>)> = BTreeMap::new();
    for layer in image.layers.iter().map(|layer| layer.digest) {
        let file = File::open(path(&layer)).map_err(|_| Error::Lost(layer))?;
        let mut reader = Reader::new(BufReader::with_capacity(1 << 20, file), Strictness::Layer);
        while let Some(entry) = reader.next_entry().map_err(|source| Error::Layer { layer, source })? {
            if matches!(entry.kind, Kind::Whiteout | Kind::Opaque) {
                let inside = [&entry.path[..], b"/"].concat();
                files.retain(|name, _| {
                    !(name.starts_with(&inside) || entry.kind == Kind::Whiteout && *name == entry.path)
                });
            } else if entry.path.starts_with(SBOMS.as_bytes()) && (1..=MAX_SBOM).contains(&entry.size()) {
                let mut bytes = Vec::new();
                reader.read_to_end(&mut bytes).map_err(Error::Read)?;
                files.insert(entry.path.clone(), (entry, Some(redact(&String::from_utf8_lossy(&bytes)))));
            } else if entry.kind != Kind::Dir {
                files.insert(entry.path.clone(), (entry, None));
            }
        }
    }
    let (files, sboms): (_, Vec<_>) = files.into_values().unzip();
    Ok(Contents { files, sboms: sboms.into_iter().flatten().collect() })
}
