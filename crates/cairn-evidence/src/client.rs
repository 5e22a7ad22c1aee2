//! The one client for publishers' signatures: for pins, and for `verify`, `pull` and `policy export` without a clone.

mod site;

pub use site::SiteOptions;

use crate::gate::Bases;
use crate::{Gate, Opened, Publisher};
use cairn_format::reference::url;
use cairn_format::{Digest, Failure, Kind, Platform, Report, Result};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

/// Seconds since 1970. A clock before that stops everything that depends on it.
pub fn now() -> Result<i64> {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let seconds = since.ok().and_then(|d| i64::try_from(d.as_secs()).ok());
    seconds.ok_or_else(|| Failure::failed("this machine's clock is before 1970"))
}

/// How files get here. Nothing that it brings is believed.
pub trait Transport: Sized {
    /// What it needs to download.
    type Store;

    /// The bundle at a directory or URL. `cached` need not be downloaded again.
    fn evidence(
        store: &Self::Store,
        place: &str,
        cached: Option<Vec<u8>>,
        report: &dyn Report,
    ) -> std::result::Result<Vec<u8>, String>;

    /// The index that the pin `name@digest` stands for, if it is one.
    fn index(from: &Publishers<'_, Self>, name: &str, digest: Digest) -> Option<Vec<u8>>;
}

/// When signatures are downloaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Download {
    Required,
    /// Otherwise the last download counts, until its snapshot expires.
    IfPossible,
    /// Only if there is no last download that still counts.
    IfMissing,
    Never,
}

impl Download {
    /// [`Download::Never`] with `--offline`.
    pub fn unless(self, offline: bool) -> Download {
        if offline { Download::Never } else { self }
    }

    /// Whether the last download may stand in after a failure of this kind. It never hides a refusal.
    fn may_use_last(self, failure: Kind) -> bool {
        self != Download::Required && failure != Kind::Untrusted
    }
}

/// No place had acceptable signatures.
struct Unanswered {
    /// Why signatures that did arrive were not accepted.
    refusal: Option<Failure>,
    /// One for each place.
    causes: Vec<String>,
}

/// Downloads publishers' signatures, and holds them to what this machine remembers.
pub struct Publishers<'a, T: Transport> {
    pub store: &'a T::Store,
    /// The directory in which this client remembers publishers.
    pub state: PathBuf,
    /// Directories and URLs that are asked before an image's own address.
    pub mirrors: Vec<String>,
    pub download: Download,
    pub now: i64,
    pub platform: Platform,
    pub report: &'a dyn Report,
}

impl<T: Transport> Publishers<'_, T> {
    /// `None` for a publisher without signers. One whose root is remembered never counts as such.
    pub fn gate(&self, address: &str, root: Option<Digest>) -> Result<Option<Gate>> {
        if root.is_none() && !Publisher::new(&self.state, address).is_known() {
            return Ok(None);
        }
        Ok(Some(self.open_address(address, root)?.follow_pins(self)))
    }

    fn open_address(&self, address: &str, root: Option<Digest>) -> Result<Opened> {
        let publisher = Publisher::new(&self.state, address);
        if self.download == Download::Never {
            return publisher.offline(root, self.now);
        }
        if self.download == Download::IfMissing
            && let Ok(opened) = publisher.offline(root, self.now)
            && opened.is_fresh()
        {
            return Ok(opened);
        }
        let Unanswered { refusal, causes } =
            match self.ask(&self.places(address), |_| Publisher::new(&self.state, address), root) {
                Ok(opened) => return Ok(opened),
                Err(unanswered) => unanswered,
            };
        let kind = refusal.map_or(Kind::Failed, |refusal| refusal.kind);
        if !self.download.may_use_last(kind) || publisher.cached().is_none() {
            let failure =
                Failure { causes, ..Failure::new(kind, format!("cannot get the signatures of {address}")) };
            return Err(failure.hint("check cairn.toml and CAIRN_IMAGES; --offline uses the last download"));
        }
        self.report.warn(&format!("{address} cannot be reached, so its last signatures are used"));
        publisher.offline(root, self.now)
    }

    /// The signatures of the one publisher that the mirrors serve. All are held to the memory of the first known one,
    /// so that a mirror cannot roll back.
    pub fn open_mirrors(&self, root: Option<Digest>) -> Result<Opened> {
        let places = self.known_first();
        let first =
            places.first().ok_or_else(|| Failure::usage("--root needs an address").hint("add --from URL"))?;
        if self.download == Download::Never {
            return self.at(first).offline(root, self.now);
        }
        let memory = |place: &str| self.at(if self.knows_a_mirror() { first } else { place });
        self.ask(&places, memory, root).map_err(|Unanswered { refusal, causes }| match refusal {
            Some(refusal) => refusal,
            None => Failure { causes, ..Failure::failed("the publisher's signatures cannot be downloaded") }
                .hint("check the address; --offline uses the last download"),
        })
    }

    /// Asks each place until one has signatures that its `memory` accepts. A refusal does not end the search,
    /// because a mirror may be out of date, or that of another publisher.
    fn ask(
        &self,
        places: &[String],
        memory: impl Fn(&str) -> Publisher,
        root: Option<Digest>,
    ) -> std::result::Result<Opened, Unanswered> {
        let (mut refusals, mut causes) = (Vec::new(), Vec::new());
        for place in places {
            let publisher = memory(place);
            let bundle = T::evidence(self.store, place, publisher.cached(), self.report);
            match bundle.map(|bundle| publisher.update(&bundle, root, self.now)) {
                Ok(Ok(opened)) => return Ok(opened),
                Ok(Err(refusal)) => {
                    causes.push(format!("{place}: {}", refusal.line()));
                    refusals.push(refusal);
                }
                Err(why) => causes.push(format!("{place}: {why}")),
            }
        }
        // A refusal of trust is reported before any other, because only the others let old signatures stand in.
        let refusal = refusals.into_iter().min_by_key(|refusal| refusal.kind != Kind::Untrusted);
        Err(Unanswered { refusal, causes })
    }

    /// What this client remembers of a directory or URL.
    pub fn at(&self, place: &str) -> Publisher {
        let directory = Path::new(place).canonicalize().map(|path| path.display().to_string());
        Publisher::new(&self.state, directory.as_deref().unwrap_or(place))
    }

    /// Whether a root has been accepted from one of the mirrors.
    pub fn knows_a_mirror(&self) -> bool {
        self.mirrors.iter().any(|place| self.at(place).is_known())
    }

    /// The mirrors, beginning with those that are known.
    pub fn known_first(&self) -> Vec<String> {
        let mut places = self.mirrors.clone();
        places.sort_by_key(|place| !self.at(place).is_known());
        places
    }

    /// Where the published directory of an address may be.
    pub fn places(&self, address: &str) -> Vec<String> {
        let host = address.split('/').next().unwrap_or(address);
        let mut places = self.mirrors.clone();
        // `localhost` without a port is the name of images that are in no registry.
        if host == "localhost" {
            return places;
        }
        for place in [address, host].map(url) {
            if !places.contains(&place) {
                places.push(place);
            }
        }
        places
    }
}

impl<T: Transport> Bases for Publishers<'_, T> {
    fn open(&self, address: &str, root: Digest) -> Result<Opened> {
        // A fingerprint that somebody else chose must not become the one that this user trusts for the address.
        let state = match Publisher::new(&self.state, address).is_known() {
            true => self.state.clone(),
            false => self.state.join("bases").join(root.hex()),
        };
        let download = if self.download == Download::Required { Download::IfPossible } else { self.download };
        Publishers::<T> { state, mirrors: self.mirrors.clone(), download, ..*self }
            .open_address(address, Some(root))
    }

    fn index(&self, name: &str, digest: Digest) -> Option<Vec<u8>> {
        T::index(self, name, digest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_signatures_bridge_an_outage_but_never_a_refusal() {
        for (download, failure, allowed) in [
            (Download::IfPossible, Kind::Failed, true),
            (Download::IfPossible, Kind::Untrusted, false),
            (Download::Required, Kind::Failed, false),
        ] {
            assert_eq!(download.may_use_last(failure), allowed);
        }
    }
}
