//! What expires when, and when it is time to renew it.

use crate::{Gate, Policy, Snapshot, Trust};
use cairn_core::Name;
use cairn_core::date::{self, DAY};
use cairn_core::text::count;
use std::collections::BTreeSet;
use std::fmt;

/// How long before its end a root or a key is due for renewal, in seconds.
pub const NOTICE: i64 = 60 * DAY;

/// With so few days left, a renewal no longer waits for the signatures of an update.
pub const LAST_DAYS: i64 = 2;

/// The same for what lasts `days`: the last third of that time, at most [`NOTICE`].
pub fn notice(days: u32) -> i64 {
    (i64::from(days) * DAY / 3).min(NOTICE)
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Expiring {
    Snapshot(i64),
    Root(i64),
    /// The longest-lasting key of this person.
    Key(String),
    /// The votes for the package that loses its quorum first.
    Votes(Name),
}

#[derive(Debug, Clone)]
pub struct Deadline {
    pub what: Expiring,
    /// Seconds since 1970.
    pub at: i64,
    pub days_left: i64,
    /// Whether it is time to renew.
    pub is_due: bool,
}

impl Deadline {
    fn new(what: Expiring, at: i64, notice: i64, now: i64) -> Deadline {
        Deadline { what, at, days_left: (at - now).div_euclid(DAY), is_due: at - now <= notice }
    }
}

impl fmt::Display for Deadline {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.what {
            Expiring::Snapshot(number) => write!(f, "snapshot {number}"),
            Expiring::Root(version) => write!(f, "root {version}"),
            Expiring::Key(person) => write!(f, "the key of {person}"),
            Expiring::Votes(name) => write!(f, "a vote that {name} needs"),
        }?;
        match usize::try_from(self.days_left) {
            Ok(0) => write!(f, " expires on {}, in less than a day", date::show(self.at)),
            Ok(days) => write!(f, " expires on {}, in {}", date::show(self.at), count(days, "day")),
            Err(_) => write!(f, " expired on {}", date::show(self.at)),
        }
    }
}

/// When a snapshot ends, by its own word or by the policy's.
pub fn of_snapshot(snapshot: &Snapshot, policy: &Policy, now: i64) -> Deadline {
    let days = policy.maximum_age.snapshot_days;
    let at = snapshot.expires.min(snapshot.created.saturating_add(i64::from(days) * DAY));
    Deadline::new(Expiring::Snapshot(snapshot.number), at, notice(days), now)
}

/// The root and each person's keys.
pub fn of_trust(trust: &Trust, now: i64) -> Vec<Deadline> {
    let mut all = vec![Deadline::new(Expiring::Root(trust.root.version), trust.root.expires, NOTICE, now)];
    for person in trust.people.iter() {
        all.extend(
            person.last_day().map(|at| Deadline::new(Expiring::Key(person.id.clone()), at, NOTICE, now)),
        );
    }
    all
}

/// Every deadline, soonest first.
pub fn all(gate: &Gate) -> Vec<Deadline> {
    below(gate, gate.recorded().keys())
}

/// The same, but of votes only those that these packages and their inputs need.
pub fn below<'a>(gate: &'a Gate, names: impl IntoIterator<Item = &'a Name>) -> Vec<Deadline> {
    let Ok(judge) = gate.judge() else { return Vec::new() };
    let (policy, now) = (&judge.trust.policy, judge.now);
    let mut all = of_trust(&judge.trust, now);
    all.extend(judge.last_complete().map(|snapshot| of_snapshot(snapshot, policy, now)));
    let (mut needed, mut next) = (BTreeSet::new(), Vec::from_iter(names));
    while let Some(name) = next.pop() {
        if needed.insert(name) {
            next.extend(gate.subject(name).into_iter().flat_map(|subject| subject.needs.keys()));
        }
    }
    let oldest_needed = needed.into_iter().filter_map(|name| {
        let verdict = gate.verdict(name);
        let mut times: Vec<i64> = verdict.tally.votes.iter().map(|vote| vote.said.timestamp).collect();
        times.sort_unstable();
        let spare = times.len().checked_sub(policy.of(name).reproducers)?;
        Some((*times.get(spare)?, name.clone()))
    });
    if let Some((signed, name)) = oldest_needed.min() {
        let days = policy.maximum_age.signature_days;
        all.push(Deadline::new(Expiring::Votes(name), signed + i64::from(days) * DAY, notice(days), now));
    }
    all.sort_by_key(|deadline| deadline.at);
    all
}
