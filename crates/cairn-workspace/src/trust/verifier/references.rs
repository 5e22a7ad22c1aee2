//! What a reference stands for: an image, an index of images, or whatever a tag serves.

use super::Verifier;
use cairn_client::indexes::{self, Documents};
use cairn_core::{Digest, Name, Reference, Result};
use cairn_trust::Status;
use cairn_trust::answer::Answer;
use cairn_trust::index::Images;

impl Verifier<'_> {
    /// Judges what a container engine would get for `image`.
    pub fn judge(&self, image: &Reference) -> Result<Answer> {
        let (name, store) = (self.name(image)?, self.workspace.store()?);
        if let Some(digest) = image.digest {
            let images = self.images_in(image, &name, digest);
            return Ok(Answer::by_digest(&self.gate, name, digest, images));
        }
        let served = |tag: &str| {
            if self.offline {
                Err("--offline was given".to_owned())
            } else {
                indexes::served(store, image, tag)
            }
        };
        let mut answer = Answer::current(&self.gate, name);
        answer.check_tag(&self.gate, image, served, self.has_mirror || self.offline, &*self.workspace.ui)?;
        Ok(answer)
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
}
