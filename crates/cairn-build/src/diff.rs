//! Two images side by side: which file, which part of it, which bytes, and the likely cause.
//!
//! ```text
//! usr/bin/tool: .rodata, byte 1040: "Nov 22 2026" / "Feb 09 2035" (the time)
//! usr/lib/libx.a: member x.o, .debug_str, byte 88: "/tmp/cc1a.o" / "/tmp/cc9f.o" (a name made at random)
//! usr/share/x: mode 755 / 644
//! usr/lib/a: only in the second
//! ```
//!
//! The files compared are those a container would see: of several layers, the topmost
//! that has a path counts. If these are all the same, the layers that differ are named.

mod cause;
mod locate;
mod part;

use std::collections::BTreeMap;
use std::fmt;
use std::fs;
use std::io::{self, BufReader, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use cairn_core::digest::Hashing;
use cairn_core::digest::{Digest, Hasher};
use cairn_core::image::Image;
use cairn_core::tar::{self, Kind, Reader, Strictness};
use cairn_core::text::lossy;
use cairn_core::text::visible_line;

pub use cause::{Cause, Known};

/// Files up to this size are compared byte by byte.
const MAX_COMPARED: u64 = 256 << 20;

/// Why two images could not be compared.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("layer {layer}: {source}")]
    Layer { layer: Digest, source: tar::ReadError },
    #[error("layer {layer} at {path} is damaged: its digest is {found}")]
    Damaged { layer: Digest, path: PathBuf, found: Digest },
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
}

/// One of the two images.
#[derive(Clone, Copy, Debug)]
pub struct Side<'a> {
    /// What it is.
    pub image: &'a Image,
    /// The directory where its layers are, each a file named by its digest in hexadecimal.
    pub blobs: &'a Path,
}

/// One thing in which two images differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The file's path, or a label such as `image config` or `layer 2` if it is not a file.
    pub path: String,
    /// In what.
    pub change: Change,
}

/// How something differs; the first image stands first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    OnlyFirst,
    OnlySecond,
    Kind(String, String),
    Mode(u32, u32),
    Owner((u64, u64), (u64, u64)),
    Content {
        /// Section, archive member, header: outermost first; empty for a plain file.
        part: String,
        /// In the file.
        offset: u64,
        first: Vec<u8>,
        second: Vec<u8>,
        cause: Cause,
        /// Both files are text, so `first` and `second` are whole lines.
        is_text: bool,
    },
    Large {
        first: Digest,
        second: Digest,
    },
    /// Two layers, of which only one has `file`. The other image gets the same file from another layer.
    Repeated {
        first: Digest,
        second: Digest,
        file: String,
    },
    Config(&'static str),
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Names and kinds are what a stranger's image says.
        write!(f, "{}: ", visible_line(&self.path))?;
        match &self.change {
            Change::OnlyFirst => write!(f, "only in the first"),
            Change::OnlySecond => write!(f, "only in the second"),
            Change::Kind(first, second) => {
                write!(f, "{} / {}", visible_line(first), visible_line(second))
            }
            Change::Mode(first, second) => write!(f, "mode {first:o} / {second:o}"),
            Change::Owner(first, second) => {
                write!(f, "owner {}:{} / {}:{}", first.0, first.1, second.0, second.1)
            }
            Change::Content { part, offset, first, second, cause, .. } => {
                let (first, second) = (first.escape_ascii(), second.escape_ascii());
                let comma = if part.is_empty() { "" } else { ", " };
                let part = visible_line(part);
                write!(f, "{part}{comma}byte {offset}: \"{first}\" / \"{second}\" ({cause})")
            }
            Change::Large { first, second } => write!(f, "content {first} / {second}"),
            Change::Repeated { first, second, file } => {
                write!(f, "content {first} / {second} (only one of them has /{})", visible_line(file))
            }
            Change::Config(field) => write!(f, "{field} differs"),
        }
    }
}

/// The files of an image, by path.
pub(crate) type Files = BTreeMap<Vec<u8>, File>;

/// A file as one image has it.
pub(crate) struct File {
    pub(crate) entry: tar::Entry,
    pub(crate) digest: Digest,
    pub(crate) layer: Digest,
    /// Where in the layer its content begins.
    pub(crate) offset: u64,
}

/// All differences: first those in text files, which explain the most, each kind sorted by path.
/// `known` says in what the two builds were made to differ.
pub fn images(first: Side<'_>, second: Side<'_>, known: &Known) -> Result<Vec<Difference>, Error> {
    let mut found = config(first.image, second.image);
    let (a, b) = (files(first)?, files(second)?);
    for (path, one) in &a {
        let change = match b.get(path) {
            None => Some(Change::OnlyFirst),
            Some(two) => change((first, one), (second, two), known)?,
        };
        found.extend(change.map(|change| Difference { path: lossy(path), change }));
    }
    for path in b.keys().filter(|path| !a.contains_key(*path)) {
        found.push(Difference { path: lossy(path), change: Change::OnlySecond });
    }
    if found.is_empty() {
        for (number, (one, two)) in (1..).zip(first.image.layers.iter().zip(&second.image.layers)) {
            if one.digest != two.digest {
                let change = layer_change((one.digest, &a), (two.digest, &b));
                found.push(Difference { path: format!("layer {number}"), change });
            }
        }
    }
    found.sort_by_key(|difference| !matches!(difference.change, Change::Content { is_text: true, .. }));
    Ok(found)
}

/// How two layers differ, although their images have the same files.
fn layer_change((first, a): (Digest, &Files), (second, b): (Digest, &Files)) -> Change {
    let is_in_one_only = |(one, two): &(&File, &File)| {
        one.entry.kind != Kind::Dir && (one.layer == first) != (two.layer == second)
    };
    match a.values().zip(b.values()).find(is_in_one_only) {
        Some((file, _)) => Change::Repeated { first, second, file: lossy(&file.entry.path) },
        None => Change::Large { first, second },
    }
}

/// The content of one file of an image, however large; `None` if there is no such file.
pub fn content(side: Side<'_>, path: &str) -> Result<Option<Vec<u8>>, Error> {
    files(side)?.get(path.as_bytes()).map(|file| read(side, file)).transpose()
}

fn config(first: &Image, second: &Image) -> Vec<Difference> {
    let (a, b) = (&first.config, &second.config);
    let fields = [
        ("platform", (&a.os, &a.architecture) != (&b.os, &b.architecture)),
        ("user", a.user != b.user),
        ("environment", a.env != b.env),
        ("entrypoint", a.entrypoint != b.entrypoint),
        ("command", a.cmd != b.cmd),
        ("working directory", a.working_dir != b.working_dir),
        ("labels", a.labels != b.labels),
        ("ports", a.exposed_ports != b.exposed_ports),
        ("volumes", a.volumes != b.volumes),
        ("shell", a.shell != b.shell),
        ("ONBUILD", a.on_build != b.on_build),
        ("health check", a.healthcheck != b.healthcheck),
        ("author", a.author != b.author),
        ("stop signal", a.stop_signal != b.stop_signal),
        ("history", a.history != b.history),
        ("number of layers", first.layers.len() != second.layers.len()),
    ];
    let differing = fields.into_iter().filter(|(_, differs)| *differs);
    differing
        .map(|(field, _)| Difference { path: "image config".to_owned(), change: Change::Config(field) })
        .collect()
}

/// The files of an image by path. Every byte of the layers is hashed.
pub(crate) fn files(side: Side<'_>) -> Result<Files, Error> {
    read_files(side, false)
}

/// The same; with `unlinked`, a hard link is a copy of its file.
pub(crate) fn read_files(side: Side<'_>, unlinked: bool) -> Result<Files, Error> {
    let mut files = Files::new();
    for layer in &side.image.layers {
        let layer = layer.digest;
        let path = side.blobs.join(layer.hex());
        let failed = |source| Error::Io { path: path.clone(), source };
        let mut hashed =
            Hashing::new(BufReader::with_capacity(1 << 20, fs::File::open(&path).map_err(failed)?));
        let mut reader = Reader::new(&mut hashed, Strictness::Layer);
        while let Some(entry) = reader.next_entry().map_err(|source| Error::Layer { layer, source })? {
            if matches!(entry.kind, Kind::Whiteout | Kind::Opaque) {
                remove_inside(&mut files, &entry.path);
                if entry.kind == Kind::Whiteout {
                    files.remove(&entry.path);
                }
                continue;
            }
            let offset = reader.offset();
            let mut hasher = Hasher::new();
            io::copy(&mut reader, &mut hasher).map_err(failed)?;
            let mut file = File { digest: hasher.finish().0, layer, offset, entry };
            if let Kind::Hardlink { target } = &file.entry.kind
                && let Some(first) = files.get(target).filter(|_| unlinked)
            {
                file = File { entry: tar::Entry { path: file.entry.path, ..first.entry.clone() }, ..*first };
            }
            if file.entry.kind != Kind::Dir {
                remove_inside(&mut files, &file.entry.path);
            }
            files.insert(file.entry.path.clone(), file);
        }
        io::copy(&mut hashed, &mut io::sink()).map_err(failed)?;
        let found = hashed.hasher.finish().0;
        if found != layer {
            return Err(Error::Damaged { layer, path, found });
        }
    }
    Ok(files)
}

impl File {
    /// Its content, from the layers in `blobs`.
    pub(crate) fn open(&self, blobs: &Path) -> io::Result<io::Take<fs::File>> {
        let mut layer = fs::File::open(blobs.join(self.layer.hex()))?;
        layer.seek(SeekFrom::Start(self.offset))?;
        Ok(layer.take(self.entry.size()))
    }
}

fn remove_inside(files: &mut Files, dir: &[u8]) {
    let first = [dir, b"/"].concat();
    let inside =
        files.range(first.clone()..).map(|(path, _)| path).take_while(|path| path.starts_with(&first));
    for path in inside.cloned().collect::<Vec<_>>() {
        files.remove(&path);
    }
}

fn change(
    (first, one): (Side<'_>, &File),
    (second, two): (Side<'_>, &File),
    known: &Known,
) -> Result<Option<Change>, Error> {
    let (a, b) = (&one.entry, &two.entry);
    Ok(Some(if kind(&a.kind) != kind(&b.kind) {
        Change::Kind(kind(&a.kind), kind(&b.kind))
    } else if one.digest != two.digest && a.size().max(b.size()) > MAX_COMPARED {
        Change::Large { first: one.digest, second: two.digest }
    } else if one.digest != two.digest {
        locate::change(&read(first, one)?, &read(second, two)?, known)
    } else if a.mode != b.mode {
        Change::Mode(a.mode, b.mode)
    } else if (a.uid, a.gid) != (b.uid, b.gid) {
        Change::Owner((a.uid, a.gid), (b.uid, b.gid))
    } else {
        return Ok(None);
    }))
}

fn kind(kind: &Kind) -> String {
    match kind {
        Kind::Dir => "directory".to_owned(),
        Kind::File { .. } => "file".to_owned(),
        Kind::Hardlink { target } => format!("hard link to {}", lossy(target)),
        Kind::Symlink { target } => format!("link to {}", lossy(target)),
        other => format!("{other:?}"),
    }
}

/// The bytes of one file.
fn read(side: Side<'_>, file: &File) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    let read = file.open(side.blobs).and_then(|mut content| content.read_to_end(&mut bytes));
    read.map_err(|source| Error::Io { path: side.blobs.join(file.layer.hex()), source })?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::image::{Config, Layer};
    use cairn_core::tar::{Entry, Writer};

    fn entry(path: &str, kind: Kind) -> Entry {
        Entry { path: path.into(), kind, mode: 0o644, uid: 0, gid: 0 }
    }

    /// An image whose layers have these files, each with its own path and `mark` in it.
    fn image(blobs: &Path, layers: &[&[&str]], mark: &str) -> Image {
        let write = |paths: &&[&str]| {
            let mut writer = Writer::new(Vec::new());
            for path in *paths {
                let (entry, data) = match (path.strip_prefix('-'), path.strip_suffix('/')) {
                    (Some(hidden), _) => (entry(hidden, Kind::Whiteout), String::new()),
                    (_, Some(directory)) => (entry(directory, Kind::Dir), String::new()),
                    _ => {
                        let data = format!("{path} {mark}");
                        (entry(path, Kind::File { size: data.len() as u64 }), data)
                    }
                };
                writer.append(&entry, &mut data.as_bytes()).expect("in order");
            }
            let bytes = writer.finish().expect("memory takes everything");
            let digest = Digest::of(&bytes);
            fs::write(blobs.join(digest.hex()), &bytes).expect("ours");
            Layer { digest, size: bytes.len() as u64 }
        };
        let (manifest, config_digest) = (Digest::of(b""), Digest::of(b""));
        Image {
            manifest,
            config_digest,
            layers: layers.iter().map(write).collect(),
            config: Config::default(),
        }
    }

    #[test]
    fn each_file_is_compared_with_its_own_content_and_named_in_plain_text() {
        let blobs = std::env::temp_dir().join(format!("cairn-diff-{}", std::process::id()));
        fs::create_dir_all(&blobs).expect("a temporary directory can be made");
        let layers: [&[&str]; 2] = [&["a", "b", "c\x1b[2J", "d/", "d/x", "d/y", "d-z"], &["b", "-d"]];
        let (first, second) = (image(&blobs, &layers, "one"), image(&blobs, &layers, "two"));
        let side = |image| Side { image, blobs: &blobs };
        let found = images(side(&first), side(&second), &Known::default());
        let content = content(side(&first), "b");
        fs::remove_dir_all(&blobs).expect("ours");
        let lines: Vec<String> = found.expect("both are whole").iter().map(ToString::to_string).collect();
        let starts =
            ["a: byte 2: \"a one\" / \"a two\"", "b: byte 2: ", "d-z: byte 4: ", "c\\u{1b}[2J: byte 6: "];
        assert_eq!(lines.len(), starts.len(), "{lines:?}");
        for (line, start) in lines.iter().zip(starts) {
            assert!(line.starts_with(start), "{line}");
        }
        assert_eq!(content.expect("it is there").as_deref(), Some(&b"b one"[..]));
    }

    #[test]
    fn a_file_that_only_one_engine_writes_again_is_named() {
        let blobs = std::env::temp_dir().join(format!("cairn-diff-repeated-{}", std::process::id()));
        fs::create_dir_all(&blobs).expect("a temporary directory can be made");
        let twice = image(&blobs, &[&["d/", "d/shared"], &["b", "d/", "d/shared"]], "");
        let once = image(&blobs, &[&["d/", "d/shared"], &["b"]], "");
        let removed = image(&blobs, &[&["d/", "d/shared", "temporary"], &["b", "-temporary"]], "");
        let side = |image| Side { image, blobs: &blobs };
        let found = [(&twice, &once), (&once, &twice), (&removed, &once)]
            .map(|(first, second)| images(side(first), side(second), &Known::default()));
        fs::remove_dir_all(&blobs).expect("ours");
        let [forwards, backwards, hidden] = found.map(|found| found.expect("both are whole"));
        for found in [forwards, backwards] {
            let [line] = &found.iter().map(ToString::to_string).collect::<Vec<_>>()[..] else {
                panic!("{found:?}")
            };
            assert!(line.starts_with("layer 2: ") && line.ends_with("has /d/shared)"), "{line}");
        }
        assert!(matches!(hidden[0].change, Change::Large { .. }), "{hidden:?}");
    }
}
