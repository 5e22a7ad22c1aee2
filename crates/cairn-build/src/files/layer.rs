//! From what a step left on disk to a tree, and from a tree to a layer.
//!
//! Trees of a final stage become layers, which BuildKit writes in its own way: a
//! directory that hides all below it says one by one what it hides, and what is the
//! same as below is left out.

use std::fs;
use std::io::{self};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use cairn_core::disk::if_present;
use cairn_core::disk::set_time;
use cairn_core::store::Store;
use cairn_core::text::lossy;
use cairn_core::{image, tar};

use super::Error;
use crate::copy::upper::EPOCH;
use crate::owner::{self};
use crate::times::Comparison;
use crate::view::{Node, View, join};

/// Writes the tree at `root` as a layer into the store.
pub fn pack(store: &Store, root: &Path, owners: &tar::Owners, date: u32) -> Result<image::Layer, Error> {
    let (digest, size) = tar::write_dated_tree(root, owners, date, store.blob_writer()?)?.commit(None)?;
    Ok(image::Layer { digest, size })
}

/// Whether a tree removes nothing from those below it.
pub fn is_plain(root: &Path) -> io::Result<bool> {
    let mut plain = true;
    walk(root, b"", &mut |disk, _, meta| {
        plain &= !removes(disk, meta)?;
        Ok(())
    })?;
    Ok(plain)
}

/// Whether a file hides something of the trees below.
pub fn removes(disk: &Path, meta: &fs::Metadata) -> io::Result<bool> {
    Ok(owner::is_whiteout(meta) || meta.is_dir() && owner::is_opaque(disk, meta)?)
}

/// Makes the tree at `root`, which stands on `below`, say what a layer says: what it
/// hides one by one, and nothing that is below already.
///
/// # Errors
///
/// A file that is dated before 1970: a layer has no such date.
pub fn settle(root: &Path, below: &View) -> Result<(), Error> {
    let mut opaque = Vec::new();
    let mut old = None;
    walk(root, b"", &mut |disk, path, meta| {
        if meta.mtime() < 0 {
            old.get_or_insert_with(|| lossy(path));
        }
        if meta.is_dir() && owner::is_opaque(disk, meta)? {
            opaque.push(path.to_vec());
        }
        Ok(())
    })?;
    if let Some(path) = old {
        return Err(Error::BeforeEpoch(path));
    }
    for path in &opaque {
        spell_out(root, below, path)?;
    }
    Ok(())
}

/// Sets all times in the tree at `root` to the epoch.
pub fn forget_times(root: &Path) -> io::Result<()> {
    set_time(root, EPOCH)?;
    walk(root, b"", &mut |disk, _, _| set_time(disk, EPOCH))
}

/// Gives `date` to what a step has written since it `began`, if the clock has not reached that date. A layer would
/// keep such a time, because it is earlier.
pub fn postdate(root: &Path, began: SystemTime, date: u32) -> io::Result<()> {
    // The kernel stamps files by a coarser clock.
    let began = began.duration_since(UNIX_EPOCH).unwrap_or_default().as_secs() as i64 - 1;
    let early = began..i64::from(date);
    if early.is_empty() {
        return Ok(());
    }
    walk(root, b"", &mut |disk, _, meta| match early.contains(&meta.mtime()) {
        true => set_time(disk, (date.into(), 0)),
        false => Ok(()),
    })
}

/// Undoes what adding or removing a name has done to the time of a directory, where a layer has that time.
fn keep_time(disk: &Path, meta: &fs::Metadata, view: &View) -> io::Result<()> {
    if view.date == EPOCH { Ok(()) } else { set_time(disk, (meta.mtime(), meta.mtime_nsec())) }
}

/// Takes out of the tree that `above` shows all that is the same in `below`, a directory only if
/// nothing in it is left. `above` is a view of that tree alone.
///
/// The same means, as in BuildKit: kind, permissions and owner, and of what is no directory size
/// and what [`Comparison::is_same`] says.
pub fn prune(above: &View, below: &View, files: &mut Comparison<'_>) -> Result<(), Error> {
    if let (Some(dir), Some(place)) = (above.root()?, below.root()?) {
        prune_directory((above, &dir), (below, &place), files)?;
    }
    Ok(())
}

/// Whether nothing is left of `dir`.
fn prune_directory(
    (above, dir): (&View, &Node),
    (below, place): (&View, &Node),
    files: &mut Comparison<'_>,
) -> Result<bool, Error> {
    let mut empty = true;
    let disk = above.disk(dir);
    for entry in fs::read_dir(&disk)?.collect::<io::Result<Vec<_>>>()? {
        // A whiteout is not seen in the view, and stays.
        let node = above.child(dir, entry.file_name().as_bytes())?;
        let there = below.child(place, entry.file_name().as_bytes())?;
        let (Some(node), Some(there)) = (node, there) else {
            empty = false;
            continue;
        };
        let both_directories = node.meta.is_dir() && there.meta.is_dir();
        if both_directories && !prune_directory((above, &node), (below, &there), files)?
            || !is_same((above, &node), (below, &there), files)?
        {
            empty = false;
            continue;
        }
        let path = entry.path();
        let meta = fs::symlink_metadata(&disk)?;
        owner::with_mode(&disk, &meta, 0o700, || {
            if node.meta.is_dir() { fs::remove_dir(&path) } else { fs::remove_file(&path) }
        })?;
    }
    keep_time(&disk, &dir.meta, below)?;
    Ok(empty)
}

fn is_same(
    (above, node): (&View, &Node),
    (below, there): (&View, &Node),
    files: &mut Comparison<'_>,
) -> Result<bool, Error> {
    if node.meta.mode() != there.meta.mode()
        || above.device(node)? != below.device(there)?
        || above.owner(node)? != below.owner(there)?
    {
        return Ok(false);
    }
    if node.meta.is_dir() {
        return Ok(true);
    }
    Ok(node.meta.len() == there.meta.len() && files.is_same(above, node, below, there)?)
}

/// Replaces "all below is hidden" by a mark for each name that is hidden.
fn spell_out(root: &Path, below: &View, path: &[u8]) -> io::Result<()> {
    use std::ffi::OsStr;
    let disk = root.join(OsStr::from_bytes(path));
    owner::clear_opaque(&disk)?;
    let Some(hidden) = below.lookup(path, false)?.filter(|node| node.meta.is_dir()) else {
        return Ok(());
    };
    let meta = fs::symlink_metadata(&disk)?;
    for node in below.children(&hidden)? {
        let name = disk.join(OsStr::from_bytes(node.name()));
        match if_present(fs::symlink_metadata(&name))? {
            Some(kept) if kept.is_dir() && node.meta.is_dir() => spell_out(root, below, &node.path)?,
            Some(_) => {}
            None => owner::with_mode(&disk, &meta, 0o700, || owner::make_whiteout(&name))?,
        }
    }
    keep_time(&disk, &meta, below)
}

/// Called with a place on disk, the path in the tree, and what is there.
pub type Visit<'a> = dyn FnMut(&Path, &[u8], &fs::Metadata) -> io::Result<()> + 'a;

/// Calls `visit(on disk, path, metadata)` for everything below `root`, a directory
/// before what is in it.
pub fn walk(root: &Path, path: &[u8], visit: &mut Visit<'_>) -> io::Result<()> {
    let list = || -> io::Result<Vec<_>> {
        fs::read_dir(root)?.map(|entry| entry.and_then(|e| Ok((e.metadata()?, e)))).collect()
    };
    let entries = match list() {
        // On disk the directory is ours, but its mode is the image's.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
            let meta = fs::symlink_metadata(root)?;
            if meta.uid() != rustix::process::geteuid().as_raw() {
                return Err(error);
            }
            owner::with_mode(root, &meta, 0o700, list)?
        }
        entries => entries.map_err(|error| name_long_path(error, path))?,
    };
    for (meta, entry) in entries {
        let disk = entry.path();
        let inner = join(path, entry.file_name().as_bytes());
        visit(&disk, &inner, &meta).map_err(|error| name_long_path(error, &inner))?;
        if meta.is_dir() {
            walk(&disk, &inner, visit)?;
        }
    }
    Ok(())
}

/// Says which path is meant if the kernel finds one too long.
fn name_long_path(error: io::Error, path: &[u8]) -> io::Error {
    if error.kind() != io::ErrorKind::InvalidFilename {
        return error;
    }
    let start: String = lossy(path).chars().take(80).collect();
    let message =
        format!("/{start}… is too long: a path may have 4096 bytes, including the store's directory");
    io::Error::new(error.kind(), message)
}
