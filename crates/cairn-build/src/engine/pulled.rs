//! Images that are here without what they were built from, as after `cairn pull`.
//!
//! A definition digest contains the images that a package needs, so it cannot be computed where those are missing. Such an
//! image is found by a digest of all definitions down to the seed: whoever changes one of them builds again.

use std::collections::BTreeMap;

use cairn_core::digest::Digest;
use cairn_core::graph::{self, Node};
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};

use super::Engine;
use crate::error::Error;
use crate::record::{BuildRecord, Origin};
use crate::steps::Key;

/// The record of an image, and the key that leads to it.
pub struct Prebuilt {
    pub key: Digest,
    pub record: BuildRecord,
}

/// A record that is there if the store has such images at all.
pub fn any() -> Digest {
    Key::new("images alone").finish()
}

/// Lets builds take the images of `records` as they are, without what they were built from.
///
/// # Errors
///
/// A store that cannot be written, a record of no package in `tree`.
pub fn register_prebuilt(store: &Store, tree: &Tree, records: &[&BuildRecord]) -> Result<(), Error> {
    let names: Vec<Name> = records.iter().map(|record| record.name.clone()).collect();
    let keys = keys(tree, &graph::order(tree, &names)?);
    for record in records {
        store.put_text(&keys[&record.name], record.origin.key(&record.definition))?;
    }
    Ok(store.put_step(&any(), b"")?)
}

fn keys(tree: &Tree, order: &[Node]) -> BTreeMap<Name, Digest> {
    let mut definitions = BTreeMap::new();
    let mut keys = BTreeMap::new();
    for Node { name, .. } in order {
        // In the place of each image, what it is built from.
        let definition = graph::definition_digest(&tree.packages[name], &definitions);
        keys.insert(name.clone(), Key::of("image alone", &definition));
        definitions.insert(name.clone(), definition);
    }
    keys
}

impl Engine {
    /// The images that were brought here alone, and that the tree still describes.
    pub(super) fn alone(&self) -> Result<&BTreeMap<Name, Prebuilt>, Error> {
        if let Some(found) = self.alone.get() {
            return Ok(found);
        }
        let found = self.find_alone()?;
        Ok(self.alone.get_or_init(|| found))
    }

    fn find_alone(&self) -> Result<BTreeMap<Name, Prebuilt>, Error> {
        let mut found = BTreeMap::new();
        if self.options.no_cache || self.store.get_step(&any())?.is_none() {
            return Ok(found);
        }
        let sound = graph::sound(&self.tree);
        for (name, key) in keys(&self.tree, &graph::order(&self.tree, &sound)?) {
            let place = self.store.get_parsed(&key)?;
            let Some(record) = place.map(|place| self.whole(&place)).transpose()?.flatten() else { continue };
            if self.replaced.contains(&name) || !self.reuses(&name) || !self.is_described(&record) {
                continue;
            }
            let own = self.whole(&BuildRecord::key(&record.definition))?.filter(|own| {
                own.origin == Origin::Built && (own.image == record.image || self.targets.contains(&name))
            });
            found.insert(name, Prebuilt { key, record: own.unwrap_or(record) });
        }
        Ok(found)
    }

    /// A pulled image counts only while `digests/` names it and its inputs.
    fn is_described(&self, record: &BuildRecord) -> bool {
        let recorded = self.recorded(&record.name);
        if record.origin == Origin::Imported {
            return recorded.is_none_or(|image| image == record.image);
        }
        let package = &self.tree.packages[&record.name];
        let input = |name: &Name| Some((name.clone(), self.recorded(name)?));
        let inputs: Option<BTreeMap<Name, Digest>> = package.dependencies().into_iter().map(input).collect();
        recorded == Some(record.image)
            && inputs.is_some_and(|inputs| graph::definition_digest(package, &inputs) == record.definition)
    }
}
