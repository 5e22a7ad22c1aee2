//! The directory that a lock file's name stands for, while it is being made.

use std::fs::File;

use cairn_build::drivers::normal::Builder;
use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::tar::{Kind, Reader};
use cairn_packed::Packing;

use super::Attempt;

pub(super) struct Mount<'a> {
    store: &'a Store,
    pub layer: Builder<'a>,
    pub warnings: Vec<String>,
}

impl<'a> Mount<'a> {
    pub fn new(store: &'a Store) -> Attempt<Mount<'a>> {
        Ok(Mount { store, layer: Builder::new(store)?, warnings: Vec::new() })
    }

    pub fn warn(&mut self, warning: String) {
        self.warnings.push(warning);
    }

    pub fn add_text(&mut self, path: &str, text: &str) -> Attempt<()> {
        Ok(self.layer.add_text(path, text)?)
    }

    pub fn add_script(&mut self, path: &str, text: &str) -> Attempt<()> {
        Ok(self.layer.add_own(path, Kind::File { size: text.len() as u64 }, 0o755, text.as_bytes())?)
    }

    pub fn add_file(&mut self, path: &str, file: File) -> Attempt<()> {
        Ok(self.layer.add_own(path, Kind::File { size: file.metadata()?.len() }, 0o644, file)?)
    }

    pub fn add_source(&mut self, path: &str, source: &Digest) -> Attempt<()> {
        self.add_file(path, self.store.open_source(source)?)
    }

    /// Unpacks a program from npm's registry into `program/`, and links `bin/NAME` to the first of `entries` in it.
    pub fn add_program(&mut self, name: &str, source: &Digest, entries: &[&str]) -> Attempt<()> {
        let mut archive = Reader::foreign(Packing::Gzip.unpack(self.store.open_source(source)?));
        let mut paths = Vec::new();
        while let Some(entry) = archive.next_entry()? {
            if let (Kind::File { .. }, Some((_, path))) =
                (&entry.kind, str::from_utf8(&entry.path)?.split_once('/'))
            {
                let mode = if entry.mode & 0o111 != 0 || entries.contains(&path) { 0o755 } else { 0o644 };
                self.layer.add_own(format!("program/{path}"), entry.kind, mode, &mut archive)?;
                paths.push(path.to_owned());
            }
        }
        let entry = entries.iter().find(|entry| paths.iter().any(|path| path == *entry));
        let target =
            format!("../program/{}", entry.ok_or(format!("this release of {name} is not supported"))?);
        Ok(self.layer.add_own(
            format!("bin/{name}"),
            Kind::Symlink { target: target.into() },
            0o777,
            &[][..],
        )?)
    }
}
