//! Dependencies from a lock file, as an image that a RUN line mounts: `RUN --mount=from=cargo-lock,…`.
//!
//! The name stands for a pin whose digest comes from the lock file's text. Every file in that image is checked
//! against a hash in the lock file, so the text decides the image.

mod cargo;
mod git;
mod npm;
mod python;

use std::collections::BTreeMap;
use std::path::Path;

use cairn_build::drivers::normal::Builder;
use cairn_build::pinned;
use cairn_build::steps::Key;
use cairn_core::containerfile::Recipe;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::Config;
use cairn_core::platform::Platform;
use cairn_core::tar::Kind;
use cairn_core::tree::{Package, read_text};
use cairn_core::{parallel, text};
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_packaging::Packager;
use cairn_packaging::lock::Locked;
use cairn_packaging::new::locked;

use crate::settings::Settings;

/// The names that need no setting, and the files that each may stand for.
const USUAL: [(&str, &[&str]); 3] = [
    ("cargo-lock", &["Cargo.lock"]),
    ("npm-lock", &["npm-shrinkwrap.json", "package-lock.json"]),
    ("python-lock", &["uv.lock", "pylock.toml", "poetry.lock", "requirements.txt"]),
];

type Attempt<T> = std::result::Result<T, Box<dyn std::error::Error>>;

pub fn is_lock(settings: &Settings, name: &str) -> bool {
    !candidates(settings, name).is_empty()
}

fn candidates<'a>(settings: &'a Settings, name: &str) -> Vec<&'a str> {
    let usual =
        || USUAL.iter().filter(|(usual, _)| *usual == name).flat_map(|(_, files)| *files).copied().collect();
    settings.locks.get(name).map_or_else(usual, |file| vec![file.as_str()])
}

/// Gives each such name in the recipe its pin. Returns the file behind each.
pub(crate) fn bind(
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
        recipe.contexts.insert(name.clone(), format!("{name}@{}", read(dir, file, platform)?.1));
        files.insert(name.clone(), (*file).to_owned());
    }
    Ok(files)
}

/// The text of a lock file, and its pin.
fn read(dir: &Path, file: &str, platform: Platform) -> Result<(String, Digest)> {
    let text = read_text(dir, file).map_err(doing(format!("read {file}")))?.unwrap_or_default();
    let mut key = Key::new("lock file 1");
    key.platform(platform).text(file).text(&text);
    Ok((text, key.finish()))
}

/// Makes the image for the lock file behind `name`, unless the store has it.
pub fn fetch(packager: &Packager<'_>, package: &Package, name: &str, offline: bool) -> Result<()> {
    let Some(file) = package.application.as_ref().and_then(|application| application.locks.get(name)) else {
        return Ok(());
    };
    let platform = package.platform();
    let (text, pin) = read(&package.dir, file, platform)?;
    let failure = Failure::failed(format!("cannot fetch the dependencies in {file}"));
    if pinned::find(packager.store, &pin, platform).is_some() {
        return Ok(());
    } else if offline {
        return Err(failure.cause("they are not in the store").hint("leave out --offline once"));
    }
    let make = || -> Attempt<()> {
        let mut layer = Builder::new(packager.store)?;
        match file {
            _ if file.ends_with("Cargo.lock") => cargo::add(packager, &text, &mut layer)?,
            _ if file.ends_with(".json") => npm::add(packager, &text, &mut layer)?,
            _ if file.ends_with(".txt") => python::add_requirements(packager, &text, &mut layer)?,
            _ => python::add(packager, &text, &mut layer)?,
        }
        Ok(pinned::save(
            packager.store,
            &pin,
            platform,
            &Config::scratch(platform.architecture()),
            &[layer.finish_layer()?],
        )?)
    };
    make().map_err(|why| {
        failure.cause(why).hint("or let the RUN line download them: cairn build --allow-network")
    })
}

/// Brings files into the store, and returns their hashes in the same order.
fn download(packager: &Packager<'_>, files: &[Locked]) -> Attempt<Vec<Digest>> {
    packager.report.note(&format!("Fetching {}", text::count(files.len(), "locked file")));
    let results = parallel::map(files, MAX_DOWNLOADS, |file| locked::download(packager, file));
    Ok(results.into_iter().collect::<Result<_>>().map_err(|failure| failure.line())?)
}

fn add_source(packager: &Packager<'_>, layer: &mut Builder<'_>, path: &str, source: &Digest) -> Attempt<()> {
    let file = packager.store.open_source(source)?;
    Ok(layer.add_own(path, Kind::File { size: file.metadata()?.len() }, 0o644, file)?)
}
