//! Questions at a terminal, and what is shown of a root document before it is signed.

use super::Output;
use cairn_core::failure::{Failure, Result, doing};
use cairn_packaging::review::history::earlier;
use cairn_sign::policy::Proposal;
use cairn_trust::statement::Root;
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
    match ask("Compare new fingerprints with their owners. Sign this root? [y/N]")? {
        Some(answer) if !matches!(answer.to_lowercase().as_str(), "y" | "yes") => {
            Err(Failure::failed("nothing was signed"))
        }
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
