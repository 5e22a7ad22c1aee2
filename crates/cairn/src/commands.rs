//! One file a command. Each takes its arguments and gives an exit status or a failure.

#[cfg(feature = "whole")]
mod application;
mod build;
mod diff;
mod doctor;
mod export;
mod fetch;
mod graph;
#[cfg(feature = "whole")]
mod help;
#[cfg(feature = "whole")]
mod lint;
mod list;
mod log;
#[cfg(feature = "whole")]
mod new;
#[cfg(feature = "whole")]
mod pin;
#[cfg(feature = "whole")]
mod publish;
#[cfg(feature = "whole")]
mod push;
mod reproduce;
#[cfg(feature = "whole")]
mod review;
mod seeds;
mod shell;
mod stage;
#[cfg(feature = "whole")]
mod status;
mod store;
mod test;
#[cfg(feature = "whole")]
mod trust;
#[cfg(feature = "whole")]
mod update;

use crate::args::{Cli, Command, Global, More};
use crate::error::Result;
use crate::output::Output;
use std::process::ExitCode;
#[cfg(feature = "whole")]
use trust::finished;
#[cfg(not(feature = "whole"))]
use {
    crate::args::Finished,
    cairn_build::{Engine, record::BuildRecord},
    cairn_core::tree::Name,
    std::collections::BTreeMap,
};

/// Runs what the command line says.
pub fn run(cli: &Cli, output: Output) -> Result<ExitCode> {
    let global = &cli.global;
    match &cli.command {
        #[cfg(feature = "whole")]
        Command::Build(args) if global.application.is_some() => application::build(global, args, output)?,
        Command::Build(args) => build::build(global, args, output)?,
        Command::Reproduce(args) => reproduce::run(global, args, output)?,
        Command::Test(args) => test::run(global, args, output)?,
        Command::Fetch(args) => fetch::run(global, args, output)?,
        Command::Export(args) => export::run(global, args, output)?,
        Command::List(args) => list::list(global, args, output)?,
        Command::Show(args) => list::show(global, args, output)?,
        Command::Graph(args) => graph::graph(global, args, output)?,
        Command::Why(args) => graph::why(global, args, output)?,
        Command::Log(args) => log::run(global, args, output)?,
        Command::Diff(args) => diff::run(global, args, output)?,
        Command::Shell(args) => return shell::run(global, args, output),
        Command::Seeds(args) => seeds::run(global, args, output)?,
        Command::Gc(args) => store::gc(global, args, output)?,
        Command::Fsck(args) => store::fsck(global, args, output)?,
        Command::Doctor => doctor::run(global, output)?,
        Command::Worker(args) => crate::remote::worker::run(args)?,
        Command::More(command) => more(global, command, output)?,
    }
    Ok(ExitCode::SUCCESS)
}

#[cfg(feature = "whole")]
fn more(global: &Global, command: &More, output: Output) -> Result<()> {
    match command {
        More::Status(args) => status::run(global, args, output),
        More::Withdraw(args) => trust::withdraw(global, args, output),
        More::Verify(args) => trust::verify(global, args, output),
        More::Review(args) => review::run(global, args, output),
        More::Sign(args) => trust::sign(global, args, output),
        More::Key(command) => trust::key(global, command, output),
        More::Policy(command) => trust::policy(global, command, output),
        More::Pull(args) => trust::pull(global, args, output),
        More::Publish(args) => publish::run(global, args, output),
        More::Push(args) => push::run(global, args, output),
        More::Pin(args) => pin::run(global, args, output),
        More::Compose(args) => pin::compose(global, args, output),
        More::Lint(args) => lint::run(global, args, output),
        More::New(args) => new::run(global, args, output),
        More::Update(args) => update::run(global, args, output),
        More::Completions { shell } => {
            help::completions(*shell);
            Ok(())
        }
        More::Man { dir } => help::man(dir),
    }
}

#[cfg(not(feature = "whole"))]
fn more(_: &Global, _: &More, output: Output) -> Result<()> {
    Err(crate::lazy_compile::go_on(output))
}

/// The same as `trust::finished` where there are no layouts to take images from.
#[cfg(not(feature = "whole"))]
fn finished(
    _: &Global,
    _: &Engine,
    args: &Finished,
    _: &[Name],
    output: Output,
) -> Result<BTreeMap<Name, BuildRecord>> {
    if args.from_layout.is_empty() { Ok(BTreeMap::new()) } else { Err(crate::lazy_compile::go_on(output)) }
}
