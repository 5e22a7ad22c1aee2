//! Whether the tags of a site serve the images that were released.

use crate::publish::state::{self, State};
use crate::push::REQUESTS_AT_ONCE;
use crate::receipt::Route;
use crate::release::{self, Target};
use cairn_core::digest::Digest;
use cairn_core::index::Index;
use cairn_core::parallel;
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tree::Name;
use cairn_core::url::is_url;
use cairn_fetch::image::document;
use cairn_fetch::image::registry::{PREFIX, RegistryClient};
use cairn_trust::gate::Gate;
use cairn_trust::index::{self, Images};
use cairn_trust::statement::Snapshot;
use std::collections::{BTreeMap, BTreeSet};

/// What the tags of one package must serve.
pub struct Expected {
    name: Name,
    tags: BTreeMap<String, Images>,
    /// A platform that has no current image under a tag may keep one of these.
    releases: BTreeSet<Images>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// No tag of the package can be read. A team need not publish every package.
    Absent,
    /// Publishing the package again repairs the tag.
    Wrong,
    /// The index has another entry that was never released. Publishing leaves such entries alone.
    Foreign,
}

pub struct BadTag {
    pub name: Name,
    pub tag: String,
    /// Those that the tag must serve.
    pub platforms: Vec<Platform>,
    pub fault: Fault,
}

/// The tags of the images in a site's snapshot that `gate` accepts. Pallets come first.
pub fn expected(gate: &Gate, snapshot: &Snapshot) -> Vec<Expected> {
    let mut packages: BTreeMap<Name, BTreeMap<String, Images>> = BTreeMap::new();
    for Target { name, platform, image, tags } in release::targets_of(gate, snapshot) {
        for tag in tags {
            packages.entry(name.clone()).or_default().entry(tag).or_default().insert(platform, image);
        }
    }
    let describe = |(name, tags)| Expected { releases: gate.releases(&name), name, tags };
    let mut all: Vec<Expected> = packages.into_iter().map(describe).collect();
    all.sort_by_key(|package| package.name.group() != "pallet");
    all
}

/// The first bad tag of each package. `place` is a published directory, its URL, or the URL of a registry.
pub fn check(store: &Store, place: &str, packages: &[Expected]) -> Vec<BadTag> {
    let server = Server::at(store, place);
    let check = |package: &Expected| package.first_bad_tag(|tag| server.get(&package.name, tag));
    parallel::map(packages, REQUESTS_AT_ONCE, check).into_iter().flatten().collect()
}

/// The command that wrote to `place`, judging by a package that it serves.
pub fn route(store: &Store, place: &str, package: Option<&Name>) -> Route {
    let has_flat = |name: &Name| pushed(place, &name.flat(), "latest").is_some();
    match Server::at(store, place) {
        Server::Directory { .. } => Route::Publish,
        Server::Registry(_) if package.is_some_and(has_flat) => Route::PushFlat,
        Server::Registry(_) => Route::Push,
    }
}

fn pushed(url: &str, path: &str, tag: &str) -> Option<Vec<u8>> {
    RegistryClient::at(&format!("{PREFIX}{url}/{path}"))?.manifest(tag).ok()
}

enum Server<'a> {
    Directory { store: &'a Store, place: &'a str, prefix: String },
    Registry(&'a str),
}

impl<'a> Server<'a> {
    fn at(store: &'a Store, place: &'a str) -> Server<'a> {
        let state = document(store, place, state::FILE).unwrap_or_default();
        // Some registries answer every unknown path with a web page.
        if is_url(place) && !state.starts_with(b"{") {
            return Server::Registry(place);
        }
        let prefix = State::parse(&state).prefix();
        Server::Directory { store, place, prefix }
    }

    fn get(&self, name: &Name, tag: &str) -> Option<Vec<u8>> {
        match self {
            Server::Directory { store, place, prefix } => {
                document(store, place, &format!("v2/{prefix}{name}/manifests/{tag}")).ok()
            }
            Server::Registry(url) => {
                [name.to_string(), name.flat()].iter().find_map(|path| pushed(url, path, tag))
            }
        }
    }
}

impl Expected {
    fn first_bad_tag(&self, get: impl Fn(&str) -> Option<Vec<u8>>) -> Option<BadTag> {
        let documents: Vec<_> = self.tags.keys().map(|tag| get(tag)).collect();
        let is_published = documents.iter().any(Option::is_some);
        self.tags.iter().zip(documents).find_map(|((tag, wanted), document)| {
            let fault = match document {
                Some(document) => self.fault(wanted, &document)?,
                None if is_published => Fault::Wrong,
                None => Fault::Absent,
            };
            let platforms = wanted.keys().copied().collect();
            Some(BadTag { name: self.name.clone(), tag: tag.clone(), platforms, fault })
        })
    }

    fn fault(&self, wanted: &Images, document: &[u8]) -> Option<Fault> {
        if wanted.values().eq([&Digest::of(document)]) {
            return None;
        }
        let entries = Index::parse(document).unwrap_or_default().manifests;
        let is_wanted = |platform: Platform| wanted.contains_key(&platform);
        let Some(served) = index::read(document) else {
            let is_ours = entries.iter().all(|entry| entry.platform().is_some_and(is_wanted));
            return Some(if is_ours { Fault::Wrong } else { Fault::Foreign });
        };
        let was_released =
            |(platform, image)| self.releases.iter().any(|old| old.get(platform) == Some(image));
        if wanted.iter().any(|(platform, image)| served.get(platform) != Some(image)) {
            Some(Fault::Wrong)
        } else if served.iter().filter(|(platform, _)| !is_wanted(**platform)).all(was_released) {
            None
        } else {
            Some(Fault::Foreign)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Platform::{Amd64, Arm64};

    #[test]
    fn every_tag_that_users_cannot_trust_is_found() {
        let index =
            |arm64| String::from_utf8(index::of_manifests([(Amd64, "x86"), (Arm64, arm64)])).expect("JSON");
        let one = Images::from([(Amd64, Digest::of(b"x86"))]);
        let both = Images::from([(Amd64, Digest::of(b"x86")), (Arm64, Digest::of(b"arm"))]);
        for (wanted, served, fault) in [
            (&one, Some("x86".to_owned()), None),
            (&one, Some("other".to_owned()), Some(Fault::Wrong)),
            (&one, Some(index("arm")), None),
            (&one, Some(index("other")), Some(Fault::Foreign)),
            (&one, Some(index("arm").replace("arm64", "riscv64")), Some(Fault::Foreign)),
            (&both, Some(index("arm")), None),
            (&both, Some("x86".to_owned()), Some(Fault::Wrong)),
            (&both, Some(index("other")), Some(Fault::Wrong)),
            (&both, Some(index("arm").replace(r#""size""#, r#""Digest":"a","size""#)), Some(Fault::Wrong)),
            (&both, None, Some(Fault::Absent)),
        ] {
            let package = Expected {
                name: "core/a".parse().expect("a name"),
                tags: [("latest".to_owned(), wanted.clone())].into(),
                releases: [both.clone()].into(),
            };
            let found = package.first_bad_tag(|_| served.clone().map(String::into_bytes));
            assert_eq!(found.map(|tag| tag.fault), fault, "{served:?}");
        }
    }
}
