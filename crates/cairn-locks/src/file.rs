//! A lock file, with the other files that decide what it installs.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::lock::python::{PythonLock, requirements};
use cairn_build::steps::Key;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::tree::read_text;
use cairn_core::url::is_url;

use super::{Attempt, go, npm};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Format {
    Cargo,
    Go,
    Npm,
    Pnpm,
    /// uv.lock, pylock.toml or poetry.lock.
    Python,
    Requirements,
    Yarn,
}

impl Format {
    fn of(path: &str, text: &str) -> Result<Format> {
        let unknown = |remedy: &'static str| {
            Err(Failure::failed(format!("{path} is not a lock file that cairn reads")).hint(remedy))
        };
        Ok(match path.rsplit('/').next().unwrap_or(path) {
            "Pipfile.lock" => return unknown("pipenv requirements --hash >requirements.txt"),
            "pdm.lock" => return unknown("pdm export --prod -o requirements.txt"),
            "bun.lock" | "deno.lock" | "package.json" => return unknown("npm install --package-lock-only"),
            "Gemfile.lock" | "composer.lock" | "mix.lock" | "gradle.lockfile" | "packages.lock.json" => {
                return unknown("commit the dependencies, or build with --allow-network");
            }
            "Cargo.toml" | "go.mod" | "go.work.sum" | "pyproject.toml" => {
                return unknown("docs/guides/lock-files.md lists the files to name");
            }
            "go.sum" | "go.work" => Format::Go,
            name if name.ends_with("Cargo.lock") => Format::Cargo,
            name if name.ends_with("yarn.lock") => Format::Yarn,
            name if name.ends_with(".yaml") => Format::Pnpm,
            name if name.ends_with(".json") => Format::Npm,
            name if name.ends_with(".txt") || text.contains(" --hash=sha256:") => Format::Requirements,
            _ => Format::Python,
        })
    }
}

pub(super) struct LockFile<'a> {
    /// The application's directory. All paths are relative to it.
    dir: &'a Path,
    pub path: &'a str,
    pub format: Format,
    pub text: String,
    /// The texts of the other files, by path.
    pub companions: BTreeMap<String, String>,
}

impl<'a> LockFile<'a> {
    pub fn read(dir: &'a Path, path: &'a str) -> Result<LockFile<'a>> {
        let read = |path: &str| read_text(dir, path).map_err(doing(format!("read {path}")));
        let text = read(path)?.unwrap_or_default();
        let format = Format::of(path, &text)?;
        let names = match format {
            Format::Python if PythonLock::needs_pyproject(&text) => vec!["pyproject.toml".to_owned()],
            Format::Cargo | Format::Npm | Format::Python => Vec::new(),
            Format::Go => go::companions(path, &text),
            Format::Pnpm | Format::Yarn => vec!["package.json".to_owned()],
            Format::Requirements => requirements::includes(&text),
        };
        let mut pending: Vec<String> = names.iter().map(|name| beside(path, name)).collect();
        let mut companions = BTreeMap::new();
        while let Some(other) = pending.pop() {
            if other == path || companions.contains_key(&other) {
                continue;
            }
            let found = read(&other)?;
            if format == Format::Requirements {
                let missing = || Failure::failed(format!("{path} includes {other}, which does not exist"));
                let names = requirements::includes(found.as_ref().ok_or_else(missing)?);
                pending.extend(names.iter().map(|name| beside(&other, name)));
            }
            companions.extend(found.map(|text| (other, text)));
        }
        Ok(LockFile { dir, path, format, text, companions })
    }

    /// The key of its image in the store. It is also part of the application's definition, so a new number costs users
    /// their signatures: raise it only for the formats whose images change.
    pub fn pin(&self, platform: Platform) -> Digest {
        let mut key = Key::new(match self.format {
            Format::Npm if npm::has_nested_archives(&self.text) => "lock file 2",
            Format::Cargo | Format::Npm => "lock file 1",
            _ => "lock file 2",
        });
        key.platform(platform).text(self.path).text(&self.text);
        for (path, text) in &self.companions {
            key.text(path).text(text);
        }
        key.finish()
    }

    pub fn companion(&self, name: &str) -> Option<&str> {
        self.companions.get(&beside(self.path, name)).map(String::as_str)
    }

    /// A file beside it that says only where to download. It may hold logins, so it is not part of the pin.
    pub fn settings(&self, name: &str) -> String {
        read_text(self.dir, &beside(self.path, name)).ok().flatten().unwrap_or_default()
    }

    /// A file or directory that it names, which must be inside the application's directory.
    pub fn local(&self, name: &str) -> Attempt<PathBuf> {
        let (top, path) = (self.dir.canonicalize()?, self.dir.join(beside(self.path, name)).canonicalize());
        let path = path.ok().filter(|path| path.starts_with(top) && (path.is_file() || path.is_dir()));
        Ok(path.ok_or(format!("{name} is not in the application's directory"))?)
    }
}

/// The path that `name` stands for in the file at `path`.
fn beside(path: &str, name: &str) -> String {
    if name.starts_with('/') || is_url(name) {
        return name.to_owned();
    }
    let path = cairn_core::path::clean(&format!("./{path}/../{name}"));
    if path == "." { String::new() } else { path }
}
