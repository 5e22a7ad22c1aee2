//! `package-lock.json`, as a directory to mount at `/npm`.
//!
//! ```text
//! package-lock.json   a copy that points at the archives
//! HASH.tgz            a package from a registry
//! urls/HASH.tgz       one that is required by its URL, which npm accepts only from there or from its cache
//! ```

use std::collections::{BTreeMap, BTreeSet};

use crate::lock::Hash;
use crate::lock::npm::{Module, NpmLock};
use cairn_core::json::Value;

use super::download::all;
use super::node::{Archive, Registries, allows};
use super::{Attempt, Downloader, LockFile, Mount};

pub(super) fn add(file: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let NpmLock { document: mut lock, mut modules } = NpmLock::parse(&file.text)?;
    // To install from version 1, today's npm asks the registry, which a build cannot reach.
    let too_old = "it is in the format of npm 6: run npm install --package-lock-only --lockfile-version 3";
    let mut packages = lock.get("packages").and_then(Value::as_object).ok_or(too_old)?.to_vec();
    modules.retain(is_downloaded);
    let specifiers: BTreeSet<&str> = packages.iter().flat_map(|(_, package)| specifiers(package)).collect();
    let archives = modules.iter().map(|Module { name, version, resolved, integrity, .. }| {
        let is_direct = !resolved.is_empty() && specifiers.contains(resolved.as_str());
        let version = if is_direct { None } else { Some(version.as_str()) };
        Archive::new(name, version, resolved, Hash::from_integrity(integrity))
    });
    let archives = all(archives)?;
    let hashes = Registries::new(file, downloader)?.download(&archives)?;
    let mut moved = BTreeMap::new();
    for ((module, archive), hash) in modules.iter().zip(&archives).zip(hashes) {
        let name = format!("{}.tgz", hash.hex());
        if archive.version.is_some() {
            mount.add_source(&name, &hash)?;
            moved.insert(&module.path, format!("file:/npm/{name}"));
        } else {
            mount.add_source(&format!("urls/{name}"), &hash)?;
            mount.warn(format!(
                "{} comes from a URL, so run `npm cache add /npm/urls/*` before npm ci",
                module.name
            ));
        }
    }
    for (path, package) in &mut packages {
        if let Some(resolved) = moved.remove(&*path) {
            set(package, "resolved", resolved.into());
        }
    }
    set(&mut lock, "packages", Value::Object(packages));
    mount.add_text("package-lock.json", &lock.indented())
}

/// How a package asks for each of its dependencies.
fn specifiers(package: &Value) -> impl Iterator<Item = &str> {
    let tables = ["dependencies", "devDependencies", "optionalDependencies"].into_iter();
    tables.filter_map(|key| package.get(key)?.as_object()).flatten().filter_map(|(_, value)| value.as_str())
}

/// Whether npm needs the archive on Linux with one of our CPUs, and does not find it in the project.
fn is_downloaded(module: &Module) -> bool {
    let runs_here = allows(&module.os, &["linux"]) && allows(&module.cpu, &["x64", "arm64"]);
    module.has_archive() && !module.resolved.starts_with("file:") && (runs_here || !module.optional)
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
