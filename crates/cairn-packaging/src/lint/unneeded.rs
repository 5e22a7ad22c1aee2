//! `cairn lint --unneeded NAME`: dependencies without which the same image comes out.
//!
//! The package is built once for each line `COPY --from=GROUP/NAME`, without that line.
//! A build that fails, or gives another image, needs the line. This takes as long as it
//! sounds, so it is done only on request.

use crate::variant;
use cairn_build::Engine;
use cairn_core::containerfile::{Kind, Recipe, Span};
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::tree::{Name, Package};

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
    Ok(variant::image(engine, without)?.is_none_or(|built| Some(built) != image))
}

/// The package without the instruction at `line`.
fn without(package: &Package, line: Span) -> Option<Package> {
    let text = &package.recipe.text;
    let (start, end) = (line.start as usize, line.end as usize);
    variant::with_text(package, format!("{}{}", text.get(..start)?, text.get(end..)?))
}
