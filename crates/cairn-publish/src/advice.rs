//! The unsigned files of the tree that become advice on the site. Any committer can change them, so whoever publishes
//! is shown each line first.

use crate::receipt::{self, Route};
use cairn_core::atomic::write_whole;
use cairn_core::branches;
use cairn_core::failure::{Result, doing};
use cairn_core::store::Store;
use cairn_core::text::{redact, visible_line};
use cairn_core::tree::{PACKAGE_NAMES, read_text};
use cairn_trust::policy::settings;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) const CATALOGUE: &str = "catalogue.toml";

pub struct Advice {
    /// Each begins with the name of its file.
    lines: Vec<String>,
    /// The lines that were shown last. It is in the store, because a site could claim to have any line already.
    shown: PathBuf,
}

impl Advice {
    pub fn read(store: &Store, root: &Path) -> Result<Advice> {
        let mut lines = Vec::new();
        for file in [CATALOGUE, branches::FILE, PACKAGE_NAMES] {
            let Some(text) = read_text(root, file).map_err(doing(format!("read {file}")))? else { continue };
            let entries: Vec<String> = match file {
                // Parsed, so that a line cannot change its meaning by moving to another table.
                CATALOGUE => settings(&text).into_iter().map(as_published).collect(),
                _ => text.lines().map(|line| line.replace('\t', "  ")).collect(),
            };
            let is_entry = |line: &&String| file == CATALOGUE || !(line.is_empty() || line.starts_with('#'));
            let show = |line: &String| format!("{file}: {}", visible_line(line));
            lines.extend(entries.iter().filter(is_entry).map(show));
        }
        Ok(Advice { lines, shown: receipt::path(store, root, Route::Publish, 0).with_extension("advice") })
    }

    /// The lines that the last run on this machine did not have.
    pub fn unseen(&self) -> Vec<String> {
        let shown = fs::read_to_string(&self.shown).unwrap_or_default();
        let shown: BTreeSet<&str> = shown.lines().collect();
        self.lines.iter().filter(|line| !shown.contains(line.as_str())).cloned().collect()
    }

    pub fn remember(&self) -> Result<()> {
        write_whole(&self.shown, self.lines.join("\n").as_bytes())
    }
}

/// Pages leave the login out of these links. In any other line, leaving it out could hide part of a command.
fn as_published(line: String) -> String {
    let is_link = ["source = ", "download = ", "manual = "].iter().any(|key| line.starts_with(key));
    if is_link { redact(&line) } else { line }
}
