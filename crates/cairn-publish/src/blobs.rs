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
    /// Hashes all blobs among the directory's `files` on every CPU, so that only damaged ones are read again.
    pub fn check_all(&mut self, files: &BTreeSet<String>) {
        let packed = files.iter().filter_map(|file| file.strip_prefix("blobs/sha256/")?.strip_suffix(".gz"));
        let digests = Vec::from_iter(packed.filter_map(|hex| Digest::from_hex(hex).ok()));
        let root = self.directory.path("");
        let whole = parallel::map(&digests, parallel::cpus(), |digest| {
            let open = |ending| File::open(root.join(blob_path(digest) + ending));
            (has_hash(open(""), digest) && has_hash(open(".gz").map(GzDecoder::new), digest))
                .then_some(*digest)
        });
        self.checked.extend(whole.into_iter().flatten());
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
                self.blob(&layer.digest)?;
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
        self.announce_repair(&path);
        self.directory.write(&path, |file| copy(source, file, hash))?;
        Ok(true)
    }

    fn document(&mut self, digest: &Digest) -> Result<Vec<u8>, Error> {
        self.blob(digest)?;
        fs::read(self.directory.path(&blob_path(digest))).map_err(Error::Read)
    }

    /// A blob and its compressed copy. Either one, or the store, restores the other.
    fn blob(&mut self, digest: &Digest) -> Result<(), Error> {
        if self.checked.contains(digest) {
            return Ok(());
        }
        let (plain, packed) = (blob_path(digest), blob_path(digest) + ".gz");
        let directory = self.directory;
        let unpacked = || File::open(directory.path(&packed)).map(GzDecoder::new);
        let packed_is_whole = has_hash(unpacked(), digest);
        if !has_hash(File::open(directory.path(&plain)), digest) {
            let source: Box<dyn Read> = match self.store.open_blob(digest) {
                Ok(blob) => Box::new(blob),
                Err(_) if packed_is_whole => Box::new(unpacked().map_err(Error::Read)?),
                Err(_) => return Err(Error::Lost(*digest)),
            };
            self.announce_repair(&plain);
            directory.write(&plain, |file| copy(source, file, digest))?;
        }
        if !packed_is_whole {
            self.announce_repair(&packed);
            directory.write(&packed, |file| {
                let mut encoder = GzEncoder::new(file, Compression::best());
                copy(File::open(directory.path(&plain))?, &mut encoder, digest)?;
                encoder.finish().map(drop)
            })?;
        }
        self.checked.insert(*digest);
        Ok(())
    }

    fn announce_repair(&self, path: &str) {
        if self.directory.path(path).exists() {
            self.report.note(&format!("Repairing {path}"));
        }
    }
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
