//! One package with all that it is built from.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use cairn_core::digest::Digest;
use cairn_core::graph;
use cairn_core::image::{Config, Image};
use cairn_core::plan::{self, ImageRef, Plan};
use cairn_core::platform::Platform;
use cairn_core::store::{self, Claim, Guard, Lock};
use cairn_core::tree::{self, Name};

use super::{Built, Engine};
use crate::drivers::{EMBEDDED, Foreign};
use crate::error::Error;
use crate::progress::Event;
use crate::record::{BuildRecord, Origin};
use crate::steps::Key;

/// Why a package uses a tree.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Use {
    /// It is an unpacked layer of this image.
    Image(ImageRef),
    /// It is the result of a step with this trail, as `cleanup` calls the hash of its instructions.
    Step(Digest),
}

/// A package with all it is built from.
pub struct Package<'a> {
    pub(super) engine: &'a Engine,
    pub(super) name: &'a Name,
    /// Its recipe and its own directory.
    pub(super) source: &'a tree::Package,
    pub(super) definition: Digest,
    /// The packages it needs.
    pub(super) needs: BTreeMap<Name, Arc<Built>>,
    /// Keeps other builds from removing the trees in `used`.
    claim: Claim<'a>,
    used: Mutex<Vec<(Digest, Use)>>,
}

impl Built {
    /// What was there already.
    pub(super) fn before(record: BuildRecord) -> Self {
        Self { cached: true, seconds: 0.0, steps: 0.0, record, is_displaced: false }
    }
}

impl Engine {
    /// The record under `key`, if it counts here and all that it names is there.
    pub(super) fn whole(&self, key: &Digest) -> Result<Option<BuildRecord>, Error> {
        let record = self.store.get_step(key)?.and_then(|bytes| BuildRecord::decode(&bytes));
        Ok(record.filter(|record| {
            let mut blobs = [record.image, record.config].into_iter().chain(record.layers.clone());
            self.counts(record) && blobs.all(|blob| self.store.has_blob(&blob))
        }))
    }

    /// Whether a build may take this record instead of building.
    fn counts(&self, record: &BuildRecord) -> bool {
        match record.origin {
            // Another engine's build is another witness.
            Origin::Built | Origin::ReplacedInput => {
                record.engine == self.name() && record.had_network() == self.options.network
            }
            Origin::Imported => true,
            _ if self.must_build(&record.name) => false,
            Origin::Remote if !self.options.update && self.recorded(&record.name).is_none() => true,
            Origin::Remote | Origin::Pulled | Origin::Unvouched => {
                self.recorded(&record.name) == Some(record.image)
            }
        }
    }

    /// Whether no finished image from elsewhere may stand for this package.
    pub fn must_build(&self, name: &Name) -> bool {
        self.replaced.contains(name) || self.options.update && self.targets.contains(name)
    }

    /// The image that `digests/` has for a package.
    pub fn recorded(&self, name: &Name) -> Option<Digest> {
        self.digests.lock().expect("no panic while it is held").get(name).map(|entry| entry.image)
    }

    /// What a record calls the engine of this build.
    pub(super) fn name(&self) -> &'static str {
        self.options.foreign.map_or(EMBEDDED, Foreign::name)
    }

    /// `name`, and what it needs.
    pub(super) fn package(&self, name: &Name, needs: Vec<Arc<Built>>) -> Package<'_> {
        let needs: BTreeMap<Name, Arc<Built>> =
            needs.into_iter().map(|built| (built.record.name.clone(), built)).collect();
        let (name, package) =
            self.tree.packages.get_key_value(name).expect("the graph only has packages of the tree");
        let images = needs.iter().map(|(name, built)| (name.clone(), built.record.image)).collect();
        Package {
            engine: self,
            name,
            definition: graph::definition_digest(package, &images),
            source: package,
            needs,
            claim: self.store.claim(),
            used: Mutex::default(),
        }
    }
}

impl Package<'_> {
    /// The record of this definition, if all that it names is there.
    pub fn finished(&self) -> Result<Option<Built>, Error> {
        let (engine, origin) = (self.engine, self.local_origin());
        if let Some(record) = engine.whole(&origin.key(&self.definition))? {
            return Ok(Some(Built::before(record)));
        }
        if origin == Origin::Built
            && let Some(record) =
                engine.whole(&BuildRecord::displaced_key(&self.definition, engine.name()))?
        {
            return Ok(Some(Built { is_displaced: true, ..Built::before(record) }));
        }
        Ok(engine.whole(&Origin::Remote.key(&self.definition))?.map(Built::before))
    }

    /// The origin of what this machine builds of it.
    pub(super) fn local_origin(&self) -> Origin {
        if self.engine.replaced.contains(self.name) { Origin::ReplacedInput } else { Origin::Built }
    }

    /// Only one process builds a definition at a time.
    pub(super) fn lock(&self) -> Result<Guard, store::Error> {
        self.take_turn("build", &self.definition)
    }

    /// Waits until no other build is making `what`, which is of this `kind`.
    pub(super) fn take_turn(&self, kind: &str, what: &Digest) -> Result<Guard, store::Error> {
        let name = format!("{kind}-{}", what.hex());
        if self.engine.store.is_locked(&name) {
            self.tell(&Event::Waiting { package: self.name.clone() });
        }
        self.engine.store.lock(&name, Lock::Exclusive)
    }

    /// Names the work on this package in this directory, which goes on from one edit to the next.
    pub(super) fn attempt(&self) -> Digest {
        Key::new("attempt").path(&self.source.dir).text(self.source.log_name().as_str()).finish()
    }

    /// Claims a tree until this is dropped. That must come before asking whether the tree is there.
    pub(super) fn hold(&self, tree: &Digest, purpose: Use) -> Result<(), store::Error> {
        self.used.lock().expect("no panic while it is held").push((*tree, purpose));
        self.claim.add(tree)
    }

    /// The trees that it holds.
    pub(super) fn used(&self) -> Vec<(Digest, Use)> {
        self.used.lock().expect("no panic while it is held").clone()
    }

    /// The plan up to `target`, the last stage if `None`.
    pub fn plan(&self, target: Option<&str>) -> Result<Plan, Error> {
        // The configurations are read before, because planning cannot fail for I/O.
        let mut configs: BTreeMap<ImageRef, Config> = BTreeMap::new();
        for image in self.source.needs.images.keys() {
            configs.insert(image.clone(), self.image(image)?.config.clone());
        }
        let base = |image: &ImageRef| configs.get(image).cloned();
        let plan = plan::plan(&self.source.recipe, target, &self.source.args, &base).map_err(Box::new)?;
        // A stage that only names an image, to copy from, may be for any platform.
        let platform = self.source.platform();
        for (place, stage) in plan.stages.iter().enumerate() {
            let runs_here = stage.is_cross && Platform::NATIVE == Platform::Amd64;
            let is_used = !stage.steps.is_empty() && !runs_here || place + 1 == plan.stages.len();
            if is_used && stage.config.architecture != platform.architecture() {
                let image = self.source.recipe.stages[stage.index].base.text.clone();
                return Err(Error::Platform {
                    package: self.name.clone(),
                    image,
                    architecture: stage.config.architecture.clone(),
                    platform,
                });
            }
        }
        Ok(plan)
    }

    /// An image that this package is built from.
    pub fn image(&self, wanted: &ImageRef) -> Result<Arc<Image>, Error> {
        let digest = match wanted {
            ImageRef::Package(name) => self.needs.get(name).map(|built| built.record.image),
            ImageRef::Digest { digest, .. } => {
                crate::pinned::find(&self.engine.store, digest, self.source.platform())
                    .map(|image| image.manifest)
            }
        };
        let missing = || Error::NoImage { package: self.name.clone(), image: wanted.clone() };
        self.engine.image(&digest.ok_or_else(missing)?)
    }

    pub(super) fn warn(&self, text: String) {
        self.tell(&Event::Warning { package: self.name.clone(), text });
    }

    /// Tells what happened.
    pub fn tell(&self, event: &Event) {
        self.engine.progress.event(event);
    }
}
