//! `cairn build --dry-run`: what would be built, and what that takes.

use crate::args::EngineArgs;
use crate::output::{Output, count, duration, milliseconds, print_json, visible};
use cairn_build::Engine;
use cairn_build::emulator::TWINS;
use cairn_core::failure::Result;
use cairn_core::json::Value;
use cairn_core::tree::Name;
use cairn_workspace::estimate::Tasks;
use cairn_workspace::{BuildOptions, Workspace, missing_cross_inputs};

/// The packages of one tree that are to be built.
struct Part {
    tasks: Tasks,
    /// What they need of the machine, and whether it has that.
    needs: Option<String>,
    obstacle: Option<String>,
}

pub fn show(
    workspace: &Workspace,
    engine: &Engine,
    targets: &[Name],
    args: &EngineArgs,
    output: Output,
) -> Result<()> {
    let (mut own, mut parts) = (Vec::new(), Vec::new());
    for (image, package) in workspace.missing_pins(args.offline)? {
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
    for Part { needs, obstacle, .. } in &parts {
        needs.iter().for_each(|needs| output.note(&format!("That needs {needs}")));
        obstacle.iter().for_each(|obstacle| output.warn(obstacle));
    }
    Ok(())
}

/// Prints a line for each package that is not finished.
fn list(
    workspace: &Workspace,
    engine: &Engine,
    targets: &[Name],
    twins: bool,
    output: Output,
) -> Result<Part> {
    let (names, tasks) = workspace.unfinished(engine, targets, twins)?;
    for (name, _) in missing_cross_inputs(engine, &names) {
        output.note(&format!("First it needs the amd64 image of {name}"));
    }
    if twins && engine.is_emulating() && !names.is_empty() {
        output.note(&format!("It also uses the amd64 image of {TWINS}; the times leave out amd64 builds"));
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
    if names.is_empty() || workspace.application().is_some() {
        return Ok(Part { tasks, needs: None, obstacle: None });
    }
    let (needs, room) = (workspace.needs(engine, &names), workspace.room());
    let obstacle = needs.obstacle(room).map(|failure| failure.line());
    Ok(Part { tasks, needs: Some(needs.describe(room)), obstacle })
}

/// The parts are built one after the other.
fn total(parts: &[Part]) -> String {
    let tasks = || parts.iter().map(|part| &part.tasks);
    let (number, unknown): (usize, usize) =
        (tasks().map(Tasks::count).sum(), tasks().map(Tasks::unknown).sum());
    let (packages, time) = (count(number, "package"), duration(tasks().map(|all| all.left(|_| 0.0)).sum()));
    match (number, unknown) {
        (0, _) => "nothing to build: all of it is there".to_owned(),
        (_, 0) => format!("{packages} to build, about {time} in all"),
        _ if unknown == number => format!("{packages} to build, never timed"),
        _ => format!("{packages} to build, about {time} in all, not counting {unknown} never timed"),
    }
}
