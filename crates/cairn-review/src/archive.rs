//! Reading source archives without unpacking them: no name of a stranger reaches the disk.

use cairn_core::tar::{Entry, Kind};
use cairn_core::text::visible_line;
use cairn_core::{Digest, digest};
use cairn_packed::archive::{self, Error, Limits, OnEntry};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read, Seek};
use std::path::{Path, PathBuf};

/// How much of a file is searched for a zero byte.
const LOOKED_AT: u64 = 8192;

/// An entry of an archive.
#[derive(Debug)]
pub struct Item {
    /// Its place in the archive, from 0.
    pub position: usize,
    /// Its kind, mode and link target, in words.
    pub attributes: String,
    /// Only a regular file has one.
    pub content: Option<Digest>,
    pub bytes: u64,
    /// It has a zero byte near its beginning.
    pub is_binary: bool,
}

/// A path, and how many earlier entries have the same one.
pub type Key = (Vec<u8>, usize);

/// What an archive holds. Any other file counts as an archive of one file without a name.
#[derive(Debug, Default)]
pub struct Archive {
    file: PathBuf,
    /// The directory that holds everything, with its slash, or else nothing. It is not part of the keys.
    pub top: Vec<u8>,
    pub items: BTreeMap<Key, Item>,
    /// Whether the file has bytes besides the contents of its items.
    pub has_framing: bool,
}

impl Archive {
    pub fn read(file: &Path) -> io::Result<Archive> {
        let mut entries = Vec::new();
        let has_framing = each(file, &mut |entry, data| {
            let mut head = Vec::new();
            data.take(LOOKED_AT).read_to_end(&mut head)?;
            let (hash, bytes) = digest::copy(head.as_slice().chain(data), io::sink())?;
            let item = Item {
                position: entries.len(),
                attributes: attributes(entry),
                content: if matches!(entry.kind, Kind::File { .. }) { Some(hash) } else { None },
                bytes,
                is_binary: head.contains(&0),
            };
            let slash: &[u8] = if entry.kind == Kind::Dir { b"/" } else { b"" };
            entries.push(([&entry.path, slash].concat(), item));
            Ok(())
        })?;
        let top = top_directory(entries.iter().map(|(path, _)| path.as_slice())).to_vec();
        let (mut items, mut counts) = (BTreeMap::new(), BTreeMap::new());
        for (path, item) in entries {
            let inner = path[top.len()..].to_vec();
            let earlier = counts.entry(path).and_modify(|count| *count += 1).or_insert(0);
            items.insert((inner, *earlier), item);
        }
        Ok(Archive { file: file.to_owned(), top, items, has_framing })
    }

    /// Copies the files with these hashes into a directory, each named by its hash.
    pub fn extract(&self, wanted: &BTreeSet<Digest>, directory: &Path) -> io::Result<()> {
        let files = self.items.values().filter_map(|item| Some((item.position, item.content?)));
        let files: BTreeMap<usize, Digest> = files.filter(|(_, hash)| wanted.contains(hash)).collect();
        if files.is_empty() {
            return Ok(());
        }
        let mut position = 0;
        each(&self.file, &mut |_, data| {
            if let Some(hash) = files.get(&position) {
                io::copy(data, &mut File::create(directory.join(hash.hex()))?)?;
            }
            position += 1;
            Ok(())
        })?;
        Ok(())
    }

    /// How many paths both archives have. One with equal contents counts twice.
    pub fn likeness(&self, other: &Archive) -> usize {
        let files = self.items.iter().filter(|(_, item)| item.content.is_some());
        files
            .filter_map(|(key, item)| Some(1 + usize::from(other.items.get(key)?.content == item.content)))
            .sum()
    }
}

fn top_directory<'a>(mut paths: impl Iterator<Item = &'a [u8]>) -> &'a [u8] {
    let first = paths.next().unwrap_or_default();
    let top = &first[..first.iter().position(|byte| *byte == b'/').map_or(0, |slash| slash + 1)];
    if paths.all(|path| path.starts_with(top)) { top } else { &[] }
}

fn attributes(entry: &Entry) -> String {
    let kind = match &entry.kind {
        Kind::File { .. } => "file".to_owned(),
        Kind::Dir => "directory".to_owned(),
        Kind::Symlink { target } => format!("link to {}", escaped(target)),
        Kind::Hardlink { target } => format!("hard link to {}", escaped(target)),
        Kind::Fifo => "named pipe".to_owned(),
        Kind::Char { major, minor } => format!("character device {major}:{minor}"),
        Kind::Block { major, minor } => format!("block device {major}:{minor}"),
        Kind::Whiteout => "whiteout".to_owned(),
        Kind::Opaque => "opaque whiteout".to_owned(),
    };
    format!("{kind}, mode {:o}", entry.mode)
}

/// A name as text. Backslashes are doubled, so that no two names look the same.
pub fn escaped(name: &[u8]) -> String {
    name.split(|byte| *byte == b'\\').map(visible_line).collect::<Vec<_>>().join(r"\\")
}

/// Calls `see` for every entry. Returns whether the file is an archive.
fn each(file: &Path, see: OnEntry<'_>) -> io::Result<bool> {
    let mut file = File::open(file)?;
    match archive::entries(&file, Limits::default(), see) {
        Err(Error::Unknown) => {
            file.rewind()?;
            see(&Entry::file("", 0), &mut file)?;
            Ok(false)
        }
        Err(Error::Read(error)) => Err(error),
        Err(error) => Err(io::Error::new(io::ErrorKind::InvalidData, error.to_string())),
        Ok(()) => Ok(true),
    }
}
