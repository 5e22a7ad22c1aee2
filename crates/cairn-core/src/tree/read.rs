//! One text file of the tree: never through a link that leaves its directory, never without an end.
//!
//! Git carries links, so `.containerignore` may point at `/dev/zero` or at a file of the host.

use std::fs::{File, Metadata};
use std::io::{self, Read};
use std::path::Path;

use rustix::fs::{CWD, Mode, OFlags, ResolveFlags, openat, openat2};
use rustix::io::Errno;

use super::Error;
use super::load::at;
use super::load::invalid;
use crate::failure::{Failure, doing};
use crate::text;

/// No text of a tree is larger, in bytes.
pub const MAX_TEXT: u64 = 16 << 20;

/// The text file at `name` below `directory`, without a byte order mark; `None` if there is none.
///
/// A link counts if it stays below `directory`. Anything else but a file is an error, as is text
/// that [`text::decode`] refuses or that is larger than [`MAX_TEXT`].
pub fn read_text(directory: &Path, name: &str) -> Result<Option<String>, Error> {
    let path = directory.join(name);
    let Some((file, meta)) = open(directory, name)? else { return Ok(None) };
    if meta.len() > MAX_TEXT {
        return Err(invalid(&path, "larger than 16 MiB"));
    }
    let mut bytes = Vec::with_capacity(meta.len() as usize);
    file.take(MAX_TEXT).read_to_end(&mut bytes).map_err(at(&path))?;
    Ok(Some(text::decode(&bytes).map_err(|why| invalid(&path, why))?.into_owned()))
}

/// The same for a file of settings or records, where a missing one is empty.
pub fn read_or_empty(directory: &Path, name: &str) -> Result<String, Failure> {
    Ok(read_text(directory, name).map_err(doing(format!("read {name}")))?.unwrap_or_default())
}

/// Opens a regular file in `directory`; `None` if nothing has that name.
fn open(directory: &Path, name: &str) -> Result<Option<(File, Metadata)>, Error> {
    let path = directory.join(name);
    // Without NONBLOCK a pipe would wait for somebody to write.
    let flags = OFlags::RDONLY | OFlags::CLOEXEC | OFlags::NONBLOCK;
    // NOFOLLOW watches the last name only.
    let plain = match name.contains('/') {
        true => Err(Errno::LOOP),
        false => openat(CWD, &path, flags | OFlags::NOFOLLOW, Mode::empty()),
    };
    // Most packages have no ignore file.
    if let Err(Errno::NOENT) = plain {
        return Ok(None);
    }
    let opened = plain.or_else(|error| {
        if error != Errno::LOOP {
            return Err(error);
        }
        let directory = openat(CWD, directory, OFlags::PATH | OFlags::CLOEXEC, Mode::empty())?;
        openat2(directory, name, flags, Mode::empty(), ResolveFlags::BENEATH | ResolveFlags::NO_MAGICLINKS)
    });
    let file = match opened {
        Ok(file) => File::from(file),
        Err(Errno::NOENT) if path.is_symlink() => {
            return Err(invalid(&path, "a link to a file that does not exist"));
        }
        Err(Errno::NOENT) => return Ok(None),
        Err(Errno::XDEV | Errno::LOOP) => {
            return Err(invalid(&path, "a link out of its directory, which is never followed"));
        }
        Err(error) => return Err(at(&path)(io::Error::from(error))),
    };
    let meta = file.metadata().map_err(at(&path))?;
    match meta.is_file() {
        true => Ok(Some((file, meta))),
        false => Err(invalid(&path, "not a regular file")),
    }
}
