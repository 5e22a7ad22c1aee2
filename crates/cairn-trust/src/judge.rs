//! One image on its own: its signatures ([`crate::quorum`]) and the newest snapshot
//! ([`crate::freshness`]). [`crate::gate`] adds the images below it.
//!
//! Bad news only accumulates. A dispute or a withdrawal follows the image's digest, and ends only when a quorum
//! names it.
//!
//! | module | question |
//! |---|---|
//! | [`crate::withdrawals`] | which withdrawals stand? |
//! | `bad_news` | which signature files must not get lost? |
//! | `disputes` | under which other definitions was this image disputed? |
//! | `memory` | what has this client seen that the evidence no longer has? |

mod bad_news;
mod disputes;
mod memory;

pub(crate) use memory::Memory;

use crate::directory::{DirectoryError, Evidence, FoundSignatures, KnownRoot, Trust, WITHDRAWALS};
use crate::freshness::{self, Candidate, Stale};
use crate::history::{self, History};
use crate::people::KeyKind;
use crate::policy::Policy;
use crate::quorum::{self, Question, Reason, Rules, Signed, Tally, Vote};
use crate::roots::{self, SeenSnapshot, Unaccepted};
use crate::statement::{Entry, Objection, Snapshot, Statement};
use crate::verdict::{Status, Verdict};
use crate::withdrawals::{self, Standing};
use bad_news::BadNews;
use cairn_core::digest::Digest;
use disputes::Links;
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// The trusted files and the newest snapshot, read once.
#[derive(Debug)]
pub struct Judge {
    /// Who is believed.
    pub trust: Trust,
    /// The snapshot in force, and what to remember of it; or why there is none.
    pub fresh: Result<(Snapshot, SeenSnapshot), Stale>,
    /// The pending snapshots and the last complete one, newest first.
    pub recent: Vec<Candidate>,
    /// Seconds since 1970.
    pub now: i64,
    seen: Option<SeenSnapshot>,
    /// The last release that this client has seen or the root records, if no snapshot is in force.
    remembered: Option<Snapshot>,
    /// The objections that recent snapshots name, which stand even if their files are gone, and all withdrawals.
    pub named: Vec<Objection>,
    /// The withdrawals that stand as statements of their own.
    pub withdrawals: Vec<Standing>,
    pub(crate) memory: Option<Memory>,
    links: OnceCell<Links>,
    bad_news: OnceCell<Result<BadNews, String>>,
    history: OnceCell<Result<History, Stale>>,
}

impl Judge {
    /// Reads `trust/` and the newest snapshot. `root` and `seen` are what this client has
    /// accepted before.
    pub fn open(
        evidence: &Evidence,
        root: Option<KnownRoot>,
        seen: Option<SeenSnapshot>,
        now: i64,
    ) -> Result<Judge, DirectoryError> {
        let trust = Trust::load(evidence, root, now)?;
        let (fresh, recent) = match freshness::recent(&trust, now) {
            Ok(recent) => (freshness::in_force(&trust, &recent, seen, now), recent),
            Err(unreadable) => (Err(unreadable), Vec::new()),
        };
        let last_known = seen.into_iter().chain(trust.past.last_release()).max_by_key(|one| one.number);
        let remembered =
            last_known.filter(|_| fresh.is_err()).and_then(|one| freshness::remembered(&trust, one));
        // A release that has lost all its signers is not among the recent ones, but its objections stand.
        let is_superseded =
            |old: &Snapshot| recent.iter().any(|one| one.is_complete && one.seen.number > old.number);
        // Pending snapshots count too: stopping an image must not wait for a quorum.
        let snapshots =
            recent.iter().map(|one| &one.snapshot).chain(remembered.iter().filter(|old| !is_superseded(old)));
        let named: BTreeSet<&Objection> = snapshots.flat_map(|one| &one.objections).collect();
        let mut named: Vec<Objection> = named.into_iter().filter(|one| !one.is_removal()).cloned().collect();
        let withdrawals = withdrawals::standing(&trust.open_all(WITHDRAWALS)?.signed, trust.rules());
        withdrawals.iter().for_each(|one| withdrawals::add(&mut named, one.named.clone()));
        Ok(Judge {
            remembered,
            trust,
            fresh,
            recent,
            now,
            seen,
            named,
            withdrawals,
            memory: None,
            links: OnceCell::new(),
            bad_news: OnceCell::new(),
            history: OnceCell::new(),
        })
    }

    /// A judge that also sees what has been signed since this one was opened.
    pub fn reopen(&self) -> Result<Judge, DirectoryError> {
        let judge = Judge::open(&self.trust.evidence, Some(self.trust.known), self.seen, self.now)?;
        Ok(Judge { memory: self.memory.clone(), ..judge })
    }

    /// The reason for the withdrawal of this image itself, if one stands.
    pub fn withdrawal(&self, image: Digest) -> Option<&str> {
        self.named.iter().find_map(|named| named.reason_to_withdraw(image))
    }

    pub(crate) fn bad_news(&self) -> Result<&BadNews, DirectoryError> {
        let find = || BadNews::find(&self.trust.evidence, self).map_err(|error| error.to_string());
        self.bad_news.get_or_init(find).as_ref().map_err(|why| DirectoryError::Repeated(why.clone()))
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
        self.history.get_or_init(|| History::read(&self.trust)).as_ref()
    }

    /// Answers the question for an image that the newest snapshot must list.
    pub fn judge(&self, question: &Question) -> Verdict {
        let mut verdict = self.count(question, &self.trust.policy);
        self.check_freshness(&mut verdict);
        // Votes stay valid for a long time, so without this any older image that was once voted for would pass.
        if let Ok(snapshot) = self.snapshot()
            && history::listed(snapshot, &question.name, &question.platform) != Some(&entry(question))
        {
            verdict
                .lower(Status::Unvouched, format!("snapshot {} does not list this image", snapshot.number));
        }
        verdict
    }

    /// The same for an older version. Nobody renews its votes, so their age does not count.
    pub(crate) fn judge_older(&self, question: &Question) -> Verdict {
        let mut policy = self.trust.policy.clone();
        policy.maximum_age.signature_days = u32::MAX;
        let mut verdict = self.count(question, &policy);
        self.check_freshness(&mut verdict);
        verdict
    }

    fn count(&self, question: &Question, policy: &Policy) -> Verdict {
        let question = Question { named: self.named.clone(), ..question.clone() };
        let found = match self.trust.signatures(&question.name, &question.definition) {
            Ok(found) => found,
            Err(error) => return Verdict::new(Status::Refused, [error.to_string()]),
        };
        let rules = Rules { policy, ..self.trust.rules() };
        let (status, reasons, tally) = decide(&question, &found.signed, rules);
        let mut verdict = Verdict::new(status, reasons.iter().map(Reason::to_string));
        verdict.ignored.extend(tally.ignored.iter().map(|(file, why)| format!("{file}: {why}")));
        verdict.ignored.extend(found.bad.iter().map(|(file, why)| format!("{file}: {why}")));
        verdict.tally = tally;
        verdict.ignored.extend(self.trust.bad_sets().iter().take(3).cloned());
        (verdict.vote_keys, verdict.votes) = openpgp_votes(&question, &found, rules).into_iter().unzip();
        self.check_other_definitions(&question, &mut verdict);
        self.check_withdrawals(&question, &mut verdict);
        verdict
    }

    fn check_other_definitions(&self, question: &Question, verdict: &mut Verdict) {
        match self.disputed_elsewhere(question) {
            Ok(disputed) => {
                for (other, why) in disputed {
                    verdict.lower(
                        Status::Disputed,
                        format!("under another definition of {}, {why}", other.name),
                    );
                }
            }
            Err(unreadable) => verdict.lower(Status::Refused, unreadable),
        }
    }

    /// One maintainer's signature is enough to withdraw an image.
    fn check_withdrawals(&self, question: &Question, verdict: &mut Verdict) {
        if let Some(reason) = self.withdrawal(question.image) {
            return verdict.lower(Status::Withdrawn, format!("withdrawn: {reason}"));
        }
        let Some(complete) = self.last_complete() else { return };
        let mut pending =
            self.recent.iter().map(|one| &one.snapshot).filter(|one| one.number > complete.number);
        let drops = |next: &&Snapshot| {
            history::drops(&self.trust.evidence, complete, next, &question.name, &question.platform)
        };
        if let Some(next) = pending.find(drops) {
            verdict.lower(Status::Withdrawn, format!("withdrawn in snapshot {}", next.number));
        }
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
                let rule = (0, self.trust.policy.maximum_age.snapshot_days);
                roots::accept_snapshot(snapshot, this.digest, seen, 0, rule, self.now)
                    .map_err(|why| format!("snapshot {}: {why}", this.number))
            }
        }
    }
}

/// What a snapshot must list for this question.
pub fn entry(question: &Question) -> Entry {
    Entry {
        name: question.name.to_string(),
        version: question.version.clone(),
        definition: question.definition,
        platform: question.platform.clone(),
        image: question.image,
    }
}

fn decide(question: &Question, signed: &[Signed], rules: Rules<'_>) -> (Status, Vec<Reason>, Tally) {
    match quorum::decide(question, signed, rules) {
        Ok(verified) => (Status::Trusted, Vec::new(), verified.tally().clone()),
        Err(refusal) => {
            let disputed = refusal.reasons.iter().any(|reason| matches!(reason, Reason::Disagreement(_)));
            (if disputed { Status::Disputed } else { Status::Unvouched }, refusal.reasons, *refusal.tally)
        }
    }
}

/// The keys and files of the votes that count if only single OpenPGP signatures do.
fn openpgp_votes(question: &Question, found: &FoundSignatures, rules: Rules<'_>) -> Vec<(String, Vec<u8>)> {
    let is_readable = |signed: &&Signed| {
        found.files.contains_key(&signed.source)
            && rules.people.owner(&signed.fingerprint).is_some_and(|(_, key)| key.kind == KeyKind::Openpgp)
    };
    let signed: Vec<Signed> = found.signed.iter().filter(is_readable).cloned().collect();
    let (_, _, tally) = decide(question, &signed, rules);
    let file = |vote: Vote| {
        let said = Statement::Reproduction(vote.said);
        let one = signed.iter().find(|one| one.fingerprint == vote.fingerprint && one.statement == said)?;
        Some((vote.fingerprint, found.files.get(&one.source)?.clone()))
    };
    tally.votes.into_iter().filter_map(file).collect()
}
