//! `cairn fetch`: sources before they are needed.
//!
//! ```text
//! cairn fetch NAME        those of a package and of all that it needs, into the store
//! cairn fetch --all DIR   those of the whole tree, DIR/SHA256: for CAIRN_SOURCES, or to publish
//! ```

use crate::args::{Fetch, Global};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, print_json, size};
use crate::project::{self, Project};
use crate::session;
use crate::sources::StoreSources;
use cairn_build::Sources as _;
use cairn_build::sources::SourceError;
use cairn_core::digest::Digest;
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::plan::Source;
use cairn_core::tree::{Name, Tree};
use std::collections::BTreeSet;
use std::fs;
use std::io::{self, IsTerminal};
use std::sync::Arc;
use std::time::{Duration, Instant};

pub fn run(global: &Global, args: &Fetch, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = session::tree(&project, &store)?;
    let sources = StoreSources::new(&project, store, false)?;
    let Some(folder) = &args.all else {
        let targets = session::targets(&tree, &args.packages)?;
        each(&needed(&tree, &targets)?, output, |digest, source, told| {
            sources.fetch(&source.url, digest, told).map(drop)
        })?;
        return if args.packages.names.is_empty() { session::whole(&tree) } else { Ok(()) };
    };
    session::whole(&tree)?;
    fs::create_dir_all(folder).map_err(doing(format!("make {}", folder.display())))?;
    let all: Vec<Name> = tree.packages.keys().cloned().collect();
    each(&needed(&tree, &all)?, output, |digest, source, told| {
        sources.publish(&source.url, digest, folder, told)
    })
}

/// A source, and the package that names it first.
pub type Needed<'a> = (&'a Name, &'a Digest, &'a Source);

/// The sources of packages and of all that they need, in build order, each once.
pub fn needed<'a>(tree: &'a Tree, targets: &[Name]) -> Result<Vec<Needed<'a>>> {
    let order = graph::order(tree, targets);
    let order = order.map_err(|e| Failure::failed("the packages cannot be ordered").because(&e))?;
    let packages = order.iter().filter_map(|node| tree.packages.get(&node.name));
    let named = packages.flat_map(|package| {
        package.needs.sources.iter().map(|(digest, source)| (&package.name, digest, source))
    });
    let mut seen = BTreeSet::new();
    Ok(named.filter(|(_, digest, _)| seen.insert(**digest)).collect())
}

/// Brings each, and goes on where one fails: what has arrived is there the next time.
fn each(
    needed: &[Needed<'_>],
    output: Output,
    bring: impl Fn(&Digest, &Source, &mut dyn FnMut(u64, Option<u64>)) -> std::result::Result<(), SourceError>,
) -> Result<()> {
    let mut failed = Vec::new();
    for (name, digest, source) in needed {
        output.note(&format!("{name}: {}", source.url));
        let mut meter = Meter::new(output);
        let brought = bring(digest, source, &mut |bytes, total| meter.show(bytes, total));
        meter.clear();
        match brought {
            Ok(()) if output.json => print_json(&Value::object([
                ("event", Value::from("fetched")),
                ("package", name.as_str().into()),
                ("source", digest.to_string().into()),
                ("location", source.url.to_string().into()),
            ])),
            Ok(()) => println!("{digest} {}", crate::output::redact(&source.url.to_string())),
            Err(why) => failed.push(format!("{name}: {why}")),
        }
    }
    if failed.is_empty() {
        return Ok(());
    }
    let what = format!("{} of {} sources could not be downloaded", failed.len(), needed.len());
    let failure = failed.into_iter().fold(Failure::failed(what), Failure::cause);
    Err(failure.hint(
        "name another place in mirrors.tsv, or a folder that has them in CAIRN_SOURCES; the rest is kept",
    ))
}

/// How far a download is, in a line that goes away; nothing where nobody watches.
struct Meter {
    on: bool,
    shown: Option<Instant>,
}

impl Meter {
    fn new(output: Output) -> Meter {
        Meter { on: !output.json && !output.quiet && io::stderr().is_terminal(), shown: None }
    }

    fn show(&mut self, bytes: u64, total: Option<u64>) {
        let rest = Duration::from_millis(200);
        if self.on && self.shown.is_none_or(|shown| shown.elapsed() >= rest) {
            let of = total.map_or(String::new(), |total| format!(" of {}", size(total)));
            eprint!("\r\x1b[K  {}{of}", size(bytes));
            self.shown = Some(Instant::now());
        }
    }

    fn clear(&self) {
        if self.shown.is_some() {
            eprint!("\r\x1b[K");
        }
    }
}
