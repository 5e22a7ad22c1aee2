//! Reading layers and archives that may come from anybody.

use std::io::{self, Read};

use super::archive::{self, Records, Sparse};
use super::rules::Rules;
use super::{BLOCK, Entry, Kind, OPAQUE, Violation, WHITEOUT, header, is_aufs_record};
use crate::path;
use crate::text::lossy;

/// Longest set of PAX records or GNU long name, in bytes; as in Go.
const MAX_RECORDS: u64 = 1 << 20;

/// How much freedom the bytes have to say the same thing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Strictness {
    /// Only what [`super::Writer`] would have written, to the last byte.
    Canonical,
    /// Layers of other builders: any order, times, names of users.
    Layer,
    /// What people's `tar` makes, too: any spelling of names, a name twice, missing directories,
    /// sparse files. Who writes them to a disk must expect links on the way.
    Archive,
}

/// Why a layer is refused.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error("entry at byte {offset}: {problem}")]
    Header { offset: u64, problem: String },
    #[error("{path}: the header is not canonical")]
    NotCanonical { path: String },
    #[error(transparent)]
    Violation(#[from] Violation),
    #[error("the layer ends at byte {offset}, inside an entry or before its end marker")]
    Truncated { offset: u64 },
    #[error("the layer has data after its end marker")]
    TrailingBytes,
    #[error("cannot read the layer: {0}")]
    Read(#[from] io::Error),
}

/// Gives the entries of a layer one by one, each checked before it is given.
///
/// Between two calls of [`Reader::next_entry`] the reader itself is a [`Read`] of the
/// current entry's data; what is not read is skipped.
pub struct Reader<R: Read> {
    source: R,
    accept: Strictness,
    rules: Rules,
    /// Bytes read so far.
    offset: u64,
    /// Data of the current entry that has not been read.
    left: u64,
    /// Zeros after that data.
    padding: usize,
    /// Where the current entry's first header begins.
    start: u64,
    /// All header bytes of the current entry, for comparing with the canonical ones.
    raw: Vec<u8>,
    /// When the current entry was changed.
    mtime: (i64, i64),
    /// The current entry has holes.
    sparse: Option<Sparse>,
    done: bool,
    /// It is another builder's layer: extended attributes are skipped, and whiteouts have more forms.
    is_foreign: bool,
    /// The current entry had file capabilities.
    had_capabilities: bool,
}

type Block = [u8; BLOCK];

impl<R: Read + io::Seek> Reader<io::BufReader<R>> {
    /// Leaves the rest of the entry's data unread, which is quicker than reading past it.
    pub fn seek_past_data(&mut self) -> io::Result<()> {
        self.source.seek_relative(i64::try_from(self.left).map_err(io::Error::other)?)?;
        self.offset += std::mem::take(&mut self.left);
        self.sparse = None;
        Ok(())
    }
}

impl<R: Read> Reader<R> {
    pub fn new(source: R, accept: Strictness) -> Reader<R> {
        Reader {
            source,
            accept,
            rules: Rules::new(accept == Strictness::Canonical),
            offset: 0,
            left: 0,
            padding: 0,
            start: 0,
            raw: Vec::new(),
            mtime: (0, 0),
            sparse: None,
            done: false,
            is_foreign: false,
            had_capabilities: false,
        }
    }

    /// A reader for the layers of any builder: an archive whose extended attributes are skipped.
    /// It also gives [the records of aufs](is_aufs_record), which no writer accepts.
    pub fn foreign(source: R) -> Reader<R> {
        Reader { is_foreign: true, ..Reader::new(source, Strictness::Archive) }
    }

    /// Whether file capabilities were among the skipped attributes of the current entry.
    pub fn had_capabilities(&self) -> bool {
        self.had_capabilities
    }

    /// How many bytes have been read. Right after [`Reader::next_entry`], that is where the entry's data begins.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// Whether entries keep the rules of layers, so that no name leads through a link.
    pub fn has_rules(&self) -> bool {
        self.accept != Strictness::Archive
    }

    /// When the current entry was changed, in seconds and nanoseconds; 1970 if it does not say so
    /// in a way that can be read.
    pub fn mtime(&self) -> (i64, i64) {
        self.mtime
    }

    /// The next entry, or `None` after the end marker.
    ///
    /// After an error the reader must not be used any more.
    pub fn next_entry(&mut self) -> Result<Option<Entry>, ReadError> {
        self.skip_data()?;
        loop {
            if self.done {
                return Ok(None);
            }
            self.start = self.offset;
            self.raw.clear();
            let Some(entry) = self.read_entry()? else {
                continue;
            };
            if self.has_rules() {
                self.rules.admit(&entry)?;
            } else if !(self.is_foreign && is_aufs_record(&entry.path)) {
                Rules::check(&entry)?;
            }
            // Writing the entry again and comparing the bytes catches every other spelling, without a list of them.
            if self.accept == Strictness::Canonical {
                let mut canonical = Vec::with_capacity(self.raw.len());
                header::encode(&entry, 0, &mut canonical);
                if canonical != self.raw {
                    return Err(ReadError::NotCanonical { path: lossy(&entry.path) });
                }
            }
            // The data of a sparse file is shorter than the file, and known already.
            if self.sparse.is_none() {
                self.left = entry.size();
                self.padding = header::padding(self.left);
            }
            return Ok(Some(entry));
        }
    }

    /// Reads headers up to the one with data, or the end marker. `None` if what was
    /// read is no entry.
    fn read_entry(&mut self) -> Result<Option<Entry>, ReadError> {
        let mut records = Records::new();
        loop {
            let Some(block) = self.header()? else {
                self.done = true;
                return Ok(None);
            };
            if block == [0; BLOCK] {
                if !records.is_empty() {
                    return Err(self.problem("records without an entry"));
                }
                self.end()?;
                return Ok(None);
            }
            self.check_seal(&block)?;
            let (key, archive_only) = match block[156] {
                b'x' => (None, false),
                b'g' => (None, true),
                b'L' => (Some("path"), true),
                b'K' => (Some("linkpath"), true),
                _ => return self.entry(&block, &records),
            };
            if archive_only && self.accept != Strictness::Archive {
                return Err(self.wrong_type(block[156]));
            }
            let data = self.special(&block)?;
            match key {
                // Global records say nothing that decides content: `git archive` puts
                // the commit there. Those that would are refused all the same.
                None if block[156] == b'g' => drop(self.parse_records(&data)?),
                None if records.is_empty() => records = self.parse_records(&data)?,
                None => return Err(self.problem("two sets of records")),
                Some(key) => {
                    if records.insert(key.to_owned(), text(&data).to_vec()).is_some() {
                        return Err(self.problem("two long names"));
                    }
                }
            }
        }
    }

    fn entry(&mut self, block: &Block, records: &Records) -> Result<Option<Entry>, ReadError> {
        let long = records.get("GNU.sparse.name").or_else(|| records.get("path"));
        let mut name = long.cloned().unwrap_or_else(|| self.name(block));
        let mut kind = self.kind(block, records)?;
        self.had_capabilities = records.contains_key("SCHILY.xattr.security.capability");
        if self.accept == Strictness::Archive {
            // Before there was a type for directories, a slash said it.
            if block[156] == 0 && name.last() == Some(&b'/') {
                kind = Kind::Dir;
            }
            let slash = kind != Kind::Dir && name.last() == Some(&b'/');
            name = self.clean(&name)?;
            if kind == Kind::Dir && name.is_empty() {
                return Ok(None);
            }
            if slash {
                name.push(b'/');
            }
            self.holes(&mut kind, records)?;
        }
        let time = records.get("mtime").and_then(|record| archive::time(record));
        let time =
            time.or_else(|| Some((i64::try_from(self.octal("mtime", &block[136..148]).ok()?).ok()?, 0)));
        self.mtime = time.unwrap_or_default();
        let is_dir = kind == Kind::Dir;
        if name.last() == Some(&b'/') {
            if !is_dir {
                return Err(self.problem("a trailing slash on something that is not a directory"));
            }
            name.pop();
        }
        // Overlay file systems ignore this marker at the top, and images that have one rely on that.
        if self.is_foreign && name == OPAQUE && kind == (Kind::File { size: 0 }) {
            return Ok(None);
        }
        let is_record = self.is_foreign && is_aufs_record(&name);
        let (path, kind) = if is_record { (name, kind) } else { deletion(name, kind, self.is_foreign) };
        let mode = self.octal("mode", &block[100..108])?;
        // Old engines put the file type into the mode, too.
        let type_bits = if self.accept == Strictness::Canonical { 0 } else { 0o170000 };
        let entry = Entry {
            path,
            kind,
            mode: u32::try_from(mode & !type_bits).unwrap_or(u32::MAX),
            uid: self.number("uid", &block[108..116], records)?,
            gid: self.number("gid", &block[116..124], records)?,
        };
        Ok(Some(entry))
    }

    /// The name in the header itself, with ustar's prefix.
    fn name(&self, block: &Block) -> Vec<u8> {
        let name = text(&block[..100]);
        // GNU's own format has another magic, and keeps other fields where POSIX has the prefix.
        let prefix = if &block[257..263] == b"ustar\0" { text(&block[345..500]) } else { b"" };
        if prefix.is_empty() { name.to_vec() } else { [prefix, b"/", name].concat() }
    }

    fn kind(&self, block: &Block, records: &Records) -> Result<Kind, ReadError> {
        let link = || match records.get("linkpath") {
            Some(target) => target.clone(),
            None => text(&block[157..257]).to_vec(),
        };
        let size = self.number("size", &block[124..136], records)?;
        let device = |at: usize| -> Result<u32, ReadError> {
            let number = self.octal("device", &block[at..at + 8])?;
            // Eight bytes hold seven octal digits, so nothing is lost.
            Ok(u32::try_from(number).unwrap_or(u32::MAX))
        };
        let kind = match block[156] {
            b'0' | 0 => Kind::File { size },
            b'1' if self.accept == Strictness::Archive => Kind::Hardlink { target: self.clean(&link())? },
            b'1' => Kind::Hardlink { target: link() },
            b'2' => Kind::Symlink { target: link() },
            b'3' => Kind::Char { major: device(329)?, minor: device(337)? },
            b'4' => Kind::Block { major: device(329)?, minor: device(337)? },
            b'5' => Kind::Dir,
            b'6' => Kind::Fifo,
            other => return Err(self.wrong_type(other)),
        };
        // Some readers skip that many bytes and others read them as the next header, which hides entries.
        if size != 0 && !matches!(kind, Kind::File { .. }) && self.accept != Strictness::Archive {
            return Err(self.problem("a size on something that is not a file"));
        }
        Ok(kind)
    }

    /// A number that a record may give. The field must then agree or be 0, as it is
    /// when the number did not fit; else two readers could see different archives.
    fn number(&self, key: &'static str, field: &[u8], records: &Records) -> Result<u64, ReadError> {
        let in_field = self.octal(key, field)?;
        let Some(record) = records.get(key) else {
            return Ok(in_field);
        };
        let refuse = || self.wrong_number(key, record);
        let number = archive::digits(record).ok_or_else(refuse)?;
        // Two lengths hide files from one reader or the other, whoever wrote the archive.
        let tolerated = self.accept == Strictness::Archive && key != "size";
        if in_field != number && in_field != 0 && !tolerated {
            return Err(self.problem("a record contradicts its field"));
        }
        if i64::try_from(number).is_err() { Err(refuse()) } else { Ok(number) }
    }

    fn octal(&self, name: &str, field: &[u8]) -> Result<u64, ReadError> {
        // The high bit marks GNU tar's base-256 numbers, which POSIX does not have.
        let number = if field[0] & 0x80 != 0 {
            base_256(field).filter(|_| self.accept == Strictness::Archive)
        } else {
            let digits = text(field);
            base_8(digits).filter(|_| field[digits.len()..].iter().all(|byte| matches!(byte, 0 | b' ')))
        };
        number.ok_or_else(|| self.wrong_number(name, field))
    }

    fn check_seal(&self, block: &Block) -> Result<(), ReadError> {
        if self.octal("checksum", &block[148..156])? != seal(block) {
            return Err(self.problem("wrong checksum"));
        }
        let posix = &block[257..265] == b"ustar\x0000";
        // Old archives have no magic, or one of their own.
        if posix || self.accept == Strictness::Archive {
            return Ok(());
        }
        Err(self.problem("not a POSIX tar header"))
    }

    /// The data of a header that belongs to the entry after it.
    fn special(&mut self, block: &Block) -> Result<Vec<u8>, ReadError> {
        let size = self.octal("size", &block[124..136])?;
        if size > MAX_RECORDS {
            return Err(self.problem("more than 1 MiB of records"));
        }
        let mut data = Vec::new();
        while (data.len() as u64) < size {
            data.extend_from_slice(&self.block()?);
        }
        if data[size as usize..].iter().any(|byte| *byte != 0) && self.has_rules() {
            return Err(self.problem("padding that is not zero"));
        }
        data.truncate(size as usize);
        Ok(data)
    }

    fn parse_records(&self, mut data: &[u8]) -> Result<Records, ReadError> {
        let mut records = Records::new();
        while !data.is_empty() {
            let (key, value, length) = first_record(data).ok_or_else(|| self.problem("malformed records"))?;
            self.check_record(key, value)?;
            if records.insert(key.to_owned(), value.to_vec()).is_some() {
                return Err(self.problem("a duplicate record"));
            }
            data = &data[length..];
        }
        Ok(records)
    }

    fn check_record(&self, key: &str, value: &[u8]) -> Result<(), ReadError> {
        let known = matches!(key, "path" | "linkpath" | "size" | "uid" | "gid");
        let harmless = matches!(key, "mtime" | "atime" | "ctime");
        // These change what the entry holds, in ways this reader does not carry over.
        let decisive = key.starts_with("SCHILY.xattr");
        let accepted = match self.accept {
            Strictness::Canonical => known,
            Strictness::Layer => known || harmless,
            Strictness::Archive => !decisive || self.is_foreign,
        };
        if !accepted {
            return Err(self.problem(format!("the record {key:?} is not accepted")));
        }
        if known && (value.is_empty() || value.contains(&0)) {
            return Err(self.problem("an empty record or one with a NUL byte"));
        }
        Ok(())
    }

    /// The name as one path below the place where the archive is unpacked.
    fn clean(&self, name: &[u8]) -> Result<Vec<u8>, ReadError> {
        archive::clean(name).ok_or_else(|| self.problem("a name that leads out of the archive"))
    }

    /// Begins a file with holes, if the records say so.
    fn holes(&mut self, kind: &mut Kind, records: &Records) -> Result<(), ReadError> {
        let (Some(sparse), Kind::File { size }) = (Sparse::of(records), &kind) else { return Ok(()) };
        let mut sparse = sparse.map_err(|problem| self.problem(problem))?;
        let before = self.offset;
        if sparse.has_runs_in_data() {
            let offset = before;
            sparse
                .read_runs(|| {
                    self.block().map_err(|error| match error {
                        ReadError::Read(error) => error,
                        _ => io::ErrorKind::UnexpectedEof.into(),
                    })
                })
                .map_err(|error| match error.kind() {
                    io::ErrorKind::UnexpectedEof => ReadError::Truncated { offset },
                    _ => ReadError::Read(error),
                })?;
        }
        let data = size.checked_sub(self.offset - before).filter(|data| sparse.fits(*data));
        self.left = data.ok_or_else(|| self.problem("a sparse file whose map does not match its data"))?;
        self.padding = header::padding(self.left);
        *kind = Kind::File { size: sparse.size };
        self.sparse = Some(sparse);
        Ok(())
    }

    /// Skips what is left of the current entry.
    fn skip_data(&mut self) -> Result<(), ReadError> {
        self.sparse = None;
        let skipped = io::copy(&mut (&mut self.source).take(self.left), &mut io::sink())?;
        self.offset += skipped;
        if skipped < self.left {
            return Err(ReadError::Truncated { offset: self.offset });
        }
        self.left = 0;
        let mut padding = [0; BLOCK];
        let padding = &mut padding[..std::mem::take(&mut self.padding)];
        self.fill(padding)?;
        if padding.iter().any(|byte| *byte != 0) && self.has_rules() {
            return Err(self.problem("padding that is not zero"));
        }
        Ok(())
    }

    /// Reads what follows the first block of zeros.
    fn end(&mut self) -> Result<(), ReadError> {
        if self.header()?.is_some_and(|block| block != [0; BLOCK]) {
            return Err(self.problem("a single block of zeros"));
        }
        let mut buffer = [0; BLOCK];
        loop {
            let read = self.source.read(&mut buffer)?;
            if read == 0 {
                break;
            }
            // Behind an archive of people may stand anything: no tar looks at it.
            let dirty = self.has_rules() && buffer[..read].iter().any(|byte| *byte != 0);
            if self.accept == Strictness::Canonical || dirty {
                return Err(ReadError::TrailingBytes);
            }
        }
        self.done = true;
        Ok(())
    }

    /// The next header. An archive of people may end without an end marker: `None`.
    fn header(&mut self) -> Result<Option<Block>, ReadError> {
        if self.has_rules() {
            return self.block().map(Some);
        }
        let mut bytes = Vec::with_capacity(BLOCK);
        (&mut self.source).take(BLOCK as u64).read_to_end(&mut bytes)?;
        self.offset += bytes.len() as u64;
        match bytes.as_slice().try_into() {
            Ok(block) => Ok(Some(block)),
            Err(_) if bytes.is_empty() => Ok(None),
            Err(_) => Err(ReadError::Truncated { offset: self.offset }),
        }
    }

    fn block(&mut self) -> Result<Block, ReadError> {
        let mut block = [0; BLOCK];
        self.fill(&mut block)?;
        self.raw.extend_from_slice(&block);
        Ok(block)
    }

    fn fill(&mut self, buffer: &mut [u8]) -> Result<(), ReadError> {
        self.source.read_exact(buffer).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => ReadError::Truncated { offset: self.offset },
            _ => ReadError::Read(error),
        })?;
        self.offset += buffer.len() as u64;
        Ok(())
    }

    fn problem(&self, problem: impl Into<String>) -> ReadError {
        ReadError::Header { offset: self.start, problem: problem.into() }
    }

    fn wrong_type(&self, kind: u8) -> ReadError {
        self.problem(format!("entries of type {:?} are not accepted", kind as char))
    }

    fn wrong_number(&self, name: &str, field: &[u8]) -> ReadError {
        self.problem(format!("{name} {:?} is not a number in the valid range", lossy(field)))
    }
}

impl<R: Read> Read for Reader<R> {
    /// Reads data of the current entry. A layer that ends too early is an error here,
    /// never a short file.
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if let Some(mut sparse) = self.sparse.take() {
            let read = sparse.read(buffer, Data(self));
            self.sparse = Some(sparse);
            return read;
        }
        Data(self).read(buffer)
    }
}

/// The data of the current entry as the archive has it.
struct Data<'a, R: Read>(&'a mut Reader<R>);

impl<R: Read> Read for Data<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Data(reader) = self;
        let want = usize::try_from(reader.left).map_or(buffer.len(), |left| left.min(buffer.len()));
        if want == 0 {
            return Ok(0);
        }
        let read = reader.source.read(&mut buffer[..want])?;
        if read == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        reader.left -= read as u64;
        reader.offset += read as u64;
        Ok(read)
    }
}

/// Whether a block can be the header of an entry: its checksum is right. Old tars had
/// no magic, so nothing else decides whether a file is an archive.
pub fn is_header(block: &[u8; BLOCK]) -> bool {
    base_8(text(&block[148..156])) == Some(seal(block))
}

/// The key, value and length of the `LENGTH KEY=VALUE\n` that `data` begins with.
fn first_record(data: &[u8]) -> Option<(&str, &[u8], usize)> {
    let space = data.iter().position(|byte| *byte == b' ')?;
    let length = usize::try_from(archive::digits(&data[..space])?).ok().filter(|_| data[0] != b'0')?;
    let record = data.get(space + 1..length)?.strip_suffix(b"\n")?;
    let equals = record.iter().position(|byte| *byte == b'=')?;
    Some((str::from_utf8(&record[..equals]).ok()?, &record[equals + 1..], length))
}

/// Octal digits, perhaps between blanks.
fn base_8(digits: &[u8]) -> Option<u64> {
    digits
        .trim_ascii()
        .iter()
        .try_fold(0, |number, digit| Some(number << 3 | u64::from(char::from(*digit).to_digit(8)?)))
}

/// The sum of a header's bytes, its checksum taken as blanks.
fn seal(block: &Block) -> u64 {
    let sum = |bytes: &[u8]| bytes.iter().map(|byte| u64::from(*byte)).sum::<u64>();
    sum(&block[..148]) + 8 * u64::from(b' ') + sum(&block[156..])
}

/// Up to the first NUL.
fn text(field: &[u8]) -> &[u8] {
    let end = field.iter().position(|byte| *byte == 0).unwrap_or(field.len());
    &field[..end]
}

/// GNU's binary numbers: big-endian after a first bit of 1. Negative ones have none.
fn base_256(field: &[u8]) -> Option<u64> {
    let start = (field[0] == 0x80).then_some(0u64)?;
    field[1..].iter().try_fold(start, |number, byte| Some(number.checked_mul(256)? | u64::from(*byte)))
}

/// Turns the marker file of a deletion into the deletion.
fn deletion(name: Vec<u8>, kind: Kind, may_be_link: bool) -> (Vec<u8>, Kind) {
    let start = name.len() - path::split(&name).1.len();
    let is_empty = kind == (Kind::File { size: 0 }) || may_be_link && matches!(kind, Kind::Hardlink { .. });
    if !is_empty || !name[start..].starts_with(WHITEOUT) {
        // A marker that is anything else is refused with its name, as a path.
        return (name, kind);
    }
    if &name[start..] == OPAQUE {
        return (name[..start.saturating_sub(1)].to_vec(), Kind::Opaque);
    }
    let hidden = [&name[..start], &name[start + WHITEOUT.len()..]].concat();
    (hidden, Kind::Whiteout)
}
