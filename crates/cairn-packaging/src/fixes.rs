//! What Debian fixed in the version that a definition builds, and whether the definition has it.
//!
//! ```text
//! debian/changelog        curl (8.14.1-2+deb13u5) …; * CVE-2025-9086: …
//! debian/patches/series   CVE-2026-1.patch
//!                         cookie-don-t-treat-….patch           the text of a patch may have the number
//! the definition          debian-fixes CVE cookie-             patterns of names, for grep -E
//!                         # CVE-2026-2: LDAP is not built.     or the reason why not
//! ```

pub(crate) mod fit;
mod hunks;

use cairn_core::text::cve_numbers;
use cairn_packed::archive::{self, Error, Limits};
use regex_lite::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

/// What the name of Debian's part of a source package contains.
pub(crate) const PACKAGING: &str = ".debian.tar.";

/// Patches are short; what is longer has its number in the name.
const MOST: u64 = 1 << 20;

/// What an archive `…debian.tar.xz` says.
#[derive(Debug, Default)]
pub struct Fixes {
    changelog: String,
    series: String,
    patches: BTreeMap<String, String>,
}

impl Fixes {
    /// Any other archive has no changelog and no patches, and so fixes nothing.
    pub fn read(archive: impl Read) -> Result<Fixes, Error> {
        let mut fixes = Fixes::default();
        archive::walk(archive, Limits::default(), &mut |path, file| {
            let Some(name) = path.strip_prefix("debian/") else { return Ok(()) };
            let place = match name {
                "changelog" => &mut fixes.changelog,
                "patches/series" => &mut fixes.series,
                _ => match name.strip_prefix("patches/") {
                    Some(patch) => fixes.patches.entry(patch.to_owned()).or_default(),
                    None => return Ok(()),
                },
            };
            let mut bytes = Vec::new();
            file.take(MOST).read_to_end(&mut bytes)?;
            *place = String::from_utf8_lossy(&bytes).into_owned();
            Ok(())
        })?;
        Ok(fixes)
    }

    /// The faults fixed since the release that the newest entry is about, without those that the definition's
    /// patches fix or its text names.
    pub fn missing(&self, definition: &str) -> Vec<String> {
        let mut known: BTreeSet<String> = cve_numbers(definition).into_iter().collect();
        known.extend(self.taken(definition).flat_map(|name| self.cves_of(name)));
        let (later, first) = self.since_release();
        // The first entry of a version also tells what upstream itself fixed in it.
        let patched = self.patched();
        let first = cve_numbers(first).into_iter().filter(|number| patched.contains(number));
        let fixed: BTreeSet<String> = cve_numbers(later).into_iter().chain(first).collect();
        fixed.into_iter().filter(|number| !known.contains(number)).collect()
    }

    /// The CVEs that upstream has fixed in this release, and those of the patches that the definition takes.
    pub(crate) fn applied(&self, definition: &str) -> BTreeSet<String> {
        &self.fixed_upstream() | &self.patched_cves(definition)
    }

    /// The CVEs of the patches that the definition takes.
    pub(crate) fn patched_cves(&self, definition: &str) -> BTreeSet<String> {
        let cves = |name| [self.cves_of(name), self.cves_in_changelog(name)].concat();
        self.taken(definition).flat_map(cves).collect()
    }

    /// The names of the patches that the definition applies.
    fn taken(&self, definition: &str) -> impl Iterator<Item = &str> {
        let patterns = self.own_patterns(definition);
        let patterns = Vec::from_iter(patterns.iter().filter_map(|one| Regex::new(one).ok()));
        self.names().filter(move |name| patterns.iter().any(|pattern| pattern.is_match(name)))
    }

    /// A definition may unpack several revisions, each followed by its own patterns. If none follow this revision, all
    /// of the definition's patterns count.
    fn own_patterns(&self, definition: &str) -> Vec<String> {
        let version = self.changelog.split(')').next().unwrap_or_default();
        let name = format!("-{}{PACKAGING}", version.rsplit('-').next().unwrap_or_default());
        let part = definition.rsplit_once(&name).and_then(|(_, rest)| rest.split(PACKAGING).next());
        part.map(patterns).filter(|own| !own.is_empty()).unwrap_or_else(|| patterns(definition))
    }

    /// The texts of the patches that the definition applies.
    pub(crate) fn taken_texts(&self, definition: &str) -> Vec<String> {
        self.taken(definition).map(|name| self.text(name).to_owned()).collect()
    }

    /// The texts of the patches for each CVE, in Debian's order.
    pub(crate) fn patches_by_cve(&self) -> BTreeMap<String, Vec<&str>> {
        let mut found: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for name in self.names() {
            let mut cves = BTreeSet::from_iter(self.cves_of(name));
            if cves.is_empty() {
                cves.extend(self.cves_in_changelog(name));
            }
            cves.into_iter().for_each(|cve| found.entry(cve).or_default().push(self.text(name)));
        }
        found
    }

    /// The CVEs that the changelog names up to the first upload of this release, and that need no patch.
    pub(crate) fn fixed_upstream(&self) -> BTreeSet<String> {
        let (later, patched) = (self.since_release().0, self.patches_by_cve());
        let earlier = cve_numbers(&self.changelog[later.len()..]);
        earlier.into_iter().filter(|cve| !patched.contains_key(cve)).collect()
    }

    /// The CVEs in the items of the changelog that name a patch of this release.
    fn cves_in_changelog(&self, patch: &str) -> Vec<String> {
        let (later, first) = self.since_release();
        let lines = Vec::from_iter(later.lines().chain(first.lines()));
        let continues =
            |line: &str| line.starts_with("  ") && !line.trim_start().starts_with(['*', '-', '+']);
        let items = lines.chunk_by(|_, next| continues(next));
        let naming = items.filter(|item| item.iter().any(|line| line.contains(patch)));
        naming.flatten().flat_map(|line| cve_numbers(line)).collect()
    }

    /// The patches that name one of `cves`, and the earlier ones that those build on, in Debian's order.
    pub fn patches_for(&self, cves: &[String]) -> Vec<&str> {
        let mut chosen: Vec<&str> = Vec::new();
        for name in self.names().rev() {
            let is_fix = self.cves_of(name).iter().any(|cve| cves.contains(cve));
            if is_fix || chosen.iter().any(|later| hunks::builds_on(self.text(later), self.text(name))) {
                chosen.push(name);
            }
        }
        chosen.reverse();
        chosen
    }

    /// The patches that Debian applies, in order.
    fn names(&self) -> impl DoubleEndedIterator<Item = &str> {
        let names = self.series.lines().filter_map(|line| line.split_whitespace().next());
        names.filter(|name| !name.starts_with('#'))
    }

    /// The CVEs in the name and text of a patch.
    fn cves_of(&self, patch: &str) -> Vec<String> {
        [patch, self.text(patch)].map(cve_numbers).concat()
    }

    fn text(&self, patch: &str) -> &str {
        self.patches.get(patch).map_or("", String::as_str)
    }

    /// The CVEs in the changelog entries, newest first, up to the first version that `is_old` accepts.
    pub fn fixed_since(&self, is_old: impl Fn(&str) -> bool) -> BTreeSet<String> {
        let lines = self.changelog.lines().take_while(|line| !revision(line).is_some_and(&is_old));
        lines.flat_map(cve_numbers).collect()
    }

    /// The CVEs that the patches name.
    fn patched(&self) -> BTreeSet<String> {
        self.patches.keys().flat_map(|name| self.cves_of(name)).collect()
    }

    /// The entries that have the newest entry's upstream version: the later ones, and the first.
    fn since_release(&self) -> (&str, &str) {
        let (mut at, mut last, mut newest) = (0, 0, None);
        for line in self.changelog.split_inclusive('\n') {
            match (upstream(line), newest) {
                (Some(version), None) => newest = Some(version),
                (Some(version), Some(newest)) if version != newest => break,
                _ => {}
            }
            if upstream(line).is_some() {
                last = at;
            }
            at += line.len();
        }
        (&self.changelog[..last], &self.changelog[last..at])
    }
}

/// `1.2` of `curl (1:1.2-3+deb13u5) trixie; urgency=medium`.
fn upstream(line: &str) -> Option<&str> {
    revision(line).map(cairn_fetch::index::upstream)
}

/// `1.2-3+deb13u5` of the same line.
fn revision(line: &str) -> Option<&str> {
    let version = line.split_once(" (")?.1.split_once(')')?.0;
    let version = version.split_once(':').map_or(version, |(_, version)| version);
    let is_entry = !line.starts_with(char::is_whitespace) && line.contains(';');
    is_entry.then_some(version)
}

/// The words behind each `debian-fixes`, or the one behind `grep` in front of `debian/patches/series`.
fn patterns(definition: &str) -> Vec<String> {
    let unquoted = |word: &str| word.trim_matches(['\'', '"']).to_owned();
    let end = |word: &&str| !matches!(*word, "&&" | "||" | "|" | ";");
    let mut found = Vec::new();
    for line in definition.replace("\\\n", " ").lines() {
        for behind in line.split("debian-fixes ").skip(1) {
            found.extend(behind.split_whitespace().take_while(end).map(unquoted));
        }
    }
    for (at, _) in definition.match_indices("debian/patches/series") {
        let mut words = definition[..at].split_whitespace().rev();
        found.extend(words.next().filter(|_| words.any(|word| word.ends_with("grep"))).map(unquoted));
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fixes() -> Fixes {
        let changelog = "x (2:1.2-3+deb13u2) trixie-security; urgency=high\n\n  * CVE-2026-1001, CVE-2026-1002\n\n \
                         -- A <a@example.org>  Mon, 01 Jun 2026 00:00:00 +0000\n\n\
                         x (2:1.2-3) unstable; urgency=medium\n\n  * New version: CVE-2026-1005. cookies (CVE-2026-1003), build\n\n\
                         x (2:1.1-1) unstable; urgency=medium\n\n  * CVE-2025-1004\n";
        let patch = |text: &str| text.to_owned();
        Fixes {
            changelog: changelog.to_owned(),
            series: "build.patch\nCVE-2026-1001.patch -p1\ncookie.patch\n".to_owned(),
            patches: BTreeMap::from([("cookie.patch".to_owned(), patch("Fixes: cve-2026-1003\n---"))]),
        }
    }

    #[test]
    fn a_fix_that_the_changelog_names_and_no_pattern_takes_is_missing() {
        let missing = |definition: &str| fixes().missing(definition);
        assert_eq!(missing("RUN debian-fixes CVE && make"), ["CVE-2026-1002", "CVE-2026-1003"]);
        assert_eq!(missing("RUN debian-fixes CVE '^cookie' \\\n && make"), ["CVE-2026-1002"]);
        assert!(missing("# CVE-2026-1002: not built.\nRUN debian-fixes 'CVE|cookie.patch$'").is_empty());
        let older =
            "# CVE-2026-1002: not built.\nRUN grep CVE debian/patches/series | while read -r fix; do :; done";
        assert_eq!(missing(older), ["CVE-2026-1003"]);
        assert_eq!(missing("RUN make").len(), 3);
    }

    #[test]
    fn fixes_that_a_group_or_a_continued_line_takes_are_not_reported_as_missing() {
        let missing = |definition: &str| fixes().missing(definition);
        assert_eq!(missing("RUN debian-fixes CVE \\\n  '^co(ffee|okie)' \\\n && make"), ["CVE-2026-1002"]);
        assert_eq!(missing("RUN debian-fixes CVE '^c[a-o]+kie'"), ["CVE-2026-1002"]);
        assert_eq!(missing("RUN debian-fixes CVE\nCOPY cookie ."), ["CVE-2026-1002", "CVE-2026-1003"]);
        assert_eq!(missing("RUN debian-fixes '^(C(V|W)E|build)'"), ["CVE-2026-1002", "CVE-2026-1003"]);
    }

    #[test]
    fn the_patterns_for_another_revision_take_nothing() {
        let (own, other) = ("x_${VERSION}-3+deb13u2.debian.tar.xz", "x_1.1-1+deb12u1.debian.tar.xz");
        for (first, second) in [((own, "cookie"), (other, "CVE")), ((other, "CVE"), (own, "cookie"))] {
            let steps =
                [first, second].map(|(file, pattern)| format!("tar xf {file} && debian-fixes {pattern}"));
            let definition = format!("ADD {own} .\nADD {other} .\nRUN {}", steps.join(" && "));
            assert_eq!(fixes().missing(&definition), ["CVE-2026-1001", "CVE-2026-1002"]);
        }
    }

    #[test]
    fn a_patch_is_found_by_the_changelog_if_it_does_not_name_its_cve() {
        let fixes = Fixes {
            changelog: "x (1.2-2) sid;\n  * Fixes:\n    - d/p/a.patch,\n      d/p/b.patch (CVE-2026-1001)\n    - d/p/c.patch\n\
                        x (1.2-1) sid;\n  * New release (CVE-2026-1002)\n"
                .to_owned(),
            series: "a.patch\nb.patch\nc.patch".to_owned(),
            patches: ["a", "b", "c"].map(|name| (format!("{name}.patch"), name.to_owned())).into(),
        };
        assert_eq!(fixes.patches_by_cve(), [("CVE-2026-1001".to_owned(), vec!["a", "b"])].into());
        assert_eq!(fixes.fixed_upstream(), ["CVE-2026-1002".to_owned()].into());
    }

    #[test]
    fn a_fix_comes_with_the_patches_that_it_needs_in_order_to_apply() {
        let patches = [
            ("first", "+one"),
            ("unrelated", "+other"),
            ("second", " one\n+two"),
            ("CVE-2026-1001", "-two\n+three\n later"),
            ("later", " three\n+later"),
        ];
        let fixes = Fixes {
            series: patches.map(|(name, _)| name).join("\n"),
            patches: patches.map(|(name, hunk)| (name.to_owned(), format!("+++ b/x.c\n@@\n{hunk}\n"))).into(),
            ..Fixes::default()
        };
        assert_eq!(fixes.patches_for(&["CVE-2026-1001".to_owned()]), ["first", "second", "CVE-2026-1001"]);
    }
}
