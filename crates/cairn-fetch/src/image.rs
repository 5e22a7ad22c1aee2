//! The blobs of an image, from a published directory or its address.

use crate::fetch;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::image::{self, MAX_DOCUMENT};
use cairn_core::layout;
use cairn_core::report::Report;
use cairn_core::store::Store;
use flate2::read::GzDecoder;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

/// Brings all blobs of an image that the store lacks; gives the bytes that came.
pub fn pull(store: &Store, places: &[String], manifest: &Digest, output: &dyn Report) -> Result<u64> {
    let mut problems = Vec::new();
    for place in places {
        match from(store, place, manifest) {
            Ok(bytes) => return Ok(bytes),
            Err(problem) => {
                output.note(&format!("{place}: {problem}"));
                problems.push(format!("{place}: {problem}"));
            }
        }
    }
    let failure = Failure::failed(format!("{manifest} could not be pulled"));
    Err(problems.into_iter().fold(failure, Failure::cause))
}

fn from(store: &Store, place: &str, manifest: &Digest) -> std::result::Result<u64, String> {
    if !place.contains("://") {
        let image = layout::import(store, Path::new(place), manifest).map_err(|e| e.to_string())?;
        return Ok(image.layers.iter().map(|layer| layer.size).sum());
    }
    let (place, limit) = (place.trim_end_matches('/'), MAX_DOCUMENT as u64);
    let mut bytes = blob(store, place, manifest, limit)?;
    let read = |digest| store.read_blob_small(digest, limit).map_err(|e| e.to_string());
    let document = read(manifest)?;
    let config = image::config_of(&document).map_err(|e| e.to_string())?;
    bytes += blob(store, place, &config, limit)?;
    let image = image::read(&document, &read(&config)?).map_err(|e| e.to_string())?;
    for layer in &image.layers {
        bytes += blob(store, place, &layer.digest, layer.size)?;
    }
    Ok(bytes)
}

/// One blob of at most `limit` bytes, packed on its way. Nothing is kept of wrong bytes.
fn blob(store: &Store, place: &str, digest: &Digest, limit: u64) -> std::result::Result<u64, String> {
    if store.has_blob(digest) {
        return Ok(0);
    }
    let part = store.home().join("tmp").join(format!("pull-{}.gz", digest.hex()));
    let url = format!("{place}/blobs/sha256/{}.gz", digest.hex());
    fetch::unhashed(&url, &part).map_err(|e| format!("{url}: {e}"))?;
    let unpack = || -> io::Result<u64> {
        let packed = File::open(&part)?;
        let bytes = packed.metadata()?.len();
        let mut writer = store.blob_writer().map_err(io::Error::other)?;
        io::copy(&mut GzDecoder::new(packed).take(limit + 1), &mut writer)?;
        writer.commit(Some(*digest)).map_err(io::Error::other)?;
        Ok(bytes)
    };
    let unpacked = unpack();
    // Whole or wrong, it has served its purpose.
    let _ = fs::remove_file(&part);
    unpacked.map_err(|e| format!("{url}: {e}"))
}
