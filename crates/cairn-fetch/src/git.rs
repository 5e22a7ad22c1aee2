//! Running git.

use crate::program::{self, Error};
use cairn_core::text::lossy;
use std::env;
use std::path::Path;
use std::process::Command;

/// A repository, and how far git may go by its settings and contents.
#[derive(Clone, Copy)]
pub enum Git<'a> {
    /// The user's clone that contains this directory, with the user's settings.
    Clone(&'a Path),
    /// A bare repository that fetches from URLs that a stranger chose.
    Untrusted(&'a Path),
    /// An empty repository that reads another's objects, without the settings of the clone, the user or the machine.
    Isolated { empty: &'a Path, objects: &'a Path },
}

impl Git<'_> {
    pub fn command(self, arguments: &[&str]) -> Command {
        let mut git = Command::new("git");
        match self {
            Git::Clone(directory) => git.arg("-C").arg(directory),
            // A stranger's lock file must not read local repositories or run a helper.
            Git::Untrusted(directory) => git
                .arg("--no-replace-objects")
                .env("GIT_DIR", directory)
                .env_remove("GIT_WORK_TREE")
                .envs([("GIT_ALLOW_PROTOCOL", "git:http:https:ssh"), ("GIT_TERMINAL_PROMPT", "0")]),
            Git::Isolated { empty, objects } => git
                .arg("--bare")
                .env_clear()
                .envs(env::var_os("PATH").map(|path| ("PATH", path)))
                .envs([("GIT_ATTR_NOSYSTEM", "1"), ("GIT_CONFIG_NOSYSTEM", "1")])
                .envs([("GIT_DIR", empty), ("GIT_OBJECT_DIRECTORY", objects)]),
        };
        git.args(arguments);
        git
    }

    /// What a command prints, if it succeeds.
    pub fn run(self, arguments: &[&str]) -> Result<Vec<u8>, Error> {
        let run = if matches!(self, Git::Untrusted(_)) { program::online } else { program::run };
        run(&mut self.command(arguments))
    }

    /// The same as text.
    pub fn text(self, arguments: &[&str]) -> Result<String, Error> {
        Ok(lossy(&self.run(arguments)?))
    }
}
