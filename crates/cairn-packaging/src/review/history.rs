//! What git knows of a package's directory.

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::plan::{self, Source};
use cairn_core::tree::Package;
use cairn_core::tree::{Name, RECIPE};
use cairn_fetch::git::Git;
use cairn_fetch::program;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// One package's directory through time.
pub struct History {
    root: PathBuf,
    name: Name,
    directory: String,
}

impl History {
    pub fn new(root: &Path, package: &Package) -> History {
        History {
            root: root.to_owned(),
            name: package.name.clone(),
            directory: package.path_of(".").trim_end_matches("/.").to_owned(),
        }
    }

    /// The full hash of a revision.
    pub fn commit(&self, revision: &str) -> Result<String> {
        let wanted = format!("{revision}^{{commit}}");
        match self.git().text(&["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted]) {
            Ok(commit) => Ok(commit.trim().to_owned()),
            Err(_) => Err(Failure::usage(format!("git has no revision {revision}"))),
        }
    }

    /// The newest commit of `digests/GROUP.txt` in which the package had a digest and
    /// another directory than now. `None` without such a commit, or without git.
    pub fn recorded_before(&self) -> Option<String> {
        let file = format!("digests/{}.txt", self.name.group());
        let commits = self.git().text(&["log", "--format=%H", "--", &file]).ok()?;
        let recorded = |commit: &str| {
            let digests = self.git().text(&["show", &format!("{commit}:./{file}")]).unwrap_or_default();
            digests.lines().any(|line| line.split(' ').nth(1) == Some(self.name.base()))
        };
        commits
            .lines()
            .find(|commit| recorded(commit) && self.has_changed_since(commit) == Some(true))
            .map(str::to_owned)
    }

    /// The difference of the directory as it lies here, files that git does not know included.
    pub fn changes(&self, base: &str) -> Result<String> {
        let difference =
            ["diff", "--no-color", "--no-ext-diff", "--no-textconv", base, "--", &self.directory];
        let mut shown = self.git().text(&difference)?;
        let unknown =
            self.git().text(&["ls-files", "-z", "--others", "--exclude-standard", "--", &self.directory])?;
        for path in unknown.split('\0').filter(|path| !path.is_empty()) {
            let mut git = self.git().command(&["diff", "--no-color", "--no-index", "--", "/dev/null", path]);
            shown.extend(program::differences(&mut git)?);
        }
        Ok(shown)
    }

    /// The sources that the definition named at `base`.
    pub fn sources(&self, base: &str) -> Result<BTreeMap<Digest, Source>> {
        let path = format!("{}/{RECIPE}", self.directory);
        match self.git().text(&["show", &format!("{base}:./{path}")]) {
            Ok(recipe) if self.directory != "." => sources_of(&path, &recipe),
            _ => Ok(BTreeMap::new()),
        }
    }

    /// The inputs whose recorded images changed last, if the package itself has not changed since.
    pub fn changed_inputs(&self, needs: &BTreeMap<Name, Digest>) -> Option<Vec<Name>> {
        let commits = self.git().text(&["log", "--format=%H", "--max-count=100", "--", "digests"]).ok()?;
        let is_same = |commit: &&str| self.has_changed_since(commit) == Some(false);
        commits.lines().take_while(is_same).find_map(|commit| {
            let lines = self.git().text(&["grep", "-h", "", commit, "--", "digests"]).unwrap_or_default();
            let changed = needs
                .iter()
                .filter(|(name, image)| !lines.contains(&format!("{} {} ", image.hex(), name.base())));
            Some(changed.map(|(name, _)| name.clone()).collect::<Vec<_>>())
                .filter(|changed| !changed.is_empty())
        })
    }

    /// `None` if git cannot tell.
    fn has_changed_since(&self, commit: &str) -> Option<bool> {
        let mut git = self.git().command(&["diff", "--quiet", commit, "--", &self.directory]);
        Some(program::differences(&mut git).ok()?.is_some())
    }

    fn git(&self) -> Git<'_> {
        Git::Clone(&self.root)
    }
}

/// The version of a file that has this hash, if a commit has it. History can be rewritten, but not to another
/// text with the same hash.
pub fn earlier(root: &Path, path: &str, hash: Digest) -> Option<Vec<u8>> {
    let git = Git::Clone(root);
    let commits =
        git.text(&["--literal-pathspecs", "log", "--full-history", "--format=%H", "--", path]).ok()?;
    let version = |commit: &str| git.run(&["cat-file", "blob", &format!("{commit}:./{path}")]).ok();
    commits.lines().filter_map(version).find(|bytes| Digest::of(bytes) == hash)
}

/// The sources that an earlier Containerfile names.
pub(super) fn sources_of(path: &str, text: &str) -> Result<BTreeMap<Digest, Source>> {
    let bad = |error: cairn_core::containerfile::Error| {
        Failure::failed(format!("the earlier {path} cannot be read")).because(&error)
    };
    let recipe = cairn_core::containerfile::parse(path, text).map_err(bad)?;
    Ok(plan::needs(&recipe, &BTreeMap::new()).map_err(bad)?.sources)
}
