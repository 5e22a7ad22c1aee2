//! Where a package comes from, as a link.

use super::{Entry, Pages};
use cairn_core::text::redact;
use cairn_core::url::is_http;

/// The image's own label, else the site of its source archive. A pallet has that of the package it is named after.
pub fn url(entry: &Entry, pages: &Pages<'_>) -> Option<String> {
    let namesakes = entry.needs.iter().filter(|need| need.base() == entry.name.base());
    own(entry).or_else(|| namesakes.filter_map(|need| pages.get(need)).find_map(|need| own(need)))
}

/// Only HTTP: any other scheme could run a script when it is clicked.
fn own(entry: &Entry) -> Option<String> {
    let labels =
        ["url", "source"].map(|key| entry.config.labels.get(&format!("org.opencontainers.image.{key}")));
    if let Some(url) = labels.into_iter().flatten().find(|url| is_http(url)) {
        return Some(redact(url));
    }
    let is_main = |place: &&str| entry.sources.len() == 1 || place.to_lowercase().contains(entry.name.base());
    let places = entry.sources.iter().map(|source| source.place.as_str()).filter(is_main);
    let place = places.min_by_key(|place| !is_http(place))?;
    let (directory, _) = place.rsplit_once('/')?;
    if place.starts_with("${DEBIAN_MIRROR}") {
        // Debian's page for a source links to its home page.
        return Some(format!("https://tracker.debian.org/pkg/{}", directory.rsplit('/').next()?));
    }
    // Code hosts do not list the directories of their archives.
    let end = ["/releases/download/", "/-/", "/archive/"]
        .iter()
        .find_map(|part| place.find(part))
        .unwrap_or(directory.len());
    if is_http(place) { Some(format!("{}/", &place[..end])) } else { None }
}
