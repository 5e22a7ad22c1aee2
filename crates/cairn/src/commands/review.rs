//! `cairn review`: all that somebody reads before signing a proposal, a review or a snapshot.

use crate::args;
use crate::output::{Output, count};
use cairn_core::failure::{Failure, Result};
use cairn_core::graph::definition_list;
use cairn_core::json::Value;
use cairn_core::tree::{Name, Package};
use cairn_review::history::History;
use cairn_review::{Review, definition, files, records, sources};
use cairn_sign::reviews::{self, Change, Shown};
use cairn_sign::signer::current_person;
use cairn_trust::gate::Gate;
use cairn_trust::people::Role;
use cairn_trust::subject::{self, Subject};
use cairn_workspace::Workspace;
use cairn_workspace::trust::review::{self, inputs_line};
use serde_json::json;

struct Reading<'a> {
    workspace: &'a Workspace,
    out: Review<'a>,
    person: Option<&'a str>,
    output: Output,
}

pub fn run(workspace: &Workspace, args: &args::Review, output: Output) -> Result<()> {
    // One package can be read even while no root is in force.
    let gate = workspace.gate();
    let person = gate.as_ref().map_or(Ok(None), |gate| current_person(gate, args.person.as_deref()))?;
    // Logins in URLs are not redacted here, because a reviewer must see every byte.
    let write = |text: &str| match output.json {
        true => println!("{}", Value::of(&json!({"event": "review", "text": text})).visible()),
        false => print!("{text}"),
    };
    let fetch = workspace.sources(args.offline)?;
    let reading = Reading {
        workspace,
        out: review::open(workspace, &fetch, &write)?,
        person: person.as_deref(),
        output,
    };
    match &args.name {
        Some(name) => {
            let signed = gate.as_ref().ok().filter(|gate| gate.judge().is_ok());
            reading.one(signed, &workspace.lookup()?.find(name)?, args.since.as_deref())
        }
        None => reading.all(&gate?, args.due),
    }
}

impl Reading<'_> {
    fn all(&self, gate: &Gate, only_due: bool) -> Result<()> {
        let mut subjects = reviews::unsigned_by(gate, self.person);
        if only_due || self.person.is_none() {
            subjects.retain(|one| reviews::lacks_proposal(gate, one) || reviews::lacks_review(gate, one));
        }
        let signs_snapshots = gate.judge().is_ok_and(|judge| {
            judge.trust.people.with(Role::Maintainer).any(|one| self.person.is_none_or(|me| me == one.id))
        });
        let snapshot = if signs_snapshots { vec![gate.platform()] } else { Vec::new() };
        let changes = reviews::changes(gate, &subjects, &snapshot)?;
        if changes.is_empty() {
            self.output.note("There is nothing new to review.");
            return Ok(());
        }
        let mut shown = Shown::read(self.out.store);
        let mut unread = Failure::failed("these were not shown, and will not be signed")
            .hint("if you have read one in another way, sign it by name: cairn sign --review NAME");
        for change in &changes {
            match review::show(self.workspace, &self.out, change) {
                Ok(omissions) => shown.add(self.person, change, omissions),
                Err(why) => unread = unread.cause(format!("{}: {}", change.title(), why.line())),
            }
        }
        let read = count(changes.len() - unread.causes.len(), "package");
        let is_proposed = |one: &&Subject| gate.judge().is_err() || !reviews::lacks_proposal(gate, one);
        match subjects.iter().any(is_proposed) {
            true => self.conclude(&read, "sign", " --review"),
            false => self.conclude(&read, "status", ""),
        }
        shown.save()?;
        if unread.causes.is_empty() { Ok(()) } else { Err(unread) }
    }

    /// `gate` is `None` unless a root is in force.
    fn one(&self, gate: Option<&Gate>, name: &Name, since: Option<&str>) -> Result<()> {
        let (tree, mut shown) = (self.workspace.tree()?, Shown::read(self.out.store));
        let package = &tree.packages[name];
        let subjects = subject::all(tree, self.workspace.digests()?)?;
        let Some(subject) = subjects.iter().find(|subject| subject.name == *name) else {
            self.by_history(package, None, since)?;
            self.output.note("something that it needs has no recorded digest yet: it cannot be signed");
            return Ok(());
        };
        match (gate, since) {
            (Some(gate), None) => {
                let change = Change::of(gate, subject);
                definition(&self.out, package)?;
                shown.add(self.person, &change, review::show(self.workspace, &self.out, &change)?);
            }
            (None, None) => {
                self.by_history(package, Some(subject), None)?;
                shown.add_definition(subject);
            }
            (_, Some(_)) => self.by_history(package, Some(subject), since)?,
        }
        self.conclude(&subject.definition.to_string(), "sign", &format!(" --review {name}"));
        shown.save()
    }

    fn conclude(&self, read: &str, command: &str, arguments: &str) {
        self.out.heading(&format!("End of the review: {read}"));
        if let omissions @ 1.. = self.out.omissions.get() {
            let parts = count(omissions, "part");
            self.out.line(&format!("Your signature also covers {parts} marked \"not shown\" above."));
        }
        let (platform, person) = (self.workspace.scope().platform_option(), self.person.unwrap_or("PERSON"));
        self.out.line(&format!("cairn {platform}{command} --as {person}{arguments}"));
    }

    /// Compares with a commit. Any committer can write history, so `cairn sign` does not count this as seen.
    fn by_history(&self, package: &Package, subject: Option<&Subject>, since: Option<&str>) -> Result<()> {
        let (out, history) = (&self.out, History::new(self.out.root, package));
        let (base, inputs) = match since {
            Some(revision) => (Some(history.commit(revision)?), None),
            None => (history.recorded_before(), subject.and_then(|one| history.changed_inputs(&one.needs))),
        };
        inputs.iter().for_each(|inputs| out.line(&inputs_line(package.name.as_str(), inputs)));
        definition(out, package)?;
        let Some(base) = base else {
            out.heading(match inputs {
                Some(_) => "its files, which have not changed",
                None => "no earlier version with a recorded digest: everything is new",
            });
            // Its inputs may have no images yet, and the Containerfile above names them.
            let mut alone = package.clone();
            alone.needs.images.clear();
            return files::show(out, package, "", &definition_list(&alone, &Default::default()));
        };
        out.heading(&format!("changes of the definition since {base}"));
        out.text(history.changes(&base)?);
        let old = history.sources(&base).into_iter().map(|(hash, source)| (hash, Some(source))).collect();
        sources::show(out, Some(&old), &package.needs.sources)?;
        records::show(out, package, &Vec::from_iter(old.into_keys()))
    }
}
