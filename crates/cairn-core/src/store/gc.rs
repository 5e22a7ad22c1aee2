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
use super::{Result, Store, at, claims, step, tree};
use super::{list, named_digest};
use crate::digest::Digest;
use crate::disk::entries;
use crate::disk::file_name;
use crate::report::Report;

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
    /// The key and value of every step record. Listing them does not count as using them.
    pub fn records(&self) -> Result<Vec<(Digest, Vec<u8>)>> {
        let records = list(&self.home.join("steps"))?;
        Ok(records.iter().filter_map(|path| Some((named_digest(path)?, step::peek(path)?))).collect())
    }

    /// Removes everything that `kept` does not lead to, and all temporary files; nothing if this is only a `rehearsal`.
    ///
    /// Waits until no other process uses the store. What those still made is in no root that was found before:
    /// [`Store::exclude`] first, then look for the roots.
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
        for package in entries(self.logs()) {
            // In a rehearsal, the logs that would be removed are still there.
            if !rehearsal || kept.logs.contains(file_name(&package)) {
                sweep.shorten_logs(&package)?;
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
    let is_used = |meta: fs::Metadata| {
        [meta.accessed(), meta.modified()].into_iter().flatten().any(|used| used >= since)
    };
    Ok(list(steps)?
        .iter()
        .filter(|path| path.symlink_metadata().is_ok_and(is_used))
        .filter_map(|path| named_digest(path))
        .collect())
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
        // In this order a tree goes before the list of its owners.
        let mut entries = list(dir)?;
        entries.retain(|path| !keep(file_name(path)) && !self.is_new(path));
        let total = entries.len();
        for (done, path) in entries.into_iter().enumerate() {
            if !self.rehearsal && done % (total / 10).max(20) == 0 {
                self.report.note(&format!("Removing from {}: {} of {total}", dir.display(), done + 1));
            }
            if dir.ends_with("blobs/sha256") {
                self.freed.blobs.extend(named_digest(&path));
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
        for path in entries(dir) {
            let Ok(meta) = path.symlink_metadata() else { continue };
            let length = meta.len();
            if meta.is_dir() {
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
    match fs::symlink_metadata(path) {
        Ok(meta) if meta.is_dir() => entries(path).iter().map(|path| size(path)).sum(),
        Ok(meta) if meta.is_file() => meta.len(),
        _ => 0,
    }
}
