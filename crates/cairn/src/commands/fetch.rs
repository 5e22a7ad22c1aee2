//! `cairn fetch`: sources before they are needed.
//!
//! ```text
//! cairn fetch NAME        those of a package and of all that it needs, into the store
//! cairn fetch --all DIR   those of the whole tree, DIR/SHA256: for CAIRN_SOURCES, or to publish
//! ```

use crate::args::Fetch;
use crate::output::{Meter, Output, redact};
use cairn_build::Sources as _;
use cairn_build::emulator;
use cairn_build::sources::SourceError;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};

use cairn_core::parallel;
use cairn_core::plan::Source;
use cairn_core::tree::Name;
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_fetch::settings;
use cairn_workspace::sources::{Needed, OTHER_LOCATION, needed};
use cairn_workspace::{Workspace, names};
use rustix::fs::{FlockOperation, flock};
use serde_json::json;
use std::fs;
use std::sync::Mutex;

pub fn run(workspace: &Workspace, args: &Fetch, output: Output) -> Result<()> {
    if let Some(setting) = &args.set_mirror {
        output.note(&format!("Saved in {}", settings::remember(setting)?.display()));
        return Ok(());
    }
    let (tree, sources) = (workspace.tree()?, workspace.sources(false)?);
    let Some(directory) = &args.all else {
        let targets = workspace.lookup()?.targets(&args.packages.names)?;
        if workspace.platform().is_emulated() {
            sources
                .fetch(&emulator::source(), &emulator::checksum(), &mut |_, _| {})
                .map_err(doing("fetch the emulator"))?;
        }
        let unbuilt = workspace.supplier(false).provide_pins(tree, &targets)?;
        if let Some(dir) = &args.locks {
            for (name, path) in workspace.write_locks(dir)? {
                let path = path.to_string_lossy();
                output.result(
                    &format!("--build-context={name}={path}"),
                    json!({"event": "build-context", "name": name, "path": path}),
                );
            }
            return Ok(());
        }
        if !unbuilt.is_empty() {
            fetch_sources(&workspace.package_tree(workspace.platform()), &unbuilt, output)?;
        }
        fetch_sources(workspace, &targets, output)?;
        return if args.packages.names.is_empty() { names::require_whole(tree) } else { Ok(()) };
    };
    names::require_whole(tree)?;
    fs::create_dir_all(directory).map_err(doing(format!("make {}", directory.display())))?;
    // Several stores may fill one directory.
    let lock = fs::File::open(directory).map_err(doing(format!("open {}", directory.display())))?;
    if flock(&lock, FlockOperation::NonBlockingLockExclusive).is_err() {
        output.note(&format!("Waiting for another cairn that writes to {}", directory.display()));
        flock(&lock, FlockOperation::LockExclusive)
            .map_err(doing(format!("lock {}", directory.display())))?;
    }
    let all: Vec<Name> = tree.packages.keys().cloned().collect();
    each(&needed(tree, &all)?, output, |digest, source, told| {
        sources.publish(&source.url, digest, directory, told)
    })
}

/// Brings the sources of `targets`, and of all below them, into the store.
fn fetch_sources(workspace: &Workspace, targets: &[Name], output: Output) -> Result<()> {
    let sources = workspace.sources(false)?;
    each(&needed(workspace.tree()?, targets)?, output, |digest, source, told| {
        sources.fetch(&source.url, digest, told).map(drop)
    })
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
            meter.advance(0, 0, bytes.saturating_sub(counted));
            counted = bytes;
        });
        let (next, arrived) = &mut *finished.lock().expect("no panic while it is held");
        arrived[index] = Some(result.is_ok());
        while let Some(&Some(ok)) = arrived.get(*next) {
            if ok {
                show(needed[*next], output);
            }
            *next += 1;
        }
        match result {
            Ok(()) => meter.advance(1, 0, 0),
            Err(_) => meter.advance(0, 1, 0),
        }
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
    let location = source.url.to_string();
    let event = json!({"event": "fetched", "package": name, "source": digest, "location": location});
    output.result(&format!("{digest} {}", redact(&location)), event);
}
