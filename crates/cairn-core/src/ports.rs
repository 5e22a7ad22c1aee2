//! The tree as one platform sees it.
//!
//! - For arm64, `NAME` means `NAME-arm64` if the tree has both. On no platform is that a separate package.
//! - `FROM --platform=linux/amd64 NAME` pins the image that `digests/` records for amd64.
//! - If the tree has [`PORTED`], arm64 has only the packages that it lists, and what they and their tests need.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::digests::Digests;
use crate::failure::{Failure, Result, doing};
use crate::platform::{ARGUMENT, CROSS, Platform};
use crate::tree::{Name, StatCache, Tree, read_text};

/// One package on a line; `#` begins a comment.
pub const PORTED: &str = "ported-arm64.txt";

impl Tree {
    /// Reads the tree whose `packages/` is in `root`.
    pub fn load_for(root: &Path, platform: Platform, cache: &StatCache) -> Result<Tree> {
        let (mut args, mut ported) = (BTreeMap::new(), None);
        if platform != Platform::Amd64 {
            let amd64 =
                Digests::load(&root.join(Platform::Amd64.digests())).map_err(doing("read digests/"))?;
            args.extend(amd64.images().map(|(name, image)| (format!("{CROSS}{name}"), image.to_string())));
            args.insert(ARGUMENT.to_owned(), platform.to_string());
            ported = read_text(root, PORTED).map_err(doing(format!("read {PORTED}")))?;
        }
        let mut tree = Tree::load_with(&root.join("packages"), args, cache)
            .map_err(|error| Failure::failed("the package tree cannot be read").because(&error))?;
        if let Some(list) = ported {
            let names =
                list.lines().flat_map(|line| line.split('#').next().unwrap_or_default().split_whitespace());
            tree.keep_only(
                names
                    .map(|name| name.parse().map_err(doing(format!("read {PORTED}"))))
                    .collect::<Result<_>>()?,
            );
        }
        Ok(tree)
    }

    fn keep_only(&mut self, mut pending: Vec<Name>) {
        let mut kept = BTreeSet::new();
        while let Some(name) = pending.pop() {
            let definitions =
                self.packages.get(&name).into_iter().chain(self.tests.get(&name).into_iter().flatten());
            if kept.insert(name) {
                pending.extend(definitions.flat_map(|definition| definition.dependencies()).cloned());
            }
        }
        self.unported = self
            .packages
            .keys()
            .chain(self.broken.keys())
            .filter(|name| !kept.contains(name))
            .cloned()
            .collect();
        self.packages.retain(|name, _| kept.contains(name));
        self.broken.retain(|name, _| kept.contains(name));
        self.tests.retain(|name, _| kept.contains(name));
    }
}
