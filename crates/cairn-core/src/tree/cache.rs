//! What is known of files that have not changed: their digests, and what recipes need.
//!
//! ```text
//! cairn-stat-cache 2 VERSION
//! f SIZE MTIME_NS CTIME_NS INODE DEVICE DIGEST PATH      a file           \0
//! r DIGEST ARGUMENTS                                     a recipe
//! image START END NAME                                   what it needs,
//! source START END CHECKSUM ADDRESS                      with its span
//!                                                        an empty line
//! TEXT                                                   its text         \0
//! ```
//!
//! A file is taken for unchanged if all five numbers are equal. Kernel time stamps are
//! coarse: a file changed twice within one tick keeps its times. So nothing is
//! remembered of a file that changed less than [`SETTLED`] before it was looked at.
//!
//! Recipes are remembered by the digest of their text and of the build arguments, so
//! that a tree in which nothing changed is neither read nor parsed. The version of
//! cairn stands in the first line: another one may need something else.

use std::collections::{BTreeSet, HashMap};
use std::fs::{self, Metadata};
use std::io::{self};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::atomic;
use crate::containerfile::Span;
use crate::digest::{self, Digest};
use crate::plan::{Needs, Source, parse_image};
use crate::store::users;

/// How long ago a change must be to be seen in the time stamps.
pub const SETTLED: Duration = Duration::from_millis(50);

/// A cache with more entries is begun anew.
const MAX_ENTRIES: usize = 500_000;

const HEAD: &str = concat!("cairn-stat-cache 2 ", env!("CARGO_PKG_VERSION"), "\n");

/// What identifies one state of a file: its size, its two times, its inode and its device.
type Stamp = [i128; 5];

fn stamp(meta: &Metadata) -> Stamp {
    let nanoseconds =
        |seconds: i64, rest: i64| i128::from(seconds.saturating_mul(1_000_000_000).saturating_add(rest));
    let (mtime, ctime) =
        (nanoseconds(meta.mtime(), meta.mtime_nsec()), nanoseconds(meta.ctime(), meta.ctime_nsec()));
    [meta.size().into(), mtime, ctime, meta.ino().into(), meta.dev().into()]
}

/// The digests of a recipe's text and of the arguments it was planned with.
pub(super) type RecipeKey = (Digest, Digest);

/// A recipe that was planned before.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Planned {
    pub text: String,
    pub needs: Needs,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Entries {
    files: HashMap<PathBuf, (Stamp, Digest)>,
    recipes: HashMap<RecipeKey, Planned>,
}

/// Remembers across processes. May be shared by threads.
#[derive(Debug, Default)]
pub struct StatCache {
    /// Nanoseconds since 1970 when this process began; without it nothing new is kept.
    now: Option<i128>,
    known: Entries,
    fresh: Mutex<Entries>,
    /// The tree that is being read.
    tree: OnceLock<PathBuf>,
}

impl StatCache {
    /// An empty cache that remembers nothing.
    pub fn none() -> Self {
        Self::default()
    }

    /// Reads a cache file; one that is missing or damaged is an empty cache. `now` is
    /// the time before any file of the tree is looked at.
    pub fn read(path: &Path, now: SystemTime) -> Self {
        let known = fs::read(path).ok().and_then(|bytes| decode(&bytes)).unwrap_or_default();
        let now = now.duration_since(UNIX_EPOCH).ok().map(|since| since.as_nanos() as i128);
        Self { now, known, ..Self::default() }
    }

    /// Writes the cache, if there is anything new in it. The store that `path` lies in is
    /// told which tree uses it: `gc` keeps what that needs.
    pub fn write(self, path: &Path) -> io::Result<()> {
        if let (Some(home), Some(tree)) = (path.parent(), self.tree.get()) {
            users::register(home, tree)?;
        }
        let fresh = self.fresh.into_inner().unwrap_or_default();
        if fresh == Entries::default() {
            return Ok(());
        }
        let mut all = self.known;
        if all.files.len() + all.recipes.len() > MAX_ENTRIES {
            all = Entries::default();
        }
        all.files.extend(fresh.files);
        all.recipes.extend(fresh.recipes);
        atomic::replace(path, &encode(&all))
    }

    /// The package trees whose files the cache at `path` knows.
    pub fn trees(path: &Path) -> BTreeSet<PathBuf> {
        let known = Self::read(path, SystemTime::now()).known;
        known.files.keys().filter_map(|file| tree_of(file)).map(Path::to_owned).collect()
    }

    /// Writes the cache at `path` anew, with nothing but the files of `trees`.
    pub fn keep_only(path: &Path, trees: &BTreeSet<PathBuf>) -> io::Result<()> {
        let mut known = Self::read(path, SystemTime::now()).known;
        let packages: Vec<PathBuf> = trees.iter().map(|tree| tree.join("packages")).collect();
        known.files.retain(|file, _| packages.iter().any(|packages| file.starts_with(packages)));
        known.recipes.clear();
        atomic::replace(path, &encode(&known))
    }

    /// The digest of the file at `path`, whose state is `meta`.
    pub(super) fn digest(&self, path: &Path, meta: &Metadata) -> io::Result<Digest> {
        if self.tree.get().is_none()
            && let Some(tree) = tree_of(path)
        {
            let _ = self.tree.set(tree.to_owned());
        }
        let before @ [_, _, ctime, ..] = stamp(meta);
        if let Some((known, digest)) = self.known.files.get(path)
            && *known == before
        {
            return Ok(*digest);
        }
        let digest = digest::file(path)?;
        // What changed while it was read is not remembered.
        let unchanged = stamp(&fs::symlink_metadata(path)?) == before;
        let settled = self.now.is_some_and(|now| ctime + (SETTLED.as_nanos() as i128) < now);
        if unchanged
            && settled
            && let Ok(mut fresh) = self.fresh.lock()
        {
            fresh.files.insert(path.to_owned(), (before, digest));
        }
        Ok(digest)
    }

    /// A recipe that was planned before.
    pub(super) fn recipe(&self, key: &RecipeKey) -> Option<&Planned> {
        self.known.recipes.get(key)
    }

    /// Remembers a recipe.
    pub(super) fn keep_recipe(&self, key: RecipeKey, planned: Planned) {
        if self.now.is_some()
            && let Ok(mut fresh) = self.fresh.lock()
        {
            fresh.recipes.insert(key, planned);
        }
    }
}

/// The tree of a file `packages/GROUP/NAME/Containerfile`.
fn tree_of(file: &Path) -> Option<&Path> {
    let packages = file.ancestors().nth(3).filter(|_| file.ends_with("Containerfile"))?;
    packages.parent().filter(|_| packages.ends_with("packages"))
}

fn encode(all: &Entries) -> Vec<u8> {
    let mut out = HEAD.as_bytes().to_vec();
    let mut files: Vec<_> = all.files.iter().collect();
    files.sort_by_key(|(path, _)| *path);
    for (path, ([size, mtime, ctime, inode, device], digest)) in files {
        out.extend(format!("f {size} {mtime} {ctime} {inode} {device} {} ", digest.hex()).bytes());
        out.extend(path.as_os_str().as_bytes());
        out.push(0);
    }
    let mut recipes: Vec<_> = all.recipes.iter().collect();
    recipes.sort_by_key(|(key, _)| *key);
    for ((text, args), planned) in recipes {
        out.extend(format!("r {} {}\n", text.hex(), args.hex()).bytes());
        for (image, span) in &planned.needs.images {
            out.extend(format!("image {} {} {image}\n", span.start, span.end).bytes());
        }
        for (checksum, Source { url, span }) in &planned.needs.sources {
            out.extend(format!("source {} {} {} {url}\n", span.start, span.end, checksum.hex()).bytes());
        }
        out.push(b'\n');
        out.extend(planned.text.bytes());
        out.push(0);
    }
    out
}

fn decode(bytes: &[u8]) -> Option<Entries> {
    let rest = std::str::from_utf8(bytes).ok()?.strip_prefix(HEAD)?;
    let mut all = Entries::default();
    // A file cut short ends without its last mark.
    for record in rest.strip_suffix('\0')?.split('\0') {
        match record.split_at_checked(2)? {
            ("f ", fields) => {
                let (path, file) = decode_file(fields)?;
                all.files.insert(path, file);
            }
            ("r ", fields) => {
                let (key, planned) = decode_recipe(fields)?;
                all.recipes.insert(key, planned);
            }
            _ => return None,
        }
    }
    Some(all)
}

fn decode_file(text: &str) -> Option<(PathBuf, (Stamp, Digest))> {
    let mut fields = text.splitn(7, ' ');
    let mut stamp = Stamp::default();
    for number in &mut stamp {
        *number = fields.next()?.parse().ok()?;
    }
    let digest = Digest::from_hex(fields.next()?).ok()?;
    Some((PathBuf::from(fields.next()?), (stamp, digest)))
}

fn decode_recipe(record: &str) -> Option<(RecipeKey, Planned)> {
    let (head, mut rest) = record.split_once('\n')?;
    let (text, args) = head.split_once(' ')?;
    let key = (Digest::from_hex(text).ok()?, Digest::from_hex(args).ok()?);
    let mut needs = Needs::default();
    loop {
        let (line, behind) = rest.split_once('\n')?;
        rest = behind;
        if line.is_empty() {
            break;
        }
        let mut fields = line.splitn(4, ' ');
        let kind = fields.next()?;
        let span = Span { start: fields.next()?.parse().ok()?, end: fields.next()?.parse().ok()? };
        let value = fields.next()?;
        if kind == "image" {
            needs.images.insert(parse_image(value).ok()?, span);
        } else {
            let (checksum, url) = value.split_once(' ')?;
            let source = Source { url: url.parse().ok()?, span };
            needs.sources.insert(Digest::from_hex(checksum).ok()?, source);
        }
    }
    // The text decides what is built: it is believed only if it is what it says.
    let planned = Planned { text: rest.to_owned(), needs };
    (Digest::of(rest.as_bytes()) == key.0).then_some((key, planned))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_cache_is_an_empty_one() {
        let stamp = [1, 2, -3, 4, 5];
        let text = "FROM core/gcc\n\nRUN ü\n".to_owned();
        let span = Span { start: 5, end: 13 };
        let source = Source { url: "https://a.org/x y".replace(' ', "%20").parse().expect("valid"), span };
        let needs = Needs {
            images: [(parse_image("core/gcc").expect("valid"), span)].into(),
            sources: [(Digest::of(b"s"), source)].into(),
        };
        let key = (Digest::of(text.as_bytes()), Digest::of(b""));
        let all = Entries {
            files: [(PathBuf::from("a b/ü"), (stamp, Digest::of(b"x")))].into(),
            recipes: [(key, Planned { text, needs })].into(),
        };
        let bytes = encode(&all);
        assert_eq!(decode(&bytes), Some(all));
        for cut in 0..bytes.len() {
            let whole_record = bytes[..cut].ends_with(b"\0");
            assert_eq!(decode(&bytes[..cut]).is_some(), whole_record, "{cut}");
        }
        for at in [0, HEAD.len(), HEAD.len() + 2, bytes.len() - 4] {
            let mut wrong = bytes.clone();
            wrong[at] = b'?';
            assert_eq!(decode(&wrong), None, "{at}");
        }
    }
}
