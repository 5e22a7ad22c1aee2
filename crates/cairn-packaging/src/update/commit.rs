//! Building and testing updates, and committing them.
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
use cairn_core::store::{Store, TempDir};
use cairn_core::text::count;
use cairn_core::tree::{Name, Tree};
use cairn_fetch::git::Git;
use cairn_fetch::program;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

/// The parts of a tree that an update changes.
const PARTS: [&str; 4] = ["packages", "digests", "mirrors.tsv", "provenance"];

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
        .text(&[&["status", "--porcelain", "--"][..], &PARTS].concat())
        .map_err(|error| Failure::from(error).suggest("update --write    # without git"))?;
    if !changed.is_empty() {
        return Err(Failure::failed("the tree has uncommitted changes")
            .cause(changed.trim_end())
            .hint("commit them, or: git stash --include-untracked"));
    }
    Git::Clone(root).text(&["var", "GIT_COMMITTER_IDENT"])?;
    Ok(())
}

pub(super) fn load_tree(root: &Path) -> Result<Tree> {
    Tree::load(&root.join("packages")).map_err(doing("read the changed tree"))
}

/// A copy of the tree at one commit.
pub(super) struct Draft {
    copy: TempDir,
    head: String,
}

impl Draft {
    pub fn of(packager: &Packager<'_>) -> Result<Draft> {
        let (copy, head) = (packager.scratch()?, Git::Clone(packager.root).text(&["rev-parse", "HEAD"])?);
        let parts = PARTS.iter().map(|name| packager.root.join(name)).filter(|part| part.exists());
        program::run(Command::new("cp").arg("-RHp").args(parts).arg(copy.path()))?;
        Ok(Draft { copy, head })
    }

    pub fn root(&self) -> &Path {
        self.copy.path()
    }
}

/// Why a draft was not committed.
pub(super) struct Rejection {
    pub failure: Failure,
    /// The package whose build, test or digest was at fault.
    pub broken: Option<Name>,
}

impl From<Failure> for Rejection {
    fn from(failure: Failure) -> Rejection {
        Rejection { failure, broken: None }
    }
}

type Attempt<T> = std::result::Result<T, Rejection>;

impl Builder<'_> {
    /// `updates` have been written to the draft, in this order.
    pub(super) fn commit(
        &self,
        packager: &Packager<'_>,
        draft: Draft,
        updates: &[(&Proposal, Plan)],
    ) -> Attempt<()> {
        let (mut files, mut edited) = (BTreeMap::new(), BTreeSet::new());
        for (_, plan) in updates {
            files.extend(plan.files.clone());
            edited.extend(plan.edits.iter().map(|edit| edit.package.clone()));
        }
        let (rebuilt, tests) = self.build(draft.root(), edited)?;
        for path in rebuilt.iter().map(|name| format!("digests/{}.txt", name.group())) {
            let text = fs::read_to_string(draft.root().join(&path)).map_err(doing(format!("read {path}")))?;
            files.insert(path, text);
        }
        let mut message = subject(updates);
        message.extend(updates.iter().map(|(proposal, plan)| describe(packager, proposal, plan)));
        message +=
            &format!("Rebuilt {}; {} passed.\n", count(rebuilt.len(), "package"), count(tests, "test"));
        require_clean(packager.root)?;
        if Git::Clone(packager.root).text(&["rev-parse", "HEAD"]).map_err(Failure::from)? != draft.head {
            return Err(Failure::failed("another commit was made during the build").into());
        }
        Ok(commit_files(packager, &files, &message)?)
    }

    /// Builds and tests all that is affected, and records the digests. Returns the packages and the number of tests.
    fn build(&self, root: &Path, edited: BTreeSet<Name>) -> Attempt<(BTreeSet<Name>, usize)> {
        let tree = load_tree(root)?;
        let mut digests = Digests::load(&root.join("digests")).map_err(doing("read the digests"))?;
        let order = graph::order(&tree, &graph::sound(&tree)).map_err(doing("order the packages"))?;
        let mut rebuilt = graph::affected(&order, edited.clone());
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
            if let Some((name, error)) = attempt.failed.first() {
                let package = tested.iter().find(|package| package.test() == *name).unwrap_or(name);
                return Err(Rejection { failure: error.into(), broken: Some(package.clone()) });
            }
            for record in attempt.built.iter().map(|built| &built.record) {
                if rebuilt.contains(&record.name) {
                    digests.set(
                        record.name.clone(),
                        Entry { image: record.image, version: version_field(Some(&record.version)) },
                    );
                } else if digests.get(&record.name).is_some_and(|entry| entry.image != record.image) {
                    let what = format!("{}, which it needs, differs from its recorded digest", record.name);
                    return Err(Rejection {
                        failure: Failure::failed(what),
                        broken: Some(record.name.clone()),
                    });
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

fn subject(updates: &[(&Proposal, Plan)]) -> String {
    let [(_, plan)] = updates else {
        return format!("packages: apply {} fixes that share a rebuild\n", updates.len());
    };
    let first = &plan.edits[0];
    match first.to.split(',').count() {
        1 => format!("{}: update to {}\n", first.package, first.to),
        sources => format!("{}: update {sources} sources\n", first.package),
    }
}

/// The paragraphs of a commit message about one update.
fn describe(packager: &Packager<'_>, proposal: &Proposal, plan: &Plan) -> String {
    let (mut text, cves) = ("\n".to_owned(), cves::of(packager, proposal, plan));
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
