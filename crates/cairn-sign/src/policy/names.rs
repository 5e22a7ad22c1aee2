//! The names in a policy that verifiers never compare with anything. A misspelt group would silently get the default
//! thresholds. Only proposals are checked, so roots that are signed already stay valid.

use super::Proposal;
use cairn_core::text::visible_line;
use cairn_core::tree::application::{GROUP, is_tree};
use cairn_core::{Digest, Failure, Result};
use std::fs;

/// `cairn policy setup` names this group in `[sets]` before a tree has it.
const PALLETS: &str = "pallet";

impl Proposal {
    pub fn check_names(&self) -> Result<()> {
        let repository = &self.policy.repository;
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_:[]/".contains(&byte);
        // Correcting the name voids every vote, which a mere renewal must not force.
        if self.changes_policy() && (repository.contains("//") || !repository.bytes().all(is_allowed)) {
            let what = format!("trust/policy.toml: the repository {} is not valid", visible_line(repository));
            return Err(Failure::usage(what).hint("write it as HOST/PATH, without https://"));
        }
        let tables = self.policy.groups().map(|(name, _)| name).filter(|name| *name != "default");
        let per_image = self.policy.per_image().iter().filter(|name| *name != PALLETS);
        let present = self.present_groups();
        let Some(unknown) = tables.chain(per_image).find(|name| !present.contains(name)) else {
            return Ok(());
        };
        let what =
            format!("trust/policy.toml names the group {}, which has no package", visible_line(unknown));
        let hint = match present.is_empty() {
            true => "remove the name, or add the packages first".to_owned(),
            false => format!("remove the name, or change it to one of {}", visible_line(present.join(", "))),
        };
        Err(Failure::usage(what).hint(hint))
    }

    /// Whether `trust/policy.toml` differs from the one that the accepted root lists.
    pub(super) fn changes_policy(&self) -> bool {
        let listed = self.accepted.as_ref().and_then(|root| root.files.get("policy.toml").copied());
        listed != self.files.0.get("policy.toml").map(|bytes| Digest::of(bytes))
    }

    fn present_groups(&self) -> Vec<String> {
        if !is_tree(&self.evidence.path("")) {
            return vec![GROUP.to_owned()];
        }
        let list = |directory| fs::read_dir(directory).into_iter().flatten().flatten();
        let mut groups: Vec<String> = list(self.evidence.path("packages"))
            .filter(|group| list(group.path()).any(|package| package.path().is_dir()))
            .map(|group| group.file_name().to_string_lossy().into_owned())
            .collect();
        groups.sort();
        groups
    }
}
