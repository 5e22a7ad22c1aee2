//! Joins the fetcher, which knows the network, to the build, which must not.

use crate::{Workspace, once};
use cairn_build::Sources;
use cairn_build::sources::SourceError;
use cairn_core::hint::Hint;
use cairn_core::plan::{DEBIAN_MIRROR, Registry, Source, SourceUrl};
use cairn_core::store::Lock;
use cairn_core::tree::read_or_empty;
use cairn_core::url::split_scheme;
use cairn_core::{Digest, Failure, Name, Package, Result, Store, Tree, digest, graph, parallel};
use cairn_fetch::fetch::{Fetcher, MAX_DOWNLOADS, Mirrors};
use cairn_fetch::settings;
use cairn_fetch::sources::lock_name;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The hint for a source that could not be downloaded.
pub const OTHER_LOCATION: &str =
    "add another location to mirrors.tsv, or a directory with copies to CAIRN_SOURCES";

impl Workspace {
    /// What `mirrors.tsv` says.
    pub fn mirrors(&self) -> Result<Mirrors> {
        let text = read_or_empty(self.root()?, "mirrors.tsv")?;
        Mirrors::parse(&text).map_err(|e| Failure::failed(format!("mirrors.tsv: {e}")))
    }

    /// It knows `$CAIRN_SOURCES`, `mirrors.tsv`, and the mirrors of registries.
    pub fn fetcher(&self) -> Result<&Arc<Fetcher>> {
        once(&self.parts.fetcher, || {
            let (mirrors, settings, ui) = (self.mirrors()?, settings::mirrors()?, self.ui.clone());
            let set = |variable: &str| settings.get(variable).cloned();
            let mut fetcher = Fetcher::new(user_directories(), mirrors, set(DEBIAN_MIRROR));
            fetcher.tree = self.root()?.to_owned();
            fetcher.registries = Registry::ALL
                .into_iter()
                .filter_map(|registry| Some((registry, set(registry.argument())?)))
                .collect();
            fetcher.report = Some(ui);
            Ok(Arc::new(fetcher))
        })
    }

    pub fn sources(&self, offline: bool) -> Result<StoreSources> {
        let fetcher = if offline { None } else { Some(self.fetcher()?.clone()) };
        Ok(StoreSources { store: self.store()?.clone(), fetcher })
    }
}

/// A source, and the package that names it first.
pub type Needed<'a> = (&'a Name, &'a Digest, &'a Source);

/// The sources of packages and of all that they need, in build order, each once.
pub fn needed<'a>(tree: &'a Tree, targets: &[Name]) -> Result<Vec<Needed<'a>>> {
    let order = graph::order(tree, targets);
    let order = order.map_err(|e| Failure::failed("the packages cannot be ordered").because(&e))?;
    let packages = order.iter().filter_map(|node| tree.packages.get(&node.name));
    let named = packages.flat_map(|package| {
        package.needs.sources.iter().map(|(digest, source)| (&package.name, digest, source))
    });
    let mut seen = BTreeSet::new();
    Ok(named.filter(|(_, digest, _)| seen.insert(**digest)).collect())
}

/// Sources from the store, else from the places that the fetcher knows.
pub struct StoreSources {
    store: Arc<Store>,
    /// `None` with `--offline`.
    fetcher: Option<Arc<Fetcher>>,
}

impl StoreSources {
    /// Has the sources of packages in the store before hours of compiling. Whatever is missing is
    /// named at once. `told` hears how far each download is.
    pub fn ready<'a>(
        &self,
        packages: impl IntoIterator<Item = &'a Package>,
        told: impl Fn(&Name, &SourceUrl, u64, Option<u64>) + Sync,
    ) -> Result<()> {
        let sources = packages.into_iter().flat_map(|package| {
            package.needs.sources.iter().map(|(digest, source)| (&package.name, digest, &source.url))
        });
        let missing: Vec<_> =
            sources.filter(|(_, digest, _)| !self.store.source_path(digest).exists()).collect();
        let results = parallel::map(&missing, MAX_DOWNLOADS, |&(name, digest, url)| {
            let result = self.fetch(url, digest, &mut |bytes, total| told(name, url, bytes, total));
            result.err().map(|error| (name, error))
        });
        let failed: Vec<(&Name, SourceError)> = results.into_iter().flatten().collect();
        let Some((_, first)) = failed.first() else { return Ok(()) };
        let mut names: Vec<Name> = failed.iter().map(|&(name, _)| name.clone()).collect();
        names.dedup();
        let hint = if first.offline { Hint::Fetch(names.clone()) } else { OTHER_LOCATION.into() };
        let what = match &names[..] {
            [name] => format!("{name}: a source is missing"),
            _ => format!("{} sources are missing", failed.len()),
        };
        Err(failed.iter().fold(Failure::failed(what), |failure, (_, error)| failure.cause(error)).hint(hint))
    }

    /// Puts a source into `directory` under its hash, and not into the store. The caller holds a lock on `directory`.
    pub fn publish(
        &self,
        source: &SourceUrl,
        checksum: &Digest,
        directory: &Path,
        told: &mut dyn FnMut(u64, Option<u64>),
    ) -> std::result::Result<(), SourceError> {
        let into = directory.join(checksum.hex());
        let here = |e: io::Error| Self::fail(format!("{}: {e}", into.display()), false);
        if File::open(&into)
            .is_ok_and(|file| digest::copy(file, io::sink()).is_ok_and(|(got, _)| got == *checksum))
        {
            return Ok(());
        }
        if self.store.open_source(checksum).is_err() {
            return self.download(source, checksum, &into, told);
        }
        let part = directory.join(format!("{}.part", checksum.hex()));
        fs::copy(self.store.source_path(checksum), &part).map_err(here)?;
        fs::rename(&part, &into).map_err(here)
    }

    fn download(
        &self,
        source: &SourceUrl,
        checksum: &Digest,
        into: &Path,
        told: &mut dyn FnMut(u64, Option<u64>),
    ) -> std::result::Result<(), SourceError> {
        let Some(fetcher) = &self.fetcher else {
            let local = Fetcher::new(user_directories(), Mirrors::default(), None);
            if local.fetch_local(&source.to_string(), checksum, into) {
                return Ok(());
            }
            let mut message = format!("{source} ({checksum}) is not in the store, and --offline was given");
            if !local.directories.is_empty() {
                message += "; no directory on this machine in CAIRN_SOURCES has it either";
            }
            return Err(SourceError { message, wrong_hash: false, offline: true });
        };
        fetcher
            .fetch(&source.to_string(), checksum, into, &mut |progress| told(progress.bytes, progress.total))
            .map_err(|e| {
                #[cfg(not(feature = "whole"))]
                if e.needs_https() {
                    crate::small::request_whole();
                }
                Self::fail(e.to_string(), e.wrong_hash())
            })
    }

    fn fail(message: String, wrong_hash: bool) -> SourceError {
        SourceError { message, wrong_hash, offline: false }
    }
}

fn user_directories() -> Vec<PathBuf> {
    std::env::var_os("CAIRN_SOURCES").map(|list| directories(&list)).unwrap_or_default()
}

/// The parts between colons; those of `https://HOST:PORT/DIRECTORY` belong together.
fn directories(list: &OsStr) -> Vec<PathBuf> {
    let mut directories: Vec<PathBuf> = Vec::new();
    for part in std::env::split_paths(list).filter(|part| !part.as_os_str().is_empty()) {
        match directories.last_mut() {
            Some(last) if continues_url(last, &part) => {
                let joined = last.as_mut_os_string();
                joined.push(":");
                joined.push(part);
            }
            _ => directories.push(part),
        }
    }
    directories
}

fn continues_url(before: &Path, part: &Path) -> bool {
    let (before, part) = (before.to_string_lossy(), part.to_string_lossy());
    let is_port = || part.split('/').next().is_some_and(|port| port.parse::<u16>().is_ok());
    let before = before.trim_start_matches(cairn_fetch::skopeo::PREFIX);
    match split_scheme(before) {
        (None, _) => matches!(before, "http" | "https") && part.starts_with("//"),
        (Some(_), host) => !host.contains([':', '/']) && is_port(),
    }
}

impl Sources for StoreSources {
    fn fetch(
        &self,
        source: &SourceUrl,
        checksum: &Digest,
        told: &mut dyn FnMut(u64, Option<u64>),
    ) -> std::result::Result<PathBuf, SourceError> {
        // One process fetches a source; another that wants it waits and finds it.
        let lock = self.store.lock(&lock_name(checksum), Lock::Exclusive);
        let _lock = lock.map_err(|e| Self::fail(e.to_string(), false))?;
        let path = self.store.source_path(checksum);
        if self.store.open_source(checksum).is_ok() {
            return Ok(path);
        }
        self.download(source, checksum, &path, told)?;
        Ok(path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_of_a_published_directory_keeps_its_colons() {
        let list = "/a:https://x.example/b:/c:http://x.example:8080/d:http://y.example:e:8080";
        let found = directories(OsStr::new(list));
        let want =
            ["/a", "https://x.example/b", "/c", "http://x.example:8080/d", "http://y.example", "e", "8080"];
        assert_eq!(found, want.map(PathBuf::from));
    }
}
