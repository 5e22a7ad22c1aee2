//! Questions at a terminal, and what is shown of a root document  before it is signed.

use super::Output;
use crate::args::Consent;
use cairn_core::failure::{Failure, Result, doing};
use cairn_publish::advice::Advice;
use cairn_review::history::earlier;
use cairn_sign::policy::{Proposal, SeenRoot};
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

impl Consent {
    /// Fails with `declined` unless the user says yes. No answer is no, so a script has to say yes in advance.
    pub fn agree(self, question: &str, declined: Failure) -> Result<()> {
        if self.yes {
            return Ok(());
        }
        match ask(&format!("{question} [y/N]"))? {
            Some(answer) if matches!(answer.to_lowercase().as_str(), "y" | "yes") => Ok(()),
            Some(_) => Err(declined),
            // The variable counts only here: one that was left in a profile must not silence a terminal.
            None if std::env::var_os("CAIRN_YES").is_some_and(|value| value == "1") => Ok(()),
            None => Err(Failure::usage(declined.what)
                .cause(format!("there is no terminal to ask: {question}"))
                .hint("to answer yes, run the command again with --yes")),
        }
    }
}

/// Shows what a root document changes, even with `--quiet`, and asks unless it is a plain renewal.
pub fn confirm_root<'a>(
    tree: &Path,
    proposal: &Proposal,
    root: &'a Root,
    person: &'a str,
    consent: Consent,
) -> Result<SeenRoot<'a>> {
    proposal.show(root, person, &|path, hash| earlier(tree, path, hash), |lines, needs_consent| {
        eprintln!("{}", lines.join("\n"));
        // A first root binds nobody until people pass on its fingerprint, so a script may found a team.
        let is_founded_by_script = proposal.is_first_ceremony() && !io::stdin().is_terminal();
        if !needs_consent || is_founded_by_script {
            return Ok(());
        }
        let question = "Compare new fingerprints with their owners. Sign this root?";
        consent.agree(question, Failure::failed("nothing was signed"))
    })
}

/// Warns that a step would lock out users, and fails unless the user goes ahead.
pub fn confirm_lockout(why: &str, consent: Consent, output: Output) -> Result<()> {
    output.warn(&format!("{why}; cairn status says what is missing"));
    consent
        .agree("Continue anyway?", Failure::failed("stopped, so users keep their images").suggest("status"))
}

/// Shows the unsigned advice that is new, even with `--quiet`, and fails unless the user agrees.
pub fn confirm_advice(advice: &Advice, consent: Consent) -> Result<()> {
    let unseen = advice.unseen();
    if !unseen.is_empty() {
        eprintln!(
            "Nobody has signed these new lines, and users will follow them:\n  {}",
            unseen.join("\n  ")
        );
        let declined = Failure::failed("nothing was published").hint("correct the file, or revert it in git");
        consent.agree("Publish them?", declined)?;
    }
    advice.remember()
}

/// The result of a command that has written a root document.
pub fn show_proposed(root: &Root, output: Output) {
    output.result(
        &format!("root {}", root.version),
        json!({"event": "root-proposed", "version": root.version}),
    );
}
