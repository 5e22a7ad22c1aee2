//! Which root each person has signed on this machine. Two roots with one number would split the users: each client
//! keeps the one that it saw first, so whoever holds both can hide a revocation.
//!
//! ```text
//! signed-roots/PERSON-HEX    the fingerprint of the root that this person signed after root HEX
//! ```
//!
//! A first root has no entry, because users choose it by its fingerprint.

use super::Proposal;
use super::changes::Earlier;
use cairn_core::{Digest, Failure, Result, doing, write_whole};
use cairn_trust::Root;
use cairn_trust::directory::{read_root, root_file};
use cairn_trust::state_files::read_if_present;
use std::path::PathBuf;

/// A root document whose changes its signer has agreed to. Only [`Proposal::show`] makes one.
pub struct SeenRoot<'a> {
    pub(super) root: &'a Root,
    pub(super) person: &'a str,
}

impl Proposal {
    /// Gives `confirm` what the document changes, and whether that needs consent: anything but a renewal for the usual
    /// time does. Fails if this machine has signed or accepted another root with its number.
    pub fn show<'a>(
        &self,
        root: &'a Root,
        person: &'a str,
        earlier: Earlier<'_>,
        confirm: impl FnOnce(&[String], bool) -> Result<()>,
    ) -> Result<SeenRoot<'a>> {
        let version = root.version;
        if let Some(known) =
            self.known.filter(|one| version > 1 && one.version == version && one.digest != root.fingerprint())
        {
            return Err(twin(version, known.digest, "accepted"));
        }
        let mut lines = self.changes(root, earlier);
        let mut needs_consent = !self.is_plain_renewal(root);
        if let Some(other) = self.signed_instead(root, person)? {
            // A team must be able to correct a proposal, so one that this very branch gave up unfinished does not bind.
            if earlier(&root_file(version), other).is_none() && !self.abandoned(other).exists() {
                return Err(twin(version, other, "signed"));
            }
            lines.push(format!(
                "This replaces {other}, which you have signed. Make sure that nobody has completed that one."
            ));
            needs_consent = true;
        }
        confirm(&lines, needs_consent)?;
        Ok(SeenRoot { root, person })
    }

    /// The other root with this number that the person has signed here.
    fn signed_instead(&self, root: &Root, person: &str) -> Result<Option<Digest>> {
        let Some(file) = self.entry(root, person) else { return Ok(None) };
        let Some(bytes) = read_if_present(&file)? else { return Ok(None) };
        let signed: Digest =
            String::from_utf8_lossy(&bytes).parse().map_err(doing(format!("read {}", file.display())))?;
        Ok(Some(signed).filter(|signed| *signed != root.fingerprint()))
    }

    pub(super) fn remember_signed(&self, seen: &SeenRoot<'_>) -> Result<()> {
        match self.entry(seen.root, seen.person) {
            Some(file) => write_whole(&file, seen.root.fingerprint().to_string().as_bytes()),
            None => Ok(()),
        }
    }

    /// Notes the unfinished document that `root` is about to replace, because git may never have seen it.
    pub(super) fn remember_abandoned(&self, root: &Root) -> Result<()> {
        match self.newest.as_ref().filter(|old| old.version == root.version) {
            Some(old) => write_whole(&self.abandoned(old.fingerprint()), b""),
            None => Ok(()),
        }
    }

    fn entry(&self, root: &Root, person: &str) -> Option<PathBuf> {
        let (_, before) = read_root(&self.evidence, root.version - 1).ok()?;
        Some(self.signed_roots.join(format!("{person}-{}", before.hex())))
    }

    fn abandoned(&self, root: Digest) -> PathBuf {
        self.signed_roots.join("abandoned").join(root.hex())
    }
}

fn twin(version: i64, other: Digest, verb: &str) -> Failure {
    Failure::failed(format!("another root {version} was {verb} on this machine: {other}"))
        .cause("with two roots of one number, a site could choose which keys its users trust")
        .hint(format!(
            "git log --all -- trust/root/{version}    # merge that branch, then: cairn policy propose"
        ))
}
