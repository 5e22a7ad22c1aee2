//! Building and testing an update, and committing it.
//!
//! The build runs on a copy of the tree, so neither a failure nor an interruption leaves a change behind.

use super::plan::Plan;
use super::{Proposal, cves};
use crate::Packager;
use cairn_build::{Engine, Options, Sources};
use cairn_core::atomic::write_whole;
use cairn_core::digests::{Digests, Entry, version_field};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::graph;
use cairn_core::store::Store;
use cairn_core::text::count;
use cairn_core::tree::{Name, Tree};
use cairn_fetch::git::Git;
use cairn_fetch::program;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

/// What a build needs besides the tree.
pub struct Builder<'a> {
    pub store: Arc<Store>,
    pub sources: Arc<dyn Sources>,
    pub options: Options,
    /// Connects an engine to the progress display.
    pub watch: &'a dyn Fn(&mut Engine),
}

/// Fails if a commit would not be possible after hours of building, or would not hold what was built.
pub fn require_clean(root: &Path) -> Result<()> {
    let changed = Git::Clone(root)
        .text(&["status", "--porcelain", "--", "packages", "digests", "mirrors.tsv", "provenance"])
        .map_err(|error| Failure::from(error).suggest("update --write    # without git"))?;
    if !changed.is_empty() {
        return Err(Failure::failed("the tree has uncommitted changes")
            .cause(changed.trim_end())
            .hint("commit them, or: git stash --include-untracked"));
    }
    Git::Clone(root).text(&["var", "GIT_COMMITTER_IDENT"])?;
    Ok(())
}

/// The changed packages, and all that are built from them.
pub(super) fn affected(tree: &Tree, changed: BTreeSet<Name>) -> Result<BTreeSet<Name>> {
    let order = graph::order(tree, &graph::sound(tree)).map_err(doing("order the packages"))?;
    Ok(graph::affected(&order, changed))
}

impl Builder<'_> {
    pub(super) fn commit(&self, packager: &Packager<'_>, proposal: &Proposal, plan: &Plan) -> Result<()> {
        let (root, copy) = (packager.root, packager.scratch()?);
        let head = Git::Clone(root).text(&["rev-parse", "HEAD"])?;
        let parts = ["packages", "digests"].map(|name| root.join(name));
        program::run(
            Command::new("cp").arg("-RHp").args(parts.iter().filter(|part| part.exists())).arg(copy.path()),
        )?;
        Packager { root: copy.path(), ..*packager }.write(&plan.files)?;
        let (rebuilt, tests) = self.build(copy.path(), plan)?;
        let mut files = plan.files.clone();
        for path in rebuilt.iter().map(|name| format!("digests/{}.txt", name.group())) {
            let text = fs::read_to_string(copy.path().join(&path)).map_err(doing(format!("read {path}")))?;
            files.insert(path, text);
        }
        let checks =
            format!("Rebuilt {}; {} passed.\n", count(rebuilt.len(), "package"), count(tests, "test"));
        let message = message(packager, proposal, plan) + &checks;
        require_clean(root)?;
        if Git::Clone(root).text(&["rev-parse", "HEAD"])? != head {
            return Err(Failure::failed("another commit was made during the build"));
        }
        commit_files(packager, &files, &message)
    }

    /// Builds and tests all that the plan affects, and records the digests. Returns the packages and the number of tests.
    fn build(&self, root: &Path, plan: &Plan) -> Result<(BTreeSet<Name>, usize)> {
        let tree = Tree::load(&root.join("packages")).map_err(doing("read the changed tree"))?;
        let mut digests = Digests::load(&root.join("digests")).map_err(doing("read the digests"))?;
        let edited: BTreeSet<Name> = plan.edits.iter().map(|edit| edit.package.clone()).collect();
        let mut rebuilt = affected(&tree, edited.clone())?;
        rebuilt.retain(|name| edited.contains(name) || digests.get(name).is_some());
        let tested: BTreeSet<Name> =
            rebuilt.iter().filter(|name| tree.tests.contains_key(name)).cloned().collect();
        let mut engine = Engine::new(
            self.store.clone(),
            Arc::new(tree.with_tests()),
            Options { update: true, ..self.options.clone() },
        );
        engine.load_digests(&root.join("digests")).map_err(|error| Failure::from(&error))?;
        (engine.sources, engine.targets) = (self.sources.clone(), rebuilt.clone());
        (self.watch)(&mut engine);
        // The package's own test comes before hours of rebuilding its users.
        for names in [&edited, &rebuilt] {
            let targets: Vec<Name> =
                names.iter().cloned().chain(names.intersection(&tested).map(Name::test)).collect();
            let attempt = engine.attempt(&targets).map_err(|error| Failure::from(&error))?;
            if let Some((_, error)) = attempt.failed.first() {
                return Err(error.into());
            }
            for record in attempt.built.iter().map(|built| &built.record) {
                if rebuilt.contains(&record.name) {
                    digests.set(
                        record.name.clone(),
                        Entry { image: record.image, version: version_field(Some(&record.version)) },
                    );
                } else if digests.get(&record.name).is_some_and(|entry| entry.image != record.image) {
                    return Err(Failure::failed(format!(
                        "{}, which it needs, differs from its recorded digest",
                        record.name
                    )));
                }
            }
        }
        rebuilt
            .iter()
            .try_for_each(|name| digests.save(name.group()))
            .map_err(doing("record the digests"))?;
        Ok((rebuilt, tested.len()))
    }
}

fn message(packager: &Packager<'_>, proposal: &Proposal, plan: &Plan) -> String {
    let (first, cves) = (&plan.edits[0], cves::of(packager, proposal, plan));
    let what = match first.to.split(',').count() {
        1 => format!("to {}", first.to),
        sources => count(sources, "source"),
    };
    let mut text = format!("{}: update {what}\n\n", first.package);
    for edit in &plan.edits {
        text.extend(
            edit.from
                .split(',')
                .zip(edit.to.split(','))
                .map(|(from, to)| format!("{} {from} -> {to}\n", edit.package)),
        );
    }
    text.push('\n');
    text.extend(cves.fixed.iter().map(|cve| format!("Fixes {cve}\n")));
    text.extend(cves.not_applied.iter().map(|cve| format!("Debian's fix for {cve} is not applied\n")));
    text.extend(
        cves.is_incomplete.then_some("A changelog could not be read, so CVEs may be missing here.\n"),
    );
    text.extend(plan.remarks.iter().map(|remark| format!("Note: {remark}.\n")));
    text
}

/// Commits exactly these files. If git refuses, for example because of a hook, they are restored.
fn commit_files(packager: &Packager<'_>, files: &BTreeMap<String, String>, message: &str) -> Result<()> {
    let root = packager.root;
    let paths: Vec<&str> = files.keys().map(String::as_str).collect();
    let before: Vec<_> = paths.iter().map(|path| (root.join(path), fs::read(root.join(path)).ok())).collect();
    let on_paths = |arguments: &[&str]| {
        Git::Clone(root).text(&[arguments, &["--"], &paths].concat()).map_err(Failure::from)
    };
    let result = packager
        .write(files)
        .and_then(|()| on_paths(&["add"]))
        .and_then(|_| on_paths(&["commit", "--quiet", "-m", message]));
    if result.is_err() {
        for (path, bytes) in before {
            match bytes {
                Some(bytes) => write_whole(&path, &bytes)?,
                None => drop(fs::remove_file(path)),
            }
        }
        on_paths(&["reset", "--quiet"])?;
    }
    result.map(drop)
}
