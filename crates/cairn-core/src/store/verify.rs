//! Re-hashing everything.

use std::path::{Path, PathBuf};

use super::{Result, Store, step, tree};
use crate::digest::{self, Digest};
use crate::disk::file_name;

/// Something in the store that is not what its name says.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {what}")]
pub struct Problem {
    pub path: PathBuf,
    pub what: String,
}

/// What was found by reading everything.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Examined {
    /// Blobs, sources, records and trees that were read.
    pub things: u64,
    /// Those that are damaged, sorted by path.
    pub problems: Vec<Problem>,
}

impl Store {
    /// Reads every blob, source, record and tree and compares it with its hash.
    pub fn examine(&self) -> Result<Examined> {
        let mut examined = Examined::default();
        for dir in ["blobs/sha256", "sources/sha256"] {
            check_each(&self.home.join(dir), &mut examined, |path, name| match digest::file(path) {
                Ok(got) if got == name => Ok(()),
                Ok(got) => Err(format!("damaged: its content is {got}")),
                Err(error) => Err(format!("cannot be read: {error}")),
            })?;
        }
        check_each(&self.home.join("steps"), &mut examined, |path, _| {
            step::peek(path).map(drop).ok_or_else(|| "damaged record".to_owned())
        })?;
        check_each(&self.home.join("trees"), &mut examined, |_, id| self.compare_tree(&id))?;
        Ok(examined)
    }

    /// Removes what a [`Problem`] is about.
    pub fn discard(&self, problem: &Problem) -> Result<()> {
        super::remove(&problem.path)
    }

    fn compare_tree(&self, id: &Digest) -> Result<(), String> {
        let unreadable = |error| format!("cannot be read: {error}");
        // A build must not remove it during the check. Claiming fails on a full or read-only disk, where no build runs.
        let claim = self.claim();
        let _ = claim.add(id);
        if self.tree_path(id).symlink_metadata().is_err() {
            return Ok(());
        }
        match self.tree_sum(id).map_err(unreadable)? {
            None => Ok(()),
            Some(sum) if self.sum_tree(id).map_err(unreadable)? == sum => Ok(()),
            Some(_) => Err("damaged: its files have changed".to_owned()),
        }
    }
}

/// Runs `check` with the path and the digest of everything in `dir`.
fn check_each(
    dir: &Path,
    examined: &mut Examined,
    check: impl Fn(&Path, Digest) -> Result<(), String>,
) -> Result<()> {
    for path in super::list(dir)? {
        let name = file_name(&path);
        if name.ends_with(tree::OWNERS) {
            continue;
        }
        let checked = match Digest::from_hex(name) {
            Ok(digest) => check(&path, digest),
            Err(_) => Err("not named by a digest".to_owned()),
        };
        examined.things += 1;
        if let Err(what) = checked {
            examined.problems.push(Problem { path, what });
        }
    }
    examined.problems.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(())
}
