//! cairn.toml and what it governs: an application's definition, and the pinned images and lock files of any package.

mod own;

use crate::{Application, Supplier, Workspace, once};
use cairn_app::output::write_directory;
use cairn_app::{context, date, images, load};
use cairn_build::contents::Contents;
use cairn_build::pinned;
use cairn_build::seeds::{self, Ancestry};
use cairn_client::publishers::{Download, Publishers};
use cairn_client::settings::Settings;
use cairn_client::verdicts;
use cairn_core::platform::cross_package;
use cairn_core::tree::StatCache;
use cairn_core::tree::application::{DATE_ARGUMENT, SETTINGS};
use cairn_core::{Digest, Failure, Name, Platform, Result, Tree, doing, graph};
use cairn_trust::pins;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

impl Application {
    pub(crate) fn read_name(dir: &Path) -> Result<Name> {
        load::name(&Settings::read(dir)?)
    }
}

impl Workspace {
    /// cairn.toml, with the publishers of the one beside the Dockerfile.
    pub fn settings(&self) -> Result<&Settings> {
        once(&self.parts.settings, || {
            if self.options.is_second_build {
                return Ok(Settings::default());
            }
            let root = self.root()?;
            let mut settings = Settings::read(root)?;
            let given = self.application().and_then(|application| application.overrides.file.clone());
            if let Some(file) = given.or(settings.file.as_ref().map(|file| root.join(file))) {
                settings.add_beside(&file)?;
            }
            Ok(settings)
        })
    }

    pub(crate) fn read_application(&self, application: &Application, cache: &StatCache) -> Result<Tree> {
        let context = |given: &String| {
            let (name, image) = given.split_once('=').unwrap_or_default();
            if Path::new(image).is_dir() {
                let pin = images::import_directory(self.store()?, self.platform(), Path::new(image), cache)?;
                return Ok((name.to_owned(), format!("directory@{pin}")));
            }
            let forms = "NAME=DIRECTORY that exists, NAME=IMAGE@sha256:… or NAME=oci-layout://DIRECTORY";
            let wrong = || Failure::usage(format!("--build-context {given}: expected {forms}"));
            Ok((name.to_owned(), self.context_image(image)?.ok_or_else(wrong)?))
        };
        let args: BTreeMap<_, _> = application.overrides.args().collect();
        let options = load::Options {
            outputs: self.outputs().map(|outputs| outputs.hidden()).unwrap_or_default(),
            platform: self.platform(),
            file: application.overrides.file.clone(),
            target: application.overrides.target.clone(),
            date: args
                .get(DATE_ARGUMENT)
                .filter(|_| self.options.is_second_build)
                .and_then(|text| text.parse().ok()),
            args,
            contexts: application.contexts.iter().map(context).collect::<Result<_>>()?,
        };
        load::tree(&application.dir, application.name.clone(), self.settings()?, options, cache)
    }

    /// Records a new date in cairn.toml, and opens the application again, because that file is one of its inputs.
    pub fn with_new_date(&self) -> Result<Workspace> {
        self.uses_digests(true)?;
        let settings = self.settings()?;
        settings.record_date(date::after(settings.date))?;
        self.ui.note(&format!("{SETTINGS} has a new date. Commit it, and record any other platform again"));
        let mut again = self.on(self.platform());
        again.parts.secrets = self.parts.secrets.clone();
        Ok(again)
    }

    /// Whether recording `image` begins a new release, which needs a later date than the one in cairn.toml.
    pub fn is_new_release(&self, name: &Name, image: Digest) -> Result<bool> {
        if self.settings()?.date != Some(self.tree()?.packages[name].date()) {
            return Ok(false);
        }
        // All platforms share the date. If each could move it, each would invalidate the other's digest.
        for platform in Platform::ALL {
            if let Some(recorded) = self.on(platform).digests()?.get(name) {
                return Ok(platform == self.platform() && recorded.image != image);
            }
        }
        Ok(false)
    }

    pub(crate) fn bind_publishers(&self, tree: &mut Tree) -> Result<()> {
        self.settings().map(|settings| settings.bind(tree))
    }

    /// Takes the image of `--build-context NAME=oci-layout://LOCATION` into the store.
    pub(crate) fn import_context(&self, location: &str) -> Result<Digest> {
        images::import_layout(&self.publishers(Download::Never)?, location)
    }

    /// Writes the dependencies of each lock file below `dir`. Returns each one's name and directory.
    pub fn write_locks(&self, dir: &Path) -> Result<Vec<(&str, PathBuf)>> {
        let (store, mut written) = (self.store()?, Vec::new());
        for package in self.tree()?.packages.values() {
            for (name, pin) in package.pins().filter(|(name, _)| package.is_lock(name)) {
                let image = pinned::find(store, &pin, self.platform())
                    .ok_or_else(|| Failure::failed(format!("the file behind {name} has changed")))?;
                // Files of an earlier lock file must not stay among them.
                let place = dir.join(format!("{name}-{}", &pin.hex()[..12]));
                self.note_outputs([place.clone()])?;
                write_directory(&Contents::read(store, &image).map_err(doing("read the store"))?, &place)?;
                written.push((name, place));
            }
        }
        Ok(written)
    }

    /// Replaces each pin that the package tree on this machine records with what lies below it there.
    pub fn seeds_through_pins(&self, mut below: Ancestry) -> Result<Ancestry> {
        let packages = self.package_tree(self.platform());
        let recorded = |path: &str, image: Option<Digest>| {
            let name = pins::package(path)?;
            seeds::below(packages.tree_recording(&name, image?)?, &[name]).ok()
        };
        for mut one in std::mem::take(&mut below.found) {
            let is_image = one.bytes.is_none();
            if is_image && let Some((address, path)) = self.settings()?.publisher_of(&one.place) {
                if let Some(inner) = recorded(&path, one.digest) {
                    below.add(inner);
                    continue;
                }
                one.what = format!("built by {address}, whose catalogue lists its seeds");
            }
            below.found.push(one);
        }
        Ok(below)
    }
}

impl Supplier<'_> {
    fn publishers(&self) -> Result<Publishers<'_>> {
        self.workspace.publishers(Download::IfPossible.unless(self.offline))
    }

    /// Fetches all that `targets`, and the packages below them, pin. Nothing is fetched unless every publisher's
    /// image among them has a permit. Returns the packages whose images must be built instead.
    pub(crate) fn fetch_pins(&self, tree: &Tree, targets: &[Name]) -> Result<Vec<Name>> {
        let (workspace, order) =
            (self.workspace, graph::order(tree, targets).map_err(doing("order the packages"))?);
        let packages = || order.iter().map(|node| &tree.packages[&node.name]);
        packages().flat_map(context::warnings).for_each(|warning| workspace.ui.warn(&warning));
        let from = self.publishers()?;
        let judged = verdicts::judge(&from, workspace.settings()?, packages())?;
        let mut permits = BTreeMap::new();
        for pin in judged.values().flatten() {
            permits.insert(
                (pin.name(), pin.digest()),
                verdicts::permit(pin, workspace.settings()?, &*workspace.ui)?,
            );
        }
        let mut unbuilt = Vec::new();
        for package in packages() {
            for (name, digest) in package.pins().filter(|(name, _)| cross_package(name).is_none()) {
                if package.is_lock(name) {
                    let context = cairn_locks::Context {
                        store: workspace.store()?,
                        fetcher: workspace.fetcher()?,
                        platform: workspace.platform(),
                        report: workspace.ui(),
                    };
                    cairn_locks::fetch(&context, package, name, self.offline)?;
                } else if package.application.is_some()
                    && let Some(own) = workspace.package_to_build(&from, name, digest)
                {
                    unbuilt.push(own);
                } else if let Some(permit) = permits.get(&(name, digest)) {
                    images::fetch_permitted(&from, permit)?;
                } else {
                    // cairn.toml names no publisher for it. Like a source, it is only held to its hash.
                    images::fetch(&from, name, digest)?;
                }
            }
        }
        unbuilt.sort();
        unbuilt.dedup();
        Ok(unbuilt)
    }

    /// Fetches one image by its digest.
    pub(crate) fn fetch_image(&self, name: &str, image: Digest) -> Result<()> {
        images::fetch(&self.publishers()?, name, image).map(drop)
    }
}
