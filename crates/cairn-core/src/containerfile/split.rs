//! Cutting a logical line into its words: three ways, as the instructions want it.
//!
//! | way | used by |
//! |---|---|
//! | [`blanks`] | `FROM COPY ADD EXPOSE VOLUME`: at white space, whatever the quotes |
//! | [`quoted`] | `ENV LABEL ARG`: at white space outside quotes |
//! | [`json`] | `["a", "b"]` |

use super::Word;
use crate::json;

/// Parts words that cross no line end.
fn is_blank(c: char) -> bool {
    matches!(c, '\t' | '\u{b}' | '\u{c}' | '\r' | ' ')
}

/// Splits at white space.
pub(super) fn blanks(line: &Word) -> Vec<Word> {
    let (mut words, mut start) = (Vec::new(), 0);
    for word in line.text.split(is_blank) {
        if !word.is_empty() {
            words.push(line.slice(start..start + word.len()));
        }
        // Every blank is one byte.
        start += word.len() + 1;
    }
    words
}

/// The first word, and what stands behind it.
pub(super) fn first(line: &Word) -> (Word, Word) {
    let end = line.text.find(is_blank).unwrap_or(line.text.len());
    (line.slice(0..end), line.slice_from(end).trim())
}

/// Splits at white space outside quotes; quotes and escapes stay in the words.
///
/// A quote that is never closed takes all the rest; expanding the word says so. A
/// lone escape character at the very end is dropped.
pub(super) fn quoted(line: &Word, escape: char) -> Vec<Word> {
    let mut words = Vec::new();
    let mut start: Option<usize> = None;
    let mut quote: Option<char> = None;
    let mut end = line.text.len();
    let mut chars = line.text.char_indices();
    while let Some((at, c)) = chars.next() {
        if start.is_none() && !c.is_whitespace() {
            start = Some(at);
        }
        let Some(from) = start else { continue };
        if quote.is_none() && c.is_whitespace() {
            words.push(line.slice(from..at));
            start = None;
        } else if c == escape && quote != Some('\'') {
            if chars.next().is_none() {
                end = at;
            }
        } else if quote == Some(c) {
            quote = None;
        } else if quote.is_none() && matches!(c, '\'' | '"') {
            quote = Some(c);
        }
    }
    words.extend(start.filter(|from| *from < end).map(|from| line.slice(from..end)));
    words
}

/// Why a text that begins like a JSON array gives no words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NoJson {
    /// It is not valid JSON: then it is no list at all, but plain text.
    Invalid,
    /// An element, at this offset, is no string.
    NotAString(usize),
    /// Behind the list, from this offset on, stands something else.
    MoreBehind(usize),
}

/// Reads `["a", "b"]`, nothing behind it.
pub(super) fn json(line: &Word) -> Result<Vec<Word>, NoJson> {
    let text = &line.text;
    let list = json::strings(text).ok_or(NoJson::Invalid)?;
    let behind = text[list.end..].trim_start_matches([' ', '\t', '\r', '\n']);
    match list.other {
        Some(at) => Err(NoJson::NotAString(at)),
        None if !behind.is_empty() => Err(NoJson::MoreBehind(text.len() - behind.len())),
        None => Ok(list.strings.into_iter().map(|pieces| decoded(line, pieces)).collect()),
    }
}

/// A string of a list, each character where it is written.
fn decoded(line: &Word, pieces: json::Pieces) -> Word {
    let mut word = Word::at(line.locate(pieces.first().map_or(0, |(_, place)| place.start)));
    for (piece, place) in pieces {
        let is_plain = piece == line.text[place.clone()];
        for (at, c) in piece.char_indices() {
            let width = if is_plain { c.len_utf8() } else { place.len() };
            word.push_char(c, line.locate(place.start + at), width as u32);
        }
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(text: &str) -> Word {
        let mut word = Word::at(0);
        word.push(text, 0);
        word
    }

    fn texts(words: &[Word]) -> Vec<&str> {
        words.iter().map(|word| word.text.as_str()).collect()
    }

    #[test]
    fn quotes_hold_words_together_only_where_they_should() {
        let table: &[(&str, &[&str], &[&str])] = &[
            ("a b", &["a", "b"], &["a", "b"]),
            (" a \t b ", &["a", "b"], &["a", "b"]),
            ("a=\"b c\" d", &["a=\"b", "c\"", "d"], &["a=\"b c\"", "d"]),
            ("a='b c' d", &["a='b", "c'", "d"], &["a='b c'", "d"]),
            ("a\\ b c", &["a\\", "b", "c"], &["a\\ b", "c"]),
            ("a=\"\\\" b\" c", &["a=\"\\\"", "b\"", "c"], &["a=\"\\\" b\"", "c"]),
            ("a='\\' b", &["a='\\'", "b"], &["a='\\'", "b"]),
            ("a=\"b c", &["a=\"b", "c"], &["a=\"b c"]),
            ("a b\\", &["a", "b\\"], &["a", "b"]),
            ("a \\", &["a", "\\"], &["a"]),
            ("'' x", &["''", "x"], &["''", "x"]),
            ("", &[], &[]),
        ];
        for (text, plain, kept) in table {
            assert_eq!(texts(&blanks(&line(text))), *plain, "{text}");
            assert_eq!(texts(&quoted(&line(text), '\\')), *kept, "{text}");
        }
    }

    #[test]
    fn json_is_a_list_of_strings_or_nothing() {
        let table: &[(&str, Result<&[&str], NoJson>)] = &[
            ("[]", Ok(&[])),
            (r#"["a", "b c"]"#, Ok(&["a", "b c"])),
            (r#"[ "a" , "b" ] "#, Ok(&["a", "b"])),
            (r#"["\"\\\/\b\f\n\r\tä\u00e4\ud83d\ude00"]"#, Ok(&["\"\\/\u{8}\u{c}\n\r\tää😀"])),
            (r#"["\ud83d"]"#, Ok(&["\u{fffd}"])),
            (r#"["a", 'b']"#, Err(NoJson::Invalid)),
            (r#"["a",]"#, Err(NoJson::Invalid)),
            (r#"["a"] && b"#, Err(NoJson::MoreBehind(6))),
            (r#"["a"]  # b"#, Err(NoJson::MoreBehind(7))),
            (r#"["a""#, Err(NoJson::Invalid)),
            (r#"["\x"]"#, Err(NoJson::Invalid)),
            ("[ -f x ]", Err(NoJson::Invalid)),
            ("[1, \"a\"]", Err(NoJson::NotAString(1))),
            ("[\"a\", null]", Err(NoJson::NotAString(6))),
            (r#"["a", ["b"], {"c": 1, "c": 2.5e-3}] d"#, Err(NoJson::NotAString(6))),
            ("[ 1.5 -lt 2 ]", Err(NoJson::Invalid)),
            ("[ 01 ]", Err(NoJson::Invalid)),
            (&format!("{}{}", "[".repeat(100), "]".repeat(100)), Err(NoJson::NotAString(1))),
            (r#"["\ud83d\u0041"]"#, Ok(&["\u{fffd}A"])),
        ];
        for (text, want) in table {
            let found = json(&line(text));
            let found = found.as_deref().map(texts).map_err(|why| *why);
            assert_eq!(found, want.map(<[_]>::to_vec), "{text}");
        }
    }

    #[test]
    fn decoded_characters_are_found_where_they_are_written() {
        let words = json(&line(r#"["\u00e4x"]"#)).expect("valid");
        assert_eq!(words[0].locate(0), 2);
        assert_eq!(words[0].locate("ä".len()), 8);
    }
}
