//! Downloads into the store.

use crate::fetch::{AttemptError, Fetcher};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::{Lock, Store};
use std::fs::File;
use std::io;
use std::path::Path;

/// Copies a file into the store, and returns its hash.
pub fn import(store: &Store, file: &Path) -> Result<Digest> {
    let copy = || store.source_writer().map_err(io::Error::other)?.fill(File::open(file)?, None);
    Ok(copy().map_err(doing(format!("copy {} into the store", file.display())))?.digest)
}

/// Stores the file that `download` writes for `location`, and returns its hash.
pub fn import_with(
    store: &Store,
    location: &str,
    download: impl FnOnce(&Path) -> Result<(), AttemptError>,
) -> Result<Digest> {
    let scratch = store.tmp_dir().map_err(doing("use the store"))?;
    let file = scratch.path().join("download");
    download(&file)
        .map_err(|error| Failure::failed(format!("could not download {location}")).because(&error))?;
    import(store, &file)
}

/// The name of the store's lock that is held while a source is downloaded.
pub fn lock_name(checksum: &Digest) -> String {
    format!("source-{}", checksum.hex())
}

/// Opens a source, after downloading it if the store lacks it.
pub fn open(
    store: &Store,
    fetcher: &Fetcher,
    location: &str,
    more: &[&str],
    checksum: &Digest,
) -> Result<File> {
    let _lock = store.lock(&lock_name(checksum), Lock::Exclusive).map_err(doing("use the store"))?;
    if let Ok(file) = store.open_source(checksum) {
        return Ok(file);
    }
    let path = store.source_path(checksum);
    fetcher
        .fetch_also(location, more, checksum, &path, &mut |_| {})
        .map_err(|error| Failure::failed(error.to_string()))?;
    File::open(path).map_err(doing("read the store"))
}
