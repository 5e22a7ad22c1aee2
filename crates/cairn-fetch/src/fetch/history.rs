//! `${TREE_MIRROR}/COMMIT.tar`: a commit of the tree's own repository, as `git archive` writes it.
//!
//! git's settings can change the archive and name programs to run. So git reads the repository's objects from an
//! empty repository, without the settings of the tree, the user or the machine.

use super::AttemptError;
use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::process::{Command, Stdio};

pub(super) fn archive(tree: &Path, commit: &str, into: &Path) -> Result<(), AttemptError> {
    let objects = run(Command::new("git").arg("-C").arg(tree).args(["rev-parse", "--git-path", "objects"]))?;
    let empty = into.with_extension("git");
    fs::create_dir_all(empty.join("refs"))?;
    fs::write(empty.join("HEAD"), "ref: refs/heads/none\n")?;
    let result = run(Command::new("git")
        .args(["--bare", "archive", "--format=tar", commit])
        .env_clear()
        .envs(env::var_os("PATH").map(|path| ("PATH", path)))
        .envs([("GIT_ATTR_NOSYSTEM", "1"), ("GIT_CONFIG_NOSYSTEM", "1")])
        .env("GIT_DIR", &empty)
        .env("GIT_OBJECT_DIRECTORY", tree.join(OsStr::from_bytes(objects.trim_ascii_end())))
        .stdout(File::create(into)?));
    fs::remove_dir_all(empty)?;
    if result.is_err() {
        fs::remove_file(into)?;
    }
    result.map(drop)
}

fn run(git: &mut Command) -> Result<Vec<u8>, AttemptError> {
    let reason = match git.stdin(Stdio::null()).output() {
        Ok(output) if output.status.success() => return Ok(output.stdout),
        Ok(output) => String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or("failed").to_owned(),
        Err(error) => error.to_string(),
    };
    Err(AttemptError::Client(format!(
        "git: {reason}; this source needs a clone with its history (git fetch --unshallow; in a partial \
         clone, git fetch --refetch --no-filter), or a mirror in TREE_MIRROR"
    )))
}
