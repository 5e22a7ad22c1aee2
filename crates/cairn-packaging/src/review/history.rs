//! What git knows of a package's folder.

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::plan::{self, Source};
use cairn_core::tree::Package;
use cairn_core::tree::{Name, RECIPE};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// One package's folder through time.
pub struct History {
    root: PathBuf,
    name: Name,
    folder: String,
}

impl History {
    pub fn new(root: &Path, package: &Package) -> History {
        History {
            root: root.to_owned(),
            name: package.name.clone(),
            folder: package.path_of(".").trim_end_matches("/.").to_owned(),
        }
    }

    /// The full hash of a revision.
    pub fn commit(&self, revision: &str) -> Result<String> {
        let wanted = format!("{revision}^{{commit}}");
        let found = self.git(&["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted]);
        match found.filter(|output| output.status.success()) {
            Some(output) => Ok(text(&output).trim().to_owned()),
            None => Err(Failure::usage(format!("git has no revision {revision}"))),
        }
    }

    /// The newest commit of `digests/GROUP.txt` in which the package had a digest and
    /// another folder than now. `None` without such a commit, or without git.
    pub fn recorded_before(&self) -> Option<String> {
        let file = format!("digests/{}.txt", self.name.group());
        let commits = self.git(&["log", "--format=%H", "--", &file]).filter(|o| o.status.success())?;
        let recorded = |commit: &&str| {
            let shown = self.git(&["show", &format!("{commit}:./{file}")]);
            let base = self.name.base();
            shown.is_some_and(|o| text(&o).lines().any(|line| line.split(' ').nth(1) == Some(base)))
        };
        let other = |commit: &&str| {
            let same = self.git(&["diff", "--quiet", commit, "--", &self.folder]);
            same.is_some_and(|o| o.status.code() == Some(1))
        };
        let commits = text(&commits);
        commits.lines().find(|commit| recorded(commit) && other(commit)).map(str::to_owned)
    }

    /// The difference of the folder as it lies here, files that git does not know included.
    pub fn changes(&self, base: &str) -> Result<String> {
        let difference = ["diff", "--no-color", "--no-ext-diff", "--no-textconv", base, "--", &self.folder];
        let mut shown = self.must(&difference)?;
        let unknown = self.must(&["ls-files", "-z", "--others", "--exclude-standard", "--", &self.folder])?;
        for path in unknown.split('\0').filter(|path| !path.is_empty()) {
            // With --no-index the status says that they differ, which they do.
            let new = self.git(&["diff", "--no-color", "--no-index", "--", "/dev/null", path]);
            shown += &new.map(|output| text(&output)).unwrap_or_default();
        }
        Ok(shown)
    }

    /// The sources that the definition named at `base`.
    pub fn sources(&self, base: &str) -> Result<BTreeMap<Digest, Source>> {
        let path = format!("{}/{RECIPE}", self.folder);
        let Some(shown) = self
            .git(&["show", &format!("{base}:./{path}")])
            .filter(|o| o.status.success() && self.folder != ".")
        else {
            return Ok(BTreeMap::new());
        };
        sources_of(&path, &text(&shown))
    }

    /// The inputs whose recorded images changed last, if the package itself has not changed since.
    pub fn changed_inputs(&self, needs: &BTreeMap<Name, Digest>) -> Option<Vec<Name>> {
        let commits = text(&self.git(&["log", "--format=%H", "--max-count=100", "--", "digests"])?);
        let is_same = |commit: &&str| {
            self.git(&["diff", "--quiet", commit, "--", &self.folder]).is_some_and(|o| o.status.success())
        };
        commits.lines().take_while(is_same).find_map(|commit| {
            let lines = text(&self.git(&["grep", "-h", "", commit, "--", "digests"])?);
            let changed = needs
                .iter()
                .filter(|(name, image)| !lines.contains(&format!("{} {} ", image.hex(), name.base())));
            Some(changed.map(|(name, _)| name.clone()).collect::<Vec<_>>())
                .filter(|changed| !changed.is_empty())
        })
    }

    fn must(&self, arguments: &[&str]) -> Result<String> {
        match self.git(arguments) {
            Some(output) if output.status.success() => Ok(text(&output)),
            Some(output) => Err(Failure::failed(format!("git {} failed", arguments[0]))
                .cause(String::from_utf8_lossy(&output.stderr).trim())),
            None => Err(Failure::failed("git cannot be started").hint("install git")),
        }
    }

    fn git(&self, arguments: &[&str]) -> Option<Output> {
        git(&self.root, arguments)
    }
}

/// The version of a file that has this hash, if a commit has it. History can be rewritten, but not to another
/// text with the same hash.
pub fn earlier(root: &Path, path: &str, hash: Digest) -> Option<Vec<u8>> {
    let commits =
        text(&git(root, &["--literal-pathspecs", "log", "--full-history", "--format=%H", "--", path])?);
    let version =
        |commit: &str| Some(git(root, &["cat-file", "blob", &format!("{commit}:./{path}")])?.stdout);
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

fn git(root: &Path, arguments: &[&str]) -> Option<Output> {
    Command::new("git").arg("-C").arg(root).args(arguments).output().ok()
}

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}
