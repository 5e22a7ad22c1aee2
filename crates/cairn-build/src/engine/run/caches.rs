//! Cache mounts of an application, which last from one RUN to the next within a build.
//!
//! What a RUN leaves in one is part of its result: a tree that the next RUN starts from, and has in its key.
//! No content of an earlier build gets in any other way.

use std::path::Path;

use cairn_core::digest::Digest;
use cairn_core::plan::{self, MountKind, Op};

use super::ownership;
use crate::engine::stage::{Build, fresh};
use crate::error::Cause;
use crate::owner::LinkOwners;
use crate::steps::Key;

/// A cache that a later RUN mounts again.
pub struct KeptCache<'a> {
    id: &'a str,
    pub target: &'a str,
    tree: Digest,
}

impl Build<'_> {
    /// The key for a RUN whose request has `key`, and the caches that it must keep.
    ///
    /// A step and its caches come from the same execution. If one of them is gone, all get new names.
    pub(super) fn kept_caches<'a>(
        &mut self,
        op: &'a plan::Run,
        key: Digest,
    ) -> Result<(Digest, Vec<KeptCache<'a>>), Cause> {
        let later = || self.plan.stages.iter().flat_map(|stage| &stage.steps).skip(self.index);
        let is_used_later = |id| {
            later().any(|step| matches!(&step.op, Op::Run(run) if caches(run).any(|(other, _)| other == id)))
        };
        let wanted: Vec<_> =
            caches(op).filter(|(id, mount)| !mount.read_only && is_used_later(*id)).collect();
        if wanted.is_empty() || self.package.source.application.is_none() {
            return Ok((key, Vec::new()));
        }
        let kept = |step: &Digest| -> Vec<KeptCache<'a>> {
            wanted
                .iter()
                .map(|(id, mount)| KeptCache {
                    id,
                    target: &mount.target,
                    tree: derived(step, &mount.target),
                })
                .collect()
        };
        let (engine, pointer) = (self.package.engine, derived(&key, "last execution"));
        let last = engine.store.get_parsed(&pointer)?;
        let is_whole = |step: &Digest| {
            matches!(self.known(step), Ok(Some(_)))
                && kept(step).iter().all(|cache| engine.trees.has(&cache.tree))
        };
        let step = match last.filter(|step| engine.reuses(self.package.name) && is_whole(step)) {
            Some(step) => step,
            None => {
                self.may_execute()?;
                let step = fresh(&key);
                engine.store.put_text(&pointer, step)?;
                step
            }
        };
        self.found.push(pointer);
        for cache in kept(&step) {
            self.caches.insert(cache.id.to_owned(), cache.tree);
            self.found.push(cache.tree);
        }
        Ok((step, kept(&step)))
    }

    /// Stores what `user` left in the directory that was mounted.
    pub(super) fn keep_cache(
        &self,
        cache: &KeptCache<'_>,
        place: &Path,
        user: (u32, u32),
    ) -> Result<(), Cause> {
        let (trees, mut links) = (&self.package.engine.trees, LinkOwners::new());
        ownership::capture(place, trees.ownership(), user, &mut links)?;
        Ok(trees.commit(place, &cache.tree, links)?)
    }
}

fn caches(run: &plan::Run) -> impl Iterator<Item = (&str, &plan::RunMount)> {
    run.mounts.iter().filter_map(|mount| match &mount.kind {
        MountKind::Cache { id, .. } => Some((id.as_str(), mount)),
        _ => None,
    })
}

fn derived(step: &Digest, what: &str) -> Digest {
    Key::new("cache mount").digest(step).text(what).finish()
}
