//! Crates from other registries. cargo downloads them, so that its tokens and credential providers apply.

use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;
use std::{env, fs};

use crate::lock::Hash;
use crate::lock::cargo::Crate;
use cairn_fetch::fetch::{INDEXES, Logins, cached_crate, cargo_home};
use cairn_fetch::program;

use crate::{Attempt, LockFile};

const SETTINGS: [&str; 2] = ["config.toml", "config"];

pub(super) struct Other<'a> {
    index: &'a str,
    /// The options that select it; `None` if the user has not named its host.
    options: Option<Vec<String>>,
    /// cargo locks its cache, so a second one would only wait.
    running: Mutex<()>,
}

impl<'a> Other<'a> {
    pub fn find(lock: &LockFile<'_>, index: &'a str) -> Other<'a> {
        let in_environment = env::vars_os().filter(|(_, value)| value == index).find_map(|(variable, _)| {
            let name = variable.to_str()?.strip_prefix("CARGO_REGISTRIES_")?.strip_suffix("_INDEX")?;
            Some(name.to_lowercase().replace('_', "-"))
        });
        let in_home = |file| name_in(&fs::read_to_string(cargo_home()?.join(file)).ok()?, index);
        let in_project = |file| name_in(&lock.settings(&format!(".cargo/{file}")), index);
        let options = match in_environment.or_else(|| SETTINGS.into_iter().find_map(in_home)) {
            Some(name) => Some(vec![format!("--registry={name}")]),
            None if !Logins::of_user().trusts(index) => None,
            // The project's other settings could run a program.
            None => Some(match SETTINGS.into_iter().find_map(in_project) {
                Some(name) => vec![
                    format!("--registry={name}"),
                    format!("--config=registries.{name:?}.index={index:?}"),
                    "--config=registry.global-credential-providers=['cargo:token']".to_owned(),
                ],
                None => vec![format!("--index={index}")],
            }),
        };
        Other { index, options, running: Mutex::default() }
    }

    pub fn download(&self, package: &Crate, hash: &Hash) -> Attempt<PathBuf> {
        let checksum = if let Hash::Sha256(digest) = hash { Some(digest) } else { None };
        let release = package.release();
        if release.contains('/') {
            return Err(format!("{release} is not a crate's name and version").into());
        }
        let cached = || cached_crate(&format!("{release}.crate"), checksum);
        if let Some(file) = cached() {
            return Ok(file);
        }
        let url = self.index.trim_start_matches("sparse+");
        let untrusted =
            || format!("only the project names its registry (if you trust it, set {INDEXES}={url})");
        let mut cargo = Command::new("cargo");
        cargo.current_dir("/").args(["info", "--quiet"]).args(self.options.as_ref().ok_or_else(untrusted)?);
        let _alone = self.running.lock();
        program::online(cargo.args(["--", &format!("{}@{}", package.name, package.version)]))
            .map_err(|error| format!("{error} (if it is yanked, run cargo fetch first)"))?;
        Ok(cached().ok_or("cargo's download is not the file that the lock file names")?)
    }
}

/// The name that a file of cargo's settings gives to an index.
fn name_in(settings: &str, index: &str) -> Option<String> {
    let settings: toml::Table = settings.parse().ok()?;
    let mut registries = settings.get("registries")?.as_table()?.iter();
    let (name, _) = registries
        .find(|(_, registry)| registry.get("index").and_then(toml::Value::as_str) == Some(index))?;
    Some(name.clone())
}
