//! Text that somebody else wrote: read whatever program saved it, shown so that it stays text.
//!
//! ```
//! use cairn_format::text;
//! assert_eq!(text::visible("a\nb\x1b[2J\u{202e}c"), "a\nb\\u{1b}[2J\\u{202e}c");
//! assert_eq!(text::visible_line(b"x\ntrusted\xff"), "x\\ntrusted\\xff");
//! assert_eq!(text::decode(b"\xef\xbb\xbfa"), Ok("a".into()));
//! ```

use std::borrow::Cow;
use std::io::{self, Read, Write};
use std::ops::Range;
use std::path::Path;

use crate::digest::Digest;

/// Why bytes are not text. Worded to follow the name of the file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotText {
    #[error("line {0} is not UTF-8; if the file is in UTF-16 or Latin-1, save it as UTF-8")]
    NotUtf8(usize),
    /// Other programs see one line there, so an ignore file or a table would silently lose entries.
    #[error("line {0} has a carriage return without a line feed; save the file with LF or CRLF line ends")]
    LoneReturn(usize),
}

/// The text in `bytes`: UTF-8, or what a byte order mark says. The mark is removed.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let (text, _, is_damaged) = encoding_rs::UTF_8.decode(bytes);
    let line = |offset| line_at(text.as_bytes(), offset);
    if let Some(offset) = text.find(|c| c == '\0' || is_damaged && c == char::REPLACEMENT_CHARACTER) {
        return Err(NotText::NotUtf8(line(offset)));
    }
    // Ignore files name macOS's file `Icon\r` as `Icon\r\r` or `Icon[\r]`.
    let is_lone = |offset: &usize| text[offset + 1..].starts_with(|next| !"\r\n]".contains(next));
    match text.match_indices('\r').map(|(offset, _)| offset).find(is_lone) {
        Some(offset) => Err(NotText::LoneReturn(line(offset))),
        None => Ok(text),
    }
}

/// The text of a file that a person has saved, by [`decode`].
pub fn read(path: impl AsRef<Path>) -> io::Result<String> {
    Ok(decode(&std::fs::read(path)?).map_err(io::Error::other)?.into_owned())
}

/// The text in `bytes` as it stands, for files whose bytes are hashed, or read by other programs too.
pub fn utf8(bytes: &[u8]) -> Result<&str, NotText> {
    let not_text = |offset| NotText::NotUtf8(line_at(bytes, offset));
    let text = str::from_utf8(bytes).map_err(|error| not_text(error.valid_up_to()))?;
    text.find('\0').map_or(Ok(text), |offset| Err(not_text(offset)))
}

/// The number of the line at an offset, counted from 1.
fn line_at(text: &[u8], offset: usize) -> usize {
    text.iter().take(offset).filter(|byte| **byte == b'\n').count() + 1
}

/// A parser's complaint about a part of `text`. Parsers quote their input, however long it is, so this cuts it short.
pub fn complaint(text: &str, part: Option<Range<usize>>, message: &str) -> String {
    let place = part.map(|part| format!("line {}: ", line_at(text.as_bytes(), part.start)));
    format!("{}{:.300}", place.unwrap_or_default(), message.trim_end())
}

/// Reads a SHA-256 as other tools write it: in capitals or not, behind `sha256:` or not.
pub fn hash(text: &str) -> Option<Digest> {
    let text = text.to_ascii_lowercase();
    Digest::from_hex(text.strip_prefix("sha256:").unwrap_or(&text)).ok()
}

/// Text of several lines, safe to print: a character that acts on a terminal, changes the
/// direction of others, has no width or only looks like a blank is shown as `\u{…}`, a byte
/// that is not UTF-8 as `\x…`. Line feeds and tabs stay.
pub fn visible(text: impl AsRef<[u8]>) -> String {
    escape(text.as_ref(), &['\n', '\t'])
}

/// As [`visible`], for a name or a message: line feeds and tabs are shown as `\n` and `\t`.
pub fn visible_line(text: impl AsRef<[u8]>) -> String {
    escape(text.as_ref(), &[])
}

/// Prints text of any length as [`visible`] shows it.
pub fn print(mut from: impl Read, mut to: impl Write) -> io::Result<()> {
    let mut buffer = vec![0; 1 << 16];
    let mut held = 0;
    loop {
        let read = from.read(&mut buffer[held..])?;
        let end = held + read;
        // The first half of a character waits for the other one.
        let whole = if read == 0 { end } else { end - begun(&buffer[..end]) };
        to.write_all(visible(&buffer[..whole]).as_bytes())?;
        if read == 0 {
            return Ok(());
        }
        buffer.copy_within(whole..end, 0);
        held = end - whole;
    }
}

/// How many bytes at the end are the beginning of a character.
fn begun(bytes: &[u8]) -> usize {
    let lead = bytes.iter().rev().take(3).position(|byte| byte & 0xc0 != 0x80);
    lead.map_or(0, |behind| {
        let width = bytes[bytes.len() - 1 - behind].leading_ones() as usize;
        if (behind + 2..=4).contains(&width) { behind + 1 } else { 0 }
    })
}

fn escape(bytes: &[u8], kept: &[char]) -> String {
    let mut shown = String::with_capacity(bytes.len());
    for part in bytes.utf8_chunks() {
        for c in part.valid().chars() {
            match is_visible(c) || kept.contains(&c) {
                true => shown.push(c),
                false => shown.extend(c.escape_default()),
            }
        }
        shown.extend(part.invalid().iter().flat_map(|byte| byte.escape_ascii()).map(char::from));
    }
    shown
}

/// Whether a character is seen for what it is.
pub fn is_visible(c: char) -> bool {
    match c {
        ' '..='~' => true,
        '\0'..='\u{9f}' => false,
        // Letters and marks without any shape (Unicode's Default_Ignorable_Code_Point).
        '\u{34f}'
        | '\u{115f}'..='\u{1160}'
        | '\u{17b4}'..='\u{17b5}'
        | '\u{180b}'..='\u{180f}'
        | '\u{3164}'
        | '\u{fe00}'..='\u{fe0f}'
        | '\u{ffa0}'
        | '\u{e0000}'..='\u{e0fff}' => false,
        _ => is_printable(c),
    }
}

/// Letters, marks, numbers, punctuation, symbols and the plain blank: what Go prints, too.
///
/// Rust's own escaping draws the same line, so its table is used; behind another character
/// it does not escape combining marks.
pub fn is_printable(c: char) -> bool {
    let mut pair = [b'x'; 5];
    let length = c.encode_utf8(&mut pair[1..]).len() + 1;
    let pair = std::str::from_utf8(&pair[..length]).expect("two characters");
    matches!(c, '\'' | '"' | '\\') || pair.escape_debug().skip(1).eq([c])
}

/// `CVE-YEAR-NUMBER`, wherever it stands, in any case.
pub fn cve_numbers(text: &str) -> Vec<String> {
    let text = text.to_ascii_uppercase();
    let digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
    let number = |rest: &str| {
        let number = rest.get(5..).filter(|_| digits(rest) == 4 && rest.as_bytes()[4] == b'-')?;
        Some(digits(number))
            .filter(|length| *length >= 4)
            .map(|length| format!("CVE-{}", &rest[..5 + length]))
    };
    text.split("CVE-").skip(1).filter_map(number).collect()
}

/// `1 package`, `2 packages`.
pub fn count(number: usize, what: &str) -> String {
    format!("{number} {what}{}", if number == 1 { "" } else { "s" })
}

/// `1536` as `1.5 KiB`.
pub fn size(bytes: u64) -> String {
    let units = ["B", "KiB", "MiB", "GiB", "TiB"];
    let mut value = bytes as f64;
    let mut unit = 0;
    while value >= 1024.0 && unit + 1 < units.len() {
        value /= 1024.0;
        unit += 1;
    }
    if unit == 0 { format!("{bytes} B") } else { format!("{value:.1} {}", units[unit]) }
}

/// Readable by a person: UTF-8 without control characters but tab and line ends.
pub fn is_text(bytes: &[u8]) -> bool {
    std::str::from_utf8(bytes)
        .is_ok_and(|t| !t.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t' | '\r')))
}

/// The text without the user name and password of any URL in it.
pub fn redact(text: &str) -> String {
    let mut parts = text.split("://");
    let mut clean = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let url = part.split(|c: char| c.is_whitespace() || c == '"').next().unwrap_or_default();
        let authority = url.split('/').next().unwrap_or_default();
        // A password with an unescaped slash looks like a port that is not a number.
        let bad_port = !authority.starts_with('[')
            && authority.split_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_err());
        let end = authority.rfind('@').or_else(|| url.find('@').filter(|_| bad_port));
        clean += "://";
        clean += &part[end.map_or(0, |at| at + 1)..];
    }
    clean
}

/// Quotes a word for the shell, if necessary.
pub fn quote(word: &str) -> String {
    match word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/:.,_@+-".contains(&byte)) {
        true => word.to_owned(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    }
}

/// Bytes as text for a message or a guess. What is not UTF-8 is replaced.
pub fn lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// The lines of a table with their numbers, except for blank ones and comments.
pub fn table_lines(text: &str) -> impl Iterator<Item = (&str, usize)> {
    text.lines().zip(1..).filter(|(line, _)| line.trim_start().starts_with(|first| first != '#'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_loses_its_password_and_nothing_else() {
        for login in ["u:p@", "token@", "u:p@q@", "u:p/q@", ""] {
            let text = |login: &str| format!("see http://{login}h:80/a@b and \"https://{login}h\", me@h");
            assert_eq!(redact(&text(login)), text(""));
        }
    }

    #[test]
    fn numbers_are_found_in_the_names_of_patches() {
        let text = "CVE-2025-9086.patch x/cve-2024-12345_part2.patch CVE-20-1 CVE-2024-1 (CVE-2023-0001, CVE-2023-0002)";
        assert_eq!(cve_numbers(text), ["CVE-2025-9086", "CVE-2024-12345", "CVE-2023-0001", "CVE-2023-0002"]);
    }

    #[test]
    fn nothing_acts_on_a_terminal_or_hides_from_a_reader() {
        let table = [
            ("a\tb\r\n\x1b[2Jc", "a\tb\\r\n\\u{1b}[2Jc"),
            ("if (x) {\u{202e} \u{2066}// é", "if (x) {\\u{202e} \\u{2066}// é"),
            ("\u{9b}31m\u{7f}\0", "\\u{9b}31m\\u{7f}\\u{0}"),
            ("a\u{a0}b\u{200b}\u{feff}\u{3164}\u{e0041}", "a\\u{a0}b\\u{200b}\\u{feff}\\u{3164}\\u{e0041}"),
            ("it's \"ä\" \\ e\u{301} 漢字 😀", "it's \"ä\" \\ e\u{301} 漢字 😀"),
        ];
        for (text, want) in table {
            assert_eq!(visible(text), want);
        }
        assert_eq!(visible_line("a\nError: none\t"), "a\\nError: none\\t");
        assert_eq!(visible(b"\xff\xc3"), "\\xff\\xc3");
    }

    #[test]
    fn a_character_cut_in_two_by_a_buffer_stays_whole() {
        struct Bytes<'a>(&'a [u8]);
        impl Read for Bytes<'_> {
            fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
                let Some((first, rest)) = self.0.split_first() else { return Ok(0) };
                into[0] = *first;
                self.0 = rest;
                Ok(1)
            }
        }
        for text in [
            &b"a\xc3\xa4 \xf0\x9f\x98\x80\x1b\n"[..],
            b"\xf0\x9f\x98",
            b"\x80\x80\x80\x80\xe2\x82(",
            b"\xff\xf8a",
        ] {
            let mut shown = Vec::new();
            print(Bytes(text), &mut shown).expect("a vector takes everything");
            assert_eq!(String::from_utf8(shown), Ok(visible(text)));
        }
    }

    #[test]
    fn a_file_gives_its_text_or_the_line_that_is_wrong() {
        let little = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
        let big = |text: &str| text.encode_utf16().flat_map(u16::to_be_bytes).collect::<Vec<u8>>();
        let marked = "\u{feff}Müller\r\nIcon[\r]";
        for bytes in [little(marked), big(marked), marked.into(), marked[3..].into()] {
            assert_eq!(decode(&bytes).as_deref(), Ok(&marked[3..]));
        }
        assert_eq!(decode(&little(".env")), Err(NotText::NotUtf8(1)));
        assert_eq!(decode(b"a\nb\nM\xfcller\n"), Err(NotText::NotUtf8(3)));
        assert_eq!(decode(b"a\r\n# b\r.env\r"), Err(NotText::LoneReturn(2)));
    }

    #[test]
    fn a_hash_from_another_tool_is_the_same_hash() {
        let digest = Digest::of(b"x");
        let hex = digest.hex();
        for text in [hex.clone(), hex.to_uppercase(), format!("sha256:{hex}"), format!("SHA256:{hex}")] {
            assert_eq!(hash(&text), Some(digest), "{text}");
        }
        assert_eq!(hash(&hex[1..]), None);
    }
}
