//! Choosing among the releases in Debian's indexes.

use super::support::Support;
use super::upstream::{Origin, Upstream};
use super::{Newer, Release};
use crate::version::{branch, has_fixes, has_preview_number, is_prerelease, last_number};
use cairn_core::branches::is_on_branch;
use cairn_fetch::index::{File, IndexEntry, SourceIndex, compare, family, stable_release};
use std::collections::BTreeSet;

/// The error says why it could not be checked.
pub(super) fn newer(
    index: &SourceIndex,
    upstream: &Upstream,
    support: Support<'_>,
) -> Result<Newer, &'static str> {
    let mut all = uploads(index, upstream);
    all.retain(|package| !is_prerelease(package.release(), &upstream.version));
    if all.is_empty() {
        return Err("not in Debian's indexes");
    }
    if all.iter().all(|package| compare(package.release(), &upstream.version).is_lt()) {
        return Err("newer than Debian's indexes");
    }
    let (previews, mut known): (Vec<_>, Vec<_>) =
        all.iter().copied().partition(|package| is_preview(package, upstream, &all));
    let is_newer = |package: &&&IndexEntry| compare(package.release(), &upstream.version).is_gt();
    let objection_to = |package: &IndexEntry| support.objection(&upstream.version, package.release());
    let objection = known.first().filter(is_newer).and_then(|newest| objection_to(newest));
    known.retain(|package| objection_to(package).is_none());
    // postgresql-15 says what its branch is.
    let named =
        named_branch(&upstream.name, &upstream.version).filter(|_| family(&upstream.name).ends_with('-'));
    let branch = support.branch(&upstream.version, named.unwrap_or(branch(&upstream.version)));
    let on_branch: Vec<&IndexEntry> =
        known.iter().copied().filter(|package| is_on_branch(package.release(), &branch)).collect();
    let mut others = known.iter().filter(is_newer).filter(|package| !on_branch.contains(package));
    let successor = others.find(|package| replaces_branch(package, upstream, &on_branch));
    let fix = successor.or(on_branch.iter().find(is_newer)).map(|package| best_upload(&known, package));
    let older = on_branch.iter().filter(is_newer).map(|package| best_upload(&known, package));
    let others = on_branch.iter().filter(is_newer).copied();
    let mut fixes = Vec::from_iter(fix.into_iter().chain(older).chain(others));
    // The sort is stable, so the best upload of each release stays first.
    fixes.sort_by(|a, b| compare(b.release(), a.release()));
    fixes.extend(newer_revision(&known, upstream));
    let mut seen = BTreeSet::new();
    fixes.retain(|package| seen.insert(downloads(package, upstream)));
    let fix = fixes.first().copied();
    let latest = known
        .first()
        .filter(is_newer)
        .filter(|newest| fix.is_none_or(|fix| compare(newest.release(), fix.release()).is_gt()));
    Ok(Newer {
        fix: fix.map(Release::listed),
        fallbacks: fixes.into_iter().skip(1).map(Release::listed).collect(),
        preview: previews.first().map(|package| package.release().to_owned()),
        latest: latest.map(|package| Release::listed(best_upload(&known, package))),
        objection,
    })
}

/// Newer patches for a release that the definition does not build. They are never exchanged for another release's.
pub(super) fn newer_patches(index: &SourceIndex, upstream: &Upstream) -> Newer {
    Newer {
        fix: newer_revision(&uploads(index, upstream), upstream).map(Release::listed),
        ..Newer::default()
    }
}

/// Equal for uploads from which a definition would download the same files.
fn downloads(upload: &IndexEntry, upstream: &Upstream) -> Vec<String> {
    let is_used = |file: &&File| upstream.revision.is_some() || file.name.contains(".orig");
    let paths = upload.files.iter().filter(is_used).map(|file| upload.path(file));
    paths.chain([upload.release().to_owned()]).collect()
}

/// Many projects call the previews of 1.12 "1.11.90", but Linux counts its fixes that far. A project is taken to count
/// if a release has come near that number, or if a stable Debian has the release.
fn is_preview(package: &IndexEntry, upstream: &Upstream, known: &[&IndexEntry]) -> bool {
    let release = package.release();
    let is_stable = |one: &IndexEntry| stable_release(&one.version).is_some() || one.is_in_security_archive();
    let counts = |other: &str| {
        branch(other) == branch(release) && last_number(other).is_some_and(|last| (50..90).contains(&last))
    };
    upstream.origin == Origin::Debian
        && has_preview_number(release)
        && compare(release, &upstream.version).is_gt()
        && !(has_preview_number(&upstream.version) && branch(&upstream.version) == branch(release))
        && !counts(&upstream.version)
        && !known
            .iter()
            .any(|other| counts(other.release()) || other.release() == release && is_stable(other))
}

/// All uploads of a project, the newest first, also under the names of its other branches.
pub(super) fn uploads<'a>(index: &'a SourceIndex, upstream: &Upstream) -> Vec<&'a IndexEntry> {
    let is_binary = upstream.origin == Origin::DebianBinary;
    let has_siblings = !is_binary && named_branch(&upstream.name, &upstream.version).is_some();
    let is_sibling = |package: &IndexEntry| {
        has_siblings
            && family(&package.name) == family(&upstream.name)
            && named_branch(&package.name, package.release()).is_some()
    };
    let of_kind = index.packages.iter().filter(|package| package.is_binary == is_binary);
    let mut known: Vec<&IndexEntry> =
        of_kind.filter(|package| package.name == upstream.name || is_sibling(package)).collect();
    if has_siblings {
        // Each name has its own epochs.
        known.sort_by(|a, b| compare(&b.name, &a.name));
    }
    // Without an index of binaries, the source package still says that there is something newer.
    let source = upstream.files.first().and_then(|file| file.pool.as_ref()?.rsplit('/').nth(1));
    if known.is_empty() { index.sources(source.unwrap_or_default()) } else { known }
}

/// `3.13` for python3.13 at version 3.13.15.
fn named_branch<'a>(name: &'a str, version: &str) -> Option<&'a str> {
    Some(&name[family(name).len()..]).filter(|number| is_on_branch(version, number))
}

/// Whether a stable Debian has fixed the branch in use by moving to `package`, as from expat 2.8 to 2.9.
fn replaces_branch(package: &IndexEntry, upstream: &Upstream, on_branch: &[&IndexEntry]) -> bool {
    let release = stable_release(&package.version);
    let is_maintained = on_branch.iter().any(|other| {
        let has_newer_fix =
            other.is_in_security_archive() && compare(other.release(), &upstream.version).is_gt();
        has_newer_fix || stable_release(&other.version).is_some_and(|other| Some(other) != release)
    });
    let same_major =
        upstream.version.split_once('.').is_none_or(|(major, _)| is_on_branch(package.release(), major));
    (release.is_some() || package.is_in_security_archive())
        && package.name == upstream.name
        && same_major
        && !is_maintained
}

/// Among the uploads of one release, a security update has the patches that matter.
pub(super) fn best_upload<'a>(known: &[&'a IndexEntry], newest: &'a IndexEntry) -> &'a IndexEntry {
    let mut same = known.iter().filter(|package| package.release() == newest.release());
    same.find(|package| has_fixes(&package.version)).unwrap_or(&newest)
}

/// Newer patches for the release in use. Those of a stable Debian are not exchanged for another suite's, whose
/// higher number does not mean that they have the same fixes.
fn newer_revision<'a>(known: &[&'a IndexEntry], upstream: &Upstream) -> Option<&'a IndexEntry> {
    let current = upstream.revision.as_deref()?;
    // The backport 1.2-1~bpo13+1 sorts before 1.2-1, but was made from it.
    let base = current.split_once("~bpo").map_or(current, |(base, _)| base);
    let newer = || {
        known.iter().copied().filter(|package| {
            package.release() == upstream.version
                && compare(package.revision(), current).is_gt()
                && package.revision() != base
        })
    };
    if let Some(release) = stable_release(current) {
        return newer().find(|package| stable_release(&package.version) == Some(release));
    }
    let stable = newer()
        .find(|package| package.is_in_security_archive() || stable_release(&package.version).is_some());
    // Other revisions of a binary package change only its packaging.
    stable.or_else(|| newer().next().filter(|_| upstream.origin == Origin::Debian))
}

/// The upload with security patches for the release in use, if the definition takes none of Debian's.
pub(super) fn unused_patches<'a>(index: &'a SourceIndex, upstream: &Upstream) -> Option<&'a str> {
    let same =
        || index.sources(&upstream.name).into_iter().filter(|package| package.release() == upstream.version);
    let is_unpatched = upstream.origin == Origin::Debian && upstream.revision.is_none();
    same().map(|package| package.version.as_str()).find(|version| is_unpatched && has_fixes(version))
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::branches::Branches;

    /// The fix and the latest release among `NAME_VERSION` uploads, the newest first.
    fn choose(current: &str, uploads: &str) -> [String; 2] {
        choose_with(Support::default(), current, uploads)
    }

    fn choose_with(support: Support<'_>, current: &str, uploads: &str) -> [String; 2] {
        let Newer { fix, latest, .. } = look_up(support, current, uploads);
        [fix, latest].map(|release| release.and_then(|release| release.debian).unwrap_or_default().version)
    }

    fn look_up(support: Support<'_>, current: &str, uploads: &str) -> Newer {
        let listed = |upload: &str| {
            let (name, version) = upload.split_once('_').expect("NAME_VERSION");
            IndexEntry { name: name.into(), version: version.into(), ..IndexEntry::default() }
        };
        let index =
            SourceIndex { packages: uploads.split(' ').map(listed).collect(), ..SourceIndex::default() };
        let used = listed(current);
        let upstream = Upstream {
            origin: Origin::Debian,
            version: used.release().into(),
            name: used.name,
            revision: Some(used.version),
            is_main: true,
            files: Vec::new(),
        };
        newer(&index, &upstream, support).expect("listed")
    }

    #[test]
    fn a_release_that_does_not_download_hides_no_other_fix() {
        let uploads = "x_1.3.0-1 x_1.2.5-1 x_1.2.4-1~bpo13+1 x_1.2.3-1+deb13u2";
        let newer = look_up(Support::default(), "x_1.2.3-1+deb13u1", uploads);
        let versions = newer.fix.iter().chain(&newer.fallbacks).flat_map(|release| &release.debian);
        let versions = Vec::from_iter(versions.map(|upload| upload.version.as_str()));
        assert_eq!(versions, ["1.2.5-1", "1.2.4-1~bpo13+1", "1.2.3-1+deb13u2"]);
    }

    #[test]
    fn a_preview_is_not_offered_but_the_ninetieth_fix_is() {
        for (current, uploads, expected) in [
            ("x_1.11.2-1", "x_1.11.90-1 x_1.11.3-1", ["1.11.3-1", ""]),
            ("x_1.11.2-1", "x_1.12.99.901-1 x_1.12.91-1", ["", ""]),
            ("x_6.12.88-1", "x_6.12.90-1", ["6.12.90-1", ""]),
            ("x_6.12.90-1", "x_6.12.91-1", ["6.12.91-1", ""]),
            ("x_6.12.5-1", "x_6.12.90-1 x_6.12.73-1", ["6.12.90-1", ""]),
            ("x_6.12.5-1", "x_6.12.90-1~deb13u1", ["6.12.90-1~deb13u1", ""]),
            ("x_1.89.0-1", "x_1.90.0-1", ["", "1.90.0-1"]),
        ] {
            assert_eq!(choose(current, uploads), expected, "{uploads}");
        }
    }

    #[test]
    fn a_fix_is_the_newest_release_of_the_branch_in_use() {
        assert_eq!(choose("x_3.5.9-1", "x_3.6.5-1 x_3.5.10-1~deb13u1"), ["3.5.10-1~deb13u1", "3.6.5-1"]);
        assert_eq!(choose("x-15_15.18-1", "x-18_18.4-1 x-15_15.20-1"), ["15.20-1", "18.4-1"]);
        assert_eq!(choose("x2_10.48-1", "x3_2:8.39-1 x2_10.48-1"), ["", ""]);
    }

    #[test]
    fn the_table_decides_what_is_a_fix_and_which_branch_follows() {
        for (branches, uploads, expected) in [
            ("3", "x_4.0-1 x_3.7-1 x_3.6-1~deb13u1", ["3.7-1", "4.0-1"]),
            ("*", "x_4.0-1 x_3.6-1", ["4.0-1", ""]),
            ("3.5=2030-01-01 3.6=2031-01-01 4.0=2029-01-01", "x_4.0-1 x_3.6-1", ["", "3.6-1"]),
            ("3.5=2030-01-01 3.6=2026-01-01", "x_3.6-1~deb13u1", ["", ""]),
        ] {
            let table = Branches::parse(&format!("core/x\tall\t{branches}")).expect("a table");
            let support = Support { schedule: table.schedule(&"core/x".parse().expect("a name")), now: 0 };
            assert_eq!(choose_with(support, "x_3.5.9-1", uploads), expected, "{branches}");
        }
    }

    #[test]
    fn a_backport_is_not_replaced_by_the_upload_that_it_was_made_from() {
        let fix = |uploads| choose("x_1.2-1~bpo13+1", uploads)[0].clone();
        assert_eq!(
            ["x_1.2-1", "x_1.2-1 x_1.2-1~bpo13+2", "x_1.2-2"].map(fix),
            ["", "1.2-1~bpo13+2", "1.2-2"]
        );
    }

    #[test]
    fn another_branch_is_a_fix_only_if_debian_gave_up_the_one_in_use() {
        assert_eq!(choose("x_2.8.2-1", "x_2.9.0-1~deb13u1 x_2.8.2-1~deb13u1"), ["2.9.0-1~deb13u1", ""]);
        assert_eq!(
            choose("x_3.0.9-1~deb12u1", "x_3.5.1-1~deb13u1 x_3.0.9-1~deb12u1"),
            ["", "3.5.1-1~deb13u1"]
        );
    }

    #[test]
    fn security_patches_are_never_exchanged_for_older_ones_or_those_of_unstable() {
        let uploads = "x_1.2-4 x_1.2-1+deb13u4";
        assert_eq!(choose("x_1.2-1+deb13u3", uploads)[0], "1.2-1+deb13u4");
        assert_eq!(choose("x_1.2-1+deb13u5", uploads)[0], "");
        assert_eq!(choose("x_1.2-3", uploads)[0], "1.2-4");
    }
}
