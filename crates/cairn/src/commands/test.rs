//! `cairn test`: whether finished images do what they are for.
//!
//! A test is the Containerfile `packages/GROUP/NAME/test`; its steps must succeed. To
//! the engine it is a package `tests/GROUP-NAME` that nothing is built on, so it has the
//! sandbox, logs and step cache of a build: an unchanged test of an unchanged image is
//! not run again. `--upstream` does the same with `upstream-test`.

use crate::args::Test;
use crate::output::{Output, duration, milliseconds, visible};
use cairn_build::{Attempt, Engine};
use cairn_core::failure::{Failure, Result};

use cairn_core::tree::{Name, TEST, UPSTREAM_TEST};
use cairn_workspace::{Workspace, names};
use serde_json::json;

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
    workspace.supplier(args.engine_args.offline).try_fetch(&engine, &tests)?;
    let attempt = engine.attempt(&tests)?;
    let wrong = Vec::from_iter(wanted.iter().filter(|one| !report(&engine, one, &attempt, output)));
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

/// Prints how a test ended, and returns whether it passed.
fn report(
    engine: &Engine,
    Wanted { package, test, file }: &Wanted,
    attempt: &Attempt,
    output: Output,
) -> bool {
    let passed = attempt.built.iter().find(|built| built.record.name == *test);
    let error = attempt.failed.iter().find(|(failed, _)| failed == test).map(|(_, error)| error.to_string());
    let (result, text) = match (passed, &error) {
        (Some(built), _) if built.cached => {
            ("passed", format!("passed   {package}  before, on the same images"))
        }
        (Some(built), _) => ("passed", format!("passed   {package}  {}", duration(built.seconds))),
        (_, Some(error)) => {
            ("failed", format!("FAILED   {package}\n  {}", error.trim_end().replace('\n', "\n  ")))
        }
        _ if exists(engine, test) => {
            ("not-run", format!("NOT RUN  {package}  something it needs is not built"))
        }
        _ => ("missing", format!("NO TEST  {package}  expected packages/{package}/{file}")),
    };
    let event = json!({
        "event": "test",
        "package": package,
        "result": result,
        "cached": passed.is_some_and(|built| built.cached),
        "ms": passed.filter(|built| !built.cached).map(|built| milliseconds(built.seconds)),
        "message": error,
    });
    output.result(&visible(text), event);
    passed.is_some()
}
