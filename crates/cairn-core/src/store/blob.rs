//! Files named by their hash: blobs and sources.

use std::fs::{self, File};
use std::io::{self, Read, Seek, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use super::hashing::HashingWriter;
use super::unchecked::Kind;
use super::{Error, Result, Store, at};
use crate::digest::{self, Digest};
use crate::disk::if_present;
use crate::image::Layer;

impl Store {
    /// Starts a new blob.
    pub fn blob_writer(&self) -> Result<BlobWriter<'_>> {
        BlobWriter::new(self, "blobs/sha256")
    }

    /// Starts a new source.
    pub fn source_writer(&self) -> Result<BlobWriter<'_>> {
        BlobWriter::new(self, "sources/sha256")
    }

    /// Stores `bytes` as a blob.
    pub fn put_blob(&self, bytes: &[u8]) -> Result<Digest> {
        let mut writer = self.blob_writer()?;
        writer.write_all(bytes).map_err(at("write", &self.home))?;
        Ok(writer.commit(None)?.0)
    }

    /// Where the blob `digest` is or would be. What is read there is unverified.
    pub fn blob_path(&self, digest: &Digest) -> PathBuf {
        self.blobs().join(digest.hex())
    }

    /// Where the source `digest` is or would be. What is read there is unverified.
    pub fn source_path(&self, digest: &Digest) -> PathBuf {
        self.home.join("sources/sha256").join(digest.hex())
    }

    /// Whether there is such a blob. Its content is looked at only if a crash of the
    /// machine can have damaged it.
    pub fn has_blob(&self, digest: &Digest) -> bool {
        self.is_sound(Kind::Blob, digest) && self.blob_path(digest).is_file()
    }

    /// Length of a blob in bytes, if there is one.
    pub fn blob_size(&self, digest: &Digest) -> Option<u64> {
        fs::metadata(self.blob_path(digest)).ok().map(|meta| meta.len())
    }

    /// Opens a blob after hashing all of it.
    pub fn open_blob(&self, digest: &Digest) -> Result<File> {
        open_verified(&self.blob_path(digest), digest)
    }

    /// Opens a blob whose reader hashes what it reads.
    pub(crate) fn open_unverified(&self, digest: &Digest) -> Result<File> {
        open(&self.blob_path(digest), digest)
    }

    /// Opens a source after hashing all of it.
    pub fn open_source(&self, digest: &Digest) -> Result<File> {
        open_verified(&self.source_path(digest), digest)
    }

    /// Reads a verified blob of at most `limit` bytes.
    pub fn read_blob_small(&self, digest: &Digest, limit: u64) -> Result<Vec<u8>> {
        let path = self.blob_path(digest);
        let file = open(&path, digest)?;
        let size = file.metadata().map_err(at("read", &path))?.len();
        if size > limit {
            return Err(Error::TooLong { digest: *digest, size, limit });
        }
        let mut bytes = Vec::new();
        file.take(limit + 1).read_to_end(&mut bytes).map_err(at("read", &path))?;
        let got = Digest::of(&bytes);
        if got == *digest { Ok(bytes) } else { Err(Error::Damaged { path, got }) }
    }

    /// Copies a blob into `out` and verifies what was copied; after an error `out`
    /// holds bytes that must not be used.
    pub fn copy_blob(&self, digest: &Digest, out: impl Write) -> Result<u64> {
        let path = self.blob_path(digest);
        let file = open(&path, digest)?;
        let (got, size) = digest::copy(file, out).map_err(at("copy", &path))?;
        if got == *digest { Ok(size) } else { Err(Error::Damaged { path, got }) }
    }
}

/// A file that is not yet known by its hash.
///
/// Writes of any size are collected into blocks. Dropped without
/// [`BlobWriter::commit`], it leaves nothing behind.
#[derive(Debug)]
pub struct BlobWriter<'a> {
    store: &'a Store,
    dir: &'static str,
    path: PathBuf,
    file: HashingWriter<File>,
}

impl<'a> BlobWriter<'a> {
    fn new(store: &'a Store, dir: &'static str) -> Result<BlobWriter<'a>> {
        let path = store.temporary()?;
        let file = File::options().write(true).create_new(true).mode(0o644).open(&path);
        let file = HashingWriter::new(file.map_err(at("write", &path))?);
        Ok(BlobWriter { store, dir, path, file })
    }

    /// Puts the file in its place and returns its digest and length. If it is not
    /// `expected`, it is thrown away.
    pub fn commit(mut self, expected: Option<Digest>) -> Result<(Digest, u64)> {
        let (got, size) = self.file.finish().map_err(at("write", &self.path))?;
        if let Some(expected) = expected.filter(|expected| *expected != got) {
            return Err(Error::WrongDigest { expected, got });
        }
        self.store.dirty.set()?;
        let place = self.store.home.join(self.dir).join(got.hex());
        fs::rename(&self.path, &place).map_err(at("write", &place))?;
        Ok((got, size))
    }

    /// Writes all of `content`, and commits it.
    pub fn fill(mut self, mut content: impl Read, expected: Option<Digest>) -> io::Result<Layer> {
        io::copy(&mut content, &mut self)?;
        self.commit(expected).map(|(digest, size)| Layer { digest, size }).map_err(io::Error::other)
    }
}

impl Write for BlobWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write(bytes)
    }

    /// Does nothing: the file can be seen by nobody before it is committed.
    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

impl Drop for BlobWriter<'_> {
    fn drop(&mut self) {
        // After a commit there is no such file, and after a failure the next command removes it.
        let _ = fs::remove_file(&self.path);
    }
}

fn open(path: &Path, digest: &Digest) -> Result<File> {
    if_present(File::open(path)).map_err(at("open", path))?.ok_or(Error::Missing { digest: *digest })
}

fn open_verified(path: &Path, digest: &Digest) -> Result<File> {
    let mut file = open(path, digest)?;
    let got = digest::read(&file).map_err(at("read", path))?;
    if got != *digest {
        return Err(Error::Damaged { path: path.to_owned(), got });
    }
    file.rewind().map_err(at("read", path))?;
    Ok(file)
}
