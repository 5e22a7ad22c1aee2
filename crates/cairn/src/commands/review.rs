//! `cairn review NAME`: all that somebody reads before `cairn sign --review`.

use crate::args::{Global, Review};
use crate::error::{Result, doing};
use crate::output::Output;
use crate::project::{self, Project};
use crate::session;
use crate::sources::StoreSources;
use cairn_core::digests::Digests;
use cairn_packaging::review::history::History;
use cairn_packaging::review::{Report, definition, sources};
use cairn_trust::subject;
use std::sync::Arc;

pub fn run(global: &Global, args: &Review, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = session::tree(&project, &store)?;
    let name = session::find(&tree, &args.name)?;
    let package = &tree.packages[&name];
    let history = History::new(&project.root, &name);
    let base = match &args.since {
        Some(revision) => Some(history.commit(revision)?),
        None => history.recorded_before(),
    };
    let out = Report(&|text| print!("{text}"));
    definition(out, package)?;
    match &base {
        Some(base) => {
            out.heading(&format!("changes of the definition since {base}"));
            out.text(&history.changes(base)?);
        }
        None => out.heading("no earlier version with a recorded digest: everything is new"),
    }
    let old = match &base {
        Some(base) => history.sources(base)?,
        None => Default::default(),
    };
    let fetch = StoreSources::new(&project, store.clone(), args.offline)?;
    sources::show(out, &store, &fetch, &old, &package.needs.sources)?;
    let digests = Digests::load(&project.digests()).map_err(doing("read digests/"))?;
    match subject::all(&tree, &digests)?.iter().find(|s| s.name == name).map(|s| s.definition) {
        Some(definition) => {
            out.heading(&format!("read? {definition}"));
            println!("cairn sign --as PERSON --review {name}");
        }
        None => output.note("something that it needs has no recorded digest yet: it cannot be signed"),
    }
    Ok(())
}
