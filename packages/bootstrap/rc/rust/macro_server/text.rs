//! Tokens from and to text, for macros that call `parse` or `to_string`. Comments are refused.

use proc_macro::Delimiter;
use proc_macro::bridge::{Ident, LitKind, Punct};

use crate::tokens::{Literal, Span, Stream, Tree, group};

const DELIMITERS: [(char, char, Delimiter); 3] =
    [('(', ')', Delimiter::Parenthesis), ('[', ']', Delimiter::Bracket), ('{', '}', Delimiter::Brace)];

fn is_word(c: char) -> bool {
    c == '_' || c.is_alphanumeric()
}

fn is_operator(c: char) -> bool {
    "=<>!~+-*/%^&|@.,;:#$?".contains(c)
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_at(text.len() - text.trim_start_matches(is_word).len())
}

/// Splits off a number without its suffix.
fn split_number(text: &str) -> Option<(LitKind, &str, &str)> {
    fn skip_digits(text: &str, radix: u32) -> &str {
        text.trim_start_matches(|c: char| c == '_' || c.is_digit(radix))
    }
    text.strip_prefix(|c: char| c.is_ascii_digit())?;
    let (mut kind, mut rest) = (LitKind::Integer, skip_digits(text, 10));
    if matches!(text.get(..2), Some("0x" | "0o" | "0b")) {
        rest = skip_digits(&text[2..], 16);
    } else {
        if let Some(fraction) = rest.strip_prefix('.')
            && !fraction.starts_with(|c: char| c == '.' || c == '_' || c.is_alphabetic())
        {
            (kind, rest) = (LitKind::Float, skip_digits(fraction, 10));
        }
        if let Some(exponent) = rest.strip_prefix(['e', 'E']) {
            (kind, rest) =
                (LitKind::Float, skip_digits(exponent.strip_prefix(['+', '-']).unwrap_or(exponent), 10));
        }
    }
    Some((kind, &text[..text.len() - rest.len()], rest))
}

/// Splits off a string or character, and gives it without its quotes.
fn split_quoted(text: &str) -> Option<(LitKind, &str, &str)> {
    let (prefix, fenced) = split_word(text);
    let quoted = fenced.trim_start_matches('#');
    let hashes = u8::try_from(fenced.len() - quoted.len()).ok()?;
    let quote = quoted.chars().next()?;
    let kind = match (prefix, hashes, quote) {
        ("", 0, '\'') => LitKind::Char,
        ("b", 0, '\'') => LitKind::Byte,
        ("", 0, '"') => LitKind::Str,
        ("b", 0, '"') => LitKind::ByteStr,
        ("c", 0, '"') => LitKind::CStr,
        ("r", _, '"') => LitKind::StrRaw(hashes),
        ("br", _, '"') => LitKind::ByteStrRaw(hashes),
        ("cr", _, '"') => LitKind::CStrRaw(hashes),
        _ => return None,
    };
    let (inside, close) = (&quoted[1..], format!("{quote}{}", "#".repeat(hashes.into())));
    let mut rest = inside.chars();
    while !rest.as_str().starts_with(&close) {
        if rest.next()? == '\\' && !prefix.ends_with('r') {
            rest.next();
        }
    }
    let content = &inside[..inside.len() - rest.as_str().len()];
    let is_lifetime = kind == LitKind::Char && !content.starts_with('\\') && content.chars().count() != 1;
    (!is_lifetime).then(|| (kind, content, &rest.as_str()[close.len()..]))
}

fn split_literal(text: &str, span: Span) -> Option<(Literal, &str)> {
    let (kind, symbol, rest) = split_number(text).or_else(|| split_quoted(text))?;
    let (suffix, rest) = split_word(rest);
    Some((
        Literal { kind, symbol: symbol.into(), suffix: (!suffix.is_empty()).then(|| suffix.into()), span },
        rest,
    ))
}

/// Parses exactly one literal, which may be a negative number.
pub fn parse_literal(text: &str, span: Span) -> Result<Literal, String> {
    let magnitude = text.strip_prefix('-').filter(|rest| split_number(rest).is_some());
    let Some((mut literal, "")) = split_literal(magnitude.unwrap_or(text), span) else {
        return Err(format!("{text:?} is not a literal"));
    };
    if magnitude.is_some() {
        literal.symbol = format!("-{}", literal.symbol).into();
    }
    Ok(literal)
}

/// Parses trees up to the delimiter `close`, or to the end if there is none. Returns what follows.
pub fn parse(mut text: &str, close: Option<char>) -> Result<(Stream, &str), String> {
    let mut trees = Vec::new();
    loop {
        text = text.trim_start();
        let mut rest = text.chars();
        if rest.next() == close {
            return Ok((Stream::new(trees), rest.as_str()));
        }
        let (tree, rest) = parse_tree(text)?;
        trees.push(tree);
        text = rest;
    }
}

fn parse_tree(text: &str) -> Result<(Tree, &str), String> {
    let span = Span::CALL_SITE;
    let first = text.chars().next().ok_or("a delimiter is not closed")?;
    if let Some((literal, rest)) = split_literal(text, span) {
        Ok((Tree::Literal(literal), rest))
    } else if let Some(&(_, close, delimiter)) = DELIMITERS.iter().find(|known| known.0 == first) {
        let (stream, rest) = parse(&text[1..], Some(close))?;
        Ok((group(delimiter, stream, span), rest))
    } else if is_word(first) {
        let raw = text.strip_prefix("r#");
        let (name, rest) = split_word(raw.unwrap_or(text));
        Ok((Tree::Ident(Ident { sym: name.into(), is_raw: raw.is_some(), span }), rest))
    } else if first == '\'' || is_operator(first) && !matches!(text.get(..2), Some("//" | "/*")) {
        let joint = first == '\'' || text[1..].starts_with(is_operator);
        Ok((Tree::Punct(Punct { ch: first as u8, joint, span }), &text[1..]))
    } else {
        Err(format!("no token begins {text:?}"))
    }
}

pub fn print_literal(literal: &Literal) -> String {
    let (prefix, hashes, quote) = match literal.kind {
        LitKind::Integer | LitKind::Float | LitKind::ErrWithGuar => ("", 0, ""),
        LitKind::Char => ("", 0, "'"),
        LitKind::Byte => ("b", 0, "'"),
        LitKind::Str => ("", 0, "\""),
        LitKind::ByteStr => ("b", 0, "\""),
        LitKind::CStr => ("c", 0, "\""),
        LitKind::StrRaw(hashes) => ("r", hashes, "\""),
        LitKind::ByteStrRaw(hashes) => ("br", hashes, "\""),
        LitKind::CStrRaw(hashes) => ("cr", hashes, "\""),
    };
    let fence = "#".repeat(hashes.into());
    [prefix, &fence, quote, &literal.symbol, quote, &fence, literal.suffix.as_deref().unwrap_or("")].concat()
}

/// Prints a space after every token but joint punctuation. rustc promises no particular spacing.
pub fn print(stream: &Stream) -> String {
    let mut text = String::new();
    for tree in stream.trees() {
        match tree {
            Tree::Ident(ident) => text.extend([if ident.is_raw { "r#" } else { "" }, &ident.sym]),
            Tree::Literal(literal) => text += &print_literal(literal),
            Tree::Punct(punct) => text.push(punct.ch.into()),
            Tree::Group(group) => {
                let delimiters = DELIMITERS.iter().find(|known| known.2 == group.delimiter);
                text.extend(delimiters.map(|known| known.0));
                text.extend(group.stream.as_ref().map(print));
                text.extend(delimiters.map(|known| known.1));
            }
        }
        if !matches!(tree, Tree::Punct(Punct { joint: true, .. })) {
            text.push(' ');
        }
    }
    text.trim_end().to_owned()
}
