//! `packages/GROUP/NAME/opaque`: what stays in the sources although nobody can read it.
//!
//! ```text
//! # a comment
//! tests/files      compressed test data; upstream's tests do not run in the build
//! **/*.gmo         message catalogues, made anew from the .po files by make
//! dist/main.js     code: upstream's bundle
//! ```
//!
//! One line a pattern: a path or pattern as in an ignore file, blanks, and the reason.
//! The paths are those in the source archive, without the directory all files are in. A
//! pattern that fits a directory fits all in it. The file is no part of the package's
//! context: a better reason does not rebuild anything. A reason may begin with the name of a [`Use`] and a colon.
//!
//! In a list from a lock file, each path begins with one package and its version: `ring-0.17.14/tests`.

use cairn_core::containerfile::ignore::{BadPattern, Patterns};
use cairn_core::failure::{Failure, doing};
use cairn_core::text::table_lines;
use cairn_core::tree::{OPAQUE, Package};

/// What becomes of a file. `cairn seeds` prints them in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Use {
    /// A starting compiler, which compiles a compiler and is then thrown away.
    Compiler,
    /// The output of somebody else's compiler, bundler or generator, which runs or is compiled. It may be text.
    Code,
    /// Data in text that a generator wrote, and that is compiled or installed.
    Table,
    /// Data that gets into the image.
    Installed,
    /// Data that shapes the image without getting into it.
    Read,
    /// Generated text that no step reads.
    Unread,
}

const USES: [(&str, Use); 6] = [
    ("compiler", Use::Compiler),
    ("code", Use::Code),
    ("table", Use::Table),
    ("installed", Use::Installed),
    ("read", Use::Read),
    ("unread", Use::Unread),
];

/// One line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Counted from 1.
    pub number: usize,
    /// As written.
    pub pattern: String,
    /// Why it may stay.
    pub reason: String,
    patterns: Patterns,
}

impl Line {
    /// The line as it applies inside one member of a list, if it begins with exactly that name.
    pub fn below(&self, member: &str) -> Option<Line> {
        let rest = self.pattern.strip_prefix(member)?;
        let pattern = if matches!(rest, "" | "/") { "**" } else { rest.strip_prefix('/')? };
        Some(Line { patterns: Patterns::new([pattern]).ok()?, ..self.clone() })
    }

    /// The use that the reason begins with, and the rest of it. Without one, no step reads the file.
    pub fn stated_use(&self) -> Option<(Use, &str)> {
        let (word, what) = self.reason.split_once(':')?;
        let (_, stated) = USES.iter().find(|(name, _)| word.trim().eq_ignore_ascii_case(name))?;
        Some((*stated, what.trim()))
    }

    /// Whether the line speaks of the file at `path`.
    pub fn fits(&self, path: &str) -> bool {
        self.patterns.fit(path)
    }
}

/// A line that says nothing. Its number is counted from 1.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("line {number}: {pattern} stays, but why? Expected `PATTERN  REASON`")]
    NoReason { number: usize, pattern: String },
    /// A pattern that means nothing, or takes back what was never given.
    #[error("line {number}: {text:?} is not a pattern", text = bad.text)]
    Pattern { number: usize, bad: BadPattern },
}

/// The lines of a package's file.
pub fn of(package: &Package) -> Result<Vec<Line>, Failure> {
    let place = package.path_of(OPAQUE);
    let text = package.opaque_list().map_err(doing(format!("read {place}")))?;
    parse(&text).map_err(|error| Failure::failed(format!("{place}: {error}")))
}

/// Reads the file's text.
pub fn parse(text: &str) -> Result<Vec<Line>, Error> {
    table_lines(text).map(|(line, number)| parse_line(line.trim(), number)).collect()
}

fn parse_line(line: &str, number: usize) -> Result<Line, Error> {
    let no_reason = || Error::NoReason { number, pattern: line.to_owned() };
    let (pattern, reason) = line.split_once(char::is_whitespace).ok_or_else(no_reason)?;
    let patterns = Patterns::new([pattern]);
    let patterns = patterns.map_err(|bad| Error::Pattern { number, bad })?;
    Ok(Line { number, pattern: pattern.to_owned(), reason: reason.trim().to_owned(), patterns })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_has_a_pattern_and_a_reason() {
        let lines = parse("# why\n\ntests/files\ttest data, unused\n *.gmo   made  anew \n").expect("good");
        let short: Vec<_> = lines.iter().map(|l| (l.number, l.pattern.as_str(), l.reason.as_str())).collect();
        assert_eq!(short, [(3, "tests/files", "test data, unused"), (4, "*.gmo", "made  anew")]);
        assert!(lines[0].fits("tests/files/a.xz") && !lines[0].fits("tests/a.xz"));
        for (text, want) in [
            ("# a\ntests/files\n", "line 2: tests/files stays, but why? Expected `PATTERN  REASON`"),
            ("[a reason\n", "line 1: \"[a\" is not a pattern"),
        ] {
            assert_eq!(parse(text).expect_err(text).to_string(), want);
        }
    }
}
