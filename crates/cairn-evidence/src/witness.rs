//! Outsiders who have rebuilt an image, and users who insist on one person's word.
//!
//! ```text
//! signatures/witnesses/keys/NAME.KEY      a witness's public key
//! signatures/witnesses/HEX/NAME.KEY.sig   a reproduction of that definition, with the role `witness`
//! ```
//!
//! No root lists these files, and they never enter the ledger, so they can neither count, block nor delay a verdict.
//! NAME is only the witness's own word; the key is what identifies them.

use crate::{Evidence, Gate, Keyring, Trust};
use cairn_format::{Digest, Failure, Result, doing};
use cairn_rules::people::is_file;
use cairn_rules::{Algorithms, Entry, Reproducer, Reproduction, Signed, Statement, Verdict};
use std::collections::BTreeSet;

pub const DIRECTORY: &str = "signatures/witnesses";

/// So many files of one definition are opened, shown and published.
pub const MOST: usize = 32;

/// The longest key file and signature, in bytes.
pub const MAX_KEY: usize = 32 << 10;
const MAX_FILE: usize = 4 << 10;

#[derive(Debug, Clone)]
pub struct Witness {
    pub name: String,
    pub fingerprint: String,
    pub said: Reproduction,
    /// The key and the signature, by path.
    pub files: [(String, Vec<u8>); 2],
}

/// The paths of a witness's key and signature.
pub fn paths(name: &str, fingerprint: &str, definition: &Digest) -> [String; 2] {
    let stem = format!("{name}.{}", key_id(fingerprint));
    [format!("{DIRECTORY}/keys/{stem}"), format!("{DIRECTORY}/{}/{stem}.sig", definition.hex())]
}

/// The end of a fingerprint, in characters that a file name may have.
pub fn key_id(fingerprint: &str) -> String {
    let plain: String = fingerprint.chars().filter(char::is_ascii_alphanumeric).collect();
    plain[plain.len().saturating_sub(16)..].to_lowercase()
}

/// The good signatures among the first [`MOST`] of a definition.
pub fn of_definition(trust: &Trust, definition: &Digest) -> Vec<Witness> {
    let evidence = &trust.evidence;
    let open = |file: String| {
        // Nobody may pass for a member of the team.
        let name = file.split('.').next().filter(|name| trust.people.get(name).is_none())?;
        let key = evidence.read(&format!("{DIRECTORY}/keys/{}", file.strip_suffix(".sig")?), MAX_KEY).ok()?;
        let mut keyring = Keyring::new(trust.policy.algorithms.clone());
        let fingerprint = keyring.add_file(&key).ok()?;
        let [key_path, path] = paths(name, &fingerprint, definition);
        let bytes = evidence.read(&path, MAX_FILE).ok().filter(|_| path.ends_with(&file))?;
        let said =
            testimony(keyring.open(&bytes, "").ok()?).filter(|said| said.entry.definition == *definition)?;
        Some(Witness { name: name.to_owned(), fingerprint, said, files: [(key_path, key), (path, bytes)] })
    };
    files(evidence, definition).take(MOST).filter_map(open).collect()
}

/// Those who got the very image that a verdict is about.
pub fn of(gate: &Gate, verdict: &Verdict) -> Vec<Witness> {
    let (Ok(judge), Some(about)) = (gate.judge(), &verdict.about) else { return Vec::new() };
    of_definition(&judge.trust, &about.definition)
        .into_iter()
        .filter(|one| agrees(&one.said, about))
        .collect()
}

fn files(evidence: &Evidence, definition: &Digest) -> impl Iterator<Item = String> + use<> {
    let names = evidence.signature_names(&format!("{DIRECTORY}/{}", definition.hex()));
    names.unwrap_or_default().into_iter().filter(|name| is_file(name))
}

fn testimony(signed: Signed) -> Option<Reproduction> {
    match signed.statement {
        Statement::Reproduction(said) if said.role == Reproducer::Witness => Some(said),
        _ => None,
    }
}

/// A witness's version does not matter.
fn agrees(said: &Reproduction, about: &Entry) -> bool {
    Entry { version: about.version.clone(), ..said.entry.clone() } == *about
}

/// Somebody who must have reproduced an image and everything below it: `--require`.
pub struct Required {
    name: String,
    /// The keys whose votes count for this person, at any publisher.
    voters: BTreeSet<String>,
    /// Those that may also sign as a witness, by [`key_id`].
    witnesses: BTreeSet<String>,
    keyring: Keyring,
}

impl Required {
    /// `who` is a member of the team, or the path of a public key. A path has a dot or a slash, which no name has, so
    /// a team cannot make one of its members stand in for the user's file.
    pub fn named(gate: &Gate, who: &str) -> Result<Required> {
        let (trust, keyring) = (&gate.judge()?.trust, Keyring::new(Algorithms::all()));
        let mut required =
            Required { name: who.to_owned(), voters: BTreeSet::new(), witnesses: BTreeSet::new(), keyring };
        if who.contains(['.', '/']) {
            required.add(&std::fs::read(who).map_err(doing(format!("read {who}")))?)?;
            return Ok(required);
        }
        let person = trust.people.get(who).ok_or_else(|| {
            Failure::usage(format!("nobody in the publisher's trust/keys is called {who}"))
                .hint(format!("for a witness, give their public key file: --require ./{who}.pub"))
        })?;
        for key in &person.keys {
            if key.revoked.is_none() {
                required.add(trust.key_file(person, key))?;
            } else if !key.kept.is_empty() {
                required.voters.insert(key.fingerprint.clone());
            }
        }
        Ok(required)
    }

    fn add(&mut self, key: &[u8]) -> Result<()> {
        let fingerprint = self.keyring.add_file(key).map_err(|why| {
            Failure::usage(format!("{} is not a public key that cairn accepts", self.name)).because(&why)
        })?;
        self.witnesses.insert(key_id(&fingerprint));
        self.voters.insert(fingerprint);
        Ok(())
    }

    /// Why the image does not pass, if this person has not reproduced it or one below it. The lowest is named.
    pub fn fault(&self, gate: &Gate, verdict: &Verdict) -> Option<String> {
        let all = verdict.with_all_below();
        let mut missing = all
            .iter()
            .filter_map(|one| one.about.as_ref().filter(|about| !self.has_reproduced(gate, one, about)));
        let Entry { name, image, .. } = missing.next_back()?;
        Some(format!("{} has not reproduced {name} {image}", self.name))
    }

    fn has_reproduced(&self, gate: &Gate, verdict: &Verdict, about: &Entry) -> bool {
        // Only files with this key in their names are opened, so other witnesses cannot crowd it out.
        let has_signed = |evidence: &Evidence| {
            let is_ours =
                |file: &String| file.split('.').nth(1).is_some_and(|id| self.witnesses.contains(id));
            let mut ours = files(evidence, &about.definition).filter(is_ours).take(MOST).filter_map(|file| {
                let bytes = evidence
                    .read(&format!("{DIRECTORY}/{}/{file}", about.definition.hex()), MAX_FILE)
                    .ok()?;
                testimony(self.keyring.open(&bytes, "").ok()?)
            });
            ours.any(|said| agrees(&said, about))
        };
        verdict.tally.votes.iter().any(|vote| self.voters.contains(&vote.fingerprint))
            || gate.all_evidence().any(has_signed)
    }
}
