//! Crates, through cargo and its settings.
//!
//! `cargo info` downloads a single crate, but refuses yanked versions and replaced sources. `cargo fetch` accepts
//! both, but needs a project and downloads the dependencies too. Either leaves the registry's `config.json` in
//! cargo's home, which says where all other crates are.

use super::{AttemptError, ask};
use cairn_core::digest::{self, Digest};
use cairn_core::disk::entries;
use cairn_core::json::Value;
use cairn_core::plan::{Entry, Registry};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// How Cargo.lock identifies the default registry, whichever mirror serves it.
pub const DEFAULT_SOURCE: &str = "registry+https://github.com/rust-lang/crates.io-index";

/// A crate in cargo's cache. Several registries may have one of that name.
pub fn cached(file: &str, checksum: Option<&Digest>) -> Option<PathBuf> {
    registries("cache")
        .map(|registry| registry.join(file))
        .find(|file| file.is_file() && checksum.is_none_or(|sum| digest::file(file).ok() == Some(*sum)))
}

/// Has cargo download a crate into its cache. `scratch` is a directory to create and remove.
pub fn download(
    entry: &Entry<'_>,
    checksum: Option<&Digest>,
    scratch: &Path,
) -> Result<PathBuf, AttemptError> {
    let Entry { name, version, file } = *entry;
    if ask(Registry::Crates, &["info", "--quiet", &format!("{name}@{version}")]).is_ok()
        && let Some(file) = cached(file, checksum)
    {
        return Ok(file);
    }
    // cargo accepts a yanked version that a lock file names.
    let mut lock = format!(
        "version = 3\n[[package]]\nname = \"{name}\"\nversion = \"{version}\"\nsource = \"{DEFAULT_SOURCE}\"\n"
    );
    lock.extend(checksum.map(|checksum| format!("checksum = \"{}\"\n", checksum.hex())));
    in_project("fetch", &[(name, format!("={version}"))], &lock, scratch)?;
    let missing = || AttemptError::Client("cargo did not keep the crate: is its source vendored?".to_owned());
    cached(file, checksum).or_else(|| cached(file, None)).ok_or_else(missing)
}

/// The Cargo.lock of a project that has these crates and version requirements. No crate is downloaded.
pub fn resolve(requirements: &[(&str, String)], scratch: &Path) -> Result<String, AttemptError> {
    in_project("generate-lockfile", requirements, "version = 3\n", scratch)
}

/// Runs a cargo command in a temporary project, and returns the lock file that it leaves.
fn in_project(
    command: &str,
    requirements: &[(&str, String)],
    lock: &str,
    scratch: &Path,
) -> Result<String, AttemptError> {
    let mut manifest =
        "[workspace]\n[package]\nname = \"cairn-query\"\nversion = \"0.0.0\"\nedition = \"2021\"\n\
                        [lib]\npath = \"lib.rs\"\n[dependencies]\n"
            .to_owned();
    for (number, (name, version)) in requirements.iter().enumerate() {
        let _ = writeln!(
            manifest,
            "d{number} = {{ package = {name:?}, version = {version:?}, default-features = false }}"
        );
    }
    let scratch = std::path::absolute(scratch)?;
    fs::create_dir_all(&scratch)?;
    for (name, text) in [("Cargo.toml", manifest.as_str()), ("Cargo.lock", lock), ("lib.rs", "")] {
        fs::write(scratch.join(name), text)?;
    }
    let manifest = scratch.join("Cargo.toml");
    let result = ask(Registry::Crates, &[command, "--quiet", "--manifest-path", &manifest.to_string_lossy()]);
    let lock = fs::read_to_string(scratch.join("Cargo.lock"));
    fs::remove_dir_all(&scratch)?;
    result.and(Ok(lock?))
}

/// The download URL template of the registry that cargo has just used for a crate: the one whose cache has `file`,
/// or without one, the one that it last asked about `name`.
pub fn template(name: &str, file: Option<&Path>) -> Option<String> {
    let name = name.to_lowercase();
    let asked = |index: &PathBuf| {
        index.join(".cache").join(prefix(&name)).join(&name).metadata().ok()?.modified().ok()
    };
    let index = match file.and_then(Path::parent) {
        Some(cache) => registries("index").find(|index| index.file_name() == cache.file_name()),
        None => registries("index").filter(|index| asked(index).is_some()).max_by_key(asked),
    };
    let config = Value::parse(&fs::read(index?.join("config.json")).ok()?).ok()?;
    let is_public = config.get("auth-required") != Some(&Value::Bool(true));
    config.get("dl")?.as_str().filter(|_| is_public).map(str::to_owned)
}

/// Fills in a template as the registry index format specifies.
pub fn url(template: &str, entry: &Entry<'_>, checksum: Option<&Digest>) -> String {
    if !template.contains('{') {
        return format!("{}/{}/{}/download", template.trim_end_matches('/'), entry.name, entry.version);
    }
    template
        .replace("{crate}", entry.name)
        .replace("{version}", entry.version)
        .replace("{prefix}", &prefix(entry.name))
        .replace("{lowerprefix}", &prefix(entry.name).to_lowercase())
        .replace("{sha256-checksum}", &checksum.map(Digest::hex).unwrap_or_default())
}

/// The directory of a crate in an index. Names are ASCII.
fn prefix(name: &str) -> String {
    match name.len() {
        length @ 0..=2 => length.to_string(),
        3 => format!("3/{}", &name[..1]),
        _ => format!("{}/{}", &name[..2], &name[2..4]),
    }
}

/// Where cargo keeps the user's settings and its cache.
pub fn home() -> Option<PathBuf> {
    env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")))
}

fn registries(kind: &str) -> impl Iterator<Item = PathBuf> + use<> {
    home().map(|home| entries(home.join("registry").join(kind))).unwrap_or_default().into_iter()
}
