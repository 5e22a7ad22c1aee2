//! What all pages share: the frame, escaping, sizes.

use super::Site;
use cairn_core::text::visible;

/// A small pile of stones: the only picture that is not data.
const MARK: &str = r#"<svg class="mark" viewBox="0 0 32 32" aria-hidden="true"><ellipse cx="16" cy="27" rx="12" ry="4"/><ellipse cx="15" cy="19.5" rx="8.6" ry="3.4"/><ellipse cx="17" cy="13" rx="6" ry="2.9"/><ellipse cx="16" cy="7.5" rx="3.4" ry="2.3"/></svg>"#;

/// Text as text, between tags and in quoted attributes. What a terminal would obey, and what turns
/// the direction of writing, is shown as what it is.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in visible(text).chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            _ => out.push(letter),
        }
    }
    out
}

/// A whole page. `up` leads from it to the front page: `""` or `"../../"`. `body` is HTML.
pub fn page(site: &Site, title: &str, up: &str, body: &str) -> String {
    let home = if up.is_empty() { "./" } else { up };
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<title>{} · {name}</title>\n\
         <link rel=\"stylesheet\" href=\"{up}style.css\">\n<link rel=\"icon\" href=\"data:,\">\n</head>\n<body>\n\
         <header><a class=\"home\" href=\"{home}\">{MARK}{name}</a></header>\n<main>\n{body}</main>\n\
         <script src=\"{up}copy.js\"></script>\n</body>\n</html>\n",
        escape(title),
        name = escape(site.name())
    )
}

/// Lines to paste. `copy.js` shows the button.
pub fn command(text: &str) -> String {
    format!(
        "<div class=\"command\"><pre><code>{}</code></pre><button type=\"button\" hidden>Copy</button></div>\n",
        escape(text)
    )
}

/// Text in which backticks mark code.
pub fn prose(text: &str) -> String {
    let parts = text.split('`').map(escape).enumerate();
    parts.map(|(index, part)| if index % 2 == 1 { format!("<code>{part}</code>") } else { part }).collect()
}

pub fn link(url: &str, text: &str) -> String {
    format!("<a href=\"{}\">{}</a>", escape(url), escape(text))
}

/// Definitions go on after the package's name; here the words stand alone.
pub fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// `20.7 MB`
pub fn size(bytes: u64) -> String {
    let (unit, name) = match bytes {
        ..1_000_000 => (1_000, "kB"),
        1_000_000..1_000_000_000 => (1_000_000, "MB"),
        _ => (1_000_000_000, "GB"),
    };
    let tenths = (bytes * 10).div_ceil(unit);
    if tenths < 100 {
        format!("{}.{} {name}", tenths / 10, tenths % 10)
    } else {
        format!("{} {name}", tenths / 10)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_package_says_cannot_become_a_tag_or_turn_a_line_around() {
        assert_eq!(escape("<b onclick='x'>&\""), "&lt;b onclick=&#39;x&#39;&gt;&amp;&quot;");
        assert_eq!(escape("a\u{202e}b\u{1b}[2J"), "a\\u{202e}b\\u{1b}[2J");
    }

    #[test]
    fn sizes_are_short() {
        assert_eq!(size(167), "0.2 kB");
        assert_eq!(size(20_738_560), "20 MB");
        assert_eq!(size(2_050_000), "2.1 MB");
    }
}
