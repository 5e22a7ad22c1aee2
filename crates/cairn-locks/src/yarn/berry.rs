//! The lock file of Yarn 4. Its hashes are those of the zip files in Yarn's cache, so cairn makes these files.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};

use crate::lock::Hash;
use cairn_core::tar::{Kind, Reader};
use cairn_core::url::is_http;
use cairn_packed::Packing;
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use sha2::{Digest as _, Sha512};

use crate::download::all;
use crate::node::{Archive, Registries, split_name};
use crate::zip::{DIRECTORY, FILE, LINK, Zip};
use crate::{Attempt, Mount};

/// Version 10 of the cache, without compression. The hash of a compressed file depends on Yarn's own build of zlib.
const CACHE_KEY: &str = "10c0";
/// Yarn makes these from the project's files and from other packages.
const LOCAL: [&str; 6] = ["workspace:", "patch:", "link:", "portal:", "file:", "exec:"];
const MAX_PROGRAM_BYTES: u64 = 64 << 20;

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Entry {
    resolution: String,
    checksum: String,
    /// Such as `os=linux & (cpu=x64 | cpu=arm64)`.
    conditions: String,
    /// Only `__metadata` has it.
    cache_key: Option<String>,
}

pub(super) fn add(text: &str, registries: &Registries<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let mut entries: BTreeMap<String, Entry> = crate::yaml::documents(text)?.pop().unwrap_or_default();
    let key = entries.remove("__metadata").and_then(|metadata| metadata.cache_key);
    if let Some(key) = key.filter(|key| key != CACHE_KEY) {
        let remedy = "with Yarn 4, run yarn config set compressionLevel 0 && yarn install";
        return Err(format!("cairn cannot check the hashes for its cacheKey, {key}: {remedy}").into());
    }
    let wanted = entries.values().filter(|entry| entry.is_downloaded(registries.cpu()));
    let archives = all(wanted.map(|entry| Ok((entry.name_in_cache(), entry.archive()?))))?;
    let (downloader, store) = (&registries.downloader, registries.downloader.context.store);
    let scratch = store.tmp_dir()?;
    let files = downloader.each(&archives, |(_, archive)| {
        downloader.checked(&registries.wanted(archive), &archive.hash, |file| {
            let path = convert(file, &archive.name, Zip::new(store)?)?.finish(scratch.path())?;
            Ok(archive.hash.digest(File::open(&path)?)?.map(|_| path))
        })
    })?;
    for ((name, _), file) in archives.iter().zip(files) {
        mount.add_file(&format!("archives/{name}"), File::open(file)?)?;
    }
    mount.add_script("install", include_str!("install-berry.sh"))
}

/// Corepack's hash is that of one script in the archive.
pub(super) fn add_yarn(pinned: Archive, registries: &Registries<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let yarn = Archive { name: "@yarnpkg/cli-dist".to_owned(), ..pinned };
    let script = registries.downloader.checked(&registries.wanted(&yarn), &yarn.hash, |file| {
        let mut archive = Reader::foreign(Packing::Gzip.unpack(file));
        while let Some(entry) = archive.next_entry()? {
            if entry.path == b"package/bin/yarn.js" {
                let script = io::read_to_string(archive.take(MAX_PROGRAM_BYTES))?;
                return Ok(yarn.hash.digest(script.as_bytes())?.map(|_| script));
            }
        }
        Ok(None)
    })?;
    mount.add_script("bin/yarn", &script)
}

impl Entry {
    fn is_downloaded(&self, cpu: &str) -> bool {
        let ours = ["os=linux", &format!("cpu={cpu}"), "libc=musl"];
        let holds = |test: &str| {
            let test = test.trim_matches([' ', '(', ')']);
            test.is_empty() || ours.contains(&test.trim_start_matches('!')) != test.starts_with('!')
        };
        let runs_here = self.conditions.split('&').all(|tests| tests.split('|').any(holds));
        let is_local = LOCAL.iter().any(|protocol| split_name(&self.resolution).1.starts_with(protocol));
        !is_local && (runs_here || !self.checksum.is_empty())
    }

    fn archive(&self) -> Attempt<Archive> {
        let (name, reference) = split_name(&self.resolution);
        let hash = self.checksum.split_once('/').and_then(|(_, hex)| Hash::from_hex("sha512", hex));
        let Some(release) = reference.strip_prefix("npm:") else {
            let is_from_git = reference.contains('#');
            return Archive::new(name, None, reference, if is_from_git { None } else { hash });
        };
        let (version, url) = release.split_once("::__archiveUrl=").unwrap_or((release, ""));
        if hash.is_none() && !self.conditions.is_empty() {
            // The alias lets a project do this for several versions.
            let remedy = format!("yarn add --dev {name}-{version}@npm:{name}@{version}");
            return Err(format!("Yarn records no hash for {name} while it is optional: run {remedy}").into());
        }
        Archive::new(name, Some(version), &percent_decode_str(url).decode_utf8()?, hash)
    }

    fn name_in_cache(&self) -> String {
        let (name, reference) = split_name(&self.resolution);
        let of_name = Sha512::digest(name.replace(['@', '/'], ""));
        let hash = format!("{:x}", Sha512::digest(format!("{of_name:x}{reference}")));
        let label: Vec<_> = reference.split(':').take(if is_http(reference) { 1 } else { 2 }).collect();
        format!("{}-{}-{}-{CACHE_KEY}.zip", name.replace('/', "-"), label.join("-"), &hash[..10])
    }
}

/// Moves the top directory of an archive to `node_modules/NAME`.
fn convert(file: File, name: &str, mut zip: Zip) -> Attempt<Zip> {
    let mut archive = Reader::foreign(Packing::Gzip.unpack(file));
    while let Some(entry) = archive.next_entry()? {
        let Some((_, path)) = str::from_utf8(&entry.path)?.split_once('/') else { continue };
        let path = match entry.kind {
            Kind::Dir => format!("node_modules/{name}/{path}/"),
            Kind::File { .. } | Kind::Symlink { .. } => format!("node_modules/{name}/{path}"),
            _ => continue,
        };
        for (end, _) in path.match_indices('/') {
            if !zip.contains(&path[..=end]) {
                zip.add(&path[..=end], DIRECTORY, io::empty())?;
            }
        }
        if let Kind::Symlink { target } = &entry.kind {
            zip.add(&path, LINK, &target[..])?;
        } else if entry.kind != Kind::Dir {
            zip.add(&path, if entry.mode & 0o111 == 0 { FILE } else { FILE | 0o111 }, &mut archive)?;
        }
    }
    Ok(zip)
}
