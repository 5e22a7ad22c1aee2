//! Keeps `trust/past.txt`, so that a new root forgets nothing that a quorum has released or ended. The proposer writes
//! the file, and each signer's cairn checks it against the accepted root.

use super::Proposal;
use cairn_core::date::DAY;
use cairn_core::text::{count, visible_line};
use cairn_core::{Failure, Result};
use cairn_trust::past::FILE;
use cairn_trust::{Past, Root, TrustFiles, decided};
use std::collections::BTreeSet;

impl Proposal {
    /// Sets the file in memory to what the accepted root has in it, and what `root` would otherwise forget.
    pub(super) fn record_past(&mut self, root: &Root) {
        self.set_past(&self.accepted_files().map(|(_, files)| files.past()).unwrap_or_default());
        let mut past = self.files.past();
        // Junk in the tree must not stop a revocation. The signers are warned instead.
        past.0.extend(self.forgotten_by(root).unwrap_or_default());
        self.set_past(&past);
    }

    /// Fails if the file claims a decision that the accepted root does not show. One proposer could otherwise end a
    /// withdrawal, or make up a release.
    pub(super) fn check_past(&self) -> Result<()> {
        let Some((accepted, files)) = self.accepted_files() else { return Ok(()) };
        let (claimed, recorded) = (self.files.past(), files.past());
        if claimed.0.is_subset(&recorded.0) {
            return Ok(());
        }
        let known = decided::under(&self.evidence, accepted, files, self.now).unwrap_or(recorded);
        match claimed.0.difference(&known.0).next() {
            None => Ok(()),
            Some(line) => Err(Failure::failed(format!(
                "trust/{FILE} has a line that no quorum in this clone has signed"
            ))
            .cause(visible_line(line))
            .hint("git pull")
            .suggest("policy propose    # writes the file again")),
        }
    }

    /// For the signer of a root that leaves a decision out.
    pub(super) fn warning_of_loss(&self, root: &Root) -> Option<String> {
        let what = match self.forgotten_by(root) {
            Ok(lines) if lines.is_empty() => return None,
            Ok(lines) => format!("forgets {} of earlier quorums", count(lines.len(), "decision")),
            Err(why) => format!("may forget what earlier quorums decided, because {}", why.what),
        };
        let command = self.command_to_record(root).unwrap_or("cairn policy propose".to_owned());
        Some(format!("Warning: this root {what}. To record them, propose it again with {command}."))
    }

    /// The command that proposes the same root again, if it leaves out a decision. The accepted root stays in force
    /// while this one is pending, so its quorums go on deciding.
    pub fn command_to_record(&self, root: &Root) -> Option<String> {
        let days = u32::try_from(root.expires.saturating_sub(self.now + 1) / DAY + 1).ok()?;
        // A command that would fail must not stand in the way of a revocation.
        let would_work = self.check_names().is_ok() && root.threshold <= self.roots_after(self.now).len();
        (would_work && !self.forgotten_by(root).ok()?.is_empty())
            .then(|| format!("cairn policy propose --threshold {} --days {days}", root.threshold))
    }

    fn forgotten_by(&self, root: &Root) -> Result<BTreeSet<String>> {
        let Some((accepted, files)) = self.accepted_files().filter(|(accepted, _)| !root.renews(accepted))
        else {
            return Ok(BTreeSet::new());
        };
        let under = |root, files| {
            decided::under(&self.evidence, root, files, self.now)
                .map_err(|why| Failure::failed(why.to_string()))
        };
        Ok(&under(accepted, files)?.0 - &under(root, self.files.clone())?.0)
    }

    fn accepted_files(&self) -> Option<(&Root, TrustFiles)> {
        self.accepted.as_ref().map(|root| (root, self.files.as_listed(&self.evidence, root)))
    }

    fn set_past(&mut self, past: &Past) {
        let text: String = past.0.iter().flat_map(|line| [line, "\n"]).collect();
        match text.is_empty() {
            true => self.files.0.remove(FILE),
            false => self.files.0.insert(FILE.to_owned(), text.into_bytes()),
        };
    }
}
