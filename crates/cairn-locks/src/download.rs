//! Locked files, from the first place that has the right bytes.

use std::fs::File;
use std::path::{Path, PathBuf};

use crate::lock::Hash;
use cairn_core::digest::Digest;
use cairn_core::plan::SourceUrl;
use cairn_core::url::{Address, is_http};
use cairn_core::{parallel, text};
use cairn_fetch::fetch::npmrc::expand;
use cairn_fetch::fetch::pypi::Link;
use cairn_fetch::fetch::{Logins, MAX_DOWNLOADS};
use cairn_fetch::sources;

use super::{Attempt, Context};

const MAX_ERRORS_SHOWN: usize = 5;

pub(super) struct Wanted<'a> {
    pub name: String,
    pub places: Vec<Place<'a>>,
}

pub(super) enum Place<'a> {
    /// `${NPM_MIRROR}/…` and the like: the user's mirror, or where the registry's client says.
    Registry(String),
    Url(String),
    /// A page that links to the file.
    Page(String),
    File(PathBuf),
    /// Runs a package manager on this machine, and returns the file that it has downloaded.
    Program(Box<dyn Fn() -> Attempt<PathBuf> + 'a>),
}

pub(super) struct Downloader<'a> {
    pub context: Context<'a>,
    pub logins: Logins,
    offline: bool,
}

impl<'a> Downloader<'a> {
    pub fn new(context: Context<'a>, offline: bool) -> Downloader<'a> {
        Downloader { context, logins: Logins::of_user(), offline }
    }

    pub fn require_network(&self, what: &str) -> Attempt<()> {
        if self.offline { Err(format!("{what} is not in the store").into()) } else { Ok(()) }
    }

    /// Takes the login out of the URL of an index that the project names.
    ///
    /// The project must not be able to send a variable to a host of its choice. So a variable can hold either the URL,
    /// up to its path, or the login for a host that the user trusts.
    pub fn index(&mut self, written: &str) -> Attempt<String> {
        let mut url = text::redact(written);
        if let Some((_, path)) = written.strip_prefix("${").and_then(|rest| rest.split_once('}'))
            && (path.is_empty() || path.starts_with('/'))
            && written.matches("${").count() == 1
            && is_http(&expand(written))
        {
            self.logins.add_from_url(&expand(written));
            url = text::redact(&expand(written));
        } else if url.contains("${") {
            let rule = "a variable must be set, and hold either the login or the whole URL";
            return Err(format!("{url}: {rule}").into());
        } else if let Some((login, _)) = Address::split(written).authority.rsplit_once('@')
            && (self.logins.trusts(&url) || !login.contains("${"))
        {
            self.logins.add_encoded(&url, &expand(login));
        }
        Ok(url)
    }

    /// Downloads something for each item, in parallel.
    pub fn each<T: Sync, R: Send>(
        &self,
        items: &[T],
        get: impl Fn(&T) -> Attempt<R> + Sync,
    ) -> Attempt<Vec<R>> {
        self.context.report.note(&format!("Fetching {}", text::count(items.len(), "locked file")));
        all(parallel::map(items, MAX_DOWNLOADS, get))
    }

    /// Brings a file into the store, and returns its SHA-256.
    pub fn file(&self, wanted: &Wanted<'_>, hash: &Hash) -> Attempt<Digest> {
        let Context { store, fetcher, .. } = self.context;
        let Hash::Sha256(digest) = hash else {
            return self.checked(wanted, hash, |file| Ok(hash.digest(file)?));
        };
        // This looks in CAIRN_SOURCES.
        let is_copied = || sources::open(store, fetcher, &format!("/{}", wanted.name), &[], digest).is_ok();
        if store.open_source(digest).is_ok()
            || !self.offline && !fetcher.directories.is_empty() && is_copied()
        {
            return Ok(*digest);
        }
        self.search(wanted, Some(digest), |found| Ok(if found == *digest { Some(found) } else { None }))
    }

    /// The same if `hash` is not that of the download itself. `check` returns `None` for the wrong file.
    pub fn checked<T>(
        &self,
        wanted: &Wanted<'_>,
        hash: &Hash,
        check: impl Fn(File) -> Attempt<Option<T>>,
    ) -> Attempt<T> {
        let store = self.context.store;
        let earlier = || {
            let digest = store.get_parsed(&hash.key()).ok()??;
            check(store.open_source(&digest).ok()?).ok()?
        };
        if let Some(result) = earlier() {
            return Ok(result);
        }
        self.search(wanted, None, |digest| {
            let result = check(store.open_source(&digest)?)?;
            if result.is_some() {
                store.put_text(&hash.key(), digest)?;
            }
            Ok(result)
        })
    }

    /// The links on a page.
    pub fn links(&self, page: &str) -> Attempt<Vec<Link>> {
        let scratch = self.context.store.tmp_dir()?;
        Ok(self.context.fetcher.links(page, &self.logins, &scratch.path().join("page"))?)
    }

    /// Stores the file behind a link, unchecked.
    pub fn follow(&self, link: &Link) -> Attempt<Digest> {
        self.store(|into| Ok(self.context.fetcher.download_link(link, &self.logins, into)?))
    }

    /// Stores a local file, unchecked.
    pub fn import(&self, file: &Path) -> Attempt<Digest> {
        Ok(sources::import(self.context.store, file).map_err(|failure| failure.line())?)
    }

    fn search<T>(
        &self,
        wanted: &Wanted<'_>,
        sha256: Option<&Digest>,
        check: impl Fn(Digest) -> Attempt<Option<T>>,
    ) -> Attempt<T> {
        let mut message = format!("could not download {}", wanted.name);
        for place in &wanted.places {
            if !matches!(place, Place::File(_)) {
                self.require_network(&wanted.name)?;
            }
            let why = match self.bring(place, &wanted.name, sha256).and_then(&check) {
                Ok(Some(result)) => return Ok(result),
                Ok(None) => "it is not the file that the lock file names".to_owned(),
                Err(error) => error.to_string(),
            };
            message += &match (place, why.split_once('\n')) {
                // This error lists its places itself.
                (Place::Registry(_), Some((_, attempts))) => format!("\n{attempts}"),
                // A query may hold a token.
                (Place::Registry(url) | Place::Url(url) | Place::Page(url), _) => {
                    format!("\n  {}: {why}", url.split('?').next().unwrap_or(url))
                }
                (Place::File(_) | Place::Program(_), _) => format!("\n  {why}"),
            };
        }
        Err(message.into())
    }

    fn bring(&self, place: &Place<'_>, name: &str, sha256: Option<&Digest>) -> Attempt<Digest> {
        let Context { store, fetcher, .. } = self.context;
        match place {
            Place::Registry(location) => {
                location.parse::<SourceUrl>().map_err(|form| format!("expected {form}"))?;
                let Some(digest) = sha256 else {
                    return self.store(|into| Ok(fetcher.unhashed_public(location, into)?));
                };
                sources::open(store, fetcher, location, &[], digest).map_err(|failure| failure.what)?;
                Ok(*digest)
            }
            Place::Url(url) => self.store(|into| {
                let result = fetcher.unhashed_as(url, &self.logins, into);
                Ok(result.map_err(|error| error.for_project(url, &self.logins))?)
            }),
            Place::Page(page) => self.follow(
                self.links(page)?.iter().find(|link| link.file == name).ok_or("it has no such file")?,
            ),
            Place::File(path) => self.import(path),
            Place::Program(run) => self.import(&run()?),
        }
    }

    fn store(&self, download: impl FnOnce(&Path) -> Attempt<()>) -> Attempt<Digest> {
        let scratch = self.context.store.tmp_dir()?;
        let file = scratch.path().join("download");
        download(&file)?;
        self.import(&file)
    }
}

/// All results, or else the first few errors, so that the user need not find them one by one.
pub(super) fn all<T>(results: impl IntoIterator<Item = Attempt<T>>) -> Attempt<Vec<T>> {
    let mut errors = Vec::new();
    let values =
        results.into_iter().filter_map(|result| result.map_err(|why| errors.push(why.to_string())).ok());
    let values = values.collect();
    if errors.len() > MAX_ERRORS_SHOWN {
        let rest = errors.split_off(MAX_ERRORS_SHOWN);
        errors.push(format!("and {} more", rest.len()));
    }
    if errors.is_empty() { Ok(values) } else { Err(errors.join("\n").into()) }
}
