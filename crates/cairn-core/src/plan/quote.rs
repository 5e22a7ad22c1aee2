//! Lists as Go prints them, for the history.

use std::collections::BTreeSet;

use crate::text::is_printable;

/// `["/bin/sh" "-c" "a"]`: `%q` of a list of strings.
pub(super) fn quoted_list(items: &[String]) -> String {
    let items: Vec<String> = items.iter().map(|item| quoted(item)).collect();
    format!("[{}]", items.join(" "))
}

/// `[a b]`: `%v` of a list of strings.
pub(super) fn plain_list(items: &[String]) -> String {
    format!("[{}]", items.join(" "))
}

/// `map[53/udp:{} 80/tcp:{}]`: `%v` of a set of strings.
pub(super) fn go_set(items: &[String]) -> String {
    let items: BTreeSet<&String> = items.iter().collect();
    let items: Vec<String> = items.into_iter().map(|item| format!("{item}:{{}}")).collect();
    format!("map[{}]", items.join(" "))
}

/// A string in double quotes, with the escapes of Go's `strconv.Quote`.
fn quoted(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' | '\n' | '\r' | '\t' => out.extend(c.escape_default()),
            '\u{7}' => out.push_str("\\a"),
            '\u{8}' => out.push_str("\\b"),
            '\u{b}' => out.push_str("\\v"),
            '\u{c}' => out.push_str("\\f"),
            c if is_printable(c) => out.push(c),
            c if (c as u32) < 0x80 => out.push_str(&format!("\\x{:02x}", c as u32)),
            c if (c as u32) < 0x10000 => out.push_str(&format!("\\u{:04x}", c as u32)),
            c => out.push_str(&format!("\\U{:08x}", c as u32)),
        }
    }
    out.push('"');
    out
}

/// A health check as Go's `%q` prints it, which takes the number of retries for a character.
pub(super) fn healthcheck(check: &crate::image::Healthcheck) -> String {
    let [durations @ .., retries] = check.numbers;
    let retries = match char::from_u32(retries as u32).unwrap_or(char::REPLACEMENT_CHARACTER) {
        '\'' => "\\'".to_owned(),
        '"' => "\"".to_owned(),
        other => quoted(&other.to_string()).trim_matches('"').to_owned(),
    };
    format!(
        "&{{{} {} '{retries}'}}",
        quoted_list(&check.test),
        durations.map(|time| quoted(&duration(time))).join(" ")
    )
}

fn duration(nanoseconds: i64) -> String {
    const MINUTE: i64 = 60_000_000_000;
    let (minutes, seconds) = (nanoseconds / MINUTE, (nanoseconds % MINUTE) as f64 / 1e9);
    match minutes {
        0 if nanoseconds > 0 && seconds < 1.0 => format!("{}ms", nanoseconds as f64 / 1e6),
        0 => format!("{seconds}s"),
        1..60 => format!("{minutes}m{seconds}s"),
        _ => format!("{}h{}m{seconds}s", minutes / 60, minutes % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_are_quoted_as_go_quotes_them() {
        let table = [
            ("", r#""""#),
            ("a b", r#""a b""#),
            ("it's \"x\" \\", r#""it's \"x\" \\""#),
            ("\n\t\r\u{7}\u{8}\u{b}\u{c}", r#""\n\t\r\a\b\v\f""#),
            ("\u{1}\u{1b}\u{7f}", r#""\x01\x1b\x7f""#),
            ("äöü e\u{301} 😀", "\"äöü e\u{301} 😀\""),
            ("\u{a0}\u{ad}\u{200b}\u{feff}", r#""\u00a0\u00ad\u200b\ufeff""#),
            ("\u{e0001}", r#""\U000e0001""#),
            ("<a href='x'>&", r#""<a href='x'>&""#),
        ];
        for (text, want) in table {
            assert_eq!(quoted(text), want);
        }
        assert_eq!(quoted_list(&[]), "[]");
        assert_eq!(quoted_list(&["a".into(), "b".into()]), r#"["a" "b"]"#);
    }
}
