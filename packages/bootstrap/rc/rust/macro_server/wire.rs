//! What rc and the macro server send each other.
//!
//! Everything is a record, `TAG PLACE CONTEXT LENGTH TEXT` and a newline, with single spaces. The tag is one character,
//! the numbers are decimal, and the text has LENGTH bytes.
//!
//! ```text
//! greeting = (b | a | d)* end     once, from the server: each function-like, attribute and derive macro;
//!                                 the text is its crate, its name and any helper attributes, with spaces between
//! request  = e* m stream stream   e: NAME=VALUE in the calling crate's environment; m: the macro's crate and name;
//!                                 an attribute's arguments, or an empty stream; the input
//! answer   = stream               on any failure, the server says why on its standard error and exits
//! stream   = tree* end
//! tree     = i | r                an identifier, which may be `_` or `$crate`; a raw one without its `r#`
//!          | l                    a literal as it is written, without a sign
//!          | p | j                one character of punctuation: alone, or joint with the next; `'a` is j and i
//!          | ("(" | "[" | "{" | "0") stream      a group; 0 has no delimiters
//! end      = ")"
//! ```
//!
//! In each request, rc numbers the spans as it likes, except that 0 is the call site, 1 the mixed site and 2 the
//! definition site. A token has the position of the span PLACE, and the hygiene of the span CONTEXT.

use std::io::{self, BufRead, Write};

use proc_macro::Delimiter;
use proc_macro::bridge::{Ident, Punct};

use crate::text;
use crate::tokens::{Span, Stream, Tree, group};

pub struct Record {
    pub tag: u8,
    pub span: Span,
    pub text: String,
}

const GROUPS: [(u8, Delimiter); 4] = [
    (b'(', Delimiter::Parenthesis),
    (b'[', Delimiter::Bracket),
    (b'{', Delimiter::Brace),
    (b'0', Delimiter::None),
];

fn read_number(input: &mut impl BufRead) -> io::Result<u32> {
    let mut digits = Vec::new();
    input.read_until(b' ', &mut digits)?;
    String::from_utf8_lossy(&digits).trim_end().parse().map_err(io::Error::other)
}

pub fn read_record(input: &mut impl BufRead) -> io::Result<Record> {
    let mut tag = [0; 2];
    input.read_exact(&mut tag)?;
    let span = Span { place: read_number(input)?, context: read_number(input)? };
    let mut text = vec![0; read_number(input)? as usize + 1];
    input.read_exact(&mut text)?;
    if text.pop() != Some(b'\n') {
        return Err(io::Error::other("a record does not end with a newline"));
    }
    Ok(Record { tag: tag[0], span, text: String::from_utf8(text).map_err(io::Error::other)? })
}

pub fn read_stream(input: &mut impl BufRead) -> io::Result<Stream> {
    let mut trees = Vec::new();
    loop {
        let Record { tag, span, text } = read_record(input)?;
        trees.push(match (tag, text.as_bytes()) {
            (b')', _) => return Ok(Stream::new(trees)),
            (b'i' | b'r', _) => Tree::Ident(Ident { sym: text.into(), is_raw: tag == b'r', span }),
            (b'l', _) => Tree::Literal(text::parse_literal(&text, span).map_err(io::Error::other)?),
            (b'p' | b'j', &[ch]) => Tree::Punct(Punct { ch, joint: tag == b'j', span }),
            _ => match GROUPS.iter().find(|group| group.0 == tag) {
                Some(&(_, delimiter)) => group(delimiter, read_stream(input)?, span),
                None => {
                    return Err(io::Error::other(format!("the record {} {text:?} is no token", tag as char)));
                }
            },
        });
    }
}

pub fn write_record(output: &mut impl Write, tag: u8, span: Span, text: &str) -> io::Result<()> {
    writeln!(output, "{} {} {} {} {text}", tag as char, span.place, span.context, text.len())
}

pub fn write_stream(output: &mut impl Write, trees: &[Tree]) -> io::Result<()> {
    for tree in trees {
        match tree {
            Tree::Ident(ident) => {
                write_record(output, if ident.is_raw { b'r' } else { b'i' }, ident.span, &ident.sym)?
            }
            Tree::Literal(literal) => {
                write_record(output, b'l', literal.span, &text::print_literal(literal))?
            }
            Tree::Punct(punct) => {
                let tag = if punct.joint { b'j' } else { b'p' };
                write_record(output, tag, punct.span, &char::from(punct.ch).to_string())?;
            }
            Tree::Group(group) => {
                let tag = GROUPS
                    .iter()
                    .find(|known| known.1 == group.delimiter)
                    .expect("GROUPS has every delimiter")
                    .0;
                write_record(output, tag, group.span.entire, "")?;
                write_stream(output, group.stream.as_ref().map_or(&[], Stream::trees))?;
            }
        }
    }
    write_record(output, b')', Span::CALL_SITE, "")
}
