//! What may be damaged, until somebody needs it.
//!
//! After a crash of the machine every blob and tree gets a mark, a file `unchecked/KIND/HEX`.
//! Whoever needs a marked thing compares it with its hash first: if it is whole, the mark
//! goes; if not, a layer's tree is unpacked once more from its blob, and everything else
//! is as good as never made. Nothing else is read, and nothing that is whole is lost.
//! Records carry a checksum and sources are hashed at every use: they need no mark.
//!
//! Trees that cairn made before it recorded sums (b4c3384) have nothing to be compared
//! with, and may be hours of work. The kernel writes everything to the disk within a
//! minute, so such a tree is taken for whole if the machine was seen at work [`WRITTEN`]
//! after it was finished, and otherwise unless a file [looks cut off](is_torn).
//!
//! That version also left its store open to all local users. When such a store is closed,
//! its trees get marks, too: those of layers are unpacked again, others are taken as they
//! are unless [somebody else changed them](access::is_changed).

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use rustix::fs::{FlockOperation, flock};

use crate::digest::{self, Digest};

use super::{Result, Store, access, at, references, sum};

/// After how long everything is on the disk. Under load it takes longer than usual.
const WRITTEN: Duration = Duration::from_secs(10 * 60);

/// What a mark may say of a tree without a sum: it is dropped if a file looks cut off.
const TORN: &str = "torn\n";

/// The same, if somebody else changed it.
const CHANGED: &str = "changed\n";

/// What can have a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Blob,
    Tree,
}

impl Kind {
    fn marks(self, home: &Path) -> PathBuf {
        home.join("unchecked").join(match self {
            Kind::Blob => "blobs",
            Kind::Tree => "trees",
        })
    }

    fn things(self, home: &Path) -> PathBuf {
        home.join(match self {
            Kind::Blob => "blobs/sha256",
            Kind::Tree => "trees",
        })
    }
}

impl Store {
    /// False if `id` turns out to be damaged; what is not there is sound.
    pub(super) fn is_sound(&self, kind: Kind, id: &Digest) -> bool {
        if !self.doubts {
            return true;
        }
        let mark = kind.marks(&self.home).join(id.hex());
        match File::open(&mark) {
            Ok(file) => self.settle(kind, id, &mark, &file).is_ok(),
            Err(error) => error.kind() == ErrorKind::NotFound,
        }
    }

    /// Checks `id`, and removes it if it is damaged. An error means that it may be
    /// damaged and is still there.
    fn settle(&self, kind: Kind, id: &Digest, mark: &Path, file: &File) -> Result<()> {
        // Another process may be at it, or done with it.
        flock(file, FlockOperation::LockExclusive).map_err(|error| at("lock", mark)(error.into()))?;
        if !mark.exists() {
            return Ok(());
        }
        match kind {
            Kind::Blob => {
                let path = self.blob_path(id);
                let whole = || io::Result::Ok(digest::copy(File::open(&path)?, io::sink())?.0 == *id);
                if !whole().unwrap_or(false) {
                    gone(fs::remove_file(&path)).map_err(at("remove", &path))?;
                }
            }
            Kind::Tree => {
                let reasons = fs::read_to_string(mark).map_err(at("read", mark))?;
                self.settle_tree(id, &reasons)?;
            }
        }
        gone(fs::remove_file(mark)).map_err(at("remove", mark))
    }

    fn settle_tree(&self, id: &Digest, reasons: &str) -> Result<()> {
        let actual = self.sum_tree(id).ok();
        if let Some(recorded) = self.tree_sum(id)? {
            if actual == Some(recorded) {
                return Ok(());
            }
        } else if !is_layer(&self.home, &id.hex()) {
            let place = self.tree_path(id);
            let torn = || reasons.contains(TORN) && is_torn(&place).unwrap_or(true);
            let changed = || reasons.contains(CHANGED) && access::is_changed(&place).unwrap_or(true);
            if !torn() && !changed() {
                return actual.map_or(Ok(()), |sum| self.put_sum(id, &sum));
            }
        }
        self.remove_tree(id)?;
        // If the blob is not what it should be, either, the tree is simply not there.
        if self.has_blob(id) && self.unpack(id).is_err() {
            self.remove_tree(id)?;
        }
        Ok(())
    }
}

/// After a crash: marks every blob and every tree of the store at `home`.
pub(super) fn everything(home: &Path) -> Result<()> {
    for (_, name) in named(&Kind::Blob.things(home))? {
        mark(home, Kind::Blob, &name, "")?;
    }
    let mut history = None;
    for (id, name) in named(&Kind::Tree.things(home))? {
        let comparable = sum::path(home, &id).exists() || is_layer(home, &name);
        let sure = comparable || history.get_or_insert_with(|| History::read(home)).is_written(&id);
        mark(home, Kind::Tree, &name, if sure { "" } else { TORN })?;
    }
    Ok(())
}

/// Marks the trees of a store that was open to others.
pub(super) fn open_trees(home: &Path) -> Result<()> {
    named(&Kind::Tree.things(home))?.iter().try_for_each(|(_, name)| mark(home, Kind::Tree, name, CHANGED))
}

/// Marks the trees of a store that was copied.
pub(super) fn copied_trees(home: &Path) -> Result<()> {
    named(&Kind::Tree.things(home))?.iter().try_for_each(|(_, name)| mark(home, Kind::Tree, name, ""))
}

/// Whether the tree `name` can be unpacked from a blob.
fn is_layer(home: &Path, name: &str) -> bool {
    Kind::Blob.things(home).join(name).exists()
}

/// Whether some marks may be left.
pub(super) fn any(home: &Path) -> bool {
    home.join("unchecked").exists()
}

fn mark(home: &Path, kind: Kind, name: &str, text: &str) -> Result<()> {
    let marks = kind.marks(home);
    fs::create_dir_all(&marks).map_err(at("make", &marks))?;
    let path = marks.join(name);
    // It may have a mark with another reason.
    let file = File::options().create(true).append(true).open(&path);
    file.and_then(|mut file| file.write_all(text.as_bytes())).map_err(at("write", &path))
}

/// Whether the content of a file below `dir` may not have reached the disk. Then the file
/// ends where the kernel stopped: at its beginning, or with a whole page.
fn is_torn(dir: &Path) -> io::Result<bool> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let meta = entry.metadata()?;
        if meta.is_file() && meta.len() % 4096 == 0 || meta.is_dir() && is_torn(&entry.path())? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The entries of `dir` that are named by a digest.
fn named(dir: &Path) -> Result<Vec<(Digest, String)>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).map_err(at("list", dir))? {
        let name = entry.map_err(at("list", dir))?.file_name().to_string_lossy().into_owned();
        if let Ok(id) = Digest::from_hex(&name) {
            found.push((id, name));
        }
    }
    Ok(found)
}

fn gone(removed: io::Result<()>) -> io::Result<()> {
    match removed {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}

/// When trees were finished, and when the machine was last seen at work.
struct History {
    finished: HashMap<Digest, SystemTime>,
    last: SystemTime,
}

impl History {
    /// By the times of records, which come right after their trees, and of logs, which
    /// grow while a step runs. What cannot be read says nothing.
    fn read(home: &Path) -> History {
        let mut history = History { finished: HashMap::new(), last: SystemTime::UNIX_EPOCH };
        let list = |dir: &Path| fs::read_dir(dir).into_iter().flatten().flatten();
        for entry in list(&home.join("steps")) {
            let Some(time) = changed(&entry) else { continue };
            history.last = history.last.max(time);
            for id in references::named_by(&entry.path()) {
                let finished = history.finished.entry(id).or_insert(time);
                *finished = time.min(*finished);
            }
        }
        for log in list(&home.join("logs")).flat_map(|directory| list(&directory.path())) {
            history.last = history.last.max(changed(&log).unwrap_or(SystemTime::UNIX_EPOCH));
        }
        history
    }

    fn is_written(&self, id: &Digest) -> bool {
        self.finished.get(id).is_some_and(|finished| *finished + WRITTEN <= self.last)
    }
}

fn changed(entry: &fs::DirEntry) -> Option<SystemTime> {
    entry.metadata().ok()?.modified().ok()
}
