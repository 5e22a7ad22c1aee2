//! Going through proposals. One that fails leaves its package as it was, and does not stop the others.

use super::commit::{self, Builder};
use super::plan::{Plan, plan};
use super::{Proposal, records};
use crate::Packager;
use cairn_build::Engine;
use cairn_core::failure::{Result, doing};
use cairn_core::parallel;
use cairn_core::tree::Tree;
use cairn_fetch::fetch::MAX_DOWNLOADS;

pub enum Mode<'a> {
    Show,
    Write,
    Commit(Box<Builder<'a>>),
}

/// Calls `outcome` for each proposal that was carried out or has failed. `engine` checks generated files.
pub fn all(
    packager: &Packager<'_>,
    proposals: &[Proposal],
    mode: &Mode<'_>,
    engine: &dyn Fn() -> Result<Engine>,
    mut outcome: impl FnMut(&Proposal, Result<Plan>),
) -> Result<()> {
    let mut proposals: Vec<&Proposal> = proposals.iter().collect();
    // The new version is tried first, and the fix remains if that fails. A CI job has limited time, so updates
    // that rebuild little come before the others.
    match mode {
        Mode::Show => {}
        Mode::Write => proposals.sort_by_key(|one| (&one.package, one.is_fix)),
        Mode::Commit(_) => proposals.sort_by_cached_key(|one| {
            let users =
                commit::affected(packager.tree, [one.package.clone()].into()).map_or(0, |all| all.len());
            (users, &one.package, one.is_fix)
        }),
    }
    let mut changed = None;
    for proposal in proposals {
        let packager = Packager { tree: changed.as_ref().unwrap_or(packager.tree), ..*packager };
        let Some(result) = one(&packager, proposal, mode, engine).transpose() else { continue };
        if result.is_ok() && !matches!(mode, Mode::Show) {
            changed =
                Some(Tree::load(&packager.root.join("packages")).map_err(doing("read the changed tree"))?);
        }
        outcome(proposal, result);
    }
    Ok(())
}

fn one(
    packager: &Packager<'_>,
    proposal: &Proposal,
    mode: &Mode<'_>,
    engine: &dyn Fn() -> Result<Engine>,
) -> Result<Option<Plan>> {
    let mut plan = plan(packager, proposal, matches!(mode, Mode::Show))?;
    let Some(edit) = plan.edits.first() else { return Ok(None) };
    if matches!(mode, Mode::Show) {
        return Ok(Some(plan));
    }
    packager.report.note(&format!("Updating {} to {}", edit.package, edit.to));
    // An index also lists files that the mirrors no longer have.
    let downloads = parallel::map(&plan.replacements, MAX_DOWNLOADS, |one| {
        packager.download(&one.new.url, &one.places, &one.new.checksum).map(drop)
    });
    downloads.into_iter().collect::<Result<()>>()?;
    records::extend(packager, engine, &mut plan, matches!(mode, Mode::Commit(_)) && !proposal.is_fix);
    match mode {
        Mode::Commit(builder) => builder.commit(packager, proposal, &plan)?,
        _ => packager.write(&plan.files)?,
    }
    Ok(Some(plan))
}
