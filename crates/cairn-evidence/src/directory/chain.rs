//! Which root is in force. A clone and a site are judged alike: each root must follow from the one before, and
//! while the newest lacks signatures, the one before it counts.

use super::{
    DirectoryError, Evidence, KnownRoot, Result, Trust, TrustFiles, read_root, readable_roots,
    root_directory, root_versions,
};
use crate::Keyring;
use cairn_format::Digest;
use cairn_rules::roots::{self, Signers};
use cairn_rules::{Ledger, Root, Statement, Unaccepted};

impl Trust {
    /// Reads `trust/`. `known` is what was accepted before. Without it, the chain begins at the first root.
    pub fn load(evidence: &Evidence, known: Option<KnownRoot>, now: i64) -> Result<Trust> {
        let version = *root_versions(evidence)?.last().ok_or(DirectoryError::NoRoot)?;
        let (newest, files) = (read_root(evidence, version)?, TrustFiles::read(evidence)?);
        let trust = Trust::under(evidence, newest.clone(), files.clone(), known)
            .or_else(|error| Trust::before_pending(evidence, newest, &files, known).ok_or(error))?;
        let current = roots::check_current(&trust.root, &trust.people, now);
        current.map_err(|source| DirectoryError::Root { version: trust.root.version, source })?;
        Ok(trust)
    }

    fn under(
        evidence: &Evidence,
        document: (Root, Digest),
        files: TrustFiles,
        known: Option<KnownRoot>,
    ) -> Result<Trust> {
        files.check(&document.0)?;
        let trust = Trust::unchecked(evidence, document, files)?;
        trust.follow(known)?;
        Ok(trust)
    }

    /// Believes the root and the files as they are given. No verdict can come of that: a judge loads its own.
    pub fn unchecked(
        evidence: &Evidence,
        (root, digest): (Root, Digest),
        files: TrustFiles,
    ) -> Result<Trust> {
        let (people, policy, keyring) = files.open()?;
        Ok(Trust {
            keyring,
            known: KnownRoot { version: root.version, digest },
            pending: None,
            evidence: evidence.clone(),
            ledger: Ledger::new(root, policy, people, files.past()).into(),
            files,
        })
    }

    /// The root before `newest`, provided that `newest` lacks signatures. Damage to the files of a root that is in
    /// force never brings back the one before.
    fn before_pending(
        evidence: &Evidence,
        newest: (Root, Digest),
        present: &TrustFiles,
        known: Option<KnownRoot>,
    ) -> Option<Trust> {
        let open = |document: (Root, Digest), known| {
            let files = present.as_listed(evidence, &document.0);
            Trust::under(evidence, document, files, known)
        };
        let version = newest.0.version;
        let before = open(read_root(evidence, version - 1).ok()?, known).ok()?;
        let is_pending = !roots::has_threshold(&before.root, &before.root_signers(&newest.0).ok()?)
            || matches!(
                open(newest, Some(before.known)),
                Err(DirectoryError::Root { source: Unaccepted::TooFew { .. }, .. })
            );
        is_pending.then_some(Trust { pending: Some(version), ..before })
    }

    /// Walks from the root that was known, or else the first, to this one, one signed step at a time.
    pub fn follow(&self, known: Option<KnownRoot>) -> Result<()> {
        let newest = self.known.version;
        let refused = |version| move |source| DirectoryError::Root { version, source };
        let start = match known {
            Some(known) => known.version,
            None => first_version(&self.evidence, newest, &self.keyring)?,
        };
        if start > newest {
            return Err(refused(newest)(Unaccepted::Rollback { known: start, number: newest }));
        }
        if known.is_none() && start == newest {
            return roots::accept(None, &self.root, &self.root_signers(&self.root)?).map_err(refused(newest));
        }
        // The newest document is in use already and is not read again.
        let document = |version| match version == newest {
            true => Ok((self.root.clone(), self.known.digest)),
            false => read_root(&self.evidence, version),
        };
        let (mut last, digest) = document(start)?;
        // The walk believes its first document, so a committer must not be able to swap that for one of their own.
        if known.is_some_and(|known| known.digest != digest) {
            return Err(DirectoryError::RootReplaced(start));
        }
        for version in (start..newest).map(|before| before + 1) {
            let (next, _) = document(version)?;
            roots::accept(Some(&last), &next, &self.root_signers(&next)?).map_err(refused(version))?;
            last = next;
        }
        Ok(())
    }

    /// The oldest root that was in force and leads to this one.
    pub fn first_root(&self) -> KnownRoot {
        let first = first_version(&self.evidence, self.known.version, &self.keyring);
        let (first, all) = (first.unwrap_or(1), readable_roots(&self.evidence).unwrap_or_default());
        let mut roots = all.into_iter().filter(|root| root.version >= first);
        roots.find(|root| self.follow(Some(*root)).is_ok()).unwrap_or(self.known)
    }

    fn root_signers(&self, root: &Root) -> Result<Signers> {
        Ok(self.keyring.root_signers(&self.evidence, root)?.0)
    }
}

impl Keyring {
    /// The keys whose signature over exactly this root document is good, and how many files beside it are bad.
    pub fn root_signers(&self, evidence: &Evidence, root: &Root) -> Result<(Signers, usize)> {
        let found = self.open_all(evidence, &root_directory(root.version))?;
        let over_this = found
            .signed
            .iter()
            .filter(|one| matches!(&one.statement, Statement::Root(signed) if signed == root));
        let signers = over_this.map(|one| (one.fingerprint.clone(), self.secret(&one.fingerprint).to_vec()));
        Ok((signers.collect(), found.bad.len()))
    }
}

/// Where the chain begins: at root 1, or after the drafts that the first ceremony abandoned. A signature that cannot
/// be checked counts here, so that removing the founders' keys does not turn their root into a draft.
pub fn first_version(evidence: &Evidence, newest: i64, keyring: &Keyring) -> Result<i64> {
    for version in 1..newest {
        let (root, _) = read_root(evidence, version)?;
        let (signed, unchecked) = keyring.root_signers(evidence, &root)?;
        if roots::signers(&root, &signed) + unchecked >= root.threshold {
            return Ok(version);
        }
    }
    Ok(newest)
}

/// The root with this fingerprint.
pub(crate) fn find_root(evidence: &Evidence, digest: Digest) -> Result<KnownRoot> {
    readable_roots(evidence)?
        .into_iter()
        .find(|root| root.digest == digest)
        .ok_or(DirectoryError::OtherRoot(digest))
}
