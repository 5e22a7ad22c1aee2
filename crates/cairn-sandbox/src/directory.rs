//! A directory's entries in one order, whatever disk they are on.
//!
//! Every filesystem has an order of its own: ext4's even differs from disk to disk, since it
//! hashes names with a random seed. So init reads the directory to its end and gives the
//! entries in the order of a hash that is the same everywhere. The position in a directory is
//! that hash too, as on ext4: reading goes on behind it whatever was made or removed meanwhile.
//!
//! ```text
//!   position    0 the beginning    1 "."    2 ".."    3… a name's hash    END nothing is left
//!
//!   ino 8 | offset 8 | length 2 | type 1 | name, zero-terminated, padded     getdents64
//!   ino w | offset w | length 2 | name, zero-terminated, padded | type 1     getdents, w-byte words
//! ```

use std::os::fd::BorrowedFd;

use rustix::fs::{SeekFrom, Stat, seek};
use rustix::io::Errno;

use crate::sys::{self, Memory};

/// The largest offset that 32-bit programs and every filesystem take.
const END: u32 = i32::MAX as u32;
const OFFSET: std::ops::Range<usize> = 8..16;
const LENGTH: std::ops::Range<usize> = 16..18;
const TYPE: usize = 18;
const NAME: usize = 19;

/// How a call writes entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// `getdents64`.
    Wide,
    /// `getdents`, with words of so many bytes.
    Old { word: usize },
}

/// The directory that was read last.
#[derive(Default)]
pub struct Listing {
    /// Device and inode.
    directory: Option<(u64, u64)>,
    /// Entries as the kernel wrote them.
    entries: Memory,
    /// Position and place in `entries` of each, 4 bytes each with the highest first, sorted.
    order: Memory,
    count: usize,
    /// What the call at hand gets.
    answer: Memory,
    /// Some regular files stand for devices, so a caller has to ask `stat` what each one is.
    hides_regular: bool,
}

impl Listing {
    pub fn new(hides_regular: bool) -> Listing {
        Listing { hides_regular, ..Listing::default() }
    }

    /// The next entries of `directory`, whose `stat` this is, at most `room` bytes, last ones
    /// first if `reversed`. Moves the position of whoever reads it.
    pub fn next(
        &mut self,
        directory: BorrowedFd<'_>,
        stat: &Stat,
        form: Form,
        room: usize,
        reversed: bool,
    ) -> Result<&[u8], Errno> {
        let position = seek(directory, SeekFrom::Current(0))?;
        if position >= u64::from(END) {
            return Ok(&[]);
        }
        let identity = Some((stat.st_dev, stat.st_ino));
        if position == 0 || self.directory != identity {
            self.directory = None;
            let read = self.read(directory, reversed);
            if read.is_err() {
                seek(directory, SeekFrom::Start(position))?;
            }
            read?;
            self.directory = identity;
        }
        let (length, position) = self.answer(position as u32, form, room)?;
        seek(directory, SeekFrom::Start(position.into()))?;
        Ok(&self.answer[..length])
    }

    /// Read all of it, and sort.
    fn read(&mut self, directory: BorrowedFd<'_>, reversed: bool) -> Result<(), Errno> {
        seek(directory, SeekFrom::Start(0))?;
        let mut length = 0;
        loop {
            // Room for the longest entry there can be.
            self.entries.reserve(length + 512)?;
            match sys::entries(directory, &mut self.entries[length..])? {
                0 => break,
                read => length += read,
            }
        }
        self.count = 0;
        let mut at = 0;
        while let Some(entry) = entry(&self.entries[..length], at) {
            let place = 8 * self.count;
            self.order.reserve(place + 8)?;
            let position = position(name(entry));
            let position = if reversed { END - position } else { position };
            self.order[place..place + 4].copy_from_slice(&position.to_be_bytes());
            self.order[place + 4..place + 8].copy_from_slice(&(at as u32).to_be_bytes());
            self.count += 1;
            let (kind, length) = (entry[TYPE], entry.len());
            if self.hides_regular && kind == libc::DT_REG {
                self.entries[at + TYPE] = libc::DT_UNKNOWN;
            }
            at += length;
        }
        let entries = &self.entries[..length];
        let (order, _) = self.order[..8 * self.count].as_chunks_mut::<8>();
        order.sort_unstable_by(|a, b| {
            let name = |record: &[u8; 8]| entry(entries, parts(record).1).map_or(&b""[..], name);
            a[..4].cmp(&b[..4]).then_with(|| name(a).cmp(name(b)))
        });
        Ok(())
    }

    /// Write the entries behind `position` that fit; how long they are, and the position then.
    fn answer(&mut self, position: u32, form: Form, room: usize) -> Result<(usize, u32), Errno> {
        let (order, _) = self.order[..8 * self.count].as_chunks::<8>();
        let mut next = order.partition_point(|record| parts(record).0 <= position);
        let (mut length, mut position) = (0, position);
        // Names of one position go together: between them nobody could stop.
        while let Some((found, _)) = order.get(next).map(parts) {
            let group = order[next..].iter().take_while(|record| parts(record).0 == found).count();
            let mut end = length;
            for record in &order[next..next + group] {
                let Some(entry) = entry(&self.entries, parts(record).1) else { continue };
                self.answer.reserve(end + entry.len() + 16)?;
                end += form.write(entry, found, &mut self.answer[end..]);
            }
            if end > room {
                return if length == 0 { Err(Errno::INVAL) } else { Ok((length, position)) };
            }
            (length, position) = (end, found);
            next += group;
        }
        Ok((length, END))
    }
}

impl Form {
    /// Write one entry, which getdents64 gave, and how long it is.
    fn write(self, entry: &[u8], position: u32, to: &mut [u8]) -> usize {
        let Form::Old { word } = self else {
            to[..entry.len()].copy_from_slice(entry);
            to[OFFSET].copy_from_slice(&u64::from(position).to_le_bytes());
            return entry.len();
        };
        let name = name(entry);
        let start = 2 * word + 2;
        let length = (start + name.len() + 2).next_multiple_of(word);
        to[..length].fill(0);
        to[..word].copy_from_slice(&entry[..word]);
        to[word..word + 4].copy_from_slice(&position.to_le_bytes());
        to[2 * word..start].copy_from_slice(&(length as u16).to_le_bytes());
        to[start..start + name.len()].copy_from_slice(name);
        to[length - 1] = entry[TYPE];
        length
    }
}

/// Position, and place among the entries.
fn parts(record: &[u8; 8]) -> (u32, usize) {
    let [a, b, c, d, e, f, g, h] = *record;
    (u32::from_be_bytes([a, b, c, d]), u32::from_be_bytes([e, f, g, h]) as usize)
}

/// The entry at a place; `None` at the end.
fn entry(entries: &[u8], at: usize) -> Option<&[u8]> {
    let rest = entries.get(at..)?;
    let field = rest.get(LENGTH)?;
    let length = usize::from(u16::from_le_bytes([field[0], field[1]]));
    rest.get(..length).filter(|entry| entry.len() > NAME)
}

fn name(entry: &[u8]) -> &[u8] {
    let name = &entry[NAME..];
    &name[..name.iter().position(|&byte| byte == 0).unwrap_or(name.len())]
}

/// FNV-1a, folded into what is left between the dots and the end.
fn position(name: &[u8]) -> u32 {
    match name {
        b"." => return 1,
        b".." => return 2,
        _ => {}
    }
    let hash = |hash: u64, &byte: &u8| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    let hash = name.iter().fold(0xcbf2_9ce4_8422_2325, hash);
    3 + ((hash ^ hash >> 32) as u32) % (END - 5)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::fs::{self, File};
    use std::os::fd::AsFd;

    /// A directory with so many files, made in this order.
    fn directory(name: &str, files: impl Iterator<Item = u32>) -> (std::path::PathBuf, File) {
        let path = std::env::temp_dir().join(format!("cairn-{name}-{}", std::process::id()));
        fs::create_dir(&path).expect("the name is ours");
        for n in files {
            File::create(path.join(format!("file-{n}"))).expect("the directory is new");
        }
        let open = File::open(&path).expect("it was just made");
        (path, open)
    }

    fn names(mut list: &[u8], form: Form) -> Vec<String> {
        let mut names = Vec::new();
        while !list.is_empty() {
            let (length, start) = match form {
                Form::Wide => (16, NAME),
                Form::Old { word } => (2 * word, 2 * word + 2),
            };
            let length = usize::from(u16::from_le_bytes([list[length], list[length + 1]]));
            let name = list[start..length].split(|&byte| byte == 0).next().expect("one part at least");
            names.push(String::from_utf8(name.to_vec()).expect("names are ASCII"));
            list = &list[length..];
        }
        names
    }

    fn all(listing: &mut Listing, open: &File, form: Form, room: usize, reversed: bool) -> Vec<String> {
        let mut found = Vec::new();
        loop {
            let stat = rustix::fs::fstat(open).expect("it is open");
            let list = listing.next(open.as_fd(), &stat, form, room, reversed).expect("it can be read");
            assert!(list.len() <= room);
            if list.is_empty() {
                return found;
            }
            found.extend(names(list, form));
        }
    }

    #[test]
    fn the_order_depends_on_names_alone() {
        let (one, first) = directory("one", 0..500);
        let (two, second) = directory("two", (0..500).rev());
        let mut listing = Listing::default();
        let names = all(&mut listing, &first, Form::Wide, 32768, false);
        assert_eq!(names[..2], [".", ".."]);
        assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), 502);
        for form in [Form::Wide, Form::Old { word: 4 }, Form::Old { word: 8 }] {
            seek(&second, SeekFrom::Start(0)).expect("directories can be read again");
            assert_eq!(all(&mut listing, &second, form, 300, false), names, "{form:?}");
        }
        seek(&first, SeekFrom::Start(0)).expect("directories can be read again");
        let mut backwards = all(&mut listing, &first, Form::Wide, 1000, true);
        backwards.reverse();
        assert_eq!(backwards, names);
        for path in [one, two] {
            fs::remove_dir_all(path).expect("it is ours");
        }
    }

    #[test]
    fn what_is_removed_while_it_is_read_hides_nothing() {
        let (path, open) = directory("shrinking", 0..300);
        let stat = rustix::fs::fstat(&open).expect("it is open");
        let (mut listing, mut other) = (Listing::default(), Listing::default());
        let mut found = 0;
        loop {
            // Each time a reader who remembers nothing, or another directory.
            let list = listing.next(open.as_fd(), &stat, Form::Wide, 700, false).expect("it can be read");
            let names = names(list, Form::Wide);
            if names.is_empty() {
                break;
            }
            for name in names.iter().filter(|name| name.starts_with("file")) {
                fs::remove_file(path.join(name)).expect("nothing is given twice");
                found += 1;
            }
            std::mem::swap(&mut listing, &mut other);
            listing.directory = None;
        }
        assert_eq!(found, 300);
        fs::remove_dir(&path).expect("nothing is left in it");
    }
}
