//! One image on its own: its signatures, the newest snapshot, and the bad news about it. [`crate::verdicts`] adds
//! the images below it.
//!
//! Bad news only accumulates. A dispute or a withdrawal follows the image's digest, and ends only when a quorum
//! names it.

mod ties;

use crate::prelude::*;
use crate::withdrawals::{self, Standing};
use crate::{
    Candidate, Entry, Ground, Ledger, Objection, Rules, SeenSnapshot, Snapshot, Stale, Status, Tally,
    Unaccepted, Verdict, freshness, quorum,
};

/// What a ledger says at one time, to a client with one memory.
#[derive(Debug)]
pub struct Judge {
    pub ledger: Arc<Ledger>,
    /// Seconds since 1970.
    pub now: i64,
    /// The last snapshot that this client accepted before.
    pub seen: Option<SeenSnapshot>,
    /// The snapshot in force, or why there is none.
    pub fresh: Result<Candidate, Stale>,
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
    /// Every release, oldest first.
    pub history: Result<Vec<Candidate>, Stale>,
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
        let mut named: Vec<Objection> =
            named.into_iter().filter(|one| one.ground() != Ground::Removal).cloned().collect();
        let withdrawals = withdrawals::standing(&ledger);
        withdrawals.iter().for_each(|one| withdrawals::add(&mut named, one.named.clone()));
        let mut withdrawn = BTreeMap::new();
        for one in &named {
            if let Ground::Withdrawal(reason) = one.ground() {
                withdrawn.entry(one.statement).or_insert(format!("withdrawn: {reason}"));
            }
        }
        let history = freshness::releases(&ledger);
        let ties = ties::find(&ledger, &named, history.as_deref().unwrap_or_default());
        Judge { ledger, now, seen, fresh, recent, named, withdrawals, withdrawn, remembered, history, ties }
    }

    /// Whether a maintainer has withdrawn this very image, by a statement or a snapshot's objection.
    pub fn names_withdrawn(&self, image: Digest) -> bool {
        self.named.iter().any(|one| one.withdrawn_image() == Some(image))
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
        self.fresh.as_ref().map(|one| &one.snapshot)
    }

    /// What the last release lists for a package.
    pub fn released(&self, name: &Name, platform: Platform) -> Option<&Entry> {
        self.last_complete()?.listed(name, platform.as_str())
    }

    /// The complete snapshots, oldest first. There are none if one cannot be read.
    pub fn releases(&self) -> impl DoubleEndedIterator<Item = &Snapshot> {
        self.history.iter().flatten().map(|one| &one.snapshot)
    }

    pub fn rules(&self) -> Rules<'_> {
        Rules { named: &self.named, ..self.ledger.rules(self.now) }
    }

    /// Rules 1 to 5.
    pub fn tally(&self, question: &Entry) -> Result<Tally, Fault> {
        Ok(quorum::count(
            question,
            &self.ledger.about(&question.name, question.definition)?.signed,
            self.rules(),
        ))
    }

    /// Rules 1 to 6.
    pub fn passes(&self, question: &Entry) -> bool {
        let group = self.ledger.policy.of(&question.name);
        self.tally(question).is_ok_and(|tally| tally.dispute.is_none() && tally.too_few(group).is_empty())
    }

    /// Rules 1 to 7, for an image that the snapshot in force must list.
    pub fn judge(&self, question: &Entry) -> Verdict {
        let mut verdict = self.count(question, self.rules());
        // Votes stay valid for a long time, so without this any older image that was once voted for would pass.
        if let Ok(snapshot) = self.snapshot()
            && !snapshot.lists(question)
        {
            verdict
                .lower(Status::Unvouched, format!("snapshot {} does not list this image", snapshot.number));
        }
        verdict
    }

    /// The same for an older version. Nobody renews its votes, so their age does not count.
    pub(crate) fn judge_older(&self, question: &Entry) -> Verdict {
        self.count(question, Rules { oldest_vote: i64::MIN, ..self.rules() })
    }

    fn count(&self, question: &Entry, rules: Rules<'_>) -> Verdict {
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

    fn count_signatures(&self, question: &Entry, rules: Rules<'_>) -> Result<Verdict, Fault> {
        let found = self.ledger.about(&question.name, question.definition)?;
        let (tally, mut verdict) = (quorum::count(question, &found.signed, rules), Verdict::trusted());
        if let Some(why) = &tally.dispute {
            verdict.lower(Status::Disputed, why);
        }
        for missing in tally.too_few(rules.policy.of(&question.name)) {
            verdict.lower(Status::Unvouched, missing);
        }
        verdict
            .ignored
            .extend(tally.ignored.iter().chain(&found.bad).map(|(file, why)| format!("{file}: {why}")));
        verdict.ignored.extend(self.ledger.bad_sets.iter().take(3).cloned());
        (verdict.vote_keys, verdict.votes) = tally.for_podman(found, rules.people);
        verdict.tally = tally;
        Ok(verdict)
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
        match (self.history.as_ref().map_err(Stale::to_string)?.last(), self.seen) {
            (None, None) => Ok(()),
            (None, Some(seen)) => Err(format!("snapshot {} was seen here before, and is gone", seen.number)),
            (Some(last), seen) => last
                .check(&self.ledger.policy, seen, self.now)
                .map_err(|why| format!("snapshot {}: {why}", last.seen.number)),
        }
    }
}
