//! Keeping definitions current.
//!
//! ```text
//! upstream    the projects that a definition downloads, and their versions
//! support     the branch in use, and the branches that may follow it
//! debian      which release in Debian's indexes is a fix, and which the newest
//! registry    the same for crates, npm and PyPI
//! patches     Debian's security patches, for definitions that take none yet
//! other_uploads, ca_list   fixes that only a person can take: patches for other releases, and Mozilla's roots
//! settled     findings that somebody has looked at
//! check       all of that for a tree: proposals, remarks, and what could not be checked
//! plan        the files that a proposal changes, with `edit` for the text of each
//! lost_fixes  the security patches that it must not drop
//! records     the provenance of its new sources
//! watched     the names that they add, if somebody must judge them
//! batch       which fixes are built together, and in which order
//! apply       download and write; with `commit` also build, test, record and commit, with the CVEs from `cves`
//! ```

pub mod apply;
mod batch;
mod ca_list;
pub mod check;
pub mod commit;
mod cves;
mod debian;
pub mod edit;
mod lost_fixes;
mod other_uploads;
mod patches;
pub mod plan;
mod records;
mod registry;
pub mod settled;
mod support;
pub(crate) mod upstream;
mod watched;

use crate::Packager;
use crate::new::locked;
use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::{Name, Package, RECIPE};
use cairn_fetch::index::IndexEntry;
use patches::Patches;
use std::path::Path;
use upstream::Upstream;

/// A release that an [`Upstream`] can move to.
#[derive(Clone, Debug, PartialEq)]
struct Release {
    version: String,
    /// Debian's upload of it. Without one, the version is replaced in the URL.
    debian: Option<IndexEntry>,
    /// The name and hash of its file, as far as the registry says.
    file: Option<String>,
    checksum: Option<Digest>,
}

impl Release {
    fn plain(version: &str) -> Release {
        Release { version: version.to_owned(), debian: None, file: None, checksum: None }
    }

    fn listed(package: &IndexEntry) -> Release {
        Release { debian: Some(package.clone()), ..Release::plain(package.release()) }
    }
}

/// What is newer than the release in use.
#[derive(Clone, Debug, Default)]
struct Newer {
    /// The newest on the branch in use.
    fix: Option<Release>,
    /// What to try, in this order, if that does not download.
    fallbacks: Vec<Release>,
    /// The newest of all, if it is on another branch.
    latest: Option<Release>,
    /// Why a still newer one was passed over.
    objection: Option<String>,
    /// A newer one that was passed over because its number looks like that of a preview.
    preview: Option<String>,
}

/// Sources of one package that should move.
#[derive(Clone, Debug)]
pub struct Proposal {
    pub package: Name,
    pub is_fix: bool,
    /// It matters only if the proposal before it does not download.
    is_fallback: bool,
    moves: Vec<(Upstream, Release)>,
    /// If set, the one source keeps its version and gains these.
    patches: Option<Patches>,
}

impl Proposal {
    fn new(package: &Name, is_fix: bool, moves: Vec<(Upstream, Release)>) -> Proposal {
        Proposal { package: package.clone(), is_fix, is_fallback: false, moves, patches: None }
    }

    /// Whether it takes the same releases to the same new ones, whichever of their files it uses.
    fn has_moves(&self, moves: &[(Upstream, Release)]) -> bool {
        moves.iter().all(|(from, to)| self.moves.iter().any(|own| own.0.key() == from.key() && own.1 == *to))
    }

    /// Whether it is a revision of Debian's that may or may not fix anything, because it does not download.
    pub fn is_unread(&self) -> bool {
        self.patches.as_ref().is_some_and(|patches| patches.cves.is_empty())
    }

    /// The release that it is mainly about.
    pub fn version(&self) -> &str {
        match &self.patches {
            Some(patches) => patches.upload.revision(),
            None => self.moves.first().map_or("", |(_, release)| &release.version),
        }
    }
}

/// Rewrites a list that `cairn new` made from a lock file. Returns the numbers of files and of changed lines.
pub fn relock(
    packager: &Packager<'_>,
    package: &Package,
    file: &Path,
    omit_dev: bool,
) -> Result<(usize, usize)> {
    let heading = locked::heading(package).ok_or_else(|| {
        Failure::usage(format!("{} was not generated from a lock file", package.name))
            .suggest(format!("new crates/NAME {}", file.display()))
    })?;
    let list = locked::list(packager, &package.name, file, omit_dev || heading.contains("--omit-dev"))?;
    let changed =
        list.recipe.lines().filter(|line| !package.recipe.text.lines().any(|had| had == *line)).count();
    write_whole(&package.dir.join(RECIPE), list.recipe.as_bytes())?;
    Ok((list.count, changed))
}
