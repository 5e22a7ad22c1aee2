//! `cairn build --dry-run`: what would be built, and what that takes.

use crate::args::EngineArgs;
use crate::output::{Output, count, duration, milliseconds, visible};
use cairn_build::Engine;
use cairn_build::emulator::TWINS;
use cairn_core::failure::Result;

use cairn_core::tree::Name;
use cairn_workspace::estimate::Tasks;
use cairn_workspace::space::{Needs, Room};
use cairn_workspace::{BuildOptions, Workspace, missing_cross_inputs};
use serde_json::json;

pub fn show(
    workspace: &Workspace,
    engine: &Engine,
    targets: &[Name],
    args: &EngineArgs,
    output: Output,
) -> Result<()> {
    let (mut own, mut parts) = (Vec::new(), Vec::new());
    for (image, package) in workspace.supplier(args.offline).missing_pins()? {
        match package {
            Some(package) => own.push(package),
            None => output.note(&format!("First it must fetch {}", visible(image))),
        }
    }
    if !own.is_empty() {
        let tree = workspace.package_tree(workspace.platform());
        let engine =
            tree.engine(&BuildOptions { jobs: Some(engine.options.jobs), ..BuildOptions::OFFLINE })?;
        parts.push(list(&tree, &engine, &own, args.twins, output)?);
    }
    parts.push(list(workspace, engine, targets, args.twins, output)?);
    output.note(&total(&parts));
    Ok(())
}

/// Prints a line for each package of one tree that is not finished, and what they need of the machine.
fn list(
    workspace: &Workspace,
    engine: &Engine,
    targets: &[Name],
    twins: bool,
    output: Output,
) -> Result<Tasks> {
    let (names, tasks) = workspace.unfinished(engine, targets, twins)?;
    for (name, _) in missing_cross_inputs(engine, &names) {
        output.note(&format!("First it needs the amd64 image of {name}"));
    }
    if twins && engine.is_emulating() && !names.is_empty() {
        output.note(&format!("It also uses the amd64 image of {TWINS}; the times leave out amd64 builds"));
    }
    for name in &names {
        let seconds = tasks.seconds(name);
        let text = seconds.map_or(name.to_string(), |seconds| format!("{name}  about {}", duration(seconds)));
        output.result(
            &text,
            json!({"event": "would-build", "package": name, "about_ms": seconds.map(milliseconds)}),
        );
    }
    if !names.is_empty() && workspace.application().is_none() {
        let (needs, room) = (Needs::of_build(workspace, engine, &names), Room::of(&engine.store));
        output.note(&format!("That needs {}", needs.describe(room)));
        needs.obstacle(room).inspect(|obstacle| output.warn(&obstacle.line()));
    }
    Ok(tasks)
}

/// The parts are built one after the other.
fn total(parts: &[Tasks]) -> String {
    let (number, unknown): (usize, usize) =
        (parts.iter().map(Tasks::count).sum(), parts.iter().map(Tasks::unknown).sum());
    let (packages, time) =
        (count(number, "package"), duration(parts.iter().map(|all| all.left(|_| 0.0)).sum()));
    match (number, unknown) {
        (0, _) => "nothing to build: all of it is there".to_owned(),
        (_, 0) => format!("{packages} to build, about {time} in all"),
        _ if unknown == number => format!("{packages} to build, never timed"),
        _ => format!("{packages} to build, about {time} in all, not counting {unknown} never timed"),
    }
}
