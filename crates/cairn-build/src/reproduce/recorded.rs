//! Reproducing with a single build: the digest in `digests/` stands for the first.

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::Name;

use super::{Reproduced, Same, conditions};
use crate::{Engine, Options};

/// Builds what the store lacks of `targets` and their dependencies, under the conditions of a second build.
///
/// Returns the builds that have the recorded digest, and the failure if there are others.
pub fn rebuild(
    engine: &mut Engine,
    targets: &[Name],
    same: &[Same],
) -> Result<(Vec<Reproduced>, Option<Failure>)> {
    let missing = engine.unfinished(targets).map_err(|error| Failure::from(&error))?;
    if let Some(name) = missing.iter().find(|name| recorded(engine, name).is_none()) {
        return Err(Failure::failed(format!("{name} has no recorded digest to compare with"))
            .hint(format!("cairn reproduce {name}    # builds it twice")));
    }
    let finished = engine.finished_all(targets).map_err(|error| Failure::from(&error))?;
    engine.imported = finished.into_iter().map(|(name, built)| (name, built.record.clone())).collect();
    let usual = engine.options.clone();
    let circumstances = conditions::other(&usual.circumstances, same);
    // Cached steps may come from the very build that was recorded.
    engine.options = Options { circumstances, idle_cpus: false, no_cache: true, ..usual.clone() };
    let failure = engine.build(&missing).err().map(|error| Failure::from(&error));
    engine.options = usual;
    engine.imported.clear();

    let finished = engine.finished_all(&missing).map_err(|error| Failure::from(&error))?;
    let results = missing.iter().filter_map(|name| {
        Some(Reproduced {
            witness: "as recorded".to_owned(),
            first: finished.get(name)?.clone(),
            second: recorded(engine, name)?,
            differences: Vec::new(),
        })
    });
    Ok((results.filter(Reproduced::is_equal).collect(), failure))
}

fn recorded(engine: &Engine, name: &Name) -> Option<Digest> {
    engine.digests.lock().expect("no panic while it is held").get(name).map(|entry| entry.image)
}
