//! The files of a Python project. pip says where its indexes are, and cairn reads their pages: pip takes seconds for
//! each project, and prints no hashes for an index that answers in JSON.

use super::http::{Named, redirected};
use super::{AttemptError, Fetcher, Logins, OnProgress, clients, file_name, is_http};
use cairn_core::digest::Digest;
use cairn_core::plan::{Entry, Registry};
use cairn_core::text;
use cairn_core::text::lossy;
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// What one run has learned.
#[derive(Default)]
pub(super) struct Indexes {
    bases: OnceLock<Vec<String>>,
    logins: OnceLock<Logins>,
    pages: Mutex<BTreeMap<String, Arc<OnceLock<Page>>>>,
}

type Page = Result<Vec<Link>, String>;

/// A file on the page of an index.
#[derive(Clone)]
pub struct Link {
    pub file: String,
    /// What the index states.
    pub hash: Option<Digest>,
    url: String,
    /// Who named the index.
    named: Named,
}

impl Link {
    fn new(url: &str, named: Named) -> Link {
        let (url, fragment) = url.split_once('#').unwrap_or((url, ""));
        let hash = fragment.split('&').find_map(|part| text::hash(part.strip_prefix("sha256=")?));
        Link { file: linked_file(url), hash, url: url.to_owned(), named }
    }
}

/// The name of the file that a URL leads to.
pub fn linked_file(url: &str) -> String {
    let path = url.split(['?', '#']).next().unwrap_or(url);
    file_name(&percent_decode_str(path).decode_utf8_lossy()).to_owned()
}

/// The name of a project, an extra or a group in the form that Python's tools compare.
pub fn normal_name(name: &str) -> String {
    let words: Vec<_> = name.split(['-', '_', '.']).filter(|word| !word.is_empty()).collect();
    words.join("-").to_ascii_lowercase()
}

/// The page of a project in an index.
pub fn project_page(index: &str, name: &str) -> String {
    format!("{}/{}/", index.trim_end_matches('/'), normal_name(name))
}

impl Fetcher {
    /// The user's logins, with those of the mirror and of pip's indexes.
    pub fn pip_logins(&self) -> &Logins {
        self.pypi.logins.get_or_init(|| {
            let mut logins = Logins::of_user();
            let settings = clients::ask(Registry::Pypi, &["config", "list"]).unwrap_or_default();
            // The environment comes first in that list, and overrides the files.
            for (key, value) in settings.lines().rev().filter_map(|line| line.split_once('=')) {
                if key.ends_with("index-url") || key.ends_with("find-links") {
                    logins.trust_all(&value.replace("\\n", " "));
                }
            }
            self.registries.get(&Registry::Pypi).into_iter().for_each(|mirror| logins.trust_all(mirror));
            logins
        })
    }

    /// The files of a project in the user's mirror, or else in pip's indexes. `scratch` is a file to write.
    pub fn pypi_files(&self, name: &str, scratch: &Path) -> Result<Vec<Link>, AttemptError> {
        let mut links = self.mirrored_files(name, scratch);
        if links.is_empty() {
            let name = normal_name(name);
            let bases = self.pypi.bases.get_or_init(|| bases(&clients::pip_search_log(&name), &name));
            links.extend(bases.iter().flat_map(|base| self.in_own_index(base, &name, scratch)));
        }
        if links.is_empty() { links_from_pip(name) } else { Ok(links) }
    }

    /// The files of a project in the user's mirror, if that is an index.
    pub fn mirrored_files(&self, name: &str, scratch: &Path) -> Vec<Link> {
        let mirror = self.registries.get(&Registry::Pypi).filter(|base| is_http(base));
        mirror.map(|base| self.in_own_index(base, name, scratch)).unwrap_or_default()
    }

    /// The files on a page that a project names.
    pub fn links(&self, page: &str, logins: &Logins, scratch: &Path) -> Result<Vec<Link>, AttemptError> {
        self.page(page, Named::of(page, logins), logins, scratch).map_err(AttemptError::Client)
    }

    pub fn download_link(&self, link: &Link, logins: &Logins, into: &Path) -> Result<(), AttemptError> {
        self.http().download_as(&link.url, link.named, logins, into, &mut |_| {}).map(drop)
    }

    pub(super) fn pypi_file(
        &self,
        entry: &Entry<'_>,
        checksum: Option<&Digest>,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        // Several indexes may have a file of that name.
        let find = |links: Vec<Link>| {
            let named = links.into_iter().filter(|link| link.file == entry.file);
            named.min_by_key(|link| link.hash.as_ref() != checksum)
        };
        let link = match find(self.pypi_files(entry.name, &part.with_extension("index"))?) {
            None if !self.registries.contains_key(&Registry::Pypi) => find(links_from_pip(entry.name)?),
            found => found,
        };
        let link = link.ok_or_else(clients::no_such_file)?;
        self.http().download_as(&link.url, link.named, self.pip_logins(), part, progress).map(drop)
    }

    fn in_own_index(&self, base: &str, name: &str, scratch: &Path) -> Vec<Link> {
        let page = project_page(&text::redact(base), name);
        self.page(&page, Named::ByUser, self.pip_logins(), scratch).unwrap_or_default()
    }

    fn page(&self, url: &str, named: Named, logins: &Logins, scratch: &Path) -> Page {
        let read = || {
            let arrived = self.http().download_as(url, named, logins, scratch, &mut |_| {});
            let html = fs::read(scratch).unwrap_or_default();
            // The next download would try to resume it.
            let _ = fs::remove_file(scratch);
            match arrived {
                Ok(url) => Ok(links(&url, &lossy(&html), named)),
                Err(error) => Err(error.for_project(url, logins)),
            }
        };
        let mut pages = self.pypi.pages.lock().unwrap_or_else(PoisonError::into_inner);
        let page = pages.entry(url.to_owned()).or_default().clone();
        drop(pages);
        page.get_or_init(read).clone()
    }
}

/// pip may know a place that has no page for each project.
fn links_from_pip(name: &str) -> Result<Vec<Link>, AttemptError> {
    let said = text::redact(&clients::pip_index(name)?);
    Ok(said
        .split_whitespace()
        .filter(|word| is_http(word))
        .map(|url| Link::new(url, Named::ByUser))
        .collect())
}

/// pip lists each page as `* URL`.
fn bases(output: &str, name: &str) -> Vec<String> {
    let urls =
        output.lines().filter_map(|line| line.strip_prefix("* ")?.strip_suffix('/')?.strip_suffix(name));
    urls.filter(|url| is_http(url)).map(str::to_owned).collect()
}

fn links(page: &str, html: &str, named: Named) -> Vec<Link> {
    let targets = html.split("href=").skip(1);
    let targets =
        targets.filter_map(|rest| rest.trim_start_matches(['"', '\'']).split(['"', '\'', '>', ' ']).next());
    let unescape = |target: &str| target.replace("&#43;", "+").replace("&amp;", "&");
    targets.map(|target| Link::new(&resolve(page, &unescape(target)), named)).collect()
}

/// Mirrors link to their files as `../../packages/…`.
fn resolve(page: &str, target: &str) -> String {
    let Some(rest) = target.strip_prefix("../") else {
        return redirected(page, target.trim_start_matches("./"));
    };
    let directory = redirected(page, "");
    match directory.trim_end_matches('/').rsplit_once('/') {
        Some((parent, _)) if directory != redirected(page, "/") => resolve(&format!("{parent}/"), rest),
        _ => resolve(&directory, rest),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_read_as_a_browser_reads_it() {
        for (target, url) in [
            ("\"../../a%2Bb.whl#md5=0\"", "https://i.example/a%2Bb.whl"),
            ("'../../../../a&#43;b.whl'", "https://i.example/a+b.whl"),
            ("./a+b.whl", "https://i.example/simple/a/a+b.whl"),
            ("\"//f.example/a+b.whl?x=/1&amp;y\"", "https://f.example/a+b.whl?x=/1&y"),
        ] {
            let found =
                links("https://i.example/simple/a/", &format!("<a href={target}>a</a>"), Named::ByUser);
            assert_eq!((&*found[0].file, &*found[0].url), ("a+b.whl", url));
        }
    }
}
