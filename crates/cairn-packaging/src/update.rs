//! Debian's fixes and newer versions ([`lookup`]), and the lines of a definition that change ([`edit`]).

pub mod edit;
pub mod lookup;

use crate::new::locked;
use cairn_build::Sources;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::Store;
use cairn_core::tree::{Package, RECIPE};
use edit::Edit;
use std::fs;
use std::path::Path;

/// Writes a list that `cairn new` made of a lock file once more. Returns the numbers of files and of changed lines.
pub fn relock(
    package: &Package,
    file: &Path,
    store: &Store,
    told: &mut dyn FnMut(&str),
) -> Result<(usize, usize)> {
    let path = package.dir.join(RECIPE);
    let old = fs::read_to_string(&path).map_err(doing(format!("read {}", path.display())))?;
    if !old.lines().next().is_some_and(|line| line.contains("writes this list again")) {
        let what = format!("{} was not made of a lock file", package.name);
        return Err(Failure::usage(what).hint(format!("cairn new crates/NAME {}", file.display())));
    }
    let list = locked::list(&package.name, file, store, told)?;
    let changed = list.recipe.lines().filter(|line| !old.lines().any(|had| had == *line)).count();
    fs::write(&path, &list.recipe).map_err(doing(format!("write {}", path.display())))?;
    Ok((list.count, changed))
}

/// Debian's index also lists files that its mirrors no longer have: only what can be
/// downloaded gets into a definition.
pub fn arrives(sources: &dyn Sources, edit: &Edit) -> std::result::Result<(), String> {
    let (digest, place) = &edit.new;
    let place = place.parse().map_err(|e| format!("{place} is not an address: expected {e}"))?;
    sources.fetch(&place, digest, &mut |_, _| {}).map(drop).map_err(|e| e.to_string())
}
