//! Wildcards of paths: what ignore files, `--exclude` and the sources of COPY share.
//!
//! `*` and `?` stay inside one directory, `[a-c]` and `[^x]` are classes, `\` takes the
//! next character as it is. Ignore files also have `**` ([`super::ignore`]); in the
//! sources of COPY, as in Go's `filepath.Match`, it is nothing but two stars ([`glob`]).

use std::iter::Peekable;
use std::str::Chars;

/// Why a pattern is refused, to follow its text and a colon.
pub type Refused = &'static str;

/// One piece of a pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Token {
    Char(char),
    /// `?`
    One,
    /// `*`
    Star,
    /// `**` at the end: anything.
    Everything,
    /// `**/`: nothing, or whole directories.
    Directories,
    /// `**` at the start, a plain text behind it: the path ends in that text.
    AnyStart,
    Class {
        negated: bool,
        ranges: Vec<(char, char)>,
    },
}

impl Token {
    /// The token that begins with `c`, the rest of it taken from `chars`.
    pub(super) fn read(c: char, chars: &mut Peekable<Chars<'_>>) -> Result<Self, Refused> {
        Ok(match c {
            '*' => Self::Star,
            '?' => Self::One,
            '[' => class(chars)?,
            '\\' => Self::Char(escaped(chars)?),
            c => Self::Char(c),
        })
    }
}

/// The character behind a `\`.
///
/// BuildKit hands patterns to a matcher of regular expressions, in which `\s` is a blank and
/// `\d` a digit.
fn escaped(chars: &mut Peekable<Chars<'_>>) -> Result<char, Refused> {
    match chars.next() {
        None => Err("nothing follows the \\ at its end"),
        Some(c) if c.is_ascii_alphanumeric() || !c.is_ascii() => {
            Err("engines differ on a \\ before a letter or digit; leave out the \\")
        }
        Some(c) => Ok(c),
    }
}

/// The rest of `[…]`.
fn class(chars: &mut Peekable<Chars<'_>>) -> Result<Token, Refused> {
    let negated = chars.next_if_eq(&'^').is_some();
    let mut ranges = Vec::new();
    loop {
        if !ranges.is_empty() && chars.next_if_eq(&']').is_some() {
            return Ok(Token::Class { negated, ranges });
        }
        let low = class_char(chars)?;
        if low == '[' && chars.peek() == Some(&':') {
            return Err("engines differ on [: in a class; write the characters, as [a-z]");
        }
        let high = if chars.next_if_eq(&'-').is_some() { class_char(chars)? } else { low };
        ranges.push((low, high));
    }
}

fn class_char(chars: &mut Peekable<Chars<'_>>) -> Result<char, Refused> {
    match chars.next() {
        None => Err("a [ without its ]; [[] stands for the character"),
        Some('-' | ']') => Err("a - or ] in […] needs a \\ before it"),
        Some('\\') => escaped(chars),
        Some(c) => Ok(c),
    }
}

/// Refuses a source of `COPY` that BuildKit refuses, or reads otherwise than [`glob`] does.
pub fn check(path: &str) -> Result<(), Refused> {
    let is_wild = has_wildcards(path);
    let mut before = true;
    for part in path.split('/') {
        before &= !has_wildcards(part);
        if before && part.contains('\\') {
            // BuildKit removes it in one place and looks for it in another.
            return Err("Docker cannot match a name that contains \\; use ? to match any character");
        }
        let mut chars = part.chars().peekable();
        while let Some(c) = chars.next().filter(|_| is_wild) {
            if c == '^' {
                return Err(CARET);
            }
            Token::read(c, &mut chars)?;
        }
    }
    Ok(())
}

/// A regular expression begins at a `^`.
pub(super) const CARET: Refused = "engines differ on a ^ beside wildcards; [\\^] stands for the character";

/// Whether a component needs [`glob`] at all.
pub fn has_wildcards(text: &str) -> bool {
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => {
                chars.next();
            }
            '*' | '?' | '[' => return true,
            _ => {}
        }
    }
    false
}

/// Removes the escapes of a text without wildcards.
pub fn unescape(text: &str) -> String {
    let mut chars = text.chars();
    let mut plain = String::with_capacity(text.len());
    while let Some(c) = chars.next() {
        plain.push(if c == '\\' { chars.next().unwrap_or('\\') } else { c });
    }
    plain
}

/// Whether `name`, a single component, fits `pattern`. What [`check`] refuses fits nothing.
pub fn glob(pattern: &str, name: &str) -> bool {
    let mut chars = pattern.chars().peekable();
    let mut tokens = Vec::new();
    while let Some(c) = chars.next() {
        let Ok(token) = Token::read(c, &mut chars) else { return false };
        tokens.push(token);
    }
    fits(&tokens, &name.chars().collect::<Vec<_>>())
}

/// Whether the tokens fit the whole text. Takes time in the order of both lengths.
pub(super) fn fits(tokens: &[Token], text: &[char]) -> bool {
    let count = text.len();
    // `reach[i]`: the tokens seen so far, from the back, fit the text from `i` on.
    let mut reach = vec![false; count + 1];
    let mut next = reach.clone();
    reach[count] = true;
    for token in tokens.iter().rev() {
        // `**/` may end behind any slash, or take nothing.
        let mut behind_slash = false;
        for i in (0..=count).rev() {
            let here = text.get(i).copied();
            behind_slash |= here == Some('/') && reach[i + 1];
            next[i] = match token {
                Token::Everything => true,
                Token::Star => reach[i] || here.is_some_and(|c| c != '/') && next[i + 1],
                Token::AnyStart => reach[i] || here.is_some() && next[i + 1],
                Token::Directories => reach[i] || behind_slash,
                Token::Char(wanted) => here == Some(*wanted) && reach[i + 1],
                Token::One => here.is_some_and(|c| c != '/') && reach[i + 1],
                // Unlike `?`, a class takes a slash, too.
                Token::Class { negated, ranges } => here.is_some_and(|c| {
                    let inside = ranges.iter().any(|(low, high)| *low <= c && c <= *high);
                    inside != *negated && reach[i + 1]
                }),
            };
        }
        std::mem::swap(&mut reach, &mut next);
    }
    reach[0]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcards_stay_inside_one_directory() {
        let fit = [
            ("*", "a"),
            ("*.c", "a.c"),
            ("a?c", "abc"),
            ("a?c", "aüc"),
            ("a/*", "a/b"),
            ("[a-c]x", "bx"),
            ("[^a]x", "bx"),
            (r"\*", "*"),
            (r"[\]]", "]"),
            ("*", ".hidden"),
        ];
        for (pattern, path) in fit {
            assert!(glob(pattern, path), "{pattern} should fit {path}");
        }
        let miss = [
            ("*", "a/b"),
            ("?", "/"),
            ("a?c", "ac"),
            ("[a-", "a"),
            ("[]a]", "a"),
            ("**", "a/b"),
            (r"\", r"\"),
        ];
        for (pattern, path) in miss {
            assert!(!glob(pattern, path), "{pattern} should not fit {path}");
        }
    }

    #[test]
    fn a_source_that_buildkit_refuses_or_reads_otherwise_is_refused() {
        for right in ["a*", "a/*/b?", r"a\-*", "[a-c]x", r"[\]]", "a^b", "[!a]*"] {
            assert_eq!(check(right), Ok(()), "{right}");
        }
        let wrong = [
            "a[",
            "[a",
            "x/[",
            "[z/a]*",
            "[]a]",
            "[-a]*",
            r"a*\",
            r"\d*",
            r"[\a]*",
            "[[:alpha:]]*",
            "a^*",
            r"\é*",
            r"\*",
            r"a\sub",
            r"p\-q/f*",
        ];
        for wrong in wrong {
            assert!(check(wrong).is_err(), "{wrong}");
        }
    }
}
