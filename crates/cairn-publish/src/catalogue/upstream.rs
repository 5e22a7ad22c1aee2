//! Where a package comes from, as a link.

use super::Site;
use crate::metadata::Published;
use cairn_core::text::redact;
use cairn_core::url::is_http;

/// The image's own label, else the site of its source archive. A pallet has that of the package it is named after.
pub fn url(site: &Site, entry: &Published) -> Option<String> {
    let namesakes = entry.metadata.needs.iter().filter(|need| need.base() == entry.name.base());
    own(entry).or_else(|| namesakes.filter_map(|need| site.page(need)).find_map(own))
}

/// Only HTTP: any other scheme could run a script when it is clicked.
fn own(entry: &Published) -> Option<String> {
    if let Some(url) = [entry.label("url"), entry.label("source")].into_iter().find(|url| is_http(url)) {
        return Some(redact(url));
    }
    let sources = &entry.metadata.sources;
    let is_main = |place: &&String| sources.len() == 1 || place.to_lowercase().contains(entry.name.base());
    let place = sources.values().filter(is_main).min_by_key(|place| !is_http(place))?;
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
