//! The origins and generated files of the sources that an update brings.

use super::plan::Plan;
use crate::provenance::check::Checker;
use crate::provenance::record::{describe, previous, subjects};
use crate::provenance::{Subject, lookup, origins};
use crate::{Packager, variant};
use cairn_build::Engine;
use cairn_build::seeds::generated::{self, Records};
use cairn_core::failure::{Failure, Result};

/// Adds the records of an update's new sources to its plan. A check that cannot run only leaves a remark, and the
/// generators are built only if `may_build` is set, so that nothing here holds up a security fix.
pub(super) fn extend(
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
        let replaced =
            plan.replacements.iter().find(|one| one.new.checksum == subject.checksum).and_then(|one| one.old);
        let sources = &packager.tree.packages[&subject.package].needs.sources;
        let old = match replaced.and_then(|old| Some((old, sources.get(&old)?.url.to_string()))) {
            Some(source) => Some(previous(packager, &checker, &records, source, &mut plan.files)?),
            None => None,
        };
        plan.remarks.extend(describe(packager, &records, subject, &text, old.as_ref())?);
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
            subject.key = replacement.old.and_then(|old| known.get(&old)?.key()).map(str::to_owned);
        }
    }
    let unrecorded =
        Vec::from_iter(subjects.iter().filter(|one| !known.contains_key(&one.checksum)).cloned());
    known.extend(lookup::all(packager, &unrecorded, &mut plan.files)?);
    for replacement in &plan.replacements {
        let Some(new) = known.get(&replacement.new.checksum) else { continue };
        let alarm = replacement.old.and_then(|old| new.alarm(known.get(&old)?));
        let remark = alarm.unwrap_or_else(|| format!("{}: {new}", new.file));
        if !plan.remarks.contains(&remark) {
            plan.remarks.push(remark);
        }
    }
    plan.files.insert(origins::FILE.to_owned(), origins::text(&known));
    Ok(subjects)
}
