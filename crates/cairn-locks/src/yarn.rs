//! `yarn.lock`, as a directory to mount anywhere.
//!
//! ```text
//! install    runs yarn install offline
//! archives/  an offline mirror for Yarn 1, or a cache for Yarn 4
//! bin/yarn
//! ```

mod berry;

use std::collections::BTreeMap;

use crate::lock::Hash;
use cairn_core::url::{Address, is_http};

use super::download::all;
use super::node::{Archive, Registries, split_name};
use super::{Attempt, Downloader, LockFile, Mount};

/// The last release of Yarn 1, as in Docker's official image, and the SHA-512 of its archive.
const CLASSIC: (&str, &str) = (
    "1.22.22",
    "a6b2f7906b721bba3d67d4aff083df04dad64c399707841b7acf00f6b133b7ac\
     24255f2652fa22ae3534329dc6180534e98d17432037ff6fd140556e2bb3137e",
);

/// A package in the format of Yarn 1.
#[derive(Default)]
struct Entry<'a> {
    /// The first `NAME@RANGE` that it satisfies.
    pattern: &'a str,
    version: &'a str,
    resolved: &'a str,
    integrity: &'a str,
}

pub(super) fn add(lock: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let registries = Registries::new(lock, downloader)?;
    let pinned = Archive::package_manager(lock, "yarn");
    if lock.text.lines().any(|line| line.starts_with("__metadata:")) {
        berry::add(&lock.text, &registries, mount)?;
        if let Some(yarn) = pinned {
            return berry::add_yarn(yarn, &registries, mount);
        }
    } else {
        add_mirror(&lock.text, &registries, mount)?;
    }
    // Yarn 1 also starts a later release that the project has committed.
    let yarn =
        pinned.unwrap_or(Archive::new("yarn", Some(CLASSIC.0), "", Hash::from_hex("sha512", CLASSIC.1))?);
    mount.add_program("yarn", &registries.download_one(&yarn)?, &["bin/yarn.js"])
}

fn add_mirror(text: &str, registries: &Registries<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let mut entries = parse(text)?;
    // The others are the project's own files.
    entries.retain(|entry| entry.resolved.contains(':') && !entry.resolved.starts_with("file:"));
    let archives = all(entries.iter().map(Entry::archive))?;
    let mut files = BTreeMap::new();
    for (archive, hash) in archives.iter().zip(registries.download(&archives)?) {
        let name = name_in_mirror(&archive.url);
        if files.insert(name.clone(), hash).is_some_and(|other| other != hash) {
            return Err(format!(
                "Yarn's offline mirror has one name, {name}, for {} and another package",
                archive.name
            )
            .into());
        }
    }
    files.iter().try_for_each(|(name, hash)| mount.add_source(&format!("archives/{name}"), hash))?;
    mount.add_script("install", include_str!("yarn/install-classic.sh"))
}

fn parse(text: &str) -> Attempt<Vec<Entry<'_>>> {
    let mut entries: Vec<Entry<'_>> = Vec::new();
    for (line, number) in text.lines().flat_map(|line| line.split('\r')).map(str::trim_end).zip(1..) {
        if line.is_empty() || line.trim_start().starts_with('#') || line.starts_with("    ") {
            continue;
        } else if let (Some(field), Some(entry)) = (line.strip_prefix("  "), entries.last_mut()) {
            let (key, value) = field.split_once(' ').unwrap_or_default();
            match key.trim_matches('"') {
                "version" => entry.version = value.trim_matches('"'),
                "resolved" => entry.resolved = value.trim_matches('"'),
                "integrity" => entry.integrity = value.trim_matches('"'),
                _ => {}
            }
        } else {
            let patterns = line.strip_suffix(':').ok_or(format!("line {number} is not in Yarn's format"))?;
            let pattern = patterns.split(", ").next().unwrap_or(patterns).trim_matches('"');
            entries.push(Entry { pattern, ..Entry::default() });
        }
    }
    Ok(entries)
}

impl Entry<'_> {
    fn archive(&self) -> Attempt<Archive> {
        let (name, range) = split_name(self.pattern);
        let (name, range) = range.strip_prefix("npm:").map_or((name, range), split_name);
        let (url, sha1) = self.resolved.split_once('#').unwrap_or((self.resolved, ""));
        let hash = match Hash::from_integrity(self.integrity) {
            // Old lock files have only the SHA-1 at the end of the URL.
            None if sha1.len() == 40 => Hash::from_hex("sha1", sha1),
            hash => hash,
        };
        let is_released = is_http(url) && !range.contains('/');
        Archive::new(name, if is_released { Some(self.version) } else { None }, url, hash)
    }
}

/// The last part of the URL. For the usual layout of a registry, the scope comes before it.
fn name_in_mirror(url: &str) -> String {
    let path = Address::split(url.split('?').next().unwrap_or(url)).path;
    let file = path.rsplit('/').next().unwrap_or(path);
    let (package, _) = path.rsplit_once("/-/").or(path.rsplit_once("/_attachments/")).unwrap_or_default();
    match package.replace("%2f", "/").rsplit('/').nth(1) {
        Some(scope) if scope.starts_with('@') => format!("{scope}-{file}"),
        _ => file.to_owned(),
    }
}
