//! `cairn sign --snapshot`: the whole set as `digests/` has it now, without the images that
//! somebody objects to, and with the names of these objections: who removes their files
//! changes nothing.

use super::Session;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::graph::definition_list;
use cairn_core::tree::Tree;
use cairn_trust::date::DAY;
use cairn_trust::people::Role;
use cairn_trust::quorum::{Question, disputed, open};
use cairn_trust::statement::{Entry, Named, Snapshot, Statement};
use cairn_trust::trust_state::TrustState;
use cairn_trust::{folder, freshness, inputs, judge};
use std::collections::BTreeSet;

impl Session<'_> {
    /// Signs the newest snapshot if it says what the tree says; otherwise makes the next.
    /// Returns a line that names it.
    pub fn snapshot(&mut self, tree: &Tree, memory: TrustState) -> Result<String> {
        self.needs(Role::Maintainer)?;
        let root = self.root;
        let numbers = folder::numbered(&root.join("snapshots")).map_err(doing("read snapshots/"))?;
        let newest = numbers.last().copied().unwrap_or(0);
        if let Some(seen) = memory.snapshot.filter(|seen| seen.number > newest) {
            return Err(Failure::failed(format!(
                "snapshot {} was seen here, and the tree lacks it",
                seen.number
            ))
            .cause("it may name objections that must not be forgotten")
            .hint(format!("git pull, or bring snapshots/{} back", seen.number)));
        }
        self.keep_definitions(tree)?;
        let former = freshness::former(self.trust, root, self.now).map_err(doing("read snapshots/"))?;
        let (entries, objections) = self.set(&former)?;
        let current = former.into_iter().find(|s| {
            s.number == newest
                && (&s.entries, &s.objections) == (&entries, &objections)
                && s.expires > self.now
        });
        let snapshot = match current {
            Some(snapshot) => snapshot,
            None => {
                let created = self.now;
                let days = i64::from(self.trust.policy.maximum_age.snapshot_days);
                Snapshot { number: newest + 1, created, expires: created + days * DAY, entries, objections }
            }
        };
        let folder = root.join("snapshots").join(snapshot.number.to_string());
        let name = self.signer.file_name("snapshot");
        let said = format!("snapshot {} ({} images)", snapshot.number, snapshot.entries.len());
        self.write_in(&folder, &name, &Statement::Snapshot(snapshot))?;
        Ok(said)
    }

    /// Stores what each recorded image is built from, for when the tree has moved on.
    fn keep_definitions(&self, tree: &Tree) -> Result<()> {
        if let Some((name, error)) =
            tree.broken.iter().find(|(name, _)| self.gate.recorded().contains_key(*name))
        {
            return Err(Failure::failed(format!(
                "{name} cannot be read, and a snapshot without it would withdraw it"
            ))
            .because(error));
        }
        for subject in self.gate.subjects().iter().filter(|subject| subject.image.is_some()) {
            if inputs::text(self.root, &subject.definition).is_none() {
                let text = definition_list(&tree.packages[&subject.name], &subject.needs);
                write_whole(&inputs::path(self.root, &subject.definition), text.as_bytes())?;
            }
        }
        Ok(())
    }

    /// The images that nobody objects to, and every open objection: in the tree, or named by
    /// a former snapshot.
    fn set(&self, former: &[Snapshot]) -> Result<(Vec<Entry>, Vec<Named>)> {
        let named: BTreeSet<Named> = former.iter().flat_map(|s| s.objections.iter().cloned()).collect();
        let mut entries = Vec::new();
        let mut objections = named.clone();
        objections.retain(|o| self.trust.people.may_object(&o.person));
        let recorded = self.gate.subjects().iter().filter_map(|s| Some(s.question(s.image?, self.now)));
        let current: Vec<Question> = recorded.collect();
        let defined: BTreeSet<_> = current.iter().map(|question| question.definition).collect();
        // An objection to the version before must outlive its file, too.
        let before =
            former.iter().flat_map(|s| &s.entries).filter(|entry| !defined.contains(&entry.definition));
        for question in before.filter_map(|entry| Question::about(entry, self.now)).chain(current) {
            let question = Question { named: named.iter().cloned().collect(), ..question };
            let found = self
                .trust
                .signatures(self.root, &question.name, &question.definition)
                .map_err(doing(format!("read the signatures of {}", question.name)))?;
            let (signed, rules) = (&found.signed, self.trust.rules());
            objections.retain(|o| (o.definition, &o.platform) != (question.definition, &question.platform));
            objections.extend(open(&question, signed, rules).into_iter().map(|o| Named {
                definition: question.definition,
                platform: question.platform.clone(),
                person: o.person,
                statement: o.statement,
            }));
            match disputed(&question, signed, rules) {
                _ if !defined.contains(&question.definition) => {}
                Some(why) => self.output.note(&format!("{}: left out: {why}", question.name)),
                None => entries.push(judge::entry(&question)),
            }
        }
        entries.sort_by(|a, b| (&a.name, &a.platform).cmp(&(&b.name, &b.platform)));
        Ok((entries, objections.into_iter().collect()))
    }
}
