//! Questions at a terminal, and what is shown of a root document or a change before it is signed.

use super::{Output, count};
use cairn_core::failure::{Failure, Result, doing};
use cairn_publish::advice::Advice;
use cairn_review::Review;
use cairn_review::history::earlier;
use cairn_sign::policy::Proposal;
use cairn_sign::reviews::{Change, Comparison, Shown};
use cairn_trust::statement::Root;
use cairn_workspace::Workspace;
use serde_json::json;
use std::io::{self, IsTerminal};
use std::path::Path;

/// The answer; `None` without a terminal.
pub fn ask(question: &str) -> Result<Option<String>> {
    if !io::stdin().is_terminal() {
        return Ok(None);
    }
    eprint!("{question} ");
    if !io::stderr().is_terminal() {
        // Otherwise the command would seem to hang.
        let _ = std::fs::write("/dev/tty", format!("{question} "));
    }
    let mut line = String::new();
    io::stdin().read_line(&mut line).map_err(doing("read the answer"))?;
    Ok(Some(line.trim().to_owned()))
}

/// Shows what a root document changes, even with `--quiet`. Gives whether the user agreed, by `yes` or at a
/// terminal, and fails if they declined.
pub fn confirm(tree: &Path, proposal: &Proposal, root: &Root, yes: bool) -> Result<bool> {
    show_changes(tree, proposal, root);
    if yes {
        return Ok(true);
    }
    agree("Compare new fingerprints with their owners. Sign this root?")
}

/// Shows the changes that `cairn review` has not shown to this person, even with `--quiet`. At a terminal it asks
/// for consent to those, to a step back, and to parts that could not be shown.
pub fn confirm_changes(workspace: &Workspace, person: &str, changes: &[Change<'_>]) -> Result<()> {
    let (fetch, other) = (workspace.sources(true)?, workspace.on(workspace.platform().other()));
    let write = |text: &str| eprint!("{text}");
    let out = Review { searches_large_sources: false, ..workspace.review(&fetch, &write)? };
    let (shown, mut needs_consent) = (Shown::read(out.store), false);
    for change in changes {
        let is_step_back = matches!(change, Change::Definition(_, Comparison { step_back: Some(_), .. }));
        match shown.omissions(person, change) {
            Some(0) if !is_step_back => continue,
            Some(parts) if !is_step_back => {
                out.line(&format!(
                    "{}: cairn review marked {} \"not shown\"",
                    change.title(),
                    count(parts, "part")
                ));
            }
            _ => {
                let side = if change.platform() == workspace.platform() { workspace } else { &other };
                if let Err(why) = side.show_change(&out, change) {
                    out.omit(&format!("the rest of {}: {}", change.title(), why.what));
                    out.line(&format!(
                        "To see it: cairn {}review {}",
                        side.scope().platform_option(),
                        change.name()
                    ));
                }
            }
        }
        needs_consent = true;
    }
    if needs_consent {
        agree("Your signature covers all of the above. Sign?")?;
    }
    Ok(())
}

/// Warns that a step would lock out users. At a terminal, it fails unless the user goes ahead.
pub fn confirm_lockout(why: &str, output: Output) -> Result<()> {
    output.warn(&format!("{why}; cairn status says what is missing"));
    agree_or("Continue anyway?", Failure::failed("stopped, so users keep their images").suggest("status"))
        .map(drop)
}

/// Shows the unsigned advice that is new, even with `--quiet`. At a terminal, it fails unless the user agrees.
pub fn confirm_advice(advice: &Advice) -> Result<()> {
    let unseen = advice.unseen();
    if !unseen.is_empty() {
        eprintln!(
            "Nobody has signed these new lines, and users will follow them:\n  {}",
            unseen.join("\n  ")
        );
        agree_or(
            "Publish them?",
            Failure::failed("nothing was published").hint("correct the file, or revert it in git"),
        )?;
    }
    advice.remember()
}

fn agree(question: &str) -> Result<bool> {
    agree_or(question, Failure::failed("nothing was signed"))
}

/// Returns false without a terminal, and fails if the user declines.
fn agree_or(question: &str, declined: Failure) -> Result<bool> {
    match ask(&format!("{question} [y/N]"))? {
        Some(answer) if !matches!(answer.to_lowercase().as_str(), "y" | "yes") => Err(declined),
        answer => Ok(answer.is_some()),
    }
}

pub fn show_changes(tree: &Path, proposal: &Proposal, root: &Root) {
    eprintln!("{}", proposal.changes(root, &|path, hash| earlier(tree, path, hash)).join("\n"));
}

/// The result of a command that has written a root document.
pub fn show_proposed(root: &Root, output: Output) {
    output.result(
        &format!("root {}", root.version),
        json!({"event": "root-proposed", "version": root.version}),
    );
}
