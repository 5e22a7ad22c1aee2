//! Which updates are built together, and in which order. Nothing here does I/O.

use super::Proposal;
use cairn_core::tree::Name;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A fix joins a batch if they share at least this part of the batch's build time. A quick fix therefore does not wait
/// for hours because both end in the same pallet.
const SHARED_PERCENT: u64 = 10;

/// A proposal, and what it does to the tree.
pub(super) struct Job<'a> {
    pub proposal: &'a Proposal,
    /// The packages whose sources change.
    pub changed: BTreeSet<Name>,
    /// Those, and all that are built from them.
    pub rebuilt: BTreeSet<Name>,
}

pub(super) type Batch<'a> = Vec<&'a Job<'a>>;

/// The quickest batch comes first, because a CI job has limited time. A new version is built alone, and before the
/// package's fix, which remains if it fails.
pub(super) fn group<'a>(jobs: &'a [Job<'a>], times: &BTreeMap<Name, u32>) -> Vec<Batch<'a>> {
    let seconds = |names: &BTreeSet<Name>| -> u64 {
        names.iter().map(|name| times.get(name).map_or(1, |seconds| u64::from(*seconds).max(1))).sum()
    };
    let mut jobs = Vec::from_iter(jobs);
    jobs.sort_by_cached_key(|job| Reverse(seconds(&job.rebuilt)));
    let mut batches: Vec<(Batch<'a>, BTreeSet<Name>)> = Vec::new();
    for job in jobs {
        let shared = batches.iter_mut().find(|(batch, rebuilt)| {
            let are_fixes = job.proposal.is_fix && batch[0].proposal.is_fix;
            are_fixes && seconds(&(&job.rebuilt & rebuilt)) * 100 >= seconds(rebuilt) * SHARED_PERCENT
        });
        match shared {
            Some((batch, rebuilt)) => {
                batch.push(job);
                rebuilt.extend(job.rebuilt.iter().cloned());
            }
            None => batches.push((vec![job], job.rebuilt.clone())),
        }
    }
    batches.sort_by_cached_key(|(batch, rebuilt)| (seconds(rebuilt), batch[0].proposal.is_fix));
    batches.into_iter().map(|(batch, _)| batch).collect()
}

/// What to try after the build or test of `broken` has failed. Each suspect is built alone, after the others.
pub(super) fn split<'a>(batch: Batch<'a>, broken: &Name) -> Vec<Batch<'a>> {
    let was_changed = batch.iter().any(|job| job.changed.contains(broken));
    let is_suspect = |job: &&Job<'_>| if was_changed { &job.changed } else { &job.rebuilt }.contains(broken);
    let (suspects, others): (Batch<'a>, Batch<'a>) = batch.into_iter().partition(is_suspect);
    let alone = |jobs: Batch<'a>| Vec::from_iter(jobs.into_iter().map(|job| vec![job]));
    if suspects.is_empty() || others.is_empty() {
        return alone([suspects, others].concat());
    }
    [vec![others], alone(suspects)].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(letter: char) -> Name {
        format!("core/{letter}").parse().expect("a name")
    }

    /// Each word is an update: a letter for its package, and then those for its users. A new version ends in `!`.
    /// Package x takes an hour.
    fn batches(updates: &str, broken: Option<char>) -> String {
        let names = |word: &str| Vec::from_iter(word.trim_end_matches('!').chars().map(name));
        let proposals = Vec::from_iter(
            updates.split(' ').map(|word| Proposal::new(&names(word)[0], !word.ends_with('!'), Vec::new())),
        );
        let jobs = Vec::from_iter(proposals.iter().zip(updates.split(' ')).map(|(proposal, word)| Job {
            proposal,
            changed: [proposal.package.clone()].into(),
            rebuilt: names(word).into_iter().collect(),
        }));
        let batches = match broken {
            Some(letter) => split(jobs.iter().collect(), &name(letter)),
            None => group(&jobs, &[(name('x'), 3600)].into()),
        };
        let word = |batch: &Batch<'_>| String::from_iter(batch.iter().map(|job| job.proposal.package.base()));
        Vec::from_iter(batches.iter().map(word)).join(" ")
    }

    #[test]
    fn a_long_rebuild_happens_once_and_delays_no_quick_fix() {
        assert_eq!(batches("axp bxp cp dp e", None), "e cd ab");
        assert_eq!(batches("ax ax! bx", None), "a ab");
    }

    #[test]
    fn a_broken_fix_does_not_hold_back_the_others() {
        for (broken, expected) in [('b', "ac b"), ('p', "bc a"), ('x', "a b c"), ('z', "a b c")] {
            assert_eq!(batches("abxp bx cx", Some(broken)), expected, "{broken}");
        }
    }
}
