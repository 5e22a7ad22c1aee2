//! The client for publishers' signatures, with cairn's downloader and store.

use crate::indexes::Documents;
use cairn_core::{Digest, Report, Store};
use cairn_fetch::image::evidence;
pub use cairn_trust::client::Download;
use cairn_trust::client::{self, Transport};

pub type Publishers<'a> = client::Publishers<'a, Fetch>;

pub struct Fetch;

impl Transport for Fetch {
    type Store = Store;

    fn evidence(
        store: &Store,
        place: &str,
        cached: Option<Vec<u8>>,
        report: &dyn Report,
    ) -> Result<Vec<u8>, String> {
        evidence::download(store, place, cached, report)
    }

    fn index(from: &Publishers<'_>, name: &str, digest: Digest) -> Option<Vec<u8>> {
        Documents::of(from, name).index(digest)
    }
}
