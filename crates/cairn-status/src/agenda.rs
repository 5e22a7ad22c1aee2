//! What is due, from whom, and the commands that do it. This only advises: the gate decides what is trusted.

mod commands;
mod packages;
mod recorded;

pub use commands::{build_command, cairn};

use cairn_core::{Name, Platform, Result, Store, doing};
use cairn_sign::ceremony::{Answers, DEFAULT_PEOPLE};
use cairn_sign::policy::Proposal;
use cairn_sign::snapshot::Content;
use cairn_trust::expiry::{self, Deadline, Expiring};
use cairn_trust::{Evidence, Gate, People, Role, Stale, Subject, TrustFiles};
use std::collections::BTreeSet;
use std::path::Path;

/// In the order in which they are done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Duty {
    Resolve,
    Recover,
    Publish,
    Join,
    ProposeRoot,
    SignRoot,
    RenewKey,
    StepBack,
    Repair,
    Pin,
    Record,
    Replace,
    Rebuild,
    Dispute,
    Settle,
    Propose,
    Review,
    Vote,
    Snapshot,
}

impl Duty {
    /// Whether it takes no role, so that its tasks name no people.
    pub fn is_for_anybody(self) -> bool {
        use Duty::{Join, Pin, Publish, Recover, Repair, Resolve, StepBack};
        matches!(self, Resolve | Recover | Publish | Join | StepBack | Repair | Pin)
    }
}

/// One thing that is due.
#[derive(Debug, Clone)]
pub struct Task {
    pub duty: Duty,
    pub text: String,
    pub package: Option<Name>,
    pub platform: Option<Platform>,
    /// Who can do it now. If nobody, it waits for another task or for more people.
    pub people: Vec<String>,
    /// The command, if it is the same for everybody.
    pub command: Option<String>,
}

impl Task {
    pub fn new(duty: Duty, text: impl Into<String>) -> Task {
        Task { duty, text: text.into(), package: None, platform: None, people: Vec::new(), command: None }
    }

    pub fn about(subject: &Subject, duty: Duty, text: String) -> Task {
        Task {
            package: Some(subject.name.clone()),
            platform: Some(subject.platform),
            ..Task::new(duty, text)
        }
    }

    fn is_open_to(&self, person: &str) -> bool {
        self.duty.is_for_anybody() || self.people.iter().any(|one| one == person)
    }
}

#[derive(Debug, Default)]
pub struct Agenda {
    pub tasks: Vec<Task>,
    pub deadlines: Vec<Deadline>,
}

impl Agenda {
    /// Before the first root document is proposed.
    pub fn of_ceremony(root: &Path) -> Result<Agenda> {
        let people = TrustFiles::read(&Evidence::tree(root))
            .and_then(|files| files.people())
            .map_err(doing("read trust/"))?;
        let joined: Vec<String> = people.with(Role::Root).map(|person| person.id.clone()).collect();
        let size = Answers::read(root)?.people.unwrap_or(DEFAULT_PEOPLE) as usize;
        let mut agenda = Agenda::default();
        match joined.len() {
            0 => agenda.add(Duty::Join, "the first ceremony", Vec::new()),
            some if some < size => agenda.add(
                Duty::Join,
                format!("the first ceremony: {some} of {size} people have joined ({})", joined.join(", ")),
                Vec::new(),
            ),
            _ => agenda.add(Duty::ProposeRoot, "the first root", joined),
        };
        Ok(agenda)
    }

    /// What the root document needs.
    pub fn of_root(proposal: &Proposal) -> Agenda {
        let (mut agenda, now) = (Agenda::default(), proposal.now);
        let roots = active(&proposal.people, Role::Root, now);
        let is_due = |at: i64| at - now <= expiry::NOTICE;
        let unusable = proposal.check_names().err().map(|why| why.what);
        match proposal.current() {
            Some(root) if proposal.is_pending() => {
                if let command @ Some(_) = proposal.command_to_record(root) {
                    let text =
                        format!("root {} again, with what was decided since its proposal", root.version);
                    agenda.add(Duty::ProposeRoot, text, roots).command = command;
                    return agenda;
                }
                let mut awaited = proposal.awaited(root);
                // Somebody who leaves is asked only if the others are too few.
                if awaited.iter().any(|person| roots.contains(person)) {
                    awaited.retain(|person| roots.contains(person));
                }
                let (again, first): (Vec<_>, Vec<_>) =
                    awaited.into_iter().partition(|id| proposal.has_signed(root, id));
                let mut text = format!("signatures for root {}", root.version);
                if first.is_empty() && !again.is_empty() {
                    let owners = again.join(", ");
                    text += &format!(
                        " by the other key of {owners} (if it is lost, see \"Lost keys\" in docs/guides/team.md)"
                    );
                }
                agenda.add(Duty::SignRoot, text, first);
                return agenda;
            }
            Some(root) if !is_due(root.expires) => {}
            _ if unusable.is_some() => {
                let text = format!("a correction before the next root ({})", unusable.unwrap_or_default());
                agenda.add(Duty::Replace, text, roots);
                return agenda;
            }
            _ if proposal.to_sign().is_err() => {
                // Proposing signs nothing. `policy sign` comes next, and shows the change.
                agenda.add(Duty::ProposeRoot, "a root for the changed trust/", roots).command =
                    Some("cairn policy propose".to_owned());
                return agenda;
            }
            _ => {
                agenda.add(Duty::ProposeRoot, "renewal of the root", roots.clone());
            }
        }
        for person in proposal.people.iter().filter(|person| person.last_day().is_some_and(is_due)) {
            // A machine does not read status.
            let (text, people) = match person.is_machine() {
                true => (format!("renewal of the key of the machine {}", person.id), roots.clone()),
                false => ("renewal of their key".to_owned(), vec![person.id.clone()]),
            };
            agenda.add(Duty::RenewKey, text, people).command = Some(format!("cairn key renew {}", person.id));
        }
        agenda
    }

    /// Everything on every platform, in a tree whose root is in force. `me` is the person whose `store` this is.
    pub fn of_tree(proposal: &Proposal, gate: &Gate, store: &Store, me: Option<&str>) -> Result<Agenda> {
        let mut agenda = Agenda { deadlines: expiry::all(gate), ..Agenda::of_root(proposal) };
        let mut finishers = gate.judge()?.trust.people.iter().map(|person| person.id.clone()).collect();
        for platform in Platform::ALL {
            let side = gate.on(platform);
            agenda.tasks.extend(packages::tasks(
                side,
                platform == gate.platform(),
                store,
                me,
                &mut finishers,
            )?);
            if let Some(name) = side.unreadable() {
                let text =
                    format!("a repair of {name} ({} says what is wrong)", cairn(platform, "build --dry-run"));
                agenda.add(Duty::Repair, text, Vec::new());
            }
        }
        if let Err(Stale::Unreadable(why)) = gate.judge()?.snapshot() {
            agenda.add(Duty::Repair, format!("a repair of snapshots/: {why}"), Vec::new());
        }
        if !agenda.has_any(Duty::StepBack) && !agenda.has_any(Duty::Repair) {
            agenda.snapshot(gate, &finishers)?;
        }
        Ok(agenda)
    }

    /// The last signature replaces the images that clients get. So it is asked only of `finishers`, after whose
    /// other tasks all new images are trusted.
    fn snapshot(&mut self, gate: &Gate, finishers: &BTreeSet<String>) -> Result<()> {
        let judge = gate.judge()?;
        let existing = Content::of(gate, &judge.named)?.signed_as(judge);
        let has_never_had_packages =
            gate.platforms().all(|gate| gate.subjects().is_empty()) && judge.recent.is_empty();
        if has_never_had_packages || existing.is_some_and(|one| one.is_complete) {
            return Ok(());
        }
        let signers = existing.map(|one| one.signers.clone()).unwrap_or_default();
        let need = judge.trust.policy.snapshot.threshold;
        let is_ending =
            |one: &Deadline| matches!(one.what, Expiring::Snapshot(_)) && one.days_left < expiry::LAST_DAYS;
        let is_last_signature = signers.len() + 1 >= need;
        let is_urgent = judge.snapshot().is_err() || self.deadlines.iter().any(is_ending);
        let anybody = is_urgent || !is_last_signature;
        let mut people = active(&judge.trust.people, Role::Maintainer, judge.now);
        people.retain(|person| !signers.contains(person) && (anybody || finishers.contains(person)));
        let text = match existing {
            Some(one) => {
                format!("signatures for snapshot {} (it has {} of {need})", one.seen.number, signers.len())
            }
            None => "a new snapshot".to_owned(),
        };
        self.add(Duty::Snapshot, text, people);
        Ok(())
    }

    pub fn has_any(&self, duty: Duty) -> bool {
        self.tasks.iter().any(|task| task.duty == duty)
    }

    fn add(&mut self, duty: Duty, text: impl Into<String>, people: Vec<String>) -> &mut Task {
        self.tasks.push(Task { people, ..Task::new(duty, text) });
        self.tasks.last_mut().expect("it was just added")
    }
}

fn active(people: &People, role: Role, now: i64) -> Vec<String> {
    people.active(role, now).map(|person| person.id.clone()).collect()
}
