//! The files of an image as a container sees them, read straight from its layers.

use cairn_core::digest::Digest;
use std::io::{self, Read};

use cairn_core::image::Image;
use cairn_core::store::Store;
use cairn_core::tar::{self, Entry, Kind};

use crate::diff::{self, File, Files, Side};
use crate::view::follow_links;

/// Every layer was checked against its digest when this was made.
pub struct Contents<'a> {
    store: &'a Store,
    files: Files,
}

impl<'a> Contents<'a> {
    /// Hard links appear as copies.
    pub fn read(store: &'a Store, image: &Image) -> Result<Contents<'a>, diff::Error> {
        let side = Side { image, blobs: &store.blobs() };
        Ok(Contents { store, files: diff::read_files(side, true)? })
    }

    /// In the order of a layer: a directory comes before what is in it.
    pub fn entries(&self) -> Vec<&Entry> {
        let mut entries: Vec<_> = self.files.values().map(|file| &file.entry).collect();
        entries.sort_by(|a, b| tar::order(&a.path, &b.path));
        entries
    }

    /// Whether `other` has something else at the path of one of these entries. A link counts as the file that it leads to.
    pub fn conflicts(&self, entry: &Entry, other: &Contents<'_>) -> bool {
        let ours = &self.files[&entry.path];
        let Some(theirs) = other.files.get(&entry.path) else { return false };
        let content = |contents: &Contents<'_>| {
            let file = contents.resolve(&entry.path).filter(|file| matches!(file.kind, Kind::File { .. }))?;
            Some(contents.files[&file.path].digest)
        };
        (&theirs.entry.kind, theirs.digest) != (&entry.kind, ours.digest)
            && content(self).is_none_or(|ours| Some(ours) != content(other))
    }

    /// Whether `other` has one of these entries too, with the same content, mode and owner.
    pub fn repeats(&self, entry: &Entry, other: &Contents<'_>) -> bool {
        let is_same =
            |theirs: &File| theirs.entry == *entry && theirs.digest == self.files[&entry.path].digest;
        other.files.get(&entry.path).is_some_and(is_same)
    }

    /// Lays the files of `other` over these.
    pub fn extend(&mut self, other: Contents<'_>) {
        self.files.extend(other.files);
    }

    /// The content of one of the entries.
    pub fn open(&self, entry: &Entry) -> io::Result<impl Read + use<>> {
        self.files[&entry.path].open(&self.store.blobs())
    }

    /// The digest of that content.
    pub fn digest(&self, entry: &Entry) -> Digest {
        self.files[&entry.path].digest
    }

    /// What a path leads to, with links followed inside the image.
    pub fn resolve(&self, path: &[u8]) -> Option<&Entry> {
        let entry = |path: &[u8]| Some(&self.files.get(path)?.entry);
        entry(&follow_links(path, |path| Some(&entry(path)?.kind))?)
    }
}
