//! Where this machine last published a tree, so that `cairn status` can tell when it is time again.

use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::store::Store;
use cairn_trust::gate::Gate;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

pub struct Receipt {
    pub directory: String,
    state: String,
}

impl Receipt {
    pub fn read(store: &Store, root: &Path) -> Option<Receipt> {
        let text = std::fs::read_to_string(path(store, root)).ok()?;
        text.split_once('\n')
            .map(|(state, directory)| Receipt { directory: directory.to_owned(), state: state.to_owned() })
    }

    /// Unless `is_complete`, some trusted image is still missing in the directory.
    pub fn write(store: &Store, root: &Path, gate: &Gate, directory: &Path, is_complete: bool) -> Result<()> {
        let directory = directory.canonicalize().unwrap_or_else(|_| directory.to_owned());
        let state = if is_complete { state(gate) } else { String::new() };
        write_whole(&path(store, root), format!("{state}\n{}", directory.display()).as_bytes())
    }

    /// Whether clients would learn something from another run.
    pub fn is_outdated(&self, gate: &Gate) -> bool {
        gate.judge().is_ok() && self.state != state(gate)
    }
}

fn path(store: &Store, root: &Path) -> PathBuf {
    store.home().join("published").join(Digest::of(root.as_os_str().as_bytes()).hex())
}

/// A hash of the root, the snapshot in force, and the verdict and votes of each image in that.
fn state(gate: &Gate) -> String {
    let Ok(judge) = gate.judge() else { return String::new() };
    let snapshot = judge.snapshot().ok();
    let mut text =
        format!("{} {:?} {:?}\n", judge.trust.known.digest, snapshot.map(|one| one.number), judge.named);
    for entry in snapshot.iter().flat_map(|snapshot| &snapshot.entries) {
        let Ok(name) = entry.name.parse() else { continue };
        let verdict = gate.verdict_on(&name, entry.image);
        let votes: Vec<_> =
            verdict.tally.votes.iter().map(|vote| (&vote.person, vote.said.timestamp)).collect();
        text += &format!("{} {votes:?}\n", verdict.status().keeps_votes());
    }
    Digest::of(text.as_bytes()).hex()
}
