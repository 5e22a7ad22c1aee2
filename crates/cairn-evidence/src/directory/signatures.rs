//! Reading every signature into the ledger.

use super::{Evidence, Result, SETS, Trust, WITHDRAWALS, signature_directory, signature_limit, unreadable};
use crate::bundle::DROPPED;
use crate::{Keyring, MAX_FILE, envelope};
use cairn_format::{Digest, Name, parallel};
use cairn_rules::ledger::Draft;
use cairn_rules::{Fault, FoundSignatures, Ledger, Signed, Statement};
use std::collections::BTreeSet;

impl Keyring {
    /// Checks the signatures in a directory.
    pub fn open_all(&self, evidence: &Evidence, directory: &str) -> Result<FoundSignatures> {
        let (names, limit) = (evidence.signature_names(directory)?, signature_limit(directory));
        if names.len() > limit {
            return Err(unreadable(format!(
                "{} has more than {limit} signatures",
                evidence.path(directory).display()
            )));
        }
        let open = |name: &String| {
            let bytes = evidence.read(&format!("{directory}/{name}"), MAX_FILE);
            bytes.map(|bytes| (self.open(&bytes, name), bytes))
        };
        // The other directories are many and small, and are read side by side.
        let threads = if directory == SETS { parallel::cpus() } else { 1 };
        let mut found = FoundSignatures::default();
        for (opened, name) in parallel::map(&names, threads, open).into_iter().zip(names) {
            // A file that cannot be read might be a dispute, so it fails the directory. One that is read and is not a
            // good signature says nothing, and is only listed.
            match opened? {
                (Ok(signed), bytes) => {
                    found.signed.push(signed);
                    found.files.insert(name, bytes);
                }
                (Err(error), _) => found.bad.push((name, error.to_string())),
            }
        }
        Ok(found)
    }
}

impl Trust {
    /// Adds what has been signed to the ledger, which so far has only the people and the policy.
    pub fn with_signatures(self) -> Result<Trust> {
        Ok(Trust { ledger: self.read(&self.evidence)?.into(), ..self })
    }

    /// What these people have signed in any evidence.
    pub(crate) fn read(&self, evidence: &Evidence) -> Result<Ledger> {
        let open = |directory: &str| self.keyring.open_all(evidence, directory);
        let mut ledger =
            Ledger::new(self.root.clone(), self.policy.clone(), self.people.clone(), self.past.clone());
        ledger.withdrawals = open(WITHDRAWALS)?.signed;
        let read = evidence.signed_definitions().and_then(|all| {
            let found = parallel::map(&all, parallel::cpus(), |(definition, name)| {
                open(&signature_directory(name, definition)).map_err(Fault::new)
            });
            ledger.definitions.extend(all.into_iter().zip(found));
            open(SETS).map(|sets| add_sets(&mut ledger, sets))
        });
        ledger.unreadable = read.err().map(Fault::new);
        ledger.snapshots = evidence.numbered("snapshots").map_err(Fault::new).map(|numbers| {
            let found = parallel::map(&numbers, parallel::cpus(), |number| {
                let directory = format!("snapshots/{number}");
                open(&directory).map(|found| drafts(evidence, &directory, found)).map_err(Fault::new)
            });
            numbers.into_iter().zip(found).collect()
        });
        let listed: BTreeSet<Digest> =
            ledger.drafts().flat_map(|one| &one.snapshot.entries).map(|one| one.definition).collect();
        ledger.texts =
            listed.into_iter().filter_map(|one| Some((one, evidence.text(&one)?.into()))).collect();
        let dropped = evidence.read(DROPPED, MAX_FILE).unwrap_or_default();
        ledger.dropped =
            String::from_utf8_lossy(&dropped).lines().filter_map(|line| line.parse().ok()).collect();
        Ok(ledger)
    }

    /// What people say about one definition, with the single files as they are now. Signers need that, because they add
    /// to them.
    pub fn signatures(&self, name: &Name, definition: &Digest) -> Result<FoundSignatures> {
        let known = self.about(name, *definition)?;
        let mut found = self.open_all(&signature_directory(name, definition))?;
        found
            .signed
            .extend(known.signed.iter().filter(|one| !known.files.contains_key(&one.source)).cloned());
        Ok(found)
    }

    /// The signatures in `snapshots/NUMBER`.
    pub fn snapshot(&self, number: i64) -> Result<FoundSignatures> {
        self.open_all(&format!("snapshots/{number}"))
    }

    /// The signatures in any directory.
    pub fn open_all(&self, directory: &str) -> Result<FoundSignatures> {
        self.keyring.open_all(&self.evidence, directory)
    }
}

/// Each entry counts as a statement by the set's key, over the bytes of the whole set.
fn add_sets(ledger: &mut Ledger, sets: FoundSignatures) {
    ledger.bad_sets.extend(sets.bad.iter().map(|(name, why)| format!("sets/{name}: {why}")));
    for Signed { statement, fingerprint, digest, source } in sets.signed {
        let source = format!("sets/{source}");
        let Statement::Set(entries) = statement else {
            ledger.bad_sets.push(format!("{source}: it is not a set"));
            continue;
        };
        for statement in entries {
            let key = statement.set_key().map(|(name, definition)| (definition, name.clone()));
            if let Some(Ok(found)) =
                key.map(|key| ledger.definitions.entry(key).or_insert(Ok(Default::default())))
            {
                found.signed.push(Signed {
                    fingerprint: fingerprint.clone(),
                    statement,
                    digest,
                    source: source.clone(),
                });
            }
        }
    }
}

/// The distinct snapshots in a directory, in the order of their hashes.
fn drafts(evidence: &Evidence, directory: &str, found: FoundSignatures) -> Vec<Draft> {
    let signed = found
        .signed
        .into_iter()
        .map(|one| (one.statement, Some((one.source, (one.fingerprint, one.digest)))));
    // A release whose signers have all left is still known by its hash.
    let peek = |(name, _): &(String, String)| {
        envelope::peek(&evidence.read(&format!("{directory}/{name}"), MAX_FILE).ok()?)
    };
    let mut all = Vec::<Draft>::new();
    for (statement, signature) in
        signed.chain(found.bad.iter().filter_map(peek).map(|statement| (statement, None)))
    {
        let Statement::Snapshot(snapshot) = statement else { continue };
        match all.iter_mut().find(|draft| draft.snapshot == snapshot) {
            Some(draft) => draft.signatures.extend(signature),
            None => all.push(Draft {
                digest: Digest::of(&Statement::Snapshot(snapshot.clone()).to_bytes()),
                snapshot,
                signatures: signature.into_iter().collect(),
            }),
        }
    }
    all.sort_by_key(|draft| draft.digest);
    all
}
