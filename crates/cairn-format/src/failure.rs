//! What a person reads when something failed: what, why, and the next command.
//!
//! Parsers and the store have error types of their own. An operation that a command calls as a whole
//! returns a [`Failure`]:
//!
//! ```text
//! Error: core/zlib: source does not match its checksum
//! Caused by: expected sha256:9a93…, got sha256:0c11… (https://zlib.net/…)
//! Hint: compare the two files before you change the definition
//! ```

use crate::hint::{Hint, Scope};
use crate::json::Value;
use crate::text::{redact, visible, visible_line};

/// The exit statuses that cairn promises.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// 1: something could not be done.
    Failed,
    /// 2: the command line makes no sense.
    Usage,
    /// 3: a digest is not the recorded one.
    Differs,
    /// 4: too few people vouch for it, or somebody objects.
    Untrusted,
}

impl Kind {
    pub fn status(self) -> u8 {
        match self {
            Kind::Failed => 1,
            Kind::Usage => 2,
            Kind::Differs => 3,
            Kind::Untrusted => 4,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Kind::Failed => "failed",
            Kind::Usage => "usage",
            Kind::Differs => "differs",
            Kind::Untrusted => "untrusted",
        }
    }
}

/// One failed command.
#[derive(Debug, Clone)]
pub struct Failure {
    pub kind: Kind,
    /// One line: whose problem and what.
    pub what: String,
    /// Outermost first; each may have several lines.
    pub causes: Vec<String>,
    /// Commands or steps to try next.
    pub hints: Vec<Hint>,
}

pub type Result<T, E = Failure> = std::result::Result<T, E>;

impl Failure {
    pub fn new(kind: Kind, what: impl Into<String>) -> Failure {
        Failure { kind, what: what.into(), causes: Vec::new(), hints: Vec::new() }
    }

    pub fn failed(what: impl Into<String>) -> Failure {
        Failure::new(Kind::Failed, what)
    }

    pub fn usage(what: impl Into<String>) -> Failure {
        Failure::new(Kind::Usage, what)
    }

    pub fn cause(mut self, cause: impl ToString) -> Failure {
        self.causes.push(cause.to_string());
        self
    }

    /// Adds an error and everything below it.
    pub fn because(mut self, error: &dyn std::error::Error) -> Failure {
        let mut next = Some(error);
        while let Some(error) = next {
            let text = error.to_string();
            // A library that repeats its source in its own text says it once here.
            if !self.causes.iter().any(|c| c.contains(&text)) {
                self.causes.push(text);
            }
            next = error.source();
        }
        self
    }

    pub fn hint(mut self, hint: impl Into<Hint>) -> Failure {
        self.hints.push(hint.into());
        self
    }

    /// Suggests `cairn ARGUMENTS`.
    pub fn suggest(self, arguments: impl Into<String>) -> Failure {
        self.hint(Hint::Command(arguments.into()))
    }

    /// What and why, in one line.
    pub fn line(&self) -> String {
        let parts: Vec<&str> = std::iter::once(&self.what).chain(&self.causes).map(String::as_str).collect();
        visible_line(parts.join("; "))
    }

    /// The lines for a terminal.
    pub fn text(&self, scope: &Scope, colours: bool) -> String {
        let (red, bold, end) = if colours { ("\x1b[1;31m", "\x1b[1m", "\x1b[0m") } else { ("", "", "") };
        let mut text = format!("{red}Error:{end} {}\n", visible(&self.what));
        for cause in &self.causes {
            text += &format!("{bold}Caused by:{end} {}\n", visible(cause.trim_end()));
        }
        for hint in &self.hints {
            text += &format!("{bold}Hint:{end} {}\n", visible(scope.render(hint)));
        }
        redact(&text)
    }

    /// The same facts for a script.
    pub fn json(&self, scope: &Scope) -> Value {
        Value::object([
            ("event", Value::from("error")),
            ("kind", self.kind.name().into()),
            ("status", Value::Number(self.kind.status().into())),
            ("message", self.what.as_str().into()),
            ("causes", Value::strings(self.causes.iter().cloned())),
            ("hints", Value::strings(self.hints.iter().map(|hint| scope.render(hint)))),
        ])
    }
}

/// `doing("write out.tgz")` turns an I/O error into a sentence.
pub fn doing<E: std::error::Error>(what: impl Into<String>) -> impl FnOnce(E) -> Failure {
    let what = what.into();
    move |error| Failure::failed(format!("cannot {what}")).because(&error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_says_what_why_and_what_next_in_that_order() {
        let failure = Failure::new(Kind::Differs, "core/zlib: the digest differs")
            .cause("expected sha256:aa, got sha256:bb")
            .suggest("diff core/zlib");
        assert_eq!(
            failure.text(&Scope::NATIVE, false),
            "Error: core/zlib: the digest differs\n\
             Caused by: expected sha256:aa, got sha256:bb\n\
             Hint: cairn diff core/zlib\n"
        );
        assert_eq!(failure.kind.status(), 3);
    }

    #[test]
    fn a_script_reads_the_same_facts_as_json() {
        let failure = Failure::usage("no such \"thing\"").suggest("graph");
        assert_eq!(
            failure.json(&Scope::NATIVE).compact(),
            r#"{"event":"error","kind":"usage","status":2,"message":"no such \"thing\"","causes":[],"hints":["cairn graph"]}"#
        );
    }
}
