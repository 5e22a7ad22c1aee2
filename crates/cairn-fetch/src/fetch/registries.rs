//! `${CRATES_MIRROR}/…`, `${NPM_MIRROR}/…`, `${PYPI_MIRROR}/…`: files and version lists of package registries, from the
//! user's mirror or else from where the registry's client says.

use super::clients::{self, cargo};
use super::http::Named;
use super::npmrc::Npmrc;
use super::{AttemptError, Fetcher, Logins, OnProgress, copy_file, history, is_http};
use cairn_core::digest::Digest;
use cairn_core::plan::{Entry, Registry};
use std::fs;
use std::path::Path;

impl Fetcher {
    pub(super) fn registry(
        &self,
        registry: Registry,
        path: &str,
        checksum: Option<&Digest>,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        let entry = || registry.entry(path).map_err(|expected| AttemptError::Client(expected.to_owned()));
        match (registry, self.registries.get(&registry)) {
            (Registry::Npm, Some(base)) if is_http(base) => {
                self.download_as_npm(&format!("{}/{path}", base.trim_end_matches('/')), part, progress)
            }
            // A Python mirror is either a copy of the files or an index.
            (Registry::Pypi, Some(base)) => match self.below(registry.argument(), base, path, part, progress)
            {
                Err(AttemptError::Status { .. })
                    if !self.mirrored_files(entry()?.name, &part.with_extension("index")).is_empty() =>
                {
                    self.pypi_file(&entry()?, checksum, part, progress)
                }
                result => result,
            },
            (_, Some(base)) => self.below(registry.argument(), base, path, part, progress),
            (Registry::Crates, None) => {
                let mut download = |url: &str| self.http().download(url, Named::ByUser, part, progress);
                self.crate_file(&entry()?, checksum, part, &mut download)
            }
            (Registry::Tree, None) => history::archive(&self.tree, entry()?.name, part),
            (Registry::Pypi, None) => self.pypi_file(&entry()?, checksum, part, progress),
            (Registry::Npm, None) => {
                let mut download = |url: &str| self.download_as_npm(url, part, progress);
                match clients::npm_registry(entry()?.name).map(|base| download(&format!("{base}/{path}"))) {
                    None | Some(Err(AttemptError::Status { code: 400..=404, .. })) => {
                        download(&clients::npm_url(&entry()?)?)
                    }
                    Some(result) => result,
                }
            }
        }
    }

    /// The user's settings for npm, and the user's logins with those in the settings.
    pub fn npm_settings(&self) -> &(Npmrc, Logins) {
        self.npm.get_or_init(|| {
            let mirror = self.registries.get(&Registry::Npm);
            let (settings, mut logins) = (Npmrc::of_user(mirror.is_none()), Logins::of_user());
            settings.trust(&mut logins);
            mirror.into_iter().for_each(|mirror| logins.trust_all(mirror));
            (settings, logins)
        })
    }

    fn download_as_npm(&self, url: &str, part: &Path, progress: OnProgress<'_>) -> Result<(), AttemptError> {
        self.http().download_as(url, Named::ByUser, &self.npm_settings().1, part, progress).map(drop)
    }

    /// cargo downloads the first crate, and the others come in parallel from the same place.
    fn crate_file(
        &self,
        entry: &Entry<'_>,
        checksum: Option<&Digest>,
        part: &Path,
        download: &mut dyn FnMut(&str) -> Result<(), AttemptError>,
    ) -> Result<(), AttemptError> {
        if let Some(file) = cargo::cached(entry.file, checksum) {
            return Ok(copy_file(&file, part)?);
        }
        let with_cargo = || cargo::download(entry, checksum, &part.with_extension("cargo"));
        let mut first = None;
        let template = self
            .crate_template
            .get_or_init(|| cargo::template(entry.name, first.insert(with_cargo()).as_deref().ok()));
        if let Some(template) = template.as_ref().filter(|_| !matches!(first, Some(Ok(_)))) {
            match download(&cargo::url(template, entry, checksum)) {
                Ok(()) => return Ok(()),
                Err(error) if error.is_refusal() => return Err(error),
                // cargo may know a proxy or a certificate that we do not.
                Err(_) => {}
            }
        }
        Ok(copy_file(&first.unwrap_or_else(with_cargo)?, part)?)
    }

    /// The JSON that lists an npm package's versions: the registry's, or else npm's. `scratch` is a file to write.
    pub fn npm_metadata(&self, name: &str, scratch: &Path) -> Result<String, AttemptError> {
        let mirror = self.registries.get(&Registry::Npm).filter(|base| is_http(base));
        if let Some(base) = mirror.cloned().or_else(|| clients::npm_registry(name)) {
            let url = format!("{}/{name}", base.trim_end_matches('/'));
            match self.download_as_npm(&url, scratch, &mut |_| {}) {
                Ok(()) => return Ok(fs::read_to_string(scratch)?),
                Err(error) if mirror.is_some() || error.is_refusal() => return Err(error),
                Err(_) => {}
            }
        }
        let all = format!("{name}@>=0.0.0");
        clients::ask(Registry::Npm, &["view", &all, "version", "deprecated", "dist-tags", "--json"])
    }

    /// The versions of a Python project that are not yanked, each with the names of its files.
    pub fn pypi_versions(&self, name: &str) -> Result<Vec<(String, Vec<String>)>, AttemptError> {
        let said = clients::pip_index(name)?;
        let urls =
            said.split_whitespace().filter(|word| is_http(word)).filter_map(|url| url.split('#').next());
        let files: Vec<&str> = urls.map(super::file_name).collect();
        let with_files = |version: &str| {
            let marks = ["-", ".tar.", ".zip"].map(|after| format!("-{version}{after}"));
            let own = files.iter().filter(|file| marks.iter().any(|mark| file.contains(mark)));
            (version.to_owned(), own.map(|file| (*file).to_owned()).collect())
        };
        let versions = said.lines().find_map(|line| line.strip_prefix("Available versions: "));
        Ok(versions.into_iter().flat_map(|list| list.trim().split(", ")).map(with_files).collect())
    }
}
