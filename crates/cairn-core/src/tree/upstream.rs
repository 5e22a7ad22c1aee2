//! The test suite that comes with a package's sources.
//!
//! Such a suite runs in the directory where the package was compiled. So [`UPSTREAM_TEST`] is read as
//! the continuation of the Containerfile: it begins with `FROM build`, and finished steps are reused.

use super::load::invalid;
use super::{Error, FileEntry, LazyRecipe, Package, RECIPE, UPSTREAM_TEST, read_text};
use crate::plan;

/// The package that runs the suite of `package`; `None` if it has no such file.
pub(super) fn test(package: &Package) -> Result<Option<Package>, Error> {
    let Some(stages) = read_text(&package.dir, UPSTREAM_TEST)? else { return Ok(None) };
    let first = &package.recipe.text;
    let text = format!("{}\n{stages}", first.strip_suffix('\n').unwrap_or(first));
    // Lines are counted through both files.
    let shown = package.dir.join(format!("{{{RECIPE},{UPSTREAM_TEST}}}"));
    let parse = |text| LazyRecipe::parse(&shown.to_string_lossy(), text);
    let last = parse(text.clone())?.stages.len() - 1;
    // Without a new stage, building the package would count as passing its suite.
    if last < package.recipe.stages.len() {
        return Err(invalid(&package.dir.join(UPSTREAM_TEST), "it has no stage: begin it with FROM build"));
    }
    // The result is an empty image: the build directory is large, and its history may name a mirror.
    let recipe =
        parse(format!("{text}\nWORKDIR /.passed\nFROM scratch\nCOPY --from={last} /.passed /.passed\n"))?;
    Ok(Some(Package {
        name: package.name.upstream_test(),
        needs: plan::needs(&recipe, &package.args)?,
        containerfile: FileEntry::of_text(RECIPE, &recipe.text),
        recipe,
        ..package.clone()
    }))
}
