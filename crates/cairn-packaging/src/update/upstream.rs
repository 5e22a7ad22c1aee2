//! The downloads of a definition, grouped by the project that they belong to.

use super::edit;
use crate::version::translate;
use crate::{guess, mirror_table};
use cairn_core::digest::Digest;
use cairn_core::plan::{Registry, SourceUrl};
use cairn_core::tree::Package;
use cairn_fetch::fetch::Mirrors;
use cairn_fetch::index;

/// Who knows of newer releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    Debian,
    DebianBinary,
    Registry(Registry),
    Unknown,
}

/// One release of a project, as a definition uses it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Upstream {
    pub origin: Origin,
    pub name: String,
    /// As its authors write it.
    pub version: String,
    /// Debian's whole version, if a file has Debian's own changes.
    pub revision: Option<String>,
    /// Whether the package has its version from this.
    pub is_main: bool,
    pub files: Vec<Download>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Download {
    pub checksum: Digest,
    /// With the definition's arguments replaced.
    pub url: String,
    /// Its path in Debian's archive.
    pub pool: Option<String>,
}

impl Upstream {
    /// Equal for definitions that share this release.
    pub fn key(&self) -> (Origin, &str, &str) {
        (self.origin, &self.name, &self.version)
    }

    /// Its main archive.
    pub fn archive(&self) -> &Download {
        self.files.iter().find(|file| file.role() == Some(".orig")).unwrap_or(&self.files[0])
    }

    /// Whether the definition takes Debian's patches for this release, but not the release.
    pub fn is_only_patches(&self) -> bool {
        self.files.iter().all(|file| file.role() == Some(".debian"))
    }
}

impl Download {
    fn role(&self) -> Option<&str> {
        Some(split_name(self.pool.as_ref()?)?.2)
    }
}

/// In the order of the definition.
pub fn of(package: &Package, mirrors: &Mirrors) -> Vec<Upstream> {
    let mut sources: Vec<_> = package.needs.sources.iter().collect();
    sources.sort_by_key(|(_, source)| source.span.start);
    let own = edit::version(&package.recipe.text).unwrap_or_default();
    let mut all: Vec<Upstream> = Vec::new();
    for (checksum, source) in sources {
        let file = Download {
            checksum: *checksum,
            url: source.url.to_string(),
            pool: mirror_table::pool(mirrors, checksum, source)
                .or_else(|| mirrors.repacked.get(checksum).cloned()),
        };
        let one = identify(&source.url, file, own);
        match all.iter_mut().find(|known| known.key() == one.key()) {
            Some(known) => {
                known.files.extend(one.files);
                known.revision = known.revision.take().or(one.revision);
            }
            None => all.push(one),
        }
    }
    // A list has the version of the program that it is for.
    if !is_list(package)
        && let Some(main) = all.iter_mut().find(|one| translate(own, &one.version, &one.version).is_some())
    {
        main.is_main = true;
    }
    all
}

pub fn is_list(package: &Package) -> bool {
    matches!(package.name.group(), "crates" | "modules") || crate::new::locked::heading(package).is_some()
}

/// Whether a package only repackages others, and so repeats the version of one of them. Packages of our own files have
/// a version without a dot.
pub fn borrows_version(package: &Package) -> bool {
    let compiles = package.recipe.stages.iter().any(|stage| stage.name.as_deref() == Some("build"));
    let is_release = super::edit::version(&package.recipe.text).is_some_and(|version| version.contains('.'));
    package.name.group() == "pallet" || is_release && !compiles && package.needs.sources.is_empty()
}

fn identify(url: &SourceUrl, file: Download, own: &str) -> Upstream {
    let version = if !own.is_empty() && url.file_name().contains(own) {
        Some(own.to_owned())
    } else {
        guess::version(&file.url)
    };
    let mut one = Upstream {
        origin: Origin::Unknown,
        name: url.file_name(),
        version: version.unwrap_or_default(),
        revision: None,
        is_main: false,
        files: Vec::new(),
    };
    if let SourceUrl::Registry { registry, path } = url
        && let Ok(entry) = registry.entry(path)
    {
        // The name in a Python file is spelled differently, but has the same length.
        let rest = entry.file.get(entry.name.len() + 1..).unwrap_or_default();
        let python =
            ["-", ".tar.", ".zip"].iter().fold(rest, |rest, end| rest.split(end).next().unwrap_or(rest));
        one.version = if *registry == Registry::Pypi { python } else { entry.version }.to_owned();
        (one.origin, one.name) = (Origin::Registry(*registry), entry.name.to_owned());
    } else if let Some((name, version, role)) = file.pool.as_deref().and_then(split_name) {
        let is_original = role.starts_with(".orig");
        one.origin = if role.ends_with(".deb") { Origin::DebianBinary } else { Origin::Debian };
        one.name = name.to_owned();
        one.version =
            index::original(if is_original { version } else { index::upstream(version) }).to_owned();
        one.revision = (!is_original).then(|| version.to_owned());
    }
    Upstream { files: vec![file], ..one }
}

/// Name, version and role of a file in Debian's pool. The role is `.orig`, `.orig-PART`, `.debian`, `.diff.gz`,
/// `_ARCH.deb`, or empty for a native package.
pub fn split_name(path: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = path.rsplit('/').next()?.split_once('_')?;
    let stem = rest.rfind(".tar").map(|end| &rest[..end]);
    let rest = stem.unwrap_or(rest);
    let role =
        [".orig", ".debian", ".diff", "_"].iter().find_map(|role| rest.rfind(role)).or(stem.map(str::len))?;
    Some((name, &rest[..role], &rest[role..]))
}
