//! A canonical layer from entries in any order, as other people's archives have them.
//!
//! No name reaches the disk. The writer refuses an entry below a link or a file.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};

use cairn_core::digest;
use cairn_core::image::Layer;
use cairn_core::store::Store;
use cairn_core::tar::{Entry, Kind, is_aufs_record, order};

use super::{Content, Node, NormalError, write};
use super::{link_out, scratch};
use crate::view::{MAX_LINKS, follow_links};

pub struct Builder<'a> {
    store: &'a Store,
    scratch: File,
    /// By path, and whether it is the opaque marker of that directory.
    nodes: BTreeMap<(Vec<u8>, bool), Node>,
    /// The directories of earlier layers, for a layer that leaves its parents out.
    directories: BTreeMap<Vec<u8>, Entry>,
    bytes: u64,
    count: usize,
}

impl<'a> Builder<'a> {
    pub const MAX_BYTES: u64 = 4 << 30;
    pub const MAX_FILES: usize = 250_000;

    pub fn new(store: &'a Store) -> Result<Self, NormalError> {
        let (nodes, directories) = Default::default();
        Ok(Builder { store, scratch: scratch(store)?, nodes, directories, bytes: 0, count: 0 })
    }

    /// Adds an entry of root's.
    pub fn add_own(
        &mut self,
        path: impl Into<Vec<u8>>,
        kind: Kind,
        mode: u32,
        data: impl Read,
    ) -> Result<(), NormalError> {
        self.add(Entry::new(path, kind, mode), data)
    }

    pub fn add_text(&mut self, path: &str, text: &str) -> Result<(), NormalError> {
        self.add(Entry::file(path, text.len() as u64), text.as_bytes())
    }

    /// Adds an entry. Of two with the same path the later one counts.
    pub fn add(&mut self, mut entry: Entry, data: impl Read) -> Result<(), NormalError> {
        if self.bytes.saturating_add(entry.size()) > Self::MAX_BYTES {
            return Err(NormalError::TooLarge);
        }
        let mut content = None;
        match &entry.kind {
            Kind::File { size } => {
                let (hash, length) = digest::copy(data.take(*size), &self.scratch)?;
                if length != *size {
                    return Err(io::Error::from(io::ErrorKind::UnexpectedEof).into());
                }
                content = Some(Content { file: self.count, start: self.bytes, hash });
                self.bytes += size;
            }
            Kind::Hardlink { target } => {
                let file =
                    self.nodes.get(&(target.clone(), false)).ok_or_else(|| link_out(&entry.path, target))?;
                (entry, content) = (Entry { path: entry.path, ..file.entry.clone() }, file.content);
            }
            Kind::Symlink { .. } => entry.mode = 0o777,
            Kind::Whiteout | Kind::Opaque => (entry.mode, entry.uid, entry.gid) = (0, 0, 0),
            _ => {}
        }
        self.add_parents(&entry)?;
        self.insert(entry, content)
    }

    /// Adds an entry of an image's layer, where a path may lead through one of the layer's links to a directory.
    pub fn add_through_links(&mut self, mut entry: Entry, data: impl Read) -> Result<(), NormalError> {
        if let Kind::Hardlink { target } = &mut entry.kind {
            self.follow_links(target);
        }
        self.follow_links(&mut entry.path);
        self.add(entry, data)
    }

    /// A path stays as it is if a link leads to no known directory, so that the writer refuses it.
    fn follow_links(&self, path: &mut Vec<u8>) {
        for _ in 0..MAX_LINKS {
            let mut slashes = (0..path.len()).filter(|at| path[*at] == b'/');
            let is_link = |entry: &Entry| matches!(entry.kind, Kind::Symlink { .. });
            let Some(end) = slashes.find(|end| self.entry(&path[..*end]).is_some_and(is_link)) else {
                return;
            };
            let Some(directory) = self.resolve_directory(&path[..end]) else { return };
            let rest = &path[end + usize::from(directory.is_empty())..];
            *path = [&directory, rest].concat();
        }
    }

    /// The directory of the image that a path leads to, without any link in its name.
    fn resolve_directory(&self, path: &[u8]) -> Option<Vec<u8>> {
        let path = follow_links(path, |path| Some(self.entry(path).map_or(&Kind::Dir, |entry| &entry.kind)))?;
        let entry = self.entry(&path).or(self.directories.get(&path));
        (path.is_empty() || entry?.kind == Kind::Dir).then_some(path)
    }

    fn entry(&self, path: &[u8]) -> Option<&Entry> {
        Some(&self.nodes.get(&(path.to_vec(), false))?.entry)
    }

    /// Stores the layer. What is added afterwards goes into the next one.
    pub fn finish_layer(&mut self) -> Result<Layer, NormalError> {
        let mut nodes: Vec<Node> = std::mem::take(&mut self.nodes).into_values().collect();
        nodes.retain(|node| !is_aufs_record(&node.entry.path));
        nodes.sort_by(|a, b| order(&a.entry.path, &b.entry.path));
        let directories = nodes.iter().map(|node| &node.entry).filter(|entry| entry.kind == Kind::Dir);
        self.directories.extend(directories.map(|entry| (entry.path.clone(), entry.clone())));
        let contents = std::mem::replace(&mut self.scratch, scratch(self.store)?);
        (self.bytes, self.count) = (0, 0);
        let (digest, size) = write(nodes, contents, self.store.blob_writer()?)?.commit(None)?;
        Ok(Layer { digest, size })
    }

    fn add_parents(&mut self, entry: &Entry) -> Result<(), NormalError> {
        let slashes = (0..entry.path.len()).filter(|at| entry.path[*at] == b'/');
        for end in slashes.chain((entry.kind == Kind::Opaque).then_some(entry.path.len())).rev() {
            let path = entry.path[..end].to_vec();
            if self.entry(&path).is_some() {
                break;
            }
            let below = self.directories.get(&path).cloned();
            self.insert(below.unwrap_or(Entry::directory(path)), None)?;
        }
        Ok(())
    }

    fn insert(&mut self, entry: Entry, content: Option<Content>) -> Result<(), NormalError> {
        self.count += 1;
        self.nodes
            .insert((entry.path.clone(), entry.kind == Kind::Opaque), Node { entry, content, mtime: (0, 0) });
        if self.count > Self::MAX_FILES { Err(NormalError::TooLarge) } else { Ok(()) }
    }
}
