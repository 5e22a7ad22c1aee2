//! `cairn review`: all that somebody reads before `cairn sign --review`.

use crate::args::Review;
use crate::output::{Output, count};
use cairn_core::failure::{Failure, Result};
use cairn_core::graph::definition_list;
use cairn_core::json::Value;
use cairn_core::tree::{Name, Package};
use cairn_packaging::review::history::History;
use cairn_packaging::review::{ReviewWriter, definition, files, sources};
use cairn_sign::reviews::{self, Shown};
use cairn_sign::signer::current_person;
use cairn_trust::gate::Gate;
use cairn_trust::inputs;
use cairn_trust::subject::{self, Subject};
use cairn_workspace::Workspace;
use cairn_workspace::sources::StoreSources;
use serde_json::json;

const AS_TEXT: ReviewWriter<'static> = ReviewWriter(&|text| print!("{text}"));

/// Logins in URLs are not redacted here, because a reviewer must see every byte.
const AS_JSON: ReviewWriter<'static> =
    ReviewWriter(&|text| println!("{}", Value::of(&json!({"event": "review", "text": text})).visible()));

struct Reading<'a> {
    workspace: &'a Workspace,
    out: ReviewWriter<'a>,
    gate: &'a Result<Gate>,
    person: Option<String>,
    fetch: StoreSources,
}

pub fn run(workspace: &Workspace, args: &Review, output: Output) -> Result<()> {
    // One package can be read even while no root is in force.
    let gate = workspace.gate();
    let person = gate.as_ref().map_or(Ok(None), |gate| current_person(gate, args.person.as_deref()))?;
    let (fetch, out) = (workspace.sources(args.offline)?, if output.json { AS_JSON } else { AS_TEXT });
    let reading = Reading { workspace, out, gate: &gate, person, fetch };
    match &args.name {
        Some(name) => reading.one(&workspace.lookup()?.find(name)?, args.since.as_deref(), output),
        None => reading.all(args.due, output),
    }
}

impl Reading<'_> {
    fn all(&self, only_due: bool, output: Output) -> Result<()> {
        let (gate, person) = (self.gate.as_ref().map_err(Failure::clone)?, self.person.as_deref());
        gate.judge_all();
        let mut subjects = reviews::unsigned_by(gate, person);
        if only_due || person.is_none() {
            subjects.retain(|subject| reviews::is_due(gate, subject));
        }
        if subjects.is_empty() {
            output.note("There is nothing new to review.");
            return Ok(());
        }
        let (mut shown, mut unread) = (
            Shown::read(self.workspace.store()?),
            Failure::failed("these were not shown, and will not be signed"),
        );
        let mut short = String::new();
        for subject in &subjects {
            let old = self.last_read(subject).unwrap_or_default();
            if let Some(line) = self.only_inputs(subject, &old) {
                short += &line;
            } else if let Err(why) = self.changes(subject, &old) {
                unread = unread.cause(format!("{}: {}", subject.name, why.line()));
                continue;
            }
            shown.add(person, subject);
        }
        if !short.is_empty() {
            self.out.heading("unchanged since your last review, except for their inputs");
            self.out.text(&short);
        }
        self.out.heading(&format!("read? {}", count(subjects.len() - unread.causes.len(), "package")));
        self.out.text(&format!("cairn sign --as {} --review\n", person.unwrap_or("PERSON")));
        shown.save()?;
        if unread.causes.is_empty() { Ok(()) } else { Err(unread) }
    }

    fn one(&self, name: &Name, since: Option<&str>, output: Output) -> Result<()> {
        let (tree, digests, store) =
            (self.workspace.tree()?, self.workspace.digests()?, self.workspace.store()?);
        let subject = subject::all(tree, digests)?.into_iter().find(|subject| subject.name == *name);
        let last_read = match (&subject, since) {
            (Some(subject), None) => self.last_read(subject).map(|old| (subject, old)),
            _ => None,
        };
        match last_read {
            Some((subject, old)) => match self.only_inputs(subject, &old) {
                Some(line) => self.out.text(&line),
                None => {
                    definition(self.out, &tree.packages[name]).and_then(|()| self.changes(subject, &old))?
                }
            },
            None => self.by_history(&tree.packages[name], subject.as_ref(), since)?,
        }
        let Some(subject) = subject else {
            output.note("something that it needs has no recorded digest yet: it cannot be signed");
            return Ok(());
        };
        self.out.heading(&format!("read? {}", subject.definition));
        let person = self.person.as_deref().unwrap_or("PERSON");
        self.out.text(&format!("cairn sign --as {person} --review {name}\n"));
        // An arbitrary revision may hide changes, so such a review is signed only by name.
        if since.is_some() {
            return Ok(());
        }
        let mut shown = Shown::read(store);
        shown.add(self.person.as_deref(), &subject);
        shown.save()
    }

    fn last_read(&self, subject: &Subject) -> Option<String> {
        reviews::last_read(self.gate.as_ref().ok()?, self.person.as_deref()?, subject)
    }

    fn only_inputs(&self, subject: &Subject, old: &str) -> Option<String> {
        let new = definition_list(&self.workspace.tree().ok()?.packages[&subject.name], &subject.needs);
        Some(inputs_line(&subject.name, &inputs::only_changed(old, &new)?))
    }

    /// Compares with `old`, the text of the definition that the person read last.
    fn changes(&self, subject: &Subject, old: &str) -> Result<()> {
        let (root, store, tree) = (self.workspace.root()?, self.workspace.store()?, self.workspace.tree()?);
        let package = &tree.packages[&subject.name];
        self.out.heading(&format!(
            "{}: {}",
            subject.name,
            if old.is_empty() { "your first review" } else { "changes since your last review" }
        ));
        let before = files::show(self.out, store, root, package, old)?;
        sources::show(self.out, store, &self.fetch, &before, &package.needs.sources)
    }

    /// Without an earlier review, git says what came before.
    fn by_history(&self, package: &Package, subject: Option<&Subject>, since: Option<&str>) -> Result<()> {
        let (root, store) = (self.workspace.root()?, self.workspace.store()?);
        let history = History::new(root, package);
        let (base, inputs) = match since {
            Some(revision) => (Some(history.commit(revision)?), None),
            None => (
                history.recorded_before(),
                subject.and_then(|subject| history.changed_inputs(&subject.needs)),
            ),
        };
        inputs.iter().for_each(|inputs| self.out.text(&inputs_line(&package.name, inputs)));
        definition(self.out, package)?;
        let old = match &base {
            Some(base) => {
                self.out.heading(&format!("changes of the definition since {base}"));
                self.out.text(&history.changes(base)?);
                history.sources(base)?
            }
            None => {
                self.out.heading(if inputs.is_some() {
                    "its files, which have not changed"
                } else {
                    "no earlier version with a recorded digest: everything is new"
                });
                files::show(self.out, store, root, package, "")?
            }
        };
        sources::show(self.out, store, &self.fetch, &old, &package.needs.sources)
    }
}

fn inputs_line(name: &Name, inputs: &[Name]) -> String {
    format!(
        "{name}: only its inputs changed: {}\n",
        inputs.iter().map(Name::as_str).collect::<Vec<_>>().join(", ")
    )
}
