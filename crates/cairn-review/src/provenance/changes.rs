//! The record of a release beside that of the previous one.
//!
//! The check recognizes files by their names and first lines, which whoever packs an archive chooses. A record alone
//! therefore does not show that a file has slipped out of the check, or that one without an original has slipped in.

use crate::compare;
use cairn_build::seeds::generated::{Record, Records};
use cairn_core::tar::Kind;
use cairn_core::text::count;
use cairn_core::{Digest, Result, Store};
use cairn_packed::archive::{self, Error, Limits};
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;
use std::io::{self, Read};

/// A longer change is left to the comparison of the whole archives.
const MAX_QUOTED_LINES: usize = 6;
const MAX_QUOTED_CHARACTERS: usize = 160;
const MAX_BYTES: u64 = 64 << 20;

pub struct Release {
    pub source: Digest,
    pub record: Record,
}

impl Release {
    pub fn earlier(records: &Records, source: &Digest) -> Release {
        Release { source: *source, record: records.earlier(source) }
    }
}

/// What is left to read in `new`, beginning with what has changed since `old`. Short changes are quoted.
pub fn to_read(store: &Store, old: Option<&Release>, new: &Release) -> Result<Vec<String>> {
    let Some(old) = old else { return Ok(new.record.left_to_read().collect()) };
    let dropped = Vec::from_iter(old.record.examined.difference(&new.record.examined));
    let (same, changed): (Vec<_>, Vec<_>) = new.record.unread.iter().partition(|group| {
        group.difference.is_some() && old.record.unread.iter().any(|had| had.difference == group.difference)
    });
    let unread = changed.iter().flat_map(|group| &group.paths);
    let paths = Vec::from_iter(new.record.own.iter().chain(dropped.iter().copied()).chain(unread));
    let pair = Pair { store, old: read(store, &old.source, &paths), new: read(store, &new.source, &paths) };

    let (mut lines, mut gone, mut unknown) = (Vec::new(), Vec::new(), 0);
    for path in &new.record.own {
        let was_own = old.record.own.contains(path);
        let reason = match (pair.old.get(path), pair.new.get(path)) {
            _ if !was_own && old.record.examined.contains(path) => {
                "was checked in the previous release, but now has"
            }
            (Some(before), Some(after)) if before != after => "has changed, and has",
            (None, _) if !was_own => "is new, and has",
            (Some(_), Some(after)) if !after.is_link => continue,
            _ => {
                unknown += 1;
                continue;
            }
        };
        lines.push(format!("TO READ {path}: it {reason} no original"));
        lines.extend(pair.quote(path)?);
    }
    // If the new record does not name its equal files, all of them seem to have dropped out.
    for path in dropped.into_iter().filter(|_| new.record.names_all) {
        if pair.old.contains_key(path) && !pair.new.contains_key(path) && !pair.new.is_empty() {
            gone.push(path.as_str());
        } else {
            lines.push(format!("TO READ {path}: it was examined in the previous release, but is not now"));
            lines.extend(pair.quote(path)?);
        }
    }
    for group in changed {
        lines.push(group.line());
        for path in &group.paths {
            lines.extend(pair.quote(path)?);
        }
    }
    if !gone.is_empty() {
        lines.push(format!(
            "examined in the previous release, and no longer in the archive: {}",
            gone.join(" ")
        ));
    }
    if unknown > 0 {
        let files = count(unknown, "file");
        lines.push(format!("NOT COMPARED with the previous release: {files} without an original"));
    }
    if !(old.record.names_all && new.record.names_all) {
        lines.push(
            "NOT COMPARED with the previous release: the equal files, which one record does not name"
                .to_owned(),
        );
    }
    lines.extend(same.iter().map(|group| format!("{}; as in the previous release", group.line())));
    Ok(lines)
}

/// All entries that a path in a record can mean, joined.
#[derive(Default, PartialEq)]
struct Content {
    bytes: Vec<u8>,
    is_link: bool,
}

/// By the path in the record.
type Contents = BTreeMap<String, Content>;

struct Pair<'a> {
    store: &'a Store,
    old: Contents,
    new: Contents,
}

impl Pair<'_> {
    /// The lines of a file that differ between the releases, if they are few.
    fn quote(&self, path: &str) -> Result<Vec<String>> {
        let Some((old, new)) = self.old.get(path).zip(self.new.get(path)).filter(|(old, new)| old != new)
        else {
            return Ok(Vec::new());
        };
        let diff = compare::unified(self.store, path, &old.bytes, &new.bytes)?;
        let diff = String::from_utf8_lossy(&diff);
        let lines = Vec::from_iter(diff.lines().skip(2).filter(|line| line.starts_with(['+', '-'])));
        if lines.len() > MAX_QUOTED_LINES {
            return Ok(Vec::new());
        }
        let quoted = |line: &&str| {
            let shown: String = line.chars().take(MAX_QUOTED_CHARACTERS).collect();
            let rest = if shown.len() < line.len() { " (cut off)" } else { "" };
            format!("  since the previous release, {path}: {shown}{rest}")
        };
        Ok(lines.iter().map(quoted).collect())
    }
}

/// These files of a source. Empty if the store lacks it, or it is of a kind that only the sandbox unpacks.
fn read(store: &Store, source: &Digest, paths: &[&String]) -> Contents {
    let wanted =
        BTreeMap::from_iter(paths.iter().map(|path| (Vec::from_iter(percent_decode_str(path)), *path)));
    let mut found = Contents::new();
    let Some(mut file) = store.open_source(source).ok().filter(|_| !paths.is_empty()) else { return found };
    if collect(&mut file, &wanted, &mut found, true).is_ok() { found } else { Contents::new() }
}

fn collect(
    source: &mut dyn Read,
    wanted: &BTreeMap<Vec<u8>, &String>,
    found: &mut Contents,
    is_outer: bool,
) -> std::result::Result<(), Error> {
    archive::entries(source, Limits::default(), &mut |entry, data| {
        let path = entry.path.strip_prefix(b"./").unwrap_or(&entry.path);
        // Records leave out the directory that holds everything, if there is one.
        let inner = path.splitn(2, |byte| *byte == b'/').last().unwrap_or(path);
        let is_wrapped =
            [".tar.bz2", ".tar.gz", ".tar.xz"].iter().any(|ending| inner.ends_with(ending.as_bytes()));
        if is_outer && is_wrapped && !inner.contains(&b'/') {
            return collect(data, wanted, found, false).map_err(io::Error::other);
        }
        let mut names = Vec::from_iter([path, inner].into_iter().filter_map(|name| wanted.get(name)));
        names.dedup();
        if names.is_empty() {
            return Ok(());
        }
        let mut bytes = Vec::new();
        match &entry.kind {
            Kind::Symlink { target } | Kind::Hardlink { target } => bytes.extend(target),
            Kind::File { size } if *size > MAX_BYTES => return Err(io::Error::other("too large")),
            _ => drop(data.read_to_end(&mut bytes)?),
        }
        for name in names {
            let content = found.entry((*name).clone()).or_default();
            content.bytes.extend(&bytes);
            content.is_link |= !matches!(entry.kind, Kind::File { .. });
        }
        Ok(())
    })
}
