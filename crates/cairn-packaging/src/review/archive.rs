//! Reading source archives without unpacking them: no name of a stranger reaches the disk.

use crate::archive::{self, Error, Limits};
use cairn_core::digest::{Digest, Hasher};
use cairn_core::tar::Kind;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek, Write};

/// How much of a file is looked at to call it text or binary.
const LOOKED_AT: usize = 8192;
/// The longest text that is shown, in bytes.
pub const MAX_SHOWN: u64 = 4 << 20;

/// A file of an archive.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    /// Of its content; of a link, of its target.
    pub digest: Digest,
    pub bytes: u64,
    /// It has a zero byte near its beginning.
    pub binary: bool,
    pub link: bool,
}

/// Every file by its path without the archive's own directory. A source that is not an archive
/// is one file without a name.
pub fn list(file: File) -> io::Result<BTreeMap<String, Item>> {
    let mut items = BTreeMap::new();
    each(file, |path, kind, data| {
        let mut hasher = Hasher::new();
        let mut head = Vec::new();
        let (link, binary) = match kind {
            Kind::Symlink { target } | Kind::Hardlink { target } => {
                hasher.update(target);
                (true, false)
            }
            _ => {
                data.take(LOOKED_AT as u64).read_to_end(&mut head)?;
                hasher.update(&head);
                io::copy(data, &mut hasher)?;
                (false, head.contains(&0))
            }
        };
        let (digest, bytes) = hasher.finish();
        items.insert(path, Item { digest, bytes, binary, link });
        Ok(())
    })?;
    Ok(items)
}

/// The content of every file that `wanted` names.
pub fn read(
    file: File,
    wanted: impl Fn(&str) -> bool,
    mut take: impl FnMut(&str, &[u8]) -> io::Result<()>,
) -> io::Result<()> {
    each(file, |path, _, data| {
        if wanted(&path) {
            let mut bytes = Vec::new();
            data.take(MAX_SHOWN).read_to_end(&mut bytes)?;
            take(&path, &bytes)?;
        }
        Ok(())
    })
}

/// Calls `see` for every file and link. What is no archive is one file without a name.
fn each(
    mut file: File,
    mut see: impl FnMut(String, &Kind, &mut dyn Read) -> io::Result<()>,
) -> io::Result<()> {
    let result = archive::entries(&file, Limits::default(), &mut |path, kind, data| {
        let seen = matches!(kind, Kind::File { .. } | Kind::Symlink { .. } | Kind::Hardlink { .. });
        let inner = path.split_once('/').map_or(path, |(_, inner)| inner);
        if seen { see(inner.to_owned(), kind, data) } else { Ok(()) }
    });
    match result {
        Err(Error::Unknown) => {
            file.rewind()?;
            see(String::new(), &Kind::File { size: 0 }, &mut file)
        }
        Err(Error::Read(error)) => Err(error),
        Err(error) => Err(io::Error::new(io::ErrorKind::InvalidData, error.to_string())),
        Ok(()) => Ok(()),
    }
}

/// Writes bytes to a new file.
pub fn write(path: &std::path::Path, bytes: &[u8]) -> io::Result<()> {
    File::create_new(path)?.write_all(bytes)
}
