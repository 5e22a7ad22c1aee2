//! Shell patterns of `${x#p}`, `${x%p}` and `${x/p/r}`: `*`, `?` and `\` escapes.
//!
//! There are no bracket expressions, as in BuildKit. Neither `*` nor `?` matches a
//! line end. Among several matches the one counts that a backtracking matcher finds
//! first, each `*` taking as much (greedy) or as little (lazy) as it can.

/// One element of a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Token {
    Any,
    One,
    Char(char),
}

/// A pattern, ready to match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pattern(Vec<Token>);

/// How much a `*` takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Greed {
    Shortest,
    Longest,
}

impl Pattern {
    /// Reads a pattern; the error is the escape that means nothing.
    ///
    /// `\*`, `\?` and `\\` stand for the character. `\}` and `\/` too: there the `\`
    /// was needed to get past the end of the expression.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut tokens = Vec::new();
        let mut chars = text.chars();
        while let Some(c) = chars.next() {
            tokens.push(match c {
                '*' => Token::Any,
                '?' => Token::One,
                '\\' => match chars.next() {
                    Some(c @ ('*' | '?' | '\\' | '}' | '/')) => Token::Char(c),
                    Some(c) => return Err(format!("\\{c}")),
                    None => return Err("\\".to_owned()),
                },
                c => Token::Char(c),
            });
        }
        Ok(Self(tokens))
    }

    /// How much work it is to match this against a value of `length` bytes.
    pub fn cost(&self, length: usize) -> usize {
        self.0.len().saturating_mul(length) / 2
    }

    /// `value` without what the pattern matches at its start.
    pub fn trim_start<'v>(&self, value: &'v str, greed: Greed) -> &'v str {
        &value[matched(&self.0, value.chars(), greed)..]
    }

    /// `value` without what the pattern matches at its end.
    pub fn trim_end<'v>(&self, value: &'v str, greed: Greed) -> &'v str {
        let tokens: Vec<Token> = self.0.iter().rev().copied().collect();
        &value[..value.len() - matched(&tokens, value.chars().rev(), greed)]
    }

    /// `value` with the first match, or all of them, replaced; `None` if that is longer than
    /// `most` bytes.
    ///
    /// An empty match counts, but not directly behind another match.
    pub fn replace(&self, value: &str, replacement: &str, all: bool, most: usize) -> Option<String> {
        let chars: Vec<char> = value.chars().collect();
        let ends = ends(&self.0, &chars, Greed::Longest);
        let mut out = String::new();
        let (mut copied, mut search) = (0, 0);
        // The leftmost match at or behind `search`.
        while let Some((start, end)) = (search..=chars.len()).find_map(|start| Some((start, ends[start]?))) {
            out.extend(&chars[copied..start]);
            if end > copied || start == 0 {
                out.push_str(replacement);
            }
            if out.len() > most {
                return None;
            }
            copied = end;
            search = end.max(search + 1);
            if !all || search > chars.len() {
                break;
            }
        }
        out.extend(&chars[copied..]);
        Some(out)
    }
}

/// For each character, where a match that begins there ends.
///
/// Works back to front over the pattern: `ends[i]` is the end of the preferred match
/// of the tokens seen so far, begun at character `i`. That takes time in the order of
/// pattern × value, whatever the pattern.
fn ends(tokens: &[Token], chars: &[char], greed: Greed) -> Vec<Option<usize>> {
    let count = chars.len();
    let mut ends: Vec<Option<usize>> = (0..=count).map(Some).collect();
    let mut next = vec![None; count + 1];
    for token in tokens.iter().rev() {
        for i in (0..=count).rev() {
            let in_line = chars.get(i).is_some_and(|found| *found != '\n');
            next[i] = match *token {
                Token::Char(c) if chars.get(i) == Some(&c) => ends[i + 1],
                Token::One if in_line => ends[i + 1],
                Token::Char(_) | Token::One => None,
                Token::Any => {
                    // Either the star takes one more character, or it is done here.
                    let more = if in_line { next[i + 1] } else { None };
                    match greed {
                        Greed::Longest => more.or(ends[i]),
                        Greed::Shortest => ends[i].or(more),
                    }
                }
            };
        }
        std::mem::swap(&mut ends, &mut next);
    }
    ends
}

/// How many bytes the tokens match at the start of `chars`.
fn matched(tokens: &[Token], chars: impl Iterator<Item = char>, greed: Greed) -> usize {
    let chars: Vec<char> = chars.collect();
    chars[..ends(tokens, &chars, greed)[0].unwrap_or(0)].iter().map(|c| c.len_utf8()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use Greed::{Longest, Shortest};

    #[test]
    fn prefixes_and_suffixes_go_as_the_shell_cuts_them() {
        let table = [
            ("lib/a.tar.gz", "*/", Shortest, "a.tar.gz", "lib/a.tar.gz"),
            ("a/b/c", "*/", Shortest, "b/c", "a/b/c"),
            ("a/b/c", "*/", Longest, "c", "a/b/c"),
            ("a.tar.gz", ".*", Shortest, "a.tar.gz", "a.tar"),
            ("a.tar.gz", ".*", Longest, "a.tar.gz", "a"),
            ("xxyy", "*", Shortest, "xxyy", "xxyy"),
            ("xxyy", "*", Longest, "", ""),
            ("xxyy", "??", Shortest, "yy", "xx"),
            ("xx**", "\\**", Longest, "xx**", "xx"),
            ("äöü", "?", Shortest, "öü", "äö"),
            ("a\nb", "*", Longest, "\nb", "a\n"),
            ("abab", "*b", Longest, "", ""),
            ("", "*", Longest, "", ""),
        ];
        for (value, pattern, greed, start, end) in table {
            let compiled = Pattern::parse(pattern).expect("patterns of the table are valid");
            assert_eq!(compiled.trim_start(value, greed), start, "{value} # {pattern}");
            assert_eq!(compiled.trim_end(value, greed), end, "{value} % {pattern}");
        }
    }

    #[test]
    fn replacement_takes_the_leftmost_longest_match() {
        let table = [
            ("1.3.1", ".", "_", "1_3.1", "1_3_1"),
            ("/tmp/tmp/x", "/tmp", "", "/tmp/x", "/x"),
            ("xxyy", "", "w", "wxxyy", "wxwxwywyw"),
            ("aaa", "a*", "b", "b", "b"),
            ("abc", "x", "y", "abc", "abc"),
            ("ab", "*", "c", "c", "c"),
            ("a+b", "+", "-", "a-b", "a-b"),
            ("äaä", "a", "ö", "äöä", "äöä"),
        ];
        for (value, pattern, with, first, all) in table {
            let compiled = Pattern::parse(pattern).expect("patterns of the table are valid");
            let replace = |all| compiled.replace(value, with, all, 100).expect("it is short");
            assert_eq!(replace(false), first, "{value}/{pattern}");
            assert_eq!(replace(true), all, "{value}//{pattern}");
        }
    }

    #[test]
    fn an_escape_that_means_nothing_is_named() {
        assert_eq!(Pattern::parse("a\\x"), Err("\\x".to_owned()));
        assert_eq!(Pattern::parse("a\\"), Err("\\".to_owned()));
    }

    #[test]
    fn many_stars_take_no_exponential_time() {
        let value = "a".repeat(2000);
        let compiled = Pattern::parse(&"*a".repeat(30).replace("*a", "*a*")).expect("valid");
        assert_eq!(compiled.trim_start(&(value.clone() + "\n"), Longest), "\n");
        let unchanged = Pattern::parse("*b").expect("valid").replace(&value, "x", true, 2000);
        assert_eq!(unchanged, Some(value));
    }

    #[test]
    fn a_replacement_in_a_long_value_takes_no_longer_for_each_character() {
        let value = "0".repeat(400_000);
        let replace =
            |pattern: &str, most| Pattern::parse(pattern).expect("valid").replace(&value, "xx", true, most);
        assert_eq!(replace("b", 400_000).as_deref(), Some(&*value));
        assert_eq!(replace("0", 800_000).map(|text| text.len()), Some(800_000));
        assert_eq!(replace("0", 799_999), None);
    }
}
