//! `cairn fetch`: sources before they are needed.
//!
//! ```text
//! cairn fetch NAME        those of a package and of all that it needs, into the store
//! cairn fetch --all DIR   those of the whole tree, DIR/SHA256: for CAIRN_SOURCES, or to publish
//! ```

use crate::args::{Fetch, Global};
use crate::error::{Failure, Result, doing};
use crate::output::{Meter, Output, print_json, redact};
use crate::project::{self, Project};
use crate::session;
use crate::sources::{OTHER_LOCATION, StoreSources};
use cairn_build::Sources as _;
use cairn_build::emulator;
use cairn_build::sources::SourceError;
use cairn_core::digest::Digest;
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::parallel;
use cairn_core::plan::Source;
use cairn_core::platform::Platform;
use cairn_core::tree::{Name, Tree};
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_fetch::settings;
use rustix::fs::{FlockOperation, flock};
use std::collections::BTreeSet;
use std::fs;
use std::sync::{Arc, Mutex};

pub fn run(global: &Global, args: &Fetch, output: Output) -> Result<()> {
    if let Some(setting) = &args.set_mirror {
        output.note(&format!("Saved in {}", settings::remember(setting)?.display()));
        return Ok(());
    }
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = session::tree(&project, &store)?;
    let sources = StoreSources::new(&project, store.clone(), false)?.reporting(output);
    let Some(folder) = &args.all else {
        let targets = session::targets(&tree, &args.packages)?;
        if global.platform == Platform::Arm64 && global.platform != Platform::NATIVE {
            sources
                .fetch(&emulator::source(), &emulator::checksum(), &mut |_, _| {})
                .map_err(doing("fetch the emulator"))?;
        }
        session::fetch_pins(global, &store, &tree, &targets, false, output)?;
        #[cfg(feature = "whole")]
        if let Some(dir) = &args.locks {
            return super::application::write_locks(&store, &tree, dir);
        }
        each(&needed(&tree, &targets)?, output, |digest, source, told| {
            sources.fetch(&source.url, digest, told).map(drop)
        })?;
        return if args.packages.names.is_empty() { session::whole(&tree) } else { Ok(()) };
    };
    session::whole(&tree)?;
    fs::create_dir_all(folder).map_err(doing(format!("make {}", folder.display())))?;
    // Several stores may fill one directory.
    let lock = fs::File::open(folder).map_err(doing(format!("open {}", folder.display())))?;
    if flock(&lock, FlockOperation::NonBlockingLockExclusive).is_err() {
        output.note(&format!("Waiting for another cairn that writes to {}", folder.display()));
        flock(&lock, FlockOperation::LockExclusive).map_err(doing(format!("lock {}", folder.display())))?;
    }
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
    bring: impl Fn(&Digest, &Source, &mut dyn FnMut(u64, Option<u64>)) -> std::result::Result<(), SourceError>
    + Sync,
) -> Result<()> {
    let meter = Meter::new(output, "Fetched", needed.len());
    // Results are printed in order, each as soon as those before it are known.
    let finished = Mutex::new((0, vec![None; needed.len()]));
    let numbered: Vec<_> = needed.iter().enumerate().collect();
    let results = parallel::map(&numbered, MAX_DOWNLOADS, |&(index, (name, digest, source))| {
        let mut counted = 0;
        let result = bring(digest, source, &mut |bytes, _| {
            meter.advance(0, bytes.saturating_sub(counted));
            counted = bytes;
        });
        let (next, arrived) = &mut *finished.lock().expect("no panic while it is held");
        arrived[index] = Some(result.is_ok());
        while let Some(&Some(ok)) = arrived.get(*next) {
            if ok {
                meter.suspend(|| show(needed[*next], output));
            }
            *next += 1;
        }
        meter.advance(1, 0);
        result.err().map(|why| format!("{name}: {why}"))
    });
    let failed: Vec<String> = results.into_iter().flatten().collect();
    if failed.is_empty() {
        return Ok(());
    }
    let what = format!("{} of {} sources could not be downloaded", failed.len(), needed.len());
    let failure = failed.into_iter().fold(Failure::failed(what), Failure::cause);
    Err(failure.hint(format!("{OTHER_LOCATION}; the rest is kept")))
}

fn show((name, digest, source): Needed<'_>, output: Output) {
    if output.json {
        print_json(&Value::object([
            ("event", Value::from("fetched")),
            ("package", name.as_str().into()),
            ("source", digest.to_string().into()),
            ("location", source.url.to_string().into()),
        ]));
    } else {
        println!("{digest} {}", redact(&source.url.to_string()));
    }
}
