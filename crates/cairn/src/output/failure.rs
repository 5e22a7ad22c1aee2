//! Printing a [`Failure`], and the exit status that goes with it.

use cairn_core::failure::{Failure, doing};

use super::print_json;
use cairn_core::hint::Scope;
use std::io;
use std::process::ExitCode;

/// What a shell reports of a program that SIGPIPE ended.
pub const CLOSED_PIPE: i32 = 128 + 13;

/// Prints to standard error, or as one JSON object to standard output.
pub fn report(failure: &Failure, scope: &Scope, json: bool, colours: bool) -> ExitCode {
    if json {
        print_json(&failure.json(scope));
    } else {
        eprint!("{}", failure.text(scope, colours));
    }
    ExitCode::from(failure.kind.status())
}

/// [`doing`] for what goes to standard output: where nobody reads any more, all is well.
pub fn printing<E: std::error::Error + 'static>(error: E) -> Failure {
    let mut next: Option<&(dyn std::error::Error + 'static)> = Some(&error);
    while let Some(error) = next {
        if error.downcast_ref::<io::Error>().is_some_and(|io| io.kind() == io::ErrorKind::BrokenPipe) {
            std::process::exit(CLOSED_PIPE);
        }
        next = error.source();
    }
    doing("write to standard output")(error)
}
