//! Each root keeps a copy of the files that it lists, so that it stays in force while they are being changed.

use super::Proposal;
use super::changes::Earlier;
use cairn_core::{Digest, Result, write_whole};
use cairn_trust::directory::{copy_of_file, read_root, root_versions};
use cairn_trust::{Evidence, Root, TrustFiles};

/// Copies those of the files that the root lists.
pub(super) fn keep(evidence: &Evidence, root: &Root, files: &TrustFiles) -> Result<()> {
    for bytes in files.as_listed(evidence, root).0.values() {
        let path = copy_of_file(root.version, &Digest::of(bytes));
        if evidence.read(&path, bytes.len()).ok().as_ref() != Some(bytes) {
            write_whole(&evidence.path(&path), bytes)?;
        }
    }
    Ok(())
}

/// To be called before `trust/` changes, because the roots of earlier releases have no copies.
pub(crate) fn keep_for_newest(evidence: &Evidence) -> Result<()> {
    let newest = root_versions(evidence).unwrap_or_default().pop();
    match (newest.map(|version| read_root(evidence, version)), TrustFiles::read(evidence)) {
        (Some(Ok((root, _))), Ok(files)) => keep(evidence, &root, &files),
        _ => Ok(()),
    }
}

impl Proposal {
    /// Completes the copies of the accepted root after an edit by hand, as far as `earlier` finds the files.
    pub fn recover_copies(&self, earlier: Earlier<'_>) -> Result<()> {
        let Some(root) = self.accepted.as_ref().filter(|root| self.files.check(root).is_err()) else {
            return Ok(());
        };
        let mut files = self.files.as_listed(&self.evidence, root);
        for (path, digest) in &root.files {
            if !files.0.contains_key(path) {
                files.0.extend(earlier(&format!("trust/{path}"), *digest).map(|bytes| (path.clone(), bytes)));
            }
        }
        keep(&self.evidence, root, &files)
    }
}
