//! `cairn build`.

#[cfg(feature = "whole")]
mod application;
mod plan;

use crate::args::{Build, EngineName};
use crate::output::{Output, count, stage};
use cairn_build::remote::{Farm, JOBS, Settings};
use cairn_build::reproduce::{Same, conditions};
use cairn_build::{Built, Engine};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::tree::Name;
use cairn_workspace::{BuildOptions, Workspace, names};
use rustix::process::Signal;
use serde_json::{Value, json};

use std::sync::Arc;

/// Builds and compares; prints `sha256:… NAME` for each package that was asked for.
pub fn run(workspace: &Workspace, args: &Build, output: Output) -> Result<()> {
    let (stages, packages): (Vec<_>, Vec<_>) =
        args.names.iter().cloned().partition(|name| workspace.names_stage(name));
    #[cfg(feature = "whole")]
    if workspace.application().is_some() {
        if args.remote.is_some() || !args.finished.from_layout.is_empty() {
            return Err(Failure::usage("--remote and --from-layout are for packages")
                .hint("CAIRN_IMAGES names places for pinned images"));
        }
        if stages.is_empty() && !args.dry_run && !args.uncompared {
            return application::build(workspace, args, output, args.update);
        }
    }
    check_options(workspace, args, !stages.is_empty())?;
    let mut engine = engine(workspace, args)?;
    if stages.is_empty() || !packages.is_empty() {
        let targets = workspace.lookup_in(&engine.tree).targets(&packages)?;
        engine.targets = targets.iter().cloned().collect();
        if !packages.is_empty() {
            engine.named.clone_from(&engine.targets);
        }
        if args.dry_run {
            return plan::show(workspace, &engine, &targets, &args.engine_args, output);
        }
        build_packages(workspace, &mut engine, &targets, args, output)?;
    }
    let lookup = workspace.lookup_in(&engine.tree);
    let stages: Vec<_> = stages.iter().map(|text| lookup.find_stage(text)).collect::<Result<_>>()?;
    for (name, _) in &stages {
        workspace.supplier(args.engine_args.offline).provide_images(&engine, std::slice::from_ref(name))?;
    }
    for (name, stage) in stages {
        stage::show_built(&engine.build_stage(&name, &stage.unwrap_or_default())?, output);
    }
    if args.names.is_empty() { names::require_whole(&engine.tree) } else { Ok(()) }
}

/// Refuses options that make no sense for packages or stages.
fn check_options(workspace: &Workspace, args: &Build, has_stages: bool) -> Result<()> {
    let for_stage = |what| Err(Failure::usage(what).hint("name the whole package, without :STAGE"));
    if args.outputs != Default::default() {
        Err(Failure::usage("--tag and --output are for the whole build of an application")
            .suggest("export NAME -o FILE"))
    } else if has_stages && args.update {
        for_stage("a stage has no digest to record")
    } else if has_stages && args.rebuild {
        for_stage("--rebuild replaces only whole packages")
    } else if has_stages && args.dry_run {
        for_stage("--dry-run plans only whole packages")
    } else if has_stages && args.engine_args.engine != EngineName::Embedded {
        for_stage("only cairn's own engine builds a single stage")
    } else if args.remote.is_some() && workspace.platform().unless_default().is_some() {
        Err(Failure::usage("--remote builds only for linux/amd64"))
    } else {
        Ok(())
    }
}

fn engine(workspace: &Workspace, args: &Build) -> Result<Engine> {
    // The twins would have to be built first, which a dry run must not do.
    let twins = args.engine_args.twins && !args.dry_run;
    let options = BuildOptions { update: args.update, twins, ..args.engine_args.options() };
    let mut engine = workspace.engine_with_stand_ins(&options, &args.build_context, &args.names)?;
    engine.options.rebuild = args.rebuild;
    // The store of a second build is thrown away.
    engine.options.discard_steps |= args.uncompared;
    if args.elsewhere {
        // Nobody waits for the second build once the comparison is killed.
        cairn_sandbox::end_with_parent(Signal::TERM, std::io::stdout())
            .map_err(doing("monitor the comparing process"))?;
        let same: Vec<Same> = args.same.iter().map(|same| (*same).into()).collect();
        engine.options.circumstances = conditions::other(&engine.options.circumstances, &same);
        engine.options.idle_cpus = false;
    }
    Ok(engine)
}

fn build_packages(
    workspace: &Workspace,
    engine: &mut Engine,
    targets: &[Name],
    args: &Build,
    output: Output,
) -> Result<()> {
    workspace.import_layouts(engine, &args.finished.from_layout, targets)?;
    match &args.remote {
        Some(_) if args.update => {
            output.warn("--update records only what this machine builds, so --remote is not used")
        }
        // What is finished needs no other machine.
        Some(address) if !engine.unfinished(targets)?.is_empty() => {
            let mut headers = args.remote_header.clone();
            headers
                .extend(std::env::var("CAIRN_REMOTE_HEADERS").unwrap_or_default().lines().map(str::to_owned));
            let cpus = args.engine_args.cpus.unwrap_or(0);
            let settings = Settings {
                address,
                cpus,
                timeout: args.remote_timeout,
                headers,
                insecure: args.remote_insecure,
            };
            engine.workers = Some(Arc::new(Farm::open(&settings, engine.store.clone())?));
            engine.options.jobs = args.engine_args.jobs.map_or(JOBS, usize::from);
        }
        _ => {}
    }
    let built = if args.keep_going {
        workspace.supplier(args.engine_args.offline).try_fetch(engine, targets)?;
        keep_going(workspace, engine, targets, output)?
    } else {
        workspace.supplier(args.engine_args.offline).fetch(engine, targets)?;
        engine.build(targets)?
    };
    let recorded = show(workspace, engine, &built, output);
    if !args.uncompared {
        output.note(&recorded);
    }
    Ok(())
}

/// Prints the images of the engine's targets; gives a sentence that says whether they are the recorded ones.
fn show(workspace: &Workspace, engine: &Engine, built: &[Arc<Built>], output: Output) -> String {
    let (mut same, mut new, mut elsewhere) = (Vec::new(), Vec::new(), Vec::new());
    for built in built.iter().filter(|built| engine.targets.contains(&built.record.name)) {
        let (record, name) = (&built.record, &built.record.name);
        let recorded = engine.recorded(name) == Some(record.image);
        if recorded {
            same.push(name)
        } else {
            new.push(name.as_str())
        }
        if !record.origin.is_local() {
            elsewhere.push(format!("{name}: not built here ({})", record.origin.name()));
        }
        output.result(&format!("{} {name}", record.image), result(built, recorded));
    }
    let did = if engine.options.update { "recorded in" } else { "as recorded in" };
    let mut lines = Vec::new();
    match same[..] {
        [] => {}
        [name] => {
            lines.push(format!("{name}: {did} {}/{}.txt", engine.tree.platform.digests(), name.group()))
        }
        _ => lines.push(format!("{}: {did} digests/", count(same.len(), "image"))),
    }
    lines.extend(elsewhere);
    if !new.is_empty() {
        lines.push(format!(
            "nothing to compare with yet: cairn build {}--update {}",
            workspace.scope().platform_option(),
            new.join(" ")
        ));
    }
    lines.join("\n")
}

fn result(built: &Built, recorded: bool) -> Value {
    let record = &built.record;
    json!({
        "event": "built",
        "package": record.name,
        "version": record.version,
        "image": record.image,
        "definition": record.definition,
        "platform": record.platform.as_str(),
        "cached": built.cached,
        "imported": !record.origin.is_local(),
        "origin": record.origin.name(),
        "recorded": recorded,
    })
}

/// Builds all that does not need what fails.
fn keep_going(
    workspace: &Workspace,
    engine: &mut Engine,
    targets: &[Name],
    output: Output,
) -> Result<Vec<Arc<Built>>> {
    let attempt = engine.attempt(targets)?;
    // Once more, with nothing left to do: now they are compared, or recorded.
    engine.options.no_cache = false;
    engine.options.rebuild = false;
    let finished: Vec<Name> = attempt.built.iter().map(|built| built.record.name.clone()).collect();
    let built = engine.build(&finished).map_err(Failure::from);
    let Some((_, first)) = attempt.failed.first() else { return built };
    if let Ok(built) = &built {
        output.note(&show(workspace, engine, built, output));
    }
    let names: Vec<&str> = attempt.failed.iter().map(|(name, _)| name.as_str()).collect();
    let mut failure = Failure::failed(format!("not built: {}", names.join(", ")));
    failure.causes.extend(attempt.failed.iter().map(|(_, error)| error.to_string()));
    failure.causes.extend(built.err().map(|differs| differs.what));
    let left = targets.iter().filter(|name| !finished.contains(name)).map(Name::as_str);
    let left = Vec::from_iter(left.filter(|name| !names.contains(name)));
    if !left.is_empty() {
        failure = failure.cause(format!("not tried, because they need those: {}", left.join(", ")));
    }
    failure.hints = first.hints();
    Err(failure)
}
