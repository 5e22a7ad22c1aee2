//! What a root document changes, for the person who is about to sign it.

use super::Proposal;
use cairn_core::text::{count, visible_line};
use cairn_core::{Digest, date};
use cairn_trust::{MAX_FILE, Person, Role, Root, Statement, envelope};
use std::collections::BTreeSet;

const LOST_KEY: &str = "Warning: every root signer must sign each change, so one lost key is final: the team would \
                        have to start over with a new fingerprint. Add another person, or a spare key for each.";

/// Finds an earlier version of a file of the tree by its path and hash.
pub(super) type Earlier<'a> = &'a dyn Fn(&str, Digest) -> Option<Vec<u8>>;

impl Proposal {
    /// Compares with the accepted root, never with an unsigned one. A file whose earlier version cannot be found
    /// is shown whole.
    pub fn changes(&self, root: &Root, earlier: Earlier<'_>) -> Vec<String> {
        let fingerprint = root.fingerprint();
        let mut lines =
            vec![format!("Root {}, valid until {}: {fingerprint}", root.version, date::show(root.expires))];
        // "Unchanged" says nothing to somebody who has never seen the root before.
        let is_familiar =
            self.known.is_some() || self.accepted.as_ref().is_none_or(|before| !root.renews(before));
        let accepted = self.accepted.as_ref().filter(|before| is_familiar && *before != root);
        if accepted.is_some_and(|before| root.renews(before)) {
            lines.push("People, keys and policy are unchanged.".to_owned());
            return lines;
        }
        lines.extend(section("Who signs roots:", accepted.map(signers), &signers(root)));
        let (old, new) = (accepted.map(|before| before.files.clone()).unwrap_or_default(), &root.files);
        let copies =
            accepted.map(|before| self.files.as_listed(&self.evidence, before).0).unwrap_or_default();
        let paths: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
        for path in paths.into_iter().filter(|path| old.get(*path) != new.get(*path)) {
            let Some(bytes) = self.files.0.get(path) else {
                lines.push(format!("trust/{path} is removed."));
                continue;
            };
            let before =
                copies.get(path).cloned().or_else(|| earlier(&format!("trust/{path}"), *old.get(path)?));
            let heading = match accepted {
                None => format!("trust/{path}:"),
                Some(_) if old.contains_key(path) => format!("trust/{path} has changed:"),
                Some(_) => format!("trust/{path} is new:"),
            };
            lines.extend(section(
                &heading,
                before.map(|bytes| self.describe(path, &bytes)),
                &self.describe(path, bytes),
            ));
        }
        lines.extend(self.ended_objections(|path| old.get(path) != new.get(path)));
        lines.extend(self.warning_of_loss(root));
        lines.extend(self.shortages(root));
        lines.iter().map(visible_line).collect()
    }

    /// A file as lines that each make sense alone.
    fn describe(&self, path: &str, bytes: &[u8]) -> Vec<String> {
        let text = String::from_utf8_lossy(bytes);
        let id = path.split('/').nth(1).unwrap_or_default();
        let mut keys = self.people.get(id).into_iter().flat_map(|person| &person.keys);
        if path.ends_with("/person.toml") {
            Person::parse(id, &text).map(|person| describe_person(&person, &text)).unwrap_or_default()
        } else if path.ends_with(".kept") {
            vec![format!("what still counts of this key: {}", count(text.lines().count(), "statement"))]
        } else if let Some(key) = keys.find(|key| path == format!("keys/{id}/{}", key.file)) {
            vec![format!("the public key {}", key.fingerprint)]
        } else if path == cairn_trust::past::FILE {
            let (releases, ended): (Vec<_>, Vec<_>) =
                text.lines().partition(|line| line.starts_with("released "));
            let known = format!("what stays known: {}", count(releases.len(), "earlier release"));
            std::iter::once(known).chain(ended.into_iter().map(str::to_owned)).collect()
        } else if path == "policy.toml" {
            cairn_trust::policy::settings(&text)
        } else {
            vec![Digest::of(bytes).to_string()]
        }
    }

    /// Disputes and withdrawals that stop counting because their keys are revoked.
    fn ended_objections(&self, has_changed: impl Fn(&str) -> bool) -> Vec<String> {
        let describe = |path: &String| {
            let bytes = self.evidence.read(path, MAX_FILE).ok()?;
            let kind = match envelope::peek(&bytes)? {
                Statement::Dispute(_) => "dispute",
                Statement::Withdrawal(_) => "withdrawal",
                _ => return None,
            };
            let signed = self.keyring.open(&bytes, path).ok()?;
            let (Person { id, .. }, key) = self.people.owner(&signed.fingerprint)?;
            let is_affected =
                has_changed(&format!("keys/{id}/person.toml")) || has_changed(&key.kept_list(id, 1));
            if !is_affected || key.covers(&signed.digest) {
                return None;
            }
            Some(format!("Note: this voids {id}'s {kind} in {path}."))
        };
        self.evidence.signature_paths().unwrap_or_default().iter().filter_map(describe).collect()
    }

    /// Thresholds that the remaining people cannot reach.
    fn shortages(&self, root: &Root) -> Vec<String> {
        let active = |role| self.people.active(role, self.now);
        let [maintainers, reviewers, reproducers] =
            [Role::Maintainer, Role::Reviewer, Role::Reproducer].map(|role| active(role).count());
        let organisations =
            BTreeSet::from_iter(active(Role::Reproducer).map(|person| &person.organisation)).len();
        let for_podman = active(Role::Reproducer).filter(|person| person.has_openpgp_key(self.now)).count();
        let mut needs = BTreeSet::from([("maintainers", maintainers, self.policy.snapshot.threshold)]);
        for (_, group) in self.policy.groups() {
            needs.extend([
                ("maintainers", maintainers, group.maintainers),
                ("reviewers", reviewers, group.reviewers),
                ("reproducers", reproducers, group.reproducers),
                ("organisations", organisations, group.organisations),
                ("reproducers with OpenPGP keys (for podman)", for_podman, group.reproducers),
            ]);
        }
        let short = needs.into_iter().filter(|(_, have, need)| have < need);
        let mut lines: Vec<String> = short
            .map(|(what, have, need)| {
                format!("Note: new images need {need} {what}, and the team has {have}.")
            })
            .collect();
        if root.threshold == root.people.len() && root.people.values().any(|keys| keys.len() == 1) {
            lines.push(LOST_KEY.to_owned());
        }
        let majority = root.people.len() / 2 + 1;
        if root.threshold < majority {
            let remedy = format!("cairn policy propose --threshold {majority}");
            lines.push(format!(
                "Note: the threshold is not a majority of root signers. To raise it: {remedy}"
            ));
        }
        lines
    }
}

/// The lines that went and came, or all of them if there is nothing to compare with.
fn section(heading: &str, old: Option<Vec<String>>, new: &[String]) -> Vec<String> {
    let mut lines = vec![heading.to_owned()];
    if let Some(old) = old {
        lines.extend(old.iter().filter(|line| !new.contains(line)).map(|line| format!("  - {line}")));
        lines.extend(new.iter().filter(|line| !old.contains(line)).map(|line| format!("  + {line}")));
    }
    if lines.len() == 1 {
        lines.extend(new.iter().map(|line| format!("    {line}")));
    }
    lines
}

fn signers(root: &Root) -> Vec<String> {
    let keys =
        root.people.iter().flat_map(|(person, keys)| keys.iter().map(move |key| format!("{person} {key}")));
    std::iter::once(format!("threshold {} of {}", root.threshold, root.people.len())).chain(keys).collect()
}

fn describe_person(person: &Person, text: &str) -> Vec<String> {
    let roles: Vec<String> = person.roles.iter().map(|role| format!("{role:?}").to_lowercase()).collect();
    let mut lines = vec![format!("{} of {}: {}", person.name, person.organisation, roles.join(", "))];
    for key in &person.keys {
        let revoked =
            key.revoked.map(|day| format!(", revoked on {}", date::show(day.0))).unwrap_or_default();
        lines.push(format!(
            "key {}, {} to {}{revoked}",
            key.fingerprint,
            date::show(key.not_before.0),
            date::show(key.not_after.0)
        ));
    }
    lines.extend(
        text.lines()
            .filter_map(|line| line.strip_prefix('#'))
            .map(|remark| format!("unchecked remark:{remark}")),
    );
    lines
}
