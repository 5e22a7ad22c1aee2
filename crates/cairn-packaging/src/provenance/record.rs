//! Writing records for the sources that lack one.

use super::check::Checker;
use super::origins::{self, Kind, Origins};
use super::{Files, Subject, diff_path, lookup};
use crate::{Packager, mirror_table};
use cairn_build::Engine;
use cairn_build::seeds::generated::{self, DIRECTORY, Records};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::text::count;
use cairn_core::tree::{Name, Package};
use cairn_fetch::index::compare;
use cairn_review::provenance::changes::{self, Release};
use std::collections::BTreeSet;

/// What `cairn update --records` does.
#[derive(Clone, Copy)]
pub struct Options {
    pub origins: bool,
    pub generated: bool,
    /// Repeat the checks that have a record.
    pub again: bool,
    /// Rebuild packages without the files that are not equal.
    pub rebuild: bool,
}

/// Each source of these packages, once.
pub(crate) fn subjects<'a>(
    packager: &Packager<'_>,
    packages: impl Iterator<Item = &'a Package>,
    known: &Origins,
) -> Vec<Subject> {
    let (mut subjects, mut seen) = (Vec::new(), BTreeSet::new());
    for package in packages {
        let new = package.needs.sources.iter().filter(|(checksum, _)| seen.insert(**checksum));
        subjects.extend(new.map(|(checksum, source)| Subject {
            package: package.name.clone(),
            checksum: *checksum,
            url: source.url.clone(),
            pool: mirror_table::pool(&packager.fetcher.mirrors, checksum, source),
            key: known.get(checksum).and_then(|origin| origin.key()).map(str::to_owned),
        }));
    }
    subjects
}

/// Writes the missing records, and calls `result` with each line for the user. An archive's record is written as soon
/// as it is known, so an interrupted run loses little.
pub fn complete(
    packager: &Packager<'_>,
    engine: &Engine,
    packages: &[&Package],
    options: Options,
    result: &dyn Fn(&Name, &str),
) -> Result<()> {
    let records = Records::open(packager.root)?.ok_or_else(|| {
        Failure::failed(format!("this tree has no directory {DIRECTORY}"))
            .hint("copy it from cairn's own tree")
    })?;
    let known = origins::read(packager.root)?;
    let subjects = subjects(packager, packages.iter().copied(), &known);
    if options.origins {
        complete_origins(packager, subjects.clone(), known.clone(), options.again, result)?;
    }
    let (checker, mut failed) = (Checker::new(packager, engine), Vec::new());
    for subject in
        subjects.iter().filter(|one| options.generated && generated::applies(&one.package, &one.url))
    {
        let is_new = records.text(&subject.checksum)?.is_none();
        let checked = complete_archive(packager, &checker, &records, subject, options);
        failed.extend(checked.err().map(|why| format!("{}: {}", subject.url.file_name(), why.line())));
        if let Some(text) = records.text(&subject.checksum)? {
            let (mut files, mut old) = (Files::new(), None);
            if is_new && let Some(source) = predecessor(&records, &known, &subject.url.file_name()) {
                old = Some(previous(packager, &checker, &records, source, &mut files)?);
                packager.write(&files)?;
            }
            describe(packager, &records, subject, &text, old.as_ref())?
                .iter()
                .for_each(|line| result(&subject.package, line));
        }
    }
    let failure = Failure::failed(format!("the check of {} failed", count(failed.len(), "archive")));
    if failed.is_empty() { Ok(()) } else { Err(failed.iter().fold(failure, Failure::cause)) }
}

fn complete_origins(
    packager: &Packager<'_>,
    mut subjects: Vec<Subject>,
    mut known: Origins,
    again: bool,
    result: &dyn Fn(&Name, &str),
) -> Result<()> {
    subjects.retain(|one| again || known.get(&one.checksum).is_none_or(|old| old.kind == Kind::Unknown));
    let mut files = Files::new();
    let found = lookup::all(packager, &subjects, &mut files)?;
    for Subject { package, checksum, .. } in &subjects {
        let new = &found[checksum];
        match known.get(checksum).and_then(|old| new.alarm(old)) {
            // Indexes forget old files, which does not undo an earlier check.
            Some(alarm) => result(package, &format!("{alarm}; the record is not confirmed, but was kept")),
            None => {
                result(package, &format!("{}: {new}", new.file));
                known.insert(*checksum, new.clone());
            }
        }
    }
    files.insert(origins::FILE.to_owned(), origins::text(&known));
    packager.write(&files)
}

fn complete_archive(
    packager: &Packager<'_>,
    checker: &Checker<'_>,
    records: &Records,
    Subject { checksum, url, .. }: &Subject,
    options: Options,
) -> Result<()> {
    let save = |text: &str| packager.write(&[(generated::path(checksum), text.to_owned())].into());
    let download = || packager.download(&url.to_string(), &[], checksum);
    let old = records.text(checksum)?.unwrap_or_default();
    let (mut rebuilt, mut compared) = split(&old);
    if options.again && options.rebuild {
        rebuilt.clear();
    }
    if options.again || compared.is_empty() {
        download()?;
        compared = checker.compare(checksum, &url.file_name())?;
    }
    let record = records.parse(checksum, &compared)?;
    save(&format!("{compared}{rebuilt}"))?;
    if options.rebuild && rebuilt.is_empty() && record.unread.len() + record.accepted.len() > 0 {
        download()?;
        save(&(compared + &checker.rebuild(checksum)?))?;
    }
    Ok(())
}

/// The lines of a record about its rebuild, and the others.
fn split(record: &str) -> (String, String) {
    record.split_inclusive('\n').partition(|line| line.starts_with("rebuilt\t"))
}

/// The newest earlier release that has a record. The table of origins keeps the names of all.
fn predecessor(records: &Records, known: &Origins, file: &str) -> Option<(Digest, String)> {
    let earlier = known.iter().filter(|(checksum, origin)| {
        origins::stem(&origin.file) == origins::stem(file)
            && compare(&origin.file, file).is_lt()
            && records.text(checksum).is_ok_and(|text| text.is_some())
    });
    let newest = earlier.max_by(|a, b| compare(&a.1.file, &b.1.file));
    newest.map(|(checksum, origin)| (*checksum, origin.file.clone()))
}

/// The release that a new one is compared with. If its record does not name every file, it is checked again, and
/// `files` gets the new record. `location` need only be a file name if the store has the source.
pub(crate) fn previous(
    packager: &Packager<'_>,
    checker: &Checker<'_>,
    records: &Records,
    (source, location): (Digest, String),
    files: &mut Files,
) -> Result<Release> {
    let recorded = Release::earlier(records, &source);
    let is_at_hand = packager.download(&location, &[], &source).is_ok();
    if !is_at_hand || recorded.record.names_all {
        return Ok(recorded);
    }
    let (rebuilt, _) = split(&records.text(&source)?.unwrap_or_default());
    let name = location.rsplit('/').next().unwrap_or_default();
    // What goes wrong with the old release must not cost the new one its record.
    let Ok(text) = checker.compare(&source, name).map(|compared| compared + &rebuilt) else {
        return Ok(recorded);
    };
    let record = records.parse(&source, &text)?;
    if !record.names_all {
        return Ok(recorded);
    }
    files.insert(generated::path(&source), text);
    Ok(Release { source, record })
}

pub(crate) fn describe(
    packager: &Packager<'_>,
    records: &Records,
    subject: &Subject,
    text: &str,
    previous: Option<&Release>,
) -> Result<Vec<String>> {
    let new = Release { source: subject.checksum, record: records.parse(&subject.checksum, text)? };
    let diffs = diff_path(packager.store, &subject.checksum);
    if !new.record.unread.is_empty() && diffs.metadata().is_ok_and(|file| file.len() > 0) {
        packager.report.note(&format!("The differences are in {}", diffs.display()));
    }
    let summary = format!("{}: {}", subject.url.file_name(), new.record.summary());
    Ok([vec![summary], changes::to_read(packager.store, previous, &new)?].concat())
}
