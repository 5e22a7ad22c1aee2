//! `published.json`: what a directory remembers of earlier runs.

use crate::directory::{Directory, Error};
use crate::repository::Repository;
use cairn_core::failure::{Failure, Kind, doing};
use cairn_trust::gate::Gate;
use serde_json::{Value, json};

pub const FILE: &str = "published.json";

pub struct State {
    pub repository: Option<Repository>,
    /// The newest snapshot that it was published with; 0 if none.
    pub snapshot: i64,
}

impl State {
    pub fn read(directory: &Directory) -> State {
        State::parse(&std::fs::read(directory.path(FILE)).unwrap_or_default())
    }

    pub fn parse(bytes: &[u8]) -> State {
        let kept: Value = serde_json::from_slice(bytes).unwrap_or_default();
        let repository = kept["repository"].as_str().and_then(|text| Repository::parse(text).ok());
        State { repository, snapshot: kept["snapshot"].as_i64().unwrap_or(0) }
    }

    /// Moves on to the tree's snapshot. An older clone is refused: it would move tags back.
    pub fn advance(&mut self, gate: &Gate) -> Result<(), Failure> {
        let judge = gate.judge().ok();
        let numbers = judge.map(|judge| judge.trust.evidence.numbered("snapshots")).transpose();
        let newest = numbers.map_err(doing("read snapshots/"))?.and_then(|mut all| all.pop()).unwrap_or(0);
        let in_force = judge.and_then(|judge| Some(judge.snapshot().ok()?.number));
        if in_force.unwrap_or(newest) < self.snapshot {
            let what =
                format!("this directory was published with snapshot {}, which the tree lacks", self.snapshot);
            return Err(Failure::new(Kind::Untrusted, what)
                .hint("git pull")
                .hint(format!("only if the team has never signed that snapshot: remove {FILE} there")));
        }
        self.snapshot = in_force.unwrap_or(self.snapshot);
        Ok(())
    }

    /// `HOST/PATH`, or nothing if nobody has said it.
    pub fn place(&self) -> String {
        self.repository.as_ref().map(|repository| repository.place.clone()).unwrap_or_default()
    }

    /// The repository's path below `v2/`.
    pub fn prefix(&self) -> String {
        self.repository.as_ref().map(Repository::prefix).unwrap_or_default()
    }

    pub fn write(&self, directory: &Directory) -> Result<(), Error> {
        let repository = self.repository.as_ref().map(Repository::text).unwrap_or_default();
        directory.put(FILE, json!({"repository": repository, "snapshot": self.snapshot}).to_string())
    }
}
