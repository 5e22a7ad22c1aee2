//! Removing what nothing needs any more.
//!
//! Whatever is in the store refers to other things by writing their digest as text:
//! manifests and configs do, and step records do. So reachability is a search for
//! `sha256:` and 64 digits. A text that only looks like a reference keeps too much,
//! never too little.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use super::references::{mentioned, named_by, read_short};
use crate::digest::Digest;
use crate::report::Report;

use super::{Result, Store, at, claims, step, tree};

/// A log longer than this is cut down to its last [`LOG_TAIL`] bytes.
const MAX_LOG: u64 = 8 << 20;
const LOG_TAIL: u64 = 1 << 20;

/// What a garbage collection removed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Freed {
    /// Blobs, trees, records, sources, logs and temporary files.
    pub items: u64,
    /// Bytes of the files among them.
    pub bytes: u64,
    /// The blobs among them.
    pub blobs: BTreeSet<Digest>,
}

/// What a garbage collection keeps.
#[derive(Debug, Clone, Default)]
pub struct GcRoots {
    /// Digests of blobs, trees, step keys and sources, with all that they lead to.
    pub roots: Vec<Digest>,
    /// Names in `logs/`.
    pub logs: BTreeSet<String>,
    /// Whatever was made or used since then.
    pub since: Option<SystemTime>,
    /// Every source, because some definition cannot say which ones it needs.
    pub all_sources: bool,
    /// Trees that can be unpacked again, each with the only root that keeps it. Their blobs are not affected.
    pub unpacked: BTreeMap<Digest, Digest>,
}

impl Store {
    /// Removes everything that `roots` do not lead to, and all temporary files.
    ///
    /// A root is the digest of a blob, a tree, a step key or a source. Waits until no
    /// other process uses the store. What those still made is in no root that was found
    /// before: [`Store::exclude`] first, then look for the roots.
    pub fn gc(self, roots: &[Digest]) -> Result<Freed> {
        self.collect(&GcRoots { roots: roots.to_vec(), ..GcRoots::default() }, false, &|_: &str| {})
    }

    /// The key and value of every step record. Listing them does not count as using them.
    pub fn records(&self) -> Result<Vec<(Digest, Vec<u8>)>> {
        let steps = self.home.join("steps");
        let read = |key: Digest| Some((key, step::peek(&steps.join(key.hex()))?));
        Ok(used_since(&steps, UNIX_EPOCH)?.into_iter().filter_map(read).collect())
    }

    /// As [`Store::gc`]; if this is only a `rehearsal`, nothing is removed.
    pub fn collect(self, kept: &GcRoots, rehearsal: bool, report: &dyn Report) -> Result<Freed> {
        self.exclude(|| {})?;
        let mut roots = kept.roots.clone();
        if let Some(since) = kept.since {
            roots.extend(used_since(&self.home.join("steps"), since)?);
        }
        let reachable = reachable(&self.home, &roots);
        let mut trees = reachable.clone();
        trees.retain(|tree| kept.unpacked.get(tree).is_none_or(|root| reachable.contains(root)));
        let mut sweep = Sweep { store: &self, since: kept.since, rehearsal, report, freed: Freed::default() };
        // Records go before what they name, in case this is interrupted.
        for dir in ["steps", "trees", "blobs/sha256", "sources/sha256"] {
            let all = kept.all_sources && dir == "sources/sha256";
            let needed = if dir == "trees" { &trees } else { &reachable };
            sweep.dir(&self.home.join(dir), |name| all || is_kept(name, needed))?;
        }
        sweep.dir(&self.home.join("logs"), |name| kept.logs.contains(name))?;
        for package in fs::read_dir(self.logs()).into_iter().flatten().flatten() {
            // In a rehearsal, the logs that would be removed are still there.
            if !rehearsal || kept.logs.contains(&*package.file_name().to_string_lossy()) {
                sweep.shorten_logs(&package.path())?;
            }
        }
        sweep.since = None;
        sweep.dir(&self.home.join("tmp"), |_| false)?;
        let freed = sweep.freed.clone();
        sweep.report = &|_: &str| {};
        // What is kept beside those, and locks, which nobody holds now, are not worth being counted.
        for dir in ["sums", "unchecked/blobs", "unchecked/trees"].map(|dir| self.home.join(dir)) {
            let things = if dir.ends_with("blobs") { "blobs/sha256" } else { "trees" };
            if dir.exists() && !rehearsal {
                sweep.dir(&dir, |name| self.home.join(things).join(name).exists())?;
            }
        }
        let claims = self.home.join("claims");
        let is_left = |tree: &Digest| self.tree_path(tree).exists();
        if claims.exists() {
            sweep.dir(&claims, |name| {
                claims::read(&claims.join(name)).is_ok_and(|all| all.iter().any(is_left))
            })?;
        }
        sweep.dir(&self.home.join("locks"), |name| name == "store")?;
        Ok(freed)
    }
}

fn is_kept(name: &str, kept: &BTreeSet<Digest>) -> bool {
    let hex = name.strip_suffix(tree::OWNERS).unwrap_or(name);
    Digest::from_hex(hex).is_ok_and(|digest| kept.contains(&digest))
}

/// The records in `steps` that were written or read since then.
fn used_since(steps: &Path, since: SystemTime) -> Result<Vec<Digest>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(steps).map_err(at("list", steps))?.flatten() {
        let Ok(meta) = entry.metadata() else { continue };
        let used = [meta.accessed(), meta.modified()].into_iter().flatten().max();
        if used.is_some_and(|used| used >= since)
            && let Ok(id) = Digest::from_hex(&entry.file_name().to_string_lossy())
        {
            found.push(id);
        }
    }
    Ok(found)
}

/// All digests that `roots` lead to, themselves included.
fn reachable(home: &Path, roots: &[Digest]) -> BTreeSet<Digest> {
    let mut found = BTreeSet::new();
    let mut open = roots.to_vec();
    while let Some(digest) = open.pop() {
        if !found.insert(digest) {
            continue;
        }
        let hex = digest.hex();
        open.extend(named_by(&home.join("steps").join(&hex)));
        if let Some(document) = read_short(&home.join("blobs/sha256").join(&hex))
            && document.starts_with(b"{")
        {
            open.extend(mentioned(&document));
        }
    }
    found
}

struct Sweep<'a> {
    store: &'a Store,
    since: Option<SystemTime>,
    rehearsal: bool,
    report: &'a dyn Report,
    freed: Freed,
}

impl Sweep<'_> {
    /// Removes every entry of `dir` that `keep` does not name.
    fn dir(&mut self, dir: &Path, keep: impl Fn(&str) -> bool) -> Result<()> {
        let mut entries: Vec<_> = fs::read_dir(dir).and_then(Iterator::collect).map_err(at("list", dir))?;
        // In this order a tree goes before the list of its owners.
        entries.sort_by_cached_key(fs::DirEntry::file_name);
        entries.retain(|entry| !entry.file_name().to_str().is_some_and(&keep) && !self.is_new(&entry.path()));
        let total = entries.len();
        for (done, entry) in entries.iter().enumerate() {
            let path = entry.path();
            if !self.rehearsal && done % (total / 10).max(20) == 0 {
                self.report.note(&format!("Removing from {}: {} of {total}", dir.display(), done + 1));
            }
            if dir.ends_with("blobs/sha256") {
                self.freed.blobs.extend(Digest::from_hex(&entry.file_name().to_string_lossy()));
            }
            self.freed.items += 1;
            self.freed.bytes += size(&path);
            if !self.rehearsal {
                self.store.remove_whole(&path)?;
            }
        }
        Ok(())
    }

    /// Cuts each oversized log down to its end, in place, so that it works on a full disk.
    fn shorten_logs(&mut self, dir: &Path) -> Result<()> {
        for log in fs::read_dir(dir).into_iter().flatten().flatten() {
            let (path, length) = (log.path(), log.metadata().map_or(0, |meta| meta.len()));
            if log.file_type().is_ok_and(|kind| kind.is_dir()) {
                self.shorten_logs(&path)?;
                continue;
            }
            if length <= MAX_LOG {
                continue;
            }
            self.freed.bytes += length - LOG_TAIL;
            if !self.rehearsal {
                let mut tail = vec![0; LOG_TAIL as usize];
                let read =
                    fs::File::open(&path).and_then(|log| log.read_exact_at(&mut tail, length - LOG_TAIL));
                let text = [b"[cairn gc removed the start of this log]\n".as_slice(), &tail].concat();
                read.and_then(|()| fs::write(&path, text)).map_err(at("shorten", &path))?;
                self.report.note(&format!("Shortened {}", path.display()));
            }
        }
        Ok(())
    }

    /// Files have the times of their image; when one was put there, the kernel knows.
    fn is_new(&self, path: &Path) -> bool {
        let Some(since) = self.since.and_then(|since| since.duration_since(UNIX_EPOCH).ok()) else {
            return false;
        };
        fs::symlink_metadata(path).is_ok_and(|meta| meta.ctime() >= since.as_secs() as i64)
    }
}

/// Bytes of the files at and below `path`, as far as it can be read.
fn size(path: &Path) -> u64 {
    let Ok(meta) = fs::symlink_metadata(path) else {
        return 0;
    };
    if !meta.is_dir() {
        return if meta.is_file() { meta.len() } else { 0 };
    }
    // Not one by one: each open directory is an open file, and some trees are deep.
    let entries: Vec<_> = fs::read_dir(path).into_iter().flatten().flatten().collect();
    entries.into_iter().map(|entry| size(&entry.path())).sum()
}
