//! `cairn lint --unneeded NAME`: dependencies without which the same image comes out.
//!
//! The package is built once for each line `COPY --from=GROUP/NAME`, without that line.
//! A build that fails, or gives another image, needs the line. This takes as long as it
//! sounds, so it is done only on request.

use cairn_build::{Engine, Options};
use cairn_core::containerfile::{Kind, Recipe, Span};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::plan;
use cairn_core::tree::{FileKind, LazyRecipe, Name, Package, Tree};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The lines that copy from a package, and its name.
pub fn dependencies(recipe: &Recipe) -> Vec<(Span, String)> {
    let lines = recipe.stages.iter().flat_map(|stage| &stage.instructions);
    let from = lines.filter_map(|line| match &line.kind {
        Kind::Copy(copy) => Some((line.span, copy.from.as_ref()?.text.clone())),
        _ => None,
    });
    from.filter(|(_, name)| name.parse::<Name>().is_ok()).collect()
}

/// Builds without one line and compares.
pub fn is_needed(engine: &Engine, package: &Package, line: Span, image: Option<Digest>) -> Result<bool> {
    // A recipe that makes no sense without the line needs it.
    let Some(without) = without(package, line) else { return Ok(true) };
    let packages: BTreeMap<Name, Package> = engine.tree.packages.clone();
    let mut tree = Tree { packages, ..Tree::default() };
    let name = package.name.clone();
    tree.packages.insert(name.clone(), without);
    let options = Options { update: false, no_cache: false, ..engine.options.clone() };
    let mut other = Engine::new(engine.store.clone(), Arc::new(tree), options);
    // Pulled images count only while they are the recorded ones.
    other.digests = engine.digests.lock().expect("no panic while it is held").clone().into();
    other.sources = engine.sources.clone();
    other.progress = engine.progress.clone();
    let attempt = other.attempt(std::slice::from_ref(&name)).map_err(|e| Failure::from(&e))?;
    let built = attempt.built.iter().find(|built| built.record.name == name);
    Ok(built.is_none_or(|built| Some(built.record.image) != image))
}

/// The package without the instruction at `line`.
fn without(package: &Package, line: Span) -> Option<Package> {
    let text = &package.recipe.text;
    let (start, end) = (line.start as usize, line.end as usize);
    let text = format!("{}{}", text.get(..start)?, text.get(end..)?);
    let kind = FileKind::File { digest: Digest::of(text.as_bytes()), executable: false };
    let mut without = package.clone();
    without.recipe = LazyRecipe::parse(&package.recipe.path, text).ok()?;
    without.needs = plan::needs(&without.recipe, &package.args).ok()?;
    // A recipe in the context is the file as it is, which only a COPY of it would see.
    without.containerfile.kind = kind;
    Some(without)
}
