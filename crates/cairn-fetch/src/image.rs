//! The blobs of an image, from a published directory, its address, or a registry.

pub mod evidence;
pub mod registry;

use crate::fetch::{self, AttemptError, Progress};
use crate::skopeo;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::image::MAX_DOCUMENT;
use cairn_core::layout;
use cairn_core::report::Report;
use cairn_core::store::{Lock, Store};
use cairn_core::url::is_url;
use flate2::read::GzDecoder;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;
use std::time::{Duration, Instant};

/// Brings all blobs of an image that the store lacks; gives the bytes that came.
pub fn pull(store: &Store, places: &[String], manifest: &Digest, output: &dyn Report) -> Result<u64> {
    let mut problems = Vec::new();
    for place in places {
        match from(store, place, manifest, output) {
            Ok(bytes) => return Ok(bytes),
            Err(problem) => {
                // One address is tried as a site and under several names, so most places lack the image.
                if !is_absent(&problem, manifest) {
                    output.note(&format!("{place}: {problem}"));
                }
                problems.push(format!("{place}: {problem}"));
            }
        }
    }
    let failure = Failure::failed(format!("{manifest} could not be pulled"));
    Err(problems.into_iter().fold(failure, Failure::cause))
}

/// Whether a place's `problem` is only that it does not have the image.
fn is_absent(problem: &str, manifest: &Digest) -> bool {
    skopeo::is_absent(problem) || problem.contains(&format!("{}.gz: 404", manifest.hex()))
}

/// A small file of a published directory, or of its address.
pub fn document(store: &Store, place: &str, path: &str) -> Result<Vec<u8>, String> {
    let (location, limit) = (format!("{}/{path}", place.trim_end_matches('/')), 4 * MAX_DOCUMENT as u64);
    let directory = store.tmp_dir().map_err(|e| e.to_string())?;
    let file = if is_url(place) { directory.path().join("document") } else { location.clone().into() };
    if is_url(place) {
        fetch::limited(&location, &file, limit, &mut |_| {}).map_err(|e| format!("{path}: {e}"))?;
    }
    if !file.metadata().is_ok_and(|meta| meta.is_file() && meta.len() <= limit) {
        return Err(format!("it has no file {path}"));
    }
    fs::read(file).map_err(|e| format!("{path}: {e}"))
}

/// The same as [`pull`] from a single place.
pub fn from(store: &Store, place: &str, manifest: &Digest, output: &dyn Report) -> Result<u64, String> {
    let copy =
        registry::RegistryClient::at(place).map(|repository| repository.copy(store, manifest)).transpose()?;
    if copy.is_some() || !is_url(place) {
        let directory = copy.as_ref().map_or(Path::new(place), |copy| copy.path());
        let image = layout::import(store, directory, manifest).map_err(|e| e.to_string())?;
        return Ok(image.layers.iter().map(|layer| layer.size).sum());
    }
    let mut bytes = 0;
    let bring = |digest: &Digest, limit| {
        blob(store, place.trim_end_matches('/'), digest, limit, output).map(|more| bytes += more)
    };
    layout::import_with(store, manifest, bring).map_err(|e| e.to_string())?;
    Ok(bytes)
}

/// One blob of at most `limit` bytes, unless the store has it undamaged. Wrong bytes are never kept.
fn blob(
    store: &Store,
    place: &str,
    digest: &Digest,
    limit: u64,
    output: &dyn Report,
) -> Result<u64, Box<dyn std::error::Error>> {
    // One process downloads a blob; another that wants it waits and finds it.
    let _lock = store.lock(&format!("pull-{}", digest.hex()), Lock::Exclusive)?;
    if store.has_blob(digest) && store.open_blob(digest).is_ok() {
        return Ok(0);
    }
    let url = format!("{place}/blobs/sha256/{}.gz", digest.hex());
    // Mirrors may compress differently, so a download resumes only from the same address.
    let part = store.home().join("tmp").join(format!("pull-{}.gz", Digest::of(url.as_bytes()).hex()));
    loop {
        let resumed = part.exists();
        download(&url, &part, limit, output).map_err(|e| format!("{url}: {e}"))?;
        let stored = decompress(store, &part, digest, limit);
        fs::remove_file(&part).map_err(|e| format!("{}: {e}", part.display()))?;
        // The file may have changed on the server since the first part came.
        if stored.is_ok() || !resumed {
            return Ok(stored.map_err(|e| format!("{url}: {e}"))?);
        }
    }
}

fn download(url: &str, part: &Path, limit: u64, output: &dyn Report) -> Result<(), AttemptError> {
    let mut last = (Instant::now(), part.metadata().map_or(0, |meta| meta.len()));
    let mut progress = |Progress { bytes, total }: Progress| {
        let elapsed = last.0.elapsed();
        if let Some(total) = total.filter(|_| elapsed > Duration::from_secs(5)) {
            let left =
                total.saturating_sub(bytes) / (bytes.saturating_sub(last.1) / elapsed.as_secs()).max(1);
            output.note(&format!("{} of {} MiB of a layer, about {left} s left", bytes >> 20, total >> 20));
            last = (Instant::now(), bytes);
        }
    };
    // gzip makes incompressible data longer.
    let limit = limit.saturating_add(limit / 8 + 1024);
    fetch::limited(url, part, limit, &mut progress).inspect_err(|error| {
        if matches!(error, AttemptError::TooLarge(_)) {
            // `gc` removes it otherwise.
            let _ = fs::remove_file(part);
        }
    })
}

/// Returns the compressed size.
fn decompress(store: &Store, part: &Path, digest: &Digest, limit: u64) -> io::Result<u64> {
    let compressed = File::open(part)?;
    let bytes = compressed.metadata()?.len();
    store
        .blob_writer()
        .map_err(io::Error::other)?
        .fill(GzDecoder::new(compressed).take(limit + 1), Some(*digest))?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broken_mirror_is_reported_but_not_one_that_lacks_the_image() {
        let (manifest, layer) = (Digest::of(b"manifest"), Digest::of(b"layer"));
        let answer =
            |blob: &Digest, status| format!("https://a.example/blobs/sha256/{}.gz: {status}", blob.hex());
        assert!(is_absent(&answer(&manifest, "404 Not Found"), &manifest));
        assert!(is_absent("reading manifest sha256:0 in a.example/b: manifest unknown", &manifest));
        assert!(!is_absent(&answer(&manifest, "503 Service Unavailable"), &manifest));
        assert!(!is_absent(&answer(&layer, "404 Not Found"), &manifest));
    }
}
