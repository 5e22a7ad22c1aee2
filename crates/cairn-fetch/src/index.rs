//! What Debian's archives have, according to the signed indexes that apt downloads.
//!
//! ```text
//! Package: zlib
//! Version: 1:1.3.1-2
//! Checksums-Sha256:
//!  9a93… 1512791 zlib_1.3.1.orig.tar.gz
//! Directory: pool/main/z/zlib
//! ```
//!
//! [`suites`] says which indexes are read, and [`lists`] downloads them. `APT_CONFIG` may name another
//! configuration than the machine's.

mod lists;
mod suites;
mod version;

use crate::apt;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::parallel;
use cairn_core::report::Report;
use cairn_core::store::{Lock, Store};
use std::collections::BTreeSet;
pub use version::{compare, original, stable_release, upstream};

/// One version of a source or binary package, in one index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IndexEntry {
    pub name: String,
    /// With epoch and revision.
    pub version: String,
    /// Below the archive's base: `pool/main/z/zlib`.
    pub directory: String,
    pub files: Vec<File>,
    pub is_binary: bool,
    /// The date of the index, in seconds since 1970.
    pub date: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    pub digest: Digest,
    /// Without directory.
    pub name: String,
    /// The hash of upstream's signature, `NAME.asc`, if Debian keeps one.
    pub signature: Option<Digest>,
}

impl IndexEntry {
    /// The version as its authors write it.
    pub fn release(&self) -> &str {
        original(upstream(&self.version))
    }

    /// The version as file names have it, without the epoch.
    pub fn revision(&self) -> &str {
        self.version.split_once(':').map_or(&self.version, |(_, rest)| rest)
    }

    pub fn is_in_security_archive(&self) -> bool {
        self.directory.starts_with("pool/updates/")
    }

    /// The upstream archives: `….orig.tar.gz` and its parts, or that of a native package.
    pub fn archives(&self) -> impl Iterator<Item = &File> {
        let native = !self.files.iter().any(|file| file.name.contains(".orig"));
        self.files
            .iter()
            .filter(move |file| file.name.contains(".tar") && (native || file.name.contains(".orig")))
    }

    /// The path of one of its files below the archive's base.
    pub fn path(&self, file: &File) -> String {
        format!("{}/{}", self.directory, file.name)
    }
}

/// What to look up.
#[derive(Debug, Default)]
pub struct Query {
    /// Source packages. Each brings its whole [`family`].
    pub sources: BTreeSet<String>,
    pub binaries: BTreeSet<String>,
    /// Stable releases that must be among the suites.
    pub releases: BTreeSet<u32>,
}

impl Query {
    /// The packages that these paths in the pool belong to.
    pub fn for_files<'a>(paths: impl Iterator<Item = &'a String>) -> Query {
        let mut query = Query::default();
        for path in paths {
            let mut parts = path.rsplit('/');
            let binary = parts.next().filter(|file| file.ends_with(".deb"));
            query.binaries.extend(binary.and_then(|file| file.split('_').next()).map(str::to_owned));
            query.sources.extend(parts.next().map(str::to_owned));
            query.releases.extend(stable_release(path));
        }
        query
    }
}

/// A name without the number at its end: `python` for `python3.13`.
pub fn family(name: &str) -> &str {
    name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.')
}

/// The answer to a [`Query`].
#[derive(Debug, Default)]
pub struct SourceIndex {
    /// The newest first.
    pub packages: Vec<IndexEntry>,
    /// The suites whose index could not be refreshed, or has expired.
    pub outdated: BTreeSet<String>,
}

impl SourceIndex {
    /// Refreshes the indexes in the store, and reads them.
    ///
    /// # Errors
    ///
    /// If apt is missing, knows no archive of Debian, or gets no index at all.
    pub fn open(store: &Store, query: &Query, report: &dyn Report) -> Result<SourceIndex> {
        if query.sources.is_empty() {
            return Ok(SourceIndex::default());
        }
        let _lock = store.lock("apt", Lock::Exclusive).map_err(doing("use the store"))?;
        let (lists, outdated) = lists::refresh(&store.home().join("apt"), query, report).map_err(|why| {
            let is_debian = crate::fetch::debian::state(None, false).ok;
            let hint = match is_debian {
                true => apt::without_sources().unwrap_or_else(|| "apt-get update".to_owned()),
                false => "run this on Debian, or set APT_CONFIG to a configuration with Debian's archives"
                    .to_owned(),
            };
            Failure::failed(format!("apt has no index of Debian's source packages ({why})")).hint(hint)
        })?;
        let families: BTreeSet<&str> = query.sources.iter().map(|name| family(name)).collect();
        let read = |list: &lists::List| -> Result<Vec<IndexEntry>> {
            let text = apt::run(apt::HELPER, &["cat-file", &list.file.to_string_lossy()])
                .map_err(doing("read Debian's index"))?;
            let is_wanted = |name| {
                if list.is_binary { query.binaries.contains(name) } else { families.contains(family(name)) }
            };
            let wanted = text.split("\n\n").filter(|text| field(text, "Package").is_some_and(is_wanted));
            Ok(wanted.filter_map(|text| paragraph(text, list.date)).collect())
        };
        // An index takes 60 MB of memory.
        let mut packages = parallel::map(&lists, parallel::cpus().min(4), read)
            .into_iter()
            .collect::<Result<Vec<_>>>()?
            .concat();
        packages.sort_by(|a, b| compare(&b.version, &a.version).then(b.date.cmp(&a.date)));
        Ok(SourceIndex { packages, outdated })
    }

    /// Every version of a source package, the newest first.
    pub fn sources(&self, name: &str) -> Vec<&IndexEntry> {
        self.packages.iter().filter(|package| !package.is_binary && package.name == name).collect()
    }

    /// The date and path of the latest index that lists a file.
    pub fn listing(&self, digest: &Digest) -> Option<(u64, String)> {
        let listing = |package: &IndexEntry| {
            Some((package.date, package.path(package.files.iter().find(|file| file.digest == *digest)?)))
        };
        self.packages.iter().filter_map(listing).max()
    }
}

fn field<'a>(paragraph: &'a str, name: &str) -> Option<&'a str> {
    paragraph.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": ")).map(str::trim)
}

/// `None` if it says too little, or has characters that must not reach a definition.
fn paragraph(text: &str, date: u64) -> Option<IndexEntry> {
    let plain = |text: &str| {
        text.bytes().all(|c| c.is_ascii_alphanumeric() || b"+-._~:/".contains(&c)).then(|| text.to_owned())
    };
    let signature = |ending: String| {
        let mut lines = text.lines().filter(|line| line.ends_with(&ending));
        lines.find_map(|line| Digest::from_hex(line.split_whitespace().next()?).ok())
    };
    let file = |hash, name| {
        Some(File {
            digest: Digest::from_hex(hash).ok()?,
            name: plain(name)?,
            signature: signature(format!(" {name}.asc")),
        })
    };
    let binary = field(text, "Filename").and_then(|path| path.rsplit_once('/'));
    let (directory, files) = match binary {
        Some((directory, name)) => (directory, vec![file(field(text, "SHA256")?, name)?]),
        None => {
            let sums = text.lines().skip_while(|line| line.trim_end() != "Checksums-Sha256:").skip(1);
            let sums = sums.take_while(|line| line.starts_with(' ')).filter(|line| !line.ends_with(".asc"));
            (
                field(text, "Directory")?,
                sums.map(str::split_whitespace)
                    .filter_map(|mut words| file(words.next()?, words.nth(1)?))
                    .collect(),
            )
        }
    };
    Some(IndexEntry {
        name: plain(field(text, "Package")?)?,
        version: plain(field(text, "Version")?)?,
        directory: plain(directory)?,
        files,
        is_binary: binary.is_some(),
        date,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_paragraph_gives_the_archives_and_their_hashes() {
        let hash = "9a93b2b7dfdac77ceba5a558a580e74667dd6fede4585b91eefb60f03b72df23";
        let text = format!(
            "Package: zlib\nBinary: zlib1g\nVersion: 1:1.3-1\nFiles:\n 00 1 zlib_1.3.orig.tar.gz\n\
             Checksums-Sha256: \n {hash} 1 zlib_1.3-1.dsc\n {hash} 2 zlib_1.3.orig.tar.gz\n \
             {hash} 3 zlib_1.3.orig.tar.gz.asc\n {hash} 4 zlib_1.3-1.debian.tar.xz\n\
             Homepage: x\nDirectory: pool/main/z/zlib\n\nPackage: half\n"
        );
        let found: Vec<_> = text.split("\n\n").filter_map(|text| paragraph(text, 0)).collect();
        assert_eq!(found.len(), 1);
        assert_eq!((found[0].files.len(), found[0].directory.as_str()), (3, "pool/main/z/zlib"));
        let archives: Vec<_> = found[0].archives().map(|file| file.name.as_str()).collect();
        assert_eq!(archives, ["zlib_1.3.orig.tar.gz"]);
    }
}
