//! What must hold between the entries of one layer.

use std::cmp::Ordering;
use std::collections::HashMap;

use super::{BadPath, Entry, Kind, check_path, order};

/// A rule of layers that an entry breaks.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Violation {
    #[error("{path}: the path {reason}")]
    Path { path: String, reason: BadPath },
    #[error("{path}: out of order after {last}")]
    Order { path: String, last: String },
    #[error("{path}: comes twice")]
    Duplicate { path: String },
    #[error("{path}: its parent is not a directory in this layer")]
    Parent { path: String },
    #[error("{path}: mode {mode:o} has bits beyond 7777")]
    Mode { path: String, mode: u32 },
    #[error("{path}: {id} is not a user or group id")]
    Id { path: String, id: u64 },
    #[error("{path}: hard link to {target}, which is not an earlier file of this layer")]
    Hardlink { path: String, target: String },
    #[error("{path}: a symbolic link to nothing, to a NUL byte, or to more than 4095 bytes")]
    Symlink { path: String },
    #[error("{path}: device number {number} needs more than seven octal digits")]
    Device { path: String, number: u32 },
}

/// Checks entries one by one, remembering those that came before.
pub(super) struct Rules {
    ordered: bool,
    last: Vec<u8>,
    seen: HashMap<Vec<u8>, Seen>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Seen {
    Dir,
    OpaqueDir,
    Deleted,
    Other,
}

impl Rules {
    /// `ordered`: entries come in canonical order.
    pub(super) fn new(ordered: bool) -> Rules {
        Rules { ordered, last: Vec::new(), seen: HashMap::new() }
    }

    /// What must hold for an entry whatever came before.
    pub(super) fn check(entry: &Entry) -> Result<(), Violation> {
        let path = || lossy(&entry.path);
        check_path(&entry.path).map_err(|reason| Violation::Path { path: path(), reason })?;
        if entry.mode > 0o7777 {
            return Err(Violation::Mode { path: path(), mode: entry.mode });
        }
        // The largest value means "leave it alone" to the kernel.
        if let Some(id) = [entry.uid, entry.gid].into_iter().find(|id| *id >= u32::MAX.into()) {
            return Err(Violation::Id { path: path(), id });
        }
        match &entry.kind {
            Kind::Symlink { target } if target.is_empty() || target.contains(&0) || target.len() > 4095 => {
                Err(Violation::Symlink { path: path() })
            }
            Kind::Char { major, minor } | Kind::Block { major, minor } => {
                match [*major, *minor].into_iter().find(|number| *number > 0o7777777) {
                    Some(number) => Err(Violation::Device { path: path(), number }),
                    None => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    /// Accepts `entry` as the next one, or says which rule it breaks.
    pub(super) fn admit(&mut self, entry: &Entry) -> Result<(), Violation> {
        Self::check(entry)?;
        let path = || lossy(&entry.path);
        // Any other target could be a file outside the layer, which unpacking would then bring into the image.
        if let Kind::Hardlink { target } = &entry.kind
            && self.seen.get(target) != Some(&Seen::Other)
        {
            return Err(Violation::Hardlink { path: path(), target: lossy(target) });
        }
        if entry.kind == Kind::Opaque {
            return self.admit_opaque(entry);
        }
        self.check_parent(entry)?;
        let seen = match entry.kind {
            Kind::Dir => Seen::Dir,
            Kind::Whiteout => Seen::Deleted,
            _ => Seen::Other,
        };
        // A second entry could replace a checked directory with a link, and readers differ in which one wins.
        if self.seen.insert(entry.path.clone(), seen).is_some() {
            return Err(Violation::Duplicate { path: path() });
        }
        if self.ordered && order(&self.last, &entry.path) != Ordering::Less {
            return Err(Violation::Order { path: path(), last: lossy(&self.last) });
        }
        self.last.clone_from(&entry.path);
        Ok(())
    }

    /// Stops the classic escape from a tar archive: a link `a` that points outside, followed by a file `a/b`.
    fn check_parent(&self, entry: &Entry) -> Result<(), Violation> {
        let Some(slash) = entry.path.iter().rposition(|byte| *byte == b'/') else {
            return Ok(());
        };
        match self.seen.get(&entry.path[..slash]) {
            Some(Seen::Dir | Seen::OpaqueDir) => Ok(()),
            _ => Err(Violation::Parent { path: lossy(&entry.path) }),
        }
    }

    /// The marker belongs to a directory that has come; in order, it comes first in it.
    fn admit_opaque(&mut self, entry: &Entry) -> Result<(), Violation> {
        let path = lossy(&entry.path);
        let misplaced = self.ordered && self.last != entry.path;
        match self.seen.get_mut(&entry.path) {
            Some(Seen::Dir) if misplaced => Err(Violation::Order { path, last: lossy(&self.last) }),
            Some(seen @ Seen::Dir) => {
                *seen = Seen::OpaqueDir;
                Ok(())
            }
            Some(Seen::OpaqueDir) => Err(Violation::Duplicate { path }),
            _ => Err(Violation::Parent { path }),
        }
    }
}

/// A path as a message shows it.
pub(super) fn lossy(path: &[u8]) -> String {
    String::from_utf8_lossy(path).into_owned()
}
