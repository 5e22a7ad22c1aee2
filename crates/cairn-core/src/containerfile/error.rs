//! An error that shows the place it is about.
//!
//! ```text
//! packages/core/zlib/Containerfile:12:5: unknown flag --chmud
//!    12 | COPY --chmud=755 a /
//!       |      ^^^^^^^
//!       = expected one of --chmod, --chown, --exclude, --from, --link, --parents
//! ```

use std::fmt;

use super::Span;
use crate::text::{visible, visible_line};

/// How many characters of a line are drawn.
const MAX_DRAWN: usize = 240;

/// A file under its name, to make errors about it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Source<'a> {
    pub path: &'a str,
    pub text: &'a str,
}

impl Source<'_> {
    pub fn error(self, span: Span, message: impl Into<String>, expected: impl Into<String>) -> Error {
        Error::new(self.path, self.text, span, message, expected)
    }
}

/// What is wrong with a Containerfile, and where.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct Error {
    /// The name given to the parser, shown first so that editors can jump to it.
    pub path: Box<str>,
    /// Line, counted from 1.
    pub line: u32,
    /// Column, counted from 1 in characters.
    pub column: u32,
    /// How many characters the caret line marks, at least 1.
    pub width: u32,
    /// The whole line, without its end of line.
    pub source_line: Box<str>,
    /// What is wrong, in one line.
    pub message: Box<str>,
    /// What would be right, maybe beginning with `did you mean`; empty if the message says
    /// it already.
    pub expected: Box<str>,
}

impl Error {
    /// An error about `span` of `text`, which was read from `path`.
    ///
    /// A span that covers several lines is marked on its first line only. A span
    /// beyond the end of the text points just behind the last character.
    pub fn new(
        path: &str,
        text: &str,
        span: Span,
        message: impl Into<String>,
        expected: impl Into<String>,
    ) -> Self {
        let start = floor_char(text, span.start as usize);
        let end = floor_char(text, span.end as usize).max(start);
        let line_start = text[..start].rfind('\n').map_or(0, |at| at + 1);
        let line_end = text[start..].find('\n').map_or(text.len(), |at| start + at);
        let line = text[..start].matches('\n').count() + 1;
        let column = text[line_start..start].chars().count() + 1;
        let width = text[start..end.min(line_end)].chars().count().max(1);
        Self {
            path: path.into(),
            line: line as u32,
            column: column as u32,
            width: width as u32,
            source_line: text[line_start..line_end].trim_end_matches('\r').into(),
            message: message.into().into(),
            expected: expected.into().into(),
        }
    }
}

/// The nearest character boundary at or before `at`.
fn floor_char(text: &str, at: usize) -> usize {
    (0..=at.min(text.len())).rfind(|at| text.is_char_boundary(*at)).unwrap_or(0)
}

impl Error {
    /// The part of the line that is drawn, in front of the caret, above it and behind it.
    fn drawn(&self) -> [String; 3] {
        let line: Vec<char> = self.source_line.chars().collect();
        let at = (self.column as usize - 1).min(line.len());
        let end = (at + self.width as usize).min(line.len());
        let (mut from, mut to) = (0, line.len());
        let (mut cut, mut more) = ("", "");
        if line.len() > MAX_DRAWN {
            from = at.saturating_sub(MAX_DRAWN / 4);
            to = (from + MAX_DRAWN).min(line.len());
            cut = if from > 0 { "…" } else { "" };
            more = if to < line.len() { "…" } else { "" };
        }
        let text = |range: std::ops::Range<usize>| visible(line[range].iter().collect::<String>());
        let end = end.min(to);
        [format!("{cut}{}", text(from..at)), text(at..end), format!("{}{more}", text(end..to))]
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, column, .. } = self;
        writeln!(f, "{}:{line}:{column}: {}", visible_line(&*self.path), visible_line(&*self.message))?;
        let gutter = line.to_string().len().max(4);
        let [before, marked, behind] = self.drawn();
        // Tabs are kept in front of the caret, so that it stands right on any terminal.
        let indent: String = before.chars().map(|c| if c == '\t' { '\t' } else { ' ' }).collect();
        let caret = "^".repeat(marked.chars().count().max(1));
        writeln!(f, "{line:>gutter$} | {before}{marked}{behind}")?;
        write!(f, "{:>gutter$} | {indent}{caret}", "")?;
        if !self.expected.is_empty() {
            let verb = if self.expected.starts_with("did you mean ") { "" } else { "expected " };
            write!(f, "\n{:>gutter$} = {verb}{}", "", visible_line(&*self.expected))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_drawn_as_text_and_no_longer_than_a_screen() {
        let text = "RUN \x1b[2Jtrusted\t\u{202e} BAD x";
        let at = text.find("BAD").expect("it is there") as u32;
        let error = Error::new("f\n", text, Span { start: at, end: at + 3 }, "\x1b[1m", "");
        let drawn = "f\\n:1:19: \\u{1b}[1m\n   1 | RUN \\u{1b}[2Jtrusted\t\\u{202e} BAD x\n";
        let caret = format!("     | {}\t{}^^^", " ".repeat(20), " ".repeat(9));
        assert_eq!(error.to_string(), format!("{drawn}{caret}"));
        let long = "x".repeat(10_000) + "BAD" + &"y".repeat(10_000);
        let error = Error::new("f", &long, Span { start: 10_000, end: 10_003 }, "", "").to_string();
        assert!(
            error.contains("…x") && error.contains("xBADy") && error.contains("y…") && error.len() < 600,
            "{error}"
        );
    }
}
