//! Joins `cairn-sign`, which chooses what a signer must see, to `cairn-review`, which shows it.

use crate::Workspace;
use cairn_build::Sources;
use cairn_core::{Failure, Name, Result};
use cairn_review::{Review, files};
use cairn_sign::reviews::{Change, Release};
use cairn_trust::inputs;

/// A review of a project that is printed by `write`.
pub fn open<'a>(
    workspace: &'a Workspace,
    fetch: &'a dyn Sources,
    write: &'a dyn Fn(&str),
) -> Result<Review<'a>> {
    let (root, store) = (workspace.root()?, workspace.store()?);
    Ok(Review { root, store, fetch, searches_large_sources: true, write, omissions: 0.into() })
}

/// Shows a change on the workspace's platform. Returns how many of its parts were only named.
pub fn show(workspace: &Workspace, out: &Review<'_>, change: &Change<'_>) -> Result<usize> {
    let (title, omitted_before) = (change.title(), out.omissions.get());
    let (subject, comparison) = match change {
        Change::Definition(subject, comparison) => (subject, comparison),
        Change::Listing { what, .. } => {
            out.heading(&format!("{title}: {what}"));
            return Ok(0);
        }
    };
    let gone = || Failure::failed(format!("{title} changed during the review"));
    let package = workspace.tree()?.packages.get(&subject.name).ok_or_else(gone)?;
    if let Some(number) = comparison.step_back {
        out.heading(&format!("{title}: a step back to snapshot {number}, which undoes later releases"));
    }
    for Release { snapshot, text, .. } in &comparison.bases {
        let Some(old) = text else {
            out.omit(&format!("{title} as in snapshot {snapshot}, which {} lacks", inputs::DIRECTORY));
            continue;
        };
        match inputs::only_changed(old, &subject.text) {
            Some(inputs) => out.line(&inputs_line(&title, &inputs)),
            None => {
                out.heading(&format!("{title}: changes since snapshot {snapshot}"));
                files::show(out, package, old, &subject.text)?;
            }
        }
    }
    if !comparison.has_read_base {
        out.heading(&format!("{title}: no reviewed release to compare with, so everything is new"));
        files::show(out, package, "", &subject.text)?;
    }
    Ok(out.omissions.get() - omitted_before)
}

/// All that is shown of a package whose own files and sources are unchanged.
pub fn inputs_line(package: &str, inputs: &[Name]) -> String {
    format!(
        "{package}: only its inputs changed: {}",
        inputs.iter().map(Name::as_str).collect::<Vec<_>>().join(", ")
    )
}
