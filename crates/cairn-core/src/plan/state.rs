//! What a stage hands from one line to the next, and to the stages built on it.

use super::Registry;
use super::env::{self, Env, Listed, Mirror};
use crate::containerfile::Span;
use crate::image::{Config, History};

/// What BuildKit writes beside every line of history.
pub(super) const COMMENT: &str = "buildkit.dockerfile.v0";

/// What is known at a line of a stage.
#[derive(Debug, Default)]
pub(super) struct State {
    /// Without variables and history, which are kept beside it.
    pub config: Config,
    /// `NAME=value` as the image will have them.
    pub variables: Listed<String>,
    pub env: Env,
    /// `ARG`s declared so far, those of the base stage first.
    pub args: Listed<Option<String>>,
    /// Where `ARG DEBIAN_MIRROR` was declared.
    pub mirror: Option<Span>,
    /// Those whose `ARG` was declared without a value.
    pub registries: Vec<Registry>,
    /// An `ADD` that stock engines record with the address of a mirror.
    pub from_registry: Option<Span>,
    /// `CMD` was given in this very stage.
    pub cmd_set: bool,
    /// What this stage adds to the history of the one it is built on.
    pub history: Vec<History>,
    /// That stage, by its place in the plan.
    pub base: Option<usize>,
    /// See [`super::PlannedStage::is_cross`].
    pub is_cross: bool,
}

impl State {
    /// The first state of a stage on an image.
    pub fn on_image(mut config: Config) -> Self {
        let mut variables = Listed::default();
        for entry in std::mem::take(&mut config.env) {
            variables.push(env::split(&entry).0, entry.clone());
        }
        let history = std::mem::take(&mut config.history);
        Self { config, variables, history, ..Self::default() }
    }

    /// The first state of a stage on this one, which is at `place` in the plan.
    pub fn heir(&self, place: usize) -> Self {
        Self {
            config: self.config.clone(),
            variables: self.variables.clone(),
            env: self.env.clone(),
            args: self.args.clone(),
            mirror: self.mirror,
            registries: self.registries.clone(),
            from_registry: self.from_registry,
            cmd_set: false,
            history: Vec::new(),
            base: Some(place),
            is_cross: self.is_cross,
        }
    }

    /// How much memory an heir takes, roughly.
    pub fn size(&self) -> usize {
        let Config { labels, volumes, exposed_ports, cmd, entrypoint, .. } = &self.config;
        let labels = labels.iter().map(|(key, value)| 100 + key.len() + value.len());
        let commands = cmd.iter().chain(entrypoint).flatten();
        let others = volumes.iter().chain(exposed_ports).chain(commands).map(|text| 60 + text.len());
        let variables = self.variables.iter().map(|(name, entry)| 100 + 2 * name.len() + entry.len());
        let args = self
            .args
            .iter()
            .map(|(name, value)| 100 + 2 * name.len() + value.as_ref().map_or(0, String::len));
        self.env.size() + self.repeated() + labels.chain(others).chain(variables).chain(args).sum::<usize>()
    }

    /// How much of this any instruction may copy into its step or its history.
    pub fn repeated(&self) -> usize {
        let Config { user, working_dir, shell, .. } = &self.config;
        let shell: usize = shell.iter().flatten().map(|word| 60 + word.len()).sum();
        user.len() + 4 * working_dir.len() + shell
    }

    /// The configuration at this point, without its history.
    pub fn config(&self) -> Config {
        let env = self.variables.iter().map(|(_, entry)| entry.clone()).collect();
        Config { env, ..self.config.clone() }
    }

    /// Without a `/` at the end.
    pub fn cwd(&self) -> &str {
        match self.config.working_dir.trim_end_matches('/') {
            "" => "/",
            dir => dir,
        }
    }

    pub fn mirror_rule(&self) -> Mirror {
        if self.mirror.is_some() { Mirror::Forbidden } else { Mirror::Unknown }
    }
}
