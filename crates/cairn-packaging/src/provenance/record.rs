//! Writing records: for the sources of an update, or for all that lack one.

use super::check::Checker;
use super::origins::{self, Kind, Origins};
use super::{Files, Subject, diff_path, lookup};
use crate::update::commit::write;
use crate::update::plan::Plan;
use crate::{Packager, mirror_table, variant};
use cairn_build::Engine;
use cairn_build::seeds::generated::{self, DIRECTORY, Records};
use cairn_core::failure::{Failure, Result};
use cairn_core::text::count;
use cairn_core::tree::{Name, Package};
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
fn subjects<'a>(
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
        complete_origins(packager, subjects.clone(), known, options.again, result)?;
    }
    let (checker, mut failed) = (Checker::new(packager, engine), Vec::new());
    for subject in
        subjects.iter().filter(|one| options.generated && generated::applies(&one.package, &one.url))
    {
        let checked = complete_archive(packager, &checker, &records, subject, options);
        failed.extend(checked.err().map(|why| format!("{}: {}", subject.url.file_name(), why.line())));
        if let Some(text) = records.text(&subject.checksum)? {
            describe(packager, &records, subject, &text)?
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
    write(packager.root, &files)
}

fn complete_archive(
    packager: &Packager<'_>,
    checker: &Checker<'_>,
    records: &Records,
    Subject { checksum, url, .. }: &Subject,
    options: Options,
) -> Result<()> {
    let save = |text: &str| write(packager.root, &[(generated::path(checksum), text.to_owned())].into());
    let download = || packager.download(&url.to_string(), &[], checksum);
    let old = records.text(checksum)?.unwrap_or_default();
    let (mut rebuilt, mut compared): (String, String) =
        old.split_inclusive('\n').partition(|line| line.starts_with("rebuilt\t"));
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

fn describe(
    packager: &Packager<'_>,
    records: &Records,
    subject: &Subject,
    text: &str,
) -> Result<Vec<String>> {
    let record = records.parse(&subject.checksum, text)?;
    let diffs = diff_path(packager.store, &subject.checksum);
    if !record.unread.is_empty() && diffs.metadata().is_ok_and(|file| file.len() > 0) {
        packager.report.note(&format!("The differences are in {}", diffs.display()));
    }
    let summary = format!("{}: {}", subject.url.file_name(), record.summary());
    Ok(std::iter::once(summary).chain(record.left_to_read()).collect())
}

/// Adds the records of an update's new sources to its plan. A check that cannot run only leaves a remark, and the
/// generators are built only if `may_build` is set, so that nothing here holds up a security fix.
pub(crate) fn extend(
    packager: &Packager<'_>,
    engine: &dyn Fn() -> Result<Engine>,
    plan: &mut Plan,
    may_build: bool,
) {
    if let Err(why) = try_extend(packager, engine, plan, may_build) {
        let name = &plan.edits[0].package;
        plan.remarks.push(format!("NOT CHECKED: {}; run `cairn update --records {name}`", why.line()));
    }
}

fn try_extend(
    packager: &Packager<'_>,
    engine: &dyn Fn() -> Result<Engine>,
    plan: &mut Plan,
    may_build: bool,
) -> Result<()> {
    let Some(records) = Records::open(packager.root)? else { return Ok(()) };
    let subjects = extend_origins(packager, plan)?;
    for subject in subjects.iter().filter(|one| generated::applies(&one.package, &one.url)) {
        let engine = engine()?;
        let checker = Checker::new(packager, &engine);
        if let Some(name) = checker.unbuilt()?.last().filter(|_| !may_build) {
            return Err(Failure::failed(format!(
                "the check of generated files needs {name}, which is not built"
            )));
        }
        let text = checker.compare(&subject.checksum, &subject.url.file_name())?;
        plan.remarks.extend(describe(packager, &records, subject, &text)?);
        plan.files.insert(generated::path(&subject.checksum), text);
    }
    Ok(())
}

/// Returns the sources that the update brings.
fn extend_origins(packager: &Packager<'_>, plan: &mut Plan) -> Result<Vec<Subject>> {
    let (before, mut known) = (&packager.tree.packages, origins::read(packager.root)?);
    let edited =
        plan.edits.iter().filter_map(|edit| variant::with_text(&before[&edit.package], edit.text.clone()));
    let mut subjects = subjects(packager, Vec::from_iter(edited).iter(), &known);
    subjects.retain(|one| !before[&one.package].needs.sources.contains_key(&one.checksum));
    for subject in &mut subjects {
        if let Some(replacement) = plan.replacements.iter().find(|one| one.new.checksum == subject.checksum) {
            subject.pool.clone_from(&replacement.new.pool);
            subject.key = known.get(&replacement.old).and_then(|old| old.key()).map(str::to_owned);
        }
    }
    let unrecorded =
        Vec::from_iter(subjects.iter().filter(|one| !known.contains_key(&one.checksum)).cloned());
    known.extend(lookup::all(packager, &unrecorded, &mut plan.files)?);
    for replacement in &plan.replacements {
        let Some(new) = known.get(&replacement.new.checksum) else { continue };
        let alarm = known.get(&replacement.old).and_then(|old| new.alarm(old));
        let remark = alarm.unwrap_or_else(|| format!("{}: {new}", new.file));
        if !plan.remarks.contains(&remark) {
            plan.remarks.push(remark);
        }
    }
    plan.files.insert(origins::FILE.to_owned(), origins::text(&known));
    Ok(subjects)
}
