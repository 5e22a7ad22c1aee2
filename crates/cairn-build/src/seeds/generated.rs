//! What the check of an archive's generated and copied build files found. Fields are separated by tabs.
//!
//! ```text
//! provenance/generated/SHA256.tsv
//!     files                COUNT  ARCHIVE
//!     regenerated, copied  COUNT  GENERATOR            equal to the shipped files
//!     equal                PATHS                       those files; records of cairn 0.2 lack this line
//!     own                  PATHS  REASON               not copies, so ordinary source
//!     unchecked            PATHS  REASON
//!     differs              PATHS  SIZE  DIFFERENCE     SIZE begins with the number of lines; DIFFERENCE is the diff's SHA-256
//!     rebuilt              PATHS  IMAGES               replacing these files did not change the images
//!
//! provenance/accepted.tsv
//!     DIFFERENCE  WHO  REASON
//! ```

use super::list::{self, Use};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::{Registry, SourceUrl};
use cairn_core::text::count;
use cairn_core::text::table_lines;
use cairn_core::tree::{Name, Package, read_or_empty, read_text};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// A tree without this directory keeps no records, and is not asked for any.
pub const DIRECTORY: &str = "provenance";
const ACCEPTED: &str = "provenance/accepted.tsv";
/// Nobody finds one bad line in a longer difference, so no claim to have read it counts.
const MAX_ACCEPTED_LINES: usize = 200;

pub fn path(source: &Digest) -> String {
    format!("{DIRECTORY}/generated/{}.tsv", source.hex())
}

/// Whether a source needs a record. Patches, binary packages and lists of dependencies do not.
pub fn applies(package: &Name, url: &SourceUrl) -> bool {
    let file = url.file_name();
    !matches!(package.group(), "crates" | "modules")
        && !matches!(url, SourceUrl::Registry { registry: Registry::Npm | Registry::Tree, .. })
        && [".tar", ".tgz", ".crate", ".zip"].iter().any(|ending| file.contains(ending))
        && !file.contains(".debian.tar")
}

/// The sources of a package that need a record.
fn archives(package: &Package) -> impl Iterator<Item = (&Digest, &SourceUrl)> {
    let sources = package.needs.sources.iter().map(|(checksum, source)| (checksum, &source.url));
    sources.filter(|(_, url)| applies(&package.name, url))
}

/// Parses each line of a table, except for comments. A line for which `row` returns `None` is an error.
pub fn rows<'a, T>(
    file: &str,
    text: &'a str,
    mut row: impl FnMut(&[&'a str]) -> Option<T>,
) -> Result<Vec<T>> {
    let parse = |(line, number): (&'a str, usize)| {
        row(&Vec::from_iter(line.split('\t'))).ok_or_else(|| {
            Failure::failed(format!("{file}:{number}: this line is malformed")).hint(
                "correct or delete it; docs/guides/provenance.md lists the fields, which are separated by tabs",
            )
        })
    };
    table_lines(text).map(parse).collect()
}

/// Files that were not found equal, for one reason.
#[derive(Debug, PartialEq)]
pub struct Group {
    pub paths: Vec<String>,
    pub reason: String,
    /// The hash of their diff. `None` if they could not be compared.
    pub difference: Option<String>,
    pub is_too_long: bool,
}

impl Group {
    /// Its line in a list of what is left to read.
    pub fn line(&self) -> String {
        let advice = if self.is_too_long { "; too long to accept, so try --rebuild" } else { "" };
        format!("TO READ {}: {}{advice}", self.paths.join(" "), self.reason)
    }
}

#[derive(Debug, Default, PartialEq)]
pub struct Record {
    pub equal: usize,
    /// Files that are not equal, but without which the same images are built.
    pub rebuilt: usize,
    pub own: Vec<String>,
    pub accepted: Vec<Group>,
    pub unread: Vec<Group>,
    /// Every file that the record names.
    pub examined: BTreeSet<String>,
    /// Whether that includes the equal files.
    pub names_all: bool,
}

impl Record {
    pub fn summary(&self) -> String {
        let files = |groups: &[Group]| groups.iter().map(|group| group.paths.len()).sum();
        let others = [
            (self.rebuilt, "without effect on the image"),
            (files(&self.accepted), "with accepted differences"),
            (files(&self.unread), "left to read"),
        ];
        let others = others.iter().filter(|(number, _)| *number > 0);
        match (self.equal, others.map(|(number, what)| format!(", {number} {what}")).collect::<String>()) {
            (0, others) if others.is_empty() => "no generated or copied build files".to_owned(),
            (equal, others) => format!("checked afterwards: {} equal{others}", count(equal, "file")),
        }
    }

    /// A line for each group that is left to read.
    pub fn left_to_read(&self) -> impl Iterator<Item = String> {
        self.unread.iter().map(Group::line)
    }
}

pub struct Records {
    root: PathBuf,
    /// Who accepted each difference, and why.
    accepted: BTreeMap<String, String>,
}

impl Records {
    /// `None` if the tree keeps no records.
    pub fn open(root: &Path) -> Result<Option<Records>> {
        if !root.join(DIRECTORY).is_dir() {
            return Ok(None);
        }
        let text = read_or_empty(root, ACCEPTED)?;
        let accepted = rows(ACCEPTED, &text, |fields| match fields {
            [hash, who, why] if !fields.contains(&"") => Some(((*hash).to_owned(), format!("{why} ({who})"))),
            _ => None,
        })?;
        Ok(Some(Records { root: root.to_owned(), accepted: accepted.into_iter().collect() }))
    }

    pub fn text(&self, source: &Digest) -> Result<Option<String>> {
        read_text(&self.root, &path(source)).map_err(doing(format!("read {}", path(source))))
    }

    pub fn get(&self, source: &Digest) -> Result<Option<Record>> {
        self.text(source)?.map(|text| self.parse(source, &text)).transpose()
    }

    /// The files of a package's archives that are left to read.
    pub fn unread_paths(&self, package: &Package) -> Result<Vec<String>> {
        let mut paths = Vec::new();
        for (source, _) in archives(package) {
            paths.extend(
                self.get(source)?.unwrap_or_default().unread.into_iter().flat_map(|group| group.paths),
            );
        }
        Ok(paths)
    }

    /// The archives of these packages that have no record or leave files to read, once for each line. Files that a
    /// package's `opaque` says no step reads are left out.
    pub fn unchecked<'a>(
        &self,
        packages: impl Iterator<Item = &'a Package>,
    ) -> Result<BTreeSet<(String, String)>> {
        let mut found = BTreeSet::new();
        for package in packages {
            let mut unused = list::of(package)?;
            unused.retain(|line| line.stated_use().is_none_or(|(kind, _)| kind == Use::Unread));
            for (source, url) in archives(package) {
                let Some(record) = self.get(source)? else {
                    found.insert((url.file_name(), "no record".to_owned()));
                    continue;
                };
                for mut group in record.unread {
                    group.paths.retain(|path| !unused.iter().any(|line| line.fits(path)));
                    if !group.paths.is_empty() {
                        found.insert((url.file_name(), group.line()));
                    }
                }
            }
        }
        Ok(found)
    }

    /// As much as the record of an earlier release says. One that is missing or damaged must not stop the next one's check.
    pub fn earlier(&self, source: &Digest) -> Record {
        let text = self.text(source).ok().flatten().unwrap_or_default();
        let (record, is_complete) = self.tally(source, &text).unwrap_or_default();
        Record { names_all: record.names_all && is_complete, ..record }
    }

    pub fn parse(&self, source: &Digest, text: &str) -> Result<Record> {
        let (record, is_complete) = self.tally(source, text)?;
        if !is_complete {
            let failure = Failure::failed(format!("{} does not account for every file", path(source)));
            return Err(failure.hint("delete it").suggest("update --records"));
        }
        Ok(record)
    }

    /// The record, and whether its lines add up to its number of files.
    fn tally(&self, source: &Digest, text: &str) -> Result<(Record, bool)> {
        let (mut record, mut total, mut rebuilt) = (Record::default(), None, BTreeSet::new());
        let list = |paths: &str| Vec::from_iter(paths.split(' ').map(str::to_owned));
        let group =
            |paths, reason| Group { paths: list(paths), reason, difference: None, is_too_long: false };
        rows(&path(source), text, |fields| {
            match *fields {
                ["files", number, _] => total = number.parse::<usize>().ok(),
                ["regenerated" | "copied", number, _] => record.equal += number.parse::<u32>().ok()? as usize,
                ["equal", paths] => record.examined.extend(list(paths)),
                ["own", paths, _] => record.own.extend(list(paths)),
                ["rebuilt", paths, _] => rebuilt.extend(list(paths)),
                ["unchecked", paths, why] => record.unread.push(group(paths, why.to_owned())),
                ["differs", paths, size, hash] => {
                    let lines = size.split(' ').next()?.parse().unwrap_or(usize::MAX);
                    let is_too_long = lines > MAX_ACCEPTED_LINES;
                    let (groups, reason) = match self.accepted.get(hash).filter(|_| !is_too_long) {
                        Some(why) => (&mut record.accepted, format!("{size}: {why}")),
                        None => (&mut record.unread, size.to_owned()),
                    };
                    groups.push(Group {
                        difference: Some(hash.to_owned()),
                        is_too_long,
                        ..group(paths, reason)
                    });
                }
                _ => return None,
            }
            Some(())
        })?;
        record.names_all = record.examined.len() == record.equal;
        record.examined.extend(record.own.iter().cloned());
        let mut listed = record.equal + record.own.len();
        for groups in [&mut record.accepted, &mut record.unread] {
            groups.retain_mut(|group| {
                listed += group.paths.len();
                record.examined.extend(group.paths.iter().cloned());
                record.rebuilt += group.paths.extract_if(.., |path| rebuilt.contains(path)).count();
                !group.paths.is_empty()
            });
        }
        Ok((record, total == Some(listed)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(text: &str) -> Option<String> {
        let records =
            Records { root: PathBuf::new(), accepted: [("aa".into(), "a date (ada)".into())].into() };
        records.parse(&Digest::of(b""), text).ok().map(|record| record.summary())
    }

    #[test]
    fn only_the_accepted_difference_and_the_replaced_file_are_settled() {
        let text = "files\t5\tx\ncopied\t1\tx\ndiffers\ta\t200 lines\taa\ndiffers\tb c\t1 line\tbb\nunchecked\td\tx\nrebuilt\tb\tx";
        let expected = "checked afterwards: 1 file equal, 1 without effect on the image, \
                        1 with accepted differences, 2 left to read";
        assert_eq!(summary(text).as_deref(), Some(expected));
    }

    #[test]
    fn a_difference_that_is_too_long_to_read_passes_only_by_a_rebuild() {
        let text = "files\t1\tx\ndiffers\ta\t201 lines\taa\n";
        assert_eq!(summary(text).as_deref(), Some("checked afterwards: 0 files equal, 1 left to read"));
        let rebuilt = summary(&format!("{text}rebuilt\ta\tx\n"));
        assert_eq!(
            rebuilt.as_deref(),
            Some("checked afterwards: 0 files equal, 1 without effect on the image")
        );
    }

    #[test]
    fn an_empty_truncated_or_unknown_record_does_not_pass() {
        for text in ["", "files\t2\tx\ncopied\t1\tx\n", "files\t0\tx\nfine\ta\tx\n"] {
            assert_eq!(summary(text), None, "{text}");
        }
    }
}
