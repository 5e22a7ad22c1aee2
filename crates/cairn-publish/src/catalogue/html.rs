//! What all templates share: escaping, badges and sentences.

use askama::filters::Escaper;
use cairn_trust::verdict::Verdict;
use std::fmt;

/// The escaper of every template (`askama.toml`). It also spells out characters that would change the
/// direction of text, or act on a terminal when they are pasted. Joiners and other invisible marks stay, because
/// many scripts and emoji are written with them.
#[derive(Clone, Copy)]
pub struct VisibleHtml;

impl Escaper for VisibleHtml {
    fn write_escaped_str<W: fmt::Write>(&self, mut out: W, text: &str) -> fmt::Result {
        text.chars().try_for_each(|letter| match letter {
            '&' => out.write_str("&amp;"),
            '<' => out.write_str("&lt;"),
            '>' => out.write_str("&gt;"),
            '"' => out.write_str("&quot;"),
            '\'' => out.write_str("&#39;"),
            '\n' | '\t' => out.write_char(letter),
            _ if letter.is_control() || sets_direction(letter) => write!(out, "{}", letter.escape_default()),
            _ => out.write_char(letter),
        })
    }
}

/// Unicode's `Bidi_Control`, and the separators of lines and paragraphs, which end its effect.
fn sets_direction(letter: char) -> bool {
    matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The CSS classes of a verdict's badge.
pub fn badge(verdict: &Verdict) -> &'static str {
    if verdict.is_trusted() {
        "people"
    } else if verdict.status().is_rejected() {
        "people bad"
    } else {
        "people none"
    }
}

pub fn first_sentence(text: &str) -> String {
    sentence(text.split_inclusive(". ").next().unwrap_or_default())
}

/// Definitions go on after the package's name; here the words stand alone.
pub fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_package_says_cannot_become_a_tag_or_turn_a_line_around() {
        let escape = |text| {
            let mut page = String::new();
            VisibleHtml.write_escaped_str(&mut page, text).expect("a string takes everything");
            page
        };
        for prose in ["Acme\u{a0}images", "نرم\u{200c}افزار", "👩\u{200d}💻", "❤\u{fe0f}", "Ab\u{ad}bild"]
        {
            assert_eq!(escape(prose), prose);
        }
        assert_eq!(escape("<b onclick='x'>&\""), "&lt;b onclick=&#39;x&#39;&gt;&amp;&quot;");
        assert_eq!(escape("a\u{202e}b\u{1b}[2J"), "a\\u{202e}b\\u{1b}[2J");
    }
}
