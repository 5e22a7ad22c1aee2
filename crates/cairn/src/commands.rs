//! The commands. Each takes the workspace and its arguments, calls the libraries, and prints. None imports another.

mod build;
mod diff;
mod doctor;
mod export;
mod fetch;
mod graph;
#[cfg(feature = "whole")]
mod help;
#[cfg(feature = "whole")]
mod key;
#[cfg(feature = "whole")]
mod lint;
mod list;
mod log;
#[cfg(feature = "whole")]
mod new;
#[cfg(feature = "whole")]
mod pin;
#[cfg(feature = "whole")]
mod policy;
#[cfg(feature = "whole")]
mod publish;
#[cfg(feature = "whole")]
mod pull;
#[cfg(feature = "whole")]
mod push;
mod reproduce;
#[cfg(feature = "whole")]
mod review;
mod seeds;
mod shell;
mod show;
#[cfg(feature = "whole")]
mod sign;
#[cfg(feature = "whole")]
mod status;
mod store;
mod test;
#[cfg(feature = "whole")]
mod update;
#[cfg(feature = "whole")]
mod verify;

use crate::args::{Command, ExtendedCommand};
use crate::output::Output;
use cairn_build::remote::worker::{self, Job};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::Name;
use cairn_workspace::{BuildOptions, Workspace};
use std::process::ExitCode;

/// Runs a command, and closes the workspace.
pub fn run(opened: Workspace, command: &Command, output: Output) -> Result<ExitCode> {
    let workspace = &opened;
    match command {
        Command::Build(args) => build::run(workspace, args, output)?,
        Command::Reproduce(args) => reproduce::run(workspace, args, output)?,
        Command::Test(args) => test::run(workspace, args, output)?,
        Command::Fetch(args) => fetch::run(workspace, args, output)?,
        Command::Export(args) => export::run(workspace, args, output)?,
        Command::List(args) => list::run(workspace, args, output)?,
        Command::Show(args) => show::run(workspace, args, output)?,
        Command::Graph(args) => graph::graph(workspace, args, output)?,
        Command::Why(args) => graph::why(workspace, args, output)?,
        Command::Log(args) => log::run(workspace, args, output)?,
        Command::Diff(args) => diff::run(workspace, args, output)?,
        Command::Shell(args) => return shell::run(workspace, args, output),
        Command::Seeds(args) => seeds::run(workspace, args, output)?,
        Command::Gc(args) => store::gc(opened, args, output)?,
        Command::Fsck(args) => store::fsck(workspace, args, output)?,
        Command::Doctor => doctor::run(workspace, output)?,
        Command::Worker(args) => {
            worker::run(&Job { name: &args.name, cpus: args.cpus, definition: &args.definition })?
        }
        Command::Extended(command) => run_extended(workspace, command, output)?,
    }
    Ok(ExitCode::SUCCESS)
}

/// The image of a package's or an application's last build here.
fn last_build(workspace: &Workspace, name: &Name) -> Result<Digest> {
    let mut engine = workspace.engine(&BuildOptions::OFFLINE)?;
    engine.targets.insert(name.clone());
    if workspace.application().is_some() && engine.finished(name).is_ok_and(|built| built.is_none()) {
        // Builds with and without --allow-network are kept apart, and either will do here.
        engine.options.network ^= true;
    }
    engine.finished(name)?.map(|built| built.record.image).ok_or_else(|| {
        Failure::failed(format!("{name} has not been built on this machine from its current definition"))
            .suggest(format!("build {name}"))
    })
}

#[cfg(feature = "whole")]
fn run_extended(workspace: &Workspace, command: &ExtendedCommand, output: Output) -> Result<()> {
    workspace.require_root(&cairn_workspace::trust::SiteOptions {
        from: Vec::new(),
        root: command.clone_root(),
    })?;
    match command {
        ExtendedCommand::Status(args) => status::run(workspace, args, output),
        ExtendedCommand::Withdraw(args) => sign::withdraw(workspace, args, output),
        ExtendedCommand::Verify(args) => verify::run(workspace, args, output),
        ExtendedCommand::Review(args) => review::run(workspace, args, output),
        ExtendedCommand::Sign(args) => sign::run(workspace, args, output),
        ExtendedCommand::Key(command) => key::run(workspace, command, output),
        ExtendedCommand::Policy(command) => policy::run(workspace, command, output),
        ExtendedCommand::Pull(args) => pull::run(workspace, args, output),
        ExtendedCommand::Publish(args) => publish::run(workspace, args, output),
        ExtendedCommand::Push(args) => push::run(workspace, args, output),
        ExtendedCommand::Pin(args) => pin::run(workspace, args, output),
        ExtendedCommand::Compose(args) => pin::compose(workspace, args, output),
        ExtendedCommand::Lint(args) => lint::run(workspace, args, output),
        ExtendedCommand::New(args) => new::run(workspace, args, output),
        ExtendedCommand::Update(args) => update::run(workspace, args, output),
        ExtendedCommand::Completions { shell } => {
            help::completions(*shell);
            Ok(())
        }
        ExtendedCommand::Man { dir } => help::man(dir),
    }
}

#[cfg(not(feature = "whole"))]
fn run_extended(_: &Workspace, _: &ExtendedCommand, _: Output) -> Result<()> {
    cairn_workspace::small::unavailable()
}
