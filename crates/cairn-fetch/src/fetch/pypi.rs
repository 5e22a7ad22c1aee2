//! The files of a Python project. pip says where its indexes are, and cairn reads their pages: pip takes seconds for
//! each project, and prints no hashes for an index that answers in JSON.

use super::http::{Named, redirected};
use super::{AttemptError, Fetcher, clients, file_name, is_http};
use cairn_core::digest::Digest;
use cairn_core::plan::{Entry, Registry};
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
        let bases = self.pypi.bases.get_or_init(|| bases(&clients::pip_search_log(&name), &name));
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

/// pip lists each page as `* URL`.
fn bases(output: &str, name: &str) -> Vec<String> {
    let urls =
        output.lines().filter_map(|line| line.strip_prefix("* ")?.strip_suffix('/')?.strip_suffix(name));
    urls.filter(|url| is_http(url)).filter_map(unmask).collect()
}

/// pip masks passwords in its log, but not in its settings.
fn unmask(url: &str) -> Option<String> {
    let Some((start, rest)) = url.split_once("****@") else { return Some(url.to_owned()) };
    let settings = clients::ask(Registry::Pypi, &["config", "list"]).ok()?.replace("\\n", " ");
    let mut urls = settings.split(['\'', ' ']).map(|word| format!("{}/", word.trim_end_matches('/')));
    urls.find(|url| url.starts_with(start) && url.ends_with(&format!("@{rest}")))
}

/// Mirrors link to their files as `../../packages/…`. A link to the page's host gets the page's login.
fn resolve(page: &str, target: &str) -> String {
    let origin = redirected(page, "/");
    if let Some(path) = target.strip_prefix(&text::redact(&origin)) {
        return origin + path;
    }
    match (target.strip_prefix("../"), page.trim_end_matches('/').rsplit_once('/')) {
        (Some(rest), Some((parent, _))) => resolve(&format!("{parent}/"), rest),
        _ => redirected(page, target),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_login_of_an_index_goes_only_to_its_host() {
        let page = "https://ann:secret@index.example/simple/one/";
        for target in ["../../one.whl", "/one.whl", "https://index.example/one.whl"] {
            assert_eq!(resolve(page, target), "https://ann:secret@index.example/one.whl");
        }
        for target in ["https://index.example.other.example/one.whl", "http://index.example/one.whl"] {
            assert_eq!(resolve(page, target), target);
        }
    }
}
