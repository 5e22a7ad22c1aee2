//! `cairn gc` and `cairn fsck`.

use crate::args::{Fsck, Gc};
use crate::output::{Output, count, print_json, size, visible};
use cairn_build::gc::Retention;
use cairn_core::failure::{Failure, Result, doing};

use cairn_core::store::Examined;
use cairn_workspace::Workspace;
use serde_json::json;

/// Compares everything in the store with its hash.
pub fn fsck(workspace: &Workspace, args: &Fsck, output: Output) -> Result<()> {
    let store = workspace.store()?;
    let Examined { things, problems } = store.examine().map_err(doing("read the store"))?;
    for problem in &problems {
        output.result(
            &visible(problem.to_string()),
            json!({"path": problem.path.to_string_lossy(), "problem": problem.what}),
        );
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
pub fn gc(workspace: Workspace, args: &Gc, output: Output) -> Result<()> {
    let policy =
        Retention { dry_run: args.dry_run, keep_days: args.keep_days, forget_missing: args.forget_missing };
    let freed = workspace.collect_garbage(&policy)?;
    if output.json {
        print_json(json!({"removed": freed.items, "bytes": freed.bytes, "dryRun": args.dry_run}));
    }
    let (items, bytes) = (count(freed.items as usize, "item"), size(freed.bytes));
    output.note(&match args.dry_run {
        true => format!("Would remove {items} and free {bytes}"),
        false => format!("{items} removed, {bytes} freed"),
    });
    Ok(())
}
