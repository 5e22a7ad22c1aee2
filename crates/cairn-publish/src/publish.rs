//! Publishing adds and repairs. Every image in the directory is judged again, whoever put it there.

mod site;
pub(crate) mod state;

pub use site::team;

use crate::advisories::{self, Scanned};
use crate::blobs::{Blobs, Stored};
use crate::catalogue::{self, Entry, Release, Site, Version};
use crate::directory::{Directory, Error, blob_path};
use crate::evidence;
use crate::inventory::{self, Holdings, Inventory};
use crate::metadata::{self, Metadata};
use crate::outgoing::Outgoing;
use crate::release::{self, Target};
use crate::repository::Repository;
use crate::{contents, referrer, registry};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, doing};
use cairn_core::image::MAX_DOCUMENT;
use cairn_core::index::Descriptor;
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::text::redact;
use cairn_core::tree::{Name, Tree};
use cairn_trust::destination;
use cairn_trust::gate::Gate;
use cairn_trust::inputs;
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
    let mut trusted = gate.recorded().iter().filter(|(name, _)| gate.verdict(name).is_trusted());
    let is_complete = trusted.all(|(name, image)| has(name, *image));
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
    let mut run = Run {
        request,
        directory: &directory,
        site,
        evidence,
        versions: Vec::new(),
        moved: move_tags(&mut inventory, targets),
        blobs: Blobs {
            directory: &directory,
            store: request.store,
            report: request.report,
            has_layers: request.has_layers,
            checked: BTreeSet::new(),
        },
        index: Vec::new(),
        entries: Vec::new(),
        scanned: Vec::new(),
        summary: Summary { repository: state.place(), is_complete, ..Summary::default() },
    };
    if request.check_all {
        run.blobs.check_all(&files);
    }
    run.all(inventory, &state, &site::commit_time(request.root)).map_err(failed())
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
    evidence: Option<evidence::Update>,
    /// Of the package that is being written.
    versions: Vec<Version>,
    /// The images that gain a tag in this run.
    moved: BTreeSet<Digest>,
    blobs: Blobs<'a>,
    index: Vec<Descriptor>,
    entries: Vec<Entry>,
    scanned: Vec<Scanned>,
    summary: Summary,
}

impl Run<'_> {
    fn all(mut self, mut inventory: Inventory, state: &State, day: &str) -> Result<Summary, Error> {
        let (directory, request, prefix) = (self.directory, self.request, state.prefix());
        state.write(directory)?;
        // Votes are taken back first, so that no later failure leaves them in place.
        for (name, holdings) in &inventory {
            holdings.images.iter().try_for_each(|image| self.votes(name, holdings, image))?;
        }
        for hash in &request.sources {
            self.summary.absent_sources += usize::from(!self.blobs.source(hash)?);
        }
        let outgoing: BTreeMap<&Name, &Outgoing<'_>> =
            request.outgoing.iter().map(|one| (&one.record.name, one)).collect();
        let (total, mut images) = (inventory.len(), Vec::new());
        for (done, (name, holdings)) in inventory.iter_mut().enumerate() {
            let new = outgoing.get(name).copied();
            if new.is_some() || request.check_all {
                request.report.note(&format!("[{}/{total}] {name}", done + 1));
            }
            if new.is_some() || holdings.paths.is_empty() {
                holdings.paths.insert(format!("{prefix}{name}"));
            }
            images.push(self.package(name, holdings, new)?);
        }
        directory.sync()?;
        // The evidence names images, so it follows them. It vouches for the new tags, so they follow it.
        self.evidence.iter().try_for_each(|evidence| evidence.write(directory))?;
        directory.sync()?;
        for ((name, holdings), whole) in inventory.iter().zip(&images) {
            self.tags(name, holdings, whole)?;
        }
        advisories::write(directory, &self.site.repository, day, &self.scanned)?;
        self.site.has_vex = directory.path("vex.json").exists();
        catalogue::write(directory, &self.site, &self.entries)?;
        site::copy_names(request.root, directory)?;
        registry::top(directory, self.index)?;
        directory.sync()?;
        Ok(self.summary)
    }

    fn votes(&self, name: &Name, holdings: &Holdings, image: &Digest) -> Result<(), Error> {
        let gate = self.request.gate;
        let verdict = gate.verdict_anywhere(name, *image);
        let lacks_snapshot = gate.judge().is_ok_and(|judge| judge.snapshot().is_err());
        let keeps = match VoteAction::choose(verdict.status(), lacks_snapshot) {
            VoteAction::Leave => return Ok(()),
            VoteAction::Publish => true,
            VoteAction::Remove => false,
        };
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
    ) -> Result<BTreeMap<Digest, Stored>, Error> {
        let thorough = self.request.check_all || new.is_some();
        let mut whole = BTreeMap::new();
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
                stored => self.image(name, holdings, whole.entry(*image).or_insert(stored?), new)?,
            }
        }
        let versions = std::mem::take(&mut self.versions);
        if let Some(entry) = self.entries.last_mut().filter(|entry| entry.name == *name) {
            let is_current =
                |one: &&Version| matches!(one.verdict.status(), Status::Trusted | Status::Unsigned);
            let current = versions.iter().filter(|one| one.is_latest()).filter(is_current);
            let images: Vec<_> = current.map(|one| &whole[&one.image]).collect();
            entry.index = match images[..] {
                [] | [_] => None,
                _ => Some(Digest::of(&registry::index_of(&images))),
            };
            entry.versions = versions;
        }
        Ok(whole)
    }

    fn tags(
        &mut self,
        name: &Name,
        holdings: &Holdings,
        whole: &BTreeMap<Digest, Stored>,
    ) -> Result<(), Error> {
        for (tag, images) in &holdings.tags {
            // A tag with a damaged image stays as it is.
            if let Some(images) = images.values().map(|image| whole.get(image)).collect::<Option<Vec<_>>>() {
                self.index.extend(registry::tag(self.directory, name, &holdings.paths, tag, &images)?);
            }
        }
        holdings
            .paths
            .iter()
            .try_for_each(|path| registry::tag_list(self.directory, path, holdings.tags.keys().cloned()))
    }

    /// Writes all that names an image, each kind after what it names is on the disk.
    fn image(
        &mut self,
        name: &Name,
        holdings: &Holdings,
        stored: &Stored,
        new: Option<&Outgoing<'_>>,
    ) -> Result<(), Error> {
        let (directory, image) = (self.directory, stored.image.manifest);
        let is_latest = holdings.latest() == Some(image);
        holdings.paths.iter().try_for_each(|path| registry::attach(directory, path, stored))?;
        directory.sync()?;
        let metadata = self.metadata(name, stored, new, is_latest)?;
        let verdict = self.request.gate.verdict_anywhere(name, image);
        let document = metadata.json(name, stored, &verdict);
        directory.put(&metadata::path(name, &image), document.as_bytes())?;
        self.votes(name, holdings, &image)?;
        for path in &holdings.paths {
            registry::manifest(directory, path, &image.to_string(), &stored.manifest)?;
            // Provenance that cannot be written again stays as it is.
            if metadata.definition.is_some()
                || directory.json(&format!("v2/{path}/referrers/{image}")).is_none()
            {
                referrer::publish(
                    directory,
                    path,
                    (&image, stored.manifest.len()),
                    &metadata.referrers(name, &image),
                )?;
            }
        }
        directory.sync()?;

        let components = metadata.components();
        let text = |definition| inputs::text(&self.request.gate.judge().ok()?.trust.evidence, &definition);
        self.versions.push(Version {
            image,
            version: metadata::label(stored, "version"),
            tags: holdings.tags_of(image),
            platform: format!("{}/{}", stored.image.config.os, stored.image.config.architecture),
            released: self.released(name, image),
            verdict: verdict.clone(),
            components: components.clone(),
            definition: metadata.definition.and_then(text),
        });
        if is_latest {
            directory.put(&format!("{name}/image.json"), document.as_bytes())?;
            self.entries.push(metadata.entry(directory, name, stored, verdict));
        }
        self.scanned.push(Scanned { name: name.clone(), image, components });
        self.summary.images += 1;
        self.summary.packed += stored.packed;
        Ok(())
    }

    fn released(&self, name: &Name, image: Digest) -> Option<Release> {
        let mut snapshots = self.request.gate.judge().ok()?.history().ok()?.snapshots();
        snapshots
            .find(|snapshot| {
                snapshot.entries.iter().any(|entry| entry.image == image && entry.name == name.as_str())
            })
            .map(|snapshot| Release { snapshot: snapshot.number, time: snapshot.created })
    }

    /// What the directory knows of an image, brought up to date from its layers and the tree.
    fn metadata(
        &self,
        name: &Name,
        stored: &Stored,
        new: Option<&Outgoing<'_>>,
        is_latest: bool,
    ) -> Result<Metadata, Error> {
        let (request, image) = (self.request, stored.image.manifest);
        let kept = Metadata::read(self.directory, name, &image);
        let is_stale = request.check_all || self.moved.contains(&image);
        let read_layers = kept.is_none() || new.is_some() || is_stale && request.has_layers;
        let mut metadata = kept.unwrap_or_default();
        if read_layers {
            let contents = contents::read(&stored.image, |layer| self.blobs.layer(layer))?;
            metadata.set_contents(&contents);
            if is_latest {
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
            self.directory
                .put(&metadata::recipe_path(name, &image), redact(&package.recipe.text).as_bytes())?;
        }
        if let Some(new) = new
            && metadata.engine.is_empty()
        {
            metadata.engine.clone_from(&new.record.engine);
        }
        Ok(metadata)
    }
}

/// What happens to the published votes for an image.
#[derive(Debug, PartialEq, Eq)]
enum VoteAction {
    Publish,
    Remove,
    Leave,
}

impl VoteAction {
    fn choose(status: Status, lacks_snapshot: bool) -> VoteAction {
        if status.is_rejected() {
            VoteAction::Remove
        } else if lacks_snapshot {
            // Between two snapshots nothing is trusted. That alone must not lock clients out.
            VoteAction::Leave
        } else if status.keeps_votes() {
            VoteAction::Publish
        } else {
            VoteAction::Remove
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_snapshot_neither_locks_clients_out_nor_delays_a_withdrawal() {
        for (status, lacks_snapshot, action) in [
            (Status::Trusted, false, VoteAction::Publish),
            (Status::Replaced, false, VoteAction::Publish),
            (Status::Unvouched, false, VoteAction::Remove),
            (Status::Refused, true, VoteAction::Leave),
            (Status::Withdrawn, true, VoteAction::Remove),
            (Status::Disputed, true, VoteAction::Remove),
        ] {
            assert_eq!(VoteAction::choose(status, lacks_snapshot), action, "{status:?}");
        }
    }
}
