//! Nobody signs unseen: what a signer must be shown before a proposal, a review or a snapshot.
//!
//! That is the difference from the last release that this machine verified. Only signed snapshots and hashes choose
//! it. `cairn review` shows a [`Change`], `cairn status` asks for that, and `cairn sign` shows whatever is left.

mod releases;
mod shown;

pub use releases::{Comparison, Release};
pub use shown::Shown;

use crate::snapshot::Content;
use cairn_core::{Name, Platform, Result};
use cairn_trust::{Entry, Gate, Judge, Subject};

/// One thing that a signature would stand behind.
pub enum Change<'a> {
    Definition(&'a Subject, Comparison),
    /// A snapshot lists a package differently, although there is no new definition to read.
    Listing {
        name: Name,
        platform: Platform,
        what: String,
    },
}

impl<'a> Change<'a> {
    /// What a proposal or review of the subject stands behind.
    pub fn of(gate: &Gate, subject: &'a Subject) -> Change<'a> {
        Change::Definition(
            subject,
            gate.judge().map(|judge| Comparison::of(judge, subject)).unwrap_or_default(),
        )
    }

    pub fn name(&self) -> &Name {
        match self {
            Change::Definition(subject, _) => &subject.name,
            Change::Listing { name, .. } => name,
        }
    }

    pub fn platform(&self) -> Platform {
        match self {
            Change::Definition(subject, _) => subject.platform,
            Change::Listing { platform, .. } => *platform,
        }
    }

    /// The package, and its platform unless that is amd64.
    pub fn title(&self) -> String {
        match self.platform().unless_default() {
            Some(platform) => format!("{} for {platform}", self.name()),
            None => self.name().to_string(),
        }
    }
}

/// A change that its signer has yet to agree to.
pub struct Unseen<'a> {
    pub change: Change<'a>,
    /// If `cairn review` has shown it: how many of its parts it only named.
    pub omitted_parts: Option<usize>,
}

impl<'a> Unseen<'a> {
    /// `None` if `cairn review` has shown all of it to this person. A step back is always shown again.
    pub(crate) fn of(change: Change<'a>, shown: &Shown, person: &str) -> Option<Unseen<'a>> {
        let is_step_back = matches!(change, Change::Definition(_, Comparison { step_back: Some(_), .. }));
        match shown.omissions(person, &change).filter(|_| !is_step_back) {
            Some(0) => None,
            omitted_parts => Some(Unseen { change, omitted_parts }),
        }
    }
}

/// The changes behind proposals or reviews of `subjects`, and behind a snapshot of the platforms in `snapshot`.
pub fn changes<'a>(
    gate: &'a Gate,
    subjects: &[&'a Subject],
    snapshot: &[Platform],
) -> Result<Vec<Change<'a>>> {
    let mut changes: Vec<Change<'a>> = subjects.iter().map(|subject| Change::of(gate, subject)).collect();
    if snapshot.is_empty() {
        return Ok(changes);
    }
    let judge = gate.judge()?;
    let next = Content::of(gate, &judge.named)?.entries;
    for gate in gate.platforms().filter(|gate| snapshot.contains(&gate.platform())) {
        let is_included = |change: &Change<'_>| match change {
            Change::Definition(new, _) => subjects.iter().any(|subject| subject.definition == new.definition),
            Change::Listing { .. } => false,
        };
        changes.extend(of_snapshot(gate, judge, &next).into_iter().filter(|change| !is_included(change)));
    }
    Ok(changes)
}

/// How one platform differs from the last snapshot. `next` are the entries that would be signed now. A new definition
/// counts even if they lack it, because a vote in the same command can bring it in.
fn of_snapshot<'a>(gate: &'a Gate, judge: &Judge, next: &[Entry]) -> Vec<Change<'a>> {
    let (platform, last) = (gate.platform(), judge.last_complete());
    let listing = |name: &Name, what: String| Change::Listing { name: name.clone(), platform, what };
    let mut changes = Vec::new();
    for subject in gate.subjects() {
        let Some(entry) = subject.recorded().filter(|entry| last.is_none_or(|last| !last.lists(entry)))
        else {
            continue;
        };
        let comparison = Comparison::of(judge, subject);
        if !comparison.is_released {
            changes.push(Change::Definition(subject, comparison));
        } else if next.contains(&entry) {
            let what = format!(
                "its definition is unchanged, and it is now listed as {} {}",
                entry.image, entry.version
            );
            changes.push(listing(&entry.name, what));
        }
    }
    for entry in last.iter().flat_map(|last| last.on(platform)) {
        if gate.subject(&entry.name).and_then(|subject| subject.image).is_none() {
            changes.push(listing(&entry.name, "REMOVED, so it will have no current image".to_owned()));
        }
    }
    changes
}

/// The recorded definitions that the person has neither proposed nor reviewed, in build order.
pub fn unsigned_by<'a>(gate: &'a Gate, person: Option<&str>) -> Vec<&'a Subject> {
    let is_open = |subject: &&Subject| {
        person.is_none_or(|person| !gate.verdict(&subject.name).tally.has_opinion(person))
    };
    gate.subjects().iter().filter(|subject| subject.image.is_some()).filter(is_open).collect()
}

/// What `cairn sign --propose --review` is about when no package is named.
#[derive(Default)]
pub struct Opinions<'a> {
    /// All that lack a proposal.
    pub proposals: Vec<&'a Subject>,
    /// The others that `cairn review` has shown.
    pub reviews: Vec<&'a Subject>,
    /// The others that it has not shown.
    pub unread: Vec<&'a Subject>,
}

impl<'a> Opinions<'a> {
    pub fn choose(gate: &'a Gate, person: &str, shown: &Shown, propose: bool, review: bool) -> Opinions<'a> {
        let mut chosen = Opinions::default();
        if !propose && !review {
            return chosen;
        }
        for subject in unsigned_by(gate, Some(person)) {
            if propose && lacks_proposal(gate, subject) {
                chosen.proposals.push(subject);
            } else if review && shown.has_definition(person, subject) {
                chosen.reviews.push(subject);
            } else if review {
                chosen.unread.push(subject);
            }
        }
        chosen
    }
}

/// Whether the policy needs another proposal of it.
pub fn lacks_proposal(gate: &Gate, subject: &Subject) -> bool {
    let have = gate.verdict(&subject.name).tally.maintainers.len();
    gate.judge().map_or(true, |judge| have < judge.trust.policy.of(&subject.name).maintainers)
}

/// Whether the policy needs another review of it.
pub fn lacks_review(gate: &Gate, subject: &Subject) -> bool {
    let have = gate.verdict(&subject.name).tally.reviewers.len();
    gate.judge().map_or(true, |judge| have < judge.trust.policy.of(&subject.name).reviewers)
}
