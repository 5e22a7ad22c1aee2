//! `cairn log NAME`: what the last build of a package printed, and where its time goes.

use crate::args::Log;
use crate::output::{Output, print_json, printing, stage, visible};
use cairn_build::logs::{self, Entry};
use cairn_build::progress::Silent;
use cairn_core::containerfile::Kind;
use cairn_core::failure::{Failure, Result, doing};

use cairn_core::text;
use cairn_core::tree::{Name, Package, Tree};
use cairn_workspace::{BuildOptions, Workspace, names};
use serde_json::json;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

/// How often a log that grows is read.
const PAUSE: Duration = Duration::from_millis(300);

pub fn run(workspace: &Workspace, args: &Log, output: Output) -> Result<()> {
    if args.times {
        return times(workspace, &args.name, output);
    }
    let store = workspace.store()?;
    // Outside a tree there are only whole names, and nobody to ask whether they are right.
    let tree = workspace.tree().ok().map(Arc::as_ref);
    let operand = workspace.resolve(&args.name);
    let (named, stage) = operand.split_once(':').map_or((&*operand, None), |(a, b)| (a, Some(b.to_owned())));
    // The logs of a package outlive its definition, and an application's need no readable Dockerfile.
    let (name, stage): (Name, _) =
        match (tree.map(|_| workspace.lookup()?.find_stage(&operand)), named.parse()) {
            (Some(Ok(found)), _) => found,
            (_, Ok(name)) => (name, stage),
            (Some(Err(unknown)), Err(_)) => return Err(unknown),
            (None, Err(_)) => (names::parse(named)?, stage),
        };
    if let Some(stage) = stage {
        let name = workspace.scope().application.map_or(name.to_string(), |chosen| chosen.directory);
        return Err(Failure::usage("logs are kept for whole packages")
            .suggest(format!("log {name} --all"))
            .suggest(format!("log {name}:{stage} --times")));
    }
    let kept_as = workspace.application().map_or(workspace.platform().variant_of(&name), |chosen| {
        cairn_core::tree::application::log_name(&chosen.dir)
    });
    let dir = tree.and_then(|tree| tree.packages.get(&name)).map(|package| package.dir.as_path());
    let build = logs::last_build(store, &kept_as, dir).ok_or_else(|| none(&name, tree))?;
    let mut entries = list(&build)?;
    if entries.is_empty() {
        return Err(none(&name, tree));
    }
    if !args.all {
        entries.drain(..entries.len() - 1);
    }
    if output.json {
        for Entry { place, text, state, path, .. } in entries {
            // The path instead of the bytes, which may be no text.
            print_json(
                json!({"event": "log", "place": place, "text": text, "state": state.as_str(), "path": path.to_string_lossy()}),
            );
        }
        return Ok(());
    }
    for (place, entry) in entries.iter().enumerate() {
        let mut log = open(entry)?;
        print(&mut log)?;
        if args.follow && place + 1 == entries.len() {
            follow(&build, entry.clone(), log)?;
        }
    }
    Ok(())
}

fn list(build: &Path) -> Result<Vec<Entry>> {
    logs::list(build).map_err(doing(format!("list the logs in {}", build.display())))
}

/// Prints how long each step took when it ran.
fn times(workspace: &Workspace, text: &str, output: Output) -> Result<()> {
    let mut engine = workspace.engine(&BuildOptions::OFFLINE)?;
    engine.progress = Arc::new(Silent);
    let (name, stage) = workspace.lookup()?.find_stage(text)?;
    let part = engine.look(&name, stage.as_deref())?;
    if part.steps.iter().all(|step| !step.has_run()) {
        return Err(Failure::failed(format!("no step of {text} has run on this machine"))
            .suggest(format!("build {text}"))
            .suggest(format!("build --no-cache {text}    # if it is built and gc forgot its steps")));
    }
    stage::show_times(&part, output);
    if let Some(next) = part.steps.iter().find(|step| !step.has_run()) {
        output.note(&format!(
            "the rest has not run on this machine, from {} on: cairn build {text}",
            next.place
        ));
    }
    Ok(())
}

/// Why there is no log.
fn none(name: &Name, tree: Option<&Tree>) -> Failure {
    if let Some(Err(unknown)) = tree.map(|tree| names::require_readable(tree, name)) {
        return unknown;
    }
    let runs = |package: &Package| {
        let mut lines = package.recipe.stages.iter().flat_map(|stage| &stage.instructions);
        lines.any(|line| matches!(line.kind, Kind::Run(_)))
    };
    let package = tree.and_then(|tree| tree.packages.get(name));
    if package.is_some_and(|package| !runs(package)) {
        return Failure::failed(format!("{name} has no logs: it has no RUN line that could print something"));
    }
    // An application's logs are kept by directory, but its image is shared with every copy of it.
    if package.is_some_and(|package| package.application.is_some()) {
        return Failure::failed(format!(
            "{name} has no logs: none of its RUN lines has run in this directory"
        ))
        .suggest(format!("build --rebuild {name}"));
    }
    Failure::failed(format!("{name} has no logs: none of its RUN lines has run on this machine"))
        .suggest(format!("build {name}"))
}

/// What a step printed so far, its heading printed.
fn open(entry: &Entry) -> Result<File> {
    println!("==> {} {} ({})", visible(&entry.place), visible(&entry.text), entry.state);
    File::open(&entry.path).map_err(doing(format!("open {}", entry.path.display())))
}

/// A log is what strangers' programs printed: it is shown as text.
fn print(log: &mut File) -> Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    text::print(log, &mut out).and_then(|()| out.flush()).map_err(printing)
}

/// Prints what the step prints, and the steps after it, until the build ends.
fn follow(build: &Path, mut entry: Entry, mut log: File) -> Result<()> {
    loop {
        // Both are asked first, so that nothing printed just before the end is lost.
        let is_running = logs::is_running(build);
        let next = list(build)?.into_iter().skip_while(|known| known.path != entry.path).nth(1);
        print(&mut log)?;
        match next {
            Some(next) => (log, entry) = (open(&next)?, next),
            None if is_running => std::thread::sleep(PAUSE),
            None => return Ok(()),
        }
    }
}
