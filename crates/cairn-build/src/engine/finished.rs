//! What is finished: looked up, never built.

use std::collections::BTreeSet;
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::graph::{self, Node};
use cairn_core::store::Store;
use cairn_core::text::lossy;
use cairn_core::tree::Name;

use super::Finished;
use super::pulled::{self, Prebuilt};
use super::{Built, Engine};
use crate::drivers::{EMBEDDED, Foreign};
use crate::error::Error;
use crate::record::{BuildRecord, Origin};

impl Engine {
    /// The last build of the package as it is now, if there is one.
    pub fn finished(&self, name: &Name) -> Result<Option<Arc<Built>>, Error> {
        Ok(self.look_up(&graph::order(&self.tree, std::slice::from_ref(name))?, false)?.remove(name))
    }

    /// The same for many packages and all they need, in one go. What is not finished, or
    /// cannot be built at all, is left out.
    pub fn finished_all(&self, names: &[Name]) -> Result<Finished, Error> {
        let sound = graph::sound(&self.tree);
        let names: Vec<Name> =
            names.iter().filter(|name| sound.binary_search(name).is_ok()).cloned().collect();
        self.look_up(&graph::order(&self.tree, &names)?, false)
    }

    /// What is finished of `order`; `for_build`, what a build with these options may take as it is.
    pub(super) fn look_up(&self, order: &[Node], for_build: bool) -> Result<Finished, Error> {
        let (mut done, alone) = (Finished::new(), self.alone()?);
        for Node { name, needs } in order {
            let given =
                self.imported.get(name).filter(|_| for_build).or(alone.get(name).map(|alone| &alone.record));
            let built = match (given, needs.iter().map(|need| done.get(need).cloned()).collect()) {
                (Some(record), _) => Some(Built::before(record.clone())),
                (None, Some(needs)) if !for_build || self.reuses(name) => {
                    self.package(name, needs).finished()?
                }
                _ => None,
            };
            done.extend(built.map(|built| (name.clone(), Arc::new(built))));
        }
        Ok(done)
    }

    /// What a build of `targets` would have to build, in order.
    pub fn unfinished(&self, targets: &[Name]) -> Result<Vec<Name>, Error> {
        let order = self.order(targets)?;
        let done = self.look_up(&order, true)?;
        let left =
            order.iter().map(|node| node.name.clone()).filter(|name| !done.contains_key(name)).collect();
        *self.looked.lock().expect("no panic while it is held") = Some((order, done));
        Ok(left)
    }

    /// What the store must keep for the packages of the tree as they are now: for
    /// [`Store::collect`]. A package that is not finished keeps its sources and the steps
    /// that are done, a finished one its image.
    pub fn roots(&self) -> Result<Vec<Digest>, Error> {
        let order = graph::order(&self.tree, &graph::sound(&self.tree))?;
        let mut roots = vec![crate::emulator::checksum(), crate::emulator::tree(), self.speed.key];
        let mut finished = Finished::new();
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
                    // A definition that cannot be planned has no steps.
                    roots.extend(package.begun().unwrap_or_default());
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
    fn built_earlier(&self, node: &Node, finished: &Finished) -> Result<Option<BuildRecord>, Error> {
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
    let leads_there = |value: &[u8]| lossy(value).parse::<Digest>().is_ok_and(|key| kept.contains(&key));
    let pointers = records.iter().filter(|(_, value)| leads_there(value)).map(|(key, _)| *key);
    Ok(pointers.chain(kept.iter().copied()).chain([pulled::any()]).collect())
}
