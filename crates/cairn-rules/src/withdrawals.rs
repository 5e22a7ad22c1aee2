//! One maintainer withdraws an image. That stands until as many maintainers as sign a snapshot have named both the
//! withdrawal and the image in a reinstatement.

use crate::prelude::*;
use crate::{Ground, Ledger, Objection, Statement, past};

/// One image of a withdrawal that has not ended.
#[derive(Debug, Clone)]
pub struct Standing {
    /// The digest of the bytes that were signed.
    pub statement: Digest,
    /// The form in which snapshots repeat it.
    pub named: Objection,
}

/// The withdrawals that stand.
pub fn standing(ledger: &Ledger) -> Vec<Standing> {
    let mut all = Vec::new();
    for one in &ledger.withdrawals {
        if let Statement::Withdrawal(said) = &one.statement
            && ledger.people.maintainer(&one.fingerprint, &one.digest, said.timestamp).is_some()
        {
            for entry in said.entries.iter().filter(|entry| !has_ended(one.digest, entry.image, ledger)) {
                all.push(Standing {
                    statement: one.digest,
                    named: Objection::new(entry, Ground::Withdrawal(&said.reason)),
                });
            }
        }
    }
    // File names must not decide which reason a snapshot repeats.
    all.sort_by(|a, b| a.named.cmp(&b.named));
    all
}

/// Adds a withdrawal to a snapshot's objections, unless they withdraw its image already.
pub fn add(named: &mut Vec<Objection>, withdrawal: Objection) {
    if !named.iter().any(|one| one.withdrawn_image() == withdrawal.withdrawn_image()) {
        named.push(withdrawal);
    }
}

/// Each withdrawal that enough reinstatements name, with its image.
pub fn ended(ledger: &Ledger) -> Vec<(Digest, Digest)> {
    let mut named = Vec::new();
    for one in &ledger.withdrawals {
        // Only pairs that a withdrawal has, so that one maintainer cannot make the list huge.
        if let Statement::Withdrawal(said) = &one.statement {
            named.extend(said.entries.iter().map(|entry| (one.digest, entry.image)));
        }
    }
    named.retain(|(withdrawal, image)| has_ended(*withdrawal, *image, ledger));
    named
}

fn has_ended(withdrawal: Digest, image: Digest, ledger: &Ledger) -> bool {
    let people = ledger.withdrawals.iter().filter_map(|one| match &one.statement {
        // It names the withdrawal by its hash, so an old reinstatement cannot end a later withdrawal of the same image.
        Statement::Reinstatement(said) if said.ends.contains(&withdrawal) && said.images.contains(&image) => {
            ledger.people.maintainer(&one.fingerprint, &one.digest, said.timestamp)
        }
        _ => None,
    });
    ledger.past.0.contains(&past::reinstated(withdrawal, image))
        || people.collect::<BTreeSet<_>>().len() >= ledger.policy.snapshot.threshold
}
