//! Who vouches for the people and the policy themselves.
//!
//! A root document lists the hash of every trusted file and the people whose signatures
//! make the next one. Trust moves by signatures only: version N + 1 must be signed by
//! the threshold of version N, with keys that were good there, *and* by its own. So
//! nobody can be added or removed without enough of those who were there before, and
//! nobody can be named who does not hold his key.

use crate::prelude::*;
use crate::{People, Role, Root};

/// Why a root or a snapshot is not accepted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum Unaccepted {
    #[error("version {next} does not follow version {known}")]
    NotNext { known: i64, next: i64 },
    #[error("number {number} is older than {known}, which was seen here before")]
    Rollback { known: i64, number: i64 },
    #[error("number {0} was seen here before with other content")]
    Replaced(i64),
    #[error("it expired")]
    Expired,
    #[error("{have} of {need} {whose} signed it")]
    TooFew { whose: &'static str, have: usize, need: usize },
    #[error("{0} is named a root, but trust/keys does not have that person, role and keys")]
    NoSuchRoot(String),
}

/// By fingerprint: the keys whose signature is good, each with the public number that its
/// secret half belongs to. One secret key can have many fingerprints.
pub type Signers = BTreeMap<String, Vec<u8>>;

/// Accepts the first root that a client sees, or `next` after `known`.
///
/// `signed` are the keys whose signature over `next` is good. Which of them count is what
/// the two documents say, nothing else: expiry is of the document, and a lost key is
/// dropped by the next version.
pub fn accept(known: Option<&Root>, next: &Root, signed: &Signers) -> Result<(), Unaccepted> {
    if let Some(known) = known {
        if known.version.checked_add(1) != Some(next.version) {
            return Err(Unaccepted::NotNext { known: known.version, next: next.version });
        }
        // As in The Update Framework's root rotation: the old roots hand over, and the new ones prove that they can
        // sign.
        enough("signers of the previous root", known, signed)?;
    }
    enough("root signers that it names", next, signed)
}

/// Whether as many of a root's people have signed as it asks for.
pub fn has_threshold(root: &Root, signed: &Signers) -> bool {
    signers(root, signed) >= root.threshold
}

fn enough(whose: &'static str, root: &Root, signed: &Signers) -> Result<(), Unaccepted> {
    let (have, need) = (signers(root, signed), root.threshold);
    if have < need { Err(Unaccepted::TooFew { whose, have, need }) } else { Ok(()) }
}

/// How many people signed. Those who share a secret key are one.
pub fn signers(root: &Root, signed: &Signers) -> usize {
    let mut groups: Vec<BTreeSet<&Vec<u8>>> = Vec::new();
    for keys in root.people.values() {
        let mut secrets: BTreeSet<_> = keys.iter().filter_map(|key| signed.get(key)).collect();
        if secrets.is_empty() {
            continue;
        }
        let (same, others): (Vec<_>, Vec<_>) =
            groups.into_iter().partition(|group| !group.is_disjoint(&secrets));
        secrets.extend(same.into_iter().flatten());
        groups = others;
        groups.push(secrets);
    }
    groups.len()
}

/// Checks the newest root against the clock and the people in the tree: a key that
/// `trust/keys` does not give to that person must not count as that person's.
pub fn check_current(root: &Root, people: &People, now: i64) -> Result<(), Unaccepted> {
    if root.expires <= now {
        return Err(Unaccepted::Expired);
    }
    for (id, keys) in &root.people {
        let is_root = people.get(id).is_some_and(|p| p.roles.contains(&Role::Root));
        let owns = |key: &String| people.owner(key).is_some_and(|(p, k)| p.id == *id && k.revoked.is_none());
        if !is_root || !keys.iter().all(owns) {
            return Err(Unaccepted::NoSuchRoot(id.clone()));
        }
    }
    Ok(())
}

/// What a client remembers of the last snapshot that it accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeenSnapshot {
    /// Its number.
    pub number: i64,
    /// The digest of its bytes.
    pub digest: Digest,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn root(version: i64, people: &[(&str, &[&str])]) -> Root {
        let people = people.iter().map(|(who, keys)| {
            ((*who).to_owned(), keys.iter().map(|key| (*key).to_owned()).collect::<Vec<_>>())
        });
        Root { version, expires: 0, threshold: 2, people: people.collect(), files: BTreeMap::new() }
    }

    #[test]
    fn one_secret_key_under_two_names_is_one_root() {
        let signed = |keys: &[(&str, u8)]| -> Signers {
            keys.iter().map(|(key, secret)| ((*key).to_owned(), vec![*secret])).collect()
        };
        // A former root lists one secret as two people's; the tree now gives both to ada.
        let known = root(1, &[("ada", &["a"]), ("bob", &["twin"]), ("eve", &["e"])]);
        let next = root(2, &[("ada", &["a", "twin"]), ("eve", &["e"])]);
        let too_few = |have| Err(Unaccepted::TooFew { whose: "signers of the previous root", have, need: 2 });
        let accepts = |keys| accept(Some(&known), &next, &signed(keys));
        assert_eq!(accepts(&[("a", 1), ("twin", 1)]), too_few(1));
        assert_eq!(accepts(&[("a", 1), ("twin", 1), ("e", 3)]), Ok(()));
        assert_eq!(accepts(&[("a", 1), ("e", 3)]), Ok(()));
    }
}
