//! The files of a stage: a chain of immutable trees, and where they live.
//!
//! `COPY --from=X . /` puts the trees of X on top of the chain instead of copying
//! them ([`Chain::stack`]); that is the heart of a build with many dependencies.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::tar::Owners;

use super::Error;
use crate::lineage::Lineage;
use crate::owner::{LinkOwners, Ownership};
use crate::steps::{Key, Record};
use crate::view::{Layer, View};

/// How many trees a chain may have before it is flattened into one. Overlayfs takes
/// 500 at most; a long chain also makes every lookup of a missing file slower.
pub const MAX_TREES: usize = 128;

/// One tree of a chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tree {
    /// Its name in the store: a layer's digest, or one that no other result of a step has.
    pub id: Digest,
    /// It removes nothing from the trees below it.
    pub plain: bool,
}

/// The files of a stage, lowest tree first. No tree is in it twice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chain {
    trees: Vec<Tree>,
}

impl Chain {
    /// The chain of one tree that removes nothing.
    pub fn of(id: Digest) -> Self {
        Self { trees: vec![Tree { id, plain: true }] }
    }
    /// Puts a tree on top. If it is in the chain already, its lower place is given
    /// up: everything it has wins at the top, and what it removes is gone from there.
    pub fn push(&mut self, tree: Tree) {
        self.trees.retain(|known| known.id != tree.id);
        self.trees.push(tree);
    }

    /// Puts all trees of `other` on top, as if its files had been copied here.
    /// Right only if `other` is [plain](Chain::is_plain).
    pub fn stack(&mut self, other: &Chain) {
        debug_assert!(other.is_plain());
        for tree in &other.trees {
            self.push(*tree);
        }
    }

    /// No tree removes anything: the chain can be stacked on others.
    pub fn is_plain(&self) -> bool {
        self.trees.iter().all(|tree| tree.plain)
    }

    /// The trees, lowest first.
    pub fn trees(&self) -> &[Tree] {
        &self.trees
    }

    /// The names of the trees, lowest first.
    pub fn ids(&self) -> Vec<Digest> {
        self.trees.iter().map(|tree| tree.id).collect()
    }
}

/// The trees of a store.
#[derive(Clone, Debug)]
pub struct Trees {
    store: Arc<Store>,
    ownership: Ownership,
    date: u32,
}

impl Trees {
    /// The trees of `store`, as a build with this date sees them.
    pub fn new(store: Arc<Store>, date: u32) -> Self {
        let ownership = if store.is_root() { Ownership::Disk } else { Ownership::Logical };
        Self { store, ownership, date }
    }

    /// How owners are written in this store.
    pub fn ownership(&self) -> Ownership {
        self.ownership
    }

    /// Whether the tree is there.
    pub fn has(&self, id: &Digest) -> bool {
        self.store.has_tree(id)
    }

    /// The directories of a chain, topmost first, for overlayfs.
    pub fn lower(&self, chain: &Chain) -> Vec<PathBuf> {
        chain.trees.iter().rev().map(|tree| self.store.tree_path(&tree.id)).collect()
    }

    /// The files of a chain.
    pub fn view(&self, chain: &Chain) -> Result<View, Error> {
        let layer = |tree: &Tree| -> Result<Arc<Layer>, Error> {
            let links = match self.store.tree_owners(&tree.id)? {
                Owners::Disk => LinkOwners::new(),
                Owners::Logical { others, .. } => others,
            };
            Ok(Arc::new(Layer::tree(self.store.tree_path(&tree.id), links, !tree.plain)))
        };
        let layers = chain.trees.iter().rev().map(layer).collect::<Result<_, _>>()?;
        Ok(self.view_of(layers))
    }

    /// No files at all.
    pub fn nothing(&self) -> View {
        self.view_of(Vec::new())
    }

    /// The view of these layers, topmost first.
    pub fn view_of(&self, layers: Vec<Arc<Layer>>) -> View {
        let mut view = View::new(layers, self.ownership);
        view.date.0 = self.date.into();
        view
    }

    /// Moves the finished directory at `tree` to its place. `id` is the key of a step, or
    /// the layer as which the directory has just been packed.
    pub fn commit(&self, tree: &Path, id: &Digest, links: LinkOwners) -> Result<(), Error> {
        let owners = self.ownership.owners(links);
        match self.store.has_blob(id) {
            true => self.store.commit_layer(tree, id, &owners)?,
            false => self.store.commit_tree(tree, id, &owners)?,
        };
        Ok(())
    }

    /// Under which the store keeps what is known of the tree of a layer.
    pub fn layer_key(digest: &Digest) -> Digest {
        Key::of("layer tree", digest)
    }

    /// The tree of a layer, unpacked from its blob if it is not there yet. Every byte
    /// of the blob is hashed before the tree is used.
    pub fn of_layer(&self, digest: &Digest) -> Result<Tree, Error> {
        let key = Self::layer_key(digest);
        let known = self.store.get_step(&key)?.and_then(|record| Record::decode(&record));
        if let Some(record) = known.filter(|record| self.has(&record.tree)) {
            return Ok(Tree { id: record.tree, plain: record.plain });
        }
        if !self.has(digest) {
            self.store.unpack(digest)?;
        }
        let plain = crate::layer::is_plain(&self.store.tree_path(digest))?;
        let record = Record {
            tree: *digest,
            plain,
            layer: None,
            seconds: 0.0,
            cpu_seconds: None,
            lineage: Lineage::Unknown,
        };
        self.store.put_step(&key, &record.encode())?;
        Ok(Tree { id: *digest, plain })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(name: &str) -> Tree {
        Tree { id: Digest::of(name.as_bytes()), plain: true }
    }

    #[test]
    fn a_tree_stacked_again_wins_at_the_top_and_is_mounted_once() {
        let mut chain = Chain::default();
        for name in ["a", "b"] {
            chain.push(tree(name));
        }
        let mut other = Chain::default();
        for name in ["a", "c"] {
            other.push(tree(name));
        }
        chain.stack(&other);
        assert_eq!(chain.trees(), [tree("b"), tree("a"), tree("c")]);
    }
}
