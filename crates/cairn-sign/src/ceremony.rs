//! The first ceremony: what its first participant answered, and the policy that follows from that.

use cairn_core::json::{self, Value};
use cairn_core::{Failure, Result, doing, write_whole};
use cairn_trust::expiry::NOTICE;
use cairn_trust::state_files::read_if_present;
use cairn_trust::{Algorithms, People, Policy};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use toml_edit::{DocumentMut, value};

/// Committed with `trust/`. Verifiers ignore names that begin with a dot.
const FILE: &str = "trust/.ceremony.json";

const EXAMPLE: &str = include_str!("../../../docs/policy.toml");

pub const DEFAULT_PEOPLE: u32 = 3;
pub const DEFAULT_REPOSITORY: &str = "localhost/cairn";

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Answers {
    /// The size of the team.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub people: Option<u32>,
    /// The name that images are published under.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repository: Option<String>,
}

impl Answers {
    pub fn read(root: &Path) -> Result<Answers> {
        let Some(bytes) = read_if_present(&root.join(FILE))? else { return Ok(Answers::default()) };
        json::from_slice(&bytes)
            .map_err(|error| doing(format!("read {FILE}"))(error).hint("delete it, and answer again"))
    }

    pub fn write(&self, root: &Path) -> Result<()> {
        write_whole(&root.join(FILE), (Value::of(self).indented() + "\n").as_bytes())
    }

    /// Once the first root is proposed, it and the policy hold the answers.
    pub fn forget(root: &Path) {
        // Left behind, the file does no harm.
        let _ = fs::remove_file(root.join(FILE));
    }
}

/// What `policy setup` does with a root that lists `trust/` as it is.
#[derive(Debug, PartialEq, Eq)]
pub enum RootAction {
    Sign,
    Renew,
    Keep,
}

impl RootAction {
    pub fn choose(version: i64, is_pending: bool, seconds_left: i64) -> RootAction {
        match version {
            // Replacing it would throw away the signatures that it has.
            _ if is_pending => RootAction::Sign,
            _ if seconds_left <= NOTICE => RootAction::Renew,
            // Every founder signs the first root, even after it has enough signatures.
            1 => RootAction::Sign,
            _ => RootAction::Keep,
        }
    }
}

/// The keys that a first policy allows.
pub fn algorithms() -> Algorithms {
    Algorithms::of(EXAMPLE).expect("the example is a policy")
}

/// Writes the example policy, with one rule that a small team can meet.
pub fn write_policy(root: &Path, repository: &str, people: &People) -> Result<()> {
    let organisations: BTreeSet<&str> = people.iter().map(|person| person.organisation.as_str()).collect();
    let text = first_policy(repository, organisations.len());
    Policy::parse(&text, people)
        .map_err(|e| Failure::usage("this would not be a valid policy").because(&e))?;
    write_whole(&root.join("trust/policy.toml"), text.as_bytes())
}

fn first_policy(repository: &str, organisations: usize) -> String {
    let mut policy: DocumentMut = EXAMPLE.parse().expect("the example is a policy");
    let heading = "# Who must sign an image. docs/reference/trust.md says what each line means.\n";
    policy.key_mut("version").expect("the example begins with it").leaf_decor_mut().set_prefix(heading);
    policy["repository"] = value(repository);
    let groups = policy["groups"].as_table_mut().expect("the example has groups");
    groups.retain(|name, _| name == "default");
    groups["default"]["organisations"] = value(organisations.clamp(1, 2) as i64);
    policy.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_team_can_meet_its_first_policy() {
        for (have, need) in [(1, 1), (2, 2), (5, 2)] {
            let text = first_policy("a.example", have);
            assert!(text.contains("line means.\nversion = 1\nrepository = \"a.example\"\n"), "{text}");
            let rule = "[groups.default]\nmaintainers = 1\nreviewers = 1\nreproducers = 2";
            assert!(text.ends_with(&format!("{rule}\norganisations = {need}\n")), "{text}");
        }
    }

    #[test]
    fn repeating_setup_renews_a_root_only_when_that_is_due() {
        for (version, is_pending, left, action) in [
            (2, true, 1, RootAction::Sign),
            (1, false, NOTICE, RootAction::Renew),
            (1, false, NOTICE + 1, RootAction::Sign),
            (2, false, NOTICE + 1, RootAction::Keep),
        ] {
            assert_eq!(RootAction::choose(version, is_pending, left), action);
        }
    }
}
