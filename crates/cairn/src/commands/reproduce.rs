//! `cairn reproduce`: everything again, where nothing that must not matter is the same.
//!
//! ```text
//! ELSEWHERE/cairn  tree/          copies: another path, and readable for another user
//!          /1/                    the store of the first witness: cairn itself
//!          /2/                    the store of the second: another engine
//! ```

use crate::args::{Reproduce, WitnessName};
use crate::output::{Output, events, print_json, visible};
use cairn_build::drivers::Foreign;
use cairn_build::reproduce::advice::advice;
use cairn_build::reproduce::second_site::SecondSite;
use cairn_build::reproduce::witnesses::{Witnesses, ask, first, record, require_engines, require_support};
use cairn_build::reproduce::{ReproduceError, Reproduced, Same, conditions, ledger, recorded};
use cairn_build::{Built, Engine};
use cairn_core::failure::{Failure, Kind, Result, doing};
use cairn_core::graph;
use cairn_core::hint::Hint;

use cairn_core::tree::Name;
use cairn_workspace::Workspace;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::IsTerminal;
use std::sync::Arc;

/// How many differences a terminal shows. A pipe gets them all.
const SHOWN: usize = 5;

/// Builds again and compares, image by image.
pub fn run(workspace: &Workspace, args: &Reproduce, output: Output) -> Result<()> {
    if !args.build_context.is_empty() && workspace.application().is_none() {
        return Err(Failure::usage("reproduce takes --build-context only for an application")
            .suggest("build --build-context NAME=OTHER PACKAGE"));
    }
    let mut engine = workspace.engine(&args.engine_args.options())?;
    let mut targets = workspace.lookup()?.targets(&args.packages.names)?;
    let root = workspace.root()?;
    let record_in = if args.record { Some(root) } else { None };
    let recorded =
        record_in.map(ledger::read).transpose().map_err(doing(format!("read {}", ledger::FILE)))?;
    let witnesses = Witnesses {
        named: named_engines(args).collect(),
        auto: !args.once && args.with.contains(&WitnessName::Auto),
        same: args.same.iter().map(|same| (*same).into()).collect(),
        all: args.all,
        quiet: output.quiet,
    };
    // `--once` takes no step from the store, so it has no use for those that it leaves.
    if !args.packages.names.is_empty() && !args.once {
        engine.named.extend(targets.iter().cloned());
    }
    workspace.warn_of_untracked_files();
    require_engines(&witnesses)?;
    conditions::require_variable(&witnesses.same)?;
    workspace.supplier(args.engine_args.offline).fetch(&engine, &targets)?;
    if args.once {
        let (equal, failure) = recorded::rebuild(&mut engine, &targets, &witnesses.same, record_in)?;
        for result in equal {
            show(&result, output);
            targets.retain(|name| *name != result.first.record.name);
        }
        failure.map_or(Ok(()), Err)?;
    }
    let (built, differs) = first(&mut engine, &targets)?;
    let targets = if args.all || !args.packages.names.is_empty() {
        targets
    } else {
        changed(&engine, &built, &targets, &witnesses, recorded.as_ref(), output)?
    };
    if targets.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
    if !args.all {
        provide_inputs(workspace, &engine, &targets, args, output)?;
    }
    require_support(&engine, &witnesses, &targets)?;
    // Not only what was built: a pulled image is known by all the definitions below it.
    let order = graph::order(&engine.tree, &targets).map_err(doing("order the packages"))?;
    let needed: Vec<Name> = order.into_iter().map(|node| node.name).collect();
    // The second build is offline, and the store may have a finished image without its sources.
    let rebuilt = if args.all { &needed } else { &targets };
    let packages: Vec<_> = rebuilt.iter().filter_map(|name| engine.tree.packages.get(name)).collect();
    workspace.supplier(args.engine_args.offline).download(&engine, &packages)?;
    let mut names: Vec<String> = Vec::new();
    // What is reproduced is known at once, so that an interrupted run costs only what was under way.
    for some in targets.chunks(if args.all { targets.len() } else { engine.options.jobs.max(1) }) {
        let mut site = SecondSite::new(&engine, args.place.as_deref(), &witnesses.same, &needed)?;
        if site.user.is_none() && !witnesses.same.contains(&Same::User) && some[0] == targets[0] {
            output.note(
                "Not varied: the user who builds. That needs root and, with a network, /dev/net/tun for all",
            );
        }
        let results = ask(&engine, &witnesses, &output, some, &site);
        let results = results.map_err(|error| {
            site.keep_logs();
            failed(&error, &site)
        })?;
        let different = results.iter().map(|(_, result)| result).filter(|result| !result.is_equal());
        names.extend(different.map(|result| result.first.record.name.to_string()));
        for (_, result) in &results {
            show(result, output);
            explain(workspace, &engine, result, output);
        }
        if args.record {
            record(root, &results, &names)?;
        }
    }
    names.dedup();
    if names.is_empty() {
        return differs.map_or(Ok(()), Err);
    }
    let next_step = match workspace.application() {
        Some(_) => {
            Hint::from("to find the cause, repeat this command with --same clock, or with another condition")
        }
        None => Hint::Command("reproduce --same clock NAME    # try each condition to find the cause".into()),
    };
    Err(Failure::new(Kind::Differs, format!("not reproducible: {}", names.join(", ")))
        .hint("the lines above show the file, the bytes and the likely cause")
        .hint(next_step))
}

/// Prepares to build the inputs that a pulled image came without, and says how to save that time.
fn provide_inputs(
    workspace: &Workspace,
    engine: &Engine,
    targets: &[Name],
    args: &Reproduce,
    output: Output,
) -> Result<()> {
    let inputs = cairn_build::reproduce::inputs(engine, targets);
    let finished = engine.finished_all(&inputs)?;
    let missing: Vec<&str> =
        inputs.iter().filter(|name| !finished.contains_key(name)).map(Name::as_str).collect();
    if missing.is_empty() {
        return Ok(());
    }
    let pull = workspace.scope().render(&Hint::Command(format!("pull --from URL {}", missing.join(" "))));
    output.note(&format!("The store lacks some inputs, which are built first. To save that time: {pull}"));
    workspace.supplier(args.engine_args.offline).fetch(engine, &inputs)
}

/// The targets that nobody has reproduced here as they are now, the quickest first.
fn changed(
    engine: &Engine,
    built: &[Arc<Built>],
    targets: &[Name],
    witnesses: &Witnesses,
    recorded: Option<&BTreeSet<ledger::Entry>>,
    output: Output,
) -> Result<Vec<Name>> {
    let mut changed = Vec::new();
    for built in built.iter().filter(|built| targets.contains(&built.record.name)) {
        let record = &built.record;
        match witnesses.earlier(engine, record, recorded)? {
            None => changed.push((record.milliseconds, record.name.clone())),
            Some(witnesses) => output.result(
                &format!("equal {} {} (earlier: {witnesses})", record.name, record.image),
                json!({"package": record.name, "equal": true, "first": record.image, "earlier": witnesses}),
            ),
        }
    }
    changed.sort();
    Ok(changed.into_iter().map(|(_, name)| name).collect())
}

fn named_engines(args: &Reproduce) -> impl Iterator<Item = Foreign> {
    args.with.iter().filter_map(|with| match with {
        WitnessName::None | WitnessName::Auto => None,
        WitnessName::Docker => Some(Foreign::Docker),
        WitnessName::Podman => Some(Foreign::Podman),
        WitnessName::Buildah => Some(Foreign::Buildah),
    })
}

fn show(result: &Reproduced, output: Output) {
    let (name, first) = (&result.first.record.name, result.first.record.image);
    if output.json {
        print_json(json!({
            "package": name,
            "witness": result.witness,
            "equal": result.is_equal(),
            "first": first,
            "second": result.second,
            "differences": events::differences(&result.differences),
        }));
    } else if result.is_equal() {
        println!("equal {name} {first} ({})", result.witness);
    } else {
        println!("DIFFERENT {name} ({})\n  first  {first}\n  second {}", result.witness, result.second);
        let most = if std::io::stdout().is_terminal() { SHOWN } else { usize::MAX };
        for difference in result.differences.iter().take(most) {
            println!("  {}", visible(difference.to_string()));
        }
        if let more @ 1.. = result.differences.len().saturating_sub(most) {
            println!("  and {more} more, which are listed if you redirect the output");
        }
    }
}

/// Says what a result means. This goes to standard error, because scripts read the result.
fn explain(workspace: &Workspace, engine: &Engine, result: &Reproduced, output: Output) {
    if output.json {
        return;
    }
    let first = &result.first.record;
    if result.is_equal() {
        if first.had_network() {
            output.warn(
                "both builds had a network. If a RUN line makes unpinned downloads, the image is equal only until \
                 they change; a lock file pins them",
            );
        }
        return;
    }
    // The engine has forgotten the digests that differ.
    match workspace.digests().ok().and_then(|digests| digests.get(&first.name)).map(|entry| entry.image) {
        Some(image) if image == first.image => eprintln!("The first image is the recorded one."),
        Some(image) if image == result.second => {
            let rebuild = workspace.scope().render(&Hint::Command(format!("build --rebuild {}", first.name)));
            eprintln!("The second image is the recorded one. To replace the first in your store: {rebuild}");
        }
        Some(_) => eprintln!("Neither image is the recorded one."),
        None => {}
    }
    advice(engine, result).iter().for_each(|line| eprintln!("{}", visible(line)));
}

fn failed(error: &ReproduceError, site: &SecondSite) -> Failure {
    if let ReproduceError::Build(error) = error {
        return Failure::from(error);
    }
    Failure::failed("the packages could not be built again")
        .because(error)
        .hint(format!("its logs are kept in {}", site.store(1).join("logs").display()))
        .hint(format!("it builds in {}; if that disk is too small, add --place DIR", site.place().display()))
}
