//! What must hold between the entries of one layer.

use std::cmp::Ordering;
use std::collections::HashMap;

use super::{Entry, Kind, check_path, order};
use crate::text::lossy;

/// A rule of layers that an entry breaks.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {rule}")]
pub struct Violation {
    path: String,
    rule: String,
}

fn broken(entry: &Entry, rule: impl Into<String>) -> Result<(), Violation> {
    Err(Violation { path: lossy(&entry.path), rule: rule.into() })
}

const TWICE: &str = "comes twice";
const NO_PARENT: &str = "its parent is not a directory in this layer";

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
        check_path(&entry.path).or_else(|reason| broken(entry, format!("the path {reason}")))?;
        if entry.mode > 0o7777 {
            return broken(entry, format!("mode {:o} has bits beyond 7777", entry.mode));
        }
        // The largest value means "leave it alone" to the kernel.
        if let Some(id) = [entry.uid, entry.gid].into_iter().find(|id| *id >= u32::MAX.into()) {
            return broken(entry, format!("{id} is not a user or group id"));
        }
        match &entry.kind {
            Kind::Symlink { target } if target.is_empty() || target.contains(&0) || target.len() > 4095 => {
                broken(entry, "a symbolic link to nothing, to a NUL byte, or to more than 4095 bytes")
            }
            Kind::Char { major, minor } | Kind::Block { major, minor } if *major.max(minor) > 0o7777777 => {
                broken(
                    entry,
                    format!("device number {} needs more than seven octal digits", major.max(minor)),
                )
            }
            _ => Ok(()),
        }
    }

    /// Accepts `entry` as the next one, or says which rule it breaks.
    pub(super) fn admit(&mut self, entry: &Entry) -> Result<(), Violation> {
        Self::check(entry)?;
        // Any other target could be a file outside the layer, which unpacking would then bring into the image.
        if let Kind::Hardlink { target } = &entry.kind
            && self.seen.get(target) != Some(&Seen::Other)
        {
            let target = lossy(target);
            return broken(
                entry,
                format!("hard link to {target}, which is not an earlier file of this layer"),
            );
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
            return broken(entry, TWICE);
        }
        if self.ordered && order(&self.last, &entry.path) != Ordering::Less {
            return broken(entry, format!("out of order after {}", lossy(&self.last)));
        }
        self.last.clone_from(&entry.path);
        Ok(())
    }

    /// Stops the classic escape from a tar archive: a link `a` that points outside, followed by a file `a/b`.
    fn check_parent(&self, entry: &Entry) -> Result<(), Violation> {
        let (parent, _) = crate::path::split(&entry.path);
        let is_directory =
            parent.is_empty() || matches!(self.seen.get(parent), Some(Seen::Dir | Seen::OpaqueDir));
        if is_directory { Ok(()) } else { broken(entry, NO_PARENT) }
    }

    /// The marker belongs to a directory that has come; in order, it comes first in it.
    fn admit_opaque(&mut self, entry: &Entry) -> Result<(), Violation> {
        let misplaced = self.ordered && self.last != entry.path;
        match self.seen.get_mut(&entry.path) {
            Some(Seen::Dir) if misplaced => {
                broken(entry, format!("out of order after {}", lossy(&self.last)))
            }
            Some(seen @ Seen::Dir) => {
                *seen = Seen::OpaqueDir;
                Ok(())
            }
            Some(Seen::OpaqueDir) => broken(entry, TWICE),
            _ => broken(entry, NO_PARENT),
        }
    }
}
