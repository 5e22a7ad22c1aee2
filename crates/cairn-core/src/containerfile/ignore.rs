//! `.containerignore` and `.dockerignore`: what is no part of the context.
//!
//! ```text
//! # notes          a comment, only in the first column
//! *.o              in the context's root; * and ? stay inside one directory
//! **/*.o           anywhere; ** is any number of directories, also none
//! /docs            the same as docs: that directory with all in it
//! !docs/keep       takes back; the last line that fits decides
//! ```
//!
//! Also used for `--exclude` and `--parents`. `[a-c]` and `[^x]` are classes, `\` takes
//! the next character as it is. A pattern that fits a directory fits all in it.
//!
//! What BuildKit reads in another way than it looks is refused: `tests/ignore.txt` holds
//! what it leaves out for each of some hundred patterns.

use std::collections::HashMap;

use super::wildcard::{CARET, Refused, Token, fits};
use crate::path::clean;

/// The names of an ignore file; the first that exists counts.
pub const IGNORE_FILES: [&str; 2] = [".containerignore", ".dockerignore"];

/// No ignore file has more lines that say something.
const MAX_LINES: usize = 100_000;

/// Nor more that must be tried one after the other.
const MAX_WILD: usize = 10_000;

/// No path is longer on Linux, in bytes.
const MAX_PATH: usize = 4096;

/// A list of patterns.
///
/// Most are plain names, which are looked up; only patterns with wildcards are tried one
/// after the other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Patterns {
    lines: Vec<Line>,
    /// Paths without wildcards, by the last line that has them.
    paths: HashMap<String, usize>,
    /// The same for `**/name`.
    names: HashMap<String, usize>,
    /// The other lines.
    wild: Vec<usize>,
    /// One of the lines begins with `!`.
    takes_back: bool,
}

/// A pattern that means nothing, or not the same to every engine.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {text:?} is not a pattern: {why}")]
pub struct BadPattern {
    /// Counted from 1.
    pub line: usize,
    /// As written.
    pub text: String,
    /// What is wrong with it, or what to write.
    pub why: Refused,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Line {
    negated: bool,
    /// Empty if the line is in one of the maps.
    tokens: Vec<Token>,
    /// The characters before the first wildcard: only what begins so is compared.
    start: String,
    /// And those behind the last one.
    end: String,
}

impl Patterns {
    /// The patterns of `--exclude` or `--parents`.
    pub fn new<S: AsRef<str>>(lines: impl IntoIterator<Item = S>) -> Result<Self, BadPattern> {
        let mut patterns = Self::default();
        for (line, text) in (1..).zip(lines) {
            let text = text.as_ref().trim();
            if !text.is_empty() {
                let bad = |why| BadPattern { line, text: text.to_owned(), why };
                patterns.add(&clean(text)).map_err(bad)?;
            }
        }
        Ok(patterns)
    }

    /// An ignore file: `#` begins a comment line, a leading `/` means nothing.
    pub fn ignore_file(text: &str) -> Result<Self, BadPattern> {
        Self::new(text.lines().map(|line| match line.starts_with('#') {
            true => String::new(),
            false => without_root(line.trim()),
        }))
    }

    fn add(&mut self, text: &str) -> Result<(), Refused> {
        if self.lines.len() == MAX_LINES {
            return Err("an ignore file may have at most 100,000 patterns");
        }
        if text.len() > MAX_PATH {
            return Err("longer than any path, which has at most 4,096 bytes");
        }
        let (negated, pattern) = match text.strip_prefix('!') {
            Some(rest) => (true, rest),
            None => (false, text),
        };
        self.takes_back |= negated;
        let tokens = compile(pattern)?;
        let letters = |tokens: &[Token]| -> Option<String> {
            let letter = |token: &Token| if let Token::Char(c) = token { Some(*c) } else { None };
            tokens.iter().map(letter).collect()
        };
        let index = self.lines.len();
        let mut line = Line { negated, tokens: Vec::new(), start: String::new(), end: String::new() };
        let name = match tokens.as_slice() {
            [Token::Directories, rest @ ..] => letters(rest).filter(|name| !name.contains('/')),
            _ => None,
        };
        if let Some(path) = letters(&tokens) {
            self.paths.insert(path, index);
        } else if let Some(name) = name {
            self.names.insert(name, index);
        } else {
            let is_wildcard = |token: &Token| !matches!(token, Token::Char(_));
            let first = tokens.iter().position(is_wildcard).unwrap_or_default();
            let last = tokens.iter().rposition(is_wildcard).unwrap_or_default();
            line.start = letters(&tokens[..first]).unwrap_or_default();
            line.end = letters(&tokens[last + 1..]).unwrap_or_default();
            line.tokens = tokens;
            if self.wild.len() == MAX_WILD {
                return Err("an ignore file may have at most 10,000 patterns with wildcards");
            }
            self.wild.push(index);
        }
        self.lines.push(line);
        Ok(())
    }

    /// No pattern at all.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Something may be taken back, so what fits cannot be dropped with all in it.
    pub fn has_negation(&self) -> bool {
        self.takes_back
    }

    /// Whether `path`, without leading slash, or a directory it is in, fits.
    pub fn fit(&self, path: &str) -> bool {
        self.fit_counted(path, &mut 0)
    }

    /// As [`Patterns::fit`]; adds to `work` how many characters were compared with tokens.
    pub fn fit_counted(&self, path: &str, work: &mut u64) -> bool {
        // The path and all directories it is in.
        let parts: Vec<&str> = path.match_indices('/').map(|(at, _)| &path[..at]).chain([path]).collect();
        let plain = parts.iter().flat_map(|part| {
            let name = part.rsplit('/').next().unwrap_or_default();
            [self.paths.get(*part), self.names.get(name)]
        });
        let mut last = plain.flatten().max().copied();
        for &index in self.wild.iter().rev().take_while(|index| last.is_none_or(|last| **index > last)) {
            let Line { start, end, tokens, .. } = &self.lines[index];
            *work += 8;
            if !path.starts_with(start) {
                continue;
            }
            let fitting = parts.iter().filter(|part| part.ends_with(end)).find(|part| {
                *work += (tokens.len() * (part.len() + 8)) as u64;
                fits(tokens, &part.chars().collect::<Vec<_>>())
            });
            if fitting.is_some() {
                last = Some(index);
                break;
            }
        }
        last.is_some_and(|index| !self.lines[index].negated)
    }
}

/// A line of an ignore file with its leading slash removed.
fn without_root(line: &str) -> String {
    let (sign, path) = match line.strip_prefix('!') {
        Some(rest) => ("!", rest.trim()),
        None => ("", line),
    };
    if path.is_empty() {
        return sign.to_owned();
    }
    let path = clean(path);
    let path = if path.len() > 1 { path.trim_start_matches('/') } else { &path };
    format!("{sign}{path}")
}

fn compile(pattern: &str) -> Result<Vec<Token>, Refused> {
    if pattern.is_empty() {
        return Err("nothing follows the !");
    }
    let plain = |text: &str| !text.is_empty() && !text.contains(['*', '?', '[', ']', '\\']);
    if let Some(end) = pattern.strip_prefix("**").filter(|end| plain(end) && !end.starts_with('/')) {
        return Ok([Token::AnyStart].into_iter().chain(end.chars().map(Token::Char)).collect());
    }
    // BuildKit compares texts where it can, and takes a regular expression where it must.
    let middle = pattern.strip_prefix("**/").unwrap_or(pattern);
    let is_expression = !plain(middle.strip_suffix("**").unwrap_or(middle));
    let mut chars = pattern.chars().peekable();
    let mut tokens = Vec::new();
    while let Some(c) = chars.next() {
        tokens.push(match c {
            '^' if is_expression => return Err(CARET),
            '|' if is_expression => {
                return Err("engines differ on a | beside wildcards; write \\| for the character");
            }
            '*' if chars.next_if_eq(&'*').is_some() => {
                let _ = chars.next_if_eq(&'/');
                if chars.peek().is_none() { Token::Everything } else { Token::Directories }
            }
            c => Token::read(c, &mut chars)?,
        });
    }
    Ok(tokens)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_that_fits_decides() {
        let table: &[(&str, &[&str], &[&str])] = &[
            ("*.o", &["a.o"], &["d/a.o", "a.c"]),
            ("**/*.o", &["a.o", "d/a.o", "d/e/a.o"], &["a.c"]),
            ("docs", &["docs", "docs/a", "docs/a/b"], &["doc", "x/docs"]),
            ("# docs\n/docs/\n", &["docs/a"], &["# docs"]),
            (" # docs", &["# docs"], &["docs"]),
            ("*\n!keep", &["a", "keeper"], &["keep", "keep/all"]),
            ("*\n! keep \nkeep/not", &["keep/not"], &["keep/all"]),
            ("docs/**", &["docs/a", "docs/a/b"], &["docs"]),
            ("docs**", &["docs", "docs/a", "docsx"], &["doc"]),
            ("**", &["a", "a/b"], &[]),
            ("**/x", &["x", "a/x", "a/b/x/y"], &["ax", "a/bx"]),
            ("**x", &["x", "ax", "a/bx"], &["xa"]),
            ("a/**/z\n!a/b", &["a/z", "a/x/y/z"], &["a/b/z", "a/b"]),
            ("a?c", &["abc", "aüc"], &["ac", "a/c"]),
            ("[a-c]x", &["bx"], &["dx", "b"]),
            ("[^a]x", &["bx"], &["ax"]),
            ("b[^a]x", &["b/x"], &["bax"]),
            ("\\*", &["*"], &["a"]),
            ("[\\]]", &["]"], &["["]),
            ("./a/../b", &["b"], &["a"]),
            ("../a", &[], &["a"]),
            (".", &[], &["a"]),
            ("a\r\nb\r\n", &["a", "b"], &["c"]),
            ("", &[], &["a"]),
        ];
        for (file, ignored, kept) in table {
            let patterns = Patterns::ignore_file(file).expect("the table holds good patterns");
            for path in *ignored {
                assert!(patterns.fit(path), "{file:?} should ignore {path}");
            }
            for path in *kept {
                assert!(!patterns.fit(path), "{file:?} should keep {path}");
            }
        }
    }

    #[test]
    fn a_pattern_that_means_nothing_is_refused_with_its_line() {
        for (file, line, text) in [
            ("!", 1, "!"),
            ("a\n\n[a", 3, "[a"),
            ("a\\", 1, "a\\"),
            ("[]a]", 1, "[]a]"),
            ("a\n\\sub", 2, "\\sub"),
            ("a|*", 1, "a|*"),
        ] {
            let found = Patterns::ignore_file(file).map_err(|bad| (bad.line, bad.text));
            assert_eq!(found, Err((line, text.to_owned())), "{file:?}");
        }
    }

    #[test]
    fn many_stars_take_no_exponential_time() {
        let patterns = Patterns::new(["*a".repeat(40) + "b"]).expect("valid");
        assert!(!patterns.fit(&"a".repeat(2000)));
    }

    #[test]
    fn plain_names_cost_nothing_however_many_there_are() {
        let lines = (0..50_000).map(|n| format!("build/output-{n}")).chain(["**/*.o".to_owned()]);
        let patterns = Patterns::new(lines).expect("valid");
        let mut work = 0;
        let files = (0..50_000).map(|n| format!("d/{n}"));
        assert_eq!(files.filter(|path| patterns.fit_counted(path, &mut work)).count(), 0);
        assert!(work < 50_000 * 100, "{work}");
        assert!(patterns.fit("build/output-49999/x") && patterns.fit("d/x.o"));
    }
}
