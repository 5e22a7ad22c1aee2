//! `ADD archive.tar /dir`: local archives are unpacked.
//!
//! An archive is what begins with the header of a tar entry, as it is or inside one of
//! one of four compressions, whatever its name. Anything else is
//! copied as it is, a compressed text, too. An archive that cannot be unpacked is an
//! error and never copied, since another engine might unpack it.

use std::fs::File;
use std::io::{self, Read, Seek};
use std::path::Path;

use cairn_core::path::split;
use cairn_core::tar;
use cairn_core::text::lossy;
use cairn_packed::Packing;
use cairn_packed::archive::{head, is_tar};

use super::upper::{Attributes, EPOCH, Upper};
use super::{Copy, Error};
use crate::view::{Inner, Node, View, join};

/// Unpacks `node` if it is an archive; `false` if it is an ordinary file.
pub fn unpack(copy: &Copy<'_>, from: &View, node: &Node, to: &mut Upper) -> Result<bool, Error> {
    if !node.meta.is_file() {
        return Ok(false);
    }
    let name = format!("/{}", lossy(&node.path));
    from.with_file(node, |file| unpack_file(copy, file, &name, to))
}

/// As [`unpack`], for a file that is already open.
pub fn unpack_file(copy: &Copy<'_>, file: &mut File, name: &str, to: &mut Upper) -> Result<bool, Error> {
    let Some(packing) = packing(file)? else { return Ok(false) };
    let bytes: Box<dyn Read + '_> = match packing {
        Some(packing) => packing.unpack(file),
        None => Box::new(io::BufReader::new(file)),
    };
    unpack_tar(copy, bytes, name, to)?;
    Ok(true)
}

/// Whether `ADD` would unpack this file.
pub fn is_archive(path: &Path) -> io::Result<bool> {
    Ok(packing(&mut File::open(path)?)?.is_some())
}

/// How an archive is compressed, if it is; `None` if the file is no archive.
fn packing(file: &mut File) -> io::Result<Option<Option<Packing>>> {
    let mut start = head(file)?;
    file.rewind()?;
    let packing = Packing::of(&start).filter(Packing::is_added);
    if let Some(packing) = packing {
        // What cannot be decompressed at all only looks compressed by chance.
        start = head(&mut packing.unpack(&mut *file)).unwrap_or_default();
        file.rewind()?;
    }
    Ok(is_tar(&start).then_some(packing))
}

fn unpack_tar(copy: &Copy<'_>, bytes: Box<dyn Read + '_>, name: &str, to: &mut Upper) -> Result<(), Error> {
    let dest = to.make_directories(copy.dest.as_bytes(), copy.owner.unwrap_or((0, 0)))?;
    let bad = |error: tar::ReadError| Error::Archive(name.to_owned(), error.to_string());
    let id = |id: u64| u32::try_from(id).expect("the reader admits only 32-bit ids");
    let mut reader = tar::Reader::new(bytes, tar::Strictness::Archive);
    // The directory of the last entry: the next one mostly lies there, too.
    let mut last: Option<(Vec<u8>, Inner)> = None;
    while let Some(entry) = reader.next_entry().map_err(bad)? {
        let (dir, file) = split(&entry.path);
        let inside = match last.take().filter(|(known, _)| known == dir) {
            Some((_, inside)) => inside,
            None => to.enter(&dest, dir, (0, 0))?,
        };
        let path = join(&inside, file);
        // `--chown` is for the directory only, as in BuildKit.
        let owner = (id(entry.uid), id(entry.gid));
        let new = Attributes { owner, mode: entry.mode, mtime: time(reader.mtime()) };
        to.replace(&path, entry.kind == tar::Kind::Dir)?;
        last = Some((dir.to_vec(), inside));
        match &entry.kind {
            tar::Kind::Dir => to.directory(&path, &new)?,
            tar::Kind::File { .. } => to.file(&path, &mut reader, &new)?,
            tar::Kind::Symlink { target } => to.symlink(&path, target, &new)?,
            tar::Kind::Hardlink { target } => {
                let (dir, file) = split(target);
                let first = join(&to.view().walk(&dest, dir, true)?.0, file);
                to.hard_link(&path, &first)?;
            }
            tar::Kind::Fifo | tar::Kind::Char { .. } | tar::Kind::Block { .. } => {
                to.special(&path, &entry.kind, &new)?;
            }
            tar::Kind::Whiteout | tar::Kind::Opaque => {
                let why = format!("{} means a deletion", lossy(&entry.path));
                return Err(Error::Archive(name.to_owned(), why));
            }
        }
    }
    Ok(())
}

/// The time that stock engines give a file: there is none before 1970.
fn time(stated: (i64, i64)) -> (i64, i64) {
    if stated.0 < 0 { EPOCH } else { stated }
}
