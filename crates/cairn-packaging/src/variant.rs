//! Building a package as an experiment, with a definition that the tree does not have.

use cairn_build::{Engine, Options};
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::plan;
use cairn_core::tree::{FileKind, LazyRecipe, Package, Tree};
use std::sync::Arc;

/// The package with another Containerfile. `None` if that cannot be planned.
pub fn with_text(package: &Package, text: String) -> Option<Package> {
    let mut changed = package.clone();
    // A recipe in the context is the file as it is, which only a COPY of it would see.
    changed.containerfile.kind = FileKind::File { digest: Digest::of(text.as_bytes()), executable: false };
    changed.recipe = LazyRecipe::parse(&package.recipe.path, text).ok()?;
    changed.needs = plan::needs(&changed.recipe, &package.args).ok()?;
    Some(changed)
}

/// An engine like `engine`, whose tree has this package. It shows no progress.
pub fn engine(engine: &Engine, package: Package) -> Engine {
    let mut tree = Tree { packages: engine.tree.packages.clone(), ..Tree::default() };
    tree.packages.insert(package.name.clone(), package);
    let options = Options { update: false, no_cache: false, ..engine.options.clone() };
    let mut other = Engine::new(engine.store.clone(), Arc::new(tree), options);
    // Pulled images count only while they are the recorded ones.
    other.digests = engine.digests.lock().expect("no panic while it is held").clone().into();
    other.sources = engine.sources.clone();
    other
}

/// The package's image. `None` if its build fails.
pub fn image(base: &Engine, package: Package) -> Result<Option<Digest>> {
    let name = package.name.clone();
    let mut engine = engine(base, package);
    engine.progress = base.progress.clone();
    let attempt = engine.attempt(std::slice::from_ref(&name))?;
    Ok(attempt.built.iter().find(|built| built.record.name == name).map(|built| built.record.image))
}
