//! The configuration that each package's image will have, worked out without building anything.

use std::cell::RefCell;
use std::collections::HashMap;

use super::{Name, Package, Tree};
use crate::image::Config;
use crate::plan::{self, ImageRef, Plan};

/// Plans each package of a tree at most once.
pub struct Configs<'a> {
    tree: &'a Tree,
    known: RefCell<HashMap<Name, Config>>,
}

impl<'a> Configs<'a> {
    /// For the packages of `tree`.
    pub fn new(tree: &'a Tree) -> Self {
        Self { tree, known: RefCell::default() }
    }

    /// The configuration of a package; that of `scratch` if it is unknown or cannot be planned.
    pub fn of(&self, name: &Name) -> Config {
        if let Some(config) = self.known.borrow().get(name) {
            return config.clone();
        }
        // A dependency cycle ends at this entry.
        self.known.borrow_mut().insert(name.clone(), scratch());
        let last = self.tree.packages.get(name).and_then(|package| self.plan(package)?.stages.pop());
        let config = last.map_or_else(scratch, |stage| stage.config);
        self.known.borrow_mut().insert(name.clone(), config.clone());
        config
    }

    /// The plan of a package, with the settings that it inherits through `FROM`.
    pub fn plan(&self, package: &Package) -> Option<Plan> {
        let base = |image: &ImageRef| match image {
            ImageRef::Package(name) => Some(self.of(name)),
            ImageRef::Digest { .. } => Some(scratch()),
        };
        plan::plan(&package.recipe, None, &package.args, &base).ok()
    }
}

fn scratch() -> Config {
    Config::scratch("amd64")
}
