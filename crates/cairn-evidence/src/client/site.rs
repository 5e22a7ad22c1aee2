//! The places to ask for images and signatures.

use cairn_format::reference::url;
use cairn_format::{Digest, Failure, Reference, Result, text};
use std::path::Path;

/// `--from` and `--root`.
#[derive(Debug, Default)]
pub struct SiteOptions {
    pub from: Vec<String>,
    pub root: Option<String>,
}

impl SiteOptions {
    /// `--from`, else the `addresses` in an image's name, else `$CAIRN_IMAGES`.
    pub fn places(&self, addresses: &[String]) -> Vec<String> {
        match (&self.from[..], addresses) {
            ([], []) => split(&std::env::var("CAIRN_IMAGES").unwrap_or_default()),
            ([], _) => addresses.iter().map(|address| url(address)).collect(),
            (given, _) => given.iter().flat_map(|list| split(list)).collect(),
        }
    }

    pub fn fingerprint(&self) -> Result<Option<Digest>> {
        let invalid = || {
            Failure::usage("--root needs sha256: and 64 hex digits")
                .hint("the team gets it from cairn policy show")
        };
        self.root.as_deref().map(|given| text::hash(given.trim()).ok_or_else(invalid)).transpose()
    }
}

/// Spaces separate places, except in a directory's name.
fn split(list: &str) -> Vec<String> {
    if Path::new(list).is_dir() {
        return vec![list.to_owned()];
    }
    let is_address = |word: &str| {
        !Path::new(word).exists()
            && Reference::parse(&format!("{word}/")).is_ok_and(|parsed| parsed.host().is_some())
    };
    list.split_whitespace().map(|word| if is_address(word) { url(word) } else { word.to_owned() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_s_own_host_is_not_asked_if_the_user_named_places() {
        for (from, places) in [
            (None, "https://own.example"),
            (Some("a.example localhost:80"), "https://a.example http://localhost:80"),
            (Some("./site.d /srv/site"), "./site.d /srv/site"),
        ] {
            let site = SiteOptions { from: Vec::from_iter(from.map(str::to_owned)), root: None };
            assert_eq!(site.places(&["own.example".to_owned()]).join(" "), places);
        }
    }
}
