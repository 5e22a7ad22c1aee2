//! A tree being made on top of others, as overlayfs makes its upper directory.
//!
//! A directory that exists below appears in the new tree with the same permissions
//! and owner as soon as something changes in it. Modes and times of directories are
//! set at the very end ([`Upper::finish`]), since filling a directory needs the
//! first and changes the second.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsStr;
use std::fs::{self, OpenOptions};
use std::io::{self, Read};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;
use std::sync::Arc;

use cairn_core::disk::if_present;
use cairn_core::disk::set_mode;
use cairn_core::disk::set_time;
use cairn_core::path::split;
use cairn_core::tar;
use cairn_core::text::lossy;
use rustix::fs::{CWD, FileType};

use super::Error;
use crate::owner::{self, LinkOwners, Owner, Ownership};
use crate::times::Origins;
use crate::view::{Inner, Layer, Node, View, components, join};

/// The time of a package's files.
pub const EPOCH: (i64, i64) = (0, 0);

/// The new tree.
pub struct Upper {
    root: PathBuf,
    /// The new tree above all others.
    view: View,
    below: View,
    /// Directories of `below`, each looked up once: it does not change.
    known: HashMap<Inner, Option<Node>>,
    ownership: Ownership,
    links: LinkOwners,
    directories: BTreeMap<Inner, Directory>,
    /// What each new file is a copy of, if its time is not the same for everybody.
    pub origins: Origins,
    /// Where something of the trees below has given way.
    replaced: BTreeSet<Inner>,
}

/// What stands at a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum There {
    Nothing,
    Directory,
    Other,
}

impl There {
    fn of(meta: &fs::Metadata) -> Self {
        if meta.is_dir() { Self::Directory } else { Self::Other }
    }
}

/// What a directory gets in the end.
struct Directory {
    mode: u32,
    mtime: (i64, i64),
    /// Its time stays, whatever is written into it.
    is_settled: bool,
}

/// Owner, permissions and time of something new.
#[derive(Clone, Copy, Debug)]
pub struct Attributes {
    /// User and group.
    pub owner: Owner,
    /// Lower twelve bits.
    pub mode: u32,
    /// Seconds and nanoseconds.
    pub mtime: (i64, i64),
}

impl Upper {
    /// Starts a tree at the empty directory `root`, above `below`.
    pub fn new(root: PathBuf, below: &View) -> io::Result<Self> {
        let base = match below.root()? {
            Some(node) => (below.owner(&node)?, below.mode(&node)),
            None => ((0, 0), 0o755),
        };
        let mut upper = Self::resume(root, below);
        upper.own(b"", base.0)?;
        upper
            .directories
            .insert(Inner::new(), Directory { mode: base.1, mtime: below.date, is_settled: false });
        Ok(upper)
    }

    /// Goes on with a tree that something else has begun, above `below`.
    pub fn resume(root: PathBuf, below: &View) -> Self {
        let view = below.under(Arc::new(Layer::tree(root.clone(), LinkOwners::new(), true)));
        Self {
            root,
            view,
            below: below.clone(),
            known: HashMap::new(),
            ownership: below.ownership(),
            links: LinkOwners::new(),
            directories: BTreeMap::new(),
            origins: Origins::default(),
            replaced: BTreeSet::new(),
        }
    }

    /// The new tree and all below it, as it is now.
    pub fn view(&self) -> &View {
        &self.view
    }

    /// Where a path of the new tree is on disk. The path must have been located in
    /// [`Upper::view`], so that no link is on its way.
    fn disk(&self, path: &[u8]) -> PathBuf {
        if path.is_empty() { self.root.clone() } else { self.root.join(OsStr::from_bytes(path)) }
    }

    /// Makes sure that the directory `path` exists, and all above it. New ones are
    /// `owner`'s, with mode 0755. Links on the way are followed; says where it ends.
    pub fn make_directories(&mut self, path: &[u8], owner: Owner) -> Result<Inner, Error> {
        self.enter(b"", path, owner)
    }

    /// Makes the directory `path`, whose parents are made as [`Upper::make_directories`]
    /// does; `path` holds no links. If it exists, its attributes are replaced.
    pub fn directory(&mut self, path: &[u8], new: &Attributes) -> Result<(), Error> {
        self.parents(path, new.owner)?;
        match self.there(path)? {
            There::Other => return Err(Error::NotDirectory(lossy(path))),
            // What is in the old directory would be seen in the new one.
            There::Nothing if self.replaced.contains(path) && self.below_directory(path)?.is_some() => {
                return Err(Error::Again(lossy(path)));
            }
            There::Nothing => self.touch_parent(path),
            There::Directory => {}
        }
        self.raw_directory(path)?;
        self.own(path, new.owner)?;
        self.directories
            .insert(path.to_vec(), Directory { mode: new.mode, mtime: new.mtime, is_settled: true });
        Ok(())
    }

    /// Brings every directory above `path` into the new tree; new ones are `owner`'s.
    pub fn parents(&mut self, path: &[u8], owner: Owner) -> Result<(), Error> {
        let mut parent = Inner::new();
        for name in components(split(path).0) {
            parent = join(&parent, name);
            if self.directories.contains_key(&parent) {
                continue;
            }
            let mut mtime = self.below.date;
            let (owner, mode) = match self.there(&parent)? {
                There::Other => return Err(Error::NotDirectory(lossy(&parent))),
                There::Nothing => {
                    self.touch_parent(&parent);
                    (owner, 0o755)
                }
                There::Directory => {
                    let node = self.view.lookup(&parent, false)?;
                    let node = node.ok_or_else(|| Error::NotDirectory(lossy(&parent)))?;
                    if mtime != EPOCH {
                        mtime = self.view.mtime(&node);
                    }
                    (self.view.owner(&node)?, self.view.mode(&node))
                }
            };
            self.raw_directory(&parent)?;
            self.own(&parent, owner)?;
            // A tree that is resumed only catches up on what a command has done.
            let is_settled = !self.directories.contains_key(&Inner::new());
            self.directories.insert(parent.clone(), Directory { mode, mtime, is_settled });
        }
        Ok(())
    }

    /// As on any file system, a new name changes the time of its directory.
    fn touch_parent(&mut self, path: &[u8]) {
        if let Some(parent) = self.directories.get_mut(split(path).0).filter(|parent| !parent.is_settled) {
            parent.mtime = self.below.date;
        }
    }

    /// In a dated build, the directory that another is copied into gets the time of that one, as in BuildKit.
    pub fn date_directory(&mut self, path: &[u8], mtime: (i64, i64)) {
        if let Some(directory) = self.directories.get_mut(path).filter(|_| self.below.date != EPOCH) {
            directory.mtime = mtime;
        }
    }

    fn raw_directory(&self, path: &[u8]) -> io::Result<()> {
        match fs::create_dir(self.disk(path)) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(()),
            result => result,
        }
    }

    /// The same as an archive that is unpacked into `dest` means it: links are followed as if `dest` were the root.
    pub fn enter(&mut self, dest: &[u8], path: &[u8], owner: Owner) -> Result<Inner, Error> {
        let (path, node) = self.view.walk(dest, path, true)?;
        match node {
            Some(node) if !node.meta.is_dir() => return Err(Error::NotDirectory(lossy(&path))),
            Some(_) => {}
            None => self.directory(&path, &Attributes { owner, mode: 0o755, mtime: self.below.date })?,
        }
        Ok(path)
    }

    /// Lets whatever is at `path` give way to an entry of an archive, but for a directory to a
    /// directory.
    pub fn replace(&mut self, path: &[u8], directory: bool) -> Result<(), Error> {
        self.parents(path, (0, 0))?;
        match self.there(path)? {
            There::Nothing => return Ok(()),
            There::Directory if directory => return Ok(()),
            There::Directory | There::Other => {}
        }
        let disk = self.disk(path);
        match if_present(fs::symlink_metadata(&disk))? {
            Some(meta) if meta.is_dir() => {
                fs::remove_dir_all(&disk)?;
                let inside = |other: &Inner| other.starts_with(&[path, b"/"].concat()) || other == path;
                self.directories.retain(|other, _| !inside(other));
                self.links.retain(|other, _| !inside(other));
            }
            Some(_) => fs::remove_file(&disk)?,
            None => {}
        }
        self.links.remove(path);
        self.replaced.insert(path.to_vec());
        Ok(())
    }

    /// Makes room for something that is no directory at `path`.
    fn vacate(&mut self, path: &[u8], owner: Owner) -> Result<PathBuf, Error> {
        self.parents(path, owner)?;
        if self.there(path)? == There::Directory {
            return Err(Error::Directory(lossy(path)));
        }
        self.origins.set(path, None);
        self.touch_parent(path);
        let disk = self.disk(path);
        if_present(fs::remove_file(&disk))?;
        Ok(disk)
    }

    /// What is at `path`, in the new tree or below it. The directories above it are in
    /// the new tree already.
    fn there(&mut self, path: &[u8]) -> io::Result<There> {
        if let Some(meta) = if_present(fs::symlink_metadata(self.disk(path)))? {
            return Ok(if owner::is_whiteout(&meta) { There::Nothing } else { There::of(&meta) });
        }
        if self.replaced.contains(path) {
            return Ok(There::Nothing);
        }
        let (dir, name) = split(path);
        let Some(dir) = self.below_directory(dir)? else { return Ok(There::Nothing) };
        let node = self.below.child(&dir, name)?;
        Ok(node.map_or(There::Nothing, |node| There::of(&node.meta)))
    }

    fn below_directory(&mut self, path: &[u8]) -> io::Result<Option<Node>> {
        if let Some(known) = self.known.get(path) {
            return Ok(known.clone());
        }
        let node = if path.is_empty() {
            self.below.root()?
        } else {
            let (parent, name) = split(path);
            match self.below_directory(parent)? {
                Some(parent) => self.below.child(&parent, name)?.filter(|node| node.meta.is_dir()),
                None => None,
            }
        };
        self.known.insert(path.to_vec(), node.clone());
        Ok(node)
    }

    /// Writes a regular file with all that `content` gives.
    pub fn file(&mut self, path: &[u8], mut content: impl Read, new: &Attributes) -> Result<(), Error> {
        let disk = self.vacate(path, new.owner)?;
        io::copy(
            &mut content,
            &mut OpenOptions::new().write(true).create_new(true).mode(0o600).open(&disk)?,
        )?;
        self.apply(path, new)
    }

    fn apply(&mut self, path: &[u8], new: &Attributes) -> Result<(), Error> {
        self.own(path, new.owner)?;
        // After the owner: giving a file away clears its set-id bits.
        let disk = self.disk(path);
        set_mode(&disk, new.mode)?;
        Ok(set_time(&disk, new.mtime)?)
    }

    /// Makes `path` another name of `first`, a file or link of this tree.
    pub fn hard_link(&mut self, path: &[u8], first: &[u8]) -> Result<(), Error> {
        // An archive says what `first` is: no link may be on the way to it.
        let node = self.view.lookup(first, false)?;
        let here = fs::symlink_metadata(self.disk(first)).is_ok();
        if !here || path == first || node.is_none_or(|node| node.path != first || node.meta.is_dir()) {
            return Err(Error::LinkTarget(lossy(path), lossy(first)));
        }
        let disk = self.vacate(path, (0, 0))?;
        fs::hard_link(self.disk(first), disk)?;
        // The owner of a link is listed under each of its names.
        if let Some(owner) = self.links.get(first).copied() {
            self.links.insert(path.to_vec(), owner);
        }
        Ok(())
    }

    /// Makes a symbolic link.
    pub fn symlink(&mut self, path: &[u8], target: &[u8], new: &Attributes) -> Result<(), Error> {
        let disk = self.vacate(path, new.owner)?;
        std::os::unix::fs::symlink(OsStr::from_bytes(target), &disk)?;
        self.own(path, new.owner)?;
        Ok(set_time(&disk, new.mtime)?)
    }

    /// Makes a fifo or a device.
    pub fn special(&mut self, path: &[u8], kind: &tar::Kind, new: &Attributes) -> Result<(), Error> {
        let disk = self.vacate(path, new.owner)?;
        if *kind == tar::Kind::Fifo {
            let mode = rustix::fs::Mode::from_raw_mode(0o600);
            rustix::fs::mknodat(CWD, &disk, FileType::Fifo, mode, 0).map_err(io::Error::from)?;
        } else {
            tar::make_device(&disk, kind)?;
        }
        self.apply(path, new)
    }

    fn own(&mut self, path: &[u8], owner: Owner) -> io::Result<()> {
        self.ownership.set(&self.disk(path), path, owner, &mut self.links)
    }

    /// Sets what had to wait; gives the owners of links.
    pub fn finish(self) -> io::Result<LinkOwners> {
        for (path, directory) in self.directories.iter().rev() {
            let disk = self.disk(path);
            set_mode(&disk, directory.mode)?;
            set_time(&disk, directory.mtime)?;
        }
        Ok(self.links)
    }
}
