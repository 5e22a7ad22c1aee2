//! What a person would see at first sight of a source archive: how it is built, its
//! version, its licence. Guesses, for a definition that its author then reads.

use std::io::Read;

use crate::licence;
use crate::scan::Root;
use cairn_core::url::split_scheme;
use cairn_locks::lock::is_version;
use cairn_packed::archive::{self, Error, Limits};

/// How sources are built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    /// `./configure && make`
    Configure,
    /// The same, after `autoreconf`.
    Autoconf,
    /// CMakeLists.txt
    CMake,
    /// meson.build
    Meson,
    /// Only a Makefile.
    Make,
    /// None of these.
    Unknown,
}

impl System {
    /// As people call it.
    pub fn name(self) -> &'static str {
        match self {
            System::Configure => "configure and make",
            System::Autoconf => "autoconf",
            System::CMake => "CMake",
            System::Meson => "Meson",
            System::Make => "make",
            System::Unknown => "unknown build system",
        }
    }
}

/// What is at the top of an archive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Project {
    /// How it is built.
    pub system: System,
    /// All files are in one directory.
    pub in_directory: bool,
    /// The file that states the licence.
    pub licence_file: Option<String>,
    /// Its SPDX name, if the text is a known one.
    pub licence: Option<&'static str>,
}

/// How much of a licence is read.
const MAX_LICENCE: u64 = 64 << 10;

/// How much of a source file is searched for a licence notice.
const MAX_NOTICE: u64 = 4 << 10;

/// Files that may hold the licence, the likeliest first.
const LICENCE_FILES: [&str; 9] = [
    "LICENSE",
    "LICENCE",
    "COPYING",
    "LICENSE.txt",
    "LICENSE.md",
    "COPYRIGHT",
    "COPYING.LESSER",
    "LICENCE.txt",
    "COPYING.LIB",
];

/// Where the project's own licence may be. One in another directory is that of bundled code.
const LICENCE_DIRECTORIES: [&str; 3] = ["", "doc/", "docs/"];

/// Looks at the top of an archive.
///
/// # Errors
///
/// As [`archive::walk`].
pub fn project(source: impl Read, limits: Limits) -> Result<Project, Error> {
    let mut root = Root::default();
    let mut files: Vec<String> = Vec::new();
    let mut texts: Vec<(String, String)> = Vec::new();
    let mut fixed_version = false;
    archive::walk(source, limits, &mut |path, content| {
        root.see(path);
        let name = path.rsplit('/').next().unwrap_or_default();
        let mut read = |limit| {
            let mut text = Vec::new();
            content.take(limit).read_to_end(&mut text).map(|_| String::from_utf8_lossy(&text).into_owned())
        };
        let is_top = path.split('/').count() <= 2;
        if path.split('/').count() <= 3 && rank(name).is_some() {
            texts.push((path.to_owned(), read(MAX_LICENCE)?));
        } else if !fixed_version && licence::has_notice(name) {
            fixed_version = licence::excludes_later_versions(&read(MAX_NOTICE)?);
        }
        files.extend(is_top.then(|| path.to_owned()));
        Ok(())
    })?;
    let prefix = root.prefix();
    let top: Vec<&str> =
        files.iter().filter_map(|path| path.get(prefix..)).filter(|path| !path.contains('/')).collect();
    let in_directory = |directory: &str| {
        let ranked = texts.iter().filter_map(|(path, text)| {
            let path = path.get(prefix..)?;
            Some((rank(path.strip_prefix(directory)?)?, path, text.as_str()))
        });
        Some(Vec::from_iter(ranked)).filter(|found| !found.is_empty())
    };
    let mut texts = LICENCE_DIRECTORIES.into_iter().find_map(in_directory).unwrap_or_default();
    texts.sort();
    Ok(Project {
        system: system(&top),
        in_directory: prefix > 0,
        licence_file: texts.first().map(|(_, name, _)| (*name).to_owned()),
        licence: licence::of_project(texts.iter().map(|(_, name, text)| (*name, *text)), fixed_version),
    })
}

/// How likely a file is to hold the licence, the lowest first; `None` if it is another file.
fn rank(name: &str) -> Option<usize> {
    let is_variant = name.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
        && ["LICENSE", "LICENCE", "COPYING"].iter().any(|start| name.starts_with(start));
    LICENCE_FILES.iter().position(|known| *known == name).or(is_variant.then_some(LICENCE_FILES.len()))
}

fn system(top: &[&str]) -> System {
    let has = |name: &str| top.contains(&name);
    match () {
        () if has("configure") => System::Configure,
        () if has("meson.build") => System::Meson,
        () if has("CMakeLists.txt") => System::CMake,
        () if has("configure.ac") || has("configure.in") => System::Autoconf,
        () if has("Makefile") || has("makefile") || has("GNUmakefile") => System::Make,
        () => System::Unknown,
    }
}

/// Name and version in the name of an archive: `lz4-1.10.0.tar.gz`, and as Debian
/// writes it `lz4_1.10.0.orig.tar.gz`.
pub fn name_and_version(file: &str) -> Option<(String, String)> {
    let endings = [".gz", ".bz2", ".xz", ".lz", ".zst", ".tar", ".tgz", ".orig"];
    let mut stem = file;
    while let Some(shorter) = endings.iter().find_map(|ending| stem.strip_suffix(ending)) {
        stem = shorter;
    }
    let starts = stem.char_indices().filter(|(at, c)| {
        matches!(c, '-' | '_')
            && stem[at + 1..].trim_start_matches('v').starts_with(|c: char| c.is_ascii_digit())
    });
    let (at, _) = starts.into_iter().next()?;
    let version = stem[at + 1..].trim_start_matches('v');
    Some((stem[..at].to_owned(), version.to_owned()))
}

/// The version in a URL. Forges name an archive after its tag, or add `/download`.
pub fn version(url: &str) -> Option<String> {
    let (_, path) = split_scheme(url.split(['?', '#']).next()?);
    let in_part = |part: &str| {
        // Debian's names can contain a number, as in `lua5.4_5.4.9.orig.tar.gz`.
        let part =
            part.split_once('_').filter(|_| path.contains("/pool/")).map_or(part, |(_, version)| version);
        let first = part.trim_start_matches('v').split(['.', '-', '_', '+']).next()?;
        let bare = || name_and_version(&format!("-{part}"));
        if first.parse::<u64>().is_ok() { bare() } else { name_and_version(part).or_else(bare) }
    };
    path.split_once('/')?
        .1
        .rsplit('/')
        .take(2)
        .find_map(in_part)
        .map(|(_, version)| version)
        .filter(|version| is_version(version))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_an_archive_gives_name_and_version() {
        for (file, want) in [
            ("lz4-1.10.0.tar.gz", Some(("lz4", "1.10.0"))),
            ("lz4_1.10.0.orig.tar.gz", Some(("lz4", "1.10.0"))),
            ("zlib_1.3.dfsg+really1.3.1.orig.tar.xz", Some(("zlib", "1.3.dfsg+really1.3.1"))),
            ("automake-1.16_1.16.5.orig.tar.xz", Some(("automake", "1.16_1.16.5"))),
            ("foo-bar-v2.tgz", Some(("foo-bar", "2"))),
            ("v2.tar.gz", None),
        ] {
            let got = name_and_version(file);
            assert_eq!(got.as_ref().map(|(n, v)| (n.as_str(), v.as_str())), want, "{file}");
        }
    }

    #[test]
    fn the_build_system_is_that_which_needs_least() {
        for (top, want) in [
            (&["configure", "CMakeLists.txt", "Makefile"][..], System::Configure),
            (&["CMakeLists.txt", "Makefile"], System::CMake),
            (&["meson.build"], System::Meson),
            (&["configure.ac", "Makefile"], System::Autoconf),
            (&["Makefile", "main.c"], System::Make),
            (&["main.c"], System::Unknown),
        ] {
            assert_eq!(system(top), want, "{top:?}");
        }
    }

    #[test]
    fn a_licence_among_the_docs_is_found_but_not_that_of_bundled_code() {
        let found = |paths: &[&str]| {
            let files = Vec::from_iter(paths.iter().map(|path| (*path, &b"text"[..])));
            project(&crate::scan::tests::tar(&files)[..], Limits::default()).expect("an archive").licence_file
        };
        assert_eq!(found(&["x/a.c", "x/docs/COPYING"]).as_deref(), Some("docs/COPYING"));
        assert_eq!(found(&["x/COPYING", "x/doc/LICENSE"]).as_deref(), Some("COPYING"));
        assert_eq!(found(&["x/a.c", "x/zlib/LICENSE"]), None);
    }

    #[test]
    fn the_version_is_found_in_the_urls_of_forges() {
        for url in [
            "https://forge.example/x/archive/refs/tags/v1.2.3.tar.gz",
            "https://forge.example/x/files/x-1.2.3.tar.xz/download?mirror=a-1",
            "https://forge.example/x/releases/1.2.3/source.tar.gz",
            "https://forge.example/7zip-1.2.3.tgz",
            "${DEBIAN_MIRROR}/pool/main/x/x-1.2/x-1.2_1.2.3.orig.tar.gz",
        ] {
            assert_eq!(version(url).as_deref(), Some("1.2.3"), "{url}");
        }
        assert_eq!(version("http://192.0.2.1/main.tar.gz"), None);
    }
}
