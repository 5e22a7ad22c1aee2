//! `${TREE_MIRROR}/COMMIT.tar`: a commit of the tree's own repository, as `git archive` writes it.
//!
//! git's settings can change the archive and name programs to run. So git reads the repository's objects from an
//! empty repository, without the settings of the tree, the user or the machine.

use super::AttemptError;
use crate::git::Git;
use crate::program::{self, Error};
use std::ffi::OsStr;
use std::fs::{self, File};
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

pub(super) fn archive(tree: &Path, commit: &str, into: &Path) -> Result<(), AttemptError> {
    let objects = Git::Clone(tree).run(&["rev-parse", "--git-path", "objects"]).map_err(explain)?;
    let objects = tree.join(OsStr::from_bytes(objects.trim_ascii_end()));
    let empty = into.with_extension("git");
    fs::create_dir_all(empty.join("refs"))?;
    fs::write(empty.join("HEAD"), "ref: refs/heads/none\n")?;
    let mut git =
        Git::Isolated { empty: &empty, objects: &objects }.command(&["archive", "--format=tar", commit]);
    let result = program::run(git.stdout(File::create(into)?)).map_err(explain);
    fs::remove_dir_all(empty)?;
    if result.is_err() {
        fs::remove_file(into)?;
    }
    result.map(drop)
}

fn explain(error: Error) -> AttemptError {
    let reason = match error {
        Error::Exit { stderr, .. } => stderr.lines().next().unwrap_or("failed").to_owned(),
        Error::Start { source, .. } => source.to_string(),
    };
    AttemptError::Client(format!(
        "git: {reason}; this source needs a clone with its history (git fetch --unshallow; in a partial \
         clone, git fetch --refetch --no-filter), or a mirror in TREE_MIRROR"
    ))
}
