//! What a person has yet to read, what they read last, and what `cairn review` has shown them.

use cairn_core::atomic::write_whole;
use cairn_core::failure::Result;
use cairn_core::store::Store;
use cairn_trust::gate::Gate;
use cairn_trust::inputs;
use cairn_trust::statement::Statement;
use cairn_trust::subject::Subject;
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Stands for the person if what was shown did not depend on anybody's earlier review.
const ANYBODY: &str = "*";

/// The recorded definitions that the person has neither proposed nor reviewed, in build order.
pub fn unsigned_by<'a>(gate: &'a Gate, person: Option<&str>) -> Vec<&'a Subject> {
    let is_open = |subject: &&Subject| {
        let tally = &gate.verdict(&subject.name).tally;
        person.is_none_or(|person| !tally.maintainers.contains(person) && !tally.reviewers.contains(person))
    };
    gate.subjects().iter().filter(|subject| subject.image.is_some()).filter(is_open).collect()
}

/// Whether the policy needs another review of it.
pub fn is_due(gate: &Gate, subject: &Subject) -> bool {
    let have = gate.verdict(&subject.name).tally.reviewers.len();
    gate.judge()
        .map_or(true, |judge| have < judge.trust.policy.group(subject.name.group()).reviewers as usize)
}

/// The text of the last other definition of the package that the person reviewed or proposed.
pub fn last_read(gate: &Gate, person: &str, subject: &Subject) -> Option<String> {
    let trust = &gate.judge().ok()?.trust;
    let mut read = Vec::new();
    for definition in
        trust.signed_definitions(&subject.name).ok()?.into_iter().filter(|other| *other != subject.definition)
    {
        for signed in &trust.signatures(&subject.name, &definition).ok()?.signed {
            let (owner, key) = trust.people.owner(&signed.fingerprint)?;
            if let Statement::Review(said) | Statement::Maintainer(said) = &signed.statement
                && (said.definition, said.name.as_str()) == (definition, subject.name.as_str())
                && owner.id == person
                && key.covers(&signed.digest)
            {
                read.push((said.timestamp, definition));
            }
        }
    }
    read.sort_unstable();
    read.iter().rev().find_map(|(_, definition)| inputs::text(&trust.evidence, definition))
}

/// `reviewed.txt` in the store: lines of `NAME PERSON DEFINITION`. It is outside the tree, so no commit can add to it.
pub struct Shown {
    file: PathBuf,
    lines: BTreeSet<String>,
}

impl Shown {
    /// If the file cannot be read, nothing has been shown.
    pub fn read(store: &Store) -> Shown {
        let file = store.home().join("reviewed.txt");
        let lines = std::fs::read_to_string(&file).unwrap_or_default().lines().map(str::to_owned).collect();
        Shown { file, lines }
    }

    pub fn covers(&self, person: &str, subject: &Subject) -> bool {
        [person, ANYBODY]
            .iter()
            .any(|person| self.lines.contains(&format!("{} {person} {}", subject.name, subject.definition)))
    }

    pub fn add(&mut self, person: Option<&str>, subject: &Subject) {
        let start = format!("{} {} ", subject.name, person.unwrap_or(ANYBODY));
        self.lines.retain(|line| !line.starts_with(&start));
        self.lines.insert(format!("{start}{}", subject.definition));
    }

    pub fn save(&self) -> Result<()> {
        write_whole(
            &self.file,
            self.lines.iter().flat_map(|line| [line, "\n"]).collect::<String>().as_bytes(),
        )
    }
}
