//! Proposing and signing the root documents that make people and policy trusted.

mod changes;
pub(crate) mod copies;
mod names;
mod past;
mod signed;

pub use signed::SeenRoot;

use crate::signer::Signer;
use cairn_core::date::DAY;
use cairn_core::{Failure, Result, doing, write_whole};
use cairn_trust::directory::{self, root_directory, root_file};
use cairn_trust::past::FILE as PAST;
use cairn_trust::roots::{self, Signers};
use cairn_trust::{
    DirectoryError, Evidence, Key, Keyring, KnownRoot, People, Person, Policy, Role, Root, Statement,
    TrustFiles,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// How long a root document lasts unless somebody says otherwise.
pub const ROOT_DAYS: u32 = 365;

/// The files below `trust/` as they are now, signed or not, found to be a policy that verifiers can use.
pub struct Proposal {
    pub(crate) evidence: Evidence,
    pub(crate) files: TrustFiles,
    pub people: People,
    pub policy: Policy,
    pub(crate) keyring: Keyring,
    /// The last root that signatures lead to, from the one that this client remembers or else from the first.
    pub accepted: Option<Root>,
    /// The highest version in the tree, whoever signed it.
    pub newest: Option<Root>,
    known: Option<KnownRoot>,
    /// Where this machine remembers the roots that were signed on it.
    signed_roots: PathBuf,
    pub now: i64,
}

impl Proposal {
    pub fn read(tree: &Path, known: Option<KnownRoot>, signed_roots: PathBuf, now: i64) -> Result<Proposal> {
        let evidence = Evidence::tree(tree);
        let files = TrustFiles::read(&evidence).map_err(unusable)?;
        Proposal::new(evidence, files, known, signed_roots, now)
    }

    fn new(
        evidence: Evidence,
        files: TrustFiles,
        known: Option<KnownRoot>,
        signed_roots: PathBuf,
        now: i64,
    ) -> Result<Proposal> {
        let (people, policy, keyring) = files.open().map_err(unusable)?;
        let versions = directory::root_versions(&evidence).map_err(unusable)?;
        let last = versions.last().copied().unwrap_or(1);
        let first = directory::first_version(&evidence, last, &keyring).ok();
        let (mut accepted, mut newest) = (None, None);
        for version in versions {
            let (root, digest) = directory::read_root(&evidence, version).map_err(unusable)?;
            let is_accepted = match (&accepted, known) {
                (None, Some(known)) => known == KnownRoot { version, digest },
                (None, None) if first != Some(version) => false,
                (None, None) if version < last => true,
                (before, _) => roots::accept(
                    before.as_ref(),
                    &root,
                    &keyring.root_signers(&evidence, &root).unwrap_or_default().0,
                )
                .is_ok(),
            };
            if is_accepted {
                accepted = Some(root.clone());
            }
            newest = Some(root);
        }
        Ok(Proposal { evidence, files, people, policy, keyring, accepted, newest, known, signed_roots, now })
    }

    pub fn person(&self, id: &str) -> Result<&Person> {
        self.people.get(id).ok_or_else(|| {
            let failure = Failure::usage(format!("nobody in trust/keys is called {id}"));
            if !self.accepted.iter().any(|root| root.people.contains_key(id)) {
                return failure;
            }
            failure
                .cause(format!("{id} is a root, so somebody has removed keys that clients need"))
                .hint("git log -- trust    # then revert that commit")
        })
    }

    /// Whether no policy has ever been in force here. Deleting `trust/root` does not make that true.
    pub fn is_first_ceremony(&self) -> bool {
        let is_unused =
            !["signatures", "snapshots"].iter().any(|directory| self.evidence.path(directory).exists());
        self.known.is_none() && self.accepted.is_none() && is_unused
    }

    /// The newest root document, if it lists the files as they are and has not expired.
    pub fn current(&self) -> Option<&Root> {
        self.newest.as_ref().filter(|root| {
            self.files.check(root).is_ok() && root.expires > self.now && self.check_past().is_ok()
        })
    }

    /// Whether the newest root document still lacks signatures.
    pub fn is_pending(&self) -> bool {
        self.newest != self.accepted
    }

    /// The next root document for the files as they are. The threshold defaults to the last one, or to a majority.
    /// This brings `past.txt` up to date in memory, and [`Proposal::propose`] writes it.
    pub fn draft(&mut self, threshold: Option<u32>, days: u32) -> Result<Root> {
        self.refuse_strangers()?;
        let (unrevoked, live) = (self.roots_after(0), self.roots_after(self.now));
        let usual =
            self.accepted.as_ref().map_or(live.len() / 2 + 1, |before| before.threshold.min(unrevoked.len()));
        // Keys that ran out before their renewal must not lower the threshold.
        let people = if threshold.is_none() && live.len() < usual { unrevoked } else { live };
        let (threshold, most) = (threshold.map_or(usual, |given| given as usize), people.len());
        if !(1..=most).contains(&threshold) {
            return Err(Failure::usage(format!(
                "the threshold must be between 1 and {most}, the people with the role root"
            )));
        }
        let expires = self.now + i64::from(days) * DAY;
        let root =
            Root { version: self.next_version(), expires, threshold, people, files: self.files.digests() };
        self.record_past(&root);
        Ok(Root { files: self.files.digests(), ..root })
    }

    /// People with the role root, each with the unrevoked keys that end after that time.
    fn roots_after(&self, time: i64) -> BTreeMap<String, Vec<String>> {
        let keys = |person: &Person| -> Vec<String> {
            let keys = person.keys.iter().filter(|key| key.revoked.is_none() && key.not_after.0 > time);
            keys.map(|key| key.fingerprint.clone()).collect()
        };
        self.people
            .with(Role::Root)
            .map(|person| (person.id.clone(), keys(person)))
            .filter(|(_, keys)| !keys.is_empty())
            .collect()
    }

    /// An unfinished document is replaced. Left in place, it would break the chain that clients follow.
    fn next_version(&self) -> i64 {
        let Some(newest) = &self.newest else { return 1 };
        let follows = self.accepted.as_ref().is_some_and(|before| before.version == newest.version - 1);
        // A signature by a listed key that has been removed may have completed it.
        let (signed, is_known) = (self.signers(newest), |key: &String| self.people.owner(key).is_some());
        let falls_short = |rule: &Root| !roots::has_threshold(rule, &signed) && rule.keys().all(is_known);
        let all_are_good = matches!(self.keyring.root_signers(&self.evidence, newest), Ok((_, 0)));
        let is_unfinished =
            follows && (all_are_good || self.accepted.iter().chain([newest]).any(falls_short));
        newest.version.saturating_add(i64::from(!is_unfinished))
    }

    /// Writes a document from [`Proposal::draft`].
    pub fn propose(&self, root: &Root) -> Result<()> {
        self.remember_abandoned(root)?;
        let directory = root_directory(root.version);
        // Signatures over the document that is being replaced do not count for the new one.
        for name in self.evidence.signature_names(&directory).map_err(doing("read trust/root"))? {
            fs::remove_file(self.evidence.path(&directory).join(name))
                .map_err(doing("replace the unfinished root"))?;
        }
        copies::keep(&self.evidence, root, &self.files)?;
        let past = self.evidence.path("trust").join(PAST);
        match self.files.0.get(PAST) {
            Some(bytes) => write_whole(&past, bytes)?,
            None if past.exists() => fs::remove_file(past).map_err(doing(format!("remove trust/{PAST}")))?,
            None => {}
        }
        write_whole(&self.evidence.path(&root_file(root.version)), &Statement::Root(root.clone()).to_bytes())
    }

    /// Replaces the files below `trust/` and proposes them. Writes nothing unless verifiers could use them.
    pub fn amend(&self, files: TrustFiles) -> Result<(Proposal, Root)> {
        let mut amended =
            Proposal::new(self.evidence.clone(), files, self.known, self.signed_roots.clone(), self.now)?;
        // A name that has lost its packages must not delay the revocation of a key.
        if amended.changes_policy() {
            amended.check_names()?;
        }
        let root = amended.draft(None, ROOT_DAYS)?;
        copies::keep_for_newest(&self.evidence)?;
        let trust = self.evidence.path("trust");
        for path in self.files.0.keys().filter(|path| !amended.files.0.contains_key(*path)) {
            fs::remove_file(trust.join(path)).map_err(doing(format!("remove trust/{path}")))?;
        }
        let mut changed: Vec<_> =
            amended.files.0.iter().filter(|(path, bytes)| self.files.0.get(*path) != Some(bytes)).collect();
        // An interrupted run must not leave a retired key without its list.
        changed.sort_by_key(|(path, _)| path.ends_with("person.toml"));
        changed.into_iter().try_for_each(|(path, bytes)| write_whole(&trust.join(path), bytes))?;
        amended.propose(&root)?;
        Ok((amended, root))
    }

    /// The newest document, provided that it lists the files that its signer sees.
    pub fn to_sign(&self) -> Result<&Root> {
        let missing = || Failure::failed("there is no root document to sign").suggest("policy propose");
        let root = self.newest.as_ref().ok_or_else(missing)?;
        self.files.check(root).map_err(|e| {
            Failure::failed("trust/ changed since the root document was proposed")
                .because(&e)
                .suggest("policy propose")
        })?;
        self.check_past()?;
        Ok(root)
    }

    /// Whether the document only renews the accepted one, for no longer than usual.
    fn is_plain_renewal(&self, root: &Root) -> bool {
        // The day allows for a proposer whose clock is ahead.
        self.accepted.as_ref().is_some_and(|before| root.renews(before))
            && root.expires <= self.now + i64::from(ROOT_DAYS + 1) * DAY
    }

    /// Signs with a key that counts for both the accepted root and this one, or else with one for each.
    pub fn sign(&self, seen: SeenRoot<'_>, ssh_key: Option<&Path>) -> Result<()> {
        let (root, person) = (seen.root, self.person(seen.person)?);
        let lists = |root: &Root, key: &Key| root.keys().any(|listed| *listed == key.fingerprint);
        let was_listed = |key: &Key| self.accepted.as_ref().is_some_and(|before| lists(before, key));
        let find = |fits: &dyn Fn(&Key) -> bool| {
            Signer::among(
                person,
                person.keys.iter().filter(|key| fits(key)),
                ssh_key,
                &self.evidence,
                &self.policy.algorithms,
            )
        };
        let signers = match find(&|key| was_listed(key) && lists(root, key)) {
            Ok(both) => vec![both],
            Err(_) => match (find(&was_listed), find(&|key| key.is_valid(self.now) && !was_listed(key))) {
                (Err(_), Err(why)) => return Err(why),
                (old, new) => old.into_iter().chain(new).collect(),
            },
        };
        let (signatures, statement) = (root_directory(root.version), Statement::Root(root.clone()));
        signers.iter().try_for_each(|signer| {
            signer.write(
                &self.keyring,
                &self.evidence,
                &signatures,
                &signer.file_name("root"),
                &statement,
            )?;
            self.remember_signed(&seen)
        })
    }

    /// People whose signature would count for the document, and who have not given it. Somebody who has signed with
    /// one key may have lost the other, and is asked for it only if the rest are too few.
    pub fn awaited(&self, root: &Root) -> Vec<String> {
        let (signed, mut awaited) = (self.signers(root), BTreeSet::new());
        let rules = self.accepted.iter().chain([root]);
        for rule in rules.filter(|rule| !self.is_pending() || !roots::has_threshold(rule, &signed)) {
            let absent =
                rule.people.iter().filter(|(_, keys)| !keys.iter().any(|key| signed.contains_key(key)));
            let (again, first): (Vec<_>, Vec<_>) =
                absent.map(|(id, _)| id.clone()).partition(|id| self.has_signed(root, id));
            awaited.extend(first);
            if rule.people.len() - again.len() < rule.threshold {
                awaited.extend(again);
            }
        }
        awaited.into_iter().collect()
    }

    /// Whether any key of the person has signed the document.
    pub fn has_signed(&self, root: &Root, person: &str) -> bool {
        self.signers(root).keys().filter_map(|key| self.people.owner(key)).any(|(one, _)| one.id == person)
    }

    fn signers(&self, root: &Root) -> Signers {
        self.keyring.root_signers(&self.evidence, root).unwrap_or_default().0
    }

    /// A file that nobody needs would have to be in every clone, unchanged.
    fn refuse_strangers(&self) -> Result<()> {
        let listed = |path: &str| self.newest.iter().any(|root| root.files.contains_key(path));
        match self.files.strangers(&self.people).into_iter().find(|path| !listed(path)) {
            Some(path) => {
                Err(Failure::failed(format!("trust/{path} is neither the policy nor named by a person.toml"))
                    .hint(format!("mv trust/{path} somewhere else")))
            }
            None => Ok(()),
        }
    }
}

fn unusable(error: DirectoryError) -> Failure {
    let failure = doing("use trust/")(&error);
    match error {
        DirectoryError::NoText { .. } => failure.hint("save it as UTF-8 without a byte order mark"),
        DirectoryError::Conflict(_) => Failure { kind: failure.kind, ..error.into() },
        _ => failure,
    }
}
