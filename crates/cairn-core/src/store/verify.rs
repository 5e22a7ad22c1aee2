//! Re-hashing everything.

use std::fmt;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use crate::digest::{self, Digest};

use super::{Result, Store, at, step, tree};

/// Something in the store that is not what its name says.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    pub path: PathBuf,
    pub what: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path.display(), self.what)
    }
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
    /// Lists what is damaged: see [`Store::examine`].
    pub fn verify(&self) -> Result<Vec<Problem>> {
        Ok(self.examine()?.problems)
    }

    /// Reads every blob, source, record and tree and compares it with its hash.
    pub fn examine(&self) -> Result<Examined> {
        let mut examined = Examined::default();
        for dir in ["blobs/sha256", "sources/sha256"] {
            check_each(&self.home.join(dir), &mut examined, |path, name| match hash(path) {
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
        match problem.path.is_dir() {
            true => tree::remove(&problem.path),
            false => fs::remove_file(&problem.path).map_err(at("remove", &problem.path)),
        }
    }

    fn compare_tree(&self, id: &Digest) -> std::result::Result<(), String> {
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
    check: impl Fn(&Path, Digest) -> std::result::Result<(), String>,
) -> Result<()> {
    for entry in fs::read_dir(dir).map_err(at("list", dir))? {
        let path = entry.map_err(at("list", dir))?.path();
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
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

fn hash(path: &Path) -> io::Result<Digest> {
    Ok(digest::copy(File::open(path)?, io::sink())?.0)
}
