//! Pins of the user's own package tree. Nobody publishes those images, so they are built when they are missing.

use crate::{BuildOptions, Supplier, Workspace};
use cairn_build::pinned;
use cairn_client::indexes;
use cairn_client::publishers::{Download, Publishers};
use cairn_core::layout::LOCAL;
use cairn_core::{Digest, Name, Result};
use cairn_trust::pins;

impl Workspace {
    /// The package of the tree on this machine that has to be built to get a pinned image. `None` if the store or
    /// a mirror has the image, or if the tree records another one.
    pub fn package_to_build(&self, from: &Publishers<'_>, name: &str, image: Digest) -> Option<Name> {
        let package = pins::package(pins::repository(name).strip_prefix(LOCAL)?)?;
        // Offline, no mirror can be asked. Hours of building would then be a surprise to somebody who has one.
        let may_have = |place: &String| {
            from.download == Download::Never || indexes::download(from.store, place, image).is_ok()
        };
        if pinned::find(from.store, &image, from.platform).is_some() || from.mirrors.iter().any(may_have) {
            return None;
        }
        self.package_tree(self.platform()).tree_recording(&package, image)?;
        Some(package)
    }

    /// Builds packages of the tree on this machine, and holds them to its `digests/`.
    pub fn build_own(&self, packages: &[Name], options: &BuildOptions) -> Result<()> {
        if packages.is_empty() {
            return Ok(());
        }
        let tree = self.package_tree(self.platform());
        let names: Vec<&str> = packages.iter().map(Name::as_str).collect();
        self.ui.note(&format!("First building {} from {}", names.join(", "), tree.root()?.display()));
        let mut engine = tree.engine(options)?;
        engine.targets = packages.iter().cloned().collect();
        tree.supplier(options.offline).fetch(&engine, packages)?;
        Ok(engine.build(packages).map(drop)?)
    }
}

impl<'a> Supplier<'a> {
    /// Each image that the application pins and the store lacks, with the package to build if it is not fetched.
    pub fn missing_pins(&self) -> Result<Vec<(&'a str, Option<Name>)>> {
        let Some(application) = self.workspace.application() else { return Ok(Vec::new()) };
        let from = self.publishers()?;
        let package = &self.workspace.tree()?.packages[&application.name];
        let missing = package.pins().filter(|(name, image)| {
            !package.is_lock(name) && pinned::find(from.store, image, from.platform).is_none()
        });
        Ok(missing.map(|(name, image)| (name, self.workspace.package_to_build(&from, name, image))).collect())
    }
}
