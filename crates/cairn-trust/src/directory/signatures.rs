//! What people have signed about a definition: single statements, and entries of sets.

use super::{DirectoryError, Evidence, Result, SETS, Trust, signature_directory, signature_limit};
use crate::envelope::{EnvelopeError, Keyring, MAX_FILE};
use crate::policy::Algorithms;
use crate::quorum::Signed;
use crate::statement::Statement;
use cairn_core::digest::Digest;
use cairn_core::parallel;
use cairn_core::tree::Name;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

/// The good signatures of one directory, and the files that are not.
#[derive(Debug, Default)]
pub struct FoundSignatures {
    pub signed: Vec<Signed>,
    /// The bytes of each good file, by name, for other clients. Entries of sets have none.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Each bad file, and why.
    pub bad: Vec<(String, EnvelopeError)>,
}

impl FoundSignatures {
    pub fn read(
        evidence: &Evidence,
        directory: &str,
        keyring: &Keyring,
        algorithms: &Algorithms,
    ) -> Result<FoundSignatures> {
        let mut found = FoundSignatures::default();
        for name in limited_names(evidence, directory)? {
            // A file that cannot be read might be a dispute, so it fails the directory. One that is read and is not a
            // good signature says nothing, and is only listed.
            let bytes = evidence.read(&format!("{directory}/{name}"), MAX_FILE)?;
            match keyring.open(&bytes, algorithms, &name) {
                Ok(signed) => {
                    found.signed.push(signed);
                    found.files.insert(name, bytes);
                }
                Err(error) => found.bad.push((name, error)),
            }
        }
        Ok(found)
    }
}

fn limited_names(evidence: &Evidence, directory: &str) -> Result<Vec<String>> {
    let (names, limit) = (evidence.signature_names(directory)?, signature_limit(directory));
    if names.len() > limit {
        return Err(DirectoryError::TooMany { path: evidence.path(directory), limit });
    }
    Ok(names)
}

/// The entries of all sets.
#[derive(Debug, Default)]
struct Sets {
    /// By package and definition.
    entries: BTreeMap<String, BTreeMap<Digest, Vec<Signed>>>,
    bad: Vec<String>,
}

/// What has been read already.
#[derive(Debug, Default)]
pub(super) struct Cache {
    sets: OnceLock<std::result::Result<Sets, String>>,
    preloaded: OnceLock<BTreeMap<String, Arc<FoundSignatures>>>,
}

impl Trust {
    /// What people say of one definition of a package, in either form.
    pub fn signatures(&self, name: &Name, definition: &Digest) -> Result<Arc<FoundSignatures>> {
        let directory = signature_directory(name, definition);
        if let Some(found) = self.cache.preloaded.get().and_then(|all| all.get(&directory)) {
            return Ok(found.clone());
        }
        let mut found = self.open_all(&directory)?;
        let entries = self.sets()?.entries.get(name.as_str()).and_then(|all| all.get(definition));
        found.signed.extend(entries.into_iter().flatten().cloned());
        Ok(Arc::new(found))
    }

    /// Checks the signatures of many definitions on all CPUs. Files added to them later are not seen.
    pub fn preload(&self, definitions: &[(&Name, &Digest)]) {
        // `signatures` meets any error again, and reports it.
        let read = |(name, definition): &(&Name, &Digest)| {
            Some((signature_directory(name, definition), self.signatures(name, definition).ok()?))
        };
        self.cache.preloaded.get_or_init(|| {
            parallel::map(definitions, parallel::cpus(), read).into_iter().flatten().collect()
        });
    }

    /// The signatures in `snapshots/NUMBER`.
    pub fn snapshot(&self, number: i64) -> Result<FoundSignatures> {
        self.open_all(&format!("snapshots/{number}"))
    }

    /// Every package that has signatures.
    pub fn signed_packages(&self) -> Result<BTreeSet<Name>> {
        let in_sets = self.sets()?.entries.keys().filter_map(|name| name.parse().ok());
        Ok(in_sets.chain(self.evidence.signed_packages()?).collect())
    }

    /// Every definition of a package that has signatures.
    pub fn signed_definitions(&self, name: &Name) -> Result<BTreeSet<Digest>> {
        let in_sets = self.sets()?.entries.get(name.as_str()).into_iter().flat_map(BTreeMap::keys).copied();
        Ok(in_sets.chain(self.evidence.signed_definitions(name)?).collect())
    }

    /// Files among the sets that do not count, each with the reason.
    pub fn bad_sets(&self) -> &[String] {
        self.sets().map_or(&[], |sets| &sets.bad)
    }

    /// The signatures in any directory.
    pub fn open_all(&self, directory: &str) -> Result<FoundSignatures> {
        FoundSignatures::read(&self.evidence, directory, &self.keyring, &self.policy.algorithms)
    }

    fn sets(&self) -> Result<&Sets> {
        let sets = self.cache.sets.get_or_init(|| self.read_sets().map_err(|error| error.to_string()));
        sets.as_ref().map_err(|why| DirectoryError::Repeated(why.clone()))
    }

    fn read_sets(&self) -> Result<Sets> {
        let names = limited_names(&self.evidence, SETS)?;
        let open = |name: &String| {
            let bytes = self.evidence.read(&format!("{SETS}/{name}"), MAX_FILE);
            bytes.map(|bytes| self.keyring.open(&bytes, &self.policy.algorithms, &format!("sets/{name}")))
        };
        let mut sets = Sets::default();
        for (name, opened) in names.iter().zip(parallel::map(&names, parallel::cpus(), open)) {
            match opened? {
                Ok(Signed { statement: Statement::Set(entries), fingerprint, digest, source }) => {
                    for statement in entries {
                        let Some((package, definition)) = statement.set_key() else { continue };
                        let list = sets
                            .entries
                            .entry(package.to_owned())
                            .or_default()
                            .entry(definition)
                            .or_default();
                        list.push(Signed {
                            fingerprint: fingerprint.clone(),
                            statement,
                            digest,
                            source: source.clone(),
                        });
                    }
                }
                Ok(_) => sets.bad.push(format!("sets/{name}: it is not a set")),
                Err(error) => sets.bad.push(format!("sets/{name}: {error}")),
            }
        }
        Ok(sets)
    }
}
