//! `cairn reproduce`: everything again, where nothing that must not matter is the same.
//!
//! ```text
//! ELSEWHERE/cairn  tree/          copies: another path, and readable for another user
//!          /1/                    the store of the first witness: cairn itself
//!          /2/                    the store of the second: another engine
//! ```

mod child;
mod second_site;

use crate::args::{EngineName, Global, Reproduce, SameName, With};
use crate::commands::diff;
use crate::error::{Failure, Kind, Result, doing};
use crate::output::{Output, print_json, visible};
use crate::project::Project;
use crate::session;
use cairn_build::drivers::Foreign;
use cairn_build::reproduce::{ReproduceError, Reproduced, Same, Witness, ledger};
use cairn_build::{Built, Engine, Error};
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::tree::Name;
use child::Child;
use second_site::Elsewhere;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex};

/// The name of cairn's own engine.
const EMBEDDED: &str = "embedded";

/// Builds again and compares, image by image.
pub fn run(global: &Global, args: &Reproduce, output: Output) -> Result<()> {
    let mut engine = session::engine(global, &args.how, false, output)?;
    let targets = session::targets(&engine.tree, &args.packages)?;
    let root = Project::find(global)?.root;
    let recorded = args
        .record
        .then(|| ledger::read(&root))
        .transpose()
        .map_err(doing(format!("read {}", ledger::FILE)))?;
    require_engines(args)?;
    session::fetch(global, &engine, &targets, args.how.offline, output)?;
    let (built, differs) = first(&mut engine, &targets)?;
    let targets = if args.all || !args.packages.names.is_empty() {
        targets
    } else {
        changed(&engine, &built, &targets, args, recorded.as_ref(), output)?
    };
    if targets.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
    require_support(&engine, args, &targets)?;
    // Not only what was built: a pulled image is known by all the definitions below it.
    let order = graph::order(&engine.tree, &targets).map_err(doing("order the packages"))?;
    let needed: Vec<Name> = order.into_iter().map(|node| node.name).collect();
    let mut names: Vec<String> = Vec::new();
    // What is reproduced is known at once, so that an interrupted run costs only what was under way.
    for some in targets.chunks(if args.all { targets.len() } else { engine.options.jobs.max(1) }) {
        let mut elsewhere = Elsewhere::new(&engine, args, &needed)?;
        let results = ask(&engine, args, output, some, &elsewhere);
        let results = results.map_err(|error| {
            elsewhere.keep();
            failed(&error, &elsewhere)
        })?;
        let different = results.iter().map(|(_, result)| result).filter(|result| !result.is_equal());
        names.extend(different.map(|result| result.first.record.name.to_string()));
        results.iter().for_each(|(_, result)| show(result, output));
        if args.record {
            record(&root, &results, &names)?;
        }
    }
    names.dedup();
    if names.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
    Err(Failure::new(Kind::Differs, format!("not reproducible: {}", names.join(", ")))
        .hint("the lines above name file, bytes and the likely cause")
        .hint("cairn reproduce --same clock NAME, and so on, tells which condition it is"))
}

/// Fails before any build if an engine that was asked for by name does not answer.
fn require_engines(args: &Reproduce) -> Result<()> {
    let Some(missing) = named_engines(args).find(|engine| !engine.answers()) else { return Ok(()) };
    Err(Failure::failed(format!("{} is not installed, or does not answer", missing.name()))
        .hint(format!("{} version    # shows why", missing.name()))
        .hint("cairn reproduce --with none    # without another engine"))
}

/// Fails if an engine was asked for by name and cannot build all the targets.
fn require_support(engine: &Engine, args: &Reproduce, targets: &[Name]) -> Result<()> {
    let Some(named) = named_engines(args).next() else { return Ok(()) };
    for name in targets {
        if let Some(reason) = engine.refusal(name).map_err(|error| session::failure(&error))? {
            return Err(Failure::failed(format!("{} cannot build {name}", named.name()))
                .cause(reason)
                .hint(format!("cairn reproduce --with none {name}    # without another engine")));
        }
    }
    Ok(())
}

/// Records the packages on which all builds agreed.
fn record(root: &Path, results: &[(&str, Reproduced)], different: &[String]) -> Result<()> {
    for (engine, result) in results {
        let build = &result.first.record;
        if !different.contains(&build.name.to_string()) {
            ledger::add(root, ledger::Entry::here(build, engine))
                .map_err(doing(format!("write {}", ledger::FILE)))?;
        }
    }
    Ok(())
}

/// The first build. Images that are not the recorded ones are reproduced all the same, so that
/// this machine can dispute those; the difference is reported at the end.
fn first(engine: &mut Engine, targets: &[Name]) -> Result<(Vec<Arc<Built>>, Option<Failure>)> {
    match engine.build(targets) {
        Ok(built) => Ok((built, None)),
        // Nothing may be built on a bootstrap package that differs.
        Err(Error::DigestDiffers(all)) if all.iter().all(|difference| difference.stopped.is_empty()) => {
            engine.digests = Mutex::default();
            let failure = session::failure(&Error::DigestDiffers(all));
            Ok((session::run(engine, targets)?, Some(failure)))
        }
        Err(error) => Err(session::failure(&error)),
    }
}

/// The targets that nobody has reproduced here as they are now, the quickest first. An earlier run
/// counts only if it used the engines named now and, with `--record`, is among the `recorded`.
fn changed(
    engine: &Engine,
    built: &[Arc<Built>],
    targets: &[Name],
    args: &Reproduce,
    recorded: Option<&BTreeSet<ledger::Entry>>,
    output: Output,
) -> Result<Vec<Name>> {
    let mut changed = Vec::new();
    for built in built.iter().filter(|built| targets.contains(&built.record.name)) {
        let record = &built.record;
        let known = engine.reproduced(record);
        let known = known.map_err(|e| Failure::failed("the store cannot be read").because(&e))?;
        let is_recorded =
            |name: &str| recorded.is_none_or(|all| all.contains(&ledger::Entry::here(record, name)));
        let is_enough = |witnesses: &String| {
            let mut named = named_engines(args).map(Foreign::name);
            is_recorded(EMBEDDED)
                && named.all(|name| is_recorded(name) && witnesses.to_lowercase().contains(name))
        };
        match known.filter(is_enough) {
            None => changed.push((record.milliseconds, record.name.clone())),
            Some(witnesses) if output.json => {
                let value = Value::object([
                    ("package", Value::from(record.name.as_str())),
                    ("equal", Value::Bool(true)),
                    ("first", record.image.to_string().into()),
                    ("earlier", witnesses.into()),
                ]);
                print_json(&value);
            }
            Some(witnesses) => println!("equal {} {} (earlier: {witnesses})", record.name, record.image),
        }
    }
    changed.sort();
    Ok(changed.into_iter().map(|(_, name)| name).collect())
}

/// Lets cairn itself and the other engines build again. Each result comes with its engine's name.
fn ask(
    engine: &Engine,
    args: &Reproduce,
    output: Output,
    targets: &[Name],
    elsewhere: &Elsewhere,
) -> std::result::Result<Vec<(&'static str, Reproduced)>, ReproduceError> {
    let told = &mut |name: &Name| output.note(&format!("{name}: comparing"));
    let mut own = Child::cairn(engine, args, output, elsewhere);
    let results = engine.reproduce(targets, args.all, &mut [&mut own as &mut dyn Witness], told)?;
    let mut results: Vec<_> = results.into_iter().map(|result| (EMBEDDED, result)).collect();
    for (index, foreign) in engines(args).into_iter().enumerate() {
        // An engine that `auto` chose skips the packages that it cannot build.
        let mut able = Vec::new();
        for name in targets {
            match engine.refusal(name)? {
                None => able.push(name.clone()),
                Some(why) => output.note(&format!("{name}: not built by {}: {why}", foreign.name())),
            }
        }
        if able.is_empty() {
            continue;
        }
        let mut other = Child::foreign(foreign, engine, output, elsewhere, index + 2);
        let theirs = engine.reproduce(&able, false, &mut [&mut other as &mut dyn Witness], told)?;
        results.extend(theirs.into_iter().map(|result| (foreign.name(), result)));
    }
    Ok(results)
}

/// The other engines: those that were named, or the first that answers.
fn engines(args: &Reproduce) -> Vec<Foreign> {
    let all = [Foreign::Docker, Foreign::Podman, Foreign::Buildah];
    let first = match args.how.engine {
        EngineName::Embedded => None,
        EngineName::Docker => Some(Foreign::Docker),
        EngineName::Podman => Some(Foreign::Podman),
        EngineName::Buildah => Some(Foreign::Buildah),
    };
    let mut chosen: Vec<Foreign> = named_engines(args).collect();
    if args.with.contains(&With::Auto) {
        chosen.extend(all.into_iter().find(|engine| Some(*engine) != first && engine.answers()));
    }
    chosen.dedup();
    chosen
}

fn named_engines(args: &Reproduce) -> impl Iterator<Item = Foreign> {
    args.with.iter().filter_map(|with| match with {
        With::None | With::Auto => None,
        With::Docker => Some(Foreign::Docker),
        With::Podman => Some(Foreign::Podman),
        With::Buildah => Some(Foreign::Buildah),
    })
}

fn show(result: &Reproduced, output: Output) {
    let (name, first) = (&result.first.record.name, result.first.record.image);
    if output.json {
        let value = Value::object([
            ("package", Value::from(name.as_str())),
            ("witness", result.witness.as_str().into()),
            ("equal", Value::Bool(result.is_equal())),
            ("first", first.to_string().into()),
            ("second", result.second.to_string().into()),
            ("differences", Value::Array(result.differences.iter().map(diff::value).collect())),
        ]);
        print_json(&value);
    } else if result.is_equal() {
        println!("equal {name} {first} ({})", result.witness);
    } else {
        println!("DIFFERENT {name} ({})\n  first  {first}\n  second {}", result.witness, result.second);
        for difference in &result.differences {
            println!("  {}", visible(difference.to_string()));
        }
    }
}

fn failed(error: &ReproduceError, elsewhere: &Elsewhere) -> Failure {
    if let ReproduceError::Build(error) = error {
        return session::failure(error);
    }
    Failure::failed("the packages could not be built again")
        .because(error)
        .hint(format!("what there is of it is kept: cairn --home {} log NAME", elsewhere.store(1).display()))
}

impl From<SameName> for Same {
    fn from(name: SameName) -> Same {
        match name {
            SameName::User => Same::User,
            SameName::Clock => Same::Clock,
            SameName::Directories => Same::Directories,
            SameName::Cpus => Same::Cpus,
            SameName::Hostname => Same::Hostname,
            SameName::Addresses => Same::Addresses,
            SameName::Kernel => Same::Kernel,
        }
    }
}
