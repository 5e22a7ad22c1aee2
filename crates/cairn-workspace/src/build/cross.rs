//! The amd64 images that a build for arm64 needs: inputs such as stage 3, and the twins.

use super::BuildOptions;
use crate::{Supplier, Workspace};
use cairn_build::record::BuildRecord;
use cairn_build::{Engine, emulator, pinned};
use cairn_core::platform::CROSS;
use cairn_core::{Digest, Name, Platform, Result};

/// The amd64 inputs of these packages that the store lacks.
pub fn missing_cross_inputs(Engine { store, tree, .. }: &Engine, packages: &[Name]) -> Vec<(Name, Digest)> {
    let inputs = packages.iter().flat_map(|name| tree.packages[name].cross_inputs());
    inputs.filter(|(_, image)| pinned::find(store, image, tree.platform).is_none()).collect()
}

impl Supplier<'_> {
    /// An x86 machine builds them. An ARM machine gets them by their digests.
    pub(crate) fn provide_cross_inputs(&self, engine: &Engine, targets: &[Name]) -> Result<()> {
        if self.workspace.platform() == Platform::Amd64 {
            return Ok(());
        }
        let amd64 = self.workspace.package_tree(Platform::Amd64);
        for (name, image) in missing_cross_inputs(engine, &engine.unfinished(targets)?) {
            match Platform::NATIVE {
                Platform::Amd64 => drop(amd64.build_one(name.as_str(), self.offline)?),
                Platform::Arm64 => self.fetch_image(&format!("{CROSS}{name}"), image)?,
            }
        }
        Ok(())
    }
}

impl Workspace {
    /// The build of the twins, if they are asked for and of use.
    pub(super) fn twins(&self, chosen: &BuildOptions) -> Result<Option<BuildRecord>> {
        if !chosen.twins || self.platform() == Platform::NATIVE {
            return Ok(None);
        }
        let amd64 = self.package_tree(Platform::Amd64);
        amd64.build_one(emulator::TWINS, chosen.offline).map_err(|why| why.hint("or leave out --twins"))
    }

    fn build_one(&self, name: &str, offline: bool) -> Result<Option<BuildRecord>> {
        let engine = self.engine(&BuildOptions { offline, ..BuildOptions::ONLINE })?;
        let targets = [self.lookup()?.find(name)?];
        self.supplier(offline).fetch(&engine, &targets)?;
        Ok(engine.build(&targets)?.pop().map(|built| built.record.clone()))
    }
}
