//! How a build shows itself: a live view on a terminal, plain lines elsewhere, JSON for scripts.
//!
//! Progress goes to standard error, results to standard output, so that
//! `cairn build core/zlib | cut -d' ' -f1` gives the digest and nothing else. With
//! `--json` every event is one object a line on standard output.

pub mod events;
pub mod image_file;
mod live;
mod meter;
mod plain;
#[cfg(feature = "whole")]
pub mod prompt;
pub mod stage;
#[cfg(feature = "whole")]
pub mod summary;

pub use cairn_core::text::{count, redact, size, visible, visible_line};
pub use meter::Meter;

use cairn_build::progress::{Progress, Silent};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::hint::Scope;
use cairn_core::json::Value;
use cairn_core::tree::Tree;
use cairn_workspace::estimate::Estimator;
use clap::ColorChoice;
use indicatif::{MultiProgress, ProgressDrawTarget};
use std::error::Error;
use std::io::{self, IsTerminal};
use std::process::ExitCode;
use std::sync::{Arc, LazyLock};

/// What a shell reports of a program that SIGPIPE ended.
pub const CLOSED_PIPE: i32 = 128 + 13;

/// The lines that move at the bottom of a terminal. They are cleared while anything else is printed.
static MOVING: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// The ways to show things, decided once from the options and the terminal.
#[derive(Clone, Copy, Default)]
pub struct Output {
    pub json: bool,
    /// No progress and no notes, which is also so with `--json`.
    pub quiet: bool,
    /// For standard error.
    colours: bool,
}

impl Output {
    pub fn new(json: bool, quiet: bool, color: ColorChoice) -> Output {
        let colours = match color {
            ColorChoice::Auto => !MOVING.is_hidden() && std::env::var_os("NO_COLOR").is_none(),
            chosen => chosen == ColorChoice::Always,
        };
        console::set_colors_enabled(colours);
        Output { json, quiet: quiet || json, colours }
    }

    /// Prints one result: as `text`, or as `json` with `--json`.
    pub fn result(&self, text: &str, json: serde_json::Value) {
        if self.json { print_json(json) } else { MOVING.suspend(|| println!("{text}")) }
    }

    /// Prints why a command failed, and gives its exit status.
    pub fn fail(&self, failure: &Failure, scope: &Scope) -> ExitCode {
        if self.json {
            print_value(&failure.json(scope));
        } else {
            eprint!("{}", failure.text(scope, self.colours));
        }
        ExitCode::from(failure.kind.status())
    }

    /// Names what is wrong in the tree, for whoever asked about all of it.
    pub fn left_out(&self, tree: &Tree) {
        for problem in tree.problems() {
            self.note(&format!("left out: {}", problem.to_string().lines().next().unwrap_or_default()));
        }
    }

    /// Fails unless an image can be written to standard output. `example` is a command that pipes one.
    pub fn require_pipe(&self, example: &str) -> Result<()> {
        let problem = if self.json {
            "standard output is already used for the image"
        } else if io::stdout().is_terminal() {
            "an image cannot be written to a terminal"
        } else {
            return Ok(());
        };
        Err(Failure::usage(problem).suggest(example))
    }

    /// A remark that is no result: standard error, unless quiet or JSON.
    pub fn note(&self, text: &str) {
        if !self.quiet && !text.is_empty() {
            print_error(text);
        }
    }

    /// What the user must not miss: standard error, even if quiet or JSON.
    pub fn warn(&self, text: &str) {
        print_error(&format!("Warning: {text}"));
    }
}

fn print_error(text: &str) {
    MOVING.suspend(|| eprintln!("{}", visible(redact(text))));
}

/// Draws no progress from now on: somebody else writes to the terminal.
pub fn give_up_terminal() {
    // A terminal that has gone away needs no cleaning.
    let _ = MOVING.clear();
    MOVING.set_draw_target(ProgressDrawTarget::hidden());
}

pub fn print_json(json: serde_json::Value) {
    print_value(&Value::of(&json));
}

/// The same for a document that a library has made.
pub fn print_value(value: &Value) {
    println!("{}", redact(&value.visible()));
}

/// [`doing`] for what goes to standard output: where nobody reads any more, all is well.
pub fn printing<E: Error + 'static>(error: E) -> Failure {
    let causes = std::iter::successors(Some(&error as &dyn Error), |&error| error.source());
    if causes
        .filter_map(|cause| cause.downcast_ref())
        .map(io::Error::kind)
        .any(|kind| kind == io::ErrorKind::BrokenPipe)
    {
        std::process::exit(CLOSED_PIPE);
    }
    doing("write to standard output")(error)
}

/// Names, with `between` between them.
pub fn join(names: impl IntoIterator<Item: ToString>, between: &str) -> String {
    Vec::from_iter(names.into_iter().map(|name| name.to_string())).join(between)
}

/// Milliseconds, because cairn's JSON has no fractions.
pub fn milliseconds(seconds: f64) -> i64 {
    (seconds * 1000.0).round() as i64
}

/// `75.2` as `1 m 15 s`, `3.14` as `3.1 s`.
pub fn duration(seconds: f64) -> String {
    let whole = seconds.round() as u64;
    match whole {
        _ if seconds < 9.95 => format!("{seconds:.1} s"),
        0..=59 => format!("{whole} s"),
        60..=3599 => format!("{} m {:02} s", whole / 60, whole % 60),
        _ => format!("{} h {:02} m", whole / 3600, whole / 60 % 60),
    }
}

impl cairn_core::report::Report for Output {
    fn note(&self, text: &str) {
        Output::note(self, text);
    }

    fn warn(&self, text: &str) {
        Output::warn(self, text);
    }
}

impl cairn_workspace::Ui for Output {
    fn progress(&self, estimator: Estimator) -> Arc<dyn Progress> {
        if self.json {
            Arc::new(events::Events)
        } else if self.quiet {
            Arc::new(Silent)
        } else if MOVING.is_hidden() {
            Arc::new(plain::Plain::new(estimator))
        } else {
            Arc::new(live::Live::new(estimator))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_sizes_read_as_a_person_would_say_them() {
        let times =
            [(0.04, "0.0 s"), (9.94, "9.9 s"), (9.96, "10 s"), (59.6, "1 m 00 s"), (3700.0, "1 h 01 m")];
        for (seconds, text) in times {
            assert_eq!(duration(seconds), text);
        }
        for (bytes, text) in [(1023, "1023 B"), (1536, "1.5 KiB"), (84_547_844, "80.6 MiB")] {
            assert_eq!(size(bytes), text);
        }
    }
}
