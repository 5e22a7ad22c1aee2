//! Where publishers' images and signatures come from.

use std::path::PathBuf;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_fetch::image::evidence;
use cairn_trust::gate::Gate;
use cairn_trust::publisher::Publisher;
use cairn_trust::reference::url;

/// When signatures are downloaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Download {
    Required,
    /// Otherwise the last download counts, until its snapshot expires.
    IfPossible,
    Never,
}

pub struct Publishers<'a> {
    pub store: &'a Store,
    /// The directory in which this client remembers publishers.
    pub state: PathBuf,
    /// Directories and URLs that are asked before an image's own address.
    pub mirrors: Vec<String>,
    pub download: Download,
    pub now: i64,
    pub platform: Platform,
    pub report: &'a dyn Report,
}

impl Publishers<'_> {
    /// `None` for a publisher without signers. One whose root is remembered never counts as such.
    pub fn gate(&self, address: &str, root: Option<Digest>) -> Result<Option<Gate>> {
        let publisher = Publisher::new(&self.state, address);
        if root.is_none() && !publisher.is_known() {
            return Ok(None);
        }
        if self.download == Download::Never {
            return publisher.offline(root, self.now).map(Some);
        }
        let mut failure = Failure::failed(format!("cannot get the signatures of {address}"));
        for place in self.places(address) {
            // A mirror may be that of another publisher.
            match evidence::download(self.store, &place, publisher.cached(), self.report)
                .map(|bundle| publisher.update(&bundle, root, self.now))
            {
                Ok(Ok(gate)) => return Ok(Some(gate)),
                Ok(Err(refusal)) => {
                    failure = Failure { kind: refusal.kind, ..failure }
                        .cause(format!("{place}: {}", refusal.line()))
                }
                Err(why) => failure = failure.cause(format!("{place}: {why}")),
            }
        }
        if self.download == Download::Required
            || failure.kind == Kind::Untrusted
            || publisher.cached().is_none()
        {
            return Err(failure.hint("check cairn.toml and CAIRN_IMAGES; --offline uses the last download"));
        }
        self.report.warn(&format!("{address} cannot be reached, so its last signatures are used"));
        publisher.offline(root, self.now).map(Some)
    }

    /// Where the published directory of an address may be.
    pub fn places(&self, address: &str) -> Vec<String> {
        let host = address.split('/').next().unwrap_or(address);
        let mut places = self.mirrors.clone();
        // `localhost` without a port is the name of images that are in no registry.
        for place in [address, host].map(url).into_iter().filter(|_| host != "localhost") {
            if !places.contains(&place) {
                places.push(place);
            }
        }
        places
    }
}
