//! `package-lock.json`, as a directory to mount at `/npm`.
//!
//! ```text
//! package-lock.json   a copy that points at the archives
//! HASH.tgz            a package from a registry
//! urls/HASH.tgz       one that npm accepts only from its URL or its cache: it is required by that URL, or a
//!                     dependency's own npm-shrinkwrap.json names it
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::tar::{Kind, Reader};
use cairn_core::text::lossy;
use cairn_packed::Packing;

use super::download::all;
use super::node::{Archive, Registries, allows};
use super::{Attempt, Downloader, LockFile, Mount};
use crate::lock::Hash;
use crate::lock::npm::{Module, NpmLock};

const FILL_CACHE: &str = "so run `npm cache add /npm/urls/*` before npm ci";

/// A package whose archive is in the store.
struct Fetched<'a> {
    module: &'a Module,
    hash: Digest,
    /// It is required by its URL.
    is_direct: bool,
}

pub(super) fn add(file: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let NpmLock { document: mut lock, modules } = NpmLock::parse(&file.text)?;
    // To install from version 1, today's npm asks the registry, which a build cannot reach.
    let too_old = "it is in the format of npm 6: run npm install --package-lock-only --lockfile-version 3";
    let mut packages = lock.get("packages").and_then(Value::as_object).ok_or(too_old)?.to_vec();
    let urls: BTreeSet<&str> = packages.iter().flat_map(|(_, package)| specifiers(package)).collect();
    let registries = Registries::new(file, downloader)?;
    let mut fetched =
        fetch(modules.iter().filter(|module| is_downloaded(module)).collect(), &urls, &registries)?;
    let unbundled = missing_from_bundles(&modules, &fetched, &registries.downloader)?;
    fetched.extend(fetch(unbundled, &urls, &registries)?);

    let shrinkwrapped: Vec<_> = modules.iter().filter(|module| module.has_shrinkwrap).collect();
    let (mut moved, mut reasons) = (BTreeMap::new(), BTreeSet::new());
    for Fetched { module, hash, is_direct } in fetched {
        let name = format!("{}.tgz", hash.hex());
        if is_direct {
            mount.add_source(&format!("urls/{name}"), &hash)?;
            mount.warn(format!("{} comes from a URL, {FILL_CACHE}", module.name));
            continue;
        }
        mount.add_source(&name, &hash)?;
        moved.insert(&module.path, format!("file:/npm/{name}"));
        if let Some(above) = shrinkwrapped.iter().find(|above| module.below(above).is_some()) {
            let link = Kind::Symlink { target: format!("../{name}").into() };
            mount.layer.add_own(format!("urls/{name}"), link, 0o777, io::empty())?;
            reasons.insert(&above.name);
        }
    }
    reasons
        .iter()
        .for_each(|name| mount.warn(format!("{name} has its own npm-shrinkwrap.json, {FILL_CACHE}")));
    for (path, package) in &mut packages {
        if let Some(resolved) = moved.remove(&*path) {
            set(package, "resolved", resolved.into());
        }
    }
    set(&mut lock, "packages", Value::Object(packages));
    mount.add_text("package-lock.json", &lock.indented())
}

/// Whether the mount may have more than the archives of ordinary packages, as it did not in earlier releases.
pub(super) fn has_nested_archives(text: &str) -> bool {
    let is_special = |module: &Module| module.has_shrinkwrap || may_be_unbundled(module);
    (text.contains("hasShrinkwrap") || text.contains("inBundle"))
        && NpmLock::parse(text).is_ok_and(|lock| lock.modules.iter().any(is_special))
}

fn fetch<'a>(
    modules: Vec<&'a Module>,
    urls: &BTreeSet<&str>,
    registries: &Registries<'_>,
) -> Attempt<Vec<Fetched<'a>>> {
    let archives = all(modules.iter().map(|Module { name, version, resolved, integrity, .. }| {
        let is_direct = !resolved.is_empty() && urls.contains(resolved.as_str());
        let version = if is_direct { None } else { Some(version.as_str()) };
        Archive::new(name, version, resolved, Hash::from_integrity(integrity))
    }))?;
    let found = modules.into_iter().zip(&archives).zip(registries.download(&archives)?);
    Ok(found
        .map(|((module, archive), hash)| Fetched { module, hash, is_direct: archive.version.is_none() })
        .collect())
}

/// The bundled packages that npm downloads all the same: those that the project itself bundles, and those that the
/// archive of their bundle lacks.
fn missing_from_bundles<'a>(
    modules: &'a [Module],
    fetched: &[Fetched<'_>],
    downloader: &Downloader<'_>,
) -> Attempt<Vec<&'a Module>> {
    let (mut missing, mut listings) = (Vec::new(), BTreeMap::new());
    for module in modules.iter().filter(|module| may_be_unbundled(module)) {
        let above = modules.iter().filter(|other| !other.bundled);
        let places = above.filter_map(|other| Some((other, module.below(other)?)));
        let Some((bundle, path)) = places.min_by_key(|(_, path)| path.len()) else {
            missing.push(module);
            continue;
        };
        let Some(Fetched { hash, .. }) = fetched.iter().find(|one| one.module.path == bundle.path) else {
            continue;
        };
        if !listings.contains_key(hash) {
            listings.insert(hash, packages_in(downloader, hash)?);
        }
        if !listings[hash].contains(path) {
            missing.push(module);
        }
    }
    Ok(missing)
}

/// The directories of an archive that have a package.json, without the top one's name.
fn packages_in(downloader: &Downloader<'_>, archive: &Digest) -> Attempt<BTreeSet<String>> {
    let mut reader = Reader::foreign(Packing::Gzip.unpack(downloader.context.store.open_source(archive)?));
    let mut found = BTreeSet::new();
    while let Some(entry) = reader.next_entry()? {
        let path = lossy(&entry.path);
        let directory = path.split_once('/').and_then(|(_, path)| path.strip_suffix("/package.json"));
        found.extend(directory.map(str::to_owned));
    }
    Ok(found)
}

/// npm records a hash only for a package that it has downloaded, or that a bundle's author had.
fn may_be_unbundled(module: &Module) -> bool {
    module.bundled && !module.integrity.is_empty() && is_needed(module)
}

/// How a package asks for each of its dependencies.
fn specifiers(package: &Value) -> impl Iterator<Item = &str> {
    let tables = ["dependencies", "devDependencies", "optionalDependencies"].into_iter();
    tables.filter_map(|key| package.get(key)?.as_object()).flatten().filter_map(|(_, value)| value.as_str())
}

fn is_downloaded(module: &Module) -> bool {
    module.has_archive() && is_needed(module)
}

/// Whether npm needs the package on Linux with one of our CPUs, and does not find it in the project.
fn is_needed(module: &Module) -> bool {
    let runs_here = allows(&module.os, &["linux"]) && allows(&module.cpu, &["x64", "arm64"]);
    !module.resolved.starts_with("file:") && (runs_here || !module.optional)
}

fn set(object: &mut Value, key: &str, value: Value) {
    if let Value::Object(members) = object {
        members.retain(|(name, _)| name != key);
        members.push((key.to_owned(), value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ordinary_bundle_does_not_cost_an_application_its_signatures() {
        for (members, has_changed) in [
            (r#""inBundle": true"#, false),
            (r#""inBundle": true, "integrity": "sha512-AAAA""#, true),
            (r#""hasShrinkwrap": true"#, true),
        ] {
            let text = format!(r#"{{"packages": {{"node_modules/a": {{{members}}}}}}}"#);
            assert_eq!(has_nested_archives(&text), has_changed, "{members}");
        }
    }

    #[test]
    fn only_archives_that_npm_would_skip_are_left_out() {
        for (members, wanted) in [
            (r#""resolved": false"#, true),
            (r#""link": true"#, false),
            (r#""inBundle": true"#, false),
            (r#""os": ["darwin"]"#, true),
            (r#""optional": true, "os": ["darwin"]"#, false),
            (r#""optional": true, "os": "linux""#, true),
            (r#""optional": true, "os": ["!win32"], "cpu": ["arm64"]"#, true),
            (r#""optional": true, "os": ["linux"], "cpu": ["s390x"]"#, false),
        ] {
            let text = format!(r#"{{"packages": {{"node_modules/a": {{{members}}}}}}}"#);
            assert_eq!(is_downloaded(&NpmLock::parse(&text).expect(members).modules[0]), wanted, "{members}");
        }
    }
}
