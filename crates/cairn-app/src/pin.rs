//! `cairn pin`: the edits that bring the images in a Dockerfile up to date. No other byte changes.

mod document;
mod names;
mod paths;

use std::collections::BTreeMap;

use cairn_core::containerfile::Span;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::reference::split_tag;
use cairn_core::tree::Name;
use cairn_trust::pins;

use crate::catalogue::Catalogue;
use crate::publishers::Publishers;
use crate::settings::Settings;
use crate::{images, locks};
pub use document::Document;
use document::Use;

pub struct Pinner<'a> {
    pub from: &'a Publishers<'a>,
    /// The publishers that the file names. Images from stagex and Docker's official ones move to the first.
    pub catalogues: &'a [Catalogue],

    pub unvouched: bool,
    /// Only look: images from elsewhere that have a digest are left as they are.
    pub check: bool,
}

#[derive(Default)]
pub struct Outcome<'a> {
    /// The new text for each range of bytes.
    edits: BTreeMap<(u32, u32), String>,
    /// Each of these is `FILE:LINE: TEXT`.
    pub changes: Vec<String>,
    pub warnings: Vec<String>,
    /// One for each image that is left without an acceptable pin.
    pub problems: Vec<Failure>,
    used: Vec<(&'a Catalogue, Name)>,
}

/// An image that replaces one from elsewhere.
struct Moved {
    name: String,
    digest: Digest,
    version: String,
}

impl<'a> Pinner<'a> {
    pub fn plan(&self, document: &Document, settings: &Settings) -> Outcome<'a> {
        let mut outcome = Outcome { warnings: document.skipped.clone(), ..Outcome::default() };
        // By where the old name stands.
        let mut moved = BTreeMap::new();
        for image in document.uses().iter().filter(|image| !locks::is_lock(settings, &image.name)) {
            let span = image.word.span();
            match self.one(document, image, &mut outcome) {
                Ok(new) => moved.extend(new.map(|new| (span.start, new))),
                Err(why) => outcome.problems.push(Failure { what: document.at(span, &why.what), ..why }),
            }
        }
        if !self.check {
            paths::translate(self.from, document, &moved, &mut outcome);
        }
        outcome
    }

    fn one(&self, document: &Document, image: &Use<'_>, outcome: &mut Outcome<'a>) -> Result<Option<Moved>> {
        let under =
            |catalogue: &'a Catalogue| Some((catalogue, pins::below(&catalogue.address, &image.name)?));
        // The publisher with the longest address has the shortest rest.
        match self.catalogues.iter().filter_map(under).min_by_key(|(_, path)| path.len()) {
            Some((catalogue, path)) => {
                self.refresh(document, image, catalogue, &path, outcome).map(|()| None)
            }
            None if !self.check => self.translate(document, image, outcome),
            None if image.digest.is_some() => Ok(None),
            None => Err(Failure::failed(format!("{} is not pinned", image.name)).suggest("pin")),
        }
    }

    /// Moves one of a publisher's own images to its current digest.
    fn refresh(
        &self,
        document: &Document,
        image: &Use<'_>,
        catalogue: &'a Catalogue,
        path: &str,
        outcome: &mut Outcome<'a>,
    ) -> Result<()> {
        let package =
            pins::package(path).ok_or_else(|| Failure::failed(format!("{path} is not a package name")))?;
        if self.check
            && let Some(old) = image.digest
            && let Some(why) = catalogue.rejection(self.from, &package, old)
        {
            return Err(Failure::new(Kind::Untrusted, why).suggest("pin"));
        }
        // Settings that record a publisher without signers have accepted that already.
        let is_known_unsigned = self.check && catalogue.root.is_none();
        let (digest, version) = catalogue.current(&package, self.unvouched || is_known_unsigned)?;
        if image.digest != Some(*digest) {
            outcome.set(document, image, &retagged(&image.name, version), *digest);
        }
        outcome.used.push((catalogue, package));
        Ok(())
    }

    /// Replaces an image from elsewhere with the first publisher's equivalent, if it has one.
    fn translate(
        &self,
        document: &Document,
        image: &Use<'_>,
        outcome: &mut Outcome<'a>,
    ) -> Result<Option<Moved>> {
        let mut candidates = names::candidates(&image.name, image.is_built_in).into_iter();
        let equivalent =
            |catalogue: &'a Catalogue| Some((catalogue, candidates.find(|name| catalogue.has(name))?));
        let Some((catalogue, package)) = self.catalogues.first().and_then(equivalent) else {
            return self.foreign(document, image, outcome).map(|()| None);
        };
        let (digest, version) = catalogue.current(&package, self.unvouched)?.clone();
        let name = catalogue.image_name(&package);
        let written = if image.tag().is_some() { format!("{name}:{version}") } else { name.clone() };
        outcome.set(document, image, &written, digest);
        for remark in names::remarks(image, &package, &version) {
            outcome.warnings.push(document.at(image.word.span(), &remark));
        }
        outcome.used.push((catalogue, package));
        Ok(Some(Moved { name, digest, version }))
    }

    fn foreign(&self, document: &Document, image: &Use<'_>, outcome: &mut Outcome<'_>) -> Result<()> {
        let what = format!("cannot translate {}: the publisher has no such image", image.name);
        if image.digest.is_none() {
            let failure = Failure::failed(&what);
            if !self.unvouched {
                return Err(failure
                    .hint("choose another image, or add --unvouched to pin it as its registry has it now"));
            }
            outcome.set(
                document,
                image,
                &image.name,
                images::resolve_tag(&image.name).map_err(|why| failure.cause(why))?,
            );
        }
        outcome
            .warnings
            .push(document.at(image.word.span(), &format!("{what}; it stays, and nobody vouches for it")));
        Ok(())
    }
}

impl Outcome<'_> {
    fn set(&mut self, document: &Document, image: &Use<'_>, name: &str, digest: Digest) {
        if image.name != name || image.digest != Some(digest) {
            let (span, text) = document.replacement(image, name, digest);
            // Two lines can share an argument and need different images.
            let is_taken = self.edits.get(&(span.start, span.end)).is_some_and(|other| *other != text);
            if is_taken {
                self.edit(document, image.word.span(), format!("{name}@{digest}"))
            } else {
                self.edit(document, span, text)
            }
        }
    }

    fn edit(&mut self, document: &Document, span: Span, text: String) {
        let change = document
            .at(span, &format!("{} -> {text}", &document.text[span.start as usize..span.end as usize]));
        if self.edits.insert((span.start, span.end), text).is_none() {
            self.changes.push(change);
        }
    }

    /// Records the publishers, and then edits the file, so that no new pin is ever left unjudged.
    pub fn apply(&self, document: &Document, settings: &mut Settings) -> Result<()> {
        self.used.iter().try_for_each(|(catalogue, package)| catalogue.record(settings, package))?;
        let mut text = document.text.clone();
        for ((start, end), new) in self.edits.iter().rev() {
            text.replace_range(*start as usize..*end as usize, new);
        }
        if self.edits.is_empty() { Ok(()) } else { document.write(&text) }
    }
}

/// The name for a newer image. Only a tag that states a version follows it.
fn retagged(name: &str, version: &str) -> String {
    match split_tag(name) {
        (_, None | Some("latest")) => name.to_owned(),
        (repository, Some(_)) => format!("{repository}:{version}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_in_a_tag_follows_the_new_digest() {
        for (old, new) in [("h:80/a", "h:80/a"), ("h/a:latest", "h/a:latest"), ("h:80/a:1", "h:80/a:2")] {
            assert_eq!(retagged(old, "2"), new);
        }
    }
}
