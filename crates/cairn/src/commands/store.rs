//! `cairn gc` and `cairn fsck`.

use crate::args::{Fsck, Gc, Global, How};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, count, print_json, size, visible};
use crate::project::{self, Project};
use crate::session;
use cairn_build::gc::{Policy, collect};
use cairn_core::json::Value;
use cairn_core::store::Examined;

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
            .suggest("fsck --delete    # what is needed is fetched or built again"));
    }
    Ok(())
}

/// Removes what no package tree that uses the store needs as it is now.
pub fn gc(global: &Global, args: &Gc, output: Output) -> Result<()> {
    let own = Project::find(global)?;
    // With the tests: what they gave is kept, too.
    let engine = session::engine_on(global, &How::default(), false, output, |tree| Ok(tree.with_tests()))?;
    let policy =
        Policy { dry_run: args.dry_run, keep_days: args.keep_days, forget_missing: args.forget_missing };
    let freed = collect(engine, &own.root, &policy, &output)?;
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
