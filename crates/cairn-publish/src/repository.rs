//! `HOST/PATH`: where images are pulled from, or pushed to.

use cairn_core::failure::{Failure, Result};
use cairn_core::reference;
use cairn_core::url::split_scheme;
use cairn_fetch::image::registry::UNSIGNED;
use cairn_trust::policy::Policy;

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
        let (scheme, place) = split_scheme(text);
        let place = place.trim_end_matches('/');
        let is_plain = |part: &str| {
            !part.trim_matches('.').is_empty()
                && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".-_:[]".contains(&b))
        };
        if !place.split('/').all(is_plain) || !matches!(scheme, None | Some("http" | "https" | "docker")) {
            return Err(Failure::usage(format!("{text} is not a registry"))
                .hint("write it as registry.example.org/team"));
        }
        Ok(Repository { place: place.to_owned(), https: scheme != Some("http") })
    }

    /// As registries want it. A host such as GitHub keeps the capitals in an owner's name, but its registry does not.
    pub fn lowercase(self) -> Repository {
        Repository { place: self.place.to_lowercase(), ..self }
    }

    /// The name below this one that tells everybody that its images may lack signatures.
    pub fn unsigned(self) -> Repository {
        match self.prefix().rsplit('/').nth(1) {
            Some(UNSIGNED) => self,
            _ => Repository { place: format!("{}/{UNSIGNED}", self.place), ..self },
        }
    }

    /// The name that a policy signs, where publishing under it moves nothing: earlier releases put images at the
    /// top of the registry unless they were told otherwise.
    pub fn signed(policy: &Policy) -> Option<Repository> {
        let is_chosen = policy.has_sets() && policy.repository != cairn_sign::ceremony::DEFAULT_REPOSITORY;
        Repository::parse(&policy.repository).ok().filter(|signed| is_chosen || signed.prefix().is_empty())
    }

    /// What [`Repository::parse`] reads back.
    pub fn text(&self) -> String {
        if self.https { self.place.clone() } else { format!("http://{}", self.place) }
    }

    /// The URL of the published directory, which is the top of the host.
    pub fn site(&self) -> String {
        let host = self.place.split('/').next().unwrap_or_default();
        if self.https { reference::url(host) } else { format!("http://{host}") }
    }

    /// The path on its host with a last slash, or nothing.
    pub fn prefix(&self) -> String {
        self.place.split_once('/').map_or(String::new(), |(_, path)| format!("{path}/"))
    }
}
