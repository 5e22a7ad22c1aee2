//! `cairn gc` and `cairn fsck`.

use crate::args::{Fsck, Gc, Global, How};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, count, print_json, size, visible};
use crate::project::{self, Project};
use crate::session;
use cairn_build::engine::roots_except;
use cairn_build::progress::Silent;
use cairn_build::{Engine, Options};
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::store::{Examined, Kept, Store};
use cairn_core::tree::{Name, StatCache};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Compares everything in the store with its hash.
pub fn fsck(global: &Global, args: &Fsck, output: Output) -> Result<()> {
    let store = project::store(global)?;
    let Examined { things, problems } = store.examine().map_err(doing("read the store"))?;
    for problem in &problems {
        if output.json {
            let path = problem.path.to_string_lossy().into_owned();
            let what = Value::from(problem.what.as_str());
            print_json(&Value::object([("path", Value::from(path)), ("problem", what)]));
        } else {
            println!("{}", visible(problem.to_string()));
        }
        if args.delete {
            store.discard(problem).map_err(doing(format!("delete {}", problem.path.display())))?;
        }
    }
    let damaged = count(problems.len(), "damaged file");
    if problems.is_empty() {
        let checked = if things == 1 { "file matches its hash" } else { "files match their hashes" };
        output.note(&format!("Store is intact: {things} {checked}"));
    } else if args.delete {
        output.note(&format!("Deleted {damaged}"));
    } else {
        return Err(Failure::failed(format!("{damaged} in {}", store.home().display()))
            .hint("cairn fsck --delete    # what is needed is fetched or built again"));
    }
    Ok(())
}

/// For how long the work of a tree is kept that cannot be read just now.
const ABSENT_DAYS: u32 = 30;

/// Removes what no package tree that uses the store needs as it is now.
pub fn gc(global: &Global, args: &Gc, output: Output) -> Result<()> {
    let own = Project::find(global)?;
    // With the tests: what they gave is kept, too.
    let mut engine =
        session::engine_on(global, &How::default(), false, output, |tree| Ok(tree.with_tests()))?;
    engine.progress = Arc::new(Silent);
    let store = engine.store.clone();
    let waiting = || output.note("Waiting until no other cairn uses the store");
    store.exclude(waiting).map_err(doing("have the store alone"))?;
    let memory = store.home().join("stat");
    let mut kept = Kept::default();
    output.note("Looking for what the package trees need");
    let mut all_known = keep(&engine, &mut kept, output)?;
    drop(engine);
    let mut trees = BTreeSet::from([own.root.clone()]);
    for root in store.users().into_iter().chain(StatCache::trees(&memory)) {
        if !trees.insert(root.clone()) {
            continue;
        }
        let shown = visible(root.display().to_string());
        if root.join("packages").is_dir() {
            match other(&root, &store).and_then(|engine| keep(&engine, &mut kept, output)) {
                Ok(readable) => {
                    all_known &= readable;
                    continue;
                }
                Err(failure) => {
                    output.note(&format!("{shown} cannot be read: {}", failure.what));
                    keep_unreadable(&store, &[], &mut kept)?;
                }
            }
        } else if args.forget_missing || root.parent().is_some_and(Path::exists) {
            trees.remove(&root);
            if !args.dry_run {
                store.unregister(&root);
            }
            continue;
        } else {
            output
                .note(&format!("{shown} is not there: is its disk mounted? (If deleted: --forget-missing)"));
        }
        all_known = false;
    }
    let mut days = args.keep_days;
    if !all_known {
        output.note(&format!("So everything that was used in the last {ABSENT_DAYS} days is kept"));
        days = days.max(Some(ABSENT_DAYS));
    }
    let day = Duration::from_secs(24 * 60 * 60);
    kept.since = days.map(|days| SystemTime::now().checked_sub(day * days).unwrap_or(UNIX_EPOCH));
    if !args.dry_run {
        // It only saves time.
        let _ = StatCache::keep_only(&memory, &trees);
    }
    let store = Arc::into_inner(store).expect("only the engines had it besides");
    let freed =
        store.collect_reporting(&kept, args.dry_run, &output).map_err(doing("remove what is not needed"))?;
    if output.json {
        let number = |n: u64| Value::Number(i64::try_from(n).unwrap_or(i64::MAX));
        let (removed, bytes) = (number(freed.items), number(freed.bytes));
        print_json(&Value::object([
            ("removed", removed),
            ("bytes", bytes),
            ("dryRun", Value::Bool(args.dry_run)),
        ]));
    }
    let (items, bytes) = (count(freed.items as usize, "item"), size(freed.bytes));
    output.note(&match args.dry_run {
        true => format!("Would remove {items} and free {bytes}"),
        false => format!("{items} removed, {bytes} freed"),
    });
    Ok(())
}

/// An engine that knows what another tree needs.
fn other(root: &Path, store: &Arc<Store>) -> Result<Engine> {
    let project = Project { root: root.to_owned() };
    let tree = session::tree(&project, store)?.with_tests();
    let mut engine = Engine::new(store.clone(), Arc::new(tree), Options::default());
    engine.load_digests(&project.digests()).map_err(|error| session::failure(&error))?;
    Ok(engine)
}

/// Adds what the tree of `engine` needs; gives whether all of its definitions could be read.
fn keep(engine: &Engine, kept: &mut Kept, output: Output) -> Result<bool> {
    kept.roots.extend(engine.roots().map_err(|error| session::failure(&error))?);
    let names = engine.tree.packages.keys().chain(engine.tree.broken.keys());
    kept.logs.extend(names.map(Name::flat));
    let readable = graph::sound(&engine.tree);
    let stuck =
        engine.tree.packages.keys().filter(|name| !name.is_test() && readable.binary_search(name).is_err());
    let stuck = stuck.map(|name| format!("{name} needs a package that is missing or cannot be read"));
    let mut problems: Vec<String> = engine.tree.problems().map(ToString::to_string).collect();
    problems.extend(stuck.take(3));
    for problem in &problems {
        output.note(&format!(
            "Keeping the work of an unreadable definition: {}",
            problem.lines().next().unwrap_or_default()
        ));
    }
    if !problems.is_empty() {
        keep_unreadable(&engine.store, &readable, kept)?;
    }
    Ok(problems.is_empty())
}

/// Adds all sources, and every image of a package that is not among `readable`, however old.
fn keep_unreadable(store: &Store, readable: &[Name], kept: &mut Kept) -> Result<()> {
    kept.roots.extend(roots_except(store, readable).map_err(|error| session::failure(&error))?);
    kept.all_sources = true;
    Ok(())
}
