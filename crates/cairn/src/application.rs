//! Connects `cairn-app` to the commands: applications, and the pins of any package.

use crate::args::{Application, Global, Site};
use crate::client;
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use crate::project::Project;
use crate::sources;
use cairn_app::publishers::{Download, Publishers};
use cairn_app::settings::Settings;
use cairn_app::{images, load, locks, verdicts};
use cairn_core::digest::Digest;
use cairn_core::graph;
use cairn_core::platform::cross_package;
use cairn_core::store::Store;
use cairn_core::tree::{Name, StatCache, Tree};
use cairn_packaging::Context;
use std::path::Path;

pub fn name(dir: &Path) -> Result<Name> {
    load::name(&Settings::read(dir)?)
}

pub fn tree(project: &Project, application: &Application, cache: &StatCache) -> Result<Tree> {
    let context = |given: &String| {
        let wrong = || Failure::usage(format!("--build-context {given}: expected NAME=IMAGE@sha256:…"));
        let (name, image) =
            given.split_once('=').filter(|(_, image)| image.contains('@')).ok_or_else(wrong)?;
        Ok((name.to_owned(), image.trim_start_matches("docker-image://").to_owned()))
    };
    let options = load::Options {
        platform: project.platform,
        file: application.dockerfile.file.clone(),
        target: application.dockerfile.target.clone(),
        args: application.dockerfile.args().collect(),
        contexts: application.contexts.iter().map(context).collect::<Result<_>>()?,
    };
    load::tree(&application.dir, application.name.clone(), &settings(project)?, options, cache)
}

pub fn settings(project: &Project) -> Result<Settings> {
    if project.ignores_settings {
        return Ok(Settings::default());
    }
    let mut settings = Settings::read(&project.root)?;
    let given = project.application.as_ref().and_then(|chosen| chosen.dockerfile.file.clone());
    if let Some(file) = given.or(settings.file.as_ref().map(|file| project.root.join(file))) {
        settings.add_beside(&file)?;
    }
    Ok(settings)
}

pub fn bind_publishers(project: &Project, tree: &mut Tree) -> Result<()> {
    settings(project).map(|settings| settings.bind(tree))
}

pub fn publishers<'a>(
    global: &Global,
    store: &'a Store,
    site: &Site,
    download: Download,
    output: &'a Output,
) -> Result<Publishers<'a>> {
    let state = client::state_file(global, store).file.with_file_name("");
    Ok(Publishers {
        store,
        state,
        mirrors: client::places(site, &[]),
        download,
        now: client::now()?,
        platform: global.platform,
        report: output,
    })
}

/// Judges and fetches all that `targets`, and the packages below them, pin.
pub fn fetch_pins(
    global: &Global,
    store: &Store,
    tree: &Tree,
    targets: &[Name],
    offline: bool,
    output: Output,
) -> Result<()> {
    let project = Project::find(global)?;
    let order = graph::order(tree, targets).map_err(doing("order the packages"))?;
    let packages = || order.iter().map(|node| &tree.packages[&node.name]);
    packages().flat_map(load::warnings).for_each(|warning| output.warn(&warning));
    let download = if offline { Download::Never } else { Download::IfPossible };
    let (from, settings) =
        (publishers(global, store, &Site::default(), download, &output)?, settings(&project)?);
    for pin in verdicts::judge(&from, &settings, packages())?.values().flatten() {
        verdicts::permit(pin, &settings, &output)?;
    }
    let context =
        Context { root: &project.root, tree, store, fetcher: &sources::fetcher(&project)?, report: &output };
    for package in packages() {
        for (name, pin) in package.pins().filter(|(name, _)| cross_package(name).is_none()) {
            match package.is_lock(name) {
                true => locks::fetch(&context, package, name, offline)?,
                false => drop(images::fetch(&from, name, pin)?),
            }
        }
    }
    Ok(())
}

/// Fetches one image by its digest.
pub fn fetch_image(
    global: &Global,
    store: &Store,
    name: &str,
    image: Digest,
    offline: bool,
    output: Output,
) -> Result<()> {
    let download = if offline { Download::Never } else { Download::IfPossible };
    images::fetch(&publishers(global, store, &Site::default(), download, &output)?, name, image).map(drop)
}
