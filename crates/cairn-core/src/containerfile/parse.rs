//! From logical lines to stages: the frame of the parser.

mod healthcheck;
mod instructions;
pub(super) mod mount;

use std::cell::Cell;
use std::collections::HashSet;

use super::ast::{Add, Copy};
use super::error::Source;
use super::expand::{self, Rules};
use super::flags::{self, Flags};
use super::heredoc::Mark;
use super::lines::Lines;
use super::{Error, Heredoc, Instruction, Kind, Recipe, Span, Stage, Word, split};

/// No Containerfile is larger, in bytes.
pub const MAX_SIZE: usize = 4 << 20;

/// BuildKit reads no longer line, in bytes without the line feed.
const MAX_LINE: usize = 65_535;

/// No Containerfile has more instructions.
const MAX_INSTRUCTIONS: usize = 10_000;

/// Nor more words that are not those of a command.
const MAX_WORDS: usize = 100_000;

/// The instructions of the dialect.
const KNOWN: [&str; 15] = [
    "ADD",
    "ARG",
    "CMD",
    "COPY",
    "ENTRYPOINT",
    "ENV",
    "EXPOSE",
    "FROM",
    "LABEL",
    "RUN",
    "SHELL",
    "STOPSIGNAL",
    "USER",
    "VOLUME",
    "WORKDIR",
];

/// Instructions of the standard that cairn refuses, and why.
const REFUSED: [(&str, &str); 3] = [
    ("HEALTHCHECK", "an OCI configuration has no field for health checks"),
    ("MAINTAINER", "it is deprecated; write LABEL org.opencontainers.image.authors=…"),
    ("ONBUILD", "what a build does must be in its own file"),
];

/// Reads a whole Containerfile; `path` is only used in errors.
///
/// Everything that can be known without the values of variables is checked here.
pub fn parse(path: &str, text: &str) -> Result<Recipe, Error> {
    let source = Source { path, text };
    recipe(source, false).map_err(|error| not_a_blank(source, &error).unwrap_or(error))
}

/// The same for an application's Dockerfile.
pub fn parse_application(path: &str, text: &str) -> Result<Recipe, Error> {
    let source = Source { path, text };
    recipe(source, true).map_err(|error| not_a_blank(source, &error).unwrap_or(error))
}

fn recipe(source: Source<'_>, is_application: bool) -> Result<Recipe, Error> {
    let Source { path, text } = source;
    if text.len() > MAX_SIZE {
        return Err(source.error(Span::default(), "the file is too large", "at most 4 MiB"));
    }
    if let Some(at) = text.find('\0') {
        let span = Span { start: at as u32, end: at as u32 + 1 };
        return Err(source.error(span, "a NUL character", "text"));
    }
    let mut start = 0;
    for line in text.split('\n') {
        if line.len() > MAX_LINE {
            let message = format!("a line of {} bytes; Docker's limit is 65,535", line.len());
            let expected = "several lines, continued with \\";
            return Err(source.error(Span { start, end: start }, message, expected));
        }
        start += line.len() as u32 + 1;
    }
    let (names, words) = (HashSet::new(), Cell::new(0));
    let mut parser = Parser { source, lines: Lines::new(source), names, words, is_application };
    let mut instructions = 0;
    let mut recipe =
        Recipe { path: path.to_owned(), text: text.to_owned(), is_application, ..Recipe::default() };
    while let Some(line) = parser.lines.logical()? {
        let line = line.trim();
        if line.text.is_empty() {
            // A lone continuation mark at the end of the file.
            continue;
        }
        instructions += 1;
        if instructions > MAX_INSTRUCTIONS {
            return Err(source.error(line.span(), "too many instructions", "at most 10,000"));
        }
        parser.instruction(&line, &mut recipe)?;
    }
    recipe.escape = parser.lines.escape;
    recipe.comment = std::mem::take(&mut parser.lines.comment);
    if recipe.stages.is_empty() {
        let end = text.len() as u32;
        return Err(source.error(Span { start: end, end }, "there is no FROM", "at least one stage"));
    }
    Ok(recipe)
}

/// What an instruction is made from.
pub(super) struct Parser<'a> {
    pub source: Source<'a>,
    pub lines: Lines<'a>,
    pub is_application: bool,
    /// Of the stages so far.
    names: HashSet<String>,
    /// How many words were read.
    words: Cell<usize>,
}

/// One logical line, cut into instruction, flags and the rest.
pub(super) struct Line<'a> {
    /// In upper case.
    pub name: String,
    pub name_span: Span,
    pub flags: Vec<flags::Flag>,
    /// Behind the flags, without white space on either side.
    pub rest: Word,
    pub whole: &'a Word,
}

impl Line<'_> {
    /// What follows the flags; without that, the name.
    pub fn value_span(&self) -> Span {
        if self.rest.text.is_empty() { self.name_span } else { self.rest.span() }
    }
}

impl<'a> Parser<'a> {
    pub fn refuse<T>(
        &self,
        span: Span,
        message: impl Into<String>,
        expected: impl Into<String>,
    ) -> Result<T, Error> {
        Err(Error::new(self.source.path, self.source.text, span, message, expected))
    }

    /// The flags of a line: see [`Flags::new`].
    pub fn flags(&self, line: &Line<'_>, known: &[&str], repeatable: &[&str]) -> Result<Flags<'a>, Error> {
        Flags::new(self.source, line.flags.clone(), &line.name, known, repeatable)
    }

    /// As [`Parser::checked`], for a word that may be absent.
    pub fn checked_if_any(&self, word: Option<Word>) -> Result<Option<Word>, Error> {
        word.map(|word| self.checked(word)).transpose()
    }

    pub fn all_checked(&self, words: Vec<Word>) -> Result<Vec<Word>, Error> {
        words.into_iter().map(|word| self.checked(word)).collect()
    }
    fn instruction(&mut self, text: &Word, recipe: &mut Recipe) -> Result<(), Error> {
        let (name, rest) = split::first(text);
        let (flags, rest) = flags::take(&rest);
        let name_span = name.span();
        let name = name.text.to_ascii_uppercase();
        let line = Line { name, name_span, flags, rest, whole: text };
        if line.name == "FROM" {
            recipe.stages.push(self.from(line)?);
            return Ok(());
        }
        self.known(&line)?;
        let span = text.span();
        let shown = summary(&text.text);
        let stage = recipe.stages.last_mut();
        if stage.is_none() && line.name != "ARG" {
            let message = format!("{} before the first FROM", line.name);
            return self.refuse(line.name_span, message, "ARG or FROM");
        }
        let kind = instructions::parse(self, line)?;
        match (stage, kind) {
            (None, Kind::Arg(args)) => recipe.global_args.extend(args),
            (None, _) => {}
            (Some(stage), kind) => {
                let span = Span { end: heredocs_end(&kind).unwrap_or(span.end), ..span };
                let text = with_heredoc(shown, &kind);
                stage.instructions.push(Instruction { span, text, kind });
            }
        }
        Ok(())
    }

    /// Refuses what is no instruction, or none of ours.
    fn known(&self, line: &Line<'_>) -> Result<(), Error> {
        if KNOWN.contains(&line.name.as_str())
            || self.is_application && matches!(line.name.as_str(), "HEALTHCHECK" | "MAINTAINER")
        {
            return Ok(());
        }
        if let Some((_, why)) = REFUSED.iter().find(|(name, _)| *name == line.name) {
            let message = format!("{} is not supported: {why}", line.name);
            return self.refuse(
                line.name_span,
                message,
                if self.is_application {
                    "the instruction in the Dockerfile that builds on this image"
                } else {
                    ""
                },
            );
        }
        let expected = match nearest(&line.name, &KNOWN) {
            Some(name) => format!("did you mean {name}?"),
            None => format!("one of {}", KNOWN.join(" ")),
        };
        let message = format!("unknown instruction {}", line.name);
        self.refuse(line.name_span, message, expected)
    }

    fn from(&mut self, line: Line<'_>) -> Result<Stage, Error> {
        let platform = self.flags(&line, &["platform"], &[])?.value("platform")?;
        let words = split::blanks(&line.rest);
        let name = match words.as_slice() {
            [_] => None,
            [_, as_, name] if as_.text.eq_ignore_ascii_case("as") => Some(name),
            _ => {
                let span = line.value_span();
                let message = "FROM takes one image and an optional stage name";
                return self.refuse(span, message, "FROM IMAGE or FROM IMAGE AS NAME");
            }
        };
        let name = name.map(|name| self.stage_name(name)).transpose()?;
        let platform = self.checked_if_any(platform)?;
        let base = self.checked(words[0].clone())?;
        let span = line.whole.span();
        Ok(Stage { span, name, base, platform, instructions: Vec::new() })
    }

    fn stage_name(&mut self, word: &Word) -> Result<String, Error> {
        let name = word.text.to_ascii_lowercase();
        let source = self.source;
        let error = |message, expected| Err(source.error(word.span(), message, expected));
        let right = name.starts_with(|c: char| c.is_ascii_lowercase())
            && name
                .bytes()
                .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, b'-' | b'_' | b'.'));
        if !right {
            let message = format!("{:?} is not a valid stage name", word.text);
            return error(message, "a letter, then letters, digits and - _ .");
        }
        if matches!(name.as_str(), "scratch" | "context") {
            return error(format!("{name:?} is a reserved name"), "another name");
        }
        if !self.names.insert(name.clone()) {
            return error(format!("a second stage {name:?}"), "a name that no other stage has");
        }
        Ok(name)
    }

    /// Refuses a line whose words are more than any definition needs.
    pub fn counted(&self, words: Vec<Word>) -> Result<Vec<Word>, Error> {
        self.words.set(self.words.get() + words.len());
        match words.last() {
            Some(last) if self.words.get() > MAX_WORDS => {
                self.refuse(last.span(), "too many words", "at most 100,000 in one file")
            }
            _ => Ok(words),
        }
    }

    /// A word that can be expanded, whatever the values.
    pub fn checked(&self, word: Word) -> Result<Word, Error> {
        self.check(&word, Rules::word(self.lines.escape))?;
        Ok(word)
    }

    /// Refuses text whose quotes or `${…}` are broken.
    pub fn check(&self, word: &Word, rules: Rules) -> Result<(), Error> {
        expand::check(&word.text, rules).map_err(|problem| {
            let span = word.locate_range(problem.range);
            self.source.error(span, problem.message, problem.expected)
        })
    }

    /// Reads the bodies of all here-documents that a line announces.
    pub fn heredocs(&mut self, line: &Word) -> Result<Vec<Heredoc>, Error> {
        let marks = Mark::of_line(&line.text);
        let mut found = Vec::with_capacity(marks.len());
        for mark in marks {
            let name = mark.name.clone();
            let Some(heredoc) = mark.body(&mut self.lines) else {
                let message = format!("the here-document {name} has no end");
                let expected = format!("a line that is exactly {name}");
                let at = line.text.find("<<").unwrap_or(0);
                let end = line.text[at..].find(' ').map_or(line.text.len(), |end| at + end);
                return self.refuse(line.locate_range(at..end), message, expected);
            };
            found.push(heredoc);
        }
        Ok(found)
    }
}

/// An error about a character that looks like a blank, or like nothing, if one stands in the
/// line that `error` is about or in the one before it: text copied from a web page has them.
fn not_a_blank(source: Source<'_>, error: &Error) -> Option<Error> {
    let odd = |c: char| match c {
        '\u{200b}' | '\u{feff}' | '\u{2060}' => Some("a zero-width space"),
        '\u{a0}' | '\u{202f}' => Some("a non-breaking space"),
        c => (c.is_whitespace() && !c.is_ascii()).then_some("a special-width space"),
    };
    let mut start = 0;
    for (number, line) in (1..=error.line).zip(source.text.split_inclusive('\n')) {
        let is_near = number + 1 >= error.line && !line.trim_start().starts_with('#');
        for (at, c) in line.char_indices().filter(|_| is_near) {
            // The first character may be a byte order mark.
            if let Some(what) = odd(c).filter(|_| start + at > 0) {
                let at = (start + at) as u32;
                let span = Span { start: at, end: at + c.len_utf8() as u32 };
                let message = format!("the character U+{:04X}, {what}, is not a space", u32::from(c));
                return Some(source.error(span, message, "a plain space, or nothing"));
            }
        }
        start += line.len();
    }
    None
}

/// The instruction in one line.
fn summary(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Adds the first line of a here-document, as it says more than `<<EOF`.
fn with_heredoc(shown: String, kind: &Kind) -> String {
    let Kind::Run(run) = kind else { return shown };
    let Some(heredoc) = run.heredocs.first() else { return shown };
    let body = heredoc.content.text.trim();
    let first = body.lines().next().unwrap_or_default();
    let more = if body.lines().nth(1).is_some() { "…" } else { "" };
    format!("{shown} ({first}{more})")
}

/// The candidate that differs in at most two letters.
pub(crate) fn nearest<'a>(text: &str, candidates: &[&'a str]) -> Option<&'a str> {
    let scored = candidates.iter().map(|candidate| {
        (strsim::osa_distance(&format!("{text:.64}"), &format!("{candidate:.64}")), *candidate)
    });
    let (score, best) = scored.min_by_key(|(score, _)| *score)?;
    (score <= 2 && score < best.len().min(text.len())).then_some(best)
}

/// Where the line that ends the last here-document ends.
fn heredocs_end(kind: &Kind) -> Option<u32> {
    let heredocs = match kind {
        Kind::Run(run) => &run.heredocs,
        Kind::Copy(Copy { transfer, .. }) | Kind::Add(Add { transfer, .. }) => &transfer.inline,
        _ => return None,
    };
    heredocs.last().map(|heredoc| heredoc.content.span().end + heredoc.name.len() as u32)
}
