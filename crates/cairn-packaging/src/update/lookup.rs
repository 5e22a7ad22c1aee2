//! What Debian's index has for a package.
//!
//! A definition's source is found in the index by its place in Debian's pool: that of
//! the `ADD` itself, or the one that `mirrors.tsv` has for its hash. Where Debian packs
//! an archive again, only a definition that takes Debian's file can follow.
//!
//! ```text
//! x_1.2-1+deb13u4.debian.tar.xz    fixes for 1.2, if the definition uses such a file
//! x_1.3.orig.tar.xz                a newer version
//! ```

use super::edit::{self, Edit};
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::Package;
use cairn_fetch::fetch::Mirrors;
use cairn_fetch::fetch::debian::pool_path;
use cairn_fetch::index::{self, Index, SourcePackage};

/// A step forward, and how the definition makes it.
pub struct Newer {
    pub from: String,
    pub to: String,
    pub edit: Edit,
}

/// What there is for one package.
#[derive(Default)]
pub struct Found {
    /// Debian's fixes for the version in use.
    pub fixes: Option<Newer>,
    /// A newer version.
    pub version: Option<Newer>,
    /// What only a person can do.
    pub notes: Vec<String>,
}

/// Asks the index about the sources of a package that carry its version.
pub fn look(index: &Index, package: &Package, mirrors: &Mirrors) -> Result<Found> {
    let text = &package.recipe.text;
    let mut found = Found::default();
    let Some(version) = edit::version(text) else { return Ok(found) };
    let in_pool = |url: &str, checksum| {
        let places = std::iter::once(url).chain(mirrors.locations(checksum));
        places.into_iter().find_map(pool_path).map(str::to_owned)
    };
    let sources = package.needs.sources.iter().filter_map(|(checksum, source)| {
        let url = source.url.to_string();
        let pool = in_pool(&url, checksum)?;
        Some((*checksum, url, pool))
    });
    let sources: Vec<_> = sources.collect();
    for (checksum, url, pool) in &sources {
        let Some(name) = source_name(pool) else { continue };
        let known = match index.lookup(name) {
            Ok(known) => known,
            Err(error @ index::Error::Unknown(_)) => {
                found.notes.push(error.to_string());
                continue;
            }
            Err(error) => return Err(Failure::failed("cannot ask Debian's index").because(&error)),
        };
        let add = edit::Source { checksum: *checksum, url, pool };
        if let Some(had) = index::fixes_revision(pool) {
            if let Some((newest, file)) = newer_fixes(&known, had, &version) {
                let edit = edit::fixes(text, &add, &version, &newest.directory, file);
                let to = index::fixes_revision(&file.name).unwrap_or_default().to_owned();
                found.fixes = Some(Newer { from: had.to_owned(), to, edit });
            }
            continue;
        }
        let uses_fixes = sources
            .iter()
            .any(|(_, _, other)| source_name(other) == Some(name) && index::fixes_revision(other).is_some());
        if !uses_fixes && let Some(fixed) = unused_fixes(&known, &version) {
            found
                .notes
                .push(format!("Debian fixes {version} in {fixed}; the definition does not use its patches"));
        }
        if found.version.is_none()
            && let Some(newest) = newer(&known, pool, &version)
        {
            match edit::edit(text, &add, &version, newest) {
                Ok(edit) => {
                    let (from, to) = (version.clone(), edit.version.clone());
                    found.version = Some(Newer { from, to, edit });
                }
                Err(why) => found.notes.push(why),
            }
        }
    }
    Ok(found)
}

/// `zlib` of `pool/main/z/zlib/zlib_1.3.orig.tar.gz`.
fn source_name(pool: &str) -> Option<&str> {
    pool.split('/').rev().nth(1)
}

/// The newest version in the main archive, if it is newer than that of the file at `pool`.
fn newer<'a>(known: &'a [SourcePackage], pool: &str, version: &str) -> Option<&'a SourcePackage> {
    let newest = known.iter().find(|package| package.is_in_main_archive())?;
    let file = pool.rsplit('/').next()?;
    let has_it = newest.files.iter().any(|of| of.name == file);
    let order = index::compare(index::original(newest.upstream()), &edit::as_debian(version));
    (!has_it && order.is_gt()).then_some(newest)
}

/// Debian's packages of this very version, the newest first.
fn same<'a>(known: &'a [SourcePackage], version: &str) -> impl Iterator<Item = &'a SourcePackage> {
    let version = edit::as_debian(version);
    known.iter().filter(move |package| index::original(package.upstream()) == version)
}

/// The newest fixes of the version itself, if they are newer than those of revision `had`.
fn newer_fixes<'a>(
    known: &'a [SourcePackage],
    had: &str,
    version: &str,
) -> Option<(&'a SourcePackage, &'a index::File)> {
    same(known, version).find_map(|package| {
        let file = package.fixes()?;
        let is_newer = index::compare(index::fixes_revision(&file.name)?, had).is_gt();
        is_newer.then_some((package, file))
    })
}

/// The newest revision of the version itself that a stable Debian got for its fixes.
fn unused_fixes<'a>(known: &'a [SourcePackage], version: &str) -> Option<&'a str> {
    same(known, version).map(|package| package.version.as_str()).find(|version| has_fixes(version))
}

/// Whether a stable Debian has patched an upstream version:
///
/// ```text
/// 1.2-3+deb13u1                   yes
/// 1.2-0+deb13u1, 1.2-1~deb13u1    no: this brought the version itself
/// 1.2-0+deb13u2, 1.2-1~deb13u2    yes
/// ```
fn has_fixes(version: &str) -> bool {
    let revision = version.rsplit_once('-').map_or("", |(_, revision)| revision);
    let Some((before, update)) = revision.split_once("deb") else { return false };
    let brought = before.ends_with('~') || before == "0+";
    let first = update.split_once('u').is_none_or(|(_, count)| count == "1");
    !(brought && first)
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::digest::Digest;

    fn package(revision: &str, directory: &str) -> SourcePackage {
        SourcePackage {
            name: "x".into(),
            version: format!("1:{revision}"),
            directory: directory.into(),
            files: vec![index::File {
                digest: Digest::of(b"fixes"),
                name: format!("x_{revision}.debian.tar.xz"),
            }],
        }
    }

    #[test]
    fn fixes_are_never_exchanged_for_older_ones() {
        let known = ["1.3-1", "1.2-1+deb13u4", "1.2-1"].map(|revision| package(revision, "pool/main/x/x"));
        let found = |had: &str| newer_fixes(&known, had, "1.2").map(|(newest, _)| newest.version.clone());
        assert_eq!(found("1.2-1+deb13u3").as_deref(), Some("1:1.2-1+deb13u4"));
        assert_eq!(found("1.2-1+deb13u4"), None);
        assert_eq!(found("1.2-1+deb13u5"), None, "the index is behind");
    }

    #[test]
    fn security_fixes_do_not_wait_for_the_next_point_release() {
        let known =
            [package("1.2-1+deb13u5", "pool/updates/main/x/x"), package("1.2-1+deb13u4", "pool/main/x/x")];
        let found = |had: &str| newer_fixes(&known, had, "1.2").map(|(newest, _)| newest.version.as_str());
        assert_eq!(found("1.2-1+deb13u4"), Some("1:1.2-1+deb13u5"));
        assert_eq!(
            newer(&known, "pool/main/x/x/x_1.1.orig.tar.gz", "1.1").map(|p| &*p.version),
            Some("1:1.2-1+deb13u4"),
            "a version comes from where every mirror has it"
        );
    }

    #[test]
    fn a_definition_without_patches_is_told_that_there_are_some() {
        let known = ["1.3-1", "1.2-3+deb13u2", "1.2-3"].map(|revision| package(revision, "pool/main/x/x"));
        assert_eq!(unused_fixes(&known, "1.2"), Some("1:1.2-3+deb13u2"));
        assert_eq!(unused_fixes(&known, "1.3"), None);
        let fixed =
            ["1.2-3+deb13u1", "1.2-0+deb13u2", "1.2-1~deb13u2", "1:1.2-0+deb13u1", "1.2-1~deb13u1", "1.2-1"];
        assert_eq!(fixed.map(has_fixes), [true, true, true, false, false, false]);
    }
}
