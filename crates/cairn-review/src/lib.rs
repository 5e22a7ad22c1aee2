//! Shows how a definition differs from an earlier one. Every differing byte is shown, or named as not shown.
//!
//! ```text
//! files      the two definitions, line by line; their hashes decide what has changed
//! sources    each new source beside the earlier one that is most like it
//! records    the origins of the sources, and the checks of their generated files
//! provenance how those records are read, and upstream signatures checked
//! compare    two archives, or two files
//! history    earlier texts from git, found by their hashes
//! ```
//!
//! `cairn-sign` chooses the earlier definition. Text is escaped, so that it cannot act on the terminal or hide from
//! the reader: see [`visible`].

#![forbid(unsafe_code)]

mod archive;
mod compare;
pub mod files;
pub mod history;
mod listing;
pub mod provenance;
pub mod records;
pub mod sources;

use cairn_build::Sources;
use cairn_core::text::{is_text, visible, visible_line};
use cairn_core::tree::FileKind;
use cairn_core::{Package, Result, Store, doing};
use std::cell::Cell;
use std::fs;
use std::path::Path;

/// Where a review is read from, and where it is written to.
pub struct Review<'a> {
    /// The top of the tree or application.
    pub root: &'a Path,
    pub store: &'a Store,
    pub fetch: &'a dyn Sources,
    /// Whether a source that is too large to show is still searched for binary files, which can take minutes.
    pub searches_large_sources: bool,
    pub write: &'a dyn Fn(&str),
    /// How many things have been named as not shown.
    pub omissions: Cell<usize>,
}

impl Review<'_> {
    pub fn heading(&self, text: &str) {
        (self.write)(&format!("\n==== {}\n", visible_line(text)));
    }

    pub fn text(&self, text: impl AsRef<[u8]>) {
        (self.write)(&visible(text));
    }

    /// One line, even if a file's name in it contains a line feed.
    pub fn line(&self, text: &str) {
        (self.write)(&format!("{}\n", visible_line(text)));
    }

    /// Names something that differs and that the reader does not get to see.
    pub fn omit(&self, what: &str) {
        self.omissions.set(self.omissions.get() + 1);
        self.line(&format!("not shown: {what}"));
    }
}

/// The Containerfile, and the names of what lies beside it.
pub fn definition(out: &Review<'_>, package: &Package) -> Result<()> {
    out.heading(&format!("definition of {}", package.name));
    out.text(&package.recipe.text);
    for file in &package.files {
        let path = package.dir.join(&file.path);
        let kind = match &file.kind {
            FileKind::File { digest, .. } => {
                let bytes = fs::read(&path).map_err(doing(format!("read {}", path.display())))?;
                let kind = if is_text(&bytes) { "text" } else { "BINARY" };
                format!("{kind}, {} bytes, {digest}", bytes.len())
            }
            FileKind::Link { target } => format!("link to {target}"),
            FileKind::EmptyDir => "empty directory".to_owned(),
        };
        out.line(&format!("# {}: {kind}", file.path));
    }
    Ok(())
}

#[cfg(test)]
mod tests;
