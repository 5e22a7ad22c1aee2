//! Files named by their hash: copied from the store, checked, and repaired.

use crate::directory::{Directory, Error, blob_path, source_path};
use cairn_core::digest::{self, Digest};
use cairn_core::image::{self, Image};
use cairn_core::parallel;
use cairn_core::report::Report;
use cairn_core::store::Store;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use itertools::Itertools;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::PathBuf;

/// Keeps `blobs/` and `sources/` whole.
pub struct Blobs<'a> {
    pub directory: &'a Directory,
    pub store: &'a Store,
    pub report: &'a dyn Report,
    /// Without them, layers are read in the store, and never written.
    pub has_layers: bool,
    /// Blobs that this run has hashed.
    pub checked: BTreeSet<Digest>,
}

/// An image that is in the directory.
pub struct Stored {
    pub image: Image,
    pub manifest: Vec<u8>,
    /// Those that are in the directory.
    pub blobs: Vec<Digest>,
    /// The bytes of its layers, and how many of them travel.
    pub size: u64,
    pub packed: u64,
}

impl Blobs<'_> {
    /// Makes these blobs whole, on every CPU. Returns the first failure, after the others have been done.
    pub fn provide(&mut self, digests: impl IntoIterator<Item = Digest>) -> Result<(), Error> {
        let digests =
            digests.into_iter().filter(|digest| !self.checked.contains(digest)).unique().collect_vec();
        let (directory, store) = (self.directory, self.store);
        let results =
            parallel::map(&digests, parallel::cpus(), |digest| make_whole(directory, store, digest));
        let mut outcome = Ok(());
        for (digest, result) in digests.into_iter().zip(results) {
            outcome = outcome.and(result.map(|repaired| {
                self.announce(repaired);
                self.checked.insert(digest);
            }));
        }
        outcome
    }

    /// Makes an image whole. Unless `thorough`, a layer of the right size is not hashed.
    pub fn image(&mut self, digest: &Digest, thorough: bool) -> Result<Stored, Error> {
        let manifest = self.document(digest)?;
        let image = image::read(&manifest, &self.document(&image::config_of(&manifest)?)?)?;
        let (mut blobs, size) =
            (vec![image.config_digest, image.manifest], image.layers.iter().map(|layer| layer.size).sum());
        // `cairn push` does not compress.
        let mut packed = if self.has_layers { 0 } else { size };
        let (directory, layers) = (self.directory, if self.has_layers { &image.layers[..] } else { &[] });
        for layer in layers {
            let length = |ending| {
                fs::metadata(directory.path(&(blob_path(&layer.digest) + ending)))
                    .map_or(0, |meta| meta.len())
            };
            if thorough || length("") != layer.size || length(".gz") == 0 {
                self.provide([layer.digest])?;
            }
            packed += length(".gz");
            blobs.push(layer.digest);
        }
        Ok(Stored { image, manifest, blobs, size, packed })
    }

    /// Where a layer is, of an image that [`Blobs::image`] has returned.
    pub fn layer(&self, digest: &Digest) -> PathBuf {
        if self.has_layers { self.directory.path(&blob_path(digest)) } else { self.store.blob_path(digest) }
    }

    /// Puts a source into `sources/`, if the store has it; gives whether it is there.
    pub fn source(&self, hash: &Digest) -> Result<bool, Error> {
        let path = source_path(hash);
        if has_hash(File::open(self.directory.path(&path)), hash) {
            return Ok(true);
        }
        let Ok(source) = self.store.open_source(hash) else { return Ok(false) };
        let damaged = existing(self.directory, &path);
        self.directory.write(&path, |file| copy(source, file, hash))?;
        self.announce(damaged);
        Ok(true)
    }

    fn document(&mut self, digest: &Digest) -> Result<Vec<u8>, Error> {
        self.provide([*digest])?;
        fs::read(self.directory.path(&blob_path(digest))).map_err(Error::Read)
    }

    fn announce(&self, repaired: impl IntoIterator<Item = String>) {
        repaired.into_iter().for_each(|path| self.report.note(&format!("Repaired {path}")));
    }
}

/// The blobs among a directory's files.
pub fn listed(files: &BTreeSet<String>) -> impl Iterator<Item = Digest> {
    let packed = files.iter().filter_map(|file| file.strip_prefix("blobs/sha256/")?.strip_suffix(".gz"));
    packed.filter_map(|hex| Digest::from_hex(hex).ok())
}

/// A blob and its compressed copy. Either one, or the store, restores the other. Returns the damaged files.
fn make_whole(directory: &Directory, store: &Store, digest: &Digest) -> Result<Vec<String>, Error> {
    let (plain, packed) = (blob_path(digest), blob_path(digest) + ".gz");
    let unpacked = || File::open(directory.path(&packed)).map(GzDecoder::new);
    let packed_is_whole = has_hash(unpacked(), digest);
    let mut repaired = Vec::new();
    if !has_hash(File::open(directory.path(&plain)), digest) {
        let source: Box<dyn Read> = match store.open_blob(digest) {
            Ok(blob) => Box::new(blob),
            Err(_) if packed_is_whole => Box::new(unpacked().map_err(Error::Read)?),
            Err(_) => return Err(Error::Lost(*digest)),
        };
        repaired.extend(existing(directory, &plain));
        directory.write(&plain, |file| copy(source, file, digest))?;
    }
    if !packed_is_whole {
        repaired.extend(existing(directory, &packed));
        directory.write(&packed, |file| {
            let mut encoder = GzEncoder::new(file, Compression::best());
            copy(File::open(directory.path(&plain))?, &mut encoder, digest)?;
            encoder.finish().map(drop)
        })?;
    }
    Ok(repaired)
}

fn existing(directory: &Directory, path: &str) -> Option<String> {
    directory.path(path).exists().then(|| path.to_owned())
}

fn has_hash(source: io::Result<impl Read>, expected: &Digest) -> bool {
    source.and_then(|source| copy(source, io::sink(), expected)).is_ok()
}

fn copy(from: impl Read, to: impl Write, expected: &Digest) -> io::Result<()> {
    match digest::copy(from, to)? {
        (got, _) if got == *expected => Ok(()),
        (got, _) => Err(io::Error::other(format!("expected {expected}, got {got}"))),
    }
}
