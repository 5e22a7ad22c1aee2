//! What `new` and `update` work with.

use crate::fixes::Fixes;
use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::report::Report;
use cairn_core::store::{Store, TempDir};
use cairn_core::tree::{Name, Tree, read_or_empty};
use cairn_fetch::fetch::{Fetcher, Mirrors};
use cairn_fetch::{snapshot, sources};
use cairn_workspace::Workspace;
use std::collections::BTreeMap;
use std::fs::File;
use std::path::Path;

#[derive(Clone, Copy)]
pub struct Packager<'a> {
    /// The directory with `packages/`.
    pub root: &'a Path,
    pub tree: &'a Tree,
    pub store: &'a Store,
    pub fetcher: &'a Fetcher,
    pub report: &'a (dyn Report + Sync),
}

impl<'a> Packager<'a> {
    pub fn of(workspace: &'a Workspace) -> Result<Packager<'a>> {
        Ok(Packager {
            root: workspace.root()?,
            store: workspace.store()?,
            tree: workspace.tree()?,
            fetcher: workspace.fetcher()?,
            report: workspace.ui(),
        })
    }

    /// Opens a source, which may be at `location` or at `more` places that `mirrors.tsv` does not have yet.
    pub(crate) fn download(&self, location: &str, more: &[String], checksum: &Digest) -> Result<File> {
        // A tree that names no snapshot archive is not sent there.
        let uses_snapshots = self.fetcher.mirrors.snapshot_base().is_some();
        let more: Vec<&str> = more
            .iter()
            .map(String::as_str)
            .filter(|url| uses_snapshots || snapshot::split(url).is_none())
            .collect();
        sources::open(self.store, self.fetcher, location, &more, checksum)
    }

    /// Reads Debian's packaging, which is downloaded like any source.
    pub(crate) fn fixes(&self, location: &str, more: &[String], checksum: &Digest) -> Result<Fixes> {
        Fixes::read(self.download(location, more, checksum)?).map_err(doing(format!("read {location}")))
    }

    /// For files that an index lists now. They are too many to ask of the snapshot archive.
    pub(crate) fn fetcher_without_mirrors(&self) -> Fetcher {
        let Fetcher { directories, debian_mirror, .. } = self.fetcher;
        Fetcher::new(directories.clone(), Mirrors::default(), debian_mirror.clone())
    }

    /// Stores a file from a registry or a public URL, and returns its hash.
    pub(crate) fn download_unhashed(&self, location: &str) -> Result<Digest> {
        sources::import_with(self.store, location, |file| self.fetcher.unhashed_public(location, file))
    }

    /// Where the snapshot archive has a file that an index listed at `date`.
    pub(crate) fn snapshot(&self, date: u64, pool: &str) -> String {
        snapshot::url(self.fetcher.mirrors.snapshot_base().unwrap_or(snapshot::BASE), date, pool)
    }

    /// The seconds that each package takes to build, according to `times.tsv`.
    pub(crate) fn times(&self) -> Result<BTreeMap<Name, u32>> {
        let text = read_or_empty(self.root, "times.tsv")?;
        let rows = text.lines().filter_map(|line| line.split_once('\t'));
        Ok(rows.filter_map(|(seconds, name)| Some((name.parse().ok()?, seconds.parse().ok()?))).collect())
    }

    /// Writes files by their paths in the tree.
    pub(crate) fn write(&self, files: &BTreeMap<String, String>) -> Result<()> {
        files.iter().try_for_each(|(path, text)| write_whole(&self.root.join(path), text.as_bytes()))
    }

    pub(crate) fn scratch(&self) -> Result<TempDir> {
        self.store.tmp_dir().map_err(doing("use the store"))
    }
}
