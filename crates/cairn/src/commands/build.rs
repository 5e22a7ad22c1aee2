//! `cairn build`.

use crate::args::{Build, Global, How, Names};
use crate::commands::{finished, stage};
use crate::error::{Failure, Kind, Result, doing};
use crate::output::{Output, count, duration, milliseconds, print_json};
use crate::remote;
use crate::session;
use cairn_build::remote::{Farm, JOBS};
use cairn_build::reproduce::{Same, conditions};
use cairn_build::{Built, Engine};
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::tree::{Name, Tree};
use rustix::process::Signal;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Builds and compares; prints `sha256:… NAME` for each package that was asked for.
pub fn build(global: &Global, args: &Build, output: Output) -> Result<()> {
    if args.outputs != Default::default() {
        return Err(Failure::usage("--tag and --output are for the whole build of an application")
            .suggest("export NAME FILE"));
    }
    let (stages, packages): (Vec<_>, Vec<_>) = args.names.iter().cloned().partition(|n| n.contains(':'));
    if !stages.is_empty() {
        stage::check(args)?;
    }
    if args.remote.is_some() && global.platform.unless_default().is_some() {
        return Err(Failure::usage("--remote builds only for linux/amd64"));
    }
    let mut engine = replaced(global, args, output)?;
    if args.elsewhere {
        // Nobody waits for the second build once the comparison is killed.
        cairn_sandbox::end_with_parent(Signal::TERM, std::io::stdout())
            .map_err(|error| Failure::failed("cannot monitor the comparing process").because(&error))?;
        let same: Vec<Same> = args.same.iter().map(|same| (*same).into()).collect();
        engine.options.circumstances = conditions::other(&engine.options.circumstances, &same);
        engine.options.idle_cpus = false;
    }
    if stages.is_empty() || !packages.is_empty() {
        let targets = session::targets(&engine.tree, &Names { names: packages })?;
        engine.targets = targets.iter().cloned().collect();
        if args.dry_run {
            return plan(global, &engine, &targets, args.how.twins, output);
        }
        engine.imported = finished(global, &engine, &args.finished, &targets, output)?;
        if args.update && args.remote.is_some() {
            output.warn("--update records only what this machine builds, so --remote is not used");
        }
        // What is finished needs no other machine.
        if let Some(address) = &args.remote
            && !args.update
            && !engine.unfinished(&targets)?.is_empty()
        {
            engine.workers =
                Some(Arc::new(Farm::open(&remote::settings(address, args), engine.store.clone())?));
            engine.options.jobs = args.how.jobs.map_or(JOBS, usize::from);
        }
        let built = if args.keep_going {
            session::try_fetch(global, &engine, &targets, args.how.offline, output)?;
            keep_going(&mut engine, &targets, output)?
        } else {
            session::fetch(global, &engine, &targets, args.how.offline, output)?;
            session::run(&engine, &targets)?
        };
        let recorded = show(&engine, &targets, &built, output);
        if !args.uncompared {
            output.note(&recorded);
        }
    }
    for text in &stages {
        let (name, _) = session::find_stage(&engine.tree, text)?;
        session::provide_images(global, &engine, &[name], args.how.offline, output)?;
    }
    stage::build(&engine, &stages, output)?;
    if args.names.is_empty() { session::whole(&engine.tree) } else { Ok(()) }
}

/// The engine on a tree in which packages stand in for others, as `--build-context` says.
fn replaced(global: &Global, args: &Build, output: Output) -> Result<Engine> {
    let mut pairs = Vec::new();
    let mut engine = session::engine_on(
        global,
        &How { twins: args.how.twins && !args.dry_run, ..args.how.clone() },
        args.update,
        output,
        |mut tree| {
            for given in args.build_context.iter().filter(|_| global.application.is_none()) {
                let (name, other) = given.split_once('=').ok_or_else(|| {
                    Failure::new(
                        Kind::Usage,
                        format!("--build-context {given}: expected NAME=OTHER, two packages"),
                    )
                    .suggest("list    # every package")
                })?;
                let name = session::find(&tree, name)?;
                let other = match other.contains('@') {
                    true => tree
                        .add_image(&name, other.trim_start_matches("docker-image://"))
                        .map_err(|why| Failure::usage(format!("--build-context {given}: expected {why}")))?,
                    false => session::find(&tree, other)?,
                };
                pairs.push((name, other));
            }
            for (name, other) in &pairs {
                tree.stand_in(name, other);
            }
            Ok(tree)
        },
    )?;
    let digests = engine.digests.get_mut().expect("no panic while it is held");
    for (name, other) in &pairs {
        digests.stand_in(name, other);
    }
    for (name, other) in &pairs {
        let names =
            args.names.iter().map(|text| text.split(':').next().unwrap_or_default().to_owned()).collect();
        let above = above(&engine.tree, name, &session::targets(&engine.tree, &Names { names })?)?;
        if above.is_empty() || name == other {
            return Err(Failure::usage(format!("--build-context {name}={other} would change nothing"))
                .hint("in NAME=OTHER, NAME is what the package is built from, and OTHER replaces it"));
        }
        engine.replaced.extend(above.into_iter().chain([name.clone()]));
    }
    Ok(engine)
}

/// Those of `targets` and their inputs that are built from `name`, directly or not.
fn above(tree: &Tree, name: &Name, targets: &[Name]) -> Result<BTreeSet<Name>> {
    let mut above = BTreeSet::new();
    for node in graph::order(tree, targets).map_err(doing("order the packages"))? {
        if node.needs.iter().any(|need| need == name || above.contains(need)) {
            above.insert(node.name);
        }
    }
    Ok(above)
}

/// Prints the images; gives a sentence that says whether they are the recorded ones.
fn show(engine: &Engine, targets: &[Name], built: &[Arc<Built>], output: Output) -> String {
    let digests = engine.digests.lock().expect("no panic while it is held");
    let (mut same, mut new, mut text) = (Vec::new(), Vec::new(), String::new());
    let targets: BTreeSet<&Name> = targets.iter().collect();
    for built in built.iter().filter(|built| targets.contains(&built.record.name)) {
        let record = &built.record;
        let recorded = digests.get(&record.name).is_some_and(|entry| entry.image == record.image);
        if recorded {
            same.push(&record.name)
        } else {
            new.push(record.name.as_str())
        }
        if output.json {
            print_json(&result(built, recorded));
        } else {
            text += &format!("{} {}\n", record.image, record.name);
        }
    }
    print!("{text}");
    let did = if engine.options.update { "recorded in" } else { "as recorded in" };
    let mut lines = Vec::new();
    match same[..] {
        [] => {}
        [name] => {
            lines.push(format!("{name}: {did} {}/{}.txt", engine.tree.platform.digests(), name.group()))
        }
        _ => lines.push(format!("{}: {did} digests/", count(same.len(), "image"))),
    }
    let elsewhere =
        built.iter().map(|built| &built.record).filter(|r| targets.contains(&r.name) && !r.origin.is_local());
    lines.extend(
        elsewhere.map(|record| format!("{}: not built here ({})", record.name, record.origin.name())),
    );
    if !new.is_empty() {
        lines.push(format!(
            "nothing to compare with yet: cairn build {}--update {}",
            crate::error::platform_option(engine.tree.platform),
            new.join(" ")
        ));
    }
    lines.join("\n")
}

pub fn result(built: &Built, recorded: bool) -> Value {
    let record = &built.record;
    Value::object([
        ("event", Value::from("built")),
        ("package", record.name.as_str().into()),
        ("version", record.version.as_str().into()),
        ("image", record.image.to_string().into()),
        ("definition", record.definition.to_string().into()),
        ("platform", record.platform.as_str().into()),
        ("cached", Value::Bool(built.cached)),
        ("imported", Value::Bool(!record.origin.is_local())),
        ("origin", record.origin.name().into()),
        ("recorded", Value::Bool(recorded)),
    ])
}

/// Says what would be built, and for how long.
fn plan(global: &Global, engine: &Engine, targets: &[Name], twins: bool, output: Output) -> Result<()> {
    let (names, tasks) = session::unfinished(global, engine, targets, twins)?;
    for (name, _) in session::cross::missing(&engine.store, &engine.tree, &names) {
        output.note(&format!("First it needs the amd64 image of {name}"));
    }
    for name in &names {
        let seconds = tasks.seconds(name);
        if output.json {
            print_json(&Value::object([
                ("event", Value::from("would-build")),
                ("package", name.as_str().into()),
                ("about_ms", seconds.map_or(Value::Null, milliseconds)),
            ]));
        } else {
            println!("{name}{}", seconds.map_or(String::new(), |s| format!("  about {}", duration(s))));
        }
    }
    output.note(&match names.len() {
        0 => "nothing to build: all of it is there".to_owned(),
        number => {
            format!("{} to build, about {} in all", count(number, "package"), duration(tasks.left(|_| 0.0)))
        }
    });
    Ok(())
}

/// Builds all that does not need what fails.
fn keep_going(engine: &mut Engine, targets: &[Name], output: Output) -> Result<Vec<Arc<Built>>> {
    let attempt = engine.attempt(targets)?;
    // Once more, with nothing left to do: now they are compared, or recorded.
    engine.options.no_cache = false;
    let built: Vec<Name> = attempt.built.iter().map(|built| built.record.name.clone()).collect();
    let built = session::run(engine, &built);
    let Some((_, first)) = attempt.failed.first() else { return built };
    if let Ok(built) = &built {
        output.note(&show(engine, targets, built, output));
    }
    let names: Vec<&str> = attempt.failed.iter().map(|(name, _)| name.as_str()).collect();
    let mut failure = Failure::new(Kind::Failed, format!("not built: {}", names.join(", ")));
    failure.causes.extend(attempt.failed.iter().map(|(_, error)| error.to_string()));
    failure.causes.extend(built.err().map(|differs| differs.what));
    let left = targets.iter().filter(|name| !names.contains(&name.as_str()));
    let left: Vec<&str> = left
        .filter(|name| !attempt.built.iter().any(|built| built.record.name == **name))
        .map(Name::as_str)
        .collect();
    if !left.is_empty() {
        failure = failure.cause(format!("not tried, because they need those: {}", left.join(", ")));
    }
    failure.hints = session::failure(first).hints;
    Err(failure)
}
