//! `HOST/PATH`: where images are pulled from, or pushed to.

use cairn_core::failure::{Failure, Result};

/// A registry, and a path in it.
#[derive(Debug, Clone)]
pub struct Repository {
    /// HOST or HOST/PATH, without a scheme or a last slash.
    pub place: String,
    pub https: bool,
}

impl Repository {
    pub fn parse(text: &str) -> Result<Repository> {
        if text.contains('@') {
            return Err(Failure::usage("the name of a registry cannot have a user or a password")
                .hint("skopeo login HOST"));
        }
        let (scheme, place) = text.split_once("://").unwrap_or(("https", text));
        let place = place.trim_end_matches('/');
        let is_plain = |part: &str| {
            !part.trim_matches('.').is_empty()
                && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".-_:[]".contains(&b))
        };
        if !place.split('/').all(is_plain) || !matches!(scheme, "http" | "https" | "docker") {
            return Err(Failure::usage(format!("{text} is not a registry"))
                .hint("write it as registry.example.org/team"));
        }
        Ok(Repository { place: place.to_owned(), https: scheme != "http" })
    }

    /// The path on its host with a last slash, or nothing.
    pub fn prefix(&self) -> String {
        self.place.split_once('/').map_or(String::new(), |(_, path)| format!("{path}/"))
    }
}
