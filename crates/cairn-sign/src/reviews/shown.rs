//! What `cairn review` has shown on this machine. The file is in the store, so no commit can add to it.
//!
//! ```text
//! NAME PERSON DEFINITION PLATFORM COMPARISON OMISSIONS
//! ```
//!
//! COMPARISON is a hash of what the definition was compared with. DEFINITION is `-` for a change in a snapshot alone.
//! Lines of earlier releases end after DEFINITION.

use super::Change;
use cairn_core::{Digest, Result, Store, write_whole};
use cairn_trust::Subject;
use std::path::PathBuf;

/// Stands for a reader who gave no name.
const ANYBODY: &str = "*";
const NO_DEFINITION: &str = "-";

#[derive(Default)]
pub struct Shown {
    file: PathBuf,
    lines: Vec<Vec<String>>,
}

impl Shown {
    /// If the file cannot be read, nothing has been shown.
    pub fn read(store: &Store) -> Shown {
        let file = store.home().join("reviewed.txt");
        let text = std::fs::read_to_string(&file).unwrap_or_default();
        Shown { file, lines: text.lines().map(|line| line.split(' ').map(str::to_owned).collect()).collect() }
    }

    /// Whether the person has read this definition, whatever it was compared with.
    pub fn has_definition(&self, person: &str, subject: &Subject) -> bool {
        [person, ANYBODY].iter().any(|person| self.find(&definition_fields(person, subject)).is_some())
    }

    /// If the person has seen exactly this change: how many of its parts were only named.
    pub fn omissions(&self, person: &str, change: &Change<'_>) -> Option<usize> {
        [person, ANYBODY].iter().find_map(|person| self.find(&fields(person, change))?.last()?.parse().ok())
    }

    fn find(&self, start: &[String]) -> Option<&Vec<String>> {
        self.lines.iter().find(|line| line.starts_with(start))
    }

    /// Replaces what the person saw of that package on the same platform.
    pub fn add(&mut self, person: Option<&str>, change: &Change<'_>, omissions: usize) {
        let mut new = fields(person.unwrap_or(ANYBODY), change);
        self.lines.retain(|old| match &old[..] {
            [_, _, definition, platform, ..] if old[..2] == new[..2] => {
                *platform != new[3] || (definition == NO_DEFINITION) != (new[2] == NO_DEFINITION)
            }
            _ => *old != new[..3],
        });
        new.push(omissions.to_string());
        self.lines.push(new);
    }

    /// For a definition that was not compared with a release, so that `cairn sign` still shows the change.
    pub fn add_definition(&mut self, subject: &Subject) {
        if !self.has_definition(ANYBODY, subject) {
            self.lines.push(definition_fields(ANYBODY, subject));
        }
    }

    pub fn save(&self) -> Result<()> {
        write_whole(
            &self.file,
            self.lines.iter().map(|line| line.join(" ") + "\n").collect::<String>().as_bytes(),
        )
    }
}

fn definition_fields(person: &str, subject: &Subject) -> Vec<String> {
    vec![subject.name.to_string(), person.to_owned(), subject.definition.to_string()]
}

fn fields(person: &str, change: &Change<'_>) -> Vec<String> {
    let (mut fields, comparison) = match change {
        Change::Definition(subject, comparison) => {
            let bases: String = comparison.bases.iter().map(|base| base.definition.hex()).collect();
            (definition_fields(person, subject), format!("{bases} {}", comparison.has_read_base))
        }
        Change::Listing { name, what, .. } => {
            ([name.as_str(), person, NO_DEFINITION].map(str::to_owned).into(), what.clone())
        }
    };
    fields.extend([change.platform().to_string(), Digest::of(comparison.as_bytes()).hex()]);
    fields
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reviews::{Comparison, Release};
    use cairn_core::platform::Platform;

    #[test]
    fn a_review_counts_only_for_its_reader_and_base_and_survives_one_for_another_platform() {
        let [amd64, arm64] = Platform::ALL.map(|platform| Subject {
            name: "core/lib".parse().expect("a name"),
            version: String::new(),
            definition: Digest::of(platform.as_str().as_bytes()),
            image: None,
            needs: Default::default(),
            platform,
            text: "".into(),
        });
        let change = |subject, base: &str| {
            let hash = Digest::of(base.as_bytes());
            let bases = vec![Release { snapshot: 1, definition: hash, image: hash, text: None }];
            Change::Definition(subject, Comparison { bases, ..Comparison::default() })
        };
        let mut shown = Shown::default();
        shown.add(Some("bob"), &change(&amd64, "old"), 0);
        shown.add(Some("bob"), &change(&arm64, "old"), 2);
        for (person, subject, base, omissions) in [
            ("bob", &amd64, "old", Some(0)),
            ("bob", &arm64, "old", Some(2)),
            ("bob", &amd64, "a fix that was released since", None),
            ("eve", &amd64, "old", None),
        ] {
            assert_eq!(shown.omissions(person, &change(subject, base)), omissions);
        }
    }
}
