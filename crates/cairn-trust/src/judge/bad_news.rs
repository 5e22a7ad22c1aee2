//! Finds the signature files that must not get lost, in a tree, a site or a registry alike.

use super::Judge;
use crate::bundle::Bundle;
use crate::directory::{DirectoryError, Evidence};
use crate::envelope::{self, MAX_FILE};
use crate::freshness;
use crate::history::listed;
use crate::quorum::Signed;
use crate::statement::{Reproduction, Snapshot, Statement};
use cairn_core::digest::Digest;
use std::collections::{BTreeMap, BTreeSet};

/// The objections and withdrawals in some evidence, and the statements that end them.
#[derive(Debug, Default)]
pub(crate) struct BadNews {
    /// Each one's `source` is its directory.
    pub signed: Vec<Signed>,
    /// Their files, each named by its hash.
    pub files: Bundle,
    /// Definitions with votes for more than one image. These votes have not been verified.
    pub split: BTreeSet<Digest>,
}

impl BadNews {
    /// Searches by content, because file names mean nothing. Only the files that it keeps are verified.
    pub fn find(evidence: &Evidence, judge: &Judge) -> Result<BadNews, DirectoryError> {
        let (mut news, mut voted) = (BadNews::default(), BTreeMap::new());
        let complete = judge.last_complete().map_or(0, |snapshot| snapshot.number);
        for path in evidence.signature_paths()? {
            let (directory, _) = path.rsplit_once('/').unwrap_or_default();
            let number = directory.strip_prefix("snapshots/").and_then(|number| number.parse::<i64>().ok());
            // The last complete snapshot repeats whatever is still open in those before it.
            if number.is_some_and(|number| number < complete) {
                continue;
            }
            // An unreadable file refuses the images of its own directory, and no others.
            let Ok(bytes) = evidence.read(&path, MAX_FILE) else { continue };
            let Some(statement) = envelope::peek(&bytes) else { continue };
            for vote in votes(&statement) {
                if *voted.entry(vote.definition).or_insert(vote.image) != vote.image {
                    news.split.insert(vote.definition);
                }
            }
            if must_be_kept(&statement, judge)
                && let Some(signed) = verify(&bytes, directory, judge)
            {
                news.signed.push(signed);
                news.files.insert_by_hash(&path, bytes);
            }
        }
        Ok(news)
    }
}

/// The statement, if its signature is good and has not been revoked.
pub(super) fn verify(bytes: &[u8], source: &str, Judge { trust, .. }: &Judge) -> Option<Signed> {
    let signed = trust.keyring.open(bytes, &trust.policy.algorithms, source).ok()?;
    let (_, key) = trust.people.owner(&signed.fingerprint)?;
    key.covers(&signed.digest).then_some(signed)
}

pub(super) fn must_be_kept(statement: &Statement, judge: &Judge) -> bool {
    match statement {
        Statement::Dispute(_) | Statement::Withdrawal(_) => true,
        // Without these, what was kept would come back after it has ended.
        Statement::Settlement(_) | Statement::Reinstatement(_) => true,
        Statement::Snapshot(snapshot) => adds_objections(snapshot, judge.last_complete()),
        _ => votes(statement).into_iter().any(|vote| contradicts_a_snapshot(vote, judge)),
    }
}

/// Earlier releases withdrew an image only by a pending snapshot.
fn adds_objections(pending: &Snapshot, complete: Option<&Snapshot>) -> bool {
    let (number, known) = complete.map_or((0, &[][..]), |last| (last.number, &last.objections));
    (0..=freshness::MAX_GAP).contains(&(pending.number - number))
        && pending.objections.iter().any(|named| !named.is_removal() && !known.contains(named))
}

fn contradicts_a_snapshot(vote: &Reproduction, judge: &Judge) -> bool {
    let Ok(name) = vote.name.parse() else { return false };
    let mut entries = judge.recent.iter().filter_map(|one| listed(&one.snapshot, &name, &vote.platform));
    entries.any(|entry| entry.definition == vote.definition && entry.image != vote.image)
}

pub(super) fn votes(statement: &Statement) -> Vec<&Reproduction> {
    match statement {
        Statement::Reproduction(vote) => vec![vote],
        Statement::Set(entries) => entries.iter().flat_map(votes).collect(),
        _ => Vec::new(),
    }
}
