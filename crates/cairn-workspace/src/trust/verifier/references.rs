//! What a reference stands for: an image, an index of images, or whatever a tag serves.

use super::Verifier;
use cairn_client::indexes::{self, Documents};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::reference::Reference;
use cairn_core::text::{redact, visible_line};
use cairn_core::tree::Name;
use cairn_trust::index::{self, Images};
use cairn_trust::verdict::{Status, Verdict};
use std::rc::Rc;

/// The verdict on a reference.
pub struct Judged {
    pub name: Name,
    /// The digest that was asked about, or else that of the current image.
    pub digest: Option<Digest>,
    /// What is in it, if it is an index.
    pub images: Images,
    pub verdict: Rc<Verdict>,
}

impl Verifier<'_> {
    /// Judges the current image of a package.
    pub fn judge_current(&self, name: Name) -> Judged {
        let (digest, verdict) = (self.gate.recorded().get(&name).copied(), self.gate.verdict(&name));
        Judged { name, digest, images: Images::new(), verdict }
    }

    /// Judges what a container engine would get for `image`.
    pub fn judge(&self, image: &Reference) -> Result<Judged> {
        let name = self.name(image)?;
        let Some(digest) = image.digest else {
            return self.check_tag(image, self.judge_current(name));
        };
        let images = self.images_in(image, &name, digest);
        let verdict = match &images {
            Some(images) => self.gate.verdict_on_index(&name, images),
            None => self.gate.verdict_on(&name, digest),
        };
        Ok(Judged { name, digest: Some(digest), images: images.unwrap_or_default(), verdict })
    }

    /// The manifest of an image, from the store or the publisher.
    pub fn manifest(&self, name: &Name, image: Digest) -> Option<Vec<u8>> {
        self.documents(&Reference::parse(name.as_str()).ok()?, name)?.get(image)
    }

    /// The images in the index with this digest, if it is one.
    pub(super) fn images_in(&self, image: &Reference, name: &Name, digest: Digest) -> Option<Images> {
        if self.gate.verdict_on(name, digest).status() != Status::Refused {
            return None;
        }
        let documents = self.documents(image, name)?;
        documents.images_in(digest).or_else(|| {
            // A clone has no published index, but its store may have the images.
            let local = Documents { places: Vec::new(), ..documents };
            self.gate.releases(name).into_iter().find(|images| local.index_of(name, images) == Some(digest))
        })
    }

    fn documents(&self, image: &Reference, name: &Name) -> Option<Documents<'_>> {
        let places = if self.offline { Vec::new() } else { self.sources(image, name) };
        Some(Documents { store: self.workspace.store().ok()?, places })
    }

    fn check_tag(&self, image: &Reference, current: Judged) -> Result<Judged> {
        // `localhost` without a port is the name of images that are in no registry.
        if matches!(image.host(), None | Some("localhost")) || !current.verdict.is_trusted() {
            return Ok(current);
        }
        let tag = image.tag.as_deref().unwrap_or("latest");
        // Nobody signs a tag. Whoever controls the site can move it, and an engine would then run other bytes.
        let served = match self.offline {
            true => Err("--offline was given".to_owned()),
            false => indexes::served(self.workspace.store()?, image, tag),
        };
        let why = match served {
            Ok(document) => {
                self.warn_of_other_platform(&current.name, &document);
                return Ok(Judged { verdict: self.gate.verdict_on_tag(&current.name, &document), ..current });
            }
            Err(why) => visible_line(why),
        };
        let failure =
            Failure::failed(format!("cannot check what {}:{tag} serves", redact(&image.repository)))
                .cause(why);
        // Somebody who names a mirror may have no way to reach the image's own host.
        if image.tag.is_some() && !self.has_mirror && !self.offline {
            return Err(failure.hint("name the image by its digest"));
        }
        self.workspace.ui.warn(&format!("{}; pull by digest", failure.line()));
        Ok(current)
    }

    fn warn_of_other_platform(&self, name: &Name, document: &[u8]) {
        let other = self.gate.platform().other();
        let Some(image) = index::read(document).and_then(|mut images| images.remove(&other)) else { return };
        let status = self.gate.on(other).verdict_on(name, image).status();
        if status != Status::Trusted {
            self.workspace
                .ui
                .warn(&format!("for {other}, this tag serves an image that is {}", status.name()));
        }
    }
}
