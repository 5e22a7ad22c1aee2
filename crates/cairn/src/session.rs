//! What most commands begin with: the tree, the engine on it, and the packages that were named.

pub mod cross;

use crate::application;
use crate::args::{Application, EngineName, Global, How, Names};
use crate::error::{Failure, Result};
use crate::output::{Output, Prospect, Tasks, View, count};
use crate::project::{self, Project};
use crate::sources::StoreSources;
use cairn_build::drivers::Foreign;
use cairn_build::request::Circumstances;
use cairn_build::{Built, Engine, Event, Options};
use cairn_core::graph;
use cairn_core::store::Store;
use cairn_core::tree::{self, Name, Package, StatCache, Tree};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::SystemTime;

/// The engine for this project, with everything a person may choose.
pub fn engine(global: &Global, how: &How, update: bool, output: Output) -> Result<Engine> {
    engine_on(global, how, update, output, Ok)
}

/// The same on another tree than that of the project, made from it.
pub fn engine_on(
    global: &Global,
    how: &How,
    update: bool,
    output: Output,
    change: impl FnOnce(Tree) -> Result<Tree>,
) -> Result<Engine> {
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = Arc::new(change(tree(&project, &store)?)?);
    let circumstances = Circumstances { cpus: how.cpus.unwrap_or(2), ..Circumstances::default() };
    let dockerfile = project.application.as_ref().map(|chosen| chosen.dockerfile.clone()).unwrap_or_default();
    let options = Options {
        network: dockerfile.allow_network,
        twins: cross::twins(global, how, output)?,
        proxies: dockerfile.proxies(),
        jobs: how.jobs.map_or_else(default_jobs, |jobs| jobs.into()),
        circumstances,
        idle_cpus: how.cpus.is_none(),
        update,
        no_cache: how.no_cache,
        foreign: match how.engine {
            EngineName::Embedded => None,
            EngineName::Docker => Some(Foreign::Docker),
            EngineName::Podman => Some(Foreign::Podman),
            EngineName::Buildah => Some(Foreign::Buildah),
        },
        ..Options::default()
    };
    let mut engine = Engine::new(store.clone(), tree, options);
    // digests/ records an application as its settings build it, and any other directory of that name is the user's.
    let is_variant = project.application.as_ref().is_some_and(Application::is_variant);
    if update && is_variant {
        return Err(Failure::usage(
            "--update records only what cairn.toml describes, so that signers build the same",
        )
        .hint("set file, target and [args] in cairn.toml"));
    }
    if update
        || project.application.is_none()
        || !is_variant && tree::application::records(&project.root).contains(&"digests")
    {
        engine.load_digests(&project.digests())?;
    }
    engine.sources = Arc::new(StoreSources::new(&project, store, how.offline)?.reporting(output));
    watch(&mut engine, &project, output);
    Ok(engine)
}

/// Shows what the engine does from now on; gives the view, for whoever needs the terminal later.
pub fn watch(engine: &mut Engine, project: &Project, output: Output) -> Arc<View> {
    let view = Arc::new(output.view(prospect(engine, project, !engine.options.twins.is_empty())));
    engine.progress = view.clone();
    view
}

fn prospect(engine: &Engine, project: &Project, twins: bool) -> Prospect {
    let prospect = Prospect::new(engine.tree.clone(), project.times(), engine.options.jobs);
    if engine.is_emulating() { prospect.emulated(twins) } else { prospect }
}

fn default_jobs() -> usize {
    std::thread::available_parallelism().map_or(1, |n| n.get().div_ceil(2))
}

/// Reads `packages/`; files that have not changed since the last time are not hashed.
pub fn tree(project: &Project, store: &Store) -> Result<Tree> {
    let memory = store.home().join("stat");
    let cache = StatCache::read(&memory, SystemTime::now());
    let tree = load(project, &cache)?;
    // It only saves time: a full or read-only disk is told by what needs the space.
    let _ = cache.write(&memory);
    Ok(tree)
}

fn load(project: &Project, cache: &StatCache) -> Result<Tree> {
    let mut tree = match &project.application {
        Some(chosen) => application::tree(project, chosen, cache)?,
        None => Tree::load_for(&project.root, project.platform, cache)?,
    };
    application::bind_publishers(project, &mut tree)?;
    Ok(tree)
}

/// Judges and fetches the images that `targets` pin, and what their lock files name.
pub fn fetch_pins(
    global: &Global,
    store: &Store,
    tree: &Tree,
    targets: &[Name],
    offline: bool,
    output: Output,
) -> Result<()> {
    let has_pins = tree.packages.values().any(|package| {
        package.application.is_some() || package.pins().count() > package.cross_inputs().count()
    });
    if has_pins && !global.is_second_build {
        application::fetch_pins(global, store, tree, targets, offline, output)?;
    }
    Ok(())
}

/// The tree for a command that only reads it. The store saves time, but is not required.
pub fn read_tree(global: &Global) -> Result<Tree> {
    let project = Project::find(global)?;
    match project::store(global) {
        Ok(store) => tree(&project, &store),
        Err(_) => load(&project, &StatCache::none()),
    }
}

/// What was named, or everything that can be built.
pub fn targets(tree: &Tree, given: &Names) -> Result<Vec<Name>> {
    let names: Vec<Name> = given.names.iter().map(|text| find(tree, text)).collect::<Result<_>>()?;
    if !names.is_empty() {
        return Ok(names);
    }
    if tree.packages.is_empty() && tree.broken.is_empty() && !tree.unported.is_empty() {
        return Err(Failure::failed(format!("no package is ported to {}", tree.platform))
            .hint(format!("to try one, add it to {}", cairn_core::ports::PORTED)));
    }
    let all = tree.packages.keys().filter(|name| !name.is_test());
    let sound =
        |name: &&Name| tree.broken.is_empty() || graph::order(tree, std::slice::from_ref(*name)).is_ok();
    Ok(all.filter(sound).cloned().collect())
}

/// Fails if there are folders that are no packages, or packages that nobody can build: whoever
/// asked for everything did not get it.
pub fn whole(tree: &Tree) -> Result<()> {
    let problems: Vec<String> = tree.problems().map(ToString::to_string).collect();
    if problems.is_empty() {
        return Ok(());
    }
    let what =
        format!("{} could not be read, and what needs them was left out", count(problems.len(), "package"));
    Err(problems.into_iter().fold(Failure::failed(what), Failure::cause))
}

/// Names what is wrong in the tree, for whoever asked about all of it.
pub fn mention(tree: &Tree, output: Output) {
    for problem in tree.problems() {
        output.note(&format!("left out: {}", problem.to_string().lines().next().unwrap_or_default()));
    }
}

/// The package that `text` names in any of the ways of [`crate::names`].
pub fn find(tree: &Tree, text: &str) -> Result<Name> {
    let name = crate::names::find(tree, text)?;
    known(tree, &name)?;
    Ok(name)
}

/// `NAME` or `NAME:STAGE`.
pub fn find_stage<'a>(tree: &Tree, text: &'a str) -> Result<(Name, Option<&'a str>)> {
    Ok(match text.split_once(':') {
        Some((text, stage)) => (find(tree, text)?, Some(stage)),
        None => (find(tree, text)?, None),
    })
}

/// Refuses a name that is no package, or one whose definition cannot be read.
pub fn known(tree: &Tree, name: &Name) -> Result<()> {
    if tree.packages.contains_key(name) {
        return Ok(());
    }
    match tree.broken.get(name) {
        Some(error) => Err(broken(name, error)),
        None => Err(crate::names::unknown(tree, name.as_str())),
    }
}

fn broken(name: &Name, error: &tree::Error) -> Failure {
    Failure::failed(format!("{name} cannot be built")).because(error)
}

/// What a build of `targets` would have to build, in order, and how long that takes.
pub fn unfinished(
    global: &Global,
    engine: &Engine,
    targets: &[Name],
    twins: bool,
) -> Result<(Vec<Name>, Tasks)> {
    let names = engine.unfinished(targets)?;
    let estimates: Vec<Option<f64>> = names.iter().map(|name| engine.estimate(name.as_str())).collect();
    let tasks = prospect(engine, &Project::find(global)?, twins).tasks(&names, &estimates);
    Ok((names, tasks))
}

/// Gets the images that `targets` need and that this engine does not build.
pub fn provide_images(
    global: &Global,
    engine: &Engine,
    targets: &[Name],
    offline: bool,
    output: Output,
) -> Result<()> {
    if engine.tree.platform.unless_default().is_some() {
        let left = engine.unfinished(targets)?;
        cross::provide(
            global,
            &engine.store,
            &cross::missing(&engine.store, &engine.tree, &left),
            offline,
            output,
        )?;
    }
    fetch_pins(global, &engine.store, &engine.tree, targets, offline, output)
}

/// Downloads all sources before hours of compiling.
pub fn fetch(
    global: &Global,
    engine: &Engine,
    targets: &[Name],
    offline: bool,
    output: Output,
) -> Result<()> {
    provide_images(global, engine, targets, offline, output)?;
    let left = lacking_sources(engine, targets)?;
    download(global, engine, &left, offline, output).inspect_err(|_| {
        let lacks = |package: &&&Package| {
            package.needs.sources.keys().any(|sum| engine.store.open_source(sum).is_err())
        };
        for package in left.iter().filter(lacks) {
            engine.progress.event(&Event::PackageFailed { package: package.name.clone(), reason: None });
        }
    })
}

/// The same for a command that continues after a failure: what is missing is only announced.
pub fn try_fetch(
    global: &Global,
    engine: &Engine,
    targets: &[Name],
    offline: bool,
    output: Output,
) -> Result<()> {
    provide_images(global, engine, targets, offline, output)?;
    if let Err(failure) = download(global, engine, &lacking_sources(engine, targets)?, offline, output) {
        output.note(&failure.line());
    }
    Ok(())
}

/// The unfinished packages that lack a source. One that was begun has what it needs.
fn lacking_sources<'a>(engine: &'a Engine, targets: &[Name]) -> Result<Vec<&'a Package>> {
    let left = engine.unfinished(targets)?;
    let unfinished: BTreeSet<&Name> = left.iter().collect();
    // `look` walks all that is below a package, so it is called only for those that could start now.
    let begun = |name: &Name| {
        !engine.options.no_cache
            && !engine.tree.packages[name].dependencies().iter().any(|need| unfinished.contains(need))
            && engine.look(name, None).is_ok_and(|part| part.steps.iter().any(|step| step.seconds.is_some()))
    };
    let lacks_source = |name: &Name| {
        engine.tree.packages[name].needs.sources.keys().any(|sum| !engine.store.source_path(sum).exists())
    };
    Ok(left
        .iter()
        .filter(|name| lacks_source(name) && !begun(name))
        .map(|name| &engine.tree.packages[name])
        .collect())
}

/// Downloads the sources of these packages that the store lacks.
pub fn download(
    global: &Global,
    engine: &Engine,
    left: &[&Package],
    offline: bool,
    output: Output,
) -> Result<()> {
    if left.is_empty() {
        return Ok(());
    }
    let sources =
        StoreSources::new(&Project::find(global)?, engine.store.clone(), offline)?.reporting(output);
    sources.ready(left.iter().copied(), |package, location, bytes, total| {
        let (package, location) = (package.clone(), location.to_string());
        engine.progress.event(&Event::Fetch { package, location, bytes, total });
    })
}

/// Builds, and turns what goes wrong into a failure.
pub fn run(engine: &Engine, targets: &[Name]) -> Result<Vec<Arc<Built>>> {
    engine.build(targets).map_err(|e| failure(&e))
}

/// What, why, next: from an error of the engine.
pub fn failure(error: &cairn_build::Error) -> Failure {
    error.into()
}
