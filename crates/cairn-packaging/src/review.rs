//! All that somebody reads before `cairn sign --review`.
//!
//! ```text
//! the definition            as it is now
//! the definition's changes  since the newest commit that had another one recorded
//! the sources' changes      both archives by hash, file by file
//! binary files              in what came new: nobody can read them
//! ```
//!
//! What strangers wrote is shown so that it cannot act on the terminal or hide from the
//! reader: see [`visible`].

mod archive;
pub mod files;
pub mod history;
pub mod sources;

use cairn_core::failure::{Result, doing};
use cairn_core::text::{is_text, visible};
use cairn_core::tree::{FileKind, Package};
use cairn_fetch::program;
use std::fs;
use std::path::Path;
use std::process::Command;

/// Where a review is written to. Control characters are escaped on the way.
#[derive(Clone, Copy)]
pub struct ReviewWriter<'a>(pub &'a dyn Fn(&str));

impl ReviewWriter<'_> {
    pub fn heading(self, text: &str) {
        self.text(&format!("\n==== {text}\n"));
    }

    pub fn text(self, text: &str) {
        self.0(&visible(text));
    }

    /// A unified diff of two files, which are shown as versions of `path`.
    fn diff(self, path: &str, [old, new]: [&Path; 2]) -> Result<()> {
        let mut diff = Command::new("diff");
        diff.args(["-au", "--label", &format!("a/{path}"), "--label", &format!("b/{path}")]);
        self.text(&program::differences(diff.args([old, new]))?.unwrap_or_default());
        Ok(())
    }
}

/// The Containerfile, and the names of what lies beside it.
pub fn definition(out: ReviewWriter<'_>, package: &Package) -> Result<()> {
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
        out.text(&format!("# {}: {kind}\n", file.path));
    }
    Ok(())
}
