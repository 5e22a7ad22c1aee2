//! What is in an image: its files, and the SBOMs among them.

use cairn_core::digest::Digest;
use cairn_core::image::Image;
use cairn_core::tar::{Kind, ReadError, Reader, Strictness};
use std::collections::BTreeMap;
use std::io::{BufReader, Read};

use crate::directory::Error;

/// Where packages keep what they say of themselves: `NAME.spdx.json`.
const SBOMS: &[u8] = b"var/lib/db/sbom/";
/// One is about a kilobyte.
const MAX_SBOM: u64 = 1 << 20;

/// What a container would see of an image.
#[derive(Debug, Default)]
pub struct Contents {
    pub files: Vec<File>,
    pub sboms: Vec<Vec<u8>>,
}

/// A file of the image. Directories are left out.
#[derive(Debug)]
pub struct File {
    pub path: String,
    pub size: u64,
    pub mode: u32,
    /// Where a link leads.
    pub link: Option<String>,
}

/// Reads all layers: of several, the topmost that has a path counts.
pub fn read(
    image: &Image,
    open: impl Fn(&Digest) -> Result<std::fs::File, Error>,
) -> Result<Contents, Error> {
    let mut files: BTreeMap<Vec<u8>, (File, Option<Vec<u8>>)> = BTreeMap::new();
    for layer in &image.layers {
        let damaged = |source: ReadError| Error::Layer { layer: layer.digest, source };
        let layer = BufReader::with_capacity(1 << 20, open(&layer.digest)?);
        let mut reader = Reader::new(layer, Strictness::Layer);
        while let Some(entry) = reader.next_entry().map_err(damaged)? {
            let link = match &entry.kind {
                Kind::Whiteout | Kind::Opaque => {
                    hide(&mut files, &entry.path, entry.kind == Kind::Whiteout);
                    continue;
                }
                Kind::Dir => continue,
                Kind::Symlink { target } => Some(text(target)),
                Kind::Hardlink { target } => Some(format!("/{}", text(target))),
                _ => None,
            };
            let mut sbom = None;
            if entry.path.starts_with(SBOMS) && (1..=MAX_SBOM).contains(&entry.size()) {
                let mut bytes = Vec::new();
                reader.by_ref().read_to_end(&mut bytes).map_err(Error::Read)?;
                sbom = Some(bytes);
            }
            let file = File { path: text(&entry.path), size: entry.size(), mode: entry.mode, link };
            files.insert(entry.path, (file, sbom));
        }
    }
    let mut contents = Contents::default();
    for (file, sbom) in files.into_values() {
        contents.files.push(file);
        contents.sboms.extend(sbom);
    }
    Ok(contents)
}

/// Forgets what lies in `path`, and `path` itself if `whole`.
fn hide<T>(files: &mut BTreeMap<Vec<u8>, T>, path: &[u8], whole: bool) {
    let inside = [path, b"/"].concat();
    files.retain(|name, _| !(name.starts_with(&inside) || whole && name == path));
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
