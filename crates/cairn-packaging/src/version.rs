//! What version numbers say: branch, maturity, and how one spelling maps to another.

use cairn_core::branches::Branches;
use cairn_core::tree::Name;

/// Groups that pin versions on purpose: the bootstrap chain, and lists made from lock files.
const PINNED: [&str; 3] = ["bootstrap", "crates", "modules"];

/// Whether a package keeps its own version. One that is named after its branch, like `go-1.24`, does.
/// So does `linux-headers`, or every fix in the kernel would rebuild what uses its headers, and so does
/// a tool that only builds others.
pub(crate) fn is_pinned(name: &Name, branches: &Branches) -> bool {
    let is_pin = |text: &str| text == "headers" || text.chars().all(|c| c.is_ascii_digit() || c == '.');
    branches.is_build_tool(name)
        || PINNED.contains(&name.group())
        || name.base().rsplit_once('-').is_some_and(|(_, last)| is_pin(last))
}

/// The numbers that all releases of a branch share: `3.5` for 3.5.9 and 3.5a, `0.4.9` for 0.4.9.11.
pub fn branch(version: &str) -> &str {
    let end = version.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(version.len());
    let numbers = version[..end].trim_end_matches('.');
    numbers.rsplit_once('.').map(|(head, _)| head).filter(|head| head.contains('.')).unwrap_or(numbers)
}

/// Whether `version` is a release candidate or a development snapshot, and `current` is not of the same kind.
pub fn is_prerelease(version: &str, current: &str) -> bool {
    const WORDS: [&str; 12] =
        ["alpha", "beta", "cvs", "dev", "git", "hg", "nightly", "pre", "preview", "rc", "snapshot", "svn"];
    let signs: [fn(&str) -> bool; 4] = [
        |text| text.contains('~'),
        |text| {
            text.to_lowercase().split(|c: char| !c.is_ascii_alphabetic()).any(|word| WORDS.contains(&word))
        },
        // Python's 1.0a1 and 1.0b1, but not a commit hash.
        |text| {
            !text.contains("git")
                && text.as_bytes().windows(2).any(|pair| b"ab".contains(&pair[0]) && pair[1].is_ascii_digit())
        },
        |text| parts(text).iter().skip(1).any(|part| part.len() >= 8 && part.starts_with("20")),
    ];
    // GNU projects call the work between 2.47 and 2.48 "2.47.50" or "2.47.90".
    let extra =
        parts(version).get(2).filter(|_| parts(current).len() == 2).and_then(|part| part.parse::<u32>().ok());
    extra >= Some(50) || signs.iter().any(|sign| sign(version) && !sign(current))
}

/// Whether a number after the second is one that projects give their previews, as in 1.11.90 and 21.0.99.901.
pub fn has_preview_number(version: &str) -> bool {
    version.split('.').skip(2).any(|part| matches!(part.parse(), Ok(90..=99_u32)))
}

pub fn last_number(version: &str) -> Option<u32> {
    version.rsplit('.').next()?.parse().ok()
}

/// A package's version after its source has moved from `old` to `new`. The two may be spelled differently, as
/// `6.6-20260608` and `6.6+20260608` are. `None` if the package's version does not come from this source.
pub fn translate(own: &str, old: &str, new: &str) -> Option<String> {
    if own == old {
        return Some(new.to_owned());
    }
    // The package leaves out Python's post-release, or Java's build number.
    for suffix in [".post", "+"] {
        if old.strip_prefix(own).is_some_and(|rest| rest.starts_with(suffix)) {
            return new.split(suffix).next().map(str::to_owned);
        }
    }
    let (ours, old, new) = (parts(own), parts(old), parts(new));
    // A single short number occurs in other versions by chance.
    if old.len() != new.len() || ours.len() == 1 && own.len() < 6 {
        return None;
    }
    let turns = if ours.len() == old.len() { old.len() } else { old.len().checked_sub(ours.len())? + 1 };
    let start = (0..turns).find(|start| old.iter().cycle().skip(*start).take(ours.len()).eq(&ours))?;
    let separators = own.matches(is_separator).chain([""]);
    Some(new.into_iter().cycle().skip(start).zip(separators).flat_map(<[&str; 2]>::from).collect())
}

fn is_separator(c: char) -> bool {
    !c.is_ascii_alphanumeric()
}

fn parts(version: &str) -> Vec<&str> {
    version.split(is_separator).collect()
}

/// Whether a stable Debian has patched an upstream version:
///
/// ```text
/// 1.2-3+deb13u1                   yes
/// 1.2-0+deb13u1, 1.2-1~deb13u1    no: this brought the version itself
/// 1.2-0+deb13u2, 1.2-1~deb13u2    yes
/// ```
pub fn has_fixes(version: &str) -> bool {
    let revision = version.rsplit_once('-').map_or("", |(_, revision)| revision);
    let Some((before, update)) = revision.split_once("deb") else { return false };
    let brought = before.ends_with('~') || before == "0+";
    let first = update.split_once('u').is_none_or(|(_, count)| count == "1");
    !(brought && first)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_development_snapshot_is_not_an_update() {
        for version in ["2.47.50", "2.47.20261012", "2.48~rc1", "2.48rc1", "2.48b1", "2.47+git1"] {
            assert!(is_prerelease(version, "2.47"), "{version}");
        }
        for (version, current) in
            [("3.5b", "3.5"), ("10.4p1", "10.3p1"), ("6.6+20261001", "6.6+20260608"), ("1.6.58", "1.6.9")]
        {
            assert!(!is_prerelease(version, current), "{version}");
        }
    }

    #[test]
    fn a_package_keeps_its_spelling_and_never_takes_another_sources_version() {
        for (own, old, new, want) in [
            ("2025-04-26", "2025.04.26", "2025.09.13", Some("2025-09-13")),
            ("20250104-3.1", "3.1-20250104", "3.1-20260512", Some("20260512-3.1")),
            ("20241231", "2.0.20241231", "2.0.20260126", Some("20260126")),
            ("27.1", "2.1.1+27.1", "2.2.0+28.3", Some("28.3")),
            ("3.0.7", "3.0.7.post0", "3.0.8", Some("3.0.8")),
            ("25.0.5.1", "25.0.5.1+2", "25.0.6+9", Some("25.0.6")),
            ("25", "25+36", "25.0.1+8", Some("25.0.1")),
            ("2", "6.2", "6.3", None),
            ("1.15", "3.0.1", "3.0.2", None),
        ] {
            assert_eq!(translate(own, old, new).as_deref(), want, "{own}");
        }
    }

    #[test]
    fn the_upload_that_brought_a_version_has_no_patches_to_miss() {
        let versions =
            ["1.2-3+deb13u1", "1.2-0+deb13u2", "1.2-1~deb13u2", "1:1.2-0+deb13u1", "1.2-1~deb13u1", "1.2-1"];
        assert_eq!(versions.map(has_fixes), [true, true, true, false, false, false]);
    }
}
