//! `cairn`: connects the libraries to a command line, and nothing more.
#![forbid(unsafe_code)]
// The command line is the same without `whole`; some of its fields are then read by nobody.
#![cfg_attr(not(feature = "whole"), allow(dead_code))]

mod args;
mod commands;
#[cfg(not(feature = "whole"))]
mod lazy_compile;
mod output;

use args::Cli;
use cairn_core::failure::Failure;
use cairn_core::hint::Scope;
use cairn_workspace::Workspace;
use output::{CLOSED_PIPE, Output};
use std::io::Write;
use std::process::ExitCode;
use std::sync::Arc;

/// `cairn graph | head -1` is no failure: whoever reads has seen enough. A full disk is one.
/// `println!` can say either only by panicking.
fn end_where_nothing_can_be_printed() {
    let default = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let text = panic.payload().downcast_ref::<String>().map_or("", String::as_str);
        match text.strip_prefix("failed printing to ").and_then(|text| text.split_once(": ")) {
            Some((_, why)) if why.starts_with("Broken pipe") => std::process::exit(CLOSED_PIPE),
            Some((stream, why)) => {
                // Standard error may be on the same disk.
                let _ = writeln!(std::io::stderr(), "Error: cannot write to {stream}\nCaused by: {why}");
                std::process::exit(1)
            }
            None => default(panic),
        }
    }));
}

/// Wrong usage: for a person as clap words it, for a script as every other error.
fn refuse(error: &clap::Error) -> ExitCode {
    let json = std::env::args_os().any(|word| word == "--json");
    if !json || !error.use_stderr() {
        error.exit();
    }
    let text = error.to_string();
    let line = |line: &str| Some(line.trim().strip_prefix("tip: ")?.into());
    let mut failure = Failure::usage(text.lines().next().unwrap_or_default().trim_start_matches("error: "));
    failure.hints = text.lines().filter_map(line).collect();
    Output::new(true, true, clap::ColorChoice::Never).fail(&failure, &Scope::NATIVE)
}

fn main() -> ExitCode {
    cairn_sandbox::reset_sigchld();
    cairn_sandbox::drop_single_uid_root();
    end_where_nothing_can_be_printed();
    let cli = match Cli::read() {
        Ok(cli) => cli,
        Err(error) => return refuse(&error),
    };
    let output = Output::new(cli.global.json, cli.global.quiet, cli.global.color);
    let mut scope = Scope { platform: cli.global.platform, application: None };
    let ended =
        Workspace::open(cli.open_options(), cli.command.operands(), Arc::new(output)).and_then(|workspace| {
            scope = workspace.scope();
            commands::run(workspace, &cli.command, output)
        });
    #[cfg(not(feature = "whole"))]
    if ended.is_err() && cairn_workspace::small::needs_whole() {
        return output.fail(&lazy_compile::exec_whole(output), &scope);
    }
    match ended {
        Ok(code) => {
            // What has no line end is still in here, and the disk may be full.
            if let Err(error) = std::io::stdout().flush() {
                panic!("failed printing to stdout: {error}");
            }
            code
        }
        Err(failure) => output.fail(&failure, &scope),
    }
}
