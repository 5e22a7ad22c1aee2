//! Ranges of versions, as markers and Poetry write them. Only the numbers count: `2.0rc1` is `2.0`.

use pep440_rs::{Operator, Version, VersionPattern, VersionSpecifier};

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
    let release = |numbers: &[u64]| Version::new(if numbers.is_empty() { &[0] } else { numbers });
    let is = |operator, pattern| {
        VersionSpecifier::from_pattern(operator, pattern).is_ok_and(|one| one.contains(&release(version)))
    };
    let begins_with = |length: usize| {
        let start = &bound[..length.min(bound.len())];
        start.is_empty() || is(Operator::Equal, VersionPattern::wildcard(release(start)))
    };
    let is_by = |operator| is(operator, VersionPattern::verbatim(release(&bound)));
    // Poetry adds `~`, `^`, a bare version and `x` to the operators of PEP 440.
    match operator {
        "~" => is_by(Operator::GreaterThanEqual) && begins_with(2),
        "^" => {
            is_by(Operator::GreaterThanEqual)
                && begins_with(1 + bound.iter().take_while(|n| **n == 0).count())
        }
        "" | "=" | "==" | "===" | "!=" => {
            let is_equal =
                if written.ends_with(['*', 'x']) { begins_with(bound.len()) } else { is_by(Operator::Equal) };
            is_equal != (operator == "!=")
        }
        _ => operator.parse().is_ok_and(is_by),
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
