//! One person's tasks as the fewest commands.

use super::{Agenda, Duty, Task};
use crate::impact::{built_here, records};
use cairn_build::record::Origin;
use cairn_build::reproduce;
use cairn_core::hint::{Hint, Scope};
use cairn_core::{Name, Platform, Result, Store};
use cairn_sign::reviews::{self, Shown};
use cairn_trust::{Gate, Subject};
use std::collections::BTreeSet;

/// With more packages than this, a build names none and so takes all.
const MAX_NAMES: usize = 3;

/// A command line for a platform.
pub fn cairn(platform: Platform, arguments: &str) -> String {
    Scope { platform, application: None }.render(&Hint::Command(arguments.to_owned()))
}

impl Agenda {
    /// What the person types now. With their own store, what is already built or read is left out.
    pub fn commands(&self, gate: Option<&Gate>, person: &str, store: Option<&Store>) -> Result<Vec<String>> {
        match (self.first_step(person), gate) {
            (Some(commands), _) => Ok(commands),
            (None, Some(gate)) => self.image_commands(gate, person, store),
            (None, None) => Ok(Vec::new()),
        }
    }

    /// The commands that come alone, because they change what is due. An empty list means that the person must wait.
    fn first_step(&self, person: &str) -> Option<Vec<String>> {
        let of = |duty: Duty| {
            let tasks = self.tasks.iter().filter(|task| task.duty == duty && task.is_open_to(person));
            Vec::from_iter(tasks.filter_map(|task| task.command.clone()).collect::<BTreeSet<_>>())
        };
        if let Some(duty) = [Duty::Resolve, Duty::Recover].into_iter().find(|duty| self.has_any(*duty)) {
            return Some(of(duty));
        }
        if self.has(person, Duty::SignRoot) {
            return Some(vec![format!("cairn policy sign --as {person}")]);
        }
        if let Some(commands) =
            [Duty::RenewKey, Duty::ProposeRoot, Duty::Repair].map(of).into_iter().find(|all| !all.is_empty())
        {
            return Some(commands);
        }
        let setup = vec![format!("cairn policy setup {person}")];
        if self.has(person, Duty::ProposeRoot) {
            return Some(setup);
        }
        // A set or a snapshot would sign the step back along with everything else.
        if self.has_any(Duty::StepBack) {
            return Some(of(Duty::StepBack));
        }
        match of(Duty::Pin) {
            pins if !pins.is_empty() => Some(pins),
            _ if self.has_any(Duty::Join) => Some(setup),
            _ => None,
        }
    }

    fn image_commands(&self, gate: &Gate, person: &str, store: Option<&Store>) -> Result<Vec<String>> {
        // amd64 comes first, because arm64 images can be built from its images.
        let gates = Platform::ALL.map(|platform| gate.on(platform));
        let unrecorded = gates.map(|gate| self.subjects(gate, person, Duty::Record));
        let mut commands: Vec<String> =
            gates.iter().zip(&unrecorded).filter_map(|(gate, all)| record(gate, all)).collect();
        // What is due after that depends on which images change. A package that is new holds nothing up, unless a
        // recorded one is built from it: that has no definition yet, and may turn out to be a step back.
        let is_awaited = |gate: &Gate| gate.recorded().keys().any(|name| gate.subject(name).is_none());
        let comes_first =
            !commands.is_empty() && (gate.recorded().is_empty() || gates.into_iter().any(is_awaited));
        if comes_first || unrecorded.iter().flatten().any(|subject| subject.image.is_some()) {
            return Ok(commands);
        }
        let (shown, signs_snapshot) =
            (store.map(Shown::read).unwrap_or_default(), self.has(person, Duty::Snapshot));
        let (mut reading, mut signing) = (Vec::new(), Vec::new());
        for gate in gates {
            let (platform, subjects) = (gate.platform(), |duty| self.subjects(gate, person, duty));
            commands.extend(builds(
                gate,
                subjects(Duty::Vote),
                subjects(Duty::Rebuild),
                subjects(Duty::Settle),
                store,
            ));
            commands.extend(objections(
                platform,
                person,
                &subjects(Duty::Dispute),
                &subjects(Duty::Settle),
                store,
            ));
            let opinions = [subjects(Duty::Propose), subjects(Duty::Review)].concat();
            let snapshot = if signs_snapshot { vec![platform] } else { Vec::new() };
            if reviews::changes(gate, &opinions, &snapshot)?
                .iter()
                .any(|one| shown.omissions(person, one).is_none())
            {
                reading.push(cairn(platform, &format!("review --as {person} --due")));
            }
            let flags = [(Duty::Propose, " --propose"), (Duty::Review, " --review"), (Duty::Vote, " --vote")];
            let flags = String::from_iter(
                flags.into_iter().filter(|(duty, _)| !subjects(*duty).is_empty()).map(|(_, flag)| flag),
            );
            if !flags.is_empty() {
                signing.push(cairn(platform, &format!("sign --as {person}{flags}")));
            }
        }
        // A snapshot covers every platform, so it is signed last.
        match signing.last_mut() {
            _ if !signs_snapshot => {}
            Some(last) => *last += " --snapshot",
            None => signing.push(format!("cairn sign --as {person} --snapshot")),
        }
        // People paste the whole list and leave, so nothing may be signed after a review has scrolled past.
        commands.extend(if reading.is_empty() { signing } else { reading });
        Ok(commands)
    }

    fn tasks_of(&self, person: &str, duty: Duty) -> impl Iterator<Item = &Task> {
        self.tasks.iter().filter(move |task| task.duty == duty && task.people.iter().any(|one| one == person))
    }

    fn has(&self, person: &str, duty: Duty) -> bool {
        self.tasks_of(person, duty).next().is_some()
    }

    fn subjects<'a>(&self, gate: &'a Gate, person: &str, duty: Duty) -> Vec<&'a Subject> {
        let tasks = self.tasks_of(person, duty).filter(|task| task.platform == Some(gate.platform()));
        let names: BTreeSet<&Name> = tasks.filter_map(|task| task.package.as_ref()).collect();
        names.into_iter().filter_map(|name| gate.subject(name)).collect()
    }
}

fn record(gate: &Gate, subjects: &[&Subject]) -> Option<String> {
    if subjects.is_empty() {
        return None;
    }
    let names = if leaves_out_packages(gate, subjects) { words(subjects) } else { String::new() };
    Some(cairn(gate.platform(), &format!("build --update{names}")))
}

/// The command that builds these packages, if there are any.
pub fn build_command(gate: &Gate, subjects: &[&Subject]) -> Option<String> {
    if subjects.is_empty() {
        return None;
    }
    let needs_names = subjects.len() <= MAX_NAMES || leaves_out_packages(gate, subjects);
    Some(cairn(
        gate.platform(),
        &format!("build{}", if needs_names { words(subjects) } else { String::new() }),
    ))
}

/// Whether a build without names would also take packages that the team does not build on this platform.
fn leaves_out_packages(gate: &Gate, wanted: &[&Subject]) -> bool {
    gate.subjects()
        .iter()
        .any(|one| one.image.is_none() && !wanted.iter().any(|subject| subject.name == one.name))
}

fn builds<'a>(
    gate: &Gate,
    mut wanted: Vec<&'a Subject>,
    mut again: Vec<&'a Subject>,
    disputed: Vec<&'a Subject>,
    store: Option<&Store>,
) -> Vec<String> {
    if let Some(store) = store {
        wanted.extend(disputed);
        wanted.retain(|subject| built_here(store, subject).is_none());
        // An ordinary build would take the image that came from elsewhere.
        let is_foreign =
            |subject: &mut &Subject| records(store, subject).any(|one| one.origin != Origin::Built);
        again.extend(wanted.extract_if(.., is_foreign));
    }
    let mut commands = Vec::new();
    if !again.is_empty() {
        commands.push(cairn(gate.platform(), &format!("build --no-cache{}", words(&again))));
    }
    commands.extend(build_command(gate, &wanted));
    commands
}

fn objections(
    platform: Platform,
    person: &str,
    differing: &[&Subject],
    disputed: &[&Subject],
    store: Option<&Store>,
) -> Vec<String> {
    let mut commands = Vec::new();
    if !differing.is_empty() {
        commands.push(cairn(platform, &format!("sign --as {person}{}", words(differing))));
    }
    // Nobody is asked to settle on an image that their own machine did not get, or got only once in two builds.
    let agrees = |subject: &&&Subject| {
        store.is_none_or(|store| {
            built_here(store, subject).is_some_and(|record| {
                Some(record.image) == subject.image && matches!(reproduce::differed(store, &record), Ok(None))
            })
        })
    };
    if let Some(Subject { name, image: Some(image), .. }) = disputed.iter().find(agrees) {
        let steps = [format!("reproduce {name}"), format!("sign --as {person} --settle {image} {name}")];
        commands.push(steps.map(|arguments| cairn(platform, &arguments)).join(" && "));
    }
    commands
}

fn words(subjects: &[&Subject]) -> String {
    subjects.iter().flat_map(|subject| [" ", subject.name.as_str()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_changes_the_agenda_comes_first_and_nobody_signs_around_a_step_back() {
        let ada = |duty| Task { people: vec!["ada".to_owned()], ..Task::new(duty, "") };
        let anybody = |duty| Task::new(duty, "");
        let with = |task: Task| Task { command: Some(format!("{:?}", task.duty)), ..task };
        for (tasks, for_ada, for_bob) in [
            (vec![ada(Duty::SignRoot), with(anybody(Duty::Resolve))], Some("Resolve"), Some("Resolve")),
            (vec![with(ada(Duty::RenewKey)), ada(Duty::SignRoot)], Some("cairn policy sign --as ada"), None),
            (vec![ada(Duty::ProposeRoot), with(ada(Duty::RenewKey))], Some("RenewKey"), None),
            (vec![ada(Duty::ProposeRoot)], Some("cairn policy setup ada"), None),
            (vec![anybody(Duty::Join)], Some("cairn policy setup ada"), Some("cairn policy setup bob")),
            (vec![anybody(Duty::Join), with(anybody(Duty::Pin))], Some("Pin"), Some("Pin")),
            (vec![ada(Duty::Snapshot), anybody(Duty::StepBack)], Some(""), Some("")),
            (vec![ada(Duty::Snapshot), anybody(Duty::Pin)], None, None),
        ] {
            let agenda = Agenda { tasks, ..Agenda::default() };
            let first = |person| agenda.first_step(person).map(|commands| commands.concat());
            assert_eq!((first("ada").as_deref(), first("bob").as_deref()), (for_ada, for_bob), "{agenda:?}");
        }
    }
}
