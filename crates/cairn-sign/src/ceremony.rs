//! The first ceremony: what its first participant answered, and the policy that follows from that.

use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::json::Value;
use cairn_trust::people::People;
use cairn_trust::policy::{Algorithms, Policy};
use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

/// Committed with `trust/`. Verifiers ignore names that begin with a dot.
const FILE: &str = "trust/.ceremony.json";

const EXAMPLE: &str = include_str!("../../../docs/policy.toml");

pub const DEFAULT_PEOPLE: u32 = 3;
pub const DEFAULT_REPOSITORY: &str = "localhost/cairn";

#[derive(Debug, Default)]
pub struct Answers {
    /// The size of the team.
    pub people: Option<u32>,
    /// The name that images are published under.
    pub repository: Option<String>,
}

impl Answers {
    pub fn read(root: &Path) -> Result<Answers> {
        let bytes = match fs::read(root.join(FILE)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Answers::default()),
            bytes => bytes.map_err(doing(format!("read {FILE}")))?,
        };
        let kept = Value::parse(&bytes)
            .map_err(|error| doing(format!("read {FILE}"))(error).hint("delete it, and answer again"))?;
        Ok(Answers {
            people: kept.get("people").and_then(Value::as_number).and_then(|number| number.try_into().ok()),
            repository: kept.get("repository").and_then(Value::as_str).map(str::to_owned),
        })
    }

    pub fn write(&self, root: &Path) -> Result<()> {
        let people = self.people.map(|people| ("people", Value::Number(people.into())));
        let repository = self.repository.as_deref().map(|repository| ("repository", repository.into()));
        write_whole(
            &root.join(FILE),
            (Value::object(people.into_iter().chain(repository)).indented() + "\n").as_bytes(),
        )
    }

    /// Once the first root is proposed, it and the policy hold the answers.
    pub fn forget(root: &Path) {
        // Left behind, the file does no harm.
        let _ = fs::remove_file(root.join(FILE));
    }
}

/// The keys that a first policy allows.
pub fn algorithms() -> Algorithms {
    Algorithms::of(EXAMPLE).expect("the example is a policy")
}

/// Writes the example policy, with one rule that a small team can meet.
pub fn write_policy(root: &Path, repository: &str, people: &People) -> Result<()> {
    let organisations: BTreeSet<&str> = people.iter().map(|person| person.organisation.as_str()).collect();
    let head = EXAMPLE
        .lines()
        .skip_while(|line| line.starts_with('#'))
        .take_while(|line| *line != "[groups.default]");
    let named = format!("repository = \"{repository}\"");
    let head: Vec<&str> =
        head.map(|line| if line.starts_with("repository = ") { &named } else { line }).collect();
    let text = format!(
        "# Who must vouch for an image. docs/trust.md says what each line means.\n{}\n[groups.default]\n\
         maintainers = 1\nreviewers = 1\nreproducers = 2\norganisations = {}\n",
        head.join("\n"),
        organisations.len().clamp(1, 2)
    );
    Policy::parse(&text, people)
        .map_err(|e| Failure::usage("this would not be a valid policy").because(&e))?;
    write_whole(&root.join("trust/policy.toml"), text.as_bytes())
}
