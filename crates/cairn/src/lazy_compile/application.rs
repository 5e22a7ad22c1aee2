//! What stands in for `src/application.rs` until the whole program is compiled.

use crate::args::{Application, Global};
use crate::error::{Failure, Result};
use crate::output::Output;
use crate::project::Project;
use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::tree::application::SETTINGS;
use cairn_core::tree::{Name, StatCache, Tree};
use std::path::Path;

pub fn name(_: &Path) -> Result<Name> {
    later()
}

pub fn tree(_: &Project, _: &Application, _: &StatCache) -> Result<Tree> {
    later()
}

pub fn bind_publishers(project: &Project, _: &mut Tree) -> Result<()> {
    if project.root.join(SETTINGS).exists() { later() } else { Ok(()) }
}

pub fn fetch_pins(_: &Global, _: &Store, _: &Tree, _: &[Name], _: bool, _: Output) -> Result<()> {
    later()
}

pub fn fetch_image(_: &Global, _: &Store, _: &str, _: Digest, _: bool, _: Output) -> Result<()> {
    later()
}

fn later<T>() -> Result<T> {
    super::need();
    Err(Failure::failed("this command needs the full build of cairn"))
}
