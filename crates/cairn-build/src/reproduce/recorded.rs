//! Reproducing with a single build: the digest in `digests/` stands for the first.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;

use super::{Reproduced, Same, conditions, ledger};
use crate::drivers::EMBEDDED;
use crate::progress::{Event, Progress};
use crate::{Engine, Options};

/// Builds what the store lacks of `targets` and their dependencies, under the conditions of a second build.
///
/// Returns the builds that have the recorded digest, and the failure if there are others. With `record_in`, each
/// such build is added to that tree's ledger as soon as it finishes, so that an interruption does not lose it.
pub fn rebuild(
    engine: &mut Engine,
    targets: &[Name],
    same: &[Same],
    record_in: Option<&Path>,
) -> Result<(Vec<Reproduced>, Option<Failure>)> {
    let missing = engine.unfinished(targets)?;
    if let Some(name) = missing.iter().find(|name| engine.recorded(name).is_none()) {
        return Err(Failure::failed(format!("{name} has no recorded digest to compare with"))
            .suggest(format!("reproduce {name}    # builds it twice")));
    }
    let finished = engine.finished_all(targets)?;
    engine.imported = finished.into_iter().map(|(name, built)| (name, built.record.clone())).collect();
    let usual = engine.options.clone();
    let circumstances = conditions::other(&usual.circumstances, same);
    // Cached steps may come from the very build that was recorded.
    engine.options = Options { circumstances, idle_cpus: false, no_cache: true, ..usual.clone() };
    let progress = engine.progress.clone();
    let recorder = record_in.map(|root| {
        Arc::new(Recorder {
            next: progress.clone(),
            root: root.to_owned(),
            platform: engine.tree.platform,
            expected: missing
                .iter()
                .filter_map(|name| Some((name.clone(), engine.recorded(name)?)))
                .collect(),
            first_error: Mutex::new(None),
        })
    });
    if let Some(recorder) = &recorder {
        engine.progress = recorder.clone();
    }
    let failure = engine.build(&missing).err().map(|error| Failure::from(&error));
    engine.progress = progress;
    engine.options = usual;
    engine.imported.clear();
    let failure = failure.or_else(|| recorder?.failure());

    let finished = engine.finished_all(&missing)?;
    let results = missing.iter().filter_map(|name| {
        Some(Reproduced {
            witness: "as recorded".to_owned(),
            first: finished.get(name)?.clone(),
            second: engine.recorded(name)?,
            differences: Vec::new(),
        })
    });
    let equal: Vec<_> = results.filter(Reproduced::is_equal).collect();
    for result in &equal {
        super::note(&engine.store, result).map_err(doing("write to the store"))?;
    }
    Ok((equal, failure))
}

/// Adds builds that have the expected digest to the ledger, and passes every event on.
struct Recorder {
    next: Arc<dyn Progress>,
    root: PathBuf,
    platform: Platform,
    expected: BTreeMap<Name, Digest>,
    first_error: Mutex<Option<io::Error>>,
}

impl Recorder {
    /// Why the ledger lacks a result, if it does.
    fn failure(&self) -> Option<Failure> {
        let error = self.first_error.lock().expect("no panic while it is held").take();
        error.map(doing(format!("write {}", ledger::FILE)))
    }
}

impl Progress for Recorder {
    fn event(&self, event: &Event) {
        if let Event::PackageFinished { package, image, cached: false, .. } = event
            && self.expected.get(package) == Some(image)
        {
            let entry = ledger::Entry::new(package, self.platform, *image, EMBEDDED);
            if let Err(error) = ledger::add(&self.root, entry) {
                self.first_error.lock().expect("no panic while it is held").get_or_insert(error);
            }
        }
        self.next.event(event);
    }
}
