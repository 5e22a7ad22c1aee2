//! How a build shows itself: a live view on a terminal, plain lines elsewhere, JSON for scripts.
//!
//! Progress goes to standard error, results to standard output, so that
//! `cairn build core/zlib | cut -d' ' -f1` gives the digest and nothing else. With
//! `--json` every event is one object a line on standard output.

mod events;
pub mod failure;
pub mod image_file;
mod live;
mod meter;
mod plain;
#[cfg(feature = "whole")]
pub mod prompt;
pub mod stage;
#[cfg(feature = "whole")]
pub mod summary;

pub use cairn_core::text::{count, redact, size, visible};
pub use events::{difference_json, members, milliseconds};
pub use meter::Meter;

use crate::args::Colour;
use cairn_build::Progress;
use cairn_build::progress::Event;
use cairn_core::failure::{Failure, Result};
use cairn_core::json::Value;
use cairn_core::tree::Tree;
use cairn_workspace::estimate::Estimator;
use std::io::IsTerminal;
use std::sync::Arc;

/// The ways to show things, decided once from the options and the terminal.
#[derive(Debug, Clone, Copy)]
pub struct Output {
    pub json: bool,
    pub quiet: bool,
    /// For standard error.
    pub colours: bool,
    live: bool,
}

/// Shows a build's events.
pub enum View {
    Json,
    Nothing,
    Moving(live::Live),
    Lines(Box<plain::Plain>),
}

impl Output {
    pub fn new(json: bool, quiet: bool, color: Colour) -> Output {
        let terminal = std::io::stderr().is_terminal();
        let dumb = std::env::var_os("TERM").is_none_or(|t| t == "dumb");
        let colours = match color {
            Colour::Always => true,
            Colour::Never => false,
            Colour::Auto => terminal && !dumb && std::env::var_os("NO_COLOR").is_none(),
        };
        Output { json, quiet, colours, live: terminal && !dumb }
    }

    /// Prints one result: as `text`, or as `json` with `--json`.
    #[cfg(feature = "whole")]
    pub fn result(&self, text: &str, json: serde_json::Value) {
        if self.json { print_json(&Value::of(&json)) } else { println!("{text}") }
    }

    /// Names what is wrong in the tree, for whoever asked about all of it.
    pub fn left_out(&self, tree: &Tree) {
        for problem in tree.problems() {
            self.note(&format!("left out: {}", problem.to_string().lines().next().unwrap_or_default()));
        }
    }

    /// The receiver of a build's events.
    pub fn view(&self, estimator: Estimator) -> View {
        if self.json {
            View::Json
        } else if self.quiet {
            View::Nothing
        } else if self.live {
            View::Moving(live::Live::new(self.colours, estimator))
        } else {
            View::Lines(Box::new(plain::Plain::new(estimator)))
        }
    }

    /// Fails unless an image can be written to standard output. `example` is a command that pipes one.
    pub fn require_pipe(&self, example: &str) -> Result<()> {
        let problem = if self.json {
            "standard output is already used for the image"
        } else if std::io::stdout().is_terminal() {
            "an image cannot be written to a terminal"
        } else {
            return Ok(());
        };
        Err(Failure::usage(problem).suggest(example))
    }

    /// A remark that is no result: standard error, unless quiet or JSON.
    pub fn note(&self, text: &str) {
        if !self.quiet && !self.json && !text.is_empty() {
            eprintln!("{}", visible(redact(text)));
        }
    }

    /// What the user must not miss: standard error, even if quiet or JSON.
    pub fn warn(&self, text: &str) {
        eprintln!("Warning: {}", visible(redact(text)));
    }
}

impl View {
    /// Shows nothing from now on: somebody else writes to the terminal.
    pub fn end(&self) {
        if let View::Moving(live) = self {
            live.end();
        }
    }
}

impl Progress for View {
    fn event(&self, event: &Event) {
        let mut event = event.clone();
        if let Event::Fetch { location, .. } = &mut event {
            *location = redact(location);
        }
        let event = &event;
        match self {
            View::Json => events::print(event),
            View::Nothing => {}
            View::Moving(live) => live.event(event),
            View::Lines(lines) => lines.event(event),
        }
    }
}

/// Prints one result as JSON.
pub fn print_json(value: &Value) {
    println!("{}", redact(&value.visible()));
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
        Arc::new(self.view(estimator))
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
