//! uv.lock, pylock.toml and poetry.lock, read into the same types.

use super::{Error, Hash, Lock, Locked, Member, Options, parse_toml, project_version, sha256};
use cairn_core::plan::Registry;
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;

/// The group that Poetry installs in production.
const MAIN: &str = "main";

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PythonLock {
    #[serde(alias = "package")]
    pub packages: Vec<Distribution>,
    metadata: Option<PoetryMetadata>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct PoetryMetadata {
    /// Before Poetry 1.0: hashes without file names.
    hashes: Option<IgnoredAny>,
    /// Before Poetry 1.3: each package's files.
    files: BTreeMap<String, Vec<Artifact>>,
}

/// One version of a package.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Distribution {
    pub name: String,
    pub version: String,
    /// uv: the environments that this version is for, if it locks several.
    pub resolution_markers: Vec<String>,
    #[serde(alias = "markers")]
    marker: Option<Markers>,
    groups: Option<Vec<String>>,
    dependencies: Option<Dependencies>,
    /// uv and Poetry have this; pylock.toml has the next three.
    source: Option<Provenance>,
    vcs: Option<Provenance>,
    archive: Option<Provenance>,
    directory: Option<Provenance>,
    sdist: Option<Artifact>,
    wheels: Vec<Artifact>,
    files: Vec<Artifact>,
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
    Resolved(Vec<Requirement>),
    /// Poetry's table of version ranges.
    Ranges {},
}

/// A package to install. All but the name may be empty.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Requirement {
    pub name: String,
    #[serde(rename = "extra")]
    pub extras: Vec<String>,
    pub version: String,
    pub marker: String,
}

/// Where a package comes from.
#[derive(Deserialize)]
struct Provenance {
    r#type: Option<String>,
    r#virtual: Option<IgnoredAny>,
    editable: Option<IgnoredAny>,
    git: Option<String>,
    url: Option<String>,
    path: Option<String>,
    directory: Option<String>,
}

/// A source archive or a wheel.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Artifact {
    #[serde(alias = "file")]
    name: Option<String>,
    url: Option<String>,
    path: Option<String>,
    hash: String,
    hashes: BTreeMap<String, String>,
}

impl PythonLock {
    /// Refuses a file with a package that is neither the project's own nor from an index.
    pub fn parse(text: &str) -> Result<PythonLock, Error> {
        let mut lock: PythonLock = parse_toml(text)?;
        if lock.metadata.as_ref().is_some_and(|metadata| metadata.hashes.is_some()) {
            return Err(Error::OldPoetry);
        }
        let normal = |name: &str| name.to_lowercase().replace(['_', '.'], "-");
        let listed = lock.metadata.iter().flat_map(|metadata| &metadata.files);
        let listed: BTreeMap<_, _> = listed.map(|(name, files)| (normal(name), files)).collect();
        for package in lock.packages.iter_mut().filter(|package| !package.is_own()) {
            if let Some(place) = package.other_place() {
                return Err(Error::NotInRegistry(format!("{} ({place})", package.name)));
            }
            if let Some(files) = listed.get(&normal(&package.name)) {
                package.files.extend_from_slice(files);
            }
        }
        Ok(lock)
    }

    /// The packages that come from an index.
    pub fn downloads(&self) -> impl Iterator<Item = &Distribution> {
        self.packages.iter().filter(|package| !package.is_own())
    }

    fn own(&self) -> impl Iterator<Item = &Distribution> {
        self.packages.iter().filter(|package| package.is_own())
    }

    /// What to install in production. uv lists what the project needs directly; the other formats mark each package.
    pub fn requirements(&self) -> Vec<Requirement> {
        let is_uv = self.own().any(|package| package.source.is_some());
        let mut wanted: Vec<Requirement> = if is_uv {
            self.own().flat_map(Distribution::dependencies).cloned().collect()
        } else {
            self.downloads().filter_map(Distribution::main_requirement).collect()
        };
        wanted.retain(|wanted| !self.own().any(|package| package.name == wanted.name));
        wanted
    }

    /// Of each package the source archive is taken, or else a wheel without compiled code.
    pub(super) fn sources(&self, options: Options<'_>) -> Result<Lock, Error> {
        let members = self.own().map(|package| Member {
            name: &package.name,
            version: &package.version,
            dependencies: package.dependencies().iter().map(|need| need.name.as_str()).collect(),
        });
        let mut lock =
            Lock { version: project_version(members.collect(), options.project), ..Lock::default() };
        for package in self.downloads() {
            let (name, files) = (&package.name, package.files());
            let ending = |endings: &[&str]| {
                files.iter().find(|(file, _)| endings.iter().any(|end| file.ends_with(end)))
            };
            // pip records only the wheel for the machine that it runs on, so there a marker must say so too.
            let is_for_other_systems = files.iter().all(|(file, _)| !file.contains("linux"))
                && (self.metadata.is_some() || package.source.is_some() || package.marker.is_some());
            match ending(&[".tar.gz", ".tar.bz2", ".zip"]).or_else(|| ending(&["-none-any.whl"])) {
                Some((file, hash)) => lock.files.push(locked(name, file, hash.clone())?),
                None if files.is_empty() => return Err(Error::NoHash(name.clone())),
                None if is_for_other_systems => {
                    lock.remarks.push(format!("{name} is left out: it has wheels for other systems only"));
                }
                None => return Err(Error::OnlyWheels(name.clone())),
            }
        }
        Ok(lock)
    }
}

impl Distribution {
    /// The names and hashes of its files.
    pub fn files(&self) -> Vec<(&str, Option<Hash>)> {
        let all = self.sdist.iter().chain(&self.wheels).chain(&self.files);
        all.map(|Artifact { name, url, path, hash, hashes }| {
            let name = [name, url, path].into_iter().find_map(Option::as_deref).unwrap_or_default();
            (name.rsplit('/').next().unwrap_or(name), sha256(hashes.get("sha256").unwrap_or(hash)))
        })
        .collect()
    }

    /// Whether it is part of the project's own source.
    fn is_own(&self) -> bool {
        self.source.as_ref().is_some_and(|source| source.r#virtual.is_some() || source.editable.is_some())
            || self.directory.as_ref().is_some_and(|directory| directory.path.as_deref() == Some("."))
    }

    /// Where it comes from, unless that is an index.
    fn other_place(&self) -> Option<&str> {
        let source =
            [&self.source, &self.vcs, &self.archive, &self.directory].into_iter().find_map(Option::as_ref)?;
        // That is Poetry's word for any index but PyPI.
        if source.r#type.as_deref() == Some("legacy") {
            return None;
        }
        [&source.git, &source.url, &source.path, &source.directory].into_iter().find_map(Option::as_deref)
    }

    fn dependencies(&self) -> &[Requirement] {
        match &self.dependencies {
            Some(Dependencies::Resolved(list)) => list,
            Some(Dependencies::Ranges {}) | None => &[],
        }
    }

    /// `None` if only other groups need it.
    fn main_requirement(&self) -> Option<Requirement> {
        if self.groups.as_ref().is_some_and(|groups| !groups.iter().any(|group| group == MAIN)) {
            return None;
        }
        let marker = match &self.marker {
            Some(Markers::Shared(marker)) => marker.clone(),
            Some(Markers::ByGroup(markers)) => markers.get(MAIN).cloned().unwrap_or_default(),
            None => String::new(),
        };
        Some(Requirement {
            name: self.name.clone(),
            extras: Vec::new(),
            version: self.version.clone(),
            marker,
        })
    }
}

/// As a line of `requirements.txt`.
impl std::fmt::Display for Requirement {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.name)?;
        if !self.extras.is_empty() {
            write!(f, "[{}]", self.extras.join(","))?;
        }
        if !self.version.is_empty() {
            write!(f, "=={}", self.version)?;
        }
        if !self.marker.is_empty() {
            write!(f, " ; {}", self.marker)?;
        }
        Ok(())
    }
}

/// A file of a project, where the registry has it.
pub fn locked(name: &str, file: &str, hash: Option<Hash>) -> Result<Locked, Error> {
    let kind = if file.ends_with(".whl") { "py3" } else { "source" };
    let initial = name.chars().next().unwrap_or_default();
    Ok(Locked {
        location: format!("{}/{kind}/{initial}/{name}/{file}", Registry::Pypi),
        hash: hash.ok_or_else(|| Error::NoHash(name.to_owned()))?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pip_is_asked_only_for_what_production_needs_with_its_markers() {
        for (keys, wanted) in [
            ("dependencies = {b = '>=1', c = [{version = '2'}]}", "a==1"),
            ("sdist = {name = 'a.zip', upload-time = 2030-01-01T00:00:00Z}", "a==1"),
            ("groups = ['dev']", ""),
            ("marker = 'windows'", "a==1 ; windows"),
            ("markers = 'windows'", "a==1 ; windows"),
            ("groups = ['main', 'dev']\nmarkers = {main = 'windows', dev = 'linux'}", "a==1 ; windows"),
            ("groups = ['main', 'dev']\nmarkers = {dev = 'linux'}", "a==1"),
            ("source = {virtual = '.'}\ndependencies = [{name = 'a'}, {name = 'b', extra = ['x']}]", "b[x]"),
        ] {
            let lock =
                PythonLock::parse(&format!("[[package]]\nname = 'a'\nversion = '1'\n{keys}")).expect(keys);
            assert_eq!(
                lock.requirements().iter().map(ToString::to_string).collect::<String>(),
                wanted,
                "{keys}"
            );
        }
    }
}
