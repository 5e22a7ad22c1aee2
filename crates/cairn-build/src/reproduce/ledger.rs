//! `reproduced.tsv`: which images have been reproduced, with which engine and on which CPU.
//!
//! ```text
//! PACKAGE  TAB  sha256:IMAGE  TAB  ENGINE  TAB  CPU MODEL  [TAB  START]
//! ```
//!
//! An arm64 image is listed as `PACKAGE-arm64`, and an emulated CPU as `qemu`. START is the foreign compiler that the
//! second build began with, if it did not begin with the seed.
//! The lines are sorted. The file is unsigned and only informs readers; no trust decision reads it.

use std::collections::BTreeSet;
use std::fs::File;
use std::io;
use std::path::Path;

use cairn_core::atomic;
use cairn_core::digest::Digest;
use cairn_core::platform::Platform;
use cairn_core::text::table_lines;
use cairn_core::tree::{Name, read_text};
use rustix::fs::{FlockOperation, flock};

use crate::record::{BuildRecord, cpu_model};

/// The file's name, at the top of the tree.
pub const FILE: &str = "reproduced.tsv";

const HEADER: &str = "# Written by `cairn reproduce --record`: package, image, engine of the second build, CPU, and any second start.\n";

/// One image that a second build confirmed.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    package: Name,
    image: Digest,
    engine: String,
    cpu: String,
    start: Option<String>,
}

impl Entry {
    /// The entry for a build that `engine` repeated on this machine.
    pub fn here(record: &BuildRecord, engine: &str) -> Self {
        Self::new(&record.name, record.platform.parse().unwrap_or_default(), record.image, engine)
    }

    pub(super) fn new(name: &Name, platform: Platform, image: Digest, engine: &str) -> Self {
        let cpu = if platform == Platform::NATIVE { cpu_model() } else { "qemu".to_owned() };
        let cpu = if cpu.is_empty() { std::env::consts::ARCH.to_owned() } else { cpu };
        Self { package: platform.variant_of(name), image, engine: engine.to_owned(), cpu, start: None }
    }

    fn parse(line: &str) -> Option<Self> {
        let fields: Vec<&str> = line.trim().splitn(5, '\t').collect();
        let [package, image, engine, cpu, ..] = fields[..] else { return None };
        Some(Self {
            package: package.parse().ok()?,
            image: image.parse().ok()?,
            engine: engine.to_owned(),
            cpu: cpu.to_owned(),
            start: fields.get(4).map(ToString::to_string),
        })
    }
}

/// Reads the file of the tree at `root`. A missing file has no entries.
pub fn read(root: &Path) -> io::Result<BTreeSet<Entry>> {
    let text = read_text(root, FILE).map_err(io::Error::other)?.unwrap_or_default();
    let lines = table_lines(&text);
    let invalid = |number: usize| {
        io::Error::other(format!("line {number}: expected package, image, engine and CPU, separated by tabs"))
    };
    lines.map(|(line, number)| Entry::parse(line).ok_or_else(|| invalid(number))).collect()
}

/// Adds an entry, and drops those of the package's other images.
pub fn add(root: &Path, new: Entry) -> io::Result<()> {
    let lock = File::open(root)?;
    flock(&lock, FlockOperation::LockExclusive)?;
    let mut entries = read(root)?;
    entries.retain(|old| old.package != new.package || old.image == new.image);
    entries.insert(new);
    let mut text = HEADER.to_owned();
    for Entry { package, image, engine, cpu, start } in entries {
        let start = start.map(|start| format!("\t{start}")).unwrap_or_default();
        text += &format!("{package}\t{image}\t{engine}\t{cpu}{start}\n");
    }
    atomic::replace(&root.join(FILE), text.as_bytes())
}
