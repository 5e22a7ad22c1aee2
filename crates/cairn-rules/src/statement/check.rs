//! What a statement must keep to, beyond its members and their types.

use super::{Entry, Host, MAX_SETTLED, Root, Snapshot, Statement};
use crate::prelude::*;

impl Statement {
    pub fn check(&self) -> Result<(), Fault> {
        match self {
            Statement::Reproduction(vote) => {
                fields(&vote.name, &vote.host, vote.timestamp)?;
                texts([&vote.reference, &vote.creator, &vote.version, &vote.platform])
            }
            Statement::Maintainer(said) | Statement::Review(said) => {
                package(&said.name).and(time(said.timestamp))
            }
            Statement::Dispute(said) => {
                fields(&said.name, &said.host, said.timestamp).and(texts([&said.platform]))?;
                Fault::unless([
                    (said.expected != said.got, "`got` must differ from `expected`"),
                    (said.files.len() <= 1000, "`files` has more than 1,000 paths"),
                ])
            }
            Statement::Settlement(said) => {
                texts([&said.platform]).and(time(said.timestamp)).and(sorted("settles", &said.settles))?;
                Fault::unless([(said.settles.len() <= MAX_SETTLED, "`settles` must be at most 256 names")])
            }
            Statement::Withdrawal(said) => {
                entries(&said.entries).and(texts([&said.reason])).and(time(said.timestamp))?;
                sorted("entries", said.entries.iter().map(|entry| entry.image))
            }
            Statement::Reinstatement(said) => {
                sorted("ends", &said.ends).and(sorted("images", &said.images)).and(time(said.timestamp))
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
    entries(&said.entries).and(time(said.created))?;
    let objections: Vec<_> = said.objections.iter().map(|one| one.written()).collect();
    texts(objections.iter().flat_map(|one| [&one.platform, &one.person]))
        .and(sorted("objections", &objections))?;
    sorted("entries", said.entries.iter().map(|entry| (&entry.name, &entry.platform)))?;
    Fault::unless([(
        said.number > 0 && said.expires > said.created,
        "`expires` must be after `created`, and `number` at least 1",
    )])
}

fn root(said: &Root) -> Result<(), Fault> {
    let (people, paths) = (said.people.iter().map(|(id, _)| id), said.files.iter().map(|(path, _)| path));
    texts(people.clone().chain(paths.clone())).and(time(said.expires))?;
    sorted("people", people).and(sorted("files", paths))?;
    // A key that is listed twice would be two votes.
    let mut seen = BTreeSet::new();
    let has_own_keys =
        said.people.iter().all(|(_, keys)| !keys.is_empty() && keys.iter().all(|key| seen.insert(key)));
    Fault::unless([
        (has_own_keys, "`keys` must have at least one key, and none that stands elsewhere"),
        (
            (1..=said.people.len() as i64).contains(&said.threshold),
            "`threshold` must be between 1 and the number of people",
        ),
        (said.version > 0, "`version` must be at least 1"),
    ])
}

fn entries(all: &[Entry]) -> Result<(), Fault> {
    all.iter().try_for_each(|entry| package(&entry.name).and(texts([&entry.version, &entry.platform])))
}

fn fields(name: &str, host: &Host, timestamp: i64) -> Result<(), Fault> {
    package(name).and(texts([&host.engine, &host.cpu, &host.distribution, &host.kernel])).and(time(timestamp))
}

fn package(name: &str) -> Result<(), Fault> {
    Fault::unless([(name.parse::<Name>().is_ok(), "a name must be GROUP/NAME")])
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
