//! uv.lock, pylock.toml and poetry.lock. Of each package the source archive is taken, or else a wheel without
//! compiled code.

use super::{Error, Hash, Lock, Locked, Options, project_version, sha256, text};
use cairn_core::plan::Registry;
use toml::Value;

pub(super) fn read(
    packages: &[Value],
    metadata: Option<&Value>,
    options: Options<'_>,
) -> Result<Lock, Error> {
    if metadata.is_some_and(|metadata| metadata.get("hashes").is_some()) {
        return Err(Error::OldPoetry);
    }
    let (own, others): (Vec<_>, Vec<_>) = packages.iter().partition(|package| is_own(package));
    let mut lock = Lock { version: project_version(&own, options.project), ..Lock::default() };
    for package in others {
        let name = text(package, "name");
        if let Some(place) = other_place(package) {
            return Err(Error::Elsewhere(format!("{name} ({place})")));
        }
        let files = files(package, metadata);
        let ending =
            |endings: &[&str]| files.iter().find(|(file, _)| endings.iter().any(|end| file.ends_with(end)));
        match ending(&[".tar.gz", ".tar.bz2", ".zip"]).or_else(|| ending(&["-none-any.whl"])) {
            Some((file, hash)) => {
                let hash = hash.clone().ok_or_else(|| Error::NoHash(name.to_owned()))?;
                lock.files.push(Locked { location: location(name, file), hash });
            }
            None if files.is_empty() => return Err(Error::NoHash(name.to_owned())),
            // pip records only the wheel for the machine that it runs on, so there a marker must say so too.
            None if files.iter().all(|(file, _)| !file.contains("linux"))
                && (metadata.is_some() || package.get("source").or(package.get("marker")).is_some()) =>
            {
                lock.remarks.push(format!("{name} is left out: it has wheels for other systems only"));
            }
            None => return Err(Error::OnlyWheels(name.to_owned())),
        }
    }
    Ok(lock)
}

/// Whether a package is part of the project's own source.
pub fn is_own(package: &Value) -> bool {
    let in_source = |key: &str| package.get("source").is_some_and(|source| source.get(key).is_some());
    in_source("virtual")
        || in_source("editable")
        || package.get("directory").is_some_and(|directory| text(directory, "path") == ".")
}

/// Where a package comes from, unless that is an index.
pub fn other_place(package: &Value) -> Option<&str> {
    let source = ["source", "vcs", "archive", "directory"].iter().find_map(|key| package.get(key))?;
    let place = ["git", "url", "path", "directory"].iter().find_map(|key| source.get(key)?.as_str());
    place.filter(|_| text(source, "type") != "legacy")
}

/// Names and hashes. Poetry before 1.3 lists them in `metadata`.
pub fn files<'a>(package: &'a Value, metadata: Option<&'a Value>) -> Vec<(&'a str, Option<Hash>)> {
    let normal = |name: &str| name.to_lowercase().replace(['_', '.'], "-");
    let name = normal(text(package, "name"));
    let old = metadata.and_then(|metadata| metadata.get("files")?.as_table()).into_iter().flatten();
    let old = old.filter(|(key, _)| normal(key) == name).map(|(_, list)| list);
    let lists = ["sdist", "wheels", "files"].into_iter().filter_map(|key| package.get(key)).chain(old);
    lists
        .flat_map(|list| list.as_array().map_or(std::slice::from_ref(list), Vec::as_slice))
        .map(file)
        .collect()
}

/// `{ url or name or file, hash or hashes.sha256 }`
fn file(file: &Value) -> (&str, Option<Hash>) {
    let name =
        ["name", "file", "url", "path"].iter().find_map(|key| file.get(key)?.as_str()).unwrap_or_default();
    let hash = file.get("hashes").map_or_else(|| text(file, "hash"), |hashes| text(hashes, "sha256"));
    (name.rsplit('/').next().unwrap_or(name), sha256(hash))
}

/// Where the registry has a file of a project.
pub fn location(name: &str, file: &str) -> String {
    let kind = if file.ends_with(".whl") { "py3" } else { "source" };
    let initial = name.chars().next().unwrap_or_default();
    format!("{}/{kind}/{initial}/{name}/{file}", Registry::Pypi)
}
