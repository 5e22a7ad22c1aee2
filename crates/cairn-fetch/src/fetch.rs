//! Sources by hash, from whichever place has them.
//!
//! A definition says `ADD --checksum=sha256:… LOCATION`. The hash is the identity,
//! the location only a hint, so a source is looked for in this order:
//!
//! 1. the user's directories (`CAIRN_SOURCES`, colon-separated): a file named by the hash or
//!    by the last part of the location; if the directory is an address, or `registry+` and the
//!    address of a registry that `cairn push --sources` wrote to, by the hash;
//! 2. the location itself: an `http(s)` URL, or `${DEBIAN_MIRROR}/pool/…`, which the
//!    machine's own apt resolves ([`debian`]), or that of another registry ([`clients`]);
//! 3. the table `mirrors.tsv` ([`mirrors`]): more locations for the same hash, then published
//!    directories, and last the snapshot archives, which limit their clients.
//!
//! Bytes are written to `NAME.part` beside the final name and hashed on the way. Only
//! when the hash is right is the file renamed; otherwise it is deleted and
//! the next place is tried. An interrupted HTTP download keeps its `.part` file and
//! goes on from there next time. One writer per source is the caller's promise (the
//! store's lock); a reader never sees a half-written file.

mod clients;
pub mod debian;
mod error;
mod history;
mod hosts;
mod http;
mod logins;
pub mod mirrors;
pub mod npmrc;
mod proxy;
mod public_address;
pub mod pypi;
mod registries;
mod retry_after;
#[cfg(feature = "https")]
mod roots;

use crate::limits::MAX_BYTES;
use crate::skopeo::{self, PREFIX, SOURCES, Skopeo};
use crate::snapshot;
use cairn_core::digest::{self, Digest};
use cairn_core::plan::{DEBIAN_MIRROR, Registry};
use cairn_core::report::Report;
use cairn_core::url::{is_http, split_scheme};
use std::collections::BTreeMap;
use std::collections::HashSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

pub use clients::cargo::{
    DEFAULT_SOURCE, cached as cached_crate, home as cargo_home, resolve as resolve_crates,
};
pub use clients::{client, has_client, is_program};
pub use error::{Attempt, AttemptError, FetchError};
pub use hosts::MAX_DOWNLOADS;
use http::Named;
pub use logins::{INDEXES, Logins};
pub use mirrors::Mirrors;

/// How far a download has come: bytes so far and, when the server said so, in all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// Bytes on disk, those of an earlier, interrupted attempt included.
    pub bytes: u64,
    /// The final size, if known.
    pub total: Option<u64>,
}

/// Called now and then (at most every 64 KiB or quarter second) during a download.
pub type OnProgress<'a> = &'a mut dyn FnMut(Progress);

/// Knows the places; holds no state that could change a result.
#[derive(Default)]
pub struct Fetcher {
    /// The user's directories, searched first; one may be the address of a published one.
    pub directories: Vec<PathBuf>,
    /// More places.
    pub mirrors: Mirrors,
    /// The base URL for `${DEBIAN_MIRROR}`; `None` asks apt.
    pub debian_mirror: Option<String>,
    /// Base URLs for other registries; without one their client is asked.
    pub registries: BTreeMap<Registry, String>,
    /// The package tree, whose history has the sources below `${TREE_MIRROR}`.
    pub tree: PathBuf,
    /// Hears once that downloads are going to be slow.
    pub report: Option<Arc<dyn Report + Send + Sync>>,
    reported: OnceLock<()>,
    apt_hosts: hosts::Hosts,
    /// Where cargo's registry keeps its crates.
    crate_template: OnceLock<Option<String>>,
    pypi: pypi::Indexes,
    npm: OnceLock<(npmrc::Npmrc, Logins)>,
    /// Made for the first download, since a build with nothing to fetch has no time for it.
    http: OnceLock<http::Client>,
}

impl Fetcher {
    /// A fetcher that searches `directories`, then the definition's location, then `mirrors`.
    pub fn new(directories: Vec<PathBuf>, mirrors: Mirrors, debian_mirror: Option<String>) -> Self {
        Fetcher { directories, mirrors, debian_mirror, ..Fetcher::default() }
    }

    /// Brings the bytes with `checksum` to `into`. On any failure nothing is at `into`.
    pub fn fetch(
        &self,
        location: &str,
        checksum: &Digest,
        into: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), FetchError> {
        self.fetch_also(location, &[], checksum, into, progress)
    }

    /// Takes the bytes from one of the user's directories on this machine, and says whether one had them.
    pub fn fetch_local(&self, location: &str, checksum: &Digest, into: &Path) -> bool {
        let part = with_ending(into, ".part");
        let mut files = self.directories.iter().flat_map(|directory| files_in(directory, location, checksum));
        files.any(|file| {
            self.attempt(&file, checksum, &part, &mut |_| {}).is_ok() && fs::rename(&part, into).is_ok()
        })
    }

    /// The same as [`Fetcher::fetch`] with `more` places, as if the table of mirrors had them.
    pub(crate) fn fetch_also(
        &self,
        location: &str,
        more: &[&str],
        checksum: &Digest,
        into: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), FetchError> {
        let part = with_ending(into, ".part");
        let mut attempts: Vec<Attempt> = Vec::new();
        for place in self.places(location, more, checksum) {
            if place.is_snapshot() {
                // The program without HTTPS fails here, and the whole one then asks upstream.
                if attempts.iter().any(|attempt| matches!(attempt.error, AttemptError::NoHttps)) {
                    break;
                }
                self.reported.get_or_init(|| self.announce_snapshots());
            }
            match self.attempt(&place, checksum, &part, progress).and_then(|()| Ok(fs::rename(&part, into)?))
            {
                Ok(()) => return Ok(()),
                Err(error) => attempts.push(Attempt { place: place.to_string(), error }),
            }
        }
        Err(FetchError { location: location.to_owned(), checksum: *checksum, attempts })
    }

    /// Downloads a file whose SHA-256 is not known yet, from a registry or a URL that the user gave. Never used for a build.
    pub fn unhashed(&self, location: &str, into: &Path) -> Result<(), AttemptError> {
        self.unhashed_from(Location::parse(location, Named::ByUser), into)
    }

    /// The same for a location from a definition or a lock file, which must be public.
    pub fn unhashed_public(&self, location: &str, into: &Path) -> Result<(), AttemptError> {
        self.unhashed_from(Location::parse(location, Named::ByDefinition), into)
    }

    /// The same for a URL that a project names. It must be public, unless the user trusts its host.
    pub fn unhashed_as(&self, url: &str, logins: &Logins, into: &Path) -> Result<(), AttemptError> {
        self.http().download_as(url, Named::of(url, logins), logins, into, &mut |_| {}).map(drop)
    }

    fn unhashed_from(&self, place: Location, into: &Path) -> Result<(), AttemptError> {
        match place {
            Location::Registry(registry, path) => self.registry(registry, &path, None, into, &mut |_| {}),
            Location::Http(url, named) => self.http().download(&url, named, into, &mut |_| {}),
            _ => Err(AttemptError::UnknownScheme),
        }
    }

    /// Whether a source can be looked for anywhere but in a Debian mirror.
    pub fn has_place_besides_debian(&self, location: &str, checksum: &Digest) -> bool {
        self.places(location, &[], checksum).iter().any(|place| !matches!(place, Location::Debian(_)))
    }

    fn announce_snapshots(&self) {
        let Some(report) = &self.report else { return };
        let advice = match debian::state(self.debian_mirror.as_deref(), false).ok {
            true => "Your mirror lacks some files".to_owned(),
            false => format!("For faster downloads, {}", debian::SET_MIRROR),
        };
        report.note(&format!("Downloading from Debian's snapshot archive, which is slow. {advice}."));
    }

    /// Every place that may have a source, in order, each once.
    fn places(&self, location: &str, more: &[&str], checksum: &Digest) -> Vec<Location> {
        let by_hash = |base: &str| match base.trim_end_matches('/') {
            base if base.starts_with(PREFIX) => Location::Pushed(base.to_lowercase()),
            base => Location::parse(&format!("{base}/{}", checksum.hex()), Named::ByUser),
        };
        let mut places = Vec::new();
        for directory in &self.directories {
            match directory.to_str().filter(|directory| is_http(directory.trim_start_matches(PREFIX))) {
                Some(base) => places.push(by_hash(base)),
                None => places.extend(files_in(directory, location, checksum)),
            }
        }
        places.push(Location::parse(location, Named::ByDefinition));
        let more: Vec<&str> = self.mirrors.locations(checksum).chain(more.iter().copied()).collect();
        places.extend(more.iter().map(|location| Location::parse(location, Named::ByUser)));
        let pool = std::iter::once(location).chain(more).find_map(debian::pool_path);
        let kept = self.mirrors.debian.iter().zip(pool.into_iter().cycle());
        places.extend(kept.map(|(base, path)| Location::parse(&debian::address(base, path), Named::ByUser)));
        places.extend(self.mirrors.directories.iter().map(|base| by_hash(base)));
        places.sort_by_key(|place| (place.is_last_resort(), place.is_snapshot()));
        let mut seen = HashSet::new();
        places.retain(|place| seen.insert(place.clone()));
        places
    }

    fn attempt(
        &self,
        place: &Location,
        checksum: &Digest,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        let resumed = part.exists();
        self.bring(place, checksum, part, progress)?;
        match check(part, checksum) {
            // The earlier bytes may be the wrong ones: once more, without them.
            Err(AttemptError::WrongHash { .. }) if resumed => {
                self.bring(place, checksum, part, progress)?;
                check(part, checksum)
            }
            result => result,
        }
    }

    fn bring(
        &self,
        place: &Location,
        checksum: &Digest,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        match place {
            Location::File(path) => Ok(copy_file(path, part)?),
            Location::Http(url, named) => {
                let url = match url.split_once("/pool/") {
                    Some((base, path)) => format!("{base}/pool/{}", escape_plus(path)),
                    None => url.clone(),
                };
                self.http().download(&url, *named, part, progress)
            }
            Location::Debian(path) => match &self.debian_mirror {
                Some(base) => self.below(DEBIAN_MIRROR, base, path, part, progress),
                None => debian::download(&self.apt_hosts, path, checksum, part, progress),
            },
            Location::Registry(registry, path) => {
                self.registry(*registry, path, Some(checksum), part, progress)
            }
            Location::Pushed(address) => pull_source(address, checksum, part),
            Location::Unknown(_) => Err(AttemptError::UnknownScheme),
        }
    }

    /// From a base that the user has set in `variable`.
    fn below(
        &self,
        variable: &'static str,
        base: &str,
        path: &str,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        match Location::parse(&debian::address(base, path), Named::ByUser) {
            Location::Http(_, named) => {
                self.http().download(&debian::address(base, &escape_plus(path)), named, part, progress)
            }
            Location::File(path) => Ok(copy_file(&path, part)?),
            _ => Err(AttemptError::Mirror(variable, base.to_owned())),
        }
    }

    fn http(&self) -> &http::Client {
        self.http.get_or_init(http::Client::default)
    }
}

/// The files in a directory that may be a source: under its hash, or under its own name.
fn files_in(directory: &Path, location: &str, checksum: &Digest) -> impl Iterator<Item = Location> + use<> {
    let files = [checksum.hex(), file_name(location).to_owned()].map(|name| directory.join(name));
    files.into_iter().filter(|file| file.is_file()).map(Location::File)
}

/// One place to look in.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Location {
    File(PathBuf),
    Http(String, Named),
    /// A path below a Debian mirror's base, `pool/…`.
    Debian(String),
    /// A path below another registry's base.
    Registry(Registry, String),
    /// `registry+URL`: where `cairn push --sources` has put the sources.
    Pushed(String),
    Unknown(String),
}

impl Location {
    /// Launchpad only backs up the snapshot archive. It needs HTTPS, which a first build would have to compile.
    fn is_last_resort(&self) -> bool {
        matches!(self, Location::Http(url, Named::ByUser) if url.starts_with("https://launchpad.net/"))
    }

    fn is_snapshot(&self) -> bool {
        matches!(self, Location::Http(url, Named::ByUser) if snapshot::split(url).is_some())
    }

    fn parse(location: &str, named: Named) -> Location {
        if let Some(path) =
            debian::pool_path(location).filter(|path| !path.split('/').any(|part| part == ".."))
        {
            Location::Debian(path.to_owned())
        } else if let Some((registry, path)) = Registry::split(location) {
            Location::Registry(registry, path.trim_start_matches('/').to_owned())
        } else if is_http(location) {
            Location::Http(location.to_owned(), named)
        } else if let Some(path) = location.strip_prefix("file:") {
            // `file:///srv/x` is the same as `file:/srv/x`.
            Location::File(PathBuf::from(path.strip_prefix("//").unwrap_or(path)))
        } else {
            Location::Unknown(location.to_owned())
        }
    }
}

impl std::fmt::Display for Location {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Location::File(path) => write!(f, "{}", path.display()),
            Location::Http(url, _) => f.write_str(url),
            Location::Debian(path) => f.write_str(&debian::address(debian::VARIABLE, path)),
            Location::Registry(registry, path) => write!(f, "{registry}/{path}"),
            Location::Pushed(text) | Location::Unknown(text) => f.write_str(text),
        }
    }
}

/// Downloads at most `limit` bytes from an address that the user gave, after those that `part` has.
#[cfg(feature = "images")]
pub(crate) fn limited(
    url: &str,
    part: &Path,
    limit: u64,
    progress: OnProgress<'_>,
) -> Result<(), AttemptError> {
    let mut client = http::Client::default();
    client.limit = limit;
    client.download(url, Named::ByUser, part, progress)
}

fn pull_source(address: &str, checksum: &Digest, part: &Path) -> Result<(), AttemptError> {
    let (scheme, place) = split_scheme(address.trim_start_matches(PREFIX));
    let (image, directory) = (format!("{place}/{SOURCES}:{}", checksum.hex()), part.with_extension("pull"));
    fs::create_dir_all(&directory)?;
    let result = Skopeo { https: scheme != Some("http") }
        .pull(&[], (&image, MAX_BYTES), &directory, "dir:.")
        .map_err(|error| AttemptError::Client(skopeo::reason(&error)))
        .and_then(|()| Ok(fs::rename(directory.join(checksum.hex()), part)?));
    fs::remove_dir_all(directory)?;
    result
}

/// A mirror on S3 reads `+` in a path as a blank, so apt escapes it. A query stays as it is.
fn escape_plus(path: &str) -> String {
    let (path, query) = path.split_at(path.find('?').unwrap_or(path.len()));
    path.replace('+', "%2b") + query
}

/// The last part of a location.
fn file_name(location: &str) -> &str {
    location.rsplit('/').next().unwrap_or(location)
}

/// `path` with more at the end of its name.
fn with_ending(path: &Path, ending: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(ending);
    name.into()
}

fn copy_file(from: &Path, part: &Path) -> io::Result<()> {
    io::copy(&mut File::open(from)?, &mut File::create(part)?).map(drop)
}

/// Leaves the file if its hash is right, and nothing otherwise.
fn check(part: &Path, expected: &Digest) -> Result<(), AttemptError> {
    let got = digest::file(part)?;
    if got == *expected {
        return Ok(());
    }
    fs::remove_file(part)?;
    Err(AttemptError::WrongHash { expected: *expected, got })
}

#[cfg(test)]
mod tests;
