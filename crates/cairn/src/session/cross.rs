//! The amd64 images that a build for arm64 needs: inputs such as stage 3, and the twins.

use crate::args::{Global, How};
use crate::error::{Failure, Result};
use crate::output::Output;
use crate::{application, session};
use cairn_build::{emulator, pinned};
use cairn_core::digest::Digest;
use cairn_core::platform::{CROSS, Platform};
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};

/// The amd64 inputs of these packages that the store lacks.
pub fn missing(store: &Store, tree: &Tree, packages: &[Name]) -> Vec<(Name, Digest)> {
    let inputs = packages.iter().flat_map(|name| tree.packages[name].cross_inputs());
    inputs.filter(|(_, image)| pinned::find(store, image, tree.platform).is_none()).collect()
}

/// An x86 machine builds them. An ARM machine gets them by their digests.
pub fn provide(
    global: &Global,
    store: &Store,
    inputs: &[(Name, Digest)],
    offline: bool,
    output: Output,
) -> Result<()> {
    inputs.iter().try_for_each(|(name, image)| match Platform::NATIVE {
        Platform::Amd64 => build(global, name.as_str(), offline, output).map(drop),
        Platform::Arm64 => {
            application::fetch_image(global, store, &format!("{CROSS}{name}"), *image, offline, output)
        }
    })
}

/// The layers of the twins, if they are asked for and of use.
pub fn twins(global: &Global, how: &How, output: Output) -> Result<Vec<Digest>> {
    if !how.twins || global.platform == Platform::NATIVE {
        return Ok(Vec::new());
    }
    build(global, emulator::TWINS, how.offline, output)
        .map_err(|why: Failure| why.hint("or leave out --twins"))
}

fn build(global: &Global, name: &str, offline: bool, output: Output) -> Result<Vec<Digest>> {
    let global = Global { application: None, ..global.on(Platform::Amd64) };
    let engine = session::engine(&global, &How { offline, ..How::default() }, false, output)?;
    let targets = [session::find(&engine.tree, name)?];
    session::fetch(&global, &engine, &targets, offline, output)?;
    Ok(session::run(&engine, &targets)?.pop().map(|built| built.record.layers.clone()).unwrap_or_default())
}
