//! Going through proposals. One that fails leaves its package as it was, and does not stop the others.

use super::batch::{self, Batch, Job};
use super::commit::{self, Builder, Draft, Rejection};
use super::plan::{Plan, Replacement, followers, plan};
use super::{Proposal, lost_fixes, records, watched};
use crate::Packager;
use cairn_build::Engine;
use cairn_core::branches::Branches;
use cairn_core::failure::{Result, doing};
use cairn_core::{graph, parallel};
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_fetch::fetch::debian::spelled;
use std::collections::BTreeSet;
use std::path::Path;

pub enum Mode<'a> {
    Show,
    Write,
    Commit(Box<Builder<'a>>),
}

/// Is called for each proposal that was carried out or has failed.
type Outcome<'a> = &'a mut dyn FnMut(&Proposal, Result<Plan>);

pub struct Updater<'a> {
    pub packager: Packager<'a>,
    pub branches: &'a Branches,
    pub mode: &'a Mode<'a>,
    /// Opens the engine that checks generated files.
    pub engine: &'a dyn Fn() -> Result<Engine>,
}

impl Updater<'_> {
    pub fn apply(&self, proposals: &[Proposal], outcome: Outcome<'_>) -> Result<()> {
        let mut proposals = Vec::from_iter(proposals);
        match self.mode {
            Mode::Show => {
                let Updater { packager, branches, .. } = *self;
                let plans = parallel::map(&proposals, MAX_DOWNLOADS, |one| preview(&packager, branches, one));
                let mut needs_fallback = false;
                for (proposal, plan) in proposals.into_iter().zip(plans) {
                    let is_missing = plan.as_ref().is_ok_and(|plan| plan.is_missing);
                    if !proposal.is_fallback || needs_fallback && !is_missing {
                        needs_fallback = is_missing;
                        outcome(proposal, plan);
                    }
                }
            }
            Mode::Write => {
                // The new version is tried first, and the fix remains if that fails.
                proposals.sort_by_key(|one| (one.patches.is_some(), &one.package, one.is_fix));
                for proposal in proposals {
                    if let Some(result) = self.write(self.packager.root, proposal).transpose() {
                        outcome(proposal, result);
                    }
                }
            }
            Mode::Commit(builder) => {
                for batch in batch::group(&self.jobs(&proposals)?, &self.packager.times()?) {
                    self.commit(builder, batch, outcome)?;
                }
            }
        }
        Ok(())
    }

    fn jobs<'a>(&self, proposals: &[&'a Proposal]) -> Result<Vec<Job<'a>>> {
        let tree = self.packager.tree;
        let order = graph::order(tree, &graph::sound(tree)).map_err(doing("order the packages"))?;
        let job = |proposal: &'a Proposal| {
            let mut changed = BTreeSet::from([proposal.package.clone()]);
            changed.extend(
                followers(&self.packager, self.branches, proposal).iter().map(|one| one.name.clone()),
            );
            Job { proposal, rebuilt: graph::affected(&order, changed.clone()), changed }
        };
        Ok(proposals.iter().copied().map(job).collect())
    }

    /// Makes one commit of a batch. If a package then fails, it tries smaller batches.
    fn commit(&self, builder: &Builder<'_>, batch: Batch<'_>, outcome: Outcome<'_>) -> Result<()> {
        let draft = Draft::of(&self.packager)?;
        let (mut written, mut updates) = (Batch::new(), Vec::new());
        for job in batch {
            match self.write(draft.root(), job.proposal) {
                Ok(Some(plan)) => {
                    written.push(job);
                    updates.push((job.proposal, plan));
                }
                Ok(None) => {}
                Err(failure) => outcome(job.proposal, Err(failure)),
            }
        }
        if updates.is_empty() {
            return Ok(());
        }
        match builder.commit(&self.packager, draft, &updates) {
            Ok(()) => updates.into_iter().for_each(|(proposal, plan)| outcome(proposal, Ok(plan))),
            Err(Rejection { broken: Some(name), .. }) if written.len() > 1 => {
                self.packager
                    .report
                    .note(&format!("{name} failed, so these fixes are tried in smaller groups"));
                for part in batch::split(written, &name) {
                    self.commit(builder, part, outcome)?;
                }
            }
            Err(Rejection { failure, .. }) => {
                written.iter().for_each(|job| outcome(job.proposal, Err(failure.clone())));
            }
        }
        Ok(())
    }

    /// Downloads an update, and changes the tree at `root`. `None` if an earlier update has made it unnecessary.
    fn write(&self, root: &Path, proposal: &Proposal) -> Result<Option<Plan>> {
        let tree = commit::load_tree(root)?;
        let packager = &Packager { root, tree: &tree, ..self.packager };
        let mut plan = plan(packager, self.branches, proposal, false)?;
        let Some(edit) = plan.edits.first() else { return Ok(None) };
        packager.report.note(&format!("Updating {} to {}", edit.package, edit.to));
        // An index also lists files that the mirrors no longer have.
        let downloads = parallel::map(&plan.replacements, MAX_DOWNLOADS, |one| {
            packager.download(&one.new.url, &one.places, &one.new.checksum).map(drop)
        });
        downloads.into_iter().collect::<Result<()>>()?;
        lost_fixes::refuse(packager, &mut plan)?;
        watched::remark(packager, &mut plan)?;
        let may_build = matches!(self.mode, Mode::Commit(_)) && !proposal.is_fix;
        records::extend(packager, self.engine, &mut plan, may_build);
        packager.write(&plan.files)?;
        Ok(Some(plan))
    }
}

/// Changes nothing. A fix is downloaded, because an index also lists files that the mirrors lack.
fn preview(packager: &Packager<'_>, branches: &Branches, proposal: &Proposal) -> Result<Plan> {
    let mut plan = plan(packager, branches, proposal, true)?;
    let fetcher = packager.fetcher_without_mirrors();
    let current = Packager { fetcher: &fetcher, ..*packager };
    let is_missing = |Replacement { new, .. }: &Replacement| {
        new.pool.as_ref().is_some_and(|pool| current.download(&spelled(pool), &[], &new.checksum).is_err())
    };
    plan.is_missing = proposal.is_fix && plan.replacements.iter().any(is_missing);
    Ok(plan)
}
