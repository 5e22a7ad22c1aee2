//! A newer release can be less safe, because Debian's unstable lags behind its security updates.

use super::other_uploads::patched_files;
use super::plan::{Edit, Plan};
use super::settled::Settled;
use super::upstream::{self, Download, Upstream};
use crate::Packager;
use crate::fixes::PACKAGING;
use crate::fixes::fit::{self, Fit};
use cairn_core::failure::{Failure, Result};

/// Fails if the plan drops one of Debian's security patches that applies exactly to the new source.
pub(super) fn refuse(packager: &Packager<'_>, plan: &mut Plan) -> Result<()> {
    let settled = Settled::read(packager.root)?;
    for edit in &plan.edits {
        let Some(package) = packager.tree.packages.get(&edit.package) else { continue };
        for upstream in upstream::of(package, &packager.fetcher.mirrors) {
            // Old patches that no longer download are a reason to update, so they must not prevent it.
            let mut cves = lost(packager, plan, edit, &upstream).unwrap_or_else(|why| {
                plan.remarks.push(format!("NOT CHECKED for lost fixes: {}", why.line()));
                Vec::new()
            });
            cves.retain(|cve| !settled.has(&package.name, cve));
            if !cves.is_empty() {
                return Err(Failure::failed(format!("it would lose the fix for {}", cves.join(", ")))
                    .cause("update by hand and keep the patches, or decline them in settled.tsv"));
            }
        }
    }
    Ok(())
}

fn lost(packager: &Packager<'_>, plan: &Plan, edit: &Edit, upstream: &Upstream) -> Result<Vec<String>> {
    let successor = |old: &Download| plan.successor(&old.checksum);
    let read = |file: &Download| packager.fixes(&file.url, &[], &file.checksum);
    let Some(packaging) = upstream.files.iter().find(|file| file.url.contains(PACKAGING)) else {
        return Ok(Vec::new());
    };
    let Some((source, next)) = successor(upstream.archive()).zip(successor(packaging)) else {
        return Ok(Vec::new());
    };
    let (old, kept) = (read(packaging)?, read(next)?.patched_cves(&edit.text));
    let (mut dropped, had) = (old.patches_by_cve(), old.patched_cves(&edit.old_text));
    dropped.retain(|cve, _| had.contains(cve) && !kept.contains(cve));
    let (files, _) = patched_files(packager, source, dropped.values().flatten())?;
    dropped.retain(|_, patches| fit::of(patches, &files) == Some(Fit::Applies));
    Ok(dropped.into_keys().collect())
}
