//! Cairn's images have no file capabilities, so a program that had some in a pinned image may no longer work.

use cairn_build::contents::Contents;
use cairn_build::pinned;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::text::visible_line;
use cairn_core::tree::Package;

/// Fails if the finished image has such a program, under any name. One in a build stage does no harm.
pub fn check(store: &Store, package: &Package, manifest: &Digest) -> Result<()> {
    let stripped: Vec<_> =
        package.pins().flat_map(|(_, pin)| pinned::stripped(store, &pin, package.platform())).collect();
    if stripped.is_empty() {
        return Ok(());
    }
    let image = layout::image(store, manifest).map_err(doing("read the image"))?;
    let contents = Contents::read(store, &image).map_err(doing("read the image"))?;
    let mut failure = Failure::failed("the image would lack file capabilities, so it was not written");
    for entry in contents.entries().into_iter().filter(|entry| stripped.contains(&contents.digest(entry))) {
        failure = failure.cause(format!("/{} has them in a pinned image", visible_line(&entry.path)));
    }
    if failure.causes.is_empty() {
        return Ok(());
    }
    Err(failure
        .hint("remove such a file, or add drop-capabilities = true to cairn.toml if it works without them"))
}
