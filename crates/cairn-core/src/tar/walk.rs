//! From a directory on disk to the bytes of a layer.

use std::collections::{BTreeMap, HashMap};
use std::fs::{self, File, Metadata};
use std::io::{self, Write};
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::os::unix::fs::{FileTypeExt, MetadataExt};
use std::path::{Path, PathBuf};

use super::{DEVICE_XATTR, Entry, Kind, WriteError, Writer, read_device};
use crate::disk::set_mode;
use crate::text::lossy;

/// Extended attribute that holds the logical owner `uid:gid` of a file or directory in
/// a store of an ordinary user.
pub const OWNER_XATTR: &str = "user.cairn.owner";

/// Who owns the files of a tree, as far as the image is concerned.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Owners {
    /// Whoever owns them on disk; for trees made by root.
    Disk,
    /// Whoever [`OWNER_XATTR`] names, or `default` where there is none; for trees made
    /// by an ordinary user. Things that can have no such attribute (symbolic links,
    /// fifos) are looked up in `others` by their path in the tree.
    Logical { default: (u32, u32), others: BTreeMap<Vec<u8>, (u32, u32)> },
}

/// Why a directory cannot become a layer.
#[derive(Debug, thiserror::Error)]
pub enum WalkError {
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
    #[error("{path}: has the extended attribute {name}, which layers cannot carry")]
    Xattr { path: PathBuf, name: String },
    #[error("{path}: {OWNER_XATTR} is {value:?} instead of `uid:gid`")]
    Owner { path: PathBuf, value: String },
    #[error("{path}: an opaque directory has no canonical form in a layer")]
    Opaque { path: PathBuf },
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Writes the tree below `root` as one canonical layer, end marker included, and gives
/// back `out`, flushed.
///
/// Sockets are left out. A character device 0:0 is overlayfs's mark of a deletion and
/// becomes one. Extended attributes are refused, except those that say nothing about
/// the image: overlayfs's own, SELinux labels and [`OWNER_XATTR`].
pub fn write_tree<W: Write>(root: &Path, owners: &Owners, out: W) -> Result<W, WalkError> {
    write_dated_tree(root, owners, 0, out)
}

/// As [`write_tree`], but what is older than `date` keeps its time, and the rest gets that date, as in BuildKit.
pub fn write_dated_tree<W: Write>(root: &Path, owners: &Owners, date: u32, out: W) -> Result<W, WalkError> {
    write(root, owners, out, true, date)
}

/// As [`write_tree`], for what can be in a build step's tree but not in a layer: an
/// opaque directory gets its entry, other extended attributes are passed over.
pub(crate) fn write_any_tree<W: Write>(root: &Path, owners: &Owners, out: W) -> Result<W, WalkError> {
    write(root, owners, out, false, 0)
}

fn write<W: Write>(root: &Path, owners: &Owners, out: W, layer: bool, date: u32) -> Result<W, WalkError> {
    let mut walk = Walk { owners, layer, date, writer: Writer::new(out), inodes: HashMap::new() };
    walk.children(root, &[])?;
    Ok(walk.writer.finish()?)
}

struct Walk<'a, W: Write> {
    owners: &'a Owners,
    /// What layers cannot carry is refused.
    layer: bool,
    date: u32,
    writer: Writer<W>,
    /// The first path of each file that has several.
    inodes: HashMap<(u64, u64), Vec<u8>>,
}

impl<W: Write> Walk<'_, W> {
    fn children(&mut self, dir: &Path, prefix: &[u8]) -> Result<(), WalkError> {
        for disk in crate::disk::list(dir).map_err(at(dir))? {
            let path = [prefix, disk.file_name().unwrap_or_default().as_bytes()].concat();
            let meta = fs::symlink_metadata(&disk).map_err(at(&disk))?;
            if meta.file_type().is_socket() {
                continue;
            }
            self.visit(&disk, path, &meta)?;
        }
        Ok(())
    }

    /// Writes one entry and all below it.
    ///
    /// An ordinary user owns every file of the tree but may be denied by its mode, which
    /// belongs to the image: then the mode is lent what is needed meanwhile.
    fn visit(&mut self, disk: &Path, path: Vec<u8>, meta: &Metadata) -> Result<(), WalkError> {
        let needed = match meta.file_type() {
            kind if kind.is_dir() => 0o500,
            kind if kind.is_file() => 0o400,
            _ => 0,
        };
        if *self.owners == Owners::Disk || meta.mode() & needed == needed {
            return self.write(disk, path, meta);
        }
        set_mode(disk, meta.mode() | needed).map_err(at(disk))?;
        let written = self.write(disk, path, meta);
        fs::set_permissions(disk, meta.permissions()).map_err(at(disk))?;
        written
    }

    fn write(&mut self, disk: &Path, path: Vec<u8>, meta: &Metadata) -> Result<(), WalkError> {
        let (entry, opaque) = self.entry(disk, path, meta)?;
        self.writer.time = match entry.kind {
            Kind::Whiteout => 0,
            _ => u32::try_from(meta.mtime()).map_or(self.date, |time| time.min(self.date)),
        };
        if entry.size() == 0 {
            self.writer.append(&entry, &mut io::empty())?;
        } else {
            let mut file = File::open(disk).map_err(at(disk))?;
            self.writer.append(&entry, &mut file)?;
        }
        if opaque {
            let mark = Entry::new(entry.path.clone(), Kind::Opaque, 0);
            self.writer.append(&mark, &mut io::empty())?;
        }
        if meta.is_dir() {
            self.children(disk, &[&entry.path, b"/".as_slice()].concat())?;
        }
        Ok(())
    }

    /// The entry, and whether it is an opaque directory.
    fn entry(&mut self, disk: &Path, path: Vec<u8>, meta: &Metadata) -> Result<(Entry, bool), WalkError> {
        let kind = self.kind(disk, &path, meta)?;
        if kind == Kind::Whiteout {
            return Ok((Entry::new(path, kind, 0), false));
        }
        // Root's files have no attribute that matters outside a layer, and to ask takes time.
        let ask = self.layer || *self.owners != Owners::Disk || meta.is_dir();
        let (named, opaque) = if ask { self.check_xattrs(disk)? } else { (None, false) };
        let (uid, gid) = match self.owners {
            Owners::Disk => (meta.uid(), meta.gid()),
            Owners::Logical { default, others } => {
                // All names of one thing have one owner, noted under the first.
                let first = if let Kind::Hardlink { target } = &kind { target } else { &path };
                named.or_else(|| others.get(first).copied()).unwrap_or(*default)
            }
        };
        let mode = meta.mode() & 0o7777;
        Ok((Entry { path, kind, mode, uid: uid.into(), gid: gid.into() }, opaque))
    }

    /// Refuses attributes that a layer would lose. Returns the logical owner if one is
    /// named, and whether the directory is opaque.
    fn check_xattrs(&self, disk: &Path) -> Result<(Option<(u32, u32)>, bool), WalkError> {
        let mut list = [0; 4096];
        let used = match rustix::fs::llistxattr(disk, &mut list) {
            Ok(used) => used,
            Err(rustix::io::Errno::OPNOTSUPP) => 0,
            Err(error) => return Err(at(disk)(error.into())),
        };
        let (mut owner, mut opaque) = (None, false);
        for name in list[..used].split(|byte| *byte == 0).filter(|name| !name.is_empty()) {
            let name = lossy(name);
            match &*name {
                OWNER_XATTR => owner = Some(read_owner(disk)?),
                "trusted.overlay.opaque" | "user.overlay.opaque" if self.layer => {
                    return Err(WalkError::Opaque { path: disk.to_owned() });
                }
                "trusted.overlay.opaque" | "user.overlay.opaque" => opaque = true,
                "security.selinux" | DEVICE_XATTR => {}
                _ if name.starts_with("trusted.overlay.") || name.starts_with("user.overlay.") => {}
                _ if self.layer => {
                    return Err(WalkError::Xattr { path: disk.to_owned(), name });
                }
                _ => {}
            }
        }
        Ok((owner, opaque))
    }

    fn kind(&mut self, disk: &Path, path: &[u8], meta: &Metadata) -> Result<Kind, WalkError> {
        let kind = meta.file_type();
        if kind.is_dir() {
            return Ok(Kind::Dir);
        }
        if kind.is_char_device() && meta.rdev() == 0 {
            return Ok(Kind::Whiteout);
        }
        if meta.nlink() > 1 {
            let inode = (meta.dev(), meta.ino());
            if let Some(first) = self.inodes.get(&inode) {
                return Ok(Kind::Hardlink { target: first.clone() });
            }
            self.inodes.insert(inode, path.to_vec());
        }
        if kind.is_symlink() {
            let target = fs::read_link(disk).map_err(at(disk))?;
            return Ok(Kind::Symlink { target: target.into_os_string().into_vec() });
        }
        if kind.is_fifo() {
            return Ok(Kind::Fifo);
        }
        let device = read_device(disk, meta).map_err(at(disk))?;
        Ok(device.unwrap_or(Kind::File { size: meta.len() }))
    }
}

fn read_owner(disk: &Path) -> Result<(u32, u32), WalkError> {
    let mut value = [0; 32];
    let used =
        rustix::fs::lgetxattr(disk, OWNER_XATTR, &mut value).map_err(|error| at(disk)(error.into()))?;
    parse_owner(&value[..used])
        .ok_or_else(|| WalkError::Owner { path: disk.to_owned(), value: lossy(&value[..used]) })
}

/// Reads `uid:gid`.
pub fn parse_owner(text: &[u8]) -> Option<(u32, u32)> {
    let (uid, gid) = str::from_utf8(text).ok()?.split_once(':')?;
    Some((uid.parse().ok()?, gid.parse().ok()?))
}

fn at(path: &Path) -> impl FnOnce(io::Error) -> WalkError + '_ {
    |source| WalkError::Io { path: path.to_owned(), source }
}
