//! Where things are: the project's directory and the store.

use cairn_build::reproduce::second_site;
use cairn_core::tree::application::is_tree;
use cairn_core::{Failure, Result, Store, doing};
use std::path::{Path, PathBuf};

/// The tree that was named, or the nearest one upwards, or the one that this program was installed with.
pub fn find_tree(named: Option<&Path>) -> Result<PathBuf> {
    if let Some(given) = named {
        let root = given.canonicalize().map_err(doing(format!("open {}", given.display())))?;
        return if is_tree(&root) {
            Ok(root)
        } else {
            Err(Failure::usage(format!("{} is not a cairn tree: it has no packages/", root.display()))
                .hint("give the directory of a clone of cairn, or leave out --tree inside one"))
        };
    }
    let start = std::env::current_dir().map_err(doing("read the current directory"))?;
    let found = start.ancestors().find(|dir| is_tree(dir)).map(Path::to_owned);
    found.or_else(installed).ok_or_else(|| {
        let text = format!("not in a cairn tree: no packages/ in {} or above it", start.display());
        Failure::usage(text).hint("clone the cairn repository, then cd into it or export CAIRN_TREE=DIR")
    })
}

/// `../share/cairn` of a package made by `make dist`, or the clone that this was compiled in:
/// cargo keeps the one of `cargo install --git`.
fn installed() -> Option<PathBuf> {
    let program = std::env::current_exe().ok()?.canonicalize().ok()?;
    let shared = program.parent()?.parent()?.join("share/cairn");
    let compiled = Path::new(env!("CARGO_MANIFEST_DIR")).parent()?.parent()?.to_owned();
    [shared, compiled].into_iter().find(|root| root.join("packages").is_dir())
}

/// `~/.cache/cairn`, or the same below `$XDG_CACHE_HOME`.
fn default_home() -> Result<PathBuf> {
    let cache = std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|p| p.is_absolute());
    let fallback = || std::env::home_dir().map(|home| home.join(".cache"));
    match cache.or_else(fallback) {
        Some(cache) => Ok(cache.join("cairn")),
        None => Err(Failure::failed("no home directory to keep the store in")
            .hint("give --home DIR or set CAIRN_HOME")),
    }
}

/// The store, made if it is not there yet.
pub fn open_store(named: Option<&Path>) -> Result<Store> {
    let home = named.map_or_else(default_home, |home| Ok(home.to_owned()))?;
    let store = Store::open(&home).map_err(|error| {
        let hint = error.hint();
        let failure = doing(format!("open the store {}", home.display()))(error);
        hint.into_iter().fold(failure, Failure::hint)
    })?;
    second_site::sweep_usual(store.home());
    Ok(store)
}
