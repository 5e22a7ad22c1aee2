//! Removing a package's trees as soon as nothing needs them, so that a build needs disk for one package at a time.
//!
//! ```text
//! a package ends ──> somebody works on it? ──yes──> its trees are marked, and stay until `gc`
//!                            │ no
//!                            v
//!                  its trees are spare ──> each goes when no unfinished package wants it and nobody has claimed it
//! ```
//!
//! The steps of a package that failed or was interrupted stay until it is finished, whoever else shares them.
//! Images stay as blobs, from which a later build unpacks them again. Logs and records stay too.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use cairn_core::containerfile::{Kind, Recipe};
use cairn_core::digest::Digest;
use cairn_core::plan::ImageRef;
use cairn_core::store;
use cairn_core::tree::{self, Name};

use super::package::{Package, Use};
use super::{Built, Engine};
use crate::progress::Event;
use crate::steps::Key;

/// For each instruction that changes files, by its offset in the recipe: a hash of its text and of the instructions
/// that lead to it.
///
/// A step's key is known only once the steps before it have run. Its trail is known in advance, and tells which
/// packages may share the step. A wrong guess costs only disk or time.
pub fn trails(recipe: &Recipe) -> BTreeMap<u32, Digest> {
    let mut found = BTreeMap::new();
    let mut stages: Vec<(String, Digest)> = Vec::new();
    for (number, stage) in recipe.stages.iter().enumerate() {
        let base = stage.base.text.to_lowercase();
        let below = stages.iter().find(|(name, _)| *name == base);
        let mut trail = below.map_or(Digest::of(base.as_bytes()), |(_, trail)| *trail);
        for instruction in &stage.instructions {
            if !matches!(instruction.kind, Kind::Run(_) | Kind::Copy(_) | Kind::Add(_) | Kind::Workdir(_)) {
                continue;
            }
            let mut key = Key::new("trail");
            key.digest(&trail).text(&instruction.text);
            for (_, source) in
                stages.iter().filter(|(name, _)| instruction.text.contains(&format!("from={name}")))
            {
                key.digest(source);
            }
            trail = key.finish();
            found.insert(instruction.span.start, trail);
        }
        stages.push((stage.name.clone().unwrap_or_else(|| number.to_string()), trail));
    }
    found
}

/// All that a build of `package` may use.
fn uses(package: &tree::Package) -> BTreeSet<Use> {
    let steps = trails(&package.recipe).into_values().map(Use::Step);
    package.needs.images.keys().cloned().map(Use::Image).chain(steps).collect()
}

/// The key of the mark on a tree that somebody is working with.
fn mark(tree: &Digest) -> Digest {
    Key::of("kept tree", tree)
}

/// The removals of one build.
pub struct Cleanup<'a> {
    engine: &'a Engine,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// What each package that is not finished may use, and how many of them may use each thing.
    unfinished: BTreeMap<Name, BTreeSet<Use>>,
    wanted: BTreeMap<Use, usize>,
    spare: BTreeMap<Digest, BTreeSet<Use>>,
    /// Spare trees, each under one wanted use that keeps it. They are not looked at again until that use ends.
    waiting: BTreeMap<Use, Vec<Digest>>,
    /// The other spare trees.
    due: BTreeSet<Digest>,
}

impl State {
    fn release(&mut self, uses: impl IntoIterator<Item = Use>) {
        for purpose in uses {
            let count = self.wanted.entry(purpose.clone()).or_insert(1);
            *count -= 1;
            if *count == 0 {
                self.wanted.remove(&purpose);
                self.due.extend(self.waiting.remove(&purpose).unwrap_or_default());
            }
        }
    }
}

impl<'a> Cleanup<'a> {
    /// For a build of these packages.
    pub fn new<'n>(engine: &'a Engine, names: impl Iterator<Item = &'n Name>) -> Self {
        let unfinished = names.map(|name| (name.clone(), uses(&engine.tree.packages[name]))).collect();
        let mut state = State { unfinished, ..State::default() };
        for purpose in state.unfinished.values().flatten() {
            *state.wanted.entry(purpose.clone()).or_default() += 1;
        }
        Self { engine, state: Mutex::new(state) }
    }

    /// A package has ended. `built` is `None` if it failed; its steps then stay, for the next attempt.
    pub fn after(&self, package: Package<'_>, built: Option<&Built>) {
        let name = package.name;
        let mut used = package.used();
        let layers = built.iter().flat_map(|built| &built.record.layers);
        used.extend(layers.map(|layer| (*layer, Use::Image(ImageRef::Package(name.clone())))));
        if package.is_worked_on(built) {
            package.keep_trees();
            used.clear();
        }
        let is_over = built.is_some() || self.engine.options.discard_steps;
        if is_over {
            self.engine.store.end_begun(&package.attempt());
        }
        // Its own claim would stand in the way.
        drop(package);
        let mut state = self.state.lock().expect("no panic while it is held");
        if is_over && let Some(uses) = state.unfinished.remove(name) {
            state.release(uses);
        }
        for (tree, purpose) in used {
            state.spare.entry(tree).or_default().insert(purpose);
            state.due.insert(tree);
        }
        if let Err(error) = self.sweep(&mut state) {
            let text = format!("cannot remove its steps, so they stay until cairn gc: {error}");
            self.engine.progress.event(&Event::Warning { package: name.clone(), text });
        }
    }

    /// Nothing more is built. Only the steps of packages that did not finish are still worth keeping.
    pub fn finish(self) {
        let mut state = self.state.lock().expect("no panic while it is held");
        let uses = std::mem::take(&mut state.unfinished).into_values().flatten();
        state.release(
            uses.filter(|purpose| matches!(purpose, Use::Image(_)) || self.engine.options.discard_steps),
        );
        // `after` has warned of a store from which nothing can be removed.
        let _ = self.sweep(&mut state);
    }

    fn sweep(&self, State { wanted, spare, waiting, due, .. }: &mut State) -> Result<(), store::Error> {
        due.retain(|tree| {
            let Some(uses) = spare.get(tree) else { return false };
            let Some(purpose) = uses.iter().find(|purpose| wanted.contains_key(purpose)) else { return true };
            waiting.entry(purpose.clone()).or_default().push(*tree);
            false
        });
        if due.is_empty() {
            return Ok(());
        }
        let store = &self.engine.store;
        let removal = store.removal()?;
        for tree in due.clone() {
            if store.get_step(&mark(&tree))?.is_some() || removal.remove(&tree)? {
                spare.remove(&tree);
                due.remove(&tree);
            }
        }
        Ok(())
    }
}

impl Package<'_> {
    /// Whether somebody is likely to edit the package and build it again.
    fn is_worked_on(&self, built: Option<&Built>) -> bool {
        let (engine, name) = (self.engine, self.name);
        if engine.options.discard_steps {
            return false;
        }
        let is_named = engine.named.contains(&name.tested().unwrap_or_else(|| name.clone()));
        if is_named || engine.named.contains(name) || self.source.application.is_some() {
            return true;
        }
        let differs = |built: &Built| engine.recorded(&built.record.name) != Some(built.record.image);
        // An update rebuilds everything above the package that was edited.
        let only_follows = engine.options.update && self.needs.values().any(|need| differs(need));
        !name.is_test() && (engine.recorded(name).is_none() || built.is_some_and(differs) && !only_follows)
    }

    /// Marks the trees that it has used, so that only `gc` removes them.
    pub(super) fn keep_trees(&self) {
        let store = &self.engine.store;
        for key in self.used().iter().map(|(tree, _)| mark(tree)) {
            if matches!(store.get_step(&key), Ok(None)) {
                // Without the mark, the step may have to run again.
                let _ = store.put_step(&key, b"");
            }
        }
    }
}
