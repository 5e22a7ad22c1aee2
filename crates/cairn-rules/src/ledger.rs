//! All that a verdict rests on. Every signature here has been checked, and every text has its hash.
//!
//! What could not be read stays in the ledger as a [`Fault`], because it might have been a dispute.

use crate::prelude::*;
use crate::{Past, People, Policy, Root, Rules, Signed, Snapshot};

#[derive(Debug, Clone)]
pub struct Ledger {
    pub root: Root,
    pub policy: Policy,
    pub people: People,
    pub past: Past,
    /// What people say about a definition of a package, singly or in sets.
    pub definitions: BTreeMap<(Digest, Name), Result<FoundSignatures, Fault>>,
    /// Set if the sets or the list of definitions could not be read.
    pub unreadable: Option<Fault>,
    /// Files among the sets that do not count, each with the reason.
    pub bad_sets: Vec<String>,
    /// The distinct snapshots under each number.
    pub snapshots: Result<BTreeMap<i64, Drafts>, Fault>,
    /// Withdrawals and reinstatements.
    pub withdrawals: Vec<Signed>,
    /// The texts of the definitions that snapshots list.
    pub texts: BTreeMap<Digest, Arc<str>>,
    /// The definitions that, by the publisher's word, pin a withdrawn or disputed image.
    pub dropped: BTreeSet<Digest>,
}

/// The good signatures of one directory, and the files that are not.
#[derive(Debug, Clone, Default)]
pub struct FoundSignatures {
    pub signed: Vec<Signed>,
    /// The bytes of each good file, by name, for other clients. Entries of sets have none.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Each bad file, and why.
    pub bad: Vec<(String, String)>,
}

pub type Drafts = Result<Vec<Draft>, Fault>;

/// A snapshot, and who signed it. It may have no signer, and still be known by its hash.
#[derive(Debug, Clone)]
pub struct Draft {
    pub snapshot: Snapshot,
    /// The hash of its own bytes.
    pub digest: Digest,
    /// By file: the fingerprint of the key, and the digest of the bytes that it signed.
    pub signatures: BTreeMap<String, (String, Digest)>,
}

static NONE: FoundSignatures =
    FoundSignatures { signed: Vec::new(), files: BTreeMap::new(), bad: Vec::new() };

impl Ledger {
    /// A ledger in which nothing has been signed yet.
    pub fn new(root: Root, policy: Policy, people: People, past: Past) -> Ledger {
        let (definitions, unreadable, bad_sets, withdrawals, texts, dropped) = Default::default();
        let snapshots = Ok(BTreeMap::new());
        Ledger {
            root,
            policy,
            people,
            past,
            definitions,
            unreadable,
            bad_sets,
            snapshots,
            withdrawals,
            texts,
            dropped,
        }
    }

    /// The rules at one time, before any snapshot's objections.
    pub fn rules(&self, now: i64) -> Rules<'_> {
        let Ledger { policy, people, past, root, .. } = self;
        let oldest_vote = now.saturating_sub(i64::from(policy.maximum_age.signature_days) * DAY);
        Rules { policy, people, past, root_threshold: root.threshold, now, oldest_vote, named: &[] }
    }

    /// What people say about one definition of a package.
    pub fn about(&self, name: &Name, definition: Digest) -> Result<&FoundSignatures, Fault> {
        match (&self.unreadable, self.definitions.get(&(definition, name.clone()))) {
            (_, Some(Err(fault))) | (Some(fault), _) => Err(fault.clone()),
            (None, Some(Ok(found))) => Ok(found),
            (None, None) => Ok(&NONE),
        }
    }

    /// Every snapshot that could be read, whoever signed it.
    pub fn drafts(&self) -> impl Iterator<Item = &Draft> {
        self.snapshots.iter().flat_map(BTreeMap::values).flatten().flatten()
    }

    /// Every statement about a definition, with the definition and package that it is filed under.
    pub fn statements(&self) -> impl Iterator<Item = (&(Digest, Name), &Signed)> {
        self.definitions.iter().flat_map(|(key, found)| {
            found.iter().flat_map(|found| &found.signed).map(move |signed| (key, signed))
        })
    }
}
