//! What a statement must keep to, beyond its members and their types. Names, sets and maps check themselves.

use super::{Entry, Host, MAX_SETTLED, Root, Snapshot, Statement};
use crate::prelude::*;

impl Statement {
    pub fn check(&self) -> Result<(), Fault> {
        time(self.time().unwrap_or_default())?;
        match self {
            Statement::Reproduction(vote) => {
                host(&vote.host).and(entry(&vote.entry)).and(texts([&vote.reference, &vote.creator]))
            }
            Statement::Maintainer(_) | Statement::Review(_) | Statement::Reinstatement(_) => Ok(()),
            Statement::Dispute(said) => {
                host(&said.host).and(texts([&said.platform]))?;
                Fault::unless([
                    (said.expected != said.got, "`got` must differ from `expected`"),
                    (said.files.len() <= 1000, "`files` has more than 1,000 paths"),
                ])
            }
            Statement::Settlement(said) => {
                texts([&said.platform])?;
                Fault::unless([(said.settles.len() <= MAX_SETTLED, "`settles` must be at most 256 names")])
            }
            Statement::Withdrawal(said) => {
                said.entries.iter().try_for_each(entry).and(texts([&said.reason]))?;
                sorted("entries", said.entries.iter().map(|entry| entry.image))
            }

            Statement::Snapshot(said) => snapshot(said),
            Statement::Root(said) => root(said),
            Statement::Set(all) => {
                let is_allowed = !all.is_empty() && all.iter().all(|one| one.set_key().is_some());
                Fault::unless([(
                    is_allowed,
                    "a set must be reproductions, proposals and reviews, at least one",
                )])?;
                all.iter().try_for_each(Statement::check)?;
                sorted("statements", all.iter().filter_map(Statement::set_key).map(|(name, _)| name))
            }
        }
    }
}

fn snapshot(said: &Snapshot) -> Result<(), Fault> {
    said.entries.iter().try_for_each(entry)?;
    texts(said.objections.iter().flat_map(|one| [&one.platform, &one.person]))?;
    sorted("entries", said.entries.iter().map(|entry| (&entry.name, &entry.platform)))?;
    Fault::unless([(
        said.number > 0 && said.expires > said.created,
        "`expires` must be after `created`, and `number` at least 1",
    )])
}

fn root(said: &Root) -> Result<(), Fault> {
    texts(said.people.keys().chain(said.files.keys())).and(time(said.expires))?;
    // A key that is listed twice would be two votes.
    let mut seen = BTreeSet::new();
    let has_own_keys =
        said.people.values().all(|keys| !keys.is_empty() && keys.iter().all(|key| seen.insert(key)));
    Fault::unless([
        (has_own_keys, "`keys` must have at least one key, and none that stands elsewhere"),
        (
            (1..=said.people.len()).contains(&said.threshold),
            "`threshold` must be between 1 and the number of people",
        ),
        (said.version > 0, "`version` must be at least 1"),
    ])
}

fn entry(entry: &Entry) -> Result<(), Fault> {
    texts([&entry.version, &entry.platform])
}

fn host(host: &Host) -> Result<(), Fault> {
    texts([&host.engine, &host.cpu, &host.distribution, &host.kernel])
}

fn time(seconds: i64) -> Result<(), Fault> {
    Fault::unless([(seconds >= 0, "a time must be a whole number, not negative")])
}

/// These texts are printed in verdicts, where an escape sequence could overwrite a refusal.
fn texts<'a>(all: impl IntoIterator<Item = &'a String>) -> Result<(), Fault> {
    Fault::unless([(
        !all.into_iter().any(|text| text.contains(char::is_control)),
        "a text has a control character",
    )])
}

fn sorted<T: Ord>(member: &str, all: impl IntoIterator<Item = T>) -> Result<(), Fault> {
    let is_sorted = all.into_iter().is_sorted_by(|a, b| a < b);
    Fault::unless([(is_sorted, &format!("`{member}` must be sorted, no two alike"))])
}
