//! `cairn shell NAME[:STAGE]`: look around where a RUN line runs.

use crate::args::Shell;
use crate::output::{Output, give_up_terminal};
use cairn_build::Streams;
use cairn_core::failure::{Failure, Result, doing};
use cairn_sandbox::Status;
use cairn_workspace::{BuildOptions, Workspace};
use std::fs::File;
use std::io::{self, IsTerminal};
use std::os::fd::AsFd;
use std::process::ExitCode;

pub fn run(workspace: &Workspace, args: &Shell, output: Output) -> Result<ExitCode> {
    let streams = streams(workspace, args)?;
    let engine = workspace.engine(&BuildOptions::ONLINE)?;
    let (name, stage) = workspace.lookup()?.find_stage(&args.stage)?;
    workspace.supplier(false).provide_images(&engine, std::slice::from_ref(&name))?;
    let shell = engine.shell(&name, stage.as_deref())?;
    give_up_terminal();
    if let Some(error) = &shell.failed {
        output.note(&format!(
            "{error}\nYou see the files as they were before the failed step. Changes are discarded on exit."
        ));
    }
    let end = shell.open(&args.command, streams)?;
    Ok(match end {
        Status::Exit(code) => ExitCode::from(u8::try_from(code).unwrap_or(1)),
        _ => ExitCode::FAILURE,
    })
}

/// The terminal, if a person sits at it; otherwise a program may still write to a pipe.
fn streams(workspace: &Workspace, args: &Shell) -> Result<Streams> {
    if io::stdin().is_terminal() && io::stdout().is_terminal() {
        let terminal = File::options().read(true).write(true).open("/dev/tty");
        return Ok(Streams::Terminal(terminal.map_err(doing("use the terminal"))?));
    }
    if args.command.is_empty() {
        let options = workspace.scope().application.map(|chosen| chosen.options).unwrap_or_default();
        return Err(Failure::usage("cairn shell needs a terminal")
            .suggest(format!("shell {options}{} -- PROGRAM    # runs one command", args.stage)));
    }
    let output = io::stdout().as_fd().try_clone_to_owned().map_err(doing("use standard output"))?;
    Ok(Streams::Output(output.into()))
}
