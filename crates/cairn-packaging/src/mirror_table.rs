//! Changing `mirrors.tsv`. Comments, line ends and the order of existing lines are kept.

use crate::Packager;
use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::plan::Source;
use cairn_core::text;
use cairn_core::tree::{Package, read_or_empty};
use cairn_fetch::fetch::Mirrors;
use cairn_fetch::fetch::debian::pool_path;
use cairn_fetch::index::{Query, SourceIndex};
use cairn_fetch::snapshot;
use std::collections::BTreeMap;
use std::path::Path;

pub const FILE: &str = "mirrors.tsv";

pub struct Table {
    lines: Vec<String>,
    line_end: &'static str,
    changed: bool,
}

impl Table {
    pub fn read(root: &Path) -> Result<Table> {
        let text = read_or_empty(root, FILE)?;
        let line_end = if text.contains("\r\n") { "\r\n" } else { "\n" };
        Ok(Table { lines: text.lines().map(str::to_owned).collect(), line_end, changed: false })
    }

    pub fn add(&mut self, checksum: &Digest, places: &[String]) {
        for line in places.iter().map(|place| format!("{}\t{place}", checksum.hex())) {
            if !self.lines.contains(&line) {
                let next = self.lines.iter().position(|line| hash(line) > Some(*checksum));
                self.lines.insert(next.unwrap_or(self.lines.len()), line);
                self.changed = true;
            }
        }
    }

    pub fn remove(&mut self, checksum: &Digest) {
        let before = self.lines.len();
        self.lines.retain(|line| hash(line) != Some(*checksum));
        self.changed |= self.lines.len() < before;
    }

    /// The new text, if anything has changed.
    pub fn text(&self) -> Option<String> {
        self.changed.then(|| self.lines.iter().flat_map(|line| [line, self.line_end]).collect())
    }

    pub fn write(&self, root: &Path) -> Result<()> {
        self.text().map_or(Ok(()), |text| write_whole(&root.join(FILE), text.as_bytes()))
    }
}

fn hash(line: &str) -> Option<Digest> {
    text::hash(line.split_whitespace().next()?)
}

/// Where Debian's pool has a source, according to its URL or to the table.
pub fn pool(mirrors: &Mirrors, checksum: &Digest, source: &Source) -> Option<String> {
    let url = source.url.to_string();
    let path = std::iter::once(url.as_str()).chain(mirrors.locations(checksum)).find_map(pool_path)?;
    Some(path.trim_start_matches("-security/").to_owned())
}

/// Whether the table has a snapshot of this source.
pub fn is_dated(mirrors: &Mirrors, checksum: &Digest) -> bool {
    mirrors.locations(checksum).any(|url| snapshot::split(url).is_some())
}

/// Adds a snapshot for each source in Debian's pool that lacks one. Returns how many were added, and the files that
/// no index lists.
pub fn complete(packager: &Packager<'_>, packages: &[&Package]) -> Result<(usize, Vec<String>)> {
    let mirrors = &packager.fetcher.mirrors;
    let sources = packages.iter().flat_map(|package| &package.needs.sources);
    let undated = sources.filter(|(checksum, _)| !is_dated(mirrors, checksum));
    let undated: BTreeMap<_, _> =
        undated.filter_map(|(checksum, source)| Some((checksum, pool(mirrors, checksum, source)?))).collect();
    let index = SourceIndex::open(packager.store, &Query::for_files(undated.values()), packager.report)?;
    let (mut table, mut unlisted) = (Table::read(packager.root)?, Vec::new());
    for (checksum, pool) in &undated {
        match index.listing(checksum) {
            Some((date, pool)) => table.add(checksum, &[packager.snapshot(date, &pool)]),
            None => unlisted.push(pool.clone()),
        }
    }
    table.write(packager.root)?;
    Ok((undated.len() - unlisted.len(), unlisted))
}
