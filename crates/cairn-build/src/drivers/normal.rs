//! Another engine's layer, said in canonical bytes.
//!
//! Engines differ in order, times, user names, file-type bits in the mode, padding and
//! which of several hard-linked paths they call the file. None of it is content. The
//! contents go through an unlinked scratch file, because the canonical order is not
//! the order in which they come; what is in memory is the list of entries.

use cairn_core::digest::{self, Digest};
use cairn_core::path::split;
use cairn_core::store::Store;
use cairn_core::tar::{Entry, Kind, ReadError, Reader, Strictness, WriteError, Writer, order};
use cairn_core::text::lossy;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

mod builder;

pub use builder::Builder;

/// Why a layer cannot be said canonically.
#[derive(Debug, thiserror::Error)]
pub enum NormalError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
    #[error("{path}: a hard link to {target}, which is not in the same layer")]
    LinkOut { path: String, target: String },
    #[error("cannot copy a file: {0}")]
    Scratch(#[from] io::Error),
    #[error("more than 4 GiB or 250,000 files, the limit for an archive")]
    TooLarge,
    #[error(transparent)]
    Store(#[from] cairn_core::store::Error),
}

/// One path of the layer; links share `content` with their file.
#[derive(Clone)]
struct Node {
    entry: Entry,
    content: Option<Content>,
    mtime: (i64, i64),
}

impl Node {
    /// Whether BuildKit leaves this out of a layer when `old` is below it.
    fn is_unchanged_from(&self, old: &Node) -> bool {
        let state = |node: &Node| (node.mtime, node.content.map(|content| content.hash));
        self.entry == old.entry && (self.entry.kind == Kind::Dir || state(self) == state(old))
    }
}

/// The bytes of a file, however many paths it has.
#[derive(Clone, Copy)]
struct Content {
    /// Which node was the file; empty files have one place and are still different.
    file: usize,
    /// Where its bytes are in the scratch file.
    start: u64,
    hash: Digest,
}

/// The files of the layers so far, by path.
#[derive(Default)]
pub struct Stack(BTreeMap<Vec<u8>, Node>);

impl Stack {
    /// Adds a layer of the base image.
    pub fn inherit(&mut self, layer: impl Read) -> Result<(), NormalError> {
        self.add(&collect(layer, &mut io::sink())?);
        Ok(())
    }

    /// Adds the engine's layer `from` and writes it canonically to `to`. `scratch` is an empty,
    /// unnamed file. `mode` is what everything copied to a place gets.
    pub fn normalise<W: Write>(
        &mut self,
        from: impl Read,
        mut scratch: File,
        to: W,
        mode: Option<(&str, u32)>,
    ) -> Result<W, NormalError> {
        let mut nodes = collect(from, &mut scratch)?;
        // Overlay file systems mark new directories as opaque, but a COPY deletes nothing.
        nodes.retain(|node| node.entry.kind != Kind::Opaque);
        if let Some((dest, mode)) = mode {
            set_mode(&mut nodes, dest.trim_matches('/').as_bytes(), mode);
        }
        nodes.sort_by(|a, b| order(&a.entry.path, &b.entry.path));
        let nodes = self.changes(nodes);
        self.add(&nodes);
        write(nodes, scratch, to)
    }

    /// Whether it has the empty files on which engines mount `/etc/hosts` and the like.
    pub fn has_mount_points(&self) -> bool {
        self.0.values().any(|Node { entry, .. }| {
            let (_, name) = split(&entry.path);
            let is_empty = entry.kind == Kind::File { size: 0 };
            is_empty && entry.mode == 0o755 && matches!(name, b"hosts" | b"hostname" | b"resolv.conf")
        })
    }

    fn add(&mut self, nodes: &[Node]) {
        for node in nodes {
            if matches!(node.entry.kind, Kind::Whiteout | Kind::Opaque) {
                self.0.retain(|path, _| !is_within(path, &node.entry.path));
            }
            self.0.insert(node.entry.path.clone(), node.clone());
        }
    }

    /// Older engines list everything that a COPY touched. BuildKit lists only what changed, and the
    /// directories above it. `nodes` are sorted, so a directory's contents follow it.
    fn changes(&self, nodes: Vec<Node>) -> Vec<Node> {
        let mut kept: Vec<Node> = Vec::new();
        for node in nodes.into_iter().rev() {
            let path = &node.entry.path;
            let has_contents = kept.last().is_some_and(|next| is_within(&next.entry.path, path));
            if has_contents || !self.0.get(path).is_some_and(|old| node.is_unchanged_from(old)) {
                kept.push(node);
            }
        }
        kept.reverse();
        kept
    }
}

fn write<W: Write>(mut nodes: Vec<Node>, mut scratch: File, to: W) -> Result<W, NormalError> {
    relink(&mut nodes);
    let mut writer = Writer::new(to);
    for node in &nodes {
        match (&node.entry.kind, node.content) {
            (Kind::File { size }, Some(content)) => {
                scratch.seek(SeekFrom::Start(content.start))?;
                writer.append(&node.entry, &mut (&scratch).take(*size))?;
            }
            _ => writer.append(&node.entry, &mut io::empty())?,
        }
    }
    Ok(writer.finish()?)
}

fn collect(from: impl Read, scratch: &mut impl Write) -> Result<Vec<Node>, NormalError> {
    let mut reader = Reader::new(from, Strictness::Layer);
    let mut nodes: Vec<Node> = Vec::new();
    let mut by_path: BTreeMap<Vec<u8>, usize> = BTreeMap::new();
    let mut end = 0;
    while let Some(mut entry) = reader.next_entry()? {
        let content = match &entry.kind {
            Kind::File { size } => {
                let (hash, _) = digest::copy(&mut reader, &mut *scratch)?;
                let content = Content { file: nodes.len(), start: end, hash };
                end += size;
                Some(content)
            }
            Kind::Hardlink { target } => {
                let file = &nodes[*by_path.get(target).ok_or_else(|| link_out(&entry.path, target))?];
                // Whatever the header of a link says, it has the file's metadata.
                entry = Entry { path: entry.path, ..file.entry.clone() };
                file.content
            }
            _ => None,
        };
        by_path.insert(entry.path.clone(), nodes.len());
        nodes.push(Node { entry, content, mtime: reader.mtime() });
    }
    Ok(nodes)
}

/// `COPY --chmod`: for all at or below `dest`, but not for a directory that is `dest`, nor for those above it.
fn set_mode(nodes: &mut [Node], dest: &[u8], mode: u32) {
    for Node { entry, .. } in nodes {
        let within = dest.is_empty() || is_within(&entry.path, dest);
        let copied = within && (entry.path != dest || entry.kind != Kind::Dir);
        if copied && !matches!(entry.kind, Kind::Symlink { .. }) {
            entry.mode = mode;
        }
    }
}

/// Whether `path` is `dir` or lies below it.
fn is_within(path: &[u8], dir: &[u8]) -> bool {
    path.strip_prefix(dir).is_some_and(|rest| rest.is_empty() || rest.starts_with(b"/"))
}

/// Of the paths that share their bytes, the first becomes the file, the others links.
fn relink(nodes: &mut [Node]) {
    let mut first: BTreeMap<usize, Vec<u8>> = BTreeMap::new();
    for node in nodes {
        let Some(content) = node.content else { continue };
        match first.get(&content.file) {
            Some(target) => node.entry.kind = Kind::Hardlink { target: target.clone() },
            None => {
                first.insert(content.file, node.entry.path.clone());
            }
        }
    }
}

fn link_out(path: &[u8], target: &[u8]) -> NormalError {
    NormalError::LinkOut { path: lossy(path), target: lossy(target) }
}

/// A file without a name.
pub(super) fn scratch(store: &Store) -> Result<File, NormalError> {
    Ok(File::create_new(store.tmp_dir()?.path().join("contents"))?)
}
