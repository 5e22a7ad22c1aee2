//! `pnpm-lock.yaml`, as a directory to mount anywhere.
//!
//! ```text
//! install             puts the archives into pnpm's store, and runs pnpm install offline
//! archives/HASH.tgz
//! archives.json       the archive for each key in the lock file
//! bin/pnpm            if the project pins pnpm by its hash
//! ```

use std::collections::BTreeMap;

use crate::lock::Hash;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::download::all;
use super::node::{Archive, Registries, allows, split_name};
use super::{Attempt, Downloader, LockFile, Mount};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Document {
    lockfile_version: String,
    importers: BTreeMap<String, Importer>,
    packages: BTreeMap<String, Package>,
    /// Since version 9: a package, once for each set of peers.
    snapshots: BTreeMap<String, Package>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Importer {
    config_dependencies: BTreeMap<String, IgnoredAny>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Package {
    name: Option<String>,
    version: Option<String>,
    resolution: Resolution,
    os: Option<Vec<String>>,
    cpu: Option<Vec<String>>,
    optional: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Resolution {
    r#type: String,
    integrity: String,
    #[serde(alias = "repo")]
    tarball: String,
}

pub(super) fn add(lock: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let mut documents = crate::yaml::documents::<Document>(&lock.text)?;
    // Since pnpm 11, a first document can lock pnpm itself.
    let (project, tools) = (documents.pop().unwrap_or_default(), documents.pop().unwrap_or_default());
    let version = &project.lockfile_version;
    if !matches!(version.split('.').next(), Some("6" | "9")) {
        return Err(
            format!("its lockfileVersion is {version:?}, but cairn reads 6 and 9 (pnpm 8 to 12)").into()
        );
    } else if let Some(name) = tools.importers.values().find_map(|it| it.config_dependencies.keys().next()) {
        return Err(format!("{name} is in configDependencies, which are not supported").into());
    }
    let registries = Registries::new(lock, downloader)?;
    let packages = project.downloads(registries.cpu());
    let archives = all(packages.iter().map(|(key, package)| package.archive(key)))?;
    let mut list = Vec::new();
    for ((key, package), hash) in packages.iter().zip(registries.download(&archives)?) {
        let file = format!("{}.tgz", hash.hex());
        mount.add_source(&format!("archives/{file}"), &hash)?;
        let Package { name, version, resolution: Resolution { integrity, .. }, .. } = package;
        list.push(
            json!({"key": bare(key), "name": name, "version": version, "integrity": integrity, "file": file}),
        );
    }
    mount.add_text("archives.json", &json!({"lockfileVersion": version, "archives": list}).to_string())?;
    add_pnpm(lock, &tools, &registries, mount)?;
    mount.add_script("install", include_str!("pnpm/install.js"))
}

fn add_pnpm(
    lock: &LockFile<'_>,
    tools: &Document,
    registries: &Registries<'_>,
    mount: &mut Mount<'_>,
) -> Attempt<()> {
    let locked = |name: &str| {
        let (key, package) = tools.packages.iter().find(|(key, _)| split_name(key).0 == name)?;
        package.archive(key).ok()
    };
    let Some(pnpm) = locked("pnpm").or_else(|| Archive::package_manager(lock, "pnpm")) else {
        mount.warn(
            "pnpm is not pinned by its hash, so the image must have it; to pin it: corepack use pnpm@VERSION"
                .into(),
        );
        return Ok(());
    };
    // Since pnpm 12, the program is a package of its own.
    for archive in [pnpm].into_iter().chain(locked(&format!("@pnpm/exe.linux-{}-musl", registries.cpu()))) {
        mount.add_program(
            "pnpm",
            &registries.download_one(&archive)?,
            &["bin/pnpm.mjs", "bin/pnpm.cjs", "pnpm"],
        )?;
    }
    Ok(())
}

impl Document {
    /// All but the project's own files, and optional packages for other platforms.
    fn downloads(&self, cpu: &str) -> Vec<(&String, &Package)> {
        let is_optional = |key: &str| {
            let mut uses = self.snapshots.range(key.to_owned()..).take_while(|(other, _)| bare(other) == key);
            !self.snapshots.is_empty() && uses.all(|(_, snapshot)| snapshot.optional)
        };
        let wanted =
            self.packages.iter().filter(|(key, Package { resolution, os, cpu: cpus, optional, .. })| {
                let is_local = resolution.r#type == "directory" || resolution.tarball.starts_with("file:");
                !is_local
                    && (allows(os, &["linux"]) && allows(cpus, &[cpu]) || !(*optional || is_optional(key)))
            });
        wanted.collect()
    }
}

impl Package {
    fn archive(&self, key: &str) -> Attempt<Archive> {
        let Resolution { r#type: kind, integrity, tarball } = &self.resolution;
        if !matches!(kind.as_str(), "" | "git") {
            return Err(format!("{key} is not from a registry: take it from the image instead").into());
        }
        let (name, version) = split_name(bare(key).trim_start_matches('/'));
        let is_released = self.name.is_none() && version.starts_with(|c: char| c.is_ascii_digit());
        let name = self.name.as_deref().unwrap_or(name);
        let version = if is_released { Some(version) } else { None };
        Archive::new(name, version, tarball, Hash::from_integrity(integrity))
    }
}

/// A key without its peers and its patch.
fn bare(key: &str) -> &str {
    key.split('(').next().unwrap_or(key)
}
