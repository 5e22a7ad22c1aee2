//! What builds packages: its options, its store, its tree.
//!
//! ```no_run
//! # use std::{path::Path, sync::Arc};
//! # use cairn_build::{Engine, Options};
//! # use cairn_core::{store::Store, tree::Tree};
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let store = Arc::new(Store::open(Path::new("/var/cache/cairn"))?);
//! let tree = Arc::new(Tree::load(Path::new("packages"))?);
//! let mut engine = Engine::new(store, tree, Options::default());
//! engine.load_digests(Path::new("digests"))?;
//! for built in engine.build(&["core/zlib".parse()?])? {
//!     println!("{} {}", built.record.image, built.record.name);
//! }
//! # Ok(())
//! # }
//! ```

mod build;
mod builder;
mod cleanup;
mod context;
mod copies;
mod emulation;
mod finished;
pub mod last_build;
pub mod logs;
mod measured;
mod package;
mod part;
pub mod pulled;
pub mod record;
pub mod reproduced;
pub mod request;
mod run;
mod schedule;
mod share;
mod shell;
mod speed;
mod stage;
pub mod workers;
mod worklist;
pub(crate) mod writers;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

use cairn_core::digest::Digest;
use cairn_core::digests::Digests;
use cairn_core::graph::Node;
use cairn_core::image::Image;
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};

use crate::chain::Trees;
use crate::drivers::Foreign;
use crate::error::Error;
use crate::progress::{Progress, Silent};
use crate::record::BuildRecord;
use crate::request::Circumstances;
use crate::secrets::Secrets;
use crate::sources::{NoSources, Sources};
use crate::steps::Key;
use workers::Workers;

pub use builder::Builder;
pub use finished::roots_except;
pub use measured::{Sizes, StepTime};
pub use part::Part;
use pulled::Prebuilt;
use share::Shares;
pub use share::{Cost, Machine};
pub use shell::{Shell, Streams};
pub use speed::Speed;
pub use worklist::Attempt;

/// How a build is done. Except for the network and secrets, none of it reaches a result.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The most packages that are built at once; 0 counts as 1.
    pub jobs: usize,
    /// What commands see of the machine.
    pub circumstances: Circumstances,
    /// Commands see more CPUs than `circumstances` says, as far as [`Options::machine`] has room.
    pub idle_cpus: bool,
    /// What all packages share.
    pub machine: Machine,
    /// Does everything again, whatever the store knows; the results replace what it
    /// knew.
    pub no_cache: bool,
    /// The same for [`Engine::targets`] only.
    pub rebuild: bool,
    /// Keeps no steps, not even those of packages that were named, are not recorded or failed.
    pub discard_steps: bool,
    /// Runs tests again, whatever the store knows of them.
    pub retest: bool,
    /// Records what is built instead of comparing it.
    pub update: bool,
    /// Lets another engine build, instead of the one in here.
    pub foreign: Option<Foreign>,
    /// Files of a package's own directory keep the permissions they have on disk, as
    /// stock engines do it. Otherwise only whether a file is executable counts, which
    /// is what a definition digest knows: the rest depends on who checked it out.
    pub exact_modes: bool,
    /// An application's RUN lines get a network, unless they say otherwise. Such results are kept apart.
    pub network: bool,
    /// Variables such as `HTTPS_PROXY` for those lines.
    pub proxies: Vec<(String, String)>,
    /// What an application's RUN lines may mount.
    pub secrets: Secrets,
    /// The build of [`crate::emulator::TWINS`], if emulated steps are to use it.
    pub twins: Option<BuildRecord>,
}

/// Builds the packages of one tree into one store.
pub struct Engine {
    /// Where everything is kept.
    pub store: Arc<Store>,
    /// The packages.
    pub tree: Arc<Tree>,
    pub options: Options,
    /// Where `ADD --checksum` gets its bytes.
    pub sources: Arc<dyn Sources>,
    /// Other machines that build packages, instead of this one.
    pub workers: Option<Arc<dyn Workers>>,
    /// What packages are expected to take.
    pub costs: Arc<Costs>,
    /// How this machine compares with those expectations.
    pub speed: Arc<Speed>,
    /// Who is told.
    pub progress: Arc<dyn Progress>,
    /// What results are compared with.
    pub digests: Mutex<Digests>,
    /// Finished images that somebody else built and that the caller has found reason to
    /// use. Neither they nor what only they need is built.
    pub imported: BTreeMap<Name, BuildRecord>,
    /// Packages whose own build is asked for: it goes before a pulled image, and with
    /// [`Options::update`] nothing else will do.
    pub targets: BTreeSet<Name>,
    /// Packages that the user named, and may be working on. Their steps and those of their tests are kept.
    pub named: BTreeSet<Name>,
    /// Packages that `--build-context` replaces, and all above them.
    pub replaced: BTreeSet<Name>,
    alone: OnceLock<BTreeMap<Name, Prebuilt>>,
    trees: Trees,
    builder: Builder,
    images: Mutex<HashMap<Digest, Arc<Image>>>,
    shares: Mutex<Shares>,
    looked: Mutex<Option<Looked>>,
}

/// Gives the cost of each of these packages, which are in the order of a build.
pub type Costs = dyn Fn(&Engine, &[Name]) -> Vec<Cost> + Send + Sync;

/// What [`Engine::unfinished`] has just found, for the build that follows: packages in order, and what is done.
type Looked = (Vec<Node>, Finished);

/// Packages that need no more work.
pub type Finished = BTreeMap<Name, Arc<Built>>;

/// A finished package.
#[derive(Clone, Debug, PartialEq)]
pub struct Built {
    /// What it is: name, version, definition, image, layers.
    pub record: BuildRecord,
    /// It was there already.
    pub cached: bool,
    /// How long it took now.
    pub seconds: f64,
    /// How long its steps took in sum, whenever they were executed; 0 if it was there
    /// already.
    pub steps: f64,
    /// Another engine has built it since.
    is_displaced: bool,
}

impl Options {
    fn shares(&self) -> Shares {
        Shares::new(self.machine, self.circumstances.cpus, self.idle_cpus)
    }
}

impl Engine {
    fn shares(&self) -> MutexGuard<'_, Shares> {
        self.shares.lock().expect("no panic while it is held")
    }

    /// What a command of `name` sees that starts now.
    fn circumstances(&self, name: &Name) -> Circumstances {
        let (mut now, share) = (self.options.circumstances.clone(), self.shares().grant(name));
        (now.cpus, now.limits.is_background) = (share.cpus, share.is_background);
        now
    }

    /// An engine without sources, silent, that compares with nothing.
    pub fn new(store: Arc<Store>, tree: Arc<Tree>, options: Options) -> Self {
        let date = tree.packages.values().map(|package| package.date()).max().unwrap_or(0);
        let builder = Builder::of(&store);
        let speed = Key::new("speed").digest(&builder.id).platform(tree.platform).finish();
        Self {
            costs: Arc::new(|_, names| vec![Cost::default(); names.len()]),
            speed: Arc::new(Speed::load(&store, speed)),
            shares: Mutex::new(options.shares()),
            trees: Trees::new(store.clone(), date),
            builder,
            store,
            tree,
            options,
            sources: Arc::new(NoSources),
            workers: None,
            progress: Arc::new(Silent),
            digests: Mutex::new(Digests::default()),
            imported: BTreeMap::new(),
            targets: BTreeSet::new(),
            named: BTreeSet::new(),
            replaced: BTreeSet::new(),
            alone: OnceLock::new(),
            images: Mutex::new(HashMap::new()),
            looked: Mutex::new(None),
        }
    }

    /// Compares results with (or, with [`Options::update`], records them in) `directory`.
    pub fn load_digests(&mut self, directory: &Path) -> Result<(), Error> {
        self.digests = Mutex::new(Digests::load(directory)?);
        Ok(())
    }

    /// The image with this manifest digest.
    pub fn image(&self, manifest: &Digest) -> Result<Arc<Image>, Error> {
        let known = || self.images.lock().expect("no panic while it is held");
        if let Some(image) = known().get(manifest) {
            return Ok(image.clone());
        }
        let image = Arc::new(layout::image(&self.store, manifest)?);
        known().insert(*manifest, image.clone());
        Ok(image)
    }

    /// How many seconds `what`, a package (`core/zlib`) or one of its stages
    /// (`core/zlib:build`), took here from nothing.
    pub fn estimate(&self, what: &str) -> Option<f64> {
        self.store.get_parsed(&self.estimate_key(what)).ok()?
    }

    fn estimate_key(&self, what: &str) -> Digest {
        let mut key = Key::new("estimate");
        key.text(what).platform(self.tree.platform);
        // Most applications have the same name. One is the only package of its tree.
        if let Some(only) = self.tree.packages.values().next().filter(|first| first.application.is_some()) {
            key.path(&only.dir);
        }
        key.finish()
    }
}
