//! Names in `cairn.toml` that match nothing. A misspelt one would silently change the image, or leave a pin unjudged.

use std::collections::BTreeSet;
use std::fs;

use cairn_client::settings::Settings;
use cairn_core::disk::entries;
use cairn_core::disk::file_name;
use cairn_core::failure::{Failure, Result};
use cairn_core::text::visible_line;
use cairn_core::tree::Package;
use cairn_core::tree::application::SETTINGS;

use crate::load::declared_args;

/// Fails on the first name that neither the application's Dockerfile nor another one in its directory has.
pub fn check(package: &Package, settings: &Settings) -> Result<()> {
    let (recipe, declared) = (&package.recipe, declared_args(&package.recipe));
    let args = settings.args.keys().filter(|name| !declared.contains(name.as_str()));
    let locks = settings.locks.keys().filter(|name| !recipe.contexts.contains_key(*name));
    let pins =
        package.pins().map(|(name, _)| name).filter(|name| !cairn_locks::is_lock(&settings.locks, name));
    let used: BTreeSet<Option<&str>> = pins.map(|name| Some(settings.publisher_of(name)?.0)).collect();
    // `cairn pin` leaves a former publisher in the file, which does no harm while every pin is judged.
    let is_idle = |address: &&String| {
        used.contains(&None)
            && !used.contains(&Some(address.as_str()))
            && !recipe.text.contains(&format!("{address}/"))
    };
    let mut unused = args
        .map(|name| ("args", name, "no ARG line declares it"))
        .chain(locks.map(|name| ("locks", name, "no line mounts or copies from it")))
        .chain(
            settings
                .publishers
                .keys()
                .filter(is_idle)
                .map(|name| ("publishers", name, "no pin begins with it")),
        );
    match unused.find(|(_, name, _)| !other_dockerfiles(package).any(|text| text.contains(*name))) {
        None => Ok(()),
        Some((table, name, why)) => {
            Err(Failure::usage(format!("{SETTINGS}: {} in [{table}] matches nothing", visible_line(name)))
                .cause(format!("{}: {why}", recipe.path))
                .hint(format!("correct the name, or remove it from {SETTINGS}")))
        }
    }
}

/// The texts of the files that `-f` can select with the same settings.
fn other_dockerfiles(package: &Package) -> impl Iterator<Item = String> {
    let files = entries(&package.dir).into_iter().filter(|file| {
        let name = file_name(file).to_lowercase();
        (name.contains("dockerfile") || name.contains("containerfile")) && file.is_file()
    });
    let own = fs::canonicalize(&package.recipe.path).ok();
    files.filter(move |file| file.canonicalize().ok() != own).flat_map(fs::read_to_string)
}
