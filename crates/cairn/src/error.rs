//! Printing a [`Failure`], and the exit status that goes with it.

pub use cairn_core::failure::{Failure, Kind, Result, doing};

use crate::output::print_json;
use std::io;
use std::process::ExitCode;

/// Prints to standard error, or as one JSON object to standard output.
pub fn report(failure: &Failure, json: bool, colours: bool) -> ExitCode {
    if json {
        print_json(&failure.json());
    } else {
        eprint!("{}", failure.text(colours));
    }
    ExitCode::from(failure.kind.status())
}

/// [`doing`] for what goes to standard output: where nobody reads any more, all is well.
pub fn printing<E: std::error::Error + 'static>(error: E) -> Failure {
    let mut next: Option<&(dyn std::error::Error + 'static)> = Some(&error);
    while let Some(error) = next {
        if error.downcast_ref::<io::Error>().is_some_and(|io| io.kind() == io::ErrorKind::BrokenPipe) {
            std::process::exit(crate::CLOSED_PIPE);
        }
        next = error.source();
    }
    doing("write to standard output")(error)
}
