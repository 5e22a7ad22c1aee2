//! `--build-context NAME=DIRECTORY`: files from outside the context, as an image.

use std::fs::File;
use std::io;
use std::path::Path;

use cairn_build::drivers::normal::Builder;
use cairn_build::pinned;
use cairn_build::steps::Key;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::image::{Config, Layer};
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tar::Kind;
use cairn_core::tree::application::named_context;
use cairn_core::tree::{FileKind, StatCache};

use super::Attempt;

/// Brings the files into the store, and returns the pin that stands for them.
pub fn import_directory(store: &Store, platform: Platform, dir: &Path, cache: &StatCache) -> Result<Digest> {
    let import = || -> Attempt<Digest> {
        let layer = pack(store, dir, cache)?;
        // The pin comes from the bytes that were packed, so a file that changes meanwhile cannot falsify it.
        let pin = Key::of("directory as a context 1", &layer.digest);
        pinned::save(store, &pin, platform, &Config::scratch(platform.architecture()), &[layer], &[])?;
        Ok(pin)
    };
    import()
        .map_err(|why| Failure::failed(format!("cannot read the context {}", dir.display())).because(&*why))
}

/// Owners and modes are those of the main context's files.
fn pack(store: &Store, dir: &Path, cache: &StatCache) -> Attempt<Layer> {
    let mut layer = Builder::new(store)?;
    for entry in named_context(dir, cache)? {
        match entry.kind {
            FileKind::File { executable, .. } => {
                let file = File::open(dir.join(&entry.path))?;
                let kind = Kind::File { size: file.metadata()?.len() };
                layer.add_own(entry.path, kind, if executable { 0o755 } else { 0o644 }, file)?;
            }
            FileKind::Link { target } => {
                layer.add_own(entry.path, Kind::Symlink { target: target.into() }, 0o777, io::empty())?;
            }
            FileKind::EmptyDir => layer.add_own(entry.path, Kind::Dir, 0o755, io::empty())?,
        }
    }
    Ok(layer.finish_layer()?)
}
