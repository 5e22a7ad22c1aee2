//! `cairn pin`: the edits that move a Dockerfile to a publisher's current images and keep its meaning.
//!
//! First each image gets its pin; `original` chooses the replacement for one from elsewhere. Then `stage` translates
//! the lines that depend on those images, and names the ones that it cannot. No other byte changes.
//! `cases/` has an example of each rule.

#![forbid(unsafe_code)]

mod account_command;
pub mod catalogue;
mod compilers;
pub mod compose;
mod conflicts;
mod document;
mod edits;
mod line;
mod original;
mod outcome;
mod package_manager;
mod package_names;
mod pallets;
mod pinned;
mod project;
mod stage;
#[cfg(test)]
pub(crate) mod tests;
mod versions;

use std::collections::BTreeMap;

use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::reference::split_tag;
use cairn_core::tree::Name;
use cairn_packaging::shell::is_in;
use cairn_trust::pins;

use crate::catalogue::Catalogue;
use cairn_app::images;
use cairn_client::indexes::Documents;
use cairn_client::publishers::Publishers;
use cairn_client::settings::Settings;
use compilers::{needs_cross_gcc, needs_dev_pallet};
pub use document::Document;
use document::Use;
use original::Original;
use outcome::Remark;
pub use outcome::{Outcome, Remarks};
use package_names::{Match, Replacement};
use pinned::Pinned;
use project::Project;

pub struct Pinner<'a> {
    pub from: &'a Publishers<'a>,
    /// The publishers that the file names. Images from stagex and Docker's official ones move to the first.
    pub catalogues: &'a [Catalogue],
    /// The names that `--build-context` will give a meaning.
    pub contexts: &'a [&'a str],
    pub unvouched: bool,
    /// Only look: images from elsewhere that have a digest are left as they are.
    pub check: bool,
}

impl<'a> Pinner<'a> {
    pub fn plan(&self, document: &'a Document, settings: &Settings) -> Outcome<'a> {
        let (mut outcome, project) = (Outcome::new(document), Project::of(document));
        let (mut pinned, mut foreign) = (BTreeMap::new(), Vec::new());
        let is_image = |image: &Use<'_>| {
            !cairn_locks::is_lock(&settings.locks, &image.name)
                && !self.contexts.contains(&image.name.as_str())
        };
        for image in document.uses().into_iter().filter(is_image) {
            let start = image.range().start;
            let base = document.cross_base(start).filter(|_| image.is_added).and_then(|at| pinned.get(&at));
            let result = match self.publisher_of(&image) {
                Some((source, path)) => self.refresh(&image, base, source, &path, &mut outcome).map(Some),
                None if !self.check => self.translate(document, &project, &image, base, &mut outcome),
                None if image.digest.is_some() => continue,
                None => Err(Failure::failed(format!("{} is not pinned", image.name)).suggest("pin")),
            };
            match result {
                Ok(Some(new)) => {
                    for remark in new.remarks(self.from, document, &project, &image) {
                        outcome.remark(start, remark);
                    }
                    pinned.insert(start, new);
                }
                Ok(None) => foreign.push(image),
                Err(why) => outcome.problems.push((start, why)),
            }
        }
        let pins = outcome.edits.iter().count();
        stage::translate_all(self, document, &project, &pinned, &mut outcome);
        outcome.is_translation =
            outcome.edits.iter().count() != pins || pinned.values().any(|image| image.original.is_some());
        for image in foreign {
            if !outcome.edits.covers(&image.range())
                && let Err(why) = self.keep_foreign(document, &image, &mut outcome)
            {
                outcome.problems.push((image.range().start, why));
            }
        }
        outcome
    }

    /// The publisher whose address an image's name begins with, and the rest of the name.
    fn publisher_of(&self, image: &Use<'_>) -> Option<(&'a Catalogue, String)> {
        let under =
            |catalogue: &'a Catalogue| Some((catalogue, pins::below(&catalogue.address, &image.name)?));
        // The publisher with the longest address has the shortest rest.
        self.catalogues.iter().filter_map(under).min_by_key(|(_, path)| path.len())
    }

    /// Moves one of a publisher's own images to its current digest.
    fn refresh(
        &self,
        image: &Use<'_>,
        cross_base: Option<&Pinned>,
        catalogue: &'a Catalogue,
        path: &str,
        outcome: &mut Outcome<'a>,
    ) -> Result<Pinned> {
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
        let new = self.current(catalogue, package, cross_base, self.unvouched || is_known_unsigned)?;
        // A pin that only lacks its tag is not stale.
        if !self.check || image.digest != Some(new.digest) {
            outcome.set(image, &format!("{}:{}", split_tag(&image.name).0, new.version), new.digest);
        }
        outcome.used.push((catalogue, new.package.clone()));
        Ok(new)
    }

    /// Replaces an image from elsewhere with the first publisher's equivalent, if it has one.
    fn translate(
        &self,
        document: &Document,
        project: &Project,
        image: &Use<'_>,
        cross_base: Option<&Pinned>,
        outcome: &mut Outcome<'a>,
    ) -> Result<Option<Pinned>> {
        let Some(catalogue) = self.catalogues.first() else { return Ok(None) };
        let original = Original::of(&image.name);
        let cross = original.as_ref().filter(|old| needs_cross_gcc(document, image, old)).and_then(|old| {
            let pallet = pallets::CROSS.parse().ok().filter(|pallet| catalogue.has(pallet))?;
            let table = catalogue.package_names(self.from);
            package_names::contains(table, &pallet, old.versioned(&pallet).as_str()).then_some(pallet)
        });
        let package = match &original {
            Some(_) if self.reason_to_stay(document, image).is_some() => None,
            Some(_) if cross.is_some() => cross,
            Some(old) => old.replacement(catalogue, needs_dev_pallet(document, project, image, old)),
            None => original::own_name(&image.name).filter(|name| catalogue.has(name)),
        };
        let Some(package) = package else { return Ok(None) };
        let new = self.current(catalogue, package, cross_base, self.unvouched)?;
        outcome.set(image, &format!("{}:{}", new.name, new.version), new.digest);
        outcome.used.push((catalogue, new.package.clone()));
        let versioned = original.as_ref().and_then(|old| catalogue.images.get(&old.versioned(&new.package)));
        let version = versioned.map_or(new.version, |(_, version)| version.clone());
        Ok(Some(Pinned { version, original, ..new }))
    }

    /// A package's current image, for a stage that may cross-compile on `cross_base`.
    fn current(
        &self,
        catalogue: &Catalogue,
        package: Name,
        cross_base: Option<&Pinned>,
        unvouched: bool,
    ) -> Result<Pinned> {
        let ((digest, version), name) =
            (catalogue.current(&package, unvouched)?.clone(), catalogue.image_name(&package));
        // From an index, Docker would copy the target's programs into such a stage.
        let images = |name: &str, digest| Documents::of(self.from, name).images_in(digest);
        let single = cross_base.filter(|base| images(&base.name, base.digest).is_none());
        let digest =
            single.and_then(|_| images(&name, digest)?.remove(&self.from.platform)).unwrap_or(digest);
        Ok(Pinned { package, name, digest, version, original: None, contained: Default::default() })
    }

    /// Why a plain base image with glibc must stay, although it has a replacement.
    fn reason_to_stay(&self, document: &Document, image: &Use<'_>) -> Option<String> {
        let original = Original::of(&image.name)?;
        if !is_in("base cc debian ubuntu", &original.name) {
            return None;
        }
        let stage = image.base_of?;
        let is_foreign = |other: &Use<'_>| {
            let name = &other.name;
            let is_ours = self.publisher_of(other).is_some() || name.starts_with("pallet/");
            let is_replaced = |old: Original| {
                self.catalogues.first().and_then(|first| old.replacement(first, true)).is_some()
            };
            !is_ours
                && !name.contains("alpine")
                && !name.contains("musl")
                && !Original::of(name).is_some_and(is_replaced)
        };
        if let Some(builder) = document.builders_for(stage).find(is_foreign) {
            return Some(format!("what is built on {} may need its glibc", builder.name));
        }
        let commands = document.lines_from(stage).flat_map(|line| &line.commands);
        let missing: Vec<_> = commands
            .flat_map(package_manager::installed)
            .filter(|name| self.replacement(name).is_none())
            .collect();
        // With a digest it builds as it is, so it only moves if all its packages can.
        let stays = image.digest.is_some() && !missing.is_empty();
        stays.then(|| format!("the publisher has no {}", missing.join(", ")))
    }

    /// The table of the publisher that an image comes from.
    fn table_of(&self, image: &Pinned) -> &'a str {
        let is_own = |catalogue: &&Catalogue| catalogue.image_name(&image.package) == image.name;
        self.catalogues.iter().find(is_own).map_or("", |catalogue| catalogue.package_names(self.from))
    }

    /// What replaces a package of Alpine or Debian. The last resort is the publisher's package of the same name.
    fn replacement(&self, name: &str) -> Option<Replacement> {
        let catalogue = self.catalogues.first()?;
        package_names::find(name, || catalogue.package_names(self.from)).or_else(|| {
            let mut names =
                ["core", "user"].into_iter().filter_map(|group| format!("{group}/{name}").parse().ok());
            Some(Replacement {
                packages: vec![names.find(|name| catalogue.has(name))?],
                quality: Match::Similar,
            })
        })
    }

    fn keep_foreign(&self, document: &Document, image: &Use<'_>, outcome: &mut Outcome<'_>) -> Result<()> {
        let reason =
            self.reason_to_stay(document, image).unwrap_or("the publisher has no such image".to_owned());
        let what = format!("cannot translate {}: {reason}", image.name);
        if image.digest.is_none() {
            let failure = Failure::failed(&what);
            // Anybody may register these names at Docker Hub.
            if original::is_in_own_group(&image.name) {
                return Err(failure.hint("check the name against the publisher's catalogue, or cairn list"));
            }
            if !self.unvouched {
                return Err(failure
                    .hint("choose another image, or add --unvouched to pin it as its registry has it now"));
            }
            let hint =
                "check the name; if it stands for a local image, give --build-context to pin and to build";
            let digest = images::resolve_tag(&image.name).map_err(|why| failure.cause(why).hint(hint))?;
            outcome.set(image, &image.name, digest);
        }
        let warning = format!("{what}; it is kept, and its signatures are not checked");
        outcome.remark(image.range().start, Remark::Warning(warning));
        Ok(())
    }
}
