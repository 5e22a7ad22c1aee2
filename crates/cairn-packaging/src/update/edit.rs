//! The text of a definition with other sources and another version. Nothing here does I/O.

use cairn_core::digest::Digest;
use std::collections::BTreeMap;

const LABEL: &str = "org.opencontainers.image.version=";

/// Old and new text.
pub(super) type Pair = (String, String);

/// A line that differs.
pub struct Change<'a> {
    /// Counted from 1.
    pub number: usize,
    pub old: &'a str,
    pub new: &'a str,
}

pub fn changes<'a>(old: &'a str, new: &'a str) -> Vec<Change<'a>> {
    let padded = |text: &'a str| text.lines().chain(std::iter::repeat(""));
    let lines = (1..=old.lines().count().max(new.lines().count())).zip(padded(old).zip(padded(new)));
    lines
        .filter(|(_, (old, new))| old != new)
        .map(|(number, (old, new))| Change { number, old, new })
        .collect()
}

/// The value of `ARG VERSION`, or else of the label.
pub(super) fn version(text: &str) -> Option<&str> {
    let label = || Some(text.rsplit_once(LABEL)?.1.split_whitespace().next()?.trim_matches(['"', '\'']));
    arguments(text).get("VERSION").copied().or_else(label)
}

fn arguments(text: &str) -> BTreeMap<&str, &str> {
    let lines = text.lines().rev().filter_map(|line| line.trim().strip_prefix("ARG "));
    let pairs = lines.flat_map(str::split_whitespace).filter_map(|word| word.split_once('='));
    pairs
        .filter(|(name, _)| !name.ends_with("_MIRROR"))
        .map(|(name, value)| (name, value.trim_matches(['"', '\''])))
        .collect()
}

/// Replaces all pairs at once, the longest first. `1.2` is not found in `11.2` or `1.2.3`.
pub(super) fn replace(text: &str, pairs: &[Pair]) -> String {
    let digit = |c: char| c.is_ascii_digit();
    let (mut result, mut at) = (String::new(), 0);
    while let Some(next) = text[at..].chars().next() {
        let (before, rest) = text.split_at(at);
        let fits = |(old, _): &&Pair| {
            let Some(after) = rest.strip_prefix(old.as_str()).filter(|_| !old.is_empty()) else {
                return false;
            };
            let joins_before =
                old.starts_with(digit) && before.strip_suffix('.').unwrap_or(before).ends_with(digit);
            !(joins_before
                || old.ends_with(digit) && after.strip_prefix('.').unwrap_or(after).starts_with(digit))
        };
        let found = pairs.iter().filter(fits).max_by_key(|(old, _)| old.len());
        let (length, new) =
            found.map_or((next.len_utf8(), &rest[..next.len_utf8()]), |(old, new)| (old.len(), new));
        result += new;
        at += length;
    }
    result
}

/// The same in those lines that `chosen` accepts.
pub(super) fn replace_in(text: &str, pairs: &[Pair], chosen: impl Fn(&str) -> bool) -> String {
    text.split_inclusive('\n')
        .map(|line| if chosen(line) { replace(line, pairs) } else { line.to_owned() })
        .collect()
}

fn assignments(name: &str, (old, new): &Pair) -> [Pair; 3] {
    ["", "\"", "'"].map(|quote| (format!("{name}{quote}{old}"), format!("{name}{quote}{new}")))
}

/// Changes the version in `ARG VERSION`, the labels, and variables such as `PG_VERSION` and `PG_MAJOR`.
pub(super) fn set_version(text: &str, version: &Pair) -> String {
    let both = |change: fn(&str) -> String| (change(&version.0), change(&version.1));
    let major = both(|version| version.split('.').next().unwrap_or_default().to_owned());
    let text = replace(text, &[assignments(" VERSION=", version), assignments(LABEL, version)].concat());
    // Another argument with the same value belongs to another source.
    let variables = [assignments("_VERSION=", version), assignments("_MAJOR=", &major)].concat();
    let text = replace_in(&text, &variables, |line| !line.starts_with("ARG "));
    let in_cpe =
        [both(|version| format!(":{version}")), both(|version| format!(":{}", version.replace('.', "-")))];
    replace_in(&text, &in_cpe, |line| line.contains("cairn.cpe="))
}

/// One source that takes the place of another.
pub(super) struct Swap {
    pub checksum: (Digest, Digest),
    pub url: Pair,
    /// The versions and revisions that an argument in the URL may stand for.
    pub values: Vec<Pair>,
}

/// Changes sources and version together. URLs and file names keep using the arguments that they used.
pub(super) fn swap_sources(text: &str, version: &Pair, swaps: &[Swap]) -> String {
    let arguments = arguments(text);
    let references = arguments.iter().flat_map(|(name, value)| {
        [format!("${{{name}}}"), format!("${name}")].map(|reference| (reference, (*value).to_owned()))
    });
    let references: Vec<Pair> = references.collect();
    let mut pairs = Vec::new();
    for Swap { checksum, url, values } in swaps {
        let ((_, old_file), (new_directory, new_file)) = (split(&url.0), split(&url.1));
        pairs.extend([(checksum.0.hex(), checksum.1.hex()), (old_file.to_owned(), new_file.to_owned())]);
        let bare = |url: &str| url.replace(['{', '}'], "");
        let mut words = text.split(|c: char| c.is_whitespace() || c == '"').filter(|word| word.contains('/'));
        let Some(written) =
            words.find(|word| *word == url.0 || bare(&replace(word, &references)) == bare(&url.0))
        else {
            continue;
        };
        let (written_directory, written_file) = split(written);
        let (mut directory, mut file) = (new_directory.to_owned(), new_file.to_owned());
        for (reference, old) in references.iter().filter(|(reference, _)| written.contains(reference)) {
            let name = reference.trim_matches(['$', '{', '}']);
            let moved =
                if name == "VERSION" { Some(version) } else { values.iter().find(|(value, _)| value == old) };
            pairs.extend(
                moved
                    .filter(|_| name != "VERSION")
                    .into_iter()
                    .flat_map(|moved| assignments(&format!(" {name}="), moved)),
            );
            let contract = [(moved.map_or(old, |(_, new)| new).clone(), reference.clone())];
            for (written, new) in [(written_directory, &mut directory), (written_file, &mut file)] {
                if written.contains(reference) {
                    *new = replace(new, &contract);
                }
            }
        }
        pairs.extend([(written.to_owned(), format!("{directory}/{file}")), (written_file.to_owned(), file)]);
    }
    set_version(&replace(text, &pairs), version)
}

fn split(url: &str) -> (&str, &str) {
    url.rsplit_once('/').unwrap_or(("", url))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pair(old: &str, new: &str) -> Pair {
        (old.to_owned(), new.to_owned())
    }

    #[test]
    fn every_line_that_names_a_file_follows_and_nothing_else_changes() {
        let checksum = (Digest::of(b"old"), Digest::of(b"new"));
        let text = |version, checksum: Digest, directory, file| {
            format!(
                "# x 1.2 is old.\r\nARG VERSION={version}\r\nARG Y_VERSION=1.2\r\nADD --checksum={checksum} {directory}/{file} .\r\n\
             RUN tar xf {file}\r\nENV X_VERSION={version} Z_VERSION=1.2.3\r\nLABEL {LABEL}\"{version}\"\r\n"
            )
        };
        let url = pair("${M}/a/x_1.2-1.debian.tar.gz", "${M}/b/x_1.2.1+ds-4.debian.tar.xz");
        let old = text("1.2", checksum.0, "${M}/a", "x_${VERSION}-1.debian.tar.gz");
        let new = swap_sources(&old, &pair("1.2", "1.2.1"), &[Swap { checksum, url, values: Vec::new() }]);
        assert_eq!(new, text("1.2.1", checksum.1, "${M}/b", "x_${VERSION}+ds-4.debian.tar.xz"));
    }

    #[test]
    fn a_second_source_moves_its_own_argument() {
        let text = "ARG VERSION=1\nARG Y=3.7\nADD https://y.example/v${Y}/y-${Y}.tgz .\n";
        let url = pair("https://y.example/v3.7/y-3.7.tgz", "https://y.example/v3.8/y-3.8.tgz");
        let swap =
            Swap { checksum: (Digest::of(b""), Digest::of(b"")), url, values: vec![pair("3.7", "3.8")] };
        assert_eq!(swap_sources(text, &pair("1", "1"), &[swap]), text.replace("3.7", "3.8"));
    }
}
