//! Uncompressed zip files, byte for byte as Yarn writes them, because its lock file has the hashes of those.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufWriter, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use cairn_core::digest::{self, Digest};
use cairn_core::store::{Store, TempDir};
use flate2::CrcReader;

use super::Attempt;

pub(super) const DIRECTORY: u32 = 0o040_755;
pub(super) const FILE: u32 = 0o100_644;
pub(super) const LINK: u32 = 0o120_777;

/// For contents and headers together. Every offset then fits into 32 bits.
const MAX_BYTES: u64 = 2 << 30;
/// 21:50 on 22 June 1984, in the format of MS-DOS.
const TIME_AND_DATE: [u16; 2] = [0xae40, 0x08d6];
/// Unix, and version 6.3 of the format.
const MADE_BY: u16 = 0x033f;
const NAME_IS_UTF8: u16 = 1 << 11;

pub(super) struct Zip {
    scratch: TempDir,
    /// The contents, which wait here because a later entry may replace an earlier one.
    spool: File,
    entries: Vec<Entry>,
    positions: BTreeMap<String, usize>,
    bytes: u64,
}

struct Entry {
    name: String,
    mode: u32,
    start: u64,
    size: u32,
    crc: u32,
}

impl Zip {
    pub fn new(store: &Store) -> Attempt<Zip> {
        let scratch = store.tmp_dir()?;
        let spool = File::create_new(scratch.path().join("spool"))?;
        Ok(Zip { scratch, spool, entries: Vec::new(), positions: BTreeMap::new(), bytes: 0 })
    }

    pub fn contains(&self, name: &str) -> bool {
        self.positions.contains_key(name)
    }

    /// Returns the hash of the content.
    pub fn add(&mut self, name: &str, mode: u32, content: impl Read) -> Attempt<Digest> {
        let (start, mut content) = (self.spool.stream_position()?, CrcReader::new(content.take(MAX_BYTES)));
        let (hash, size) = digest::copy(&mut content, &self.spool)?;
        self.bytes += size + 2 * name.len() as u64 + 76;
        if self.bytes >= MAX_BYTES || name.len() > u16::MAX.into() {
            return Err("it is larger than 2 GiB when unpacked".into());
        }
        let entry = Entry { name: name.to_owned(), mode, start, size: size as u32, crc: content.crc().sum() };
        let position = *self.positions.entry(name.to_owned()).or_insert(self.entries.len());
        match self.entries.get_mut(position) {
            Some(earlier) => *earlier = entry,
            None => self.entries.push(entry),
        }
        Ok(hash)
    }

    /// Writes the file into `directory`, under a name of its own.
    pub fn finish(mut self, directory: &Path) -> io::Result<PathBuf> {
        let path = directory.join(self.scratch.path().file_name().unwrap_or_default());
        let (mut out, mut index, mut offset) = (BufWriter::new(File::create_new(&path)?), Vec::new(), 0);
        for entry in &self.entries {
            let (header, name) = (entry.header(), entry.name.as_bytes());
            let local = [b"PK\x03\x04", &header[..], name].concat();
            out.write_all(&local)?;
            self.spool.seek(SeekFrom::Start(entry.start))?;
            io::copy(&mut (&self.spool).take(entry.size.into()), &mut out)?;
            // The zeros are the comment's length, the disk and the internal attributes.
            let place = [shorts(&[0, 0, 0]), longs(&[entry.mode << 16, offset])].concat();
            index.extend([b"PK\x01\x02", &shorts(&[MADE_BY])[..], &header, &place, name].concat());
            offset += local.len() as u32 + entry.size;
        }
        // Go's reader accepts a count that has wrapped around.
        let count = self.entries.len() as u16;
        let end =
            [shorts(&[0, 0, count, count]), longs(&[index.len() as u32, offset]), shorts(&[0])].concat();
        out.write_all(&[&index[..], b"PK\x05\x06", &end].concat())?;
        out.flush()?;
        Ok(path)
    }
}

impl Entry {
    /// The fields that the local header and the index have in common.
    fn header(&self) -> Vec<u8> {
        let needed_version = if self.mode == DIRECTORY { 20 } else { 10 };
        let flags = if self.name.is_ascii() { 0 } else { NAME_IS_UTF8 };
        let (method, extra_length) = (0, 0);
        [
            shorts(&[needed_version, flags, method]),
            shorts(&TIME_AND_DATE),
            longs(&[self.crc, self.size, self.size]),
            shorts(&[self.name.len() as u16, extra_length]),
        ]
        .concat()
    }
}

fn shorts(numbers: &[u16]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_le_bytes()).collect()
}

fn longs(numbers: &[u32]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_le_bytes()).collect()
}
