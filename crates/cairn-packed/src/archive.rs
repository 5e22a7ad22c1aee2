//! Archives as streams of files: tar, plain or packed in any way that [`Packing`] knows.
//!
//! A packed file that holds no tar is an archive with one file that has no name. A Debian
//! package is an archive of its members.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use cairn_core::tar::{Entry, Kind, ReadError, Reader, Strictness};
use cairn_core::text::lossy;

use crate::Packing;

/// How much of a file decides what it is.
pub const HEAD: usize = 512;

/// How a Debian package begins: as an `ar` archive, with this first member.
const DEB: &[u8] = b"!<arch>\ndebian-binary";

/// Ceilings. What goes over one is an error, never a short result.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Bytes after unpacking, of all files together and of what pads them.
    pub bytes: u64,
    /// Files.
    pub files: u64,
}

impl Default for Limits {
    /// Twice what the largest source of the tree, the Linux kernel, needs.
    fn default() -> Self {
        Self { bytes: 4 << 30, files: 250_000 }
    }
}

/// Why an archive cannot be read to its end.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// What is packed is damaged, or not what it says.
    #[error("{0}")]
    Read(#[from] io::Error),
    /// The tar inside.
    #[error("{0}")]
    Tar(#[from] ReadError),
    /// More than the ceiling.
    #[error("more than {0} bytes or {1} files after unpacking", limits.bytes, limits.files)]
    TooLarge {
        /// Which ceiling.
        limits: Limits,
    },
    /// No archive at all.
    #[error("neither tar nor compressed with gzip, bzip2, xz, lzip or zstd")]
    Unknown,
}

/// What is done with a file: its path and its content.
pub type OnFile<'a> = &'a mut dyn FnMut(&str, &mut dyn Read) -> io::Result<()>;
/// What is done with an entry of any kind.
pub type OnEntry<'a> = &'a mut dyn FnMut(&Entry, &mut dyn Read) -> io::Result<()>;

/// Calls `file(path, content)` for every regular file, in the archive's order.
///
/// # Errors
///
/// What is damaged, too large, or no archive. What was seen before was there.
pub fn walk(source: impl Read, limits: Limits, file: OnFile<'_>) -> Result<(), Error> {
    entries(source, limits, &mut |entry, content| match entry.kind {
        Kind::File { .. } => file(&lossy(&entry.path), content),
        _ => Ok(()),
    })
}

/// Calls `entry` for everything in an archive.
///
/// # Errors
///
/// As [`walk`].
pub fn entries(mut source: impl Read, limits: Limits, entry: OnEntry<'_>) -> Result<(), Error> {
    let head = head(&mut source)?;
    let packing = Packing::of(&head);
    let source = Cursor::new(head).chain(source);
    let unpacked: Box<dyn Read + '_> = match packing {
        Some(packing) => packing.unpack(source),
        None => Box::new(source),
    };
    // One byte more than allowed tells too large from just large enough.
    let mut counted = unpacked.take(limits.bytes + 1);
    let result = unpacked_entries(&mut counted, packing.is_some(), limits, entry);
    if counted.limit() == 0 {
        return Err(Error::TooLarge { limits });
    }
    result
}

fn unpacked_entries(
    source: &mut impl Read,
    packed: bool,
    limits: Limits,
    entry: OnEntry<'_>,
) -> Result<(), Error> {
    let head = head(source)?;
    let (is_tar, is_deb) = (is_tar(&head), head.starts_with(DEB));
    let mut whole = Cursor::new(head).chain(source);
    if is_deb && !is_tar {
        return deb_members(whole, limits, entry);
    }
    if !is_tar {
        return if packed { Ok(entry(&Entry::file("", 0), &mut whole)?) } else { Err(Error::Unknown) };
    }
    let mut reader = Reader::new(BufReader::with_capacity(64 << 10, whole), Strictness::Archive);
    let mut files = 0;
    while let Some(next) = reader.next_entry()? {
        files += 1;
        if files > limits.files {
            return Err(Error::TooLarge { limits });
        }
        entry(&next, &mut reader)?;
    }
    Ok(())
}

/// After 8 bytes of magic, each member has 60 bytes of header and is padded to an even length.
fn deb_members(source: impl Read, limits: Limits, entry: OnEntry<'_>) -> Result<(), Error> {
    let damaged = || io::Error::new(io::ErrorKind::InvalidData, "a damaged Debian package");
    let mut source = BufReader::new(source);
    source.read_exact(&mut [0; 8])?;
    for _ in 0..=limits.files {
        if source.fill_buf()?.is_empty() {
            return Ok(());
        }
        let mut header = [0; 60];
        source.read_exact(&mut header)?;
        let name = lossy(&header[..16]);
        let size: u64 = lossy(&header[48..58]).trim_end().parse().map_err(|_| damaged())?;
        let mut padded = source.by_ref().take(size + size % 2);
        entry(&Entry::file(name.trim_end_matches([' ', '/']), size), &mut padded.by_ref().take(size))?;
        io::copy(&mut padded, &mut io::sink())?;
        if padded.limit() > 0 {
            return Err(damaged().into());
        }
    }
    Err(Error::TooLarge { limits })
}

/// Whether bytes begin like a tar archive: the sum of its first header is right. Old
/// archives have no magic.
pub fn is_tar(head: &[u8]) -> bool {
    head.first_chunk().is_some_and(cairn_core::tar::is_header)
}

/// Whether bytes begin like something [`walk`] can look into.
pub fn is_archive(head: &[u8]) -> bool {
    is_tar(head) || head.starts_with(DEB) || Packing::of(head).is_some()
}

/// The first [`HEAD`] bytes, fewer only at the end.
pub fn head(source: &mut (impl Read + ?Sized)) -> io::Result<Vec<u8>> {
    let mut head = Vec::with_capacity(HEAD);
    source.take(HEAD as u64).read_to_end(&mut head)?;
    Ok(head)
}
