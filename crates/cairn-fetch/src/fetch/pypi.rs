//! The files of a Python project. pip says where its indexes are, and cairn reads their pages: pip takes seconds for
//! each project, and prints no hashes for an index that answers in JSON.

use super::http::{Named, redirected};
use super::{AttemptError, Fetcher, clients, file_name, is_http};
use cairn_core::digest::Digest;
use cairn_core::plan::Entry;
use cairn_core::text;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// What one run has learned.
#[derive(Debug, Default)]
pub(super) struct Indexes {
    bases: OnceLock<Vec<String>>,
    /// The links of each project, one on a line.
    links: Mutex<BTreeMap<String, Arc<OnceLock<String>>>>,
}

impl Fetcher {
    /// The names of all files of a project, each with the hash that the index states. `scratch` is a file to write.
    pub fn pypi_files(&self, name: &str, scratch: &Path) -> Result<Vec<(String, Digest)>, AttemptError> {
        let mut links = self.links(name, scratch);
        if links.is_empty() {
            links = clients::pip_index(name)?;
        }
        let file = |word: &str| {
            let (url, hash) = word.split_once("#sha256=")?;
            Some((file_name(url).to_owned(), text::hash(hash)?))
        };
        Ok(links.split_whitespace().filter_map(file).collect())
    }

    /// Falls back to pip, which may know a password, a certificate or another place.
    pub(super) fn pypi_url(&self, entry: &Entry<'_>, scratch: &Path) -> Result<String, AttemptError> {
        clients::address(&self.links(entry.name, scratch), entry.file).or_else(|_| clients::pip_url(entry))
    }

    fn links(&self, name: &str, scratch: &Path) -> String {
        let name = name.to_ascii_lowercase().replace(['_', '.'], "-");
        let bases =
            self.pypi.bases.get_or_init(|| bases(&clients::pip_index(&name).unwrap_or_default(), &name));
        let read = |base: &String| {
            let url = format!("{base}{name}/");
            let result = self.http().download(&url, Named::ByUser, scratch, &mut |_| {});
            let page = result.ok().and_then(|()| fs::read_to_string(scratch).ok()).unwrap_or_default();
            // The next download would try to resume it.
            let _ = fs::remove_file(scratch);
            let targets = page.split("href=").skip(1).filter_map(|rest| rest.split(['"', '\'']).nth(1));
            targets.map(|target| resolve(&url, target) + "\n").collect::<String>()
        };
        let known = self
            .pypi
            .links
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .entry(name.clone())
            .or_default()
            .clone();
        known.get_or_init(|| bases.iter().map(read).collect()).clone()
    }
}

/// pip lists each page as `* URL`. It masks passwords, so an index that needs one is left to pip.
fn bases(output: &str, name: &str) -> Vec<String> {
    let urls =
        output.lines().filter_map(|line| line.strip_prefix("* ")?.strip_suffix('/')?.strip_suffix(name));
    urls.filter(|url| is_http(url) && !url.contains("****")).map(str::to_owned).collect()
}

/// Mirrors link to their files as `../../packages/…`.
fn resolve(page: &str, target: &str) -> String {
    match (target.strip_prefix("../"), page.trim_end_matches('/').rsplit_once('/')) {
        (Some(rest), Some((parent, _))) => resolve(&format!("{parent}/"), rest),
        _ => redirected(page, target),
    }
}
