//! The digests that records and documents in the store refer to.

use std::fs;
use std::path::Path;

use super::step;
use crate::digest::Digest;

/// Documents that refer to something are no longer than this.
pub(super) const MAX_REFERRER: u64 = 4 * 1024 * 1024;

/// The digests that the step record at `path` names.
pub(super) fn named_by(path: &Path) -> Vec<Digest> {
    let mut found = Vec::new();
    let record = read_short(path).unwrap_or_default();
    mentioned(step::unseal(&record).unwrap_or_default(), &mut found);
    found
}

pub(super) fn read_short(path: &Path) -> Option<Vec<u8>> {
    let short = fs::metadata(path).is_ok_and(|meta| meta.len() <= MAX_REFERRER);
    if short { fs::read(path).ok() } else { None }
}

/// Appends every digest that stands in `text`.
pub(super) fn mentioned(text: &[u8], out: &mut Vec<Digest>) {
    const LENGTH: usize = "sha256:".len() + 64;
    for window in text.windows(LENGTH).filter(|window| window.starts_with(b"sha256:")) {
        if let Some(digest) = std::str::from_utf8(window).ok().and_then(|text| text.parse().ok()) {
            out.push(digest);
        }
    }
}
