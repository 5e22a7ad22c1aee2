//! Reading YAML within limits.

use cairn_core::text::complaint;
use serde::de::DeserializeOwned;

/// As for JSON.
const MAX_DEPTH: usize = 64;

/// All documents of a text.
pub(super) fn documents<T: DeserializeOwned>(text: &str) -> Result<Vec<T>, String> {
    // The parser has a limit too, but first takes time that grows with the square of the depth.
    if let Some(line) = too_deep(text) {
        return Err(format!("line {line}: more than {MAX_DEPTH} levels of brackets"));
    }
    let documents = yaml_serde::Deserializer::from_str(text).map(T::deserialize);
    documents.collect::<Result<_, _>>().map_err(|error| complaint(text, None, &error.to_string()))
}

/// The line at which brackets outside quotes and comments go too deep.
fn too_deep(text: &str) -> Option<usize> {
    let mut depth = 0usize;
    for (number, line) in (1..).zip(text.lines()) {
        let (mut quote, mut previous) = (None, ' ');
        for c in line.chars() {
            match c {
                _ if quote.is_some() => quote = quote.filter(|quote| c != *quote || previous == '\\'),
                '"' | '\'' if " [{,:".contains(previous) => quote = Some(c),
                '#' if previous == ' ' => break,
                '[' | '{' if depth == MAX_DEPTH => return Some(number),
                '[' | '{' => depth += 1,
                ']' | '}' => depth = depth.saturating_sub(1),
                _ => {}
            }
            previous = c;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn deep_nesting_is_refused_before_it_is_parsed_and_quoted_brackets_do_not_count() {
        for (part, line) in [("[", Some(1)), ("{a: ", Some(1)), ("[']', ", Some(1)), ("[ # ]\n", Some(65))] {
            assert_eq!(too_deep(&part.repeat(1000)), line, "{part}");
        }
        assert_eq!(too_deep(&"a: {node: '[>=10', cpu: [x64]} # [\nb: it's [so]\n".repeat(1000)), None);
    }
}
