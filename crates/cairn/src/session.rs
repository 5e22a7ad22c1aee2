//! What most commands begin with: the tree, the engine on it, and the packages that were named.

use crate::args::{EngineName, Global, How, Names};
use crate::error::{Failure, Result};
use crate::output::{Output, Prospect, Tasks, View, count};
use crate::project::{self, Project};
use crate::sources::StoreSources;
use cairn_build::drivers::Foreign;
use cairn_build::request::Circumstances;
use cairn_build::{Built, Engine, Options};
use cairn_core::graph;
use cairn_core::store::Store;
use cairn_core::tree::{self, Name, StatCache, Tree};
use std::collections::BTreeMap;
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
    let options = Options {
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
    engine.load_digests(&project.digests()).map_err(|e| failure(&e))?;
    engine.sources = Arc::new(StoreSources::new(&project, store, how.offline)?);
    watch(&mut engine, &project, output);
    Ok(engine)
}

/// Shows what the engine does from now on; gives the view, for whoever needs the terminal later.
pub fn watch(engine: &mut Engine, project: &Project, output: Output) -> Arc<View> {
    let prospect = Prospect::new(engine.tree.clone(), project.times(), engine.options.jobs);
    let view = Arc::new(output.view(prospect));
    engine.progress = view.clone();
    view
}

fn default_jobs() -> usize {
    std::thread::available_parallelism().map_or(1, |n| n.get().div_ceil(2))
}

/// Reads `packages/`; files that have not changed since the last time are not hashed.
pub fn tree(project: &Project, store: &Store) -> Result<Tree> {
    let memory = store.home().join("stat");
    let cache = StatCache::read(&memory, SystemTime::now());
    let tree = Tree::load_with(&project.packages(), BTreeMap::new(), &cache)
        .map_err(|e| Failure::failed("the package tree cannot be read").because(&e))?;
    // It only saves time: a full or read-only disk is told by what needs the space.
    let _ = cache.write(&memory);
    Ok(tree)
}

/// What was named, or everything that can be built.
pub fn targets(tree: &Tree, given: &Names) -> Result<Vec<Name>> {
    let names: Vec<Name> = given.names.iter().map(|text| find(tree, text)).collect::<Result<_>>()?;
    if !names.is_empty() {
        return Ok(names);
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
pub fn unfinished(global: &Global, engine: &Engine, targets: &[Name]) -> Result<(Vec<Name>, Tasks)> {
    let names = engine.unfinished(targets).map_err(|e| failure(&e))?;
    let estimates: Vec<Option<f64>> = names.iter().map(|name| engine.estimate(name.as_str())).collect();
    let prospect = Prospect::new(engine.tree.clone(), Project::find(global)?.times(), engine.options.jobs);
    let tasks = prospect.tasks(&names, &estimates);
    Ok((names, tasks))
}

/// Builds, and turns what goes wrong into a failure.
pub fn run(engine: &Engine, targets: &[Name]) -> Result<Vec<Arc<Built>>> {
    engine.build(targets).map_err(|e| failure(&e))
}

/// What, why, next: from an error of the engine.
pub fn failure(error: &cairn_build::Error) -> Failure {
    error.into()
}
