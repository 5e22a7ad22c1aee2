//! The CVEs that an update fixes, from Debian's changelog and upstream's release notes.

use super::plan::Plan;
use super::upstream::Upstream;
use super::{Proposal, Release, patches};
use crate::Packager;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::text::cve_numbers;
use cairn_fetch::fetch::debian::spelled;
use cairn_fetch::index::{self, compare};
use cairn_packed::archive::{self, Limits};
use std::collections::BTreeSet;
use std::io::Read;

const MAX_NOTES: u64 = 16 << 20;

#[derive(Default)]
pub struct Cves {
    pub fixed: BTreeSet<String>,
    /// Debian has a patch, which the definition does not apply.
    pub not_applied: BTreeSet<String>,
    /// Some changelog could not be read.
    pub is_incomplete: bool,
}

pub fn of(packager: &Packager<'_>, proposal: &Proposal, plan: &Plan) -> Cves {
    let mut cves = Cves::default();
    cves.fixed.extend(proposal.patches.iter().flat_map(|patches| patches.cves.clone()));
    for (upstream, release) in &proposal.moves {
        cves.is_incomplete |= cves.add_debian(packager, upstream, release, &plan.edits[0].text).is_err();
        for old in &upstream.files {
            let Some(successor) = plan.successor(&old.checksum) else { continue };
            let added = || -> Result<_> {
                let new = in_notes(packager, &successor.url, &successor.checksum)?;
                Ok(if new.is_empty() { new } else { &new - &in_notes(packager, &old.url, &old.checksum)? })
            };
            match added() {
                Ok(added) => cves.fixed.extend(added),
                Err(_) => cves.is_incomplete = true,
            }
        }
    }
    cves.fixed = &cves.fixed - &cves.not_applied;
    cves
}

impl Cves {
    fn add_debian(
        &mut self,
        packager: &Packager<'_>,
        upstream: &Upstream,
        release: &Release,
        definition: &str,
    ) -> Result<()> {
        let Some(upload) = &release.debian else { return Ok(()) };
        let Some(file) = patches::packaging(upload) else {
            return Ok(());
        };
        let path = upload.path(file);
        let fixes =
            packager.fixes(&spelled(&path), &[packager.snapshot(upload.date, &path)], &file.digest)?;
        self.fixed.extend(fixes.fixed_since(|version| match &upstream.revision {
            Some(current) => compare(version, current).is_le(),
            None => compare(index::original(index::upstream(version)), &upstream.version).is_le(),
        }));
        self.not_applied.extend(fixes.missing(definition));
        Ok(())
    }
}

/// Whether a path is that of NEWS, CHANGES or a similar file, at the top of an archive or of its documentation.
pub(super) fn is_notes(path: &str) -> bool {
    let name = path.split_once('/').map_or(path, |(_, name)| name).to_lowercase();
    let name = name.trim_start_matches("docs/").trim_start_matches("doc/");
    !path.starts_with("debian/")
        && ["news", "change", "release", "history"].iter().any(|start| name.starts_with(start))
}

/// The CVEs in an archive's release notes.
fn in_notes(packager: &Packager<'_>, url: &str, checksum: &Digest) -> Result<BTreeSet<String>> {
    let mut found = BTreeSet::new();
    archive::walk(packager.download(url, &[], checksum)?, Limits::default(), &mut |path, content| {
        if is_notes(path) {
            let mut text = Vec::new();
            content.take(MAX_NOTES).read_to_end(&mut text)?;
            found.extend(cve_numbers(&String::from_utf8_lossy(&text)));
        }
        Ok(())
    })
    .map_err(doing(format!("read {url}")))?;
    Ok(found)
}
