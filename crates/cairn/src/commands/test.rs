//! `cairn test`: whether finished images do what they are for.
//!
//! A test is the Containerfile `packages/GROUP/NAME/test`; its steps must succeed. To
//! the engine it is a package `tests/GROUP-NAME` that nothing is built on, so it has the
//! sandbox, logs and step cache of a build: an unchanged test of an unchanged image is
//! not run again. `--upstream` does the same with `upstream-test`.

use crate::args::Test;
use crate::output::{Output, duration, print_json, visible};
use cairn_build::{Attempt, Engine};
use cairn_core::failure::{Failure, Result};
use cairn_core::json::Value;
use cairn_core::tree::{Name, TEST, UPSTREAM_TEST};
use cairn_workspace::Workspace;
use cairn_workspace::names;

/// How the test of one package ended.
enum Outcome {
    /// It passed, now or (`None`) before.
    Passed(Option<f64>),
    /// It failed; the whole message.
    Failed(String),
    /// Something it needs could not be built.
    NotRun,
    /// This file does not exist.
    Missing(&'static str),
}

/// One test that was asked for.
struct Wanted {
    package: Name,
    test: Name,
    file: &'static str,
}

impl Wanted {
    /// `name` is a package, or one of its tests.
    fn new(name: &Name, upstream: bool) -> Self {
        let package = name.tested().unwrap_or_else(|| name.clone());
        match upstream || *name == package.upstream_test() {
            true => Self { test: package.upstream_test(), package, file: UPSTREAM_TEST },
            false => Self { test: package.test(), package, file: TEST },
        }
    }
}

pub fn run(workspace: &Workspace, args: &Test, output: Output) -> Result<()> {
    let mut engine = workspace.engine(&args.engine_args.options())?;
    engine.options.retest = args.again;
    let names = workspace.lookup()?.targets(&args.packages.names)?;
    if !args.packages.names.is_empty() {
        engine.named.extend(names.iter().cloned());
    }
    let mut wanted: Vec<Wanted> = names.iter().map(|name| Wanted::new(name, args.upstream)).collect();
    let tests: Vec<Name> =
        wanted.iter().map(|one| one.test.clone()).filter(|test| exists(&engine, test)).collect();
    // Few packages have a suite, so "all" means those that do.
    if args.upstream && args.packages.names.is_empty() && !tests.is_empty() {
        wanted.retain(|one| tests.contains(&one.test));
    }
    tests.iter().try_for_each(|test| names::require_readable(&engine.tree, test))?;
    workspace.try_fetch(&engine, &tests, args.engine_args.offline)?;
    let attempt = engine.attempt(&tests)?;
    let mut wrong = Vec::new();
    for one in &wanted {
        let outcome = outcome(&engine, one, &attempt);
        report(&one.package, &outcome, output);
        if !matches!(outcome, Outcome::Passed(_)) {
            wrong.push(one);
        }
    }
    for (name, error) in attempt.failed.iter().filter(|(name, _)| !name.is_test()) {
        output.note(&format!("{name} was not built: {error}"));
    }
    let Some(Wanted { package, test, file }) = wrong.first() else { return Ok(()) };
    let failure = Failure::failed(format!("{} of {} tests did not pass", wrong.len(), wanted.len()));
    Err(if exists(&engine, test) {
        failure.suggest(format!("log {test}   or   cairn shell {test}"))
    } else {
        failure.hint(format!("write packages/{package}/{file}: docs/guides/packaging.md has an example"))
    })
}

fn exists(engine: &Engine, test: &Name) -> bool {
    engine.tree.packages.contains_key(test) || engine.tree.broken.contains_key(test)
}

fn outcome(engine: &Engine, Wanted { test, file, .. }: &Wanted, attempt: &Attempt) -> Outcome {
    if let Some(built) = attempt.built.iter().find(|built| built.record.name == *test) {
        return Outcome::Passed(if built.cached { None } else { Some(built.seconds) });
    }
    match attempt.failed.iter().find(|(failed, _)| failed == test) {
        Some((_, error)) => Outcome::Failed(error.to_string()),
        None if exists(engine, test) => Outcome::NotRun,
        None => Outcome::Missing(file),
    }
}

fn report(name: &Name, outcome: &Outcome, output: Output) {
    if output.json {
        print_json(&json(name, outcome));
        return;
    }
    match outcome {
        Outcome::Passed(Some(seconds)) => println!("passed   {name}  {}", duration(*seconds)),
        Outcome::Passed(None) => println!("passed   {name}  before, on the same images"),
        Outcome::Failed(error) => {
            println!("FAILED   {name}");
            visible(error).lines().for_each(|line| println!("  {line}"));
        }
        Outcome::NotRun => println!("NOT RUN  {name}  something it needs is not built"),
        Outcome::Missing(file) => println!("NO TEST  {name}  expected packages/{name}/{file}"),
    }
}

fn json(name: &Name, outcome: &Outcome) -> Value {
    let (result, cached, milliseconds, message) = match outcome {
        Outcome::Passed(seconds) => ("passed", seconds.is_none(), *seconds, None),
        Outcome::Failed(error) => ("failed", false, None, Some(error.as_str())),
        Outcome::NotRun => ("not-run", false, None, None),
        Outcome::Missing(_) => ("missing", false, None, None),
    };
    let number = |seconds: f64| Value::Number((seconds * 1000.0).round() as i64);
    Value::object([
        ("event", Value::from("test")),
        ("package", name.as_str().into()),
        ("result", result.into()),
        ("cached", Value::Bool(cached)),
        ("ms", milliseconds.map_or(Value::Null, number)),
        ("message", message.map_or(Value::Null, Value::from)),
    ])
}
