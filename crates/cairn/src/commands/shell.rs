//! `cairn shell NAME[:STAGE]`: look around where a RUN line runs.

use crate::args::{Global, How, Shell};
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use crate::project::Project;
use crate::session;
use cairn_build::Streams;
use cairn_sandbox::Status;
use std::fs::File;
use std::io::{self, IsTerminal};
use std::os::fd::AsFd;
use std::process::ExitCode;

pub fn run(global: &Global, args: &Shell, output: Output) -> Result<ExitCode> {
    let streams = streams(args)?;
    let how = How { offline: false, ..How::default() };
    let mut engine = session::engine_on(global, &how, false, output, |tree| Ok(tree.with_tests()))?;
    let view = session::watch(&mut engine, &Project::find(global)?, output);
    let (name, stage) = session::find_stage(&engine.tree, &args.stage)?;
    session::provide_images(global, &engine, std::slice::from_ref(&name), false, output)?;
    let shell = engine.shell(&name, stage)?;
    // From here on the terminal is the shell's.
    view.end();
    if let Some(error) = &shell.failed {
        output.note(&format!(
            "{error}\nYou see the files as they were before the failed step. Changes are discarded on exit."
        ));
    }
    let end = shell.open(&args.command, streams)?;
    Ok(match end.status {
        Status::Exit(code) => ExitCode::from(u8::try_from(code).unwrap_or(1)),
        _ => ExitCode::FAILURE,
    })
}

/// The terminal, if a person sits at it; otherwise a program may still write to a pipe.
fn streams(args: &Shell) -> Result<Streams> {
    if io::stdin().is_terminal() && io::stdout().is_terminal() {
        let terminal = File::options().read(true).write(true).open("/dev/tty");
        return Ok(Streams::Terminal(terminal.map_err(doing("use the terminal"))?));
    }
    if args.command.is_empty() {
        return Err(Failure::usage("cairn shell needs a terminal")
            .suggest(format!("shell {} -- PROGRAM    # runs one command", args.stage)));
    }
    let output = io::stdout().as_fd().try_clone_to_owned().map_err(doing("use standard output"))?;
    Ok(Streams::Output(output.into()))
}
