//! A person in the root of a stage: `cairn shell NAME[:STAGE]`.
//!
//! The stage is built as far as it goes. If a step fails, the shell opens on the
//! files as they were before it, which is where one wants to look. What is written in
//! the shell is thrown away.

use std::fs::{self, File};

use cairn_core::image::Config;
use cairn_core::plan::Account;
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use cairn_sandbox::Status;

use super::Engine;
use super::package::Package;
use super::stage::{Build, Files};
use crate::copy::upper::Upper;
use crate::error::{Cause, Error};
use crate::request::{Places, RunRequest};

/// What a program in a shell reads and writes.
#[derive(Debug)]
pub enum Streams {
    /// A person's terminal.
    Terminal(File),
    /// It reads nothing, and writes here.
    Output(File),
}

/// A stage ready to be looked into.
pub struct Shell<'a> {
    engine: &'a Engine,
    name: Name,
    stage: String,
    files: Files,
    /// Holds the claim on those files.
    _package: Package<'a>,
    config: Config,
    platform: Platform,
    /// The step that failed, if one did: the shell shows the files before it.
    pub failed: Option<Error>,
}

impl Engine {
    /// Builds `stage` of `name` (the last one if `None`) and all it needs, as far as
    /// that goes.
    ///
    /// # Errors
    ///
    /// A package it needs that fails, a stage that does not exist. A failing step of
    /// the stage itself is [`Shell::failed`].
    pub fn shell(&self, name: &Name, stage: Option<&str>) -> Result<Shell<'_>, Error> {
        self.check_stage(name, stage)?;
        let needs = self.build_needs(name)?;
        let package = self.package(name, needs);
        let plan = package.plan(stage)?;
        let mut build = Build::new(&package, &plan);
        let (place, files, failed) = match build.run() {
            Ok(files) => (plan.stages.len() - 1, files, None),
            Err(error) => match build.partial.take() {
                Some((place, files)) => (place, files, Some(error)),
                None => return Err(error),
            },
        };
        let (stage, platform) = (build.stage_name(place), build.platform(place));
        drop(build);
        package.keep_trees();
        Ok(Shell {
            engine: self,
            name: name.clone(),
            stage,
            files,
            _package: package,
            config: plan.stages[place].config.clone(),
            platform,
            failed,
        })
    }
}

impl Shell<'_> {
    /// The stage it opens in.
    pub fn stage(&self) -> &str {
        &self.stage
    }

    /// Runs `argv` (the stage's shell if empty) and waits for its end.
    pub fn open(&self, argv: &[String], streams: Streams) -> Result<Status, Error> {
        let failed = |cause: Cause| Error::Shell {
            package: self.name.clone(),
            stage: self.stage.clone(),
            cause: Box::new(cause),
        };
        self.enter(argv, streams).map_err(failed)
    }

    fn enter(&self, argv: &[String], streams: Streams) -> Result<Status, Cause> {
        let trees = &self.engine.trees;
        let view = trees.view(&self.files.chain)?;
        let user = Account::for_process(&self.config.user)
            .map_err(|expected| std::io::Error::other(format!("USER is not a user: expected {expected}")))?;
        let split = |pair: &String| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            (name.to_owned(), value.to_owned())
        };
        let mut request = RunRequest {
            argv: if argv.is_empty() { vec!["/bin/sh".to_owned()] } else { argv.to_vec() },
            cwd: if self.config.working_dir.is_empty() { "/" } else { &self.config.working_dir }.to_owned(),
            is_application: self.engine.tree.packages[&self.name].application.is_some(),
            network: self.engine.options.network,
            platform: self.platform,
            ..RunRequest::by(&user, &self.files.chain, &view, self.config.env.iter().map(split).collect())?
        };
        if !request.env.iter().any(|(name, _)| name == "TERM") {
            request.env.push(("TERM".to_owned(), "xterm".to_owned()));
        }
        let tmp = self.engine.store.tmp_dir()?;
        let (upper, work) = (tmp.new_tree()?, tmp.path().join("work"));
        fs::create_dir(&work)?;
        Upper::new(upper.clone(), &view)?.finish()?;
        let (log, terminal) = match streams {
            Streams::Terminal(terminal) => (terminal.try_clone()?, Some(terminal)),
            Streams::Output(output) => (output, None),
        };
        let places = Places { upper, work, scratch: Vec::new(), log };
        let circumstances = &self.engine.options.circumstances;
        let mut request = request.to_sandbox(trees, places, circumstances);
        self.engine.emulate(&self.name, self.platform, &mut request)?;
        if terminal.is_some() {
            request.log = None;
            request.terminal = terminal;
        }
        Ok(cairn_sandbox::run(&request)?.status)
    }
}
