//! The evaluation: one stage after the other, one instruction after the other.
//!
//! The rules are BuildKit's: `ENV` and `ARG` live in one list of variables; a stage
//! built on another inherits that list; a line sees the values from before it.
//!
//! Where versions of BuildKit word the history differently, the older wording is used
//! (that of 0.13, in Docker 26): `EXPOSE map[80/tcp:{}]` and not `EXPOSE [80/tcp]`, and
//! `ARG X` without the value that comes from elsewhere. [`crate::lint`] warns of both
//! in the stage that becomes the image.

mod files;
mod run;

use std::collections::{BTreeMap, HashMap};

use super::env::{self, Env, Expander, Mirror};
use super::quote::{go_set, plain_list, quoted_list};
use super::stages::{Origin, Stages};
use super::state::State;
use super::{
    Base, CopyFrom, DEBIAN_MIRROR, Fetch, ImageRef, MountKind, Op, Plan, PlannedStage, Registry, SourceUrl,
    Step, ports, signal,
};
use crate::containerfile::{Arg, Command, Error, Instruction, Kind, Pair, Recipe, Span, Word};
use crate::digest::Digest;
use crate::image::{Config, DEFAULT_PATH, History};
use crate::path;
use crate::platform::Platform;
use run::with_shell;

/// No value of a variable is longer, in bytes. Linux hands no program more than 128 KiB.
const MAX_VALUE: usize = 1 << 20;

/// Evaluates a recipe up to `target`, a stage by name or number; the last if `None`.
///
/// `args` are what stock engines take as `--build-arg`. `SOURCE_DATE_EPOCH` is always 0 in a package.
/// `base` gives the configuration of an image that is not made here; `None` is an
/// error at the line that names it.
pub fn plan(
    recipe: &Recipe,
    target: Option<&str>,
    args: &BTreeMap<String, String>,
    base: &dyn Fn(&ImageRef) -> Option<Config>,
) -> Result<Plan, Error> {
    let expander = Expander::new(recipe);
    let stages = Stages::new(recipe);
    let target = find_target(recipe, &stages, target)?;
    let globals = globals(&expander, args)?;
    let needed = stages.needed(&expander, &globals, args, target)?;
    let places = needed.iter().enumerate().map(|(place, (index, _))| (*index, place)).collect();
    let mut planner = Planner { recipe, expander, stages, args, globals, places, states: Vec::new() };
    let mut planned = Vec::new();
    for (index, origin) in needed {
        let (state, base) = planner.begin(index, origin, base)?;
        let (state, steps) = planner.stage(index, state)?;
        let name = recipe.stages[index].name.clone();
        planned.push(PlannedStage {
            name,
            index,
            base,
            steps,
            config: state.config(),
            is_cross: state.is_cross,
        });
        planner.states.push(state);
    }
    // A stage on the way becomes no image.
    if target == recipe.stages.len() - 1 {
        planner.refuse_mirror_in_image()?;
    }
    if let Some(target) = planned.last_mut() {
        target.config.history = planner.history();
    }
    Ok(Plan { stages: planned, undefined: planner.expander.undefined.into_inner() })
}

/// What must exist before a recipe can be built.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Needs {
    /// Images, each once, with the line that names it first.
    pub images: BTreeMap<ImageRef, Span>,
    /// Files from the network, each checksum once.
    pub sources: BTreeMap<Digest, Source>,
}

/// A file from the network.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    pub url: SourceUrl,
    pub span: Span,
}

/// The images and sources that the last stage needs, without building anything.
///
/// Variables that a base image sets are not known yet; a source must not depend on
/// them.
pub fn needs(recipe: &Recipe, args: &BTreeMap<String, String>) -> Result<Needs, Error> {
    Ok(Needs::of(recipe, &plan(recipe, None, args, &|_| Some(Config::scratch("amd64")))?))
}

impl Needs {
    pub(crate) fn of(recipe: &Recipe, plan: &Plan) -> Needs {
        let mut needs = Needs::default();
        for stage in &plan.stages {
            if let Base::Image(image) = &stage.base {
                let span = recipe.stages[stage.index].base.span();
                needs.images.entry(image.clone()).or_insert(span);
            }
            for step in &stage.steps {
                needs.step(step);
            }
        }
        needs
    }

    fn step(&mut self, step: &Step) {
        let froms: Vec<&CopyFrom> = match &step.op {
            Op::Copy(copy) => vec![&copy.from],
            Op::Run(run) => run.mounts.iter().filter_map(|mount| mount.from()).collect(),
            Op::Fetch(Fetch { source, checksum, .. }) => {
                let source = Source { url: source.clone(), span: step.span };
                self.sources.entry(*checksum).or_insert(source);
                Vec::new()
            }
            Op::Mkdir(_) => Vec::new(),
        };
        for from in froms {
            if let CopyFrom::Image(image) = from {
                self.images.entry(image.clone()).or_insert(step.span);
            }
        }
    }
}

impl super::RunMount {
    /// Whose files are mounted, if any.
    pub fn from(&self) -> Option<&CopyFrom> {
        match &self.kind {
            MountKind::Bind { from, .. } => Some(from),
            MountKind::Cache { from, .. } => from.as_ref(),
            MountKind::Tmpfs { .. } => None,
        }
    }
}

/// The place in the recipe of the stage with this name or number.
pub(crate) fn stage_index(recipe: &Recipe, target: &str) -> Result<usize, Error> {
    find_target(recipe, &Stages::new(recipe), Some(target))
}

/// What a word means in a `FROM` line.
pub fn expand_global(recipe: &Recipe, args: &BTreeMap<String, String>, word: &Word) -> Result<String, Error> {
    let expander = Expander::new(recipe);
    expander.word(word, &globals(&expander, args)?, Mirror::Forbidden)
}

fn find_target(recipe: &Recipe, stages: &Stages<'_>, target: Option<&str>) -> Result<usize, Error> {
    let Some(target) = target else { return Ok(recipe.stages.len() - 1) };
    let number = target.parse().ok().filter(|number| *number < recipe.stages.len());
    stages.by_name(target).or(number).ok_or_else(|| {
        let names: Vec<&str> = recipe.stages.iter().filter_map(|stage| stage.name.as_deref()).collect();
        let last = recipe.stages.last().map(|stage| stage.span).unwrap_or_default();
        let expected = if names.is_empty() {
            format!("a stage with that name, as in FROM … AS {target}")
        } else {
            format!("one of {}", names.join(" "))
        };
        recipe.error(last, format!("there is no stage {target:?}"), expected)
    })
}

/// Predefined arguments, then those in front of the first `FROM`.
fn globals(expander: &Expander<'_>, args: &BTreeMap<String, String>) -> Result<Env, Error> {
    let mut env = Env::default();
    // An emulated build must see what a native one sees, so both sides are the target.
    let platform = Platform::of(args);
    for side in ["BUILD", "TARGET"] {
        for (what, value) in [
            ("PLATFORM", platform.as_str()),
            ("OS", "linux"),
            ("OSVERSION", ""),
            ("ARCH", platform.architecture()),
            ("VARIANT", ""),
        ] {
            env.set(&format!("{side}{what}"), value);
        }
    }
    for arg in &expander.recipe.global_args {
        if arg.name == DEBIAN_MIRROR {
            continue;
        }
        match (build_arg(expander.recipe, args, &arg.name), &arg.default) {
            (Some(value), _) => env.set(&arg.name, value),
            (None, Some(word)) => {
                let value = expander.word(word, &env, Mirror::Forbidden)?;
                env.set(&arg.name, &value);
            }
            (None, None) => {}
        }
    }
    Ok(env)
}

/// A value given from outside. Only an application can choose the epoch that its commands see.
fn build_arg<'a>(recipe: &Recipe, args: &'a BTreeMap<String, String>, name: &str) -> Option<&'a str> {
    match (name, args.get(name)) {
        (_, Some(given)) if recipe.is_application => Some(given),
        ("SOURCE_DATE_EPOCH", _) => Some("0"),
        (_, given) => given.map(String::as_str),
    }
}

/// What an instruction does to the files, and its line in the history.
type Effect = (Option<Op>, String);

pub(super) struct Planner<'a> {
    pub recipe: &'a Recipe,
    pub expander: Expander<'a>,
    pub stages: Stages<'a>,
    args: &'a BTreeMap<String, String>,
    globals: Env,
    /// Where in the plan a stage of the recipe is.
    places: HashMap<usize, usize>,
    /// How each stage of the plan ended.
    states: Vec<State>,
}

impl Planner<'_> {
    pub fn refuse<T>(
        &self,
        span: Span,
        message: impl Into<String>,
        expected: impl Into<String>,
    ) -> Result<T, Error> {
        Err(Error::new(&self.recipe.path, &self.recipe.text, span, message, expected))
    }

    /// Reads `text`, which `word` has become. The error of `read` says what would be right.
    pub fn read<T>(
        &self,
        word: &Word,
        text: &str,
        complaint: &str,
        read: impl Fn(&str) -> Result<T, &'static str>,
    ) -> Result<T, Error> {
        read(text).or_else(|expected| self.refuse(word.span(), format!("{text:?} {complaint}"), expected))
    }

    /// A word that names a directory.
    fn directory(&self, state: &State, word: &Word) -> Result<String, Error> {
        let path = self.word(state, word)?;
        if path.is_empty() {
            return self.refuse(word.span(), format!("{} is empty here", word.text), "a directory");
        }
        Ok(path)
    }
    /// A word that must not name a mirror.
    pub fn word(&self, state: &State, word: &Word) -> Result<String, Error> {
        self.expander.word(word, &state.env, state.mirror_rule())
    }

    /// The place in the plan of a stage of the recipe.
    pub fn place(&self, index: usize) -> usize {
        *self.places.get(&index).expect("a stage that is referred to is needed")
    }

    /// Refuses copies that would fill the memory.
    pub fn spend(&self, span: Span, size: usize) -> Result<(), Error> {
        if self.expander.meter.spend(size) {
            return Ok(());
        }
        let message = "the variables and labels of all stages grow too large";
        self.refuse(span, message, "at most 64 MiB in one file")
    }

    /// The whole history of the last stage, oldest first.
    fn history(&mut self) -> Vec<History> {
        let mut parts = Vec::new();
        let mut next = self.states.len().checked_sub(1);
        while let Some(place) = next {
            parts.push(std::mem::take(&mut self.states[place].history));
            next = self.states[place].base;
        }
        parts.into_iter().rev().flatten().collect()
    }

    /// The state in front of the first line of a stage.
    fn begin(
        &self,
        index: usize,
        origin: Origin,
        base: &dyn Fn(&ImageRef) -> Option<Config>,
    ) -> Result<(State, Base), Error> {
        let span = self.recipe.stages[index].base.span();
        let (mut state, base) = match origin {
            Origin::Scratch => {
                (State::on_image(Config::scratch(Platform::of(self.args).architecture())), Base::Scratch)
            }
            Origin::Stage(stage) => {
                let place = self.place(stage);
                self.spend(span, 2 * self.states[place].size())?;
                (self.states[place].heir(place), Base::Stage(place))
            }
            Origin::Image(image) => {
                let config = base(&image).ok_or_else(|| {
                    self.recipe.error(span, format!("image {image} is not there"), "a built image")
                })?;
                if !config.on_build.is_empty() {
                    let message = format!("image {image} has ONBUILD lines, which cairn does not run");
                    return self.refuse(span, message, "another base, or COPY --from for its files");
                }
                let is_cross = self.recipe.is_application
                    && self.recipe.stages[index].is_for_builder()
                    && config.architecture == Platform::Amd64.architecture()
                    && Platform::of(self.args) != Platform::Amd64;
                (State { is_cross, ..State::on_image(config) }, Base::Image(image))
            }
        };
        if !state.variables.has("PATH") {
            state.variables.push("PATH", DEFAULT_PATH.to_owned());
        }
        for (name, entry) in state.variables.iter() {
            state.env.set(name, env::split(entry).1);
        }
        Ok((state, base))
    }

    fn stage(&self, index: usize, mut state: State) -> Result<(State, Vec<Step>), Error> {
        let mut steps = Vec::new();
        let stage = &self.recipe.stages[index];
        // Lines are counted on from the instruction before.
        let (mut at, mut line) = (0, 1);
        for instruction in &stage.instructions {
            self.spend(instruction.span, state.repeated())?;
            let Some(op) = self.instruction(index, &mut state, instruction)? else { continue };
            let start = instruction.span.start as usize;
            line += self.recipe.text[at..start].matches('\n').count() as u32;
            at = start;
            steps.push(Step { span: instruction.span, line, text: instruction.text.clone(), op });
        }
        Ok((state, steps))
    }

    /// Applies one line to `state`, and notes it in the history. Returns what it does to the files.
    fn instruction(&self, index: usize, state: &mut State, line: &Instruction) -> Result<Option<Op>, Error> {
        let (op, created_by) = match &line.kind {
            Kind::Run(run) => run::run(self, state, index, line, run)?,
            Kind::Copy(copy) => files::copy(self, state, index, copy)?,
            Kind::Add(add) => files::add(self, state, add)?,
            Kind::Workdir(word) => self.workdir(state, word)?,
            Kind::Arg(args) => (None, self.arg(state, args, line.span)?),
            Kind::Env(pairs) => (None, self.env(state, pairs)?),
            Kind::Label(pairs) => (None, self.label(state, pairs)?),
            Kind::User(word) => {
                state.config.user = self.word(state, word)?;
                self.read(word, &state.config.user, "is not a user", super::Account::for_process)?;
                (None, format!("USER {}", state.config.user))
            }
            Kind::Expose(words) => (None, self.expose(state, words)?),
            Kind::Volume(words) => {
                let paths =
                    words.iter().map(|word| self.directory(state, word)).collect::<Result<Vec<_>, _>>()?;
                state.config.volumes.extend(paths.clone());
                (None, format!("VOLUME {}", plain_list(&paths)))
            }
            Kind::StopSignal(word) => (None, self.stop_signal(state, word)?),
            Kind::Shell(shell) => {
                state.config.shell = Some(shell.clone());
                (None, format!("SHELL {}", plain_list(shell)))
            }
            Kind::Healthcheck(check) => {
                state.config.healthcheck = Some(check.clone());
                (None, format!("HEALTHCHECK {}", super::quote::healthcheck(check)))
            }
            Kind::Maintainer(author) => {
                state.config.author.clone_from(author);
                (None, format!("MAINTAINER {author}"))
            }
            Kind::Cmd(command) => (None, cmd(state, command)),
            Kind::Entrypoint(command) => (None, entrypoint(state, command)),
        };
        if let Some(Op::Fetch(Fetch { source: SourceUrl::Registry { .. }, .. })) = op {
            state.from_registry = Some(line.span);
        }
        state.history.push(History {
            created_by,
            comment: super::state::COMMENT.to_owned(),
            empty_layer: op.is_none(),
        });
        Ok(op)
    }

    fn workdir(&self, state: &mut State, word: &Word) -> Result<Effect, Error> {
        let path = self.directory(state, word)?;
        // BuildKit keeps one `/` at the end, in the configuration and in the history.
        let shortest = path::absolute(&path);
        let is_shortest = path == shortest || shortest != "/" && path == format!("{shortest}/");
        if path.starts_with('/') && !is_shortest {
            let message = format!("{path:?} is not the shortest way to write this directory");
            let expected = format!("{shortest}: engines record other spellings differently");
            return self.refuse(word.span(), message, expected);
        }
        let absolute = path::join(state.cwd(), &path);
        let op = files::mkdir(self, state, &absolute, word)?;
        state.config.working_dir = if path.starts_with('/') { path } else { absolute };
        Ok((op, format!("WORKDIR {}", state.config.working_dir)))
    }

    fn arg(&self, state: &mut State, args: &[Arg], span: Span) -> Result<String, Error> {
        let mut shown = Vec::new();
        // Older engines expand a whole line with the values from before it, newer ones
        // one argument after the other.
        let mut before: HashMap<&str, Option<String>> = HashMap::new();
        for arg in args {
            if arg.name == DEBIAN_MIRROR {
                state.mirror = Some(span);
                state.args.set(&arg.name, None);
                shown.push(arg.name.clone());
                continue;
            }
            let default = arg.default.as_ref().map(|word| {
                let value = self.variable(state, word)?;
                let old =
                    |name: &str| before.get(name).map_or_else(|| state.env.get(name), |old| old.as_deref());
                if !before.is_empty() && self.expander.word_from(word, &old, state.mirror_rule())? != value {
                    let message = "an argument that refers to another on the same line";
                    return self.refuse(word.span(), message, "an ARG line for each");
                }
                Ok(value)
            });
            let default = default.transpose()?;
            shown.push(match &default {
                Some(value) => format!("{}={value}", arg.name),
                None => arg.name.clone(),
            });
            let given = build_arg(self.recipe, self.args, &arg.name).map(str::to_owned);
            let default = default.or_else(|| self.global(state, &arg.name).map(str::to_owned));
            if let Some(registry) = Registry::of_argument(&arg.name) {
                state.registries.retain(|declared| *declared != registry);
                state.registries.extend(default.is_none().then_some(registry));
            }
            let value = given.or(default);
            if let Some(value) = &value {
                before.entry(&arg.name).or_insert_with(|| state.env.get(&arg.name).map(str::to_owned));
                state.env.set(&arg.name, value);
            }
            state.args.set(&arg.name, value);
        }
        Ok(format!("ARG {}", shown.join(" ")))
    }

    /// A global argument as a stage sees it. Scripts compare these with the target's to choose a compiler.
    fn global(&self, state: &State, name: &str) -> Option<&str> {
        match name {
            "BUILDARCH" if state.is_cross => Some(Platform::Amd64.architecture()),
            "BUILDPLATFORM" if state.is_cross => Some(Platform::Amd64.as_str()),
            _ => self.globals.get(name),
        }
    }

    /// The value of a variable, which others may multiply.
    fn variable(&self, state: &State, word: &Word) -> Result<String, Error> {
        let value = self.word(state, word)?;
        if value.len() > MAX_VALUE {
            let message = format!("a variable with a value of {} bytes", value.len());
            return self.refuse(word.span(), message, "at most 1 MiB");
        }
        Ok(value)
    }

    /// All pairs see the values from before the line.
    fn pairs(&self, state: &State, pairs: &[Pair]) -> Result<Vec<(String, String)>, Error> {
        let expand = |pair: &Pair| {
            let key = self.word(state, &pair.key)?;
            if key.is_empty() {
                let message = format!("the name {} is empty here", pair.key.text);
                return self.refuse(pair.key.span(), message, "KEY=VALUE");
            }
            Ok((key, self.variable(state, &pair.value)?))
        };
        pairs.iter().map(expand).collect()
    }

    fn env(&self, state: &mut State, pairs: &[Pair]) -> Result<String, Error> {
        let mut shown = "ENV".to_owned();
        for ((name, value), pair) in self.pairs(state, pairs)?.into_iter().zip(pairs) {
            if name.contains('=') {
                let message = "the name of a variable contains =";
                return self.refuse(pair.key.span(), message, "NAME=VALUE");
            }
            let entry = format!("{name}={value}");
            shown += &format!(" {entry}");
            state.env.set(&name, &value);
            state.variables.set(&name, entry);
        }
        Ok(shown)
    }

    fn label(&self, state: &mut State, pairs: &[Pair]) -> Result<String, Error> {
        let mut shown = "LABEL".to_owned();
        for (key, value) in self.pairs(state, pairs)? {
            shown += &format!(" {key}={value}");
            state.config.labels.insert(key, value);
        }
        Ok(shown)
    }

    fn expose(&self, state: &mut State, words: &[Word]) -> Result<String, Error> {
        let mut found = Vec::new();
        for word in words {
            for text in self.expander.split(word, &state.env, state.mirror_rule())? {
                let ports = self.read(word, &text, "is not a port", ports::parse)?;
                self.spend(word.span(), 100 * ports.len())?;
                found.extend(ports);
            }
        }
        let shown = format!("EXPOSE {}", go_set(&found));
        state.config.exposed_ports.extend(found);
        Ok(shown)
    }

    fn stop_signal(&self, state: &mut State, word: &Word) -> Result<String, Error> {
        let signal = self.word(state, word)?;
        if !signal::is_signal(&signal) {
            let message = format!("{signal:?} is not a signal");
            return self.refuse(word.span(), message, "a name such as SIGTERM, or a number");
        }
        Ok(format!("STOPSIGNAL {}", state.config.stop_signal.insert(signal)))
    }

    /// `ARG DEBIAN_MIRROR` in the image would put somebody's mirror into its history.
    fn refuse_mirror_in_image(&self) -> Result<(), Error> {
        let Some(state) = self.states.last() else { return Ok(()) };
        let (span, line) = match (state.mirror, state.from_registry) {
            (Some(span), _) => (span, "ARG DEBIAN_MIRROR"),
            (None, Some(span)) => (span, "this ADD"),
            (None, None) => return Ok(()),
        };
        let expected = format!("{line} in another stage, whose files are copied into this one");
        self.refuse(span, "download in an earlier stage, or the image would record your mirror", expected)
    }
}

fn command(state: &State, command: &Command) -> Vec<String> {
    match command {
        Command::Shell(text) => with_shell(state, text),
        Command::Exec(argv) => argv.clone(),
    }
}

fn cmd(state: &mut State, line: &Command) -> String {
    let argv = command(state, line);
    state.config.cmd = (!argv.is_empty()).then(|| argv.clone());
    state.config.args_escaped = true;
    state.cmd_set = true;
    format!("CMD {}", quoted_list(&argv))
}

/// A new entry point makes an inherited `CMD` meaningless.
fn entrypoint(state: &mut State, line: &Command) -> String {
    let argv = command(state, line);
    state.config.entrypoint = (!argv.is_empty()).then(|| argv.clone());
    if !state.cmd_set {
        state.config.cmd = None;
    }
    format!("ENTRYPOINT {}", quoted_list(&argv))
}
