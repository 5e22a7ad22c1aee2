//! Dependencies from a lock file, as an image that a RUN line mounts: `RUN --mount=from=cargo-lock,…`.
//!
//! The name stands for a pin whose digest comes from the lock file's text. Every file in that image is checked
//! against a hash in the lock file, so the text decides the image.
//!
//! [`lock`] has the readers that `cairn new` and `cairn update` share.

#![forbid(unsafe_code)]

mod cargo;
mod download;
mod file;
mod git;
mod go;
pub mod lock;
mod mount;
mod node;
mod npm;
mod pnpm;
mod python;
mod yaml;
mod yarn;
mod zip;

use std::collections::BTreeMap;
use std::path::Path;

use cairn_build::pinned;
use cairn_core::containerfile::Recipe;
use cairn_core::failure::{Failure, Result};
use cairn_core::image::Config;
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::text::redact;
use cairn_core::tree::Package;
use cairn_fetch::fetch::Fetcher;

use download::Downloader;
use file::{Format, LockFile};
use mount::Mount;

/// The names that need no setting, and the files that each may stand for.
const USUAL: [(&str, &[&str]); 6] = [
    ("cargo-lock", &["Cargo.lock"]),
    ("go-lock", &["go.work", "go.sum"]),
    ("npm-lock", &["npm-shrinkwrap.json", "package-lock.json"]),
    ("pnpm-lock", &["pnpm-lock.yaml"]),
    ("python-lock", &["uv.lock", "pylock.toml", "poetry.lock", "requirements.txt"]),
    ("yarn-lock", &["yarn.lock"]),
];

/// The label in which the image keeps its warnings, so that every build repeats them.
const WARNINGS: &str = "warnings";

type Attempt<T> = Result<T, Box<dyn std::error::Error + Send + Sync>>;

/// The table `[locks]` of cairn.toml: the lock file behind each name.
type Settings = BTreeMap<String, String>;

/// What downloads work with.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub store: &'a Store,
    pub fetcher: &'a Fetcher,
    pub platform: Platform,
    pub report: &'a (dyn Report + Sync),
}

pub fn is_lock(settings: &Settings, name: &str) -> bool {
    !candidates(settings, name).is_empty()
}

fn candidates<'a>(settings: &'a Settings, name: &str) -> Vec<&'a str> {
    let usual =
        || USUAL.iter().filter(|(usual, _)| *usual == name).flat_map(|(_, files)| *files).copied().collect();
    settings.get(name).map_or_else(usual, |file| vec![file.as_str()])
}

/// Gives each such name in the recipe its pin. Returns the file behind each, and under `NAME PATH` the files
/// that are read with it, so that signatures and reviews cover them too.
pub fn bind(
    dir: &Path,
    settings: &Settings,
    platform: Platform,
    recipe: &mut Recipe,
) -> Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for name in recipe.stages.iter().flat_map(|stage| stage.references()).map(|word| &word.text) {
        let candidates = candidates(settings, name);
        let is_stage = recipe.stages.iter().any(|stage| stage.name.as_ref() == Some(name));
        if candidates.is_empty() || is_stage || recipe.contexts.contains_key(name) {
            continue;
        }
        let file = candidates.iter().find(|file| dir.join(file).exists()).ok_or_else(|| {
            Failure::failed(format!("{name} needs {}", candidates.join(" or ")))
                .hint(format!("for a file elsewhere, add {name} = \"PATH\" to [locks] in cairn.toml"))
        })?;
        let lock = LockFile::read(dir, file)?;
        recipe.contexts.insert(name.clone(), format!("{name}@{}", lock.pin(platform)));
        files.extend(lock.companions.into_keys().map(|path| (format!("{name} {path}"), path)));
        files.insert(name.clone(), (*file).to_owned());
    }
    Ok(files)
}

/// Makes the image for the lock file behind `name`, unless the store has it.
pub fn fetch(context: &Context<'_>, package: &Package, name: &str, offline: bool) -> Result<()> {
    let Some(file) = package.application.as_ref().and_then(|application| application.locks.get(name)) else {
        return Ok(());
    };
    let (lock, platform) = (LockFile::read(&package.dir, file)?, package.platform());
    let config = match pinned::find(context.store, &lock.pin(platform), platform) {
        Some(image) => image.config,
        None => make(&lock, Downloader::new(*context, offline), platform).map_err(|why| {
            Failure::failed(format!("cannot fetch the dependencies in {file}")).cause(why).hint(match offline
            {
                true => "leave out --offline once",
                false => "or let the RUN line download them: cairn build --allow-network",
            })
        })?,
    };
    for warning in config.labels.get(WARNINGS).into_iter().flat_map(|warnings| warnings.lines()) {
        context.report.warn(&format!("{file}: {warning}"));
    }
    Ok(())
}

fn make(lock: &LockFile<'_>, downloader: Downloader<'_>, platform: Platform) -> Attempt<Config> {
    if lock.text.trim().is_empty() && !matches!(lock.format, Format::Go | Format::Requirements) {
        return Err("it is empty: lock the project again".into());
    } else if let Some(line) = lock.text.lines().position(|line| line.starts_with("<<<<<<<")) {
        return Err(format!("line {} begins a merge conflict", line + 1).into());
    }
    let add = match lock.format {
        Format::Cargo => cargo::add,
        Format::Go => go::add,
        Format::Npm => npm::add,
        Format::Pnpm => pnpm::add,
        Format::Python | Format::Requirements => python::add,
        Format::Yarn => yarn::add,
    };
    let store = downloader.context.store;
    let mut mount = Mount::new(store)?;
    add(lock, downloader, &mut mount)?;
    let mut config = Config::scratch(platform.architecture());
    if !mount.warnings.is_empty() {
        config.labels.insert(WARNINGS.to_owned(), redact(&mount.warnings.join("\n")));
    }
    pinned::save(store, &lock.pin(platform), platform, &config, &[mount.layer.finish_layer()?], &[])?;
    Ok(config)
}
