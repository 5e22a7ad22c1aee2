//! Images that are made to run: an application, or packages copied together.

use cairn_build::Engine;
use cairn_build::contents::Contents;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::Image;
use cairn_core::plan::{Base, CopyFrom, Op};
use cairn_core::tar::{Entry, Kind};
use cairn_core::text::count;
use cairn_core::tree::{Configs, Package};

use super::Finding;
use crate::linkage;
use crate::update::upstream::borrows_version;

/// Missing loaders and libraries, and files that one image overwrites in another.
pub fn lint(engine: &Engine, package: &Package, image: &Digest) -> Result<Vec<Finding>> {
    // A compiled package gets its libraries from whoever uses it, and so does a part that is split off from one.
    let is_part = package.name.group() != "pallet"
        && borrows_version(package)
        && package.dependencies().iter().any(|name| name.as_str() == "core/finish");
    if package.application.is_none()
        && (!package.needs.sources.is_empty()
            || is_part
            || package.name.base().ends_with("workbench")
            || package.name.group() == "bootstrap")
    {
        return Ok(Vec::new());
    }
    let image = engine.image(image).map_err(|error| Failure::from(&error))?;
    let place = package.path_of(&package.containerfile.path);
    let contents = Contents::read(&engine.store, &image).map_err(doing("read the image"))?;
    let mut found = Vec::new();
    for (file, program) in linkage::missing(&contents, &image.config).map_err(doing("read the image"))? {
        let rule = if file.starts_with('/') { "loader" } else { "library" };
        let hint = if file.contains("ld-musl") {
            "copy it from core/musl"
        } else {
            "copy it in, or link statically"
        };
        let message = format!("{program} needs the {rule} {file}, which is missing from the image");
        found.push(Finding::about(rule, place.clone(), message, hint.to_owned()));
    }
    found.extend(overwritten(engine, package, &image, &place)?);
    Ok(found)
}

/// Looks at each `COPY --from=IMAGE . /` of the last stage. A line that names a file overwrites on purpose.
fn overwritten(engine: &Engine, package: &Package, image: &Image, place: &str) -> Result<Vec<Finding>> {
    let stages = Configs::new(&engine.tree).plan(package).map(|plan| plan.stages).unwrap_or_default();
    let is_image = |from: &CopyFrom| match from {
        CopyFrom::Stage(stage) => {
            stages[*stage].steps.is_empty() && matches!(stages[*stage].base, Base::Image(_))
        }
        other => matches!(other, CopyFrom::Image(_)),
    };
    let read = |layers: &[_]| {
        Contents::read(&engine.store, &Image { layers: layers.to_vec(), ..image.clone() })
            .map_err(doing("read the image"))
    };
    let steps = stages.last().map_or(&[][..], |stage| &stage.steps);
    let (base, layers) = image.layers.split_at(image.layers.len().saturating_sub(steps.len()));
    let (mut below, mut found) = (read(base)?, Vec::new());
    for (step, layer) in steps.iter().zip(layers) {
        let layer = read(&[*layer])?;
        let mut files = layer.entries();
        files.retain(|entry| layer.conflicts(entry, &below) && !is_busybox(&below, entry));
        if let (Op::Copy(copy), Some(first)) = (&step.op, files.first())
            && is_image(&copy.from)
            && copy.sources == ["/"]
        {
            let first = String::from_utf8_lossy(&first.path);
            let message =
                format!("this line overwrites {}, beginning with /{first}", count(files.len(), "file"));
            let hint = "leave one of the images out, or copy only the paths that you need".to_owned();
            found.push(Finding::about("overwrite", format!("{place}:{}", step.line), message, hint));
        }
        below.extend(layer);
    }
    Ok(found)
}

/// busybox's commands are links that are meant to be replaced by the full programs.
fn is_busybox(below: &Contents<'_>, entry: &Entry) -> bool {
    let is_program =
        |old: &Entry| matches!(old.kind, Kind::File { .. }) && old.path.ends_with(b"bin/busybox");
    below.resolve(&entry.path).is_some_and(|old| is_program(old) && old.path != entry.path)
}
