//! Whose signatures `verify`, `pull` and `policy export` go by: those in a tree, or those at a publisher's address.

use super::{Context, now, state_file};
use crate::args::{Global, Site};
use crate::client::places;
use crate::error::{Failure, Kind, Result};
use crate::output::Output;
use crate::project::{self, Project};
use crate::{names, session};
use cairn_app::publishers::Download;
use cairn_core::digest::Digest;
use cairn_core::reference::{Reference, url};
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_core::{layout, text};
use cairn_fetch::image::{evidence, registry};
use cairn_trust::folder::{Evidence, Trust};
use cairn_trust::gate::Gate;
use cairn_trust::publisher::Publisher;
use std::path::Path;

pub struct Authority {
    pub gate: Gate,
    pub store: Store,
    /// `None` if a publisher's evidence decides.
    pub tree: Option<Tree>,
    /// Directories and URLs that may have the images.
    places: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// `--from` may name a mere mirror of the tree's images.
    Pull,
    Check,
    CheckOffline,
}

/// One look for a publisher's evidence.
struct Search<'a> {
    store: &'a Store,
    state: &'a Path,
    places: &'a [String],
    offline: bool,
    output: Output,
}

impl Authority {
    /// Calls `each` once for every publisher that `images` name.
    pub fn for_each(
        global: &Global,
        site: &Site,
        images: &[String],
        purpose: Purpose,
        output: Output,
        mut each: impl FnMut(&Authority, &[Reference]) -> Result<()>,
    ) -> Result<()> {
        let images: Vec<Reference> =
            images.iter().map(|text| Reference::parse(text)).collect::<Result<_>>()?;
        let groups = images
            .chunk_by(|a, b| a.addresses() == b.addresses())
            .chain(images.is_empty().then_some(&images[..]));
        groups.into_iter().try_for_each(|group| {
            each(&Authority::open(global, site, group.first(), purpose, output)?, group)
        })
    }

    /// A tree that the user is in decides, unless they give a fingerprint or name an image of a known publisher.
    pub fn open(
        global: &Global,
        site: &Site,
        image: Option<&Reference>,
        purpose: Purpose,
        output: Output,
    ) -> Result<Authority> {
        let fingerprint = crate::client::fingerprint(site)?;
        let addresses = image.map(Reference::addresses).unwrap_or_default();
        let places = places(site, &addresses);
        let (is_in_tree, offline) = (Project::is_chosen(global), purpose == Purpose::CheckOffline);
        let is_asked_for = fingerprint.is_some() || purpose != Purpose::Pull && !site.from.is_empty();
        if is_asked_for || !addresses.is_empty() || !is_in_tree {
            let store = project::store(global)?;
            let state = state_file(global, &store).file.with_file_name("");
            let search = Search { store: &store, state: &state, places: &places, offline, output };
            let gate = if fingerprint.is_some() || search.known().is_some() {
                Some(search.gate(fingerprint)?)
            } else if is_in_tree && !is_asked_for || places.is_empty() {
                None
            } else {
                search.by_root_of_tree(global, addresses.is_empty() && !is_asked_for)?
            };
            if let Some(gate) = gate {
                let places = if site.from.is_empty() { search.known_first() } else { places };
                return Ok(Authority {
                    gate: gate.into_platform(global.platform),
                    store,
                    tree: None,
                    places,
                });
            }
        }
        let context = Context::open(global)?;
        Ok(Authority {
            gate: context.gate_with(if offline { Download::Never } else { Download::Required })?,
            store: context.store,
            tree: Some(context.tree),
            places,
        })
    }

    /// The package that a reference means.
    pub fn name(&self, image: &Reference) -> Result<Name> {
        let text = &image.repository;
        let name = match self.tree.as_ref().filter(|_| image.host().is_none()) {
            // A pinned image may be of a package that the tree no longer has.
            Some(tree) => session::find(tree, text)
                .or_else(|unknown| text.parse().ok().filter(|_| image.digest.is_some()).ok_or(unknown))?,
            None => {
                let mut known = self
                    .gate
                    .judge()
                    .ok()
                    .and_then(|judge| judge.trust.signed_packages().ok())
                    .unwrap_or_default();
                known.extend(self.gate.recorded().keys().cloned());
                let read = image
                    .readings()
                    .into_iter()
                    .map(|(_, name)| name)
                    .min_by_key(|name| !known.contains(name));
                let found = read.or(names::among(known.iter(), text)?).or_else(|| text.parse().ok());
                found.ok_or_else(|| {
                    Failure::new(Kind::Untrusted, format!("the publisher has signed no package {text}"))
                })?
            }
        };
        let current = self.gate.subject(&name).map(|subject| layout::tag(&subject.version));
        match &image.tag {
            Some(tag)
                if image.digest.is_none()
                    && tag != "latest"
                    && current.is_some_and(|current| current != *tag) =>
            {
                Err(Failure::new(Kind::Untrusted, format!("{tag} is not the current version of {name}"))
                    .hint("name an older image by its digest"))
            }
            _ => Ok(name),
        }
    }

    /// Where to download an image from. Without a tree, an address may also be a registry.
    pub fn sources(&self, image: &Reference, name: &Name) -> Vec<String> {
        let urls = self
            .places
            .iter()
            .filter(|place| self.tree.is_none() && place.contains("://") && !place.contains('@'));
        let repositories = match image.host() {
            Some(_) => vec![url(&image.repository)],
            None => urls
                .flat_map(|place| [format!("{place}/{name}"), format!("{place}/{}", name.flat())])
                .collect(),
        };
        self.places
            .iter()
            .cloned()
            .chain(repositories.iter().map(|url| format!("{}{url}", registry::PREFIX)))
            .collect()
    }

    /// A publisher's addresses, where they are not the beginning of the name that it signs.
    pub fn mirrors(&self) -> Vec<String> {
        let signed =
            self.gate.judge().map(|judge| format!("{}/", judge.trust.policy.repository)).unwrap_or_default();
        let places = self.places.iter().filter(|_| self.tree.is_none()).map(|place| text::redact(place));
        let hosts =
            places.filter_map(|place| Some(cairn_publish::repository::Repository::parse(&place).ok()?.place));
        hosts.filter(|place| !signed.starts_with(&format!("{place}/"))).collect()
    }
}

impl Search<'_> {
    fn publisher(&self, place: &str) -> Publisher {
        let directory = Path::new(place).canonicalize().map(|path| path.display().to_string());
        Publisher::new(self.state, directory.as_deref().unwrap_or(place))
    }

    fn known(&self) -> Option<Publisher> {
        self.places.iter().map(|place| self.publisher(place)).find(Publisher::is_known)
    }

    fn known_first(&self) -> Vec<String> {
        let mut places = self.places.to_vec();
        places.sort_by_key(|place| !self.publisher(place).is_known());
        places
    }

    /// All places are held to the memory of the first known one, so that a mirror cannot roll back.
    fn gate(&self, fingerprint: Option<Digest>) -> Result<Gate> {
        let first = self
            .places
            .first()
            .ok_or_else(|| Failure::usage("--root needs an address").hint("add --from URL"))?;
        let publisher = |place: &str| self.known().unwrap_or_else(|| self.publisher(place));
        if self.offline {
            return publisher(first).offline(fingerprint, now()?);
        }
        let mut failure = Failure::failed("the publisher's signatures cannot be downloaded");
        for place in &self.known_first() {
            let publisher = publisher(place);
            match evidence::download(self.store, place, publisher.cached(), &self.output) {
                Ok(bundle) => return publisher.update(&bundle, fingerprint, now()?),
                Err(why) => failure = failure.cause(format!("{place}: {why}")),
            }
        }
        Err(failure.hint("check the address; cairn verify --offline uses the last download"))
    }

    /// The tree supplies only the fingerprint: an installed one never changes. `None`: the tree itself decides,
    /// because the site has no evidence.
    fn by_root_of_tree(&self, global: &Global, may_fall_back: bool) -> Result<Option<Gate>> {
        let installed = Project::find(global).ok().map(|project| Evidence::tree(&project.root));
        // Its root may have expired since; the publisher's newest must not have.
        let Some(trust) = installed.as_ref().and_then(|evidence| Trust::load(evidence, None, 0).ok()) else {
            return if installed.is_some() && may_fall_back {
                Ok(None)
            } else {
                Err(self.publisher(&self.places[0]).unknown())
            };
        };
        match self.gate(Some(trust.known.digest)) {
            Err(failure) if may_fall_back && (failure.kind == Kind::Failed || self.offline) => Ok(None),
            gate => gate.map(Some),
        }
    }
}
