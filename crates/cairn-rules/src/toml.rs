//! Reading TOML 1.0, and no more.
//!
//! Newer readers take TOML 1.1, older ones do not. A file that only some verifiers can read
//! would be a policy for some and none for others, so what 1.1 added is refused: `\e` and
//! `\xHH` in strings, and line breaks or a comma before the end of `{ … }`.

use crate::prelude::*;
use serde::de::DeserializeOwned;
use toml_parser::Source;
use toml_parser::lexer::TokenKind;

/// Reads a document; the error is for people.
pub fn read<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    match newer(text) {
        Some(what) => Err(format!("{what}: that is TOML 1.1, and not every verifier reads it")),
        None => toml::from_str(text).map_err(|error| {
            // The library's own wording quotes the whole line, however long that is.
            let before = &text.as_bytes()[..error.span().map_or(0, |span| span.start.min(text.len()))];
            format!("line {}: {:.300}", before.split(|byte| *byte == b'\n').count(), error.message())
        }),
    }
}

/// What of the text is TOML 1.1.
fn newer(text: &str) -> Option<&'static str> {
    use TokenKind::{
        BasicString, Comma, Comment, LeftCurlyBracket, LeftSquareBracket, MlBasicString, Newline,
        RightCurlyBracket, RightSquareBracket, Whitespace,
    };
    let mut open: Vec<TokenKind> = Vec::new();
    let mut last = Newline;
    for token in Source::new(text).lex() {
        let kind = token.kind();
        let inline = open.last() == Some(&LeftCurlyBracket);
        let raw = text.get(token.span().start()..token.span().end()).unwrap_or_default();
        match kind {
            Newline | Comment if inline => return Some("a line ends inside { }"),
            RightCurlyBracket if inline && last == Comma => return Some("a comma before }"),
            BasicString | MlBasicString if has_new_escape(raw) => return Some(r"\e or \x in a string"),
            LeftCurlyBracket | LeftSquareBracket => open.push(kind),
            RightCurlyBracket | RightSquareBracket => drop(open.pop()),
            Whitespace => continue,
            _ => {}
        }
        last = kind;
    }
    None
}

fn has_new_escape(raw: &str) -> bool {
    let mut letters = raw.chars();
    while let Some(letter) = letters.next() {
        if letter == '\\' && matches!(letters.next(), Some('e' | 'x')) {
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::newer;

    #[test]
    fn a_policy_that_only_some_verifiers_can_read_is_refused() {
        for text in [
            r#"a = "\e""#,
            r#"a = "\x41""#,
            "a = \"\"\"\n\\x41\"\"\"",
            "a = { b = 1, }",
            "a = { b = 1 , }",
            "a = {\n b = 1 }",
            "a = { b = 1 # one\n}",
            "a = [{ b = [\n1], c = { d = 1,} }]",
        ] {
            assert!(newer(text).is_some(), "{text}");
        }
        for text in [
            r#"a = "\\e\u0041" # \x {"#,
            r"a = '\e\x41 {'",
            "a = '''\n{\\e'''",
            "a = { b = [\n1,\n], c = 2 }\n[t]\nx = 1\n",
            "[[key]]\na = [ # none\n]\n",
        ] {
            assert_eq!(newer(text), None, "{text}");
        }
    }
}
