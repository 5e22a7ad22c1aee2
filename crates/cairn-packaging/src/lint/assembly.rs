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

use super::{COPIED_TWICE, Finding};
use crate::linkage;
use crate::update::upstream::borrows_version;

/// Missing loaders and libraries, files that one image overwrites in another, and files that are copied twice.
pub fn lint(engine: &Engine, package: &Package, image: &Digest) -> Result<Vec<Finding>> {
    // A compiled package gets its libraries from whoever uses it, and so does a part that is split off from one.
    let is_part = package.name.group() != "pallet" && borrows_version(package) && super::uses_finish(package);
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
    found.extend(overlaps(engine, package, &image, &place)?);
    Ok(found)
}

/// Compares the layer of each `COPY` in the last stage with the files below it.
fn overlaps(engine: &Engine, package: &Package, image: &Image, place: &str) -> Result<Vec<Finding>> {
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
        if let Op::Copy(copy) = &step.op {
            let place = format!("{place}:{}", step.line);
            // A line that names a file overwrites it on purpose.
            if is_image(&copy.from) && copy.sources == ["/"] {
                found.extend(overwritten(&layer, &below, &place));
            }
            // Every engine writes the files of the context, and those of `--link`.
            if copy.from != CopyFrom::Context && !copy.link {
                found.extend(copied_twice(&layer, &below, &place));
            }
        }
        below.extend(layer);
    }
    Ok(found)
}

fn overwritten(layer: &Contents<'_>, below: &Contents<'_>, place: &str) -> Option<Finding> {
    let files = summary(layer, |entry| layer.conflicts(entry, below) && !is_busybox(below, entry))?;
    let hint = "leave one of the images out, or copy only the paths that you need".to_owned();
    Some(Finding::about("overwrite", place.to_owned(), format!("this line overwrites {files}"), hint))
}

/// cairn writes a file again if one of its copies went through a stage. The other engines leave it out.
fn copied_twice(layer: &Contents<'_>, below: &Contents<'_>, place: &str) -> Option<Finding> {
    let files = summary(layer, |entry| entry.kind != Kind::Dir && layer.repeats(entry, below))?;
    let message = format!("this line repeats {files}, so another engine may get another digest");
    let hint = "copy each file only once, or copy both images into the same stage first".to_owned();
    Some(Finding::about(COPIED_TWICE, place.to_owned(), message, hint))
}

/// Counts the chosen entries and names the first, if there is one.
fn summary(layer: &Contents<'_>, is_chosen: impl Fn(&Entry) -> bool) -> Option<String> {
    let mut files = layer.entries();
    files.retain(|entry| is_chosen(entry));
    let first = String::from_utf8_lossy(&files.first()?.path);
    Some(format!("{}, beginning with /{first}", count(files.len(), "file")))
}

/// busybox's commands are links that are meant to be replaced by the full programs.
fn is_busybox(below: &Contents<'_>, entry: &Entry) -> bool {
    let is_program =
        |old: &Entry| matches!(old.kind, Kind::File { .. }) && old.path.ends_with(b"bin/busybox");
    below.resolve(&entry.path).is_some_and(|old| is_program(old) && old.path != entry.path)
}
