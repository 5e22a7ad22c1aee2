//! One person's tasks as the fewest commands.

use super::{Agenda, Duty};
use crate::impact::built_here;
use crate::reviews::{self, Shown};
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::store::Store;
use cairn_core::tree::Name;
use cairn_trust::gate::Gate;
use cairn_trust::subject::Subject;
use std::collections::BTreeSet;

/// With more packages than this, a build names none and so takes all.
const MAX_NAMES: usize = 3;

impl Agenda {
    /// The command for the root document, if the person has one. It comes alone, because it changes `trust/`.
    pub fn root_command(&self, person: &str) -> Option<String> {
        if self.has(person, Duty::SignRoot) {
            Some(format!("cairn policy sign --as {person}"))
        } else if self.has(person, Duty::RenewKey) {
            Some(format!("cairn key renew {person}"))
        } else if self.has(person, Duty::ProposeRoot) || self.tasks.iter().any(|task| task.duty == Duty::Join)
        {
            Some(format!("cairn policy setup {person}"))
        } else {
            None
        }
    }

    /// The commands for images. With the person's own store, what is already built or read is left out.
    pub fn commands(&self, gate: &Gate, person: &str, store: Option<&Store>) -> Vec<String> {
        let subjects = |duty: Duty| -> Vec<&Subject> {
            let mine = self
                .tasks
                .iter()
                .filter(|task| task.duty == duty && task.people.iter().any(|one| one == person));
            let names: BTreeSet<&Name> = mine.filter_map(|task| task.package.as_ref()).collect();
            names.into_iter().filter_map(|name| gate.subject(name)).collect()
        };
        let mut commands = Vec::new();
        let unrecorded = subjects(Duty::Record);
        if !unrecorded.is_empty() {
            commands.push("cairn build --update".to_owned());
            // What is due after that depends on which images change. A package that is new holds nothing up.
            if unrecorded.iter().any(|subject| subject.image.is_some()) || gate.recorded().is_empty() {
                return commands;
            }
        }
        commands.extend(builds(subjects(Duty::Vote), subjects(Duty::Rebuild), store));
        if self.has(person, Duty::Dispute) {
            commands.push(format!("cairn sign --as {person}{}", words(&subjects(Duty::Dispute))));
        }
        if let Some(Subject { name, image: Some(image), .. }) = subjects(Duty::Settle).first() {
            commands
                .push(format!("cairn reproduce {name} && cairn sign --as {person} --settle {image} {name}"));
        }
        let shown = store.map(Shown::read).unwrap_or_default();
        let opinions = [subjects(Duty::Propose), subjects(Duty::Review)].concat();
        let snapshot = if self.has(person, Duty::Snapshot) { vec![gate.platform()] } else { Vec::new() };
        let changes = reviews::changes(gate, &opinions, &snapshot).unwrap_or_default();
        if changes.iter().any(|change| shown.omissions(person, change).is_none()) {
            commands.push(format!("cairn review --as {person} --due"));
        }
        let flags = [Duty::Propose, Duty::Review, Duty::Vote, Duty::Snapshot]
            .into_iter()
            .filter(|duty| self.has(person, *duty));
        let flags: String = flags.flat_map(|duty| [" --", duty.name()]).collect();
        if !flags.is_empty() {
            commands.push(format!("cairn sign --as {person}{flags}"));
        }
        commands
    }

    fn has(&self, person: &str, duty: Duty) -> bool {
        self.tasks.iter().any(|task| task.duty == duty && task.people.iter().any(|one| one == person))
    }
}

fn builds<'a>(
    mut wanted: Vec<&'a Subject>,
    mut again: Vec<&'a Subject>,
    store: Option<&Store>,
) -> Vec<String> {
    if let Some(store) = store {
        wanted.retain(|subject| built_here(store, subject).is_none());
        // An ordinary build would take the image that came from elsewhere.
        let is_foreign = |subject: &mut &Subject| {
            let has = |origin| matches!(BuildRecord::load(store, origin, &subject.definition), Ok(Some(_)));
            [Origin::Pulled, Origin::Unvouched, Origin::Remote].into_iter().any(has)
        };
        again.extend(wanted.extract_if(.., is_foreign));
    }
    let mut commands = Vec::new();
    if !again.is_empty() {
        commands.push(format!("cairn build --no-cache{}", words(&again)));
    }
    if !wanted.is_empty() {
        commands.push(format!("cairn build{}", targets(&wanted)));
    }
    commands
}

fn targets(subjects: &[&Subject]) -> String {
    if subjects.len() > MAX_NAMES { String::new() } else { words(subjects) }
}

fn words(subjects: &[&Subject]) -> String {
    subjects.iter().flat_map(|subject| [" ", subject.name.as_str()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pending_root_is_signed_before_anything_changes_it_again() {
        for (duties, for_ada, for_bob) in [
            (&[Duty::RenewKey, Duty::SignRoot][..], Some("cairn policy sign --as ada"), None),
            (&[Duty::ProposeRoot, Duty::RenewKey], Some("cairn key renew ada"), None),
            (&[Duty::ProposeRoot], Some("cairn policy setup ada"), None),
            (&[Duty::Join], Some("cairn policy setup ada"), Some("cairn policy setup bob")),
            (&[Duty::Vote], None, None),
        ] {
            let mut agenda = Agenda::default();
            duties.iter().for_each(|duty| agenda.add(*duty, "", vec!["ada".to_owned()]));
            assert_eq!(agenda.root_command("ada").as_deref(), for_ada);
            assert_eq!(agenda.root_command("bob").as_deref(), for_bob);
        }
    }
}
