//! An engine on the workspace.

mod cross;
mod stand_ins;

pub use cross::missing_cross_inputs;

use crate::Workspace;
use crate::estimate::{Estimator, Tasks};
use cairn_build::drivers::Foreign;
use cairn_build::record::BuildRecord;
use cairn_build::request::Circumstances;
use cairn_build::{Engine, Options, gc};
use cairn_core::store::Freed;
use cairn_core::tree::application::records;
use cairn_core::{Failure, Name, Result, Tree, parallel};
use std::path::PathBuf;
use std::sync::Arc;

/// Without `--cpus`, commands see at least this many.
const DEFAULT_CPUS: u32 = 2;

/// What the user can choose about a build.
#[derive(Clone, Copy, Debug)]
pub struct BuildOptions {
    /// `None` for cairn's own engine.
    pub engine: Option<Foreign>,
    pub jobs: Option<usize>,
    pub cpus: Option<u32>,
    pub no_cache: bool,
    pub discard_steps: bool,
    pub offline: bool,
    pub twins: bool,
    /// Record the digests instead of comparing them.
    pub update: bool,
}

impl BuildOptions {
    /// The defaults.
    pub const ONLINE: BuildOptions = BuildOptions {
        engine: None,
        jobs: None,
        cpus: None,
        no_cache: false,
        discard_steps: false,
        offline: false,
        twins: false,
        update: false,
    };
    /// For a command that only asks what has been built.
    pub const OFFLINE: BuildOptions = BuildOptions { offline: true, ..BuildOptions::ONLINE };
}

impl Workspace {
    pub fn engine(&self, chosen: &BuildOptions) -> Result<Engine> {
        self.engine_on(self.tree()?.clone(), chosen)
    }

    fn engine_on(&self, tree: Arc<Tree>, chosen: &BuildOptions) -> Result<Engine> {
        let overrides =
            self.application().map(|application| application.overrides.clone()).unwrap_or_default();
        let options = Options {
            network: overrides.allow_network,
            proxies: overrides.proxies(),
            secrets: self.secrets()?.clone(),
            twins: self.twins(chosen)?,
            // One more than the CPUs can serve, for the time that configure scripts leave idle.
            jobs: chosen.jobs.unwrap_or_else(|| parallel::cpus() / 2 + 1),
            machine: crate::space::machine(),
            circumstances: Circumstances {
                cpus: chosen.cpus.unwrap_or(DEFAULT_CPUS),
                ..Circumstances::default()
            },
            idle_cpus: chosen.cpus.is_none(),
            update: chosen.update,
            no_cache: chosen.no_cache,
            discard_steps: chosen.discard_steps,
            foreign: chosen.engine,
            ..Options::default()
        };
        let mut engine = Engine::new(self.store()?.clone(), tree, options);
        if self.uses_digests(chosen.update)? {
            engine.load_digests(&self.root()?.join(self.platform().digests()))?;
        }
        engine.sources = Arc::new(self.sources(chosen.offline)?);
        self.watch(&mut engine);
        Ok(engine)
    }

    /// Runs all steps of one package again, without twins. An image that differs from `digests/` is not an error.
    pub fn build_again(&self, record: &BuildRecord) -> Result<()> {
        let foreign =
            Foreign::ALL.into_iter().find(|engine| engine.name() == record.engine && engine.answers());
        let cpus = record.cpus().filter(|cpus| *cpus != DEFAULT_CPUS);
        let mut engine = self.engine(&BuildOptions { engine: foreign, cpus, ..BuildOptions::ONLINE })?;
        let targets = [record.name.clone()];
        (engine.options.rebuild, engine.targets) = (true, targets.clone().into());
        self.supplier(false).fetch(&engine, &targets)?;
        match engine.build(&targets) {
            Ok(_) | Err(cairn_build::Error::DigestDiffers(_)) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// Whether results are compared with `digests/`, or recorded there.
    pub(crate) fn uses_digests(&self, update: bool) -> Result<bool> {
        let Some(application) = self.application() else { return Ok(true) };
        match (application.is_variant(), update) {
            (true, true) => Err(Failure::usage(
                "--update records only what cairn.toml describes, so that signers build the same",
            )
            .hint("set file, target and [args] in cairn.toml")),
            (true, false) => Ok(false),
            (false, true) => Ok(true),
            // Until the application is recorded, a directory of that name is the user's.
            (false, false) => Ok(records(&application.dir).contains(&"digests")),
        }
    }

    /// Shows what the engine does from now on.
    pub fn watch(&self, engine: &mut Engine) {
        let estimator = self.estimator(engine, engine.options.twins.is_some());
        engine.progress = self.ui.progress(estimator.clone());
        engine.costs = Arc::new(move |engine, names| estimator.costs(engine, names));
    }

    pub fn estimator(&self, engine: &Engine, twins: bool) -> Estimator {
        let estimator = Estimator::new(engine.tree.clone(), self.times(), engine.options.jobs).on(engine);
        if engine.is_emulating() { estimator.emulated(twins) } else { estimator }
    }

    /// The file that says how long packages take. It need not exist.
    pub fn times(&self) -> PathBuf {
        self.root().map(|root| root.join("times.tsv")).unwrap_or_default()
    }

    /// What a build of `targets` would have to build, in order, and how long that takes.
    pub fn unfinished(&self, engine: &Engine, targets: &[Name], twins: bool) -> Result<(Vec<Name>, Tasks)> {
        let names = engine.unfinished(targets)?;
        let estimates: Vec<Option<f64>> = names.iter().map(|name| engine.estimate(name.as_str())).collect();
        let tasks = self.estimator(engine, twins).tasks(&names, &estimates);
        Ok((names, tasks))
    }

    /// Removes what no tree needs. That takes the only handle of the store, so it closes the workspace.
    pub fn collect_garbage(self, policy: &gc::Retention) -> Result<Freed> {
        let (engine, root, ui) =
            (self.engine(&BuildOptions::OFFLINE)?, self.root()?.to_owned(), self.ui.clone());
        drop(self);
        gc::collect(engine, &root, policy, &*ui)
    }
}
