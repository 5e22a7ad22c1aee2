//! One maintainer withdraws an image. That stands until as many maintainers as sign a snapshot have named both the
//! withdrawal and the image in a reinstatement.

use crate::prelude::*;
use crate::quorum::{Rules, Signed};
use crate::statement::{Objection, Statement};

/// One image of a withdrawal that has not ended.
#[derive(Debug, Clone)]
pub struct Standing {
    /// The digest of the bytes that were signed.
    pub statement: Digest,
    /// The form in which snapshots repeat it.
    pub named: Objection,
}

/// The withdrawals that stand, given every good signature in `signatures/withdrawals`. Pure.
pub fn standing(signed: &[Signed], rules: Rules<'_>) -> Vec<Standing> {
    let mut all = Vec::new();
    for one in signed {
        if let Statement::Withdrawal(said) = &one.statement
            && rules.people.maintainer(&one.fingerprint, &one.digest, said.timestamp).is_some()
        {
            for entry in
                said.entries.iter().filter(|entry| !has_ended(one.digest, entry.image, signed, rules))
            {
                all.push(Standing {
                    statement: one.digest,
                    named: Objection::withdrawal(entry, &said.reason),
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
pub fn ended(signed: &[Signed], rules: Rules<'_>) -> Vec<(Digest, Digest)> {
    let mut named = BTreeSet::new();
    for one in signed {
        // Only pairs that a withdrawal has, so that one maintainer cannot make the list huge.
        if let Statement::Withdrawal(said) = &one.statement {
            named.extend(said.entries.iter().map(|entry| (one.digest, entry.image)));
        }
    }
    named.into_iter().filter(|(withdrawal, image)| has_ended(*withdrawal, *image, signed, rules)).collect()
}

fn has_ended(withdrawal: Digest, image: Digest, signed: &[Signed], rules: Rules<'_>) -> bool {
    let people = signed.iter().filter_map(|one| match &one.statement {
        // It names the withdrawal by its hash, so an old reinstatement cannot end a later withdrawal of the same image.
        Statement::Reinstatement(said) if said.ends.contains(&withdrawal) && said.images.contains(&image) => {
            rules.people.maintainer(&one.fingerprint, &one.digest, said.timestamp)
        }
        _ => None,
    });
    rules.past.has_reinstated(withdrawal, image)
        || people.collect::<BTreeSet<_>>().len() >= rules.policy.snapshot.threshold as usize
}
