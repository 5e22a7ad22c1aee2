//! Devices in a tree on disk.
//!
//! A real device node would open the host's device to whoever reaches the store, and only root could
//! make it. So a device is an empty file there, with an attribute that says which: `c:1:5` for the
//! character device 1:5.

use std::fs::{File, Metadata};
use std::io;
use std::os::unix::fs::{FileTypeExt, MetadataExt, OpenOptionsExt};
use std::path::Path;

use rustix::fs::{XattrFlags, lgetxattr, lsetxattr};
use rustix::io::Errno;

use super::Kind;

/// Extended attribute that makes an empty file a device.
pub const DEVICE_XATTR: &str = "user.cairn.device";

/// Makes the device `kind` at `path`; anything else is an error.
pub fn make_device(path: &Path, kind: &Kind) -> io::Result<()> {
    let text = match kind {
        Kind::Char { major, minor } => format!("c:{major}:{minor}"),
        Kind::Block { major, minor } => format!("b:{major}:{minor}"),
        _ => return Err(io::ErrorKind::InvalidInput.into()),
    };
    File::options().write(true).create_new(true).mode(0o600).open(path)?;
    Ok(lsetxattr(path, DEVICE_XATTR, text.as_bytes(), XattrFlags::empty())?)
}

/// The device at `path`, if there is one. A real node counts too, so that none is packed as a file.
pub fn read_device(path: &Path, meta: &Metadata) -> io::Result<Option<Kind>> {
    let (kind, id) = (meta.file_type(), meta.rdev());
    let (major, minor) = (rustix::fs::major(id), rustix::fs::minor(id));
    if kind.is_char_device() {
        return Ok(Some(Kind::Char { major, minor }));
    }
    if kind.is_block_device() {
        return Ok(Some(Kind::Block { major, minor }));
    }
    if !kind.is_file() || meta.len() > 0 {
        return Ok(None);
    }
    let mut buffer = [0; 32];
    let length = match lgetxattr(path, DEVICE_XATTR, buffer.as_mut_slice()) {
        Ok(length) => length,
        Err(Errno::NODATA | Errno::NOTSUP) => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let device = std::str::from_utf8(&buffer[..length]).ok().and_then(parse);
    let bad = || io::Error::other(format!("{}: bad {DEVICE_XATTR}", path.display()));
    device.map(Some).ok_or_else(bad)
}

fn parse(text: &str) -> Option<Kind> {
    let (kind, numbers) = text.split_once(':')?;
    let (major, minor) = numbers.split_once(':')?;
    let (major, minor) = (major.parse().ok()?, minor.parse().ok()?);
    match kind {
        "c" => Some(Kind::Char { major, minor }),
        "b" => Some(Kind::Block { major, minor }),
        _ => None,
    }
}
