//! What this client has seen, so that nobody can show it something older.
//!
//! ```text
//! ~/.local/state/cairn/trust.json    or below $XDG_STATE_HOME
//! $CAIRN_HOME/trust.json             where the user chose a directory for all that is cairn's
//! ```
//!
//! That file belongs to the first package tree that is accepted under it, and records which. Every other tree,
//! and every application, has `projects/HASH.json` beside it, by the hash of its path. Each such file has a
//! companion that ends in `.objections`, for the disputes and withdrawals that were seen.
//!
//! The default store lies in a cache, which people and programs empty at will: what
//! protects against a rollback must outlive it.

use crate::memory::Memory;
use crate::state_files::{lock_beside, read_if_present};
use crate::{Evidence, Judge, KnownRoot, Trust, directory};
use cairn_format::json::{self, Value};
use cairn_format::{Digest, Failure, Result, write_whole};
use cairn_rules::SeenSnapshot;
use serde::{Deserialize, Serialize};
use std::fs;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

/// The newest root and snapshot that were accepted here.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrustState {
    #[serde(default, deserialize_with = "not_null", skip_serializing_if = "Option::is_none")]
    pub root: Option<KnownRoot>,
    #[serde(default, deserialize_with = "not_null", skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<SeenSnapshot>,
}

/// What the file holds.
#[derive(Serialize, Deserialize)]
struct StoredState {
    #[serde(flatten)]
    state: TrustState,
    #[serde(skip_serializing_if = "Option::is_none")]
    tree: Option<String>,
}

/// cairn never writes `null` here, so that is damage, and not an empty memory.
fn not_null<'de, D: serde::Deserializer<'de>, T: Deserialize<'de>>(
    from: D,
) -> std::result::Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

/// `~/.local/state/cairn`, if it can be made.
pub fn default_directory() -> Option<PathBuf> {
    let given = std::env::var_os("XDG_STATE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    let directory = given.or_else(|| Some(std::env::home_dir()?.join(".local/state")))?.join("cairn");
    fs::DirBuilder::new().recursive(true).mode(0o700).create(&directory).ok().map(|()| directory)
}

/// The file that holds a [`TrustState`].
#[derive(Debug)]
pub struct StateFile {
    pub file: PathBuf,
    /// The hash of the path of the tree that it is about.
    pub(crate) tree: Option<Digest>,
}

impl StateFile {
    pub fn at(file: PathBuf) -> StateFile {
        StateFile { file, tree: None }
    }

    /// The state of the tree or application at `root`, an absolute path without links.
    pub fn of(self, root: &Path, is_application: bool) -> StateFile {
        let tree = Digest::of(root.as_os_str().as_encoded_bytes());
        let own = self.file.with_file_name(format!("projects/{}.json", tree.hex()));
        // A released version did not record whose state it kept, so until then it binds every tree.
        let is_first = self.owner().map_or(!is_application && !own.exists(), |owner| owner == tree);
        StateFile { tree: Some(tree), ..if is_first { self } else { StateFile::at(own) } }
    }

    pub(crate) fn owner(&self) -> Option<Digest> {
        Value::parse(&fs::read(&self.file).ok()?).ok()?.get("tree")?.as_str()?.parse().ok()
    }

    /// Keeps what is new. If nothing is, a file that cannot be written need not get its owner.
    fn update(&self, accepted: TrustState, known: TrustState) -> Result<()> {
        if accepted != known {
            return self.keep(accepted);
        }
        if self.owner() != self.tree {
            let _ = self.keep(accepted);
        }
        Ok(())
    }

    /// Keeps what was accepted now, unless another cairn has accepted something newer
    /// meanwhile.
    pub fn keep(&self, accepted: TrustState) -> Result<()> {
        let _lock = lock_beside(&self.file)?;
        if self.owner().is_some_and(|owner| Some(owner) != self.tree) {
            return Err(Failure::failed(format!("another tree has just taken {}", self.file.display()))
                .hint("run the command again"));
        }
        let known = self.read()?;
        let stored =
            StoredState { state: known.newer(accepted), tree: self.tree.map(|tree| tree.to_string()) };
        if stored.state != known || self.owner() != self.tree {
            write_whole(&self.file, Value::of(&stored).compact().as_bytes())?;
        }
        Ok(())
    }

    pub(crate) fn memory(&self) -> Memory {
        Memory(self.file.with_extension("objections"))
    }

    /// Keeps the root, the complete snapshot and the bad news that a judge accepted. It was opened with `known`.
    pub(crate) fn remember(&self, judge: &mut Judge, known: TrustState) -> Result<()> {
        let snapshot = judge.fresh.as_ref().ok().map(|one| one.seen).or(known.snapshot);
        let accepted = TrustState { root: Some(judge.trust.known), snapshot };
        self.update(accepted, known)?;
        judge.memory = Some(self.memory());
        judge.remember(&judge.bad_news())
    }

    /// Fails unless the tree's root follows from the one with this fingerprint. It is remembered, so whatever reads
    /// the tree afterwards is held to it.
    pub fn require_root(&self, tree: &Path, fingerprint: Digest) -> Result<()> {
        let (evidence, known) = (Evidence::tree(tree), self.read()?);
        let given = directory::find_root(&evidence, fingerprint)?;
        // Expiry is left to the command, which may be the one that says how to renew.
        let trust = Trust::load(&evidence, known.root.or(Some(given)), 0)?;
        trust.follow(Some(given))?;
        self.update(TrustState { root: Some(trust.known), ..known }, known)
    }

    /// The trusted files, followed from the root that was known here. The newest root is remembered.
    pub fn load_trust(&self, tree: &Path, now: i64) -> Result<Trust> {
        let known = self.read()?;
        let trust = Trust::load(&Evidence::tree(tree), known.root, now)?.with_signatures()?;
        self.update(TrustState { root: Some(trust.known), ..known }, known)?;
        Ok(trust)
    }

    /// A file that cannot be read is an error: forgetting would allow a rollback.
    pub fn read(&self) -> Result<TrustState> {
        let Some(bytes) = read_if_present(&self.file)? else { return Ok(TrustState::default()) };
        let stored: StoredState = json::from_slice(&bytes).map_err(|_| {
            Failure::failed(format!("{} is damaged", self.file.display()))
                .cause("it holds the newest root and snapshot seen here")
                .hint("compare `cairn policy show` with another machine, then delete the file to start over")
        })?;
        Ok(stored.state)
    }
}

impl TrustState {
    /// Of each the newer one; what is here wins if they are equal.
    fn newer(self, other: TrustState) -> TrustState {
        let later_root = other.root.filter(|o| self.root.is_none_or(|mine| mine.version < o.version));
        let later_set = other.snapshot.filter(|o| self.snapshot.is_none_or(|mine| mine.number < o.number));
        TrustState { root: later_root.or(self.root), snapshot: later_set.or(self.snapshot) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_cairns_at_once_do_not_forget_what_the_other_saw() {
        let digest = Digest::of(b"");
        let root = |version| Some(KnownRoot { version, digest });
        let snapshot = |number| Some(SeenSnapshot { number, digest });
        let one = TrustState { root: root(2), snapshot: snapshot(7) };
        let other = TrustState { root: root(3), snapshot: None };
        let both = TrustState { root: root(3), snapshot: snapshot(7) };
        assert_eq!((one.newer(other), other.newer(one)), (both, both));
    }
}
