//! From the bytes of a layer to a directory on disk.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use rustix::fs::lsetxattr;
use rustix::fs::{CWD, FileType, Mode, XattrFlags};

use super::{Entry, Kind, OWNER_XATTR, Owners, ReadError, Reader, make_device};
use crate::disk::set_mode;
use crate::disk::set_time;

/// Why a layer cannot become a directory.
#[derive(Debug, thiserror::Error)]
pub enum ExtractError {
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
    #[error("an archive that is not read as a layer may lead anywhere")]
    NoLayer,
    #[error("{path} is not empty")]
    NotEmpty { path: PathBuf },
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// Unpacks a layer into the existing, empty directory `root`.
///
/// Because `root` is empty, because every parent must be a directory of the same layer
/// and because nothing comes twice, no path can lead through a symbolic link and
/// nothing outside `root` is touched. All times become 0. Deletions become what
/// overlayfs understands.
///
/// With [`Owners::Disk`] files get their true owner (only root can); with
/// [`Owners::Logical`] the owner is kept aside. Returned is what
/// [`super::write_tree`] needs to give the same layer again.
pub fn extract<R: Read>(
    reader: &mut Reader<R>,
    root: &Path,
    owners: &Owners,
) -> Result<Owners, ExtractError> {
    if !reader.has_rules() {
        return Err(ExtractError::NoLayer);
    }
    if fs::read_dir(root).map_err(at(root))?.next().is_some() {
        return Err(ExtractError::NotEmpty { path: root.to_owned() });
    }
    let mut target = Target { root, owners: owners.clone(), dirs: Vec::new() };
    while let Some(entry) = reader.next_entry()? {
        let path = root.join(OsStr::from_bytes(&entry.path));
        target.add(&entry, &path, reader).map_err(at(&path))?;
    }
    for (path, mode) in target.dirs.iter().rev() {
        set_mode(path, *mode).and_then(|()| set_time(path, (0, 0))).map_err(at(path))?;
    }
    Ok(target.owners)
}

struct Target<'a> {
    root: &'a Path,
    owners: Owners,
    /// Directories and their final modes: a mode without write permission must not
    /// stand in the way of what comes inside.
    dirs: Vec<(PathBuf, u32)>,
}

impl Target<'_> {
    /// The reader has seen to it that the parent is a directory of this layer.
    fn add(&mut self, entry: &Entry, path: &Path, data: &mut dyn Read) -> io::Result<()> {
        match &entry.kind {
            Kind::Whiteout => return make_node(path, FileType::CharacterDevice),
            // Overlayfs is mounted with `userxattr` for everybody, root too.
            Kind::Opaque => return Ok(lsetxattr(path, "user.overlay.opaque", b"y", XattrFlags::empty())?),
            // What the target is was settled by its own entry.
            Kind::Hardlink { target } => {
                return fs::hard_link(self.root.join(OsStr::from_bytes(target)), path);
            }
            Kind::Dir => {
                fs::create_dir(path)?;
                self.dirs.push((path.to_owned(), entry.mode));
            }
            Kind::File { .. } => {
                io::copy(data, &mut File::options().write(true).create_new(true).mode(0o600).open(path)?)?;
            }
            Kind::Symlink { target } => std::os::unix::fs::symlink(OsStr::from_bytes(target), path)?,
            Kind::Fifo => make_node(path, FileType::Fifo)?,
            Kind::Char { .. } | Kind::Block { .. } => make_device(path, &entry.kind)?,
        }
        self.set_owner(path, entry)?;
        // After the owner: changing that clears setuid.
        if !matches!(entry.kind, Kind::Dir | Kind::Symlink { .. }) {
            set_mode(path, entry.mode)?;
        }
        set_time(path, (0, 0))
    }

    fn set_owner(&mut self, path: &Path, entry: &Entry) -> io::Result<()> {
        let id = |id: u64| u32::try_from(id).expect("the reader admits only 32-bit ids");
        let owner = (id(entry.uid), id(entry.gid));
        match &mut self.owners {
            Owners::Disk => std::os::unix::fs::lchown(path, Some(owner.0), Some(owner.1)),
            Owners::Logical { default, .. } if *default == owner => Ok(()),
            Owners::Logical { .. } if !matches!(entry.kind, Kind::Symlink { .. } | Kind::Fifo) => {
                let value = format!("{}:{}", owner.0, owner.1);
                Ok(lsetxattr(path, OWNER_XATTR, value.as_bytes(), XattrFlags::empty())?)
            }
            Owners::Logical { others, .. } => {
                others.insert(entry.path.clone(), owner);
                Ok(())
            }
        }
    }
}

fn make_node(path: &Path, kind: FileType) -> io::Result<()> {
    Ok(rustix::fs::mknodat(CWD, path, kind, Mode::RUSR, 0)?)
}

fn at(path: &Path) -> impl FnOnce(io::Error) -> ExtractError + '_ {
    |source| ExtractError::Io { path: path.to_owned(), source }
}
