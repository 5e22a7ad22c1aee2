//! The gate that `verify`, `pull` and `policy export` go by. [`authority::choose`] says whose it is.

mod references;

use super::SiteOptions;
use crate::{Workspace, names};
use cairn_client::publishers::{Download, Publishers};
use cairn_core::reference::url;
use cairn_core::{Failure, Kind, Name, Reference, Result, Tree};
use cairn_fetch::image::registry;
use cairn_trust::authority::{self, Authority, Purpose, Situation};
use cairn_trust::witness::Required;
use cairn_trust::{Accept, Evidence, Gate, Opened, Permit, Trust, answer};

/// A gate, and the places that have its images.
pub struct Verifier<'a> {
    pub gate: Gate,
    /// `None` if a publisher's signatures decide.
    pub tree: Option<&'a Tree>,
    pub(super) workspace: &'a Workspace,
    places: Vec<String>,
    offline: bool,
    /// `--from` was given.
    has_mirror: bool,
}

impl<'a> Verifier<'a> {
    /// The images that operands name, in runs that each have one publisher. Without operands there is one empty run.
    pub fn images_by_publisher(workspace: &Workspace, operands: &[String]) -> Result<Vec<Vec<Reference>>> {
        let images: Vec<_> =
            operands.iter().map(|text| Reference::parse(&workspace.resolve(text))).collect::<Result<_>>()?;
        if images.is_empty() {
            return Ok(vec![images]);
        }
        Ok(images.chunk_by(|a, b| a.addresses() == b.addresses()).map(<[_]>::to_vec).collect())
    }

    /// The verifier for one such run.
    pub fn open(
        workspace: &'a Workspace,
        site: &SiteOptions,
        images: &[Reference],
        purpose: Purpose,
        offline: bool,
    ) -> Result<Verifier<'a>> {
        let (fingerprint, download) = (site.fingerprint()?, Download::Required.unless(offline));
        let addresses = images.first().map(Reference::addresses).unwrap_or_default();
        let from = Publishers { mirrors: site.places(&addresses), ..workspace.publishers(download)? };
        let situation = Situation {
            purpose,
            chose_tree: workspace.is_chosen(),
            gave_fingerprint: fingerprint.is_some(),
            gave_site: !site.from.is_empty(),
            image_has_host: !addresses.is_empty(),
            has_site: !from.mirrors.is_empty(),
            knows_publisher: from.knows_a_mirror(),
        };
        let published = match authority::choose(situation) {
            Authority::Tree => workspace.require_root(site).map(|()| None)?,
            Authority::Publisher => Some(from.open_mirrors(fingerprint)?),
            Authority::PublisherUnderTreeRoot => under_own_root(workspace, &from, false)?,
            Authority::PublisherOrTree => under_own_root(workspace, &from, true)?,
        };
        let has_mirror = situation.gave_site;
        let (gate, tree, places) = match published {
            Some(opened) => {
                let gate =
                    opened.follow_pins(&workspace.publishers(download)?).into_platform(workspace.platform());
                (gate, None, if has_mirror { from.mirrors } else { from.known_first() })
            }
            None => (workspace.gate_with(download)?, Some(&**workspace.tree()?), from.mirrors),
        };
        Ok(Verifier { gate, tree, workspace, places, offline, has_mirror })
    }

    /// The package that a reference means.
    pub fn name(&self, image: &Reference) -> Result<Name> {
        let name = match (self.tree, image.host()) {
            (Some(_), None) => self.name_in_tree(image)?,
            _ => self.signed_name(image)?,
        };
        answer::check_version(&self.gate, &name, image).map(|()| name)
    }

    fn name_in_tree(&self, image: &Reference) -> Result<Name> {
        match self.workspace.lookup()?.find(&image.repository) {
            // A pinned image may be of a package that the tree no longer has.
            Err(unknown) if image.digest.is_some() => image.repository.parse().map_err(|_| unknown),
            found => found,
        }
    }

    fn signed_name(&self, image: &Reference) -> Result<Name> {
        let text = &image.repository;
        let known = answer::known_packages(&self.gate);
        let found = answer::after_host(image, &known)
            .or(names::among(known.iter(), text)?)
            .or_else(|| text.parse().ok());
        found.ok_or_else(|| {
            Failure::new(Kind::Untrusted, format!("the publisher has signed no package {text}"))
        })
    }

    /// Asks the gate for the current image of a package, and adds what to do about a refusal.
    pub fn permit(&self, image: &Reference, name: &Name, accept: Accept) -> Result<Permit<'_>> {
        let gate = &self.gate;
        let in_index = |digest| self.images_in(image, name, digest)?.remove(&gate.platform());
        let pinned = image.digest.map(|digest| in_index(digest).unwrap_or(digest));
        // The permit is for the current image, so somebody who asked for another digest must not be handed that one.
        if let Some(pinned) = pinned.filter(|pinned| gate.recorded().get(name) != Some(pinned)) {
            return Err(Failure::new(
                Kind::Untrusted,
                format!("{pinned} is not the current image of {name}"),
            )
            .cause(gate.verdict_on(name, pinned).summary()));
        }
        let is_recorded = gate.subject(name).is_some_and(|subject| subject.image.is_some());
        gate.permit(name, accept).map_err(|refusal| match self.tree {
            None => refusal,
            Some(_) if !is_recorded => Failure::failed(format!(
                "{name} cannot be pulled: digests/ does not say which image is right"
            ))
            .cause(gate.verdict(name).summary())
            .suggest(format!("build {name}")),
            Some(_) if gate.permit(name, Accept::Unvouched).is_ok() => {
                refusal.hint("--unvouched accepts the image in this tree's digests/ without signatures")
            }
            Some(_) => refusal.hint(format!("git pull && cairn verify {name}")),
        })
    }

    /// The people that `--require` names.
    pub fn required(&self, people: &[String]) -> Result<Vec<Required>> {
        people.iter().map(|who| Required::named(&self.gate, who)).collect()
    }

    /// Where to download an image from. Any address may also be a registry.
    pub fn sources(&self, image: &Reference, name: &Name) -> Vec<String> {
        let registries = match image.host() {
            Some(_) => vec![format!("{}{}", registry::PREFIX, url(&image.repository))],
            None => self.places.iter().flat_map(|place| registry::repositories(place, name)).collect(),
        };
        self.places.iter().cloned().chain(registries).collect()
    }

    /// Where the publisher was asked. A tree has no such places.
    pub fn publisher_places(&self) -> &[String] {
        if self.tree.is_some() { &[] } else { &self.places }
    }
}

/// The publisher's signatures, for which the tree supplies only the fingerprint. With `or_tree`, `None` if the
/// tree has no signers or the site has no signatures.
fn under_own_root(workspace: &Workspace, from: &Publishers<'_>, or_tree: bool) -> Result<Option<Opened>> {
    // The tree's root may have expired since it was installed; the publisher's newest must not have.
    let fingerprint = match workspace.root().map(|root| Trust::load(&Evidence::tree(root), None, 0)) {
        Ok(Ok(trust)) => trust.known.digest,
        Ok(Err(_)) if or_tree => return Ok(None),
        _ => return Err(from.at(&from.mirrors[0]).unknown()),
    };
    // A site whose signatures are refused is not absent: falling back to the tree would hide an attack, or bad
    // news.
    let is_absent = |failure: &Failure| failure.kind == Kind::Failed || from.download == Download::Never;
    match from.open_mirrors(Some(fingerprint)) {
        Err(failure) if or_tree && is_absent(&failure) => Ok(None),
        opened => opened.map(Some),
    }
}
