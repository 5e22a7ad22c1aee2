//! Where things are: the project's folder and the store.

use crate::args::{Application, Global};
use crate::error::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tree::application::is_tree;
use std::path::{Path, PathBuf};

/// The directory with `packages/`, or that of an application.
#[derive(Debug, Clone)]
pub struct Project {
    pub root: PathBuf,
    pub platform: Platform,
    pub application: Option<Application>,
    pub ignores_settings: bool,
}

impl Project {
    pub fn find(global: &Global) -> Result<Project> {
        let application = global.application.clone();
        let root = application
            .as_ref()
            .map_or_else(|| Project::tree(global), |application| Ok(application.dir.clone()))?;
        Ok(Project { root, platform: global.platform, application, ignores_settings: global.is_second_build })
    }

    /// `--tree`, or the nearest folder upwards that has `packages/`, or the tree that this
    /// program was installed with.
    fn tree(global: &Global) -> Result<PathBuf> {
        let is_root = |folder: &&Path| is_tree(folder);
        if let Some(given) = &global.tree {
            let root = given.canonicalize().map_err(doing(format!("open {}", given.display())))?;
            return if is_root(&root.as_path()) {
                Ok(root)
            } else {
                Err(Failure::usage(format!("{} is not a cairn tree: it has no packages/", root.display()))
                    .hint("give the directory of a clone of cairn, or leave out --tree inside one"))
            };
        }
        let start = std::env::current_dir().map_err(doing("read the current directory"))?;
        let found = start.ancestors().find(is_root).map(Path::to_owned);
        found.or_else(installed).ok_or_else(|| {
            let text = format!("not in a cairn tree: no packages/ in {} or above it", start.display());
            Failure::usage(text).hint("clone the cairn repository, then cd into it or export CAIRN_TREE=DIR")
        })
    }

    /// Whether the user chose a tree, by `--tree` or by being in one. Otherwise it is the installed one, if any.
    pub fn is_chosen(global: &Global) -> bool {
        let is_inside = |start: PathBuf| start.ancestors().any(is_tree);
        global.tree.is_some() || global.application.is_some() || std::env::current_dir().is_ok_and(is_inside)
    }

    pub fn packages(&self) -> PathBuf {
        self.root.join("packages")
    }

    pub fn digests(&self) -> PathBuf {
        self.root.join(self.platform.digests())
    }

    /// How long packages take: only for estimates.
    pub fn times(&self) -> PathBuf {
        self.root.join("times.tsv")
    }
}

/// `../share/cairn` of a package made by `make dist`, or the clone that this was compiled in:
/// cargo keeps the one of `cargo install --git`.
fn installed() -> Option<PathBuf> {
    let program = std::env::current_exe().ok()?.canonicalize().ok()?;
    let shared = program.parent()?.parent()?.join("share/cairn");
    let compiled = Path::new(env!("CARGO_MANIFEST_DIR")).parent()?.parent()?.to_owned();
    [shared, compiled].into_iter().find(|root| root.join("packages").is_dir())
}

/// `--home`, `$CAIRN_HOME` or `~/.cache/cairn`.
pub fn home(global: &Global) -> Result<PathBuf> {
    if let Some(home) = &global.home {
        return Ok(home.clone());
    }
    let cache = std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|p| p.is_absolute());
    let fallback = || std::env::home_dir().map(|home| home.join(".cache"));
    match cache.or_else(fallback) {
        Some(cache) => Ok(cache.join("cairn")),
        None => Err(Failure::failed("no home directory to keep the store in")
            .hint("give --home DIR or set CAIRN_HOME")),
    }
}

/// The store, made if it is not there yet.
pub fn store(global: &Global) -> Result<Store> {
    let home = home(global)?;
    Store::open(&home).map_err(|error| {
        let hint = error.hint();
        let failure = doing(format!("open the store {}", home.display()))(error);
        hint.into_iter().fold(failure, Failure::hint)
    })
}
