//! Comparing sources with the checksums that their registries publish.

use super::Subject;
use crate::Packager;
use base64::prelude::*;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::plan::{Entry, Registry, SourceUrl};
use cairn_fetch::fetch::resolve_crates;
use cairn_fetch::program;
use cairn_locks::lock::{self, Hash};
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

/// The hashes that a registry lists under the name that the definition gives.
pub fn confirmed(packager: &Packager<'_>, subjects: &[Subject]) -> BTreeSet<Digest> {
    let (mut confirmed, mut lists) = (BTreeSet::new(), BTreeMap::<_, Vec<_>>::new());
    for subject in subjects {
        let SourceUrl::Registry { registry, path } = &subject.url else { continue };
        let Ok(entry) = registry.entry(path) else { continue };
        let is_listed = match registry {
            Registry::Npm => in_npm(packager, subject, &entry),
            Registry::Pypi => in_pypi(packager, subject, &entry),
            Registry::Tree => continue,
            Registry::Crates => {
                lists.entry(&subject.package).or_default().push((subject, entry));
                continue;
            }
        };
        match is_listed {
            Ok(is_listed) => confirmed.extend(is_listed.then_some(subject.checksum)),
            Err(why) => packager.report.note(&format!("{}: {}", entry.file, why.line())),
        }
    }
    for list in lists.into_values() {
        match in_cargo(packager, list) {
            Ok(listed) => confirmed.extend(listed),
            Err(why) => packager.report.note(&why.line()),
        }
    }
    confirmed
}

fn in_npm(packager: &Packager<'_>, subject: &Subject, entry: &Entry<'_>) -> Result<bool> {
    let mut npm = Command::new("npm");
    npm.args(["view", &format!("{}@{}", entry.name, entry.version), "dist.integrity"]);
    npm.args(packager.fetcher.registries.get(&Registry::Npm).map(|base| format!("--registry={base}")));
    // The tree's own .npmrc must not choose the registry.
    let answer = program::online(npm.current_dir("/"))?;
    let hash =
        answer.trim_ascii().strip_prefix(b"sha512-").and_then(|hash| BASE64_STANDARD.decode(hash).ok());
    let file = packager.download(&subject.url.to_string(), &[], &subject.checksum)?;
    Ok(Hash::Sha512(hash.unwrap_or_default()).digest(file).map_err(doing("read the store"))?.is_some())
}

fn in_pypi(packager: &Packager<'_>, subject: &Subject, entry: &Entry<'_>) -> Result<bool> {
    let files = packager.fetcher.pypi_files(entry.name, &packager.scratch()?.path().join("page"));
    Ok(files
        .map_err(doing("ask the index"))?
        .iter()
        .any(|link| link.file == entry.file && link.hash == Some(subject.checksum)))
}

/// One run of cargo answers for a whole list, unless it refuses a crate, such as a yanked one.
fn in_cargo(packager: &Packager<'_>, mut list: Vec<(&Subject, Entry<'_>)>) -> Result<Vec<Digest>> {
    let text = loop {
        let requirements =
            Vec::from_iter(list.iter().map(|(_, one)| (one.name, format!("={}", one.version))));
        let error = match resolve_crates(&requirements, packager.scratch()?.path()) {
            Ok(text) => break text,
            Err(error) => doing("look up crates")(error),
        };
        let message = error.line();
        let is_refused = |one: &Entry<'_>| message.contains(&format!("`{} = \"={}", one.name, one.version));
        list.remove(list.iter().position(|(_, one)| is_refused(one)).ok_or(error)?);
    };
    let lock = lock::read(&text, lock::Options::default()).map_err(doing("read cargo's answer"))?;
    let is_listed = |subject: &&Subject| {
        let (hash, location) = (Hash::Sha256(subject.checksum), subject.url.to_string());
        lock.files.iter().any(|file| file.hash == hash && file.location == location)
    };
    Ok(list.iter().map(|(subject, _)| *subject).filter(is_listed).map(|subject| subject.checksum).collect())
}
