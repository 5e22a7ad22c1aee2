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
use crate::session;
use cairn_build::drivers::Foreign;
use cairn_build::reproduce::{ReproduceError, Reproduced, Same, Witness};
use cairn_build::{Built, Engine, Error};
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::tree::Name;
use child::Child;
use second_site::Elsewhere;
use std::sync::{Arc, Mutex};

/// Builds again and compares, image by image.
pub fn run(global: &Global, args: &Reproduce, output: Output) -> Result<()> {
    let mut engine = session::engine(global, &args.how, false, output)?;
    let targets = session::targets(&engine.tree, &args.packages)?;
    let (built, differs) = first(&mut engine, &targets)?;
    let targets = if args.all || !args.packages.names.is_empty() {
        targets
    } else {
        changed(&engine, &built, &targets, output)?
    };
    if targets.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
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
        let different = results.iter().filter(|result| !result.is_equal());
        names.extend(different.map(|result| result.first.record.name.to_string()));
        results.iter().for_each(|result| show(result, output));
    }
    names.dedup();
    if names.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
    Err(Failure::new(Kind::Differs, format!("not reproducible: {}", names.join(", ")))
        .hint("the lines above name file, bytes and the likely cause")
        .hint("cairn reproduce --same clock NAME, and so on, tells which condition it is"))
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

/// The targets that nobody has reproduced here as they are now, the quickest first.
fn changed(engine: &Engine, built: &[Arc<Built>], targets: &[Name], output: Output) -> Result<Vec<Name>> {
    let mut changed = Vec::new();
    for built in built.iter().filter(|built| targets.contains(&built.record.name)) {
        let record = &built.record;
        let known = engine.reproduced(record);
        match known.map_err(|e| Failure::failed("the store cannot be read").because(&e))? {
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

/// Lets cairn itself and the other engines build again.
fn ask(
    engine: &Engine,
    args: &Reproduce,
    output: Output,
    targets: &[Name],
    elsewhere: &Elsewhere,
) -> std::result::Result<Vec<Reproduced>, ReproduceError> {
    let told = &mut |name: &Name| output.note(&format!("{name}: comparing"));
    let mut own = Child::cairn(engine, args, output, elsewhere);
    let mut results = engine.reproduce(targets, args.all, &mut [&mut own as &mut dyn Witness], told)?;
    for (index, foreign) in engines(args).into_iter().enumerate() {
        // An engine that cannot be asked for one package can still be for the others.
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
        results.extend(engine.reproduce(&able, false, &mut [&mut other as &mut dyn Witness], told)?);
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
    let mut chosen = Vec::new();
    for with in &args.with {
        chosen.extend(match with {
            With::None => None,
            With::Auto => all.into_iter().find(|engine| Some(*engine) != first && engine.answers()),
            With::Docker => Some(Foreign::Docker),
            With::Podman => Some(Foreign::Podman),
            With::Buildah => Some(Foreign::Buildah),
        });
    }
    chosen.dedup();
    chosen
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
