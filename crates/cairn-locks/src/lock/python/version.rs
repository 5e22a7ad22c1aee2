//! Ranges of versions, as markers and Poetry write them. Only the numbers count: `2.0rc1` is `2.0`.

use std::cmp::Ordering;

const OPERATORS: [char; 6] = ['<', '>', '=', '!', '~', '^'];

/// The numbers that a version begins with.
pub(super) fn numbers(version: &str) -> Vec<u64> {
    let release = version.trim_start_matches('v').split(|c: char| !c.is_ascii_digit() && c != '.').next();
    release.unwrap_or_default().split('.').map_while(|number| number.parse().ok()).collect()
}

/// Whether a version is in a range such as `>=2.7, !=3.0.* || ^4`. An empty range has all versions.
pub(super) fn satisfies(version: &[u64], range: &str) -> bool {
    range.replace("||", "|").split('|').any(|alternative| {
        let mut words = alternative.split([',', ' ', '(', ')']).filter(|word| !word.is_empty());
        while let Some(word) = words.next() {
            let (operator, bound) = word.split_at(word.len() - word.trim_start_matches(OPERATORS).len());
            let bound = if bound.is_empty() { words.next().unwrap_or_default() } else { bound };
            if !holds(version, operator, bound) {
                return false;
            }
        }
        true
    })
}

fn holds(version: &[u64], operator: &str, written: &str) -> bool {
    let bound = numbers(written);
    let compare = |length: usize| -> Ordering {
        let at = |numbers: &[u64], position: usize| numbers.get(position).copied().unwrap_or_default();
        (0..length)
            .map(|position| at(version, position))
            .cmp((0..length).map(|position| at(&bound, position)))
    };
    let order = compare(version.len().max(bound.len()));
    let is_equal = if written.ends_with(['*', 'x']) { compare(bound.len()).is_eq() } else { order.is_eq() };
    let is_compatible = |length: usize| order.is_ge() && compare(length).is_eq();
    match operator {
        "<" => order.is_lt(),
        "<=" => order.is_le(),
        ">" => order.is_gt(),
        ">=" => order.is_ge(),
        "!=" => !is_equal,
        "~=" => is_compatible(bound.len().saturating_sub(1)),
        "~" => is_compatible(bound.len().min(2)),
        "^" => is_compatible(bound.iter().position(|number| *number != 0).map_or(bound.len(), |at| at + 1)),
        _ => is_equal,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_admits_the_versions_that_poetry_and_pip_admit() {
        for (range, inside, outside) in [
            ("^1.2", "1.10", "2"),
            ("^0.2.1", "0.2.9", "0.3"),
            ("~1.2", "1.2.9", "1.3"),
            ("~=1.2", "1.9", "2.0"),
            (">= 2.7, !=3.0.*", "3.1", "3.0.4"),
            (">=1 <2 || 3.*", "3.5.post1", "2"),
            ("1.0", "1.0.0+cpu", "1.0.1"),
        ] {
            assert!(satisfies(&numbers(inside), range), "{inside} {range}");
            assert!(!satisfies(&numbers(outside), range), "{outside} {range}");
        }
        assert!(satisfies(&[1], "") && satisfies(&[1], "*"));
    }
}
