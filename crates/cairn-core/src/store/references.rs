//! The digests that records and documents in the store refer to.

use std::fs;
use std::path::Path;

use super::step;
use crate::digest::Digest;

/// Documents that refer to something are no longer than this.
const MAX_REFERRER: u64 = 4 * 1024 * 1024;

/// The digests that the step record at `path` names.
pub(super) fn named_by(path: &Path) -> Vec<Digest> {
    mentioned(step::unseal(&read_short(path).unwrap_or_default()).unwrap_or_default())
}

pub(super) fn read_short(path: &Path) -> Option<Vec<u8>> {
    let short = fs::metadata(path).is_ok_and(|meta| meta.len() <= MAX_REFERRER);
    if short { fs::read(path).ok() } else { None }
}

/// Every digest that stands in `text`.
pub fn mentioned(text: &[u8]) -> Vec<Digest> {
    const LENGTH: usize = "sha256:".len() + 64;
    let candidates = text.windows(LENGTH).filter(|window| window.starts_with(b"sha256:"));
    candidates.filter_map(|window| std::str::from_utf8(window).ok()?.parse().ok()).collect()
}
