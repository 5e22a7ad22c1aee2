//! `cairn`: connects the libraries to a command line, and nothing more.
#![forbid(unsafe_code)]
// The command line is the same without `whole`; some of its fields are then read by nobody.
#![cfg_attr(not(feature = "whole"), allow(dead_code))]

#[cfg(feature = "whole")]
mod application;
mod args;
#[cfg(feature = "whole")]
mod client;
mod commands;
mod error;
#[cfg(not(feature = "whole"))]
mod lazy_compile;
mod names;
mod output;
mod project;
mod remote;
mod selection;
mod session;
mod sources;

use args::Cli;
use cairn_core::hint::Scope;
use error::Failure;
#[cfg(not(feature = "whole"))]
use lazy_compile::application;
use output::Output;
use std::io::Write;
use std::process::ExitCode;

/// What a shell reports of a program that SIGPIPE ended.
const CLOSED_PIPE: i32 = 128 + 13;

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
    error::report(&failure, &Scope::NATIVE, true, false)
}

fn main() -> ExitCode {
    cairn_sandbox::heed_children();
    cairn_sandbox::leave_lone_root();
    end_where_nothing_can_be_printed();
    let mut cli = match Cli::read() {
        Ok(cli) => cli,
        Err(error) => return refuse(&error),
    };
    let output = Output::new(&cli.global);
    let ended = selection::resolve(&mut cli).and_then(|()| commands::run(&cli, output));
    #[cfg(not(feature = "whole"))]
    if ended.is_err() && lazy_compile::is_needed() {
        return error::report(&lazy_compile::go_on(output), &Scope::NATIVE, output.json, output.colours);
    }
    match ended {
        Ok(code) => {
            // What has no line end is still in here, and the disk may be full.
            if let Err(error) = std::io::stdout().flush() {
                panic!("failed printing to stdout: {error}");
            }
            code
        }
        Err(failure) => error::report(&failure, &error::scope(&cli.global), output.json, output.colours),
    }
}
