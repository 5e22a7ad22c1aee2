//! A person's own directory, held to what its definition lists.
//!
//! The definition is hashed when a command starts, and a `COPY` may run hours later. So a build sees only the listed
//! files, and fails on one that is no longer what was hashed.

use std::collections::{BTreeMap, HashMap};
use std::fs::{File, Metadata};
use std::io::{self, Seek};
use std::os::unix::fs::MetadataExt;

use cairn_core::digest;
use cairn_core::path::split;
use cairn_core::text::lossy;
use cairn_core::tree::{FileEntry, FileKind};

/// The entries of each directory. Every directory counts as [`FileKind::EmptyDir`].
#[derive(Debug, Default)]
pub struct Checkout(HashMap<Vec<u8>, BTreeMap<Vec<u8>, FileKind>>);

impl Checkout {
    pub fn new(files: &[FileEntry]) -> Self {
        let mut checkout = Self::default();
        for file in files {
            let (mut path, mut kind) = (file.path.as_bytes(), file.kind.clone());
            while !path.is_empty() {
                let (dir, name) = split(path);
                if checkout.0.entry(dir.to_vec()).or_default().insert(name.to_vec(), kind).is_some() {
                    break;
                }
                (path, kind) = (dir, FileKind::EmptyDir);
            }
        }
        checkout
    }

    pub(super) fn kind(&self, path: &[u8]) -> Option<&FileKind> {
        let (dir, name) = split(path);
        self.0.get(dir)?.get(name)
    }

    /// The names in `dir`, sorted.
    pub(super) fn names(&self, dir: &[u8]) -> impl Iterator<Item = &Vec<u8>> {
        self.0.get(dir).into_iter().flat_map(BTreeMap::keys)
    }

    /// What a build sees at `path`, where the disk has `found`.
    pub(super) fn admit(&self, path: &[u8], found: Option<Metadata>) -> io::Result<Option<Metadata>> {
        let Some(kind) = self.kind(path) else { return Ok(None) };
        let fits = |meta: &Metadata| match kind {
            FileKind::File { executable, .. } => meta.is_file() && (meta.mode() & 0o100 != 0) == *executable,
            FileKind::Link { .. } => meta.is_symlink(),
            FileKind::EmptyDir => meta.is_dir(),
        };
        found.filter(fits).map(Some).ok_or_else(|| changed(path))
    }

    /// Fails unless `file` has had the listed content ever since it was `opened`.
    pub(super) fn confirm(&self, path: &[u8], mut file: &File, opened: &Metadata) -> io::Result<()> {
        file.rewind()?;
        let content = digest::read(file)?;
        // The time of the last change also reveals an edit that has been undone.
        let now = file.metadata()?;
        let is_untouched = (now.ctime(), now.ctime_nsec()) == (opened.ctime(), opened.ctime_nsec());
        match self.kind(path) {
            Some(FileKind::File { digest, .. }) if *digest == content && is_untouched => Ok(()),
            _ => Err(changed(path)),
        }
    }
}

/// The error for a file that is no longer what its definition lists.
pub fn changed(path: &[u8]) -> io::Error {
    io::Error::other(format!("{} changed during the build; start it again", lossy(path)))
}
