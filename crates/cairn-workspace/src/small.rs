//! What stands in for applications and signatures in the program that a first build compiles.
//!
//! Each of these fails, and notes that the whole program would get further. `cairn` then compiles that.

use crate::{Application, BuildOptions, Supplier, Workspace};
use cairn_build::Engine;
use cairn_build::seeds::Ancestry;
use cairn_core::tree::StatCache;
use cairn_core::tree::application::SETTINGS;
use cairn_core::{Digest, Failure, Name, Result, Tree};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

static NEEDS_WHOLE: AtomicBool = AtomicBool::new(false);

pub(crate) fn request_whole() {
    NEEDS_WHOLE.store(true, Ordering::Relaxed);
}

/// Whether something has failed that the whole program can do.
pub fn needs_whole() -> bool {
    NEEDS_WHOLE.load(Ordering::Relaxed)
}

/// The result of anything that only the whole program can do.
pub fn unavailable<T>() -> Result<T> {
    request_whole();
    Err(Failure::failed("this command needs the full build of cairn"))
}

impl Application {
    pub(crate) fn read_name(_: &Path) -> Result<Name> {
        unavailable()
    }
}

impl Workspace {
    pub(crate) fn read_application(&self, _: &Application, _: &StatCache) -> Result<Tree> {
        unavailable()
    }

    pub(crate) fn bind_publishers(&self, _: &mut Tree) -> Result<()> {
        if self.root()?.join(SETTINGS).exists() { unavailable() } else { Ok(()) }
    }

    pub fn build_own(&self, packages: &[Name], _: &BuildOptions) -> Result<()> {
        if packages.is_empty() { Ok(()) } else { unavailable() }
    }

    pub(crate) fn import_context(&self, _: &str) -> Result<Digest> {
        unavailable()
    }

    /// This program reads no applications.
    pub fn note_outputs(&self, _: impl IntoIterator<Item = PathBuf>) -> Result<()> {
        Ok(())
    }

    pub fn refuse_private_data(&self, _: &Digest) -> Result<()> {
        Ok(())
    }

    pub fn warn_of_untracked_files(&self) -> bool {
        false
    }

    pub fn write_locks(&self, _: &Path) -> Result<Vec<(&str, PathBuf)>> {
        unavailable()
    }

    /// A tree that this program can read names no publishers.
    pub fn seeds_through_pins(&self, below: Ancestry) -> Result<Ancestry> {
        Ok(below)
    }

    pub fn import_layouts(&self, _: &mut Engine, layouts: &[PathBuf], _: &[Name]) -> Result<()> {
        if layouts.is_empty() { Ok(()) } else { unavailable() }
    }
}

impl Supplier<'_> {
    pub(crate) fn fetch_pins(&self, _: &Tree, _: &[Name]) -> Result<Vec<Name>> {
        unavailable()
    }

    /// This program reads no applications.
    pub fn missing_pins(&self) -> Result<Vec<(&str, Option<Name>)>> {
        Ok(Vec::new())
    }

    pub(crate) fn fetch_image(&self, _: &str, _: Digest) -> Result<()> {
        unavailable()
    }
}
