//! Publishing adds and repairs. Every image in the directory is judged again, whoever put it there.

mod site;
pub(crate) mod state;

pub use site::team;

use crate::blobs::{self, Blobs, Stored};
use crate::catalogue::{self, Site};
use crate::directory::{Directory, Error, blob_path};
use crate::inventory::{self, Holdings, Inventory};
use crate::metadata::{self, METADATA, Metadata, Published, RECIPE, SBOM};
use crate::outgoing::Outgoing;
use crate::release::{self, Target};
use crate::repository::Repository;
use crate::sbom::Sbom;
use crate::{advisories, contents, evidence, receipt, referrer, registry};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, doing};
use cairn_core::image::MAX_DOCUMENT;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::text::redact;
use cairn_core::tree::{Name, Tree};
use cairn_trust::destination;
use cairn_trust::gate::Gate;
use cairn_trust::verdict::Status;
use state::State;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// What to publish, and from where.
#[derive(Clone)]
pub struct Publication<'a> {
    /// The directory with `packages/`.
    pub root: &'a Path,
    pub tree: &'a Tree,
    pub store: &'a Store,
    pub gate: &'a Gate,
    pub outgoing: &'a [Outgoing<'a>],
    /// The archives that those images are compiled from.
    pub sources: Vec<Digest>,
    /// False for a catalogue of images that a registry serves.
    pub has_layers: bool,
    /// By package: the unreadable bytes that it rests on.
    pub opaque: BTreeMap<Name, Vec<String>>,
    /// `None`: as the last time.
    pub repository: Option<Repository>,
    /// Hashes the layers of all published packages, not only those of the outgoing ones.
    pub check_all: bool,
    pub report: &'a dyn Report,
}

/// What the directory holds afterwards.
#[derive(Default)]
pub struct Summary {
    /// The name that images are pulled under; empty if nobody has said it.
    pub repository: String,
    /// Whether it has the trusted image of every package that has one.
    pub is_complete: bool,
    pub images: usize,
    /// Their compressed bytes.
    pub packed: u64,
    /// Sources that neither the directory nor the store has.
    pub absent_sources: usize,
    /// Images that could not be repaired, each with the reason.
    pub damaged: Vec<String>,
}

/// Publishes into `dir`.
pub fn run(dir: &Path, request: &Publication<'_>) -> Result<Summary, Failure> {
    let failed = || doing::<Error>(format!("publish to {}", dir.display()));
    let directory = Directory::open(dir).map_err(failed())?;
    // Another run may have written to it before this one got the lock.
    let published = evidence::published(dir);
    destination::check_unchanged(&published, request.gate)?;
    let mut state = State::read(&directory);
    let signed = || Repository::signed(&request.gate.judge().ok()?.trust.policy);
    state.repository = request.repository.clone().or(state.repository).or_else(signed);
    let files = directory.sweep().map_err(failed())?;
    let mut inventory = inventory::read(&directory, &files, &state.prefix());
    for one in request.outgoing {
        inventory.entry(one.record.name.clone()).or_default().images.insert(one.permit.image());
    }
    let has = |name: &Name, image| inventory.get(name).is_some_and(|held| held.images.contains(&image));
    let mut lacking = release::replacements(&published, request.gate);
    lacking.retain(|(new, old)| request.has_layers && has(&new.name, *old) && !has(&new.name, new.image));
    let lacking = Vec::from_iter(lacking.into_iter().map(|(new, _)| new));
    let held = release::hold(&published, request.gate, &lacking, request.report);
    let gate = request.gate;
    let is_complete = receipt::trusted(gate).into_iter().all(|(name, image)| has(name, *image));
    let mut targets = Vec::new();
    if held.is_none() {
        targets.extend(release::targets(gate).into_iter().filter(|one| has(&one.name, one.image)));
        targets.extend(request.outgoing.iter().map(Outgoing::target));
    }
    let request = &Publication { gate: held.as_ref().unwrap_or(gate), ..request.clone() };
    state.advance(request.gate)?;
    let judge = request.gate.judge().ok();
    let manifests = |_: &Name, image: Digest| {
        let stored = request.store.read_blob_small(&image, MAX_DOCUMENT as u64).ok();
        stored.or_else(|| std::fs::read(directory.path(&blob_path(&image))).ok())
    };
    let prepare =
        |_| evidence::Update::prepare(&directory, request.gate, &state.place(), &manifests, request.report);
    let evidence = judge.map(prepare).transpose()?;
    let mut site = site::describe(request, state.repository.as_ref())?;
    // Only a directory serves the votes that podman counts.
    site.has_podman_policy =
        request.has_layers && evidence.as_ref().is_some_and(|evidence| evidence.podman_policy.is_some());
    let blobs = Blobs {
        directory: &directory,
        store: request.store,
        report: request.report,
        has_layers: request.has_layers,
        checked: BTreeSet::new(),
    };
    let summary = Summary { repository: state.place(), is_complete, ..Summary::default() };
    let run = Run {
        request,
        directory: &directory,
        site,
        moved: move_tags(&mut inventory, targets),
        blobs,
        summary,
    };
    run.all(inventory, &files, &state, evidence).map_err(failed())
}

/// Returns the images that have gained a tag.
fn move_tags(inventory: &mut Inventory, targets: Vec<Target>) -> BTreeSet<Digest> {
    let mut moved = BTreeSet::new();
    for Target { name, platform, image, tags } in targets {
        let holdings = inventory.entry(name).or_default();
        for tag in tags {
            if holdings.tags.entry(tag).or_default().insert(platform, image) != Some(image) {
                moved.insert(image);
            }
        }
    }
    moved
}

/// One run, and what it collects for the files that list everything.
struct Run<'a> {
    request: &'a Publication<'a>,
    directory: &'a Directory,
    site: Site,
    /// The images that gain a tag in this run.
    moved: BTreeSet<Digest>,
    blobs: Blobs<'a>,
    summary: Summary,
}

impl Run<'_> {
    fn all(
        mut self,
        mut inventory: Inventory,
        files: &BTreeSet<String>,
        state: &State,
        evidence: Option<evidence::Update>,
    ) -> Result<Summary, Error> {
        let (directory, request, prefix) = (self.directory, self.request, state.prefix());
        state.write(directory)?;
        // Votes are taken back first, so that no later failure leaves them in place.
        for (name, holdings) in &inventory {
            holdings.images.iter().try_for_each(|image| self.votes(name, holdings, image))?;
        }
        for hash in &request.sources {
            self.summary.absent_sources += usize::from(!self.blobs.source(hash)?);
        }
        let layers =
            request.outgoing.iter().flat_map(|one| one.record.layers.clone()).filter(|_| request.has_layers);
        request.report.note("Checking and compressing layers");
        // A failure comes up again below, where it is known which image it harms.
        let _ = self.blobs.provide(layers.chain(blobs::listed(files).filter(|_| request.check_all)));
        let outgoing: BTreeMap<&Name, &Outgoing<'_>> =
            request.outgoing.iter().map(|one| (&one.record.name, one)).collect();
        let total = inventory.len();
        for (done, (name, holdings)) in inventory.iter_mut().enumerate() {
            let new = outgoing.get(name).copied();
            if new.is_some() || request.check_all {
                request.report.note(&format!("[{}/{total}] {name}", done + 1));
            }
            if new.is_some() || holdings.paths.is_empty() {
                holdings.paths.insert(format!("{prefix}{name}"));
            }
            let images = self.package(name, holdings, new)?;
            self.site.images.insert(name.clone(), images);
        }
        directory.sync()?;
        // The evidence names images, so it follows them. It vouches for the new tags, so they follow it.
        evidence.iter().try_for_each(|evidence| evidence.write(directory))?;
        directory.sync()?;
        let mut index = Vec::new();
        for (name, holdings) in &inventory {
            for (tag, images) in &holdings.tags {
                let whole = |image| {
                    self.site.images[name].iter().find(|one| one.digest() == image).map(|one| &one.stored)
                };
                // A tag with a damaged image stays as it is.
                if let Some(images) = images.values().map(whole).collect::<Option<Vec<_>>>() {
                    index.extend(registry::tag(directory, name, &holdings.paths, tag, &images)?);
                }
            }
            for path in &holdings.paths {
                registry::tag_list(directory, path, holdings.tags.keys().collect())?;
            }
        }
        let day = site::commit_time(request.root);
        advisories::write(directory, &self.site.repository, &day, self.site.images.values().flatten())?;
        catalogue::write(directory, &self.site)?;
        registry::top(directory, index)?;
        directory.sync()?;
        Ok(self.summary)
    }

    fn votes(&self, name: &Name, holdings: &Holdings, image: &Digest) -> Result<(), Error> {
        let gate = self.request.gate;
        let verdict = gate.verdict_anywhere(name, *image);
        let lacks_snapshot = gate.judge().is_ok_and(|judge| judge.snapshot().is_err());
        let Some(keeps) = keeps_votes(verdict.status(), lacks_snapshot) else { return Ok(()) };
        let votes: &[Vec<u8>] = if keeps { &verdict.votes } else { &[] };
        for path in &holdings.paths {
            if registry::votes(self.directory, path, image, votes)? && !keeps && self.site.root.is_some() {
                self.request.report.note(&format!("{path}@{image} loses its votes: {}", verdict.summary()));
            }
        }
        Ok(())
    }

    /// Writes a package's images, and returns those that are whole.
    fn package(
        &mut self,
        name: &Name,
        holdings: &Holdings,
        new: Option<&Outgoing<'_>>,
    ) -> Result<Vec<Published>, Error> {
        let thorough = self.request.check_all || new.is_some();
        let mut whole = Vec::new();
        for image in &holdings.images {
            let new = new.filter(|new| new.permit.image() == *image);
            match self.blobs.image(image, thorough) {
                Err(error @ (Error::Lost(_) | Error::Image(_))) if new.is_none() => {
                    // No store can repair an image that somebody made up, so it must not fail every release.
                    if self.site.root.is_some() && self.released(name, *image).is_none() {
                        self.request
                            .report
                            .warn(&format!("{name}@{image} was never released, and is incomplete: {error}"));
                    } else {
                        self.summary.damaged.push(format!("{name}@{image}: {error}"));
                    }
                }
                stored => whole.push(self.image(name, holdings, stored?, new)?),
            }
        }
        Ok(whole)
    }

    /// Writes all that names an image, each kind after what it names is on the disk.
    fn image(
        &mut self,
        name: &Name,
        holdings: &Holdings,
        stored: Stored,
        new: Option<&Outgoing<'_>>,
    ) -> Result<Published, Error> {
        let (directory, gate, digest) = (self.directory, self.request.gate, stored.image.manifest);
        let has_page = holdings.latest() == Some(digest);
        holdings.paths.iter().try_for_each(|path| registry::attach(directory, path, &stored))?;
        directory.sync()?;
        let metadata = self.metadata(name, &stored, new, has_page)?;
        let image = Published {
            name: name.clone(),
            sbom: Sbom::read(&metadata.sboms),
            verdict: gate.verdict_anywhere(name, digest),
            tags: holdings.tags_of(&digest),
            released: self.released(name, digest),
            definition: metadata.definition.and_then(|hash| gate.judge().ok()?.trust.evidence.text(&hash)),
            stored,
            metadata,
            has_page,
        };
        directory.put(&image.path(METADATA), image.json())?;
        if !image.sbom.components.is_empty() {
            directory.put(&image.path(SBOM), image.sbom.document(name, &digest).to_string())?;
        }
        self.votes(name, holdings, &digest)?;
        for path in &holdings.paths {
            registry::manifest(directory, path, &digest.to_string(), &image.stored.manifest)?;
            // Provenance that cannot be written again stays as it is.
            if image.metadata.definition.is_some()
                || directory.json(&format!("v2/{path}/referrers/{digest}")).is_none()
            {
                referrer::publish(directory, path, &image.stored, &image.referrers())?;
            }
        }
        directory.sync()?;
        if has_page {
            directory.put(&format!("{name}/image.json"), image.json())?;
        }
        self.summary.images += 1;
        self.summary.packed += image.stored.packed;
        Ok(image)
    }

    fn released(&self, name: &Name, image: Digest) -> Option<(i64, i64)> {
        let mut snapshots = self.request.gate.judge().ok()?.releases();
        snapshots
            .find(|snapshot| snapshot.entries.iter().any(|entry| entry.image == image && entry.name == *name))
            .map(|snapshot| (snapshot.number, snapshot.created))
    }

    /// What the directory knows of an image, brought up to date from its layers and the tree.
    fn metadata(
        &self,
        name: &Name,
        stored: &Stored,
        new: Option<&Outgoing<'_>>,
        has_page: bool,
    ) -> Result<Metadata, Error> {
        let (request, image) = (self.request, stored.image.manifest);
        let kept = Metadata::read(self.directory, name, &image);
        let is_stale = request.check_all || self.moved.contains(&image);
        let read_layers = kept.is_none() || new.is_some() || is_stale && request.has_layers;
        let mut metadata = kept.unwrap_or_default();
        if read_layers {
            let contents = contents::read(&stored.image, |layer| self.blobs.layer(layer))?;
            (metadata.files, metadata.sboms) = (contents.files.len(), contents.sboms);
            if has_page {
                catalogue::files(self.directory, &self.site, name, &contents.files)?;
            }
        }
        // The tree's definition may have been edited since this image was built.
        if let Some(subject) = request.gate.subject(name)
            && (new.is_some() || metadata.definition == Some(subject.definition))
        {
            let opaque = request.opaque.get(name).cloned().unwrap_or_default();
            let package = &request.tree.packages[name];
            metadata.describe(package, subject.definition, opaque);
            self.directory.put(&metadata::path(name, &image, RECIPE), redact(&package.recipe.text))?;
        }
        if let Some(new) = new
            && metadata.engine.is_empty()
        {
            metadata.engine.clone_from(&new.record.engine);
        }
        Ok(metadata)
    }
}

/// Whether the site has an image's votes from now on. `None` leaves them as they are.
fn keeps_votes(status: Status, lacks_snapshot: bool) -> Option<bool> {
    // Between two snapshots nothing is trusted. That alone must not lock clients out.
    if lacks_snapshot && !status.is_rejected() { None } else { Some(status.keeps_votes()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_snapshot_neither_locks_clients_out_nor_delays_a_withdrawal() {
        for (status, lacks_snapshot, action) in [
            (Status::Trusted, false, Some(true)),
            (Status::Replaced, false, Some(true)),
            (Status::Unvouched, false, Some(false)),
            (Status::Refused, true, None),
            (Status::Withdrawn, true, Some(false)),
            (Status::Disputed, true, Some(false)),
        ] {
            assert_eq!(keeps_votes(status, lacks_snapshot), action, "{status:?}");
        }
    }
}
