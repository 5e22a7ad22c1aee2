//! Downloading a publisher's bundle of roots, signatures and snapshots. `cairn-trust` judges it.

use super::registry::{PREFIX, RegistryClient};
use crate::fetch::{self, AttemptError};
use cairn_core::digest::Digest;
use cairn_core::index::Descriptor;
use cairn_core::json::Value;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::url::is_url;
use flate2::read::GzDecoder;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

/// The largest bundle, compressed or not.
pub const MAX_BYTES: u64 = 512 << 20;

/// The bundle, from a published directory, its URL, or the URL of a registry that `cairn push` wrote to.
/// `cached` is not downloaded again if a site still has it.
pub fn download(
    store: &Store,
    place: &str,
    cached: Option<Vec<u8>>,
    output: &dyn Report,
) -> Result<Vec<u8>, String> {
    if !is_url(place) {
        return decompress(&Path::new(place).join("evidence.gz"));
    }
    let directory = store.tmp_dir().map_err(|error| error.to_string())?;
    let (sum, file) = (directory.path().join("sum"), directory.path().join("evidence.gz"));
    if let Some(cached) = cached {
        match fetch::limited(&format!("{place}/evidence.sha256"), &sum, 100, &mut |_| {}) {
            Ok(()) if fs::read_to_string(&sum).is_ok_and(|sum| sum.trim() == Digest::of(&cached).hex()) => {
                return Ok(cached);
            }
            Err(error @ (AttemptError::Network(_) | AttemptError::Silent(_))) => {
                return Err(error.to_string());
            }
            _ => {}
        }
    }
    let from_site = match super::download(&format!("{place}/evidence.gz"), &file, MAX_BYTES, output) {
        Ok(()) => decompress(&file),
        Err(error @ AttemptError::Status { .. }) => Err(format!("evidence.gz: {error}")),
        Err(error) => return Err(error.to_string()),
    };
    from_site
        .or_else(|why| from_registry(store, place).map_err(|other| format!("{why}; as a registry: {other}")))
}

fn from_registry(store: &Store, url: &str) -> Result<Vec<u8>, String> {
    let place = format!("{PREFIX}{url}/cairn-evidence");
    let repository = RegistryClient::at(&place).ok_or("use skopeo login")?;
    let manifest = repository.manifest("latest")?;
    let layer = only_layer(&manifest).ok_or("cairn-evidence is not what cairn push writes")?;
    let copy = repository.copy(store, &Digest::of(&manifest))?;
    decompress(&copy.path().join("blobs/sha256").join(layer.hex()))
}

/// The layer that holds the bundle, if the manifest is one that `cairn push` writes.
pub fn only_layer(manifest: &[u8]) -> Option<Digest> {
    let manifest = Value::parse(manifest).ok()?;
    let [layer] = manifest.get("layers")?.as_array()? else { return None };
    let layer = Descriptor::read(layer);
    if layer.size()? <= MAX_BYTES { layer.digest() } else { None }
}

/// The bundle in a file such as `evidence.gz`.
pub fn decompress(path: &Path) -> Result<Vec<u8>, String> {
    if !path.is_file() {
        return Err("it has no file evidence.gz".to_owned());
    }
    let mut bytes = Vec::new();
    let read =
        File::open(path).and_then(|file| GzDecoder::new(file).take(MAX_BYTES + 1).read_to_end(&mut bytes));
    match read.map_err(|error| format!("evidence.gz: {error}"))? as u64 {
        ..=MAX_BYTES => Ok(bytes),
        _ => Err(format!("evidence.gz holds more than {MAX_BYTES} bytes")),
    }
}
