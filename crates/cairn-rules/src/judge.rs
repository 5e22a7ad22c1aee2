//! One image on its own: its signatures, the newest snapshot, and the bad news about it. [`crate::verdicts`] adds
//! the images below it.
//!
//! Bad news only accumulates. A dispute or a withdrawal follows the image's digest, and ends only when a quorum
//! names it.

mod ties;

use crate::freshness::{self, Candidate, Stale};
use crate::history::{History, listed};
use crate::ledger::Ledger;
use crate::prelude::*;
use crate::quorum::{self, Question, Reason, Rules};
use crate::roots::{self, SeenSnapshot, Unaccepted};
use crate::statement::{Entry, Objection, Snapshot};
use crate::verdict::{Status, Verdict};
use crate::withdrawals::{self, Standing};

/// What a ledger says at one time, to a client with one memory.
#[derive(Debug)]
pub struct Judge {
    pub ledger: Arc<Ledger>,
    /// Seconds since 1970.
    pub now: i64,
    /// The last snapshot that this client accepted before.
    pub seen: Option<SeenSnapshot>,
    /// The snapshot in force, and what to remember of it; or why there is none.
    pub fresh: Result<(Snapshot, SeenSnapshot), Stale>,
    /// The pending snapshots and the last complete one, newest first.
    pub recent: Vec<Candidate>,
    /// The objections that recent snapshots name, which stand even if their files are gone, and all withdrawals.
    pub named: Vec<Objection>,
    /// The withdrawals that stand as statements of their own.
    pub withdrawals: Vec<Standing>,
    /// Every withdrawn image, in whichever form that was signed, and what users are told.
    pub withdrawn: BTreeMap<Digest, String>,
    /// The last release that this client has seen or the root records, if no snapshot is in force.
    remembered: Option<Snapshot>,
    history: Result<History, Stale>,
    ties: ties::Ties,
}

impl Judge {
    pub fn new(ledger: Arc<Ledger>, seen: Option<SeenSnapshot>, now: i64) -> Judge {
        let (fresh, recent) = match freshness::recent(&ledger, now) {
            Ok(recent) => (freshness::in_force(&ledger, &recent, seen, now), recent),
            Err(unreadable) => (Err(unreadable), Vec::new()),
        };
        // Its hash authenticates it, whoever signed it.
        let last_known = seen.into_iter().chain(ledger.past.last_release()).max_by_key(|one| one.number);
        let remembered = last_known.filter(|_| fresh.is_err()).and_then(|known| {
            let mut all = freshness::candidates(&ledger, known.number, None).ok()?.into_iter();
            Some(all.find(|one| one.seen == known)?.snapshot)
        });
        // A release that has lost all its signers is not among the recent ones, but its objections stand.
        let is_superseded =
            |old: &Snapshot| recent.iter().any(|one| one.is_complete && one.seen.number > old.number);
        // Pending snapshots count too: stopping an image must not wait for a quorum.
        let snapshots =
            recent.iter().map(|one| &one.snapshot).chain(remembered.iter().filter(|old| !is_superseded(old)));
        let named: BTreeSet<&Objection> = snapshots.flat_map(|one| &one.objections).collect();
        let mut named: Vec<Objection> = named.into_iter().filter(|one| !one.is_removal()).cloned().collect();
        let withdrawals = withdrawals::standing(&ledger.withdrawals, ledger.rules());
        withdrawals.iter().for_each(|one| withdrawals::add(&mut named, one.named.clone()));
        let mut withdrawn = BTreeMap::new();
        for one in &named {
            if let Objection::Withdrawal { image, reason, .. } = one {
                withdrawn.entry(*image).or_insert(format!("withdrawn: {reason}"));
            }
        }
        let history = History::of(&ledger);
        let ties = ties::find(&ledger, &named, history.iter().flat_map(History::snapshots));
        Judge { ledger, now, seen, fresh, recent, named, withdrawals, withdrawn, remembered, history, ties }
    }

    /// The reason that a maintainer gave for withdrawing this very image.
    pub fn withdrawal(&self, image: Digest) -> Option<&str> {
        self.named.iter().find_map(|named| named.reason_to_withdraw(image))
    }

    /// The last release: the newest snapshot that is complete, or is known to have been. It may have expired.
    pub fn last_complete(&self) -> Option<&Snapshot> {
        let complete = self.recent.iter().find(|one| one.is_complete).map(|one| &one.snapshot);
        self.snapshot()
            .ok()
            .or_else(|| complete.into_iter().chain(&self.remembered).max_by_key(|one| one.number))
    }

    /// The snapshot in force, or why there is none.
    pub fn snapshot(&self) -> Result<&Snapshot, &Stale> {
        self.fresh.as_ref().map(|(snapshot, _)| snapshot)
    }

    pub fn history(&self) -> Result<&History, &Stale> {
        self.history.as_ref()
    }

    /// The complete snapshots, oldest first. There are none if one cannot be read.
    pub fn releases(&self) -> impl DoubleEndedIterator<Item = &Snapshot> {
        self.history.iter().flat_map(History::snapshots)
    }

    /// Rules 1 to 7, for an image that the snapshot in force must list.
    pub fn judge(&self, question: &Question) -> Verdict {
        let mut verdict = self.count(question, self.ledger.rules());
        // Votes stay valid for a long time, so without this any older image that was once voted for would pass.
        if let Ok(snapshot) = self.snapshot()
            && listed(snapshot, &question.name, &question.platform) != Some(&entry(question))
        {
            verdict
                .lower(Status::Unvouched, format!("snapshot {} does not list this image", snapshot.number));
        }
        verdict
    }

    /// The same for an older version. Nobody renews its votes, so their age does not count.
    pub(crate) fn judge_older(&self, question: &Question) -> Verdict {
        let mut policy = self.ledger.policy.clone();
        policy.maximum_age.signature_days = u32::MAX;
        self.count(question, Rules { policy: &policy, ..self.ledger.rules() })
    }

    fn count(&self, question: &Question, rules: Rules<'_>) -> Verdict {
        let mut verdict = self.count_signatures(question, rules).unwrap_or_else(Verdict::refused);
        match self.disputed_elsewhere(question) {
            Ok(disputed) => disputed.iter().for_each(|(other, why)| {
                verdict.lower(Status::Disputed, format!("under another definition of {}, {why}", other.name))
            }),
            Err(unreadable) => verdict.lower(Status::Refused, unreadable),
        }
        if let Some(why) = self.withdrawn.get(&question.image) {
            verdict.lower(Status::Withdrawn, why);
        }
        self.check_freshness(&mut verdict);
        verdict.about = Some(question.clone());
        verdict
    }

    fn count_signatures(&self, question: &Question, rules: Rules<'_>) -> Result<Verdict, Fault> {
        let found = self.ledger.about(&question.name, question.definition)?;
        let (reasons, tally) =
            quorum::shortfall(&self.with_objections(question.clone()), &found.signed, rules);
        let mut verdict = Verdict::trusted();
        for reason in reasons {
            let is_dispute = matches!(reason, Reason::Disagreement(_));
            verdict.lower(if is_dispute { Status::Disputed } else { Status::Unvouched }, reason);
        }
        verdict
            .ignored
            .extend(tally.ignored.iter().chain(&found.bad).map(|(file, why)| format!("{file}: {why}")));
        verdict.ignored.extend(self.ledger.bad_sets.iter().take(3).cloned());
        (verdict.vote_keys, verdict.votes) = tally.for_podman(found, rules.people);
        verdict.tally = tally;
        Ok(verdict)
    }

    /// Adds what recent snapshots say about its definition.
    fn with_objections(&self, question: Question) -> Question {
        let named = self.named.iter().filter(|one| one.definition() == question.definition);
        Question { named: named.cloned().collect(), ..question }
    }

    fn check_freshness(&self, verdict: &mut Verdict) {
        match &self.fresh {
            Ok(_) => {}
            // Only these two mean that signatures are still missing. `--unvouched` accepts that, and must accept no
            // other.
            Err(missing @ (Stale::None | Stale::Unaccepted { source: Unaccepted::TooFew { .. }, .. })) => {
                verdict.lower(Status::Unvouched, missing);
                if let Err(why) = self.check_last_complete() {
                    verdict.lower(Status::Refused, why);
                }
            }
            Err(stale) => verdict.lower(Status::Refused, stale),
        }
    }

    /// A missing or half-signed snapshot must not hide an expired one, or a rollback.
    fn check_last_complete(&self) -> Result<(), String> {
        match (self.history().map_err(Stale::to_string)?.newest(), self.seen) {
            (None, None) => Ok(()),
            (None, Some(seen)) => Err(format!("snapshot {} was seen here before, and is gone", seen.number)),
            (Some((snapshot, this)), seen) => {
                // Its signers have been counted already.
                let rule = (0, self.ledger.policy.maximum_age.snapshot_days);
                roots::accept_snapshot(snapshot, this.digest, seen, 0, rule, self.now)
                    .map_err(|why| format!("snapshot {}: {why}", this.number))
            }
        }
    }
}

/// What a snapshot must list for this question.
pub fn entry(question: &Question) -> Entry {
    let Question { name, version, definition, image, platform, .. } = question.clone();
    Entry { name: name.to_string(), version, definition, platform, image }
}
