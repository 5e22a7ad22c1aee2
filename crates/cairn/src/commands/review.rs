//! `cairn review`: all that somebody reads before `cairn sign --review`.

use crate::args::{Global, Review};
use crate::commands::trust::{Context, reader};
use crate::error::{Failure, Result};
use crate::output::{Output, count};
use crate::sources::StoreSources;
use crate::{project, session};
use cairn_core::graph::definition_list;
use cairn_core::tree::{Name, Package};
use cairn_packaging::review::history::History;
use cairn_packaging::review::{Report, definition, files, sources};
use cairn_sign::reviews::{self, Shown};
use cairn_trust::gate::Gate;
use cairn_trust::inputs;
use cairn_trust::subject::{self, Subject};
use std::sync::Arc;

const OUT: Report<'static> = Report(&|text| print!("{text}"));

struct Reading<'a> {
    context: &'a Context,
    gate: &'a Result<Gate>,
    person: Option<String>,
    fetch: StoreSources,
}

pub fn run(global: &Global, args: &Review, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    // One package can be read even while no root is in force.
    let gate = context.gate();
    let person = gate.as_ref().map_or(Ok(None), |gate| reader(gate, args.person.as_deref()))?;
    let fetch = StoreSources::new(&context.project, Arc::new(project::store(global)?), args.offline)?;
    let reading = Reading { context: &context, gate: &gate, person, fetch };
    match &args.name {
        Some(name) => reading.one(&session::find(&context.tree, name)?, args.since.as_deref(), output),
        None => reading.all(args.due, output),
    }
}

impl Reading<'_> {
    fn all(&self, only_due: bool, output: Output) -> Result<()> {
        let (gate, person) = (self.gate.as_ref().map_err(Failure::clone)?, self.person.as_deref());
        gate.judge_all();
        let mut subjects = reviews::unsigned_by(gate, person);
        subjects.retain(|subject| !only_due && person.is_some() || reviews::is_due(gate, subject));
        if subjects.is_empty() {
            output.note("There is nothing new to review.");
            return Ok(());
        }
        let (mut shown, mut unread) = (
            Shown::read(&self.context.store),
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
            OUT.heading("unchanged since your last review, except for their inputs");
            OUT.text(&short);
        }
        OUT.heading(&format!("read? {}", count(subjects.len() - unread.causes.len(), "package")));
        println!("cairn sign --as {} --review", person.unwrap_or("PERSON"));
        shown.save()?;
        if unread.causes.is_empty() { Ok(()) } else { Err(unread) }
    }

    fn one(&self, name: &Name, since: Option<&str>, output: Output) -> Result<()> {
        let Context { tree, digests, store, .. } = self.context;
        let subject = subject::all(tree, digests)?.into_iter().find(|subject| subject.name == *name);
        match subject
            .as_ref()
            .filter(|_| since.is_none())
            .and_then(|subject| Some((subject, self.last_read(subject)?)))
        {
            Some((subject, old)) => match self.only_inputs(subject, &old) {
                Some(line) => OUT.text(&line),
                None => definition(OUT, &tree.packages[name]).and_then(|()| self.changes(subject, &old))?,
            },
            None => self.by_history(&tree.packages[name], subject.as_ref(), since)?,
        }
        let Some(subject) = subject else {
            output.note("something that it needs has no recorded digest yet: it cannot be signed");
            return Ok(());
        };
        OUT.heading(&format!("read? {}", subject.definition));
        println!("cairn sign --as {} --review {name}", self.person.as_deref().unwrap_or("PERSON"));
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
        let new = definition_list(&self.context.tree.packages[&subject.name], &subject.needs);
        Some(inputs_line(&subject.name, &inputs::only_changed(old, &new)?))
    }

    /// Compares with `old`, the text of the definition that the person read last.
    fn changes(&self, subject: &Subject, old: &str) -> Result<()> {
        let Context { project, store, tree, .. } = self.context;
        let package = &tree.packages[&subject.name];
        OUT.heading(&format!(
            "{}: {}",
            subject.name,
            if old.is_empty() { "your first review" } else { "changes since your last review" }
        ));
        let before = files::show(OUT, store, &project.root, package, old)?;
        sources::show(OUT, store, &self.fetch, &before, &package.needs.sources)
    }

    /// Without an earlier review, git says what came before.
    fn by_history(&self, package: &Package, subject: Option<&Subject>, since: Option<&str>) -> Result<()> {
        let Context { project, store, .. } = self.context;
        let history = History::new(&project.root, package);
        let base = since
            .map_or_else(|| Ok(history.recorded_before()), |revision| history.commit(revision).map(Some))?;
        let inputs =
            subject.filter(|_| since.is_none()).and_then(|subject| history.changed_inputs(&subject.needs));
        inputs.iter().for_each(|inputs| OUT.text(&inputs_line(&package.name, inputs)));
        definition(OUT, package)?;
        let old = match &base {
            Some(base) => {
                OUT.heading(&format!("changes of the definition since {base}"));
                OUT.text(&history.changes(base)?);
                history.sources(base)?
            }
            None => {
                OUT.heading(if inputs.is_some() {
                    "its files, which have not changed"
                } else {
                    "no earlier version with a recorded digest: everything is new"
                });
                files::show(OUT, store, &project.root, package, "")?
            }
        };
        sources::show(OUT, store, &self.fetch, &old, &package.needs.sources)
    }
}

fn inputs_line(name: &Name, inputs: &[Name]) -> String {
    format!(
        "{name}: only its inputs changed: {}\n",
        inputs.iter().map(Name::as_str).collect::<Vec<_>>().join(", ")
    )
}
