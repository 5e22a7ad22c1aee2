//! What is finished: looked up, never built.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::graph::{self, Node};
use cairn_core::store::Store;
use cairn_core::tree::Name;

use super::pulled::{self, Prebuilt};
use super::schedule::Task;
use super::{Built, Engine, order};
use crate::drivers::{EMBEDDED, Foreign};
use crate::error::Error;
use crate::record::{BuildRecord, Origin};

impl Engine {
    /// The last build of the package as it is now, if there is one.
    pub fn finished(&self, name: &Name) -> Result<Option<Arc<Built>>, Error> {
        let order = graph::order(&self.tree, std::slice::from_ref(name))?;
        Ok(self.look_up(order)?.remove(name))
    }

    /// The same for many packages and all they need, in one go. What is not finished, or
    /// cannot be built at all, is left out.
    pub fn finished_all(&self, names: &[Name]) -> Result<BTreeMap<Name, Arc<Built>>, Error> {
        let sound = order::sound(&self.tree);
        let names: Vec<Name> = names.iter().filter(|name| sound.contains(name)).cloned().collect();
        self.look_up(graph::order(&self.tree, &names)?)
    }

    fn look_up(&self, order: Vec<Node>) -> Result<BTreeMap<Name, Arc<Built>>, Error> {
        let mut done: BTreeMap<Name, Arc<Built>> = BTreeMap::new();
        let alone = self.alone()?;
        for node in order {
            let needs: Option<Vec<_>> = node.needs.iter().map(|need| done.get(need).cloned()).collect();
            let built = match (alone.get(&node.name), needs) {
                (Some(alone), _) => Some(Built::before(alone.record.clone())),
                (None, Some(needs)) => self.package(&node.name, needs).finished()?,
                (None, None) => None,
            };
            if let Some(built) = built {
                done.insert(node.name, Arc::new(built));
            }
        }
        Ok(done)
    }

    /// What a build of `targets` would have to build, in order.
    pub fn unfinished(&self, targets: &[Name]) -> Result<Vec<Name>, Error> {
        let (names, tasks) = self.tasks(targets)?;
        let done = self.known(&names, &tasks)?;
        let left = names.iter().zip(&done).filter(|(_, built)| built.is_none());
        let left = left.map(|(name, _)| name.clone()).collect();
        *self.looked.lock().expect("no panic while it is held") = Some((names, done));
        Ok(left)
    }

    /// All that a build may take as it is, by place in `names`.
    pub(super) fn known(&self, names: &[Name], tasks: &[Task]) -> Result<Vec<Option<Arc<Built>>>, Error> {
        let mut done: Vec<Option<Arc<Built>>> = Vec::with_capacity(names.len());
        let alone = self.alone()?;
        for (name, task) in names.iter().zip(tasks) {
            let needs: Option<Vec<_>> = task.needs.iter().map(|need| done[*need].clone()).collect();
            let imported = self.imported.get(name).or(alone.get(name).map(|alone| &alone.record));
            let imported = imported.cloned().map(Built::before);
            let built = match needs.filter(|_| imported.is_none() && self.reuses(name)) {
                None => imported,
                Some(needs) => self.package(name, needs).finished()?,
            };
            done.push(built.map(Arc::new));
        }
        Ok(done)
    }

    /// What the store must keep for the packages of the tree as they are now: for
    /// [`Store::gc`]. A package that is not finished keeps its sources and the steps
    /// that are done, a finished one its image.
    pub fn roots(&self) -> Result<Vec<Digest>, Error> {
        let sound: Vec<Name> = order::sound(&self.tree).into_iter().cloned().collect();
        let order = graph::order(&self.tree, &sound)?;
        let mut roots = vec![crate::emulator::checksum(), crate::emulator::tree(), self.speed.key];
        let mut finished: BTreeMap<Name, Arc<Built>> = BTreeMap::new();
        let alone = self.alone()?;
        if !alone.is_empty() {
            roots.push(pulled::any());
        }
        for node in order {
            let source = &self.tree.packages[&node.name];
            roots.extend(source.needs.sources.keys());
            roots.extend(source.needs.sources.keys().map(crate::sources::scan_key));
            roots.extend(
                source.pins().flat_map(|(_, pin)| [pin, crate::pinned::key(&pin, self.tree.platform)]),
            );
            roots.extend([self.estimate_key(node.name.as_str()), self.sizes_key(&node.name)]);
            let mut built = None;
            if let Some(Prebuilt { key, record }) = alone.get(&node.name) {
                roots.push(*key);
                built = Some(Built::before(record.clone()));
            } else if let Some(needs) = node.needs.iter().map(|n| finished.get(n).cloned()).collect() {
                let package = self.package(&node.name, needs);
                built = package.finished()?;
                // An upstream suite shares its package's steps, which would otherwise stay until it has run.
                if built.is_none() && !node.name.is_upstream_test() {
                    roots.extend(self.begun(&package));
                }
            }
            if built.is_none() {
                built = self.built_earlier(&node, &finished)?.map(Built::before);
            }
            if let Some(built) = built {
                let origins = [Origin::Built, Origin::Pulled, Origin::Remote];
                roots.extend(origins.map(|origin| origin.key(&built.record.definition)));
                let engines = Foreign::ALL.map(Foreign::name).into_iter().chain([EMBEDDED]);
                roots.extend(
                    engines.map(|engine| BuildRecord::displaced_key(&built.record.definition, engine)),
                );
                roots.push(super::reproduced::reproduced_key(&built.record));
                roots.push(super::reproduced::differed_key(self.builder, &built.record));
                roots.push(super::measured::times_key(&built.record.definition));
                finished.insert(node.name, Arc::new(built));
            }
        }
        Ok(roots)
    }

    /// A build that does not count now but may later: one by another engine, or one on an input that must be
    /// built again and is expected to keep its recorded digest.
    fn built_earlier(
        &self,
        node: &Node,
        finished: &BTreeMap<Name, Arc<Built>>,
    ) -> Result<Option<BuildRecord>, Error> {
        let image =
            |need: &Name| finished.get(need).map(|built| built.record.image).or_else(|| self.recorded(need));
        let inputs = node.needs.iter().map(|need| Some((need.clone(), image(need)?))).collect();
        let Some(inputs) = inputs else { return Ok(None) };
        let definition = graph::definition_digest(&self.tree.packages[&node.name], &inputs);
        Ok(BuildRecord::load(&self.store, Origin::Built, &definition)?)
    }
}

/// For `gc` when some definitions cannot be read: every image of a package that is not among `readable`.
pub fn roots_except(store: &Store, readable: &[Name]) -> Result<Vec<Digest>, Error> {
    let records = store.records()?;
    let is_kept =
        |value: &[u8]| BuildRecord::decode(value).is_some_and(|record| !readable.contains(&record.name));
    let kept: BTreeSet<Digest> =
        records.iter().filter(|(_, value)| is_kept(value)).map(|(key, _)| *key).collect();
    // A pulled image is found through a record that holds the key of its own.
    let leads_there =
        |value: &[u8]| String::from_utf8_lossy(value).parse::<Digest>().is_ok_and(|key| kept.contains(&key));
    let pointers = records.iter().filter(|(_, value)| leads_there(value)).map(|(key, _)| *key);
    Ok(pointers.chain(kept.iter().copied()).chain([pulled::any()]).collect())
}
