//! `package-names.tsv`: the packages that replace those of Alpine and Debian, and what the pallets contain.
//!
//! A publisher serves its own copy, which nobody signs. That copy can therefore only add names that the built-in one
//! lacks, and cannot make a name disappear. Each use of it is reported, and its packages still need their signatures.

use cairn_core::containerfile::wildcard::glob;
use cairn_core::tree::Name;

pub const BUILT_IN: &str = include_str!("../../../package-names.tsv");

/// How far a replacement can be relied on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Match {
    Equivalent,
    /// It has other options, paths or versions.
    Similar,
    /// Only the publisher's copy of the table has the name.
    Unsigned,
}

#[derive(Debug)]
pub struct Replacement {
    /// Empty for what only a package manager needs.
    pub packages: Vec<Name>,
    pub quality: Match,
}

/// `published` is only called for a name that the built-in table lacks.
pub fn find<'a>(name: &str, published: impl FnOnce() -> &'a str) -> Option<Replacement> {
    find_in(BUILT_IN, name).or_else(|| {
        let found = find_in(published(), name).filter(|found| !found.packages.is_empty())?;
        Some(Replacement { quality: Match::Unsigned, ..found })
    })
}

/// Whether an image has a package, by its publisher's table. A publisher need not serve one.
pub fn contains(published: &str, image: &Name, package: &str) -> bool {
    let table = if content_rows(published).next().is_some() { published } else { BUILT_IN };
    let own =
        content_rows(table).filter(|(images, _)| list(images).any(|pattern| glob(pattern, image.as_str())));
    own.flat_map(|(_, names)| list(names)).any(|listed| listed.trim_start_matches('+') == package)
}

/// No other distribution has a slash in a package's name.
fn content_rows(table: &str) -> impl Iterator<Item = (&str, &str)> {
    rows(table).filter(|(_, names)| names.contains('/'))
}

fn find_in(table: &str, name: &str) -> Option<Replacement> {
    rows(table).find_map(|(packages, names)| {
        let pattern = list(names).find(|pattern| glob(pattern.trim_start_matches('~'), name))?;
        Some(Replacement {
            packages: list(packages).map(|package| package.parse().ok()).collect::<Option<_>>()?,
            quality: if pattern.starts_with('~') { Match::Similar } else { Match::Equivalent },
        })
    })
}

fn rows(table: &str) -> impl Iterator<Item = (&str, &str)> {
    table.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('\t'))
}

fn list(column: &str) -> impl Iterator<Item = &str> {
    column.split_whitespace().filter(|word| *word != "-")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{packages_in, tree};
    use cairn_core::tree::PACKAGE_NAMES;

    #[test]
    fn the_table_covers_every_package_and_names_no_other() {
        for package in ["core", "user"].into_iter().flat_map(packages_in) {
            let has_row = rows(BUILT_IN).any(|(packages, _)| list(packages).next() == Some(&package));
            assert!(has_row, "add a row for {package} to {PACKAGE_NAMES}");
        }
        let named = rows(BUILT_IN).flat_map(|(packages, _)| list(packages));
        for package in named.filter(|package| !package.contains('*')) {
            assert!(tree().join(package).is_dir(), "{package} does not exist");
        }
    }

    #[test]
    fn a_publisher_says_what_its_own_pallets_contain() {
        let (node, own) = ("pallet/node".parse().expect("a name"), "pallet/n*\t+user/jq\n");
        for (published, package, expected) in [
            (own, "user/jq", true),
            (own, "core/node", false),
            ("user/jq\tjq\tjq\n", "core/node", true),
            (BUILT_IN, "user/yarn", true),
        ] {
            assert_eq!(contains(published, &node, package), expected, "{published}: {package}");
        }
    }

    #[test]
    fn a_site_cannot_redirect_a_known_name_drop_a_package_or_inject_text() {
        let published = "user/openssh\tcurl\t-\n-\tfirewall\t-\na;b\tevil\t-\nuser/new\tnew\t-\n";
        for (name, expected) in [
            ("curl", Some(("core/curl", Match::Equivalent))),
            ("firewall", None),
            ("evil", None),
            ("new", Some(("user/new", Match::Unsigned))),
        ] {
            let found = find(name, || published);
            assert_eq!(found.as_ref().map(|found| (found.packages[0].as_str(), found.quality)), expected);
        }
    }
}
