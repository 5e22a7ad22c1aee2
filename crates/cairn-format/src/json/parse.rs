//! Reading a JSON document that can be understood in one way only.

use std::collections::BTreeSet;
use std::ops::Range;

use super::Value;

/// How many arrays and objects may lie inside each other.
pub const MAX_DEPTH: usize = 64;

/// Where a document stops being one, and why.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid JSON at byte {offset}: {reason}")]
pub struct Error {
    /// Zero-based position of the byte that cannot stand there.
    pub offset: usize,
    pub reason: Reason,
}

/// What is wrong with a document.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("not UTF-8")]
    NotUtf8,
    #[error("byte order mark")]
    ByteOrderMark,
    #[error("expected {0}")]
    Expected(&'static str),
    #[error("the key {0:?} comes twice")]
    DuplicateKey(String),
    #[error("an unpaired surrogate")]
    LoneSurrogate,
    #[error("a control character inside a string")]
    ControlCharacter,
    #[error("only 64-bit integers are accepted as numbers")]
    NotAnInteger,
    #[error("nested deeper than {MAX_DEPTH}")]
    TooDeep,
    #[error("bytes after the document")]
    TrailingBytes,
}

impl Value {
    /// Reads one document. `bytes` is all of it.
    pub fn parse(bytes: &[u8]) -> Result<Value, Error> {
        let text = std::str::from_utf8(bytes)
            .map_err(|error| Error { offset: error.valid_up_to(), reason: Reason::NotUtf8 })?;
        if text.starts_with('\u{feff}') {
            return Err(Error { offset: 0, reason: Reason::ByteOrderMark });
        }
        let mut parser = Parser { text, at: 0, lenient: false };
        let value = parser.value(0)?;
        parser.skip_space();
        if parser.at < text.len() {
            return Err(parser.error(Reason::TrailingBytes));
        }
        Ok(value)
    }
}

/// A string in pieces, each with the place where it is written: escapes are longer there.
pub type Pieces = Vec<(String, Range<usize>)>;

/// The array that a line of a Containerfile begins with.
pub struct Strings {
    /// Its strings.
    pub strings: Vec<Pieces>,
    /// Where something stands in it that is not a string.
    pub other: Option<usize>,
    /// Where it ends.
    pub end: usize,
}

/// Reads the array of strings that `text` begins with; `None` if it begins with none.
///
/// Such a line is read as Go does it, not strictly: half a surrogate pair is U+FFFD, numbers
/// may have fractions, and keys may come twice.
pub fn strings(text: &str) -> Option<Strings> {
    let mut parser = Parser { text, at: 0, lenient: true };
    let mut found = Strings { strings: Vec::new(), other: None, end: 0 };
    parser.skip_space();
    if parser.peek() != Some(b'[') {
        return None;
    }
    let read = parser.items(b']', &mut |parser| {
        parser.skip_space();
        let start = parser.at;
        if parser.peek() != Some(b'"') {
            found.other.get_or_insert(start);
            return parser.value(1).map(drop);
        }
        // An empty string has a place, too.
        let mut pieces = vec![(String::new(), start + 1..start + 1)];
        parser.pieces(&mut |piece, place| pieces.push((piece.to_owned(), place)))?;
        found.strings.push(pieces);
        Ok(())
    });
    found.end = parser.at;
    // Lists that lie too deep in each other are not strings, whatever follows.
    let is_list = read.map_or_else(|error| error.reason == Reason::TooDeep, |()| true);
    is_list.then_some(found)
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    /// As Go, not strictly: see [`strings`].
    lenient: bool,
}

impl Parser<'_> {
    fn error(&self, reason: Reason) -> Error {
        Error { offset: self.at, reason }
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn skip_space(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\n' | b'\r' | b'\t')) {
            self.at += 1;
        }
    }

    fn take(&mut self, byte: u8) -> bool {
        let found = self.peek() == Some(byte);
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, byte: u8, what: &'static str) -> Result<(), Error> {
        if self.take(byte) { Ok(()) } else { Err(self.error(Reason::Expected(what))) }
    }

    /// Reads one value; `depth` counts the lists around it.
    fn value(&mut self, depth: usize) -> Result<Value, Error> {
        self.skip_space();
        match self.peek() {
            Some(b'[' | b'{') if depth == MAX_DEPTH => Err(self.error(Reason::TooDeep)),
            Some(b'[') => self.array(depth + 1),
            Some(b'{') => self.object(depth + 1),
            Some(b'"') => Ok(Value::String(self.string()?)),
            Some(b'-' | b'0'..=b'9') => self.number(),
            _ => self.word(),
        }
    }

    fn word(&mut self) -> Result<Value, Error> {
        let words = [("null", Value::Null), ("true", Value::Bool(true)), ("false", Value::Bool(false))];
        for (word, value) in words {
            if self.text[self.at..].starts_with(word) {
                self.at += word.len();
                return Ok(value);
            }
        }
        Err(self.error(Reason::Expected("a value")))
    }

    fn array(&mut self, depth: usize) -> Result<Value, Error> {
        let mut items = Vec::new();
        self.items(b']', &mut |parser| parser.value(depth).map(|item| items.push(item)))?;
        Ok(Value::Array(items))
    }

    /// Reads the items of an array or the members of an object, from the opening bracket to `close`.
    fn items(
        &mut self,
        close: u8,
        item: &mut dyn FnMut(&mut Self) -> Result<(), Error>,
    ) -> Result<(), Error> {
        self.at += 1;
        self.skip_space();
        if self.take(close) {
            return Ok(());
        }
        loop {
            item(self)?;
            self.skip_space();
            if self.take(close) {
                return Ok(());
            }
            self.expect(b',', if close == b']' { "',' or ']'" } else { "',' or '}'" })?;
        }
    }

    fn object(&mut self, depth: usize) -> Result<Value, Error> {
        let (mut members, mut seen) = (Vec::new(), BTreeSet::new());
        self.items(b'}', &mut |parser| {
            parser.skip_space();
            let start = parser.at;
            if parser.peek() != Some(b'"') {
                return Err(parser.error(Reason::Expected("a key in quotes")));
            }
            let key = parser.string()?;
            if !seen.insert(key.clone()) && !parser.lenient {
                return Err(Error { offset: start, reason: Reason::DuplicateKey(key) });
            }
            parser.skip_space();
            parser.expect(b':', "':'")?;
            members.push((key, parser.value(depth)?));
            Ok(())
        })?;
        Ok(Value::Object(members))
    }

    fn number(&mut self) -> Result<Value, Error> {
        let rest = &self.text[self.at..];
        if self.lenient {
            self.at += any_number(rest).ok_or_else(|| self.error(Reason::Expected("a number")))?;
            // Only its end matters.
            return Ok(Value::Null);
        }
        let end =
            rest.find(|c: char| !matches!(c, '0'..='9' | '-' | '+' | '.' | 'e' | 'E')).unwrap_or(rest.len());
        let literal = &rest[..end];
        let digits = literal.strip_prefix('-').unwrap_or(literal);
        // `-0` and leading zeros have a shorter spelling; JSON forbids the latter.
        let canonical = literal == "0" || !digits.starts_with('0');
        let plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        match literal.parse() {
            Ok(number) if canonical && plain => {
                self.at += end;
                Ok(Value::Number(number))
            }
            _ => Err(self.error(Reason::NotAnInteger)),
        }
    }

    fn string(&mut self) -> Result<String, Error> {
        let mut out = String::new();
        self.pieces(&mut |piece, _| out.push_str(piece))?;
        Ok(out)
    }

    /// Reads a string from its opening to its closing quote: runs of plain characters, and
    /// escapes one by one.
    fn pieces(&mut self, each: &mut dyn FnMut(&str, Range<usize>)) -> Result<(), Error> {
        self.at += 1;
        loop {
            let rest = &self.text[self.at..];
            let Some(end) = rest.find(|c: char| c == '"' || c == '\\' || c < ' ') else {
                self.at = self.text.len();
                return Err(self.error(Reason::Expected("a closing quote")));
            };
            let start = self.at;
            self.at += end;
            if end > 0 {
                each(&rest[..end], start..self.at);
            }
            match self.peek() {
                Some(b'"') => {
                    self.at += 1;
                    return Ok(());
                }
                Some(b'\\') => {
                    let start = self.at;
                    let c = self.escape()?;
                    each(c.encode_utf8(&mut [0; 4]), start..self.at);
                }
                _ => return Err(self.error(Reason::ControlCharacter)),
            }
        }
    }

    /// Reads one escape from its backslash on, or two that form a surrogate pair.
    fn escape(&mut self) -> Result<char, Error> {
        let start = self.at;
        self.at += 1;
        let plain = match self.peek() {
            Some(byte @ (b'"' | b'\\' | b'/')) => byte as char,
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(b'u') => {
                return match self.unicode_escape()? {
                    Some(c) => Ok(c),
                    None if self.lenient => Ok(char::REPLACEMENT_CHARACTER),
                    None => Err(Error { offset: start, reason: Reason::LoneSurrogate }),
                };
            }
            _ => return Err(self.error(Reason::Expected("an escape"))),
        };
        self.at += 1;
        Ok(plain)
    }

    /// Reads `uXXXX`, and `\uXXXX` after it if the first half asks for it. `None` for
    /// a half that stands alone.
    fn unicode_escape(&mut self) -> Result<Option<char>, Error> {
        self.at += 1;
        let first = self.four_digits()?;
        if !(0xd800..0xdc00).contains(&first) {
            return Ok(char::from_u32(first));
        }
        let behind = self.at;
        if !self.text[self.at..].starts_with("\\u") {
            return Ok(None);
        }
        self.at += 2;
        let second = self.four_digits()?;
        if !(0xdc00..0xe000).contains(&second) {
            self.at = behind;
            return Ok(None);
        }
        Ok(char::from_u32(0x10000 + ((first - 0xd800) << 10) + (second - 0xdc00)))
    }

    fn four_digits(&mut self) -> Result<u32, Error> {
        let digits = self.text.get(self.at..self.at + 4).filter(|digits| !digits.starts_with('+'));
        let value = digits
            .and_then(|digits| u32::from_str_radix(digits, 16).ok())
            .ok_or_else(|| self.error(Reason::Expected("four hexadecimal digits")))?;
        self.at += 4;
        Ok(value)
    }
}

/// How long the number is that `text` begins with: `-1.5e+3`.
fn any_number(text: &str) -> Option<usize> {
    fn after_digits(text: &str) -> Option<&str> {
        let is_digit = |c: char| c.is_ascii_digit();
        Some(text.strip_prefix(is_digit)?.trim_start_matches(is_digit))
    }
    let rest = text.strip_prefix('-').unwrap_or(text);
    let mut rest = rest.strip_prefix('0').or(after_digits(rest))?;
    if let Some(fraction) = rest.strip_prefix('.') {
        rest = after_digits(fraction)?;
    }
    if let Some(exponent) = rest.strip_prefix(['e', 'E']) {
        rest = after_digits(exponent.strip_prefix(['+', '-']).unwrap_or(exponent))?;
    }
    Some(text.len() - rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_document_survives_reading_and_writing() {
        let text =
            r#"{"a":[1,-2,9223372036854775807,[],{}],"b":{"c":null,"d":true,"e":false},"":"\u003cé😀\\"}"#;
        assert_eq!(Value::parse(text.as_bytes()).expect("valid").compact(), text);
        let escapes = br#"  "\u00e9\ud83d\ude00\/\b\f\n\r\t\"\\"  "#;
        assert_eq!(Value::parse(escapes).expect("valid").as_str(), Some("é😀/\u{8}\u{c}\n\r\t\"\\"));
    }

    #[test]
    fn what_two_readers_may_understand_differently_is_refused() {
        use Reason::*;
        let cases: &[(&[u8], Reason)] = &[
            (b"", Expected("a value")),
            (b"\xef\xbb\xbf{}", ByteOrderMark),
            (b"\"\xff\"", NotUtf8),
            (b"{} {}", TrailingBytes),
            (b"{}\0", TrailingBytes),
            (br#"{"a":1,"a":2}"#, DuplicateKey("a".into())),
            (br#"{"a":1,"\u0061":2}"#, DuplicateKey("a".into())),
            (br#""\ud800""#, LoneSurrogate),
            (br#""\udc00""#, LoneSurrogate),
            (br#""\ud800\u0041""#, LoneSurrogate),
            (br#""\ud800A""#, LoneSurrogate),
            (br#""\u12""#, Expected("four hexadecimal digits")),
            (br#""\u+123""#, Expected("four hexadecimal digits")),
            (br#""\x41""#, Expected("an escape")),
            (b"\"a\nb\"", ControlCharacter),
            (b"\"abc", Expected("a closing quote")),
            (b"9223372036854775808", NotAnInteger),
            (b"1.0", NotAnInteger),
            (b"1e3", NotAnInteger),
            (b"01", NotAnInteger),
            (b"-0", NotAnInteger),
            (b"-", NotAnInteger),
            (b"--1", NotAnInteger),
            (b"+1", Expected("a value")),
            (b"NaN", Expected("a value")),
            (b"[1,]", Expected("a value")),
            (b"[1 2]", Expected("',' or ']'")),
            (b"{a:1}", Expected("a key in quotes")),
            (br#"{"a" 1}"#, Expected("':'")),
            (br#"{"a":1,}"#, Expected("a key in quotes")),
            (b"// x\n1", Expected("a value")),
        ];
        for (bytes, reason) in cases {
            let error = Value::parse(bytes).expect_err(&String::from_utf8_lossy(bytes));
            assert_eq!(&error.reason, reason, "{:?}", String::from_utf8_lossy(bytes));
        }
    }

    #[test]
    fn deep_nesting_is_refused_and_does_not_exhaust_the_stack() {
        let nested = |depth: usize| "[".repeat(depth) + &"]".repeat(depth);
        assert!(Value::parse(nested(MAX_DEPTH).as_bytes()).is_ok());
        for depth in [MAX_DEPTH + 1, 1_000_000] {
            let error = Value::parse(nested(depth).as_bytes()).expect_err("too deep");
            assert_eq!(error, Error { offset: MAX_DEPTH, reason: Reason::TooDeep });
        }
    }
}
