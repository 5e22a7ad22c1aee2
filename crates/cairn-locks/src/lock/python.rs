//! uv.lock, pylock.toml and poetry.lock, read into the same types.

mod marker;
pub mod plan;
mod poetry;
pub mod requirements;
mod select;
mod selector;
mod uv;
mod version;

use super::{Error, Hash, Lock, Locked, Member, Options, parse_toml, project_version};
use cairn_core::plan::Registry;
use cairn_core::text;
use cairn_fetch::fetch::pypi::{linked_file, normal_name};
use plan::{File, Origin, Release};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct PythonLock {
    #[serde(alias = "package")]
    packages: Vec<Distribution>,
    /// The format of uv.lock.
    version: Option<u32>,
    /// The format of pylock.toml.
    lock_version: Option<String>,
    requires_python: String,
    /// If there are any, one of these markers must hold.
    #[serde(alias = "supported-markers")]
    environments: Vec<String>,
    extras: Extras,
    dependency_groups: Vec<String>,
    default_groups: Vec<String>,
    manifest: uv::Manifest,
    metadata: Option<PoetryMetadata>,
    /// The positions in `packages` for each name.
    #[serde(skip)]
    by_name: BTreeMap<String, Vec<usize>>,
}

#[derive(Default, Deserialize)]
#[serde(untagged)]
enum Extras {
    #[default]
    None,
    Names(Vec<String>),
    /// Poetry also lists their packages.
    Packages(BTreeMap<String, Vec<String>>),
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct PoetryMetadata {
    lock_version: String,
    python_versions: String,
    /// Before Poetry 1.0: hashes without file names.
    hashes: Option<IgnoredAny>,
    /// Before Poetry 1.3: each package's files.
    files: BTreeMap<String, Vec<Artifact>>,
}

/// One version of a package.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Distribution {
    name: String,
    version: String,
    #[serde(alias = "markers")]
    marker: Option<Markers>,
    dependencies: Option<Dependencies>,
    /// uv and Poetry have this; pylock.toml has the next four.
    source: Option<Provenance>,
    index: Option<String>,
    vcs: Option<Provenance>,
    archive: Option<Artifact>,
    directory: Option<Provenance>,
    sdist: Option<Artifact>,
    wheels: Vec<Artifact>,

    // Only uv has these.
    /// The environments that this version is for, if several are locked.
    resolution_markers: Vec<String>,
    optional_dependencies: BTreeMap<String, Vec<uv::Edge>>,
    #[serde(alias = "dependency-groups")]
    dev_dependencies: BTreeMap<String, Vec<uv::Edge>>,

    // Only Poetry has these.
    files: Vec<Artifact>,
    /// Since Poetry 2.
    groups: Option<Vec<String>>,
    /// Before Poetry 1.5: `main` or `dev`.
    category: Option<String>,
    optional: bool,
    python_versions: String,
    extras: BTreeMap<String, Vec<String>>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Markers {
    Shared(String),
    /// Poetry 2, if the groups differ.
    ByGroup(BTreeMap<String, String>),
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Dependencies {
    Resolved(Vec<uv::Edge>),
    Ranges(poetry::Ranges),
}

/// Where a package comes from.
#[derive(Default, Deserialize, PartialEq)]
#[serde(default)]
struct Provenance {
    r#type: String,
    registry: Option<String>,
    r#virtual: Option<String>,
    /// A path for uv, and a flag in pylock.toml.
    editable: Option<toml::Value>,
    git: Option<String>,
    url: Option<String>,
    path: Option<String>,
    directory: Option<String>,
    subdirectory: String,
    /// Poetry's name of an index, or a revision.
    reference: String,
    #[serde(alias = "commit-id")]
    resolved_reference: Option<String>,
}

/// A source archive or a wheel.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Artifact {
    #[serde(alias = "file", alias = "filename")]
    name: Option<String>,
    url: Option<String>,
    path: Option<String>,
    hash: String,
    hashes: BTreeMap<String, String>,
    subdirectory: String,
}

impl PythonLock {
    pub fn parse(text: &str) -> Result<PythonLock, Error> {
        let mut lock: PythonLock = parse_toml(text)?;
        if lock.metadata.as_ref().is_some_and(|metadata| metadata.hashes.is_some()) {
            return Err(Error::OldPoetry);
        }
        let listed = lock.metadata.iter().flat_map(|metadata| &metadata.files);
        let listed: BTreeMap<_, _> = listed.map(|(name, files)| (normal_name(name), files)).collect();
        for (position, package) in lock.packages.iter_mut().enumerate() {
            let name = normal_name(&package.name);
            if let Some(files) = listed.get(&name) {
                package.files.extend_from_slice(files);
            }
            lock.by_name.entry(name).or_default().push(position);
        }
        Ok(lock)
    }

    /// The locked versions of a package, with their positions.
    fn named(&self, name: &str) -> Vec<(usize, &Distribution)> {
        let positions = self.by_name.get(&normal_name(name)).into_iter().flatten();
        positions.map(|position| (*position, &self.packages[*position])).collect()
    }

    /// Of each package the source archive is taken, or else a wheel without compiled code.
    pub(super) fn sources(&self, options: Options<'_>) -> Result<Lock, Error> {
        let members = self.packages.iter().filter(|package| package.is_own()).map(|package| Member {
            name: &package.name,
            version: &package.version,
            dependencies: package.dependencies().iter().map(|need| need.name.as_str()).collect(),
        });
        let mut lock =
            Lock { version: project_version(members.collect(), options.project), ..Lock::default() };
        for package in self.packages.iter().filter(|package| !package.is_own()) {
            let Release { name, files, origin, .. } = package.release();
            if let Origin::Archive { place, .. } | Origin::Git { url: place, .. } | Origin::Directory(place) =
                origin
            {
                return Err(Error::NotInRegistry(format!("{name} ({place})")));
            }
            let ending = |endings: &[&str]| {
                files.iter().find(|file| endings.iter().any(|end| file.name.ends_with(end)))
            };
            // pip records only the wheel for the machine that it runs on, so there a marker must say so too.
            let is_for_other_systems = files.iter().all(|file| !file.name.contains("linux"))
                && (self.metadata.is_some() || package.source.is_some() || package.marker.is_some());
            match ending(&[".tar.gz", ".tar.bz2", ".zip"]).or_else(|| ending(&["-none-any.whl"])) {
                Some(File { name: file, hash: Some(hash), .. }) => {
                    lock.files.push(Locked { location: location(&name, file), hash: Hash::Sha256(*hash) });
                }
                Some(_) => return Err(Error::NoHash(name)),
                None if files.is_empty() => return Err(Error::NoHash(name)),
                None if is_for_other_systems => {
                    lock.remarks.push(format!("{name} is left out: it has wheels for other systems only"));
                }
                None => return Err(Error::OnlyWheels(name)),
            }
        }
        Ok(lock)
    }
}

impl Distribution {
    fn release(&self) -> Release {
        let all = self.sdist.iter().chain(&self.archive).chain(&self.wheels).chain(&self.files);
        let files = all.map(|Artifact { name, url, path, hash, hashes, .. }| File {
            name: linked_file([name, url, path].into_iter().find_map(Option::as_deref).unwrap_or_default()),
            place: url.clone().or(path.clone()),
            hash: text::hash(hashes.get("sha256").unwrap_or(hash)),
        });
        Release {
            name: self.name.clone(),
            specifier: if self.version.is_empty() { String::new() } else { format!("=={}", self.version) },
            origin: self.origin(),
            files: files.collect(),
        }
    }

    /// Whether it is part of the project's own source.
    fn is_own(&self) -> bool {
        self.source.as_ref().is_some_and(|source| source.r#virtual.is_some() || source.editable.is_some())
            || self.directory.as_ref().is_some_and(|directory| directory.path.as_deref() == Some("."))
    }

    fn origin(&self) -> Origin {
        if let Some(Artifact { url, path, subdirectory, .. }) = self.archive.clone() {
            return Origin::Archive { place: url.or(path).unwrap_or_default(), subdirectory };
        }
        let Some(source) = [&self.source, &self.vcs, &self.directory].into_iter().find_map(Option::as_ref)
        else {
            return Origin::Index(self.index.clone());
        };
        let editable = source.editable.as_ref().and_then(toml::Value::as_str);
        if let Some(path) = editable.or(source.r#virtual.as_deref()).or(source.directory.as_deref()) {
            return Origin::Directory(path.to_owned());
        } else if let Some(address) = &source.git {
            return uv::repository(address);
        }
        let Some(place) = source.url.clone().or(source.path.clone()) else {
            return Origin::Index(source.registry.clone());
        };
        let subdirectory = source.subdirectory.clone();
        match source.r#type.as_str() {
            // That is Poetry's word for any index but PyPI.
            "legacy" => Origin::Index(Some(place)),
            kind if kind == "git" || self.vcs.is_some() => {
                let commit = source.resolved_reference.as_ref().unwrap_or(&source.reference).clone();
                Origin::Git { url: place, commit, subdirectory }
            }
            kind if kind == "directory" || self.directory.is_some() => Origin::Directory(place),
            _ => Origin::Archive { place, subdirectory },
        }
    }

    fn dependencies(&self) -> &[uv::Edge] {
        match &self.dependencies {
            Some(Dependencies::Resolved(list)) => list,
            Some(Dependencies::Ranges(_)) | None => &[],
        }
    }
}

/// Where the registry has a file of a project.
pub fn location(name: &str, file: &str) -> String {
    let kind = if file.ends_with(".whl") { "py3" } else { "source" };
    let initial = name.chars().next().unwrap_or_default();
    format!("{}/{kind}/{initial}/{name}/{file}", Registry::Pypi)
}
