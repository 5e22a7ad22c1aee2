//! What git knows of a package's directory.

use super::listing::{Listing, PackageFile};
use cairn_core::plan::{self, Source};
use cairn_core::text::quote;
use cairn_core::{Digest, Failure, Name, Package, Result};
use cairn_fetch::git::Git;
use cairn_fetch::program;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// One package's directory through time.
pub struct History<'a> {
    root: &'a Path,
    package: &'a Package,
    directory: String,
}

impl<'a> History<'a> {
    pub fn new(root: &'a Path, package: &'a Package) -> History<'a> {
        History { root, package, directory: package.path_of(".").trim_end_matches("/.").to_owned() }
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
        let file = format!("digests/{}.txt", self.package.name.group());
        let commits = self.git().text(&["log", "--format=%H", "--", &file]).ok()?;
        let recorded = |commit: &str| {
            let digests = self.git().text(&["show", &format!("{commit}:./{file}")]).unwrap_or_default();
            digests.lines().any(|line| line.split(' ').nth(1) == Some(self.package.name.base()))
        };
        commits
            .lines()
            .find(|commit| recorded(commit) && self.has_changed_since(commit) == Some(true))
            .map(str::to_owned)
    }

    /// The difference of the directory as it lies here, files that git does not know included.
    pub fn changes(&self, base: &str) -> Result<Vec<u8>> {
        let diff = ["diff", "--text", "--no-color", "--no-ext-diff", "--no-textconv"];
        let mut shown = program::run(self.git().command(&diff).args([base, "--", &self.directory]))?;
        let unknown = self.git().text(&["ls-files", "-z", "--others", "--", &self.directory])?;
        let unknown: BTreeSet<&str> = unknown.split('\0').collect();
        let files = self.package.files.iter().chain([&self.package.containerfile]);
        let paths: BTreeSet<String> = files.map(|file| self.package.path_of(&file.path)).collect();
        for path in paths.iter().filter(|path| unknown.contains(path.as_str())) {
            let mut git = self.git().command(&diff);
            git.args(["--no-index", "--", "/dev/null", path]);
            shown.extend(program::differences(&mut git)?.unwrap_or_default());
        }
        Ok(shown)
    }

    /// The sources that the definition named at `base`.
    pub fn sources(&self, base: &str) -> BTreeMap<Digest, Source> {
        let path = self.package.path_of(&self.package.containerfile.path);
        sources_of(self.package, &blob(self.root, base, &path).unwrap_or_default())
    }

    /// The git command that turns the files of the definition `current` into those of `wanted`, if a commit has them.
    pub fn restore_command(&self, current: &str, wanted: &str) -> Option<String> {
        let [current, wanted] =
            [current, wanted].map(|text| Listing::parse(text, &self.package.containerfile.path));
        let files: BTreeMap<String, Option<PackageFile>> =
            wanted.differences(&current).map(|(path, _, file)| (self.package.path_of(path), file)).collect();
        if files.is_empty() {
            return None;
        }
        let has_all = |commit: &String| files.iter().all(|(path, file)| self.file_at(commit, path) == *file);
        let commit = commits(self.root, &self.directory).into_iter().find(has_all)?;
        let paths: Vec<String> = files.keys().map(|path| quote(path)).collect();
        Some(format!("git restore --source={commit} -- {}", paths.join(" ")))
    }

    fn file_at(&self, commit: &str, path: &str) -> Option<PackageFile> {
        let content = Digest::of(&blob(self.root, commit, path)?);
        let entry = self.git().text(&["--literal-pathspecs", "ls-tree", commit, "--", path]).ok()?;
        Some(match entry.split(' ').next()? {
            "120000" => PackageFile::Link { target: content },
            mode => PackageFile::File { content, executable: mode == "100755" },
        })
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
        Git::Clone(self.root)
    }
}

/// The version of a file that has this hash, if a commit has it. History can be rewritten, but not to another
/// text with the same hash.
pub fn earlier(root: &Path, path: &str, hash: Digest) -> Option<Vec<u8>> {
    let mut versions = commits(root, path).into_iter().filter_map(|commit| blob(root, &commit, path));
    versions.find(|bytes| Digest::of(bytes) == hash)
}

/// The commits that changed a path, newest first. Without git there are none.
fn commits(root: &Path, path: &str) -> Vec<String> {
    let log =
        Git::Clone(root).text(&["--literal-pathspecs", "log", "--full-history", "--format=%H", "--", path]);
    log.unwrap_or_default().lines().map(str::to_owned).collect()
}

fn blob(root: &Path, commit: &str, path: &str) -> Option<Vec<u8>> {
    Git::Clone(root).run(&["cat-file", "blob", &format!("{commit}:./{path}")]).ok()
}

/// The sources in an earlier Containerfile of the package. If it cannot be read, every source counts as new.
pub(super) fn sources_of(package: &Package, text: &[u8]) -> BTreeMap<Digest, Source> {
    let recipe =
        cairn_core::containerfile::parse(&package.containerfile.path, &String::from_utf8_lossy(text));
    recipe
        .and_then(|recipe| plan::needs(&recipe, &package.args))
        .map(|needs| needs.sources)
        .unwrap_or_default()
}
