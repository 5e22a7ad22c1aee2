//! What a verdict needs from this machine: its memory, its clock, and the places to ask.

use crate::args::{Global, Site};
use crate::error::{Failure, Result};
use crate::project::Project;
use cairn_core::reference::{Reference, url};
use cairn_core::store::Store;
use cairn_trust::trust_state::StateFile;
use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

/// What this client remembers of one project.
pub fn state_of(global: &Global, store: &Store, project: &Project) -> StateFile {
    state_file(global, store).of(&project.root, project.application.is_some())
}

/// Where this client remembers what it has accepted.
pub fn state_file(global: &Global, store: &Store) -> StateFile {
    let inside = store.home().join("trust.json");
    if global.home.is_some() {
        return StateFile::at(inside, None);
    }
    let given = std::env::var_os("XDG_STATE_HOME").map(PathBuf::from).filter(|p| p.is_absolute());
    let state = given.or_else(|| std::env::home_dir().map(|home| home.join(".local/state")));
    let folder = state.map(|state| state.join("cairn"));
    // Without a home that can be written to, the store is the only place there is.
    let made = |folder: &PathBuf| DirBuilder::new().recursive(true).mode(0o700).create(folder).is_ok();
    match folder.filter(made) {
        Some(folder) => StateFile::at(folder.join("trust.json"), Some(inside)),
        None => StateFile::at(inside, None),
    }
}

/// Seconds since 1970. A clock before that stops everything that depends on it.
pub fn now() -> Result<i64> {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let seconds = since.ok().and_then(|d| i64::try_from(d.as_secs()).ok());
    seconds.ok_or_else(|| Failure::failed("this machine's clock is before 1970"))
}

/// `--from`, else the image's own host, else `$CAIRN_IMAGES`. Spaces separate places, except in a directory's name.
pub fn places(site: &Site, addresses: &[String]) -> Vec<String> {
    if site.from.is_empty() && !addresses.is_empty() {
        return addresses.iter().map(|address| url(address)).collect();
    }
    let given = if site.from.is_empty() {
        std::env::var("CAIRN_IMAGES").into_iter().collect()
    } else {
        site.from.clone()
    };
    let words = given.iter().flat_map(|text| {
        if Path::new(text).is_dir() { vec![text.as_str()] } else { text.split_whitespace().collect() }
    });
    let is_address = |word: &str| {
        !Path::new(word).exists()
            && Reference::parse(&format!("{word}/")).is_ok_and(|parsed| parsed.host().is_some())
    };
    words.map(|word| if is_address(word) { url(word) } else { word.to_owned() }).collect()
}

/// `--root`.
pub fn fingerprint(site: &Site) -> Result<Option<cairn_core::digest::Digest>> {
    let invalid = || {
        Failure::usage("--root needs sha256: and 64 hex digits")
            .hint("the team gets it from cairn policy show")
    };
    site.root.as_deref().map(|given| cairn_core::text::hash(given.trim()).ok_or_else(invalid)).transpose()
}
