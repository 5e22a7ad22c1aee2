//! Several trees seen as one file system, as overlayfs would show them.
//!
//! ```text
//!   layers[0]   usr/bin/cc            ┐
//!   layers[1]   usr/  etc/passwd      ├─>  one View: etc/passwd, usr/bin/cc, usr/lib
//!   layers[2]   usr/lib  etc/group(x) ┘
//! ```
//!
//! The topmost tree that has a name wins; directories of the same path merge; a
//! whiteout or an opaque directory hides what is below. No mount is needed, so an
//! ordinary user reads stages as root does.
//!
//! Every path is walked here, component by component, and symbolic links are resolved
//! inside the view: `..` stops at its root and an absolute target starts there. The
//! kernel never follows a link on our behalf (files are opened with
//! `RESOLVE_NO_SYMLINKS`), so no link in a hostile tree leads outside.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs::{self, File, Metadata};
use std::io;
use std::os::fd::OwnedFd;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use cairn_core::path::split;
use cairn_core::tar::{self, Kind};
use cairn_core::text::lossy;
use cairn_core::tree::FileKind;
use rustix::fs::{Mode, OFlags, ResolveFlags};

use super::checkout::Checkout;
use crate::owner::{self, LinkOwners, Owner, Ownership};

/// How many links one path may go through, as in the kernel.
pub const MAX_LINKS: usize = 40;

/// A path inside a view: without leading slash, without `.` and `..`; empty is the root.
pub type Inner = Vec<u8>;

/// The merged file system.
#[derive(Clone, Debug)]
pub struct View {
    /// Topmost first.
    layers: Vec<Arc<Layer>>,
    ownership: Ownership,
    /// The time of what has none of its own: an application's date, or else 1970.
    pub date: (i64, i64),
    /// No file has a time of its own.
    pub is_undated: bool,
}

/// One tree of a view.
#[derive(Debug)]
pub struct Layer {
    root: PathBuf,
    links: LinkOwners,
    /// Whiteouts and opaque directories are looked for.
    marks: bool,
    /// A person's own directory: everything counts as root's.
    directory: bool,
    /// What is seen of it. Of a file's permissions then only counts whether it is executable. Its time and its hard
    /// links do not count, since no definition has them.
    checkout: Option<Checkout>,
    handle: OnceLock<OwnedFd>,
}

/// A file, directory or link of a view.
#[derive(Clone, Debug)]
pub struct Node {
    /// Where it is.
    pub path: Inner,
    /// What it is; of a directory, as the topmost tree has it.
    pub meta: Metadata,
    layer: usize,
    /// For a directory: the trees that have a part of it, topmost first.
    parts: Vec<usize>,
}

impl Layer {
    /// A tree of the store, with the owners of its links. `marks`: it may remove
    /// something from the trees below it.
    pub fn tree(root: PathBuf, links: LinkOwners, marks: bool) -> Self {
        Self { root, links, marks, directory: false, checkout: None, handle: OnceLock::new() }
    }

    /// A person's own directory: everything in it counts as root's. Without a `checkout`, it is seen as it is.
    pub fn directory(root: PathBuf, checkout: Option<Checkout>) -> Self {
        Self { directory: true, checkout, ..Self::tree(root, LinkOwners::new(), false) }
    }

    fn disk(&self, path: &[u8]) -> PathBuf {
        if path.is_empty() { self.root.clone() } else { self.root.join(OsStr::from_bytes(path)) }
    }

    fn handle(&self) -> io::Result<&OwnedFd> {
        if let Some(handle) = self.handle.get() {
            return Ok(handle);
        }
        let flags = OFlags::PATH | OFlags::DIRECTORY | OFlags::CLOEXEC;
        let handle = rustix::fs::open(&self.root, flags, Mode::empty())?;
        Ok(self.handle.get_or_init(|| handle))
    }

    fn lstat(&self, path: &[u8]) -> io::Result<Option<Metadata>> {
        use io::ErrorKind::{InvalidFilename, NotADirectory, NotFound};
        let found = match fs::symlink_metadata(self.disk(path)) {
            Ok(meta) => Some(meta),
            // What cannot have a name does not exist.
            Err(error) if matches!(error.kind(), NotFound | NotADirectory | InvalidFilename) => None,
            Err(error) => return Err(at(&self.disk(path))(error)),
        };
        match &self.checkout {
            Some(checkout) => checkout.admit(path, found),
            None => Ok(found),
        }
    }

    fn opaque(&self, path: &[u8], meta: &Metadata) -> io::Result<bool> {
        Ok(self.marks && owner::is_opaque(&self.disk(path), meta)?)
    }

    fn is_whiteout(&self, meta: &Metadata) -> bool {
        self.marks && owner::is_whiteout(meta)
    }
}

impl View {
    /// The view of `layers`, topmost first. None at all is an empty root.
    pub fn new(layers: Vec<Arc<Layer>>, ownership: Ownership) -> Self {
        Self { layers, ownership, date: (0, 0), is_undated: false }
    }

    /// The same with one more tree on top.
    pub fn under(&self, top: Arc<Layer>) -> Self {
        let layers = std::iter::once(top).chain(self.layers.iter().cloned()).collect();
        Self { layers, ..*self }
    }

    /// The same without the `count` topmost trees.
    pub fn without(&self, count: usize) -> Self {
        Self { layers: self.layers[count..].to_vec(), ..*self }
    }

    /// The root directory; `None` if there is no tree at all.
    pub fn root(&self) -> io::Result<Option<Node>> {
        let mut root = Joining::default();
        for (index, layer) in self.layers.iter().enumerate() {
            let meta = fs::symlink_metadata(&layer.root).map_err(at(&layer.root))?;
            root.add(self, index, meta, b"")?;
        }
        Ok(root.finish(Inner::new()))
    }

    /// The entry `name` of the directory `dir`.
    pub fn child(&self, dir: &Node, name: &[u8]) -> io::Result<Option<Node>> {
        let path = join(&dir.path, name);
        let mut found = Joining::default();
        for &index in &dir.parts {
            if let Some(meta) = self.layers[index].lstat(&path)? {
                found.add(self, index, meta, &path)?;
                if found.closed {
                    break;
                }
            }
        }
        Ok(found.finish(path))
    }

    /// All entries of `dir`, sorted by the bytes of their names.
    pub fn children(&self, dir: &Node) -> io::Result<Vec<Node>> {
        let mut names: BTreeMap<Vec<u8>, Joining> = BTreeMap::new();
        for &index in &dir.parts {
            if let Some(checkout) = &self.layers[index].checkout {
                return checkout
                    .names(&dir.path)
                    .filter_map(|name| self.child(dir, name).transpose())
                    .collect();
            }
            let disk = self.layers[index].disk(&dir.path);
            for entry in fs::read_dir(&disk).map_err(at(&disk))? {
                let entry = entry.map_err(at(&disk))?;
                let name = entry.file_name().into_vec();
                let path = join(&dir.path, &name);
                let joining = names.entry(name).or_default();
                if !joining.closed {
                    let meta = entry.metadata().map_err(at(&entry.path()))?;
                    joining.add(self, index, meta, &path)?;
                }
            }
        }
        Ok(names.into_iter().filter_map(|(name, joining)| joining.finish(join(&dir.path, &name))).collect())
    }

    /// Walks `path` from the root. Links on the way are followed inside the view, the
    /// last one only if `follow`. `None` if there is nothing.
    pub fn lookup(&self, path: &[u8], follow: bool) -> io::Result<Option<Node>> {
        Ok(self.walk(b"", path, follow)?.1)
    }

    /// As [`View::lookup`] with the last link followed, and also says where the path
    /// ends: what does not exist is taken as it is written.
    pub fn locate(&self, path: &[u8]) -> io::Result<(Inner, Option<Node>)> {
        self.walk(b"", path, true)
    }

    /// The same for a process whose root is the directory `root`, a path without links. The last link is followed
    /// only if `follow`.
    pub fn walk(&self, root: &[u8], path: &[u8], follow: bool) -> io::Result<(Inner, Option<Node>)> {
        let mut todo: Vec<Vec<u8>> = components(path).rev().map(<[u8]>::to_vec).collect();
        let mut trail: Vec<Node> = self.root()?.into_iter().collect();
        for name in components(root) {
            let inner = trail.last().map(|dir| self.child(dir, name)).transpose()?.flatten();
            trail.extend(inner);
        }
        let top = trail.len();
        // Names that do not exist; once there is one, links end.
        let mut missing: Vec<Vec<u8>> = Vec::new();
        let mut links = 0;
        while let Some(name) = todo.pop() {
            if name == b".." {
                if missing.pop().is_none() && trail.len() > top {
                    trail.pop();
                }
                continue;
            }
            let Some(dir) = trail.last().filter(|_| missing.is_empty()) else {
                missing.push(name);
                continue;
            };
            match self.child(dir, &name)? {
                None => missing.push(name),
                Some(node) if node.meta.is_symlink() && (follow || !todo.is_empty()) => {
                    links += 1;
                    if links > MAX_LINKS {
                        let path = lossy(path);
                        let path = path.trim_start_matches('/');
                        return Err(io::Error::other(format!("/{path}: too many levels of symbolic links")));
                    }
                    let target = self.read_link(&node)?;
                    if target.first() == Some(&b'/') {
                        trail.truncate(top);
                    }
                    todo.extend(components(&target).rev().map(<[u8]>::to_vec));
                }
                Some(node) => trail.push(node),
            }
        }
        let start = trail.last().map(|node| node.path.clone()).unwrap_or_default();
        Ok((
            missing.iter().fold(start, |path, name| join(&path, name)),
            trail.pop().filter(|_| missing.is_empty()),
        ))
    }

    /// The target of a symbolic link, as it is written.
    pub fn read_link(&self, node: &Node) -> io::Result<Vec<u8>> {
        if let Some(FileKind::Link { target }) = self.listed(node) {
            return Ok(target.clone().into_bytes());
        }
        let disk = self.disk(node);
        let target = fs::read_link(&disk).map_err(at(&disk))?;
        Ok(target.into_os_string().into_vec())
    }

    /// Opens a regular file for reading. The kernel follows no link.
    pub fn open(&self, node: &Node) -> io::Result<File> {
        let open = || {
            rustix::fs::openat2(
                self.layers[node.layer].handle()?,
                OsStr::from_bytes(&node.path),
                OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::CLOEXEC | OFlags::NONBLOCK,
                Mode::empty(),
                ResolveFlags::BENEATH | ResolveFlags::NO_SYMLINKS,
            )
            .map_err(at(&self.disk(node)))
        };
        self.despite_mode(node, open).map(File::from)
    }

    /// Only the store's own files are opened up, never a person's.
    fn despite_mode<T>(&self, node: &Node, mut action: impl FnMut() -> io::Result<T>) -> io::Result<T> {
        if self.layers[node.layer].directory {
            return action();
        }
        owner::despite_mode(&self.disk(node), &node.meta, action)
    }

    /// Lets `read` use a regular file. For a file of a checkout, fails if that was not what the definition lists.
    pub fn with_file<T, E: From<io::Error>>(
        &self,
        node: &Node,
        read: impl FnOnce(&mut File) -> Result<T, E>,
    ) -> Result<T, E> {
        let mut file = self.open(node)?;
        let Some(checkout) = self.checkout(node) else { return read(&mut file) };
        let opened = file.metadata()?;
        let result = read(&mut file);
        checkout.confirm(&node.path, &file, &opened)?;
        result
    }

    /// What the definition says of a file of a checkout.
    pub fn listed(&self, node: &Node) -> Option<&FileKind> {
        self.checkout(node)?.kind(&node.path)
    }

    fn checkout(&self, node: &Node) -> Option<&Checkout> {
        self.layers[node.layer].checkout.as_ref()
    }

    /// Whether it has other names that a copy must keep as hard links.
    pub fn is_hard_linked(&self, node: &Node) -> bool {
        node.meta.nlink() > 1 && self.checkout(node).is_none()
    }

    /// Reads a whole regular file of at most `limit` bytes.
    pub fn read(&self, node: &Node, limit: u64) -> io::Result<Vec<u8>> {
        use io::Read;
        let mut data = Vec::new();
        self.open(node)?.take(limit + 1).read_to_end(&mut data)?;
        if data.len() as u64 > limit {
            return Err(io::Error::other(format!("more than {limit} bytes")));
        }
        Ok(data)
    }

    /// Which device it is, if it is one.
    pub fn device(&self, node: &Node) -> io::Result<Option<Kind>> {
        if self.checkout(node).is_some() {
            return Ok(None);
        }
        self.despite_mode(node, || tar::read_device(&self.disk(node), &node.meta))
    }

    /// Who owns it in the image.
    pub fn owner(&self, node: &Node) -> io::Result<Owner> {
        let layer = &self.layers[node.layer];
        if layer.directory {
            return Ok((0, 0));
        }
        self.ownership.get(&self.disk(node), &node.meta, &node.path, &layer.links)
    }

    /// Permissions with set-id and sticky bits.
    pub fn mode(&self, node: &Node) -> u32 {
        if self.checkout(node).is_none() {
            return node.meta.mode() & 0o7777;
        }
        let plain = node.meta.is_file() && node.meta.mode() & 0o100 == 0;
        if plain { 0o644 } else { 0o755 }
    }

    /// When it was last changed, as seconds and nanoseconds.
    pub fn mtime(&self, node: &Node) -> (i64, i64) {
        let time = (node.meta.mtime(), node.meta.mtime_nsec());
        match self.checkout(node) {
            Some(_) if time.0 >= 0 => self.date,
            None if self.is_undated => self.date,
            _ => time,
        }
    }

    /// Where it is on disk; of a directory, its topmost part.
    pub fn disk(&self, node: &Node) -> PathBuf {
        self.layers[node.layer].disk(&node.path)
    }

    /// How owners are read.
    pub fn ownership(&self) -> Ownership {
        self.ownership
    }
}

/// An entry being put together from several trees, topmost first.
#[derive(Default)]
struct Joining {
    first: Option<(usize, Metadata)>,
    parts: Vec<usize>,
    closed: bool,
}

impl Joining {
    fn add(&mut self, view: &View, index: usize, meta: Metadata, path: &[u8]) -> io::Result<()> {
        if self.closed {
            return Ok(());
        }
        let layer = &view.layers[index];
        if meta.is_dir() {
            self.closed = layer.opaque(path, &meta)?;
            self.parts.push(index);
        } else {
            self.closed = true;
            if self.first.is_some() || layer.is_whiteout(&meta) {
                return Ok(());
            }
        }
        self.first.get_or_insert((index, meta));
        Ok(())
    }

    fn finish(self, path: Inner) -> Option<Node> {
        let (layer, meta) = self.first?;
        Some(Node { path, meta, layer, parts: self.parts })
    }
}

impl Node {
    /// The tree that it is in, counted from the topmost one.
    pub fn tree(&self) -> usize {
        self.layer
    }

    /// The last part of its path; empty for the root.
    pub fn name(&self) -> &[u8] {
        split(&self.path).1
    }

    /// Equal for two names of the same file, as far as one tree is concerned.
    pub fn identity(&self) -> (u64, u64) {
        (self.meta.dev(), self.meta.ino())
    }
}

/// The parts of a path; empty ones and `.` are none.
pub fn components(path: &[u8]) -> impl DoubleEndedIterator<Item = &[u8]> {
    path.split(|byte| *byte == b'/').filter(|part| !part.is_empty() && *part != b".")
}

/// `dir/name`.
pub fn join(dir: &[u8], name: &[u8]) -> Inner {
    if dir.is_empty() {
        return name.to_vec();
    }
    [dir, b"/", name].concat()
}

/// Adds the path to an error of the operating system.
fn at<E: Into<io::Error>>(path: &Path) -> impl Fn(E) -> io::Error {
    move |error| {
        let error = error.into();
        io::Error::new(error.kind(), format!("{}: {error}", path.display()))
    }
}

/// Where `path` leads in an image, with every link followed. `None` if `kind` knows nothing of a name on the way.
pub fn follow_links<'a>(path: &'a [u8], kind: impl Fn(&[u8]) -> Option<&'a Kind>) -> Option<Inner> {
    let mut pending: Vec<&[u8]> = components(path).rev().collect();
    let (mut reached, mut links) = (Vec::new(), 0..MAX_LINKS);
    while let Some(name) = pending.pop() {
        if name == b".." {
            reached.pop();
            continue;
        }
        reached.push(name);
        if let Kind::Symlink { target } = kind(&reached.join(&b'/'))? {
            links.next()?;
            reached.truncate(if target.starts_with(b"/") { 0 } else { reached.len() - 1 });
            pending.extend(components(target).rev());
        }
    }
    Some(reached.join(&b'/'))
}
