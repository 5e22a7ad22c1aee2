//! One package from its plan to its layers: stages in order, steps in order.
//!
//! ```text
//! stage            chain of trees                         layers (final stages only)
//! FROM scratch     []                                     []
//! COPY --from=X    [x1 x2]            stacked, no copy
//! RUN make         [x1 x2 run]        sandbox, captured
//! ```
//!
//! A *layered* stage is the target or one it is `FROM`: each of its steps becomes a
//! layer of the image, so nothing is stacked there. If there is one such step, as in
//! most packages, its tree is what unpacking the layer would give, and carries the
//! layer's digest as its name: packages above need not unpack it again.

use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use cairn_core::digest::Digest;
use cairn_core::image;
use cairn_core::plan::{self, Base, CopyFrom, ImageRef, Op, Plan};
use cairn_core::platform::Platform;
use cairn_core::store;

use super::measured::{self, Sizes, StepTime};
use super::package::{Package, Use};
use super::{cleanup, context};
use crate::chain::{Chain, MAX_TREES, Tree};
use crate::copy::Copy;
use crate::copy::upper::Upper;
use crate::error::{Cause, Error, StepFailure};
use crate::layer;
use crate::lineage::Lineage;
use crate::logs::Logs;
use crate::owner::{self, LinkOwners};
use crate::progress::{self, Event};
use crate::steps::{Key, Record};
use crate::times::{Comparison, Origins};
use crate::view::{Layer, View};

/// The files of a stage so far.
#[derive(Clone, Debug, Default)]
pub struct Files {
    /// What its steps see.
    pub chain: Chain,
    /// In a layered stage: the layers, lowest first.
    pub layers: Vec<image::Layer>,
}

/// A package being built.
pub struct Build<'a> {
    pub(super) package: &'a Package<'a>,
    pub(super) plan: &'a Plan,
    context: View,
    /// What the steps of each stage give, by place in the plan.
    output: Vec<Output>,
    finished: Vec<Files>,
    /// The stage whose step failed, and its files before that step.
    pub(super) partial: Option<(usize, Files)>,
    pub(super) logs: Logs<'a>,
    /// What has been taken from the store or executed, in order.
    times: Vec<StepTime>,
    /// That of all those steps together.
    pub(super) lineage: Lineage,
    /// The step at hand, counted from 1.
    pub(super) index: usize,

    total: usize,
    /// Those of all steps, and that of the step at hand.
    trails: std::collections::BTreeMap<u32, Digest>,
    trail: Digest,
    /// What the steps have taken so far. `None` if that is not the whole story, or not worth keeping.
    pub(super) sizes: Option<Sizes>,
    /// Keys and trees that the store had, for a garbage collection.
    pub(super) found: Vec<Digest>,
    /// Only what the store has: the first step that would have to be executed ends it.
    pub(super) look: bool,
    /// The tree that each cache mount holds now, by its id.
    pub(super) caches: std::collections::BTreeMap<String, Digest>,
    /// After a look: the step that made each tree and layer.
    pub(super) writers: std::collections::HashMap<Digest, plan::Step>,
}

/// How many layers an image may have: Docker loads no more.
const MAX_LAYERS: usize = 125;

/// What BuildKit leaves behind where a command ran: it mounts something there.
const MOUNT_POINTS: [&[u8]; 3] = [b"dev", b"proc", b"sys"];

/// What a step gives besides its tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Output {
    /// Nothing.
    Tree,
    /// A layer above others.
    Layer,
    /// The only layer of the image.
    SoleLayer,
}

/// The step at hand.
#[derive(Clone, Copy)]
pub struct CurrentStep<'a> {
    /// The stage, by place in the plan.
    pub stage: usize,
    /// The step.
    pub step: &'a plan::Step,
    /// What it gives.
    pub output: Output,
}

/// What a step left in the directory it was given.
pub struct Made {
    /// Owners of links, in a store of an ordinary user.
    pub links: LinkOwners,
    /// What a copy has written whose time is not the same for everybody.
    pub origins: Origins,
    /// Nothing below is removed.
    pub plain: bool,
    /// The CPU time of the step's command, if it could be measured.
    pub command_cpu_time: Option<Duration>,
}

/// The CPU time of this thread, which builds one package at a time.
fn thread_cpu_time() -> Duration {
    rustix::time::clock_gettime(rustix::time::ClockId::ThreadCPUTime).try_into().unwrap_or_default()
}

impl<'a> Build<'a> {
    /// The same as [`Build::new`], but nothing is executed: see [`Build::look`].
    pub fn looking(package: &'a Package<'a>, plan: &'a Plan) -> Self {
        Self { look: true, ..Self::new(package, plan) }
    }

    /// Prepares the build of `plan`.
    pub fn new(package: &'a Package<'a>, plan: &'a Plan) -> Self {
        let engine = package.engine;
        Self {
            package,
            plan,
            context: context::view(package.source, &engine.trees, engine.options.exact_modes),
            output: outputs(plan, package.source),
            finished: Vec::new(),
            partial: None,
            logs: Logs::new(&engine.store, package.source),
            times: Vec::new(),
            lineage: package.engine.builder.with(None),
            index: 0,
            total: plan.stages.iter().map(|stage| stage.steps.len()).sum(),
            trails: cleanup::trails(&package.source.recipe),
            trail: package.definition,
            sizes: (package.source.application.is_none() && !package.name.is_test()).then(Sizes::default),
            found: Vec::new(),
            look: false,
            caches: Default::default(),
            writers: Default::default(),
        }
    }

    /// Executes all stages; gives the files of the last one.
    pub fn run(&mut self) -> Result<Files, Error> {
        self.check_layers()?;
        if let Some(twins) = &self.package.engine.options.twins {
            let purpose = Use::Image(ImageRef::Package(twins.name.clone()));
            twins.layers.iter().try_for_each(|layer| self.hold_for(layer, purpose.clone()))?;
        }
        for stage in 0..self.plan.stages.len() {
            let files = self.stage(stage)?;
            self.finished.push(files);
        }
        Ok(self.finished.pop().unwrap_or_default())
    }

    /// All steps of the plan, those that were not reached without a time.
    pub fn take_times(&mut self) -> Vec<StepTime> {
        let mut times = std::mem::take(&mut self.times);
        let steps = self.plan.stages.iter().enumerate().flat_map(|(stage, planned)| {
            planned.steps.iter().map(move |step| CurrentStep { stage, step, output: Output::Tree })
        });
        for (index, at) in (1..).zip(steps).skip(times.len()) {
            let step = progress::Step { index, ..self.shown(at) };
            times.push(StepTime {
                step,
                place: self.place(at),
                seconds: None,
                cpu_seconds: None,
                cached: false,
            });
        }
        times
    }

    /// Notes and tells that a step is done. It has no record if there was nothing to execute.
    pub(super) fn done(&mut self, at: CurrentStep<'_>, record: Option<&Record>, cached: bool) {
        self.lineage = record.map_or(self.lineage, |record| self.lineage.and(record.lineage));
        let (seconds, cpu_seconds) =
            record.map_or((0.0, Some(0.0)), |record| (record.seconds, record.cpu_seconds));
        let step = self.shown(at);
        let place = self.place(at);
        self.times.push(StepTime { step: step.clone(), place, seconds: Some(seconds), cpu_seconds, cached });
        if self.look {
            return;
        }
        self.package.tell(&match cached {
            true => Event::StepCached { step, seconds },
            false => Event::StepFinished { step, seconds },
        });
    }

    /// What a stage is called.
    pub fn stage_name(&self, stage: usize) -> String {
        let planned = &self.plan.stages[stage];
        planned.name.clone().unwrap_or_else(|| planned.index.to_string())
    }

    fn stage(&mut self, stage: usize) -> Result<Files, Error> {
        let planned = &self.plan.stages[stage];
        let output = self.output[stage];
        let mut files = match &planned.base {
            Base::Scratch => Files::default(),
            Base::Stage(below) => self.finished[*below].clone(),
            Base::Image(image) => self.image(image)?,
        };
        for step in &planned.steps {
            self.index += 1;
            self.trail = self.trails.get(&step.span.start).copied().unwrap_or(self.trail);
            let at = CurrentStep { stage, step, output };
            if let Err(cause) = self.step(at, &mut files) {
                self.partial = Some((stage, files));
                return Err(self.failure(at, cause));
            }
        }
        Ok(files)
    }

    /// Fails at the step that makes one layer too many, before hours go into those before it.
    fn check_layers(&mut self) -> Result<(), Error> {
        let mut layers = 0;
        for (stage, planned) in self.plan.stages.iter().enumerate() {
            let output = self.output[stage];
            if output == Output::Tree {
                continue;
            }
            if let Base::Image(image) = &planned.base {
                layers += self.package.image(image)?.layers.len();
            }
            layers += planned.steps.len();
            if layers > MAX_LAYERS {
                let first = planned.steps.len().saturating_sub(layers - MAX_LAYERS);
                let Some(step) = planned.steps.get(first) else { continue };
                return Err(self.failure(CurrentStep { stage, step, output }, Cause::Layers(MAX_LAYERS)));
            }
        }
        Ok(())
    }

    fn failure(&self, at: CurrentStep<'_>, cause: Cause) -> Error {
        let place = self.place(at);
        let log = self.logs.latest().filter(|_| matches!(cause, Cause::Command { .. }));
        Error::Step(Box::new(StepFailure {
            package: self.package.name.clone(),
            stage: self.stage_name(at.stage),
            place,
            text: at.step.text.clone(),
            cause,
            tail: log.as_deref().map(crate::logs::tail).unwrap_or_default(),
            log,
        }))
    }

    /// Where the step stands, as `path:line`.
    pub fn place(&self, at: CurrentStep<'_>) -> String {
        format!("{}:{}", self.package.source.recipe.path, at.step.line)
    }

    /// The step as progress shows it.
    pub fn shown(&self, at: CurrentStep<'_>) -> progress::Step {
        progress::Step {
            package: self.package.name.clone(),
            stage: self.stage_name(at.stage),
            index: self.index,
            total: self.total,
            text: cairn_core::text::redact(&at.step.text),
        }
    }

    /// The files of an image that is not made here.
    fn image(&self, wanted: &ImageRef) -> Result<Files, Error> {
        let image = self.package.image(wanted)?;
        let mut files = Files { chain: Chain::default(), layers: image.layers.clone() };
        for layer in &image.layers {
            self.hold_for(&layer.digest, Use::Image(wanted.clone()))?;
            files.chain.push(self.package.engine.trees.of_layer(&layer.digest)?);
        }
        Ok(files)
    }

    /// Claims a tree that the step at hand makes or takes from the store.
    pub(super) fn hold(&self, tree: &Digest) -> Result<(), store::Error> {
        if !self.look && !self.package.engine.options.discard_steps {
            self.package.engine.store.keep_begun(&self.package.attempt(), tree)?;
        }
        self.hold_for(tree, Use::Step(self.trail))
    }

    fn hold_for(&self, tree: &Digest, purpose: Use) -> Result<(), store::Error> {
        // `gc` looks at builds, and must work on a full disk.
        self.package.hold(tree, purpose).or_else(|error| if self.look { Ok(()) } else { Err(error) })
    }

    /// The chain that `from` means, except for the context.
    pub fn chain_of(&self, from: &CopyFrom) -> Result<Option<Chain>, Cause> {
        match from {
            CopyFrom::Context => Ok(None),
            CopyFrom::Stage(stage) => Ok(Some(self.finished[*stage].chain.clone())),
            CopyFrom::Image(image) => match self.image(image) {
                Ok(files) => Ok(Some(files.chain)),
                Err(Error::Store(error)) => Err(error.into()),
                Err(Error::Files(error)) => Err(error.into()),
                Err(error) => Err(std::io::Error::other(error.to_string()).into()),
            },
        }
    }

    /// What a person calls it.
    pub fn origin(&self, from: &CopyFrom) -> String {
        match from {
            CopyFrom::Context if self.package.source.application.is_some() => "the build context".to_owned(),
            CopyFrom::Context => "the package's directory".to_owned(),
            CopyFrom::Stage(stage) => format!("stage {}", self.stage_name(*stage)),
            CopyFrom::Image(image) => image.to_string(),
        }
    }

    /// The view of `from`.
    pub fn view_of(&self, chain: Option<&Chain>) -> Result<View, Cause> {
        match chain {
            None => Ok(self.context.clone()),
            Some(chain) => Ok(self.package.engine.trees.view(chain)?),
        }
    }

    /// Adds to `key` what `sources` of `chain` (or the context) can give.
    pub fn add_sources(&self, key: &mut Key, chain: Option<&Chain>, sources: &[String]) -> Result<(), Cause> {
        match chain {
            None if self.package.source.application.is_some() => {
                context::add_reached(key, sources, &self.package.source.files);
            }
            None => context::add_sources(key, sources, &self.context)?,
            Some(chain) => {
                key.digests(&chain.ids());
            }
        }
        Ok(())
    }

    fn step(&mut self, at: CurrentStep<'_>, files: &mut Files) -> Result<(), Cause> {
        if files.chain.trees().len() > MAX_TREES {
            files.chain = self.flatten(&files.chain)?;
        }
        match &at.step.op {
            Op::Run(run) => self.run_step(at, run, files),
            Op::Copy(copy) => self.copy_step(at, copy, files),
            Op::Fetch(fetch) => self.fetch_step(at, fetch, files),
            Op::Mkdir(mkdir) => self.mkdir_step(at, mkdir, files),
        }
    }

    /// One tree with all files of a chain.
    fn flatten(&mut self, chain: &Chain) -> Result<Chain, Cause> {
        let id = Key::new("flatten 1").digests(&chain.ids()).finish();
        let trees = &self.package.engine.trees;
        self.hold(&id)?;
        if !trees.has(&id) {
            self.may_execute()?;
            self.copy_as_tree(&trees.view(chain)?, "/", "a chain".to_owned(), &id)?;
        }
        self.found.push(id);
        Ok(Chain::of(id))
    }

    /// Copies `path` of `from` into the empty directory `root`. `origin` is what a message calls `from`.
    pub(super) fn copy_alone(
        &self,
        from: &View,
        path: &str,
        origin: String,
        root: &Path,
    ) -> Result<LinkOwners, Cause> {
        let mut upper = Upper::new(root.to_owned(), &self.package.engine.trees.nothing())?;
        Copy::plain(origin, &[path.to_owned()], "/").run(from, &mut upper)?;
        Ok(upper.finish()?)
    }

    /// The same into the store, as the tree `id`.
    pub(super) fn copy_as_tree(
        &self,
        from: &View,
        path: &str,
        origin: String,
        id: &Digest,
    ) -> Result<(), Cause> {
        let tmp = self.package.engine.store.tmp_dir()?;
        let root = tmp.new_tree()?;
        Ok(self.package.engine.trees.commit(&root, id, self.copy_alone(from, path, origin, &root)?)?)
    }

    /// The platform on which the commands of a stage run.
    pub(super) fn platform(&self, stage: usize) -> Platform {
        if self.plan.stages[stage].is_cross { Platform::Amd64 } else { self.package.engine.tree.platform }
    }

    /// The key of a result that has this build's date.
    pub(super) fn dated(&self, key: Digest) -> Digest {
        match self.package.source.date() {
            0 => key,
            date => Key::new("dated 1").digest(&key).number(date).finish(),
        }
    }

    /// Takes the result of `key` from the store, or makes it: `make` fills an empty
    /// directory that then becomes a tree on top of `files`.
    pub fn produce(
        &mut self,
        at: CurrentStep<'_>,
        key: Digest,
        files: &mut Files,
        make: impl FnOnce(&mut Self, &Path) -> Result<Made, Cause>,
    ) -> Result<(), Cause> {
        let (engine, is_run) = (self.package.engine, matches!(at.step.op, Op::Run(_)));
        let reuses = engine.reuses(self.package.name);
        let (mut known, mut _turn) = (self.known(&key)?, None);
        if known.is_none() && is_run && reuses && !self.look {
            // Packages that begin alike run the command once, and so go on from the same tree.
            _turn = Some(self.package.take_turn("step", &key)?);
            known = self.known(&key)?;
        }
        if let Some(record) = known {
            if self.look {
                let ids = record.layer.map(|(layer, _)| layer).into_iter().chain([record.tree]);
                self.writers.extend(ids.map(|id| (id, at.step.clone())));
            }
            self.sizes = self.sizes.filter(|_| !is_run);
            self.done(at, Some(&record), true);
            self.found.extend([key, Origins::key(&record.tree)]);
            add(files, &record);
            return Ok(());
        }
        self.may_execute()?;
        let (started, cpu_before) = (Instant::now(), thread_cpu_time());
        self.package.tell(&Event::StepStarted(self.shown(at)));
        let tmp = engine.store.tmp_dir()?;
        let root = tmp.new_tree()?;
        let begun = SystemTime::now();
        let made = make(self, &root)?;
        layer::postdate(&root, begun, self.package.source.date())?;
        if is_run {
            add_mount_points(&root, &engine.trees.view(&files.chain)?)?;
        }
        // Two runs of a command can leave different files. Later steps have the tree's name in their keys, so with
        // a name of its own, none of them is reused on files that it never saw.
        let tree = if reuses && !is_run { key } else { fresh(&key) };
        let twins = engine.options.twins.as_ref().filter(|_| is_run);
        let lineage = engine.builder.with(twins.map(|twins| twins.image));
        let mut record =
            Record { tree, plain: made.plain, layer: None, seconds: 0.0, cpu_seconds: None, lineage };
        if at.output != Output::Tree {
            let layer = self.layer(at, &root, &made, &files.chain)?;
            record.layer = Some((layer.digest, layer.size));
            if at.output == Output::SoleLayer {
                record.tree = layer.digest;
            }
        }
        if self.keeps_origins(at) {
            engine.store.put_step(&Origins::key(&record.tree), &made.origins.encode())?;
        }
        if let Some(sizes) = &mut self.sizes {
            sizes.steps += measured::disk_usage(&root);
        }
        self.hold(&record.tree)?;
        engine.trees.commit(&root, &record.tree, made.links)?;
        record.seconds = started.elapsed().as_secs_f64();
        let own_cpu_time = thread_cpu_time().saturating_sub(cpu_before);
        record.cpu_seconds = made.command_cpu_time.map(|command| (command + own_cpu_time).as_secs_f64());
        engine.store.put_step(&key, &record.encode())?;
        self.found.extend([key, Origins::key(&record.tree)]);
        add(files, &record);
        self.done(at, Some(&record), false);
        Ok(())
    }

    /// Whether a step notes what its files are copies of. Applications often copy a file both directly and through
    /// another stage, so all their stages do.
    pub(super) fn keeps_origins(&self, at: CurrentStep<'_>) -> bool {
        match (&at.step.op, at.output) {
            (Op::Run(_), _) | (_, Output::SoleLayer) => false,
            (_, Output::Layer) => true,
            (_, Output::Tree) => self.package.source.application.is_some(),
        }
    }

    /// Fails if this is only a look at what the store has.
    pub(super) fn may_execute(&self) -> Result<(), Cause> {
        if self.look { Err(Cause::NotRun) } else { Ok(()) }
    }

    /// The layer that the tree at `root` on top of `chain` is.
    fn layer(
        &self,
        at: CurrentStep<'_>,
        root: &Path,
        made: &Made,
        chain: &Chain,
    ) -> Result<image::Layer, Cause> {
        let engine = self.package.engine;
        let below = engine.trees.view(chain)?;
        layer::settle(root, &below)?;
        if at.output == Output::SoleLayer {
            layer::forget_times(root)?;
        } else if !is_linked(&at.step.op) {
            let alone = Layer::tree(root.to_owned(), made.links.clone(), true);
            let alone = engine.trees.nothing().under(Arc::new(alone));
            let origins = (!matches!(at.step.op, Op::Run(_))).then_some(&made.origins);
            let ids = chain.ids();
            let mut files = Comparison::new(&engine.store, &ids, origins);
            layer::prune(&alone, &below, &mut files)?;
        }
        let owners = engine.trees.ownership().owners(made.links.clone());
        Ok(layer::pack(&engine.store, root, &owners, self.package.source.date())?)
    }

    /// The record of a step whose tree and layer are still there.
    pub(super) fn known(&self, key: &Digest) -> Result<Option<Record>, Cause> {
        let engine = self.package.engine;
        if !engine.reuses(self.package.name) {
            return Ok(None);
        }
        let record = engine.store.get_step(key)?.and_then(|bytes| Record::decode(&bytes));
        record.iter().try_for_each(|record| self.hold(&record.tree))?;
        Ok(record.filter(|record| {
            engine.trees.has(&record.tree)
                && record.layer.is_none_or(|(digest, _)| engine.store.has_blob(&digest))
        }))
    }
}

/// Makes the directories that a command found and that are not in its files.
fn add_mount_points(root: &Path, below: &View) -> Result<(), Cause> {
    let meta = fs::symlink_metadata(root)?;
    owner::with_mode(root, &meta, 0o700, || {
        let mut upper = Upper::resume(root.to_owned(), below);
        for path in MOUNT_POINTS {
            upper.make_directories(path, (0, 0))?;
        }
        upper.finish()?;
        Ok(())
    })
}

/// Whether a step makes its layer without a look at the files below it. A linked copy with
/// permissions is an ordinary one, as in BuildKit.
pub fn is_linked(op: &Op) -> bool {
    match op {
        Op::Copy(copy) => copy.link && copy.chmod.is_none(),
        Op::Fetch(fetch) => fetch.link && fetch.chmod.is_none(),
        Op::Run(_) | Op::Mkdir(_) => false,
    }
}

/// A name for another result of the same step: the tree that is there must not be
/// taken for it.
pub(super) fn fresh(key: &Digest) -> Digest {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let now = UNIX_EPOCH.elapsed().unwrap_or_default();
    let count = COUNT.fetch_add(1, Ordering::Relaxed);
    Key::new("again")
        .digest(key)
        .number(now.as_nanos() as u64)
        .number(std::process::id())
        .number(count)
        .finish()
}

/// What the steps of each stage give. If the plan ends with the stage that becomes the image, they give layers, and a
/// build of the whole package takes them as they are.
fn outputs(plan: &Plan, package: &cairn_core::tree::Package) -> Vec<Output> {
    let mut output = vec![Output::Tree; plan.stages.len()];
    if plan.stages.last().is_some_and(|stage| stage.index + 1 == package.recipe.stages.len()) {
        let layered = crate::drivers::layered(plan);
        let steps: usize = layered.iter().map(|stage| plan.stages[*stage].steps.len()).sum();
        // Unpacking a layer drops its dates, so a dated one is never its own tree.
        let is_sole = steps == 1 && plan.stages[layered[0]].base == Base::Scratch && package.date() == 0;
        for stage in layered {
            output[stage] = if is_sole { Output::SoleLayer } else { Output::Layer };
        }
    }
    output
}

fn add(files: &mut Files, record: &Record) {
    files.chain.push(Tree { id: record.tree, plain: record.plain });
    files.layers.extend(record.layer.map(|(digest, size)| image::Layer { digest, size }));
}
