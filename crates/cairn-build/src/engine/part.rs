//! One package as far as one of its stages: `cairn build NAME:STAGE`, and what the
//! store knows of its steps: `cairn log NAME --times`.
//!
//! A long chain of stages (a bootstrap) is proven link by link this way. There is no
//! image, so nothing is compared with `digests/` but the packages that it needs.

use std::sync::Arc;
use std::time::Instant;

use cairn_core::digest::Digest;
use cairn_core::tree::Name;

use super::measured::StepTime;
use super::package::Package;
use super::stage::Build;
use super::{Built, Engine};
use crate::chain::Trees;
use crate::error::{Cause, Error};
use crate::progress::Event;

/// The steps of one stage and of all that it needs in its package.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    pub name: Name,
    /// The stage's name, or its number.
    pub stage: String,
    /// In the order in which they are executed.
    pub steps: Vec<StepTime>,
    /// How long it took now.
    pub seconds: f64,
}

impl Part {
    /// How long its steps took in sum, whenever they were executed.
    pub fn sum(&self) -> f64 {
        StepTime::sum(&self.steps)
    }
}

impl Engine {
    /// Builds `stage` of `name` and all it needs.
    ///
    /// # Errors
    ///
    /// As [`Engine::build`]; a stage that does not exist.
    pub fn build_stage(&self, name: &Name, stage: &str) -> Result<Part, Error> {
        self.check_stage(name, Some(stage))?;
        let needs = self.build_needs(name)?;
        let package = self.package(name, needs);
        let _lock = package.lock()?;
        let started = Instant::now();
        let plan = package.plan(Some(stage))?;
        let mut build = Build::new(&package, &plan);
        let stage = build.stage_name(plan.stages.len() - 1);
        let estimate_name = format!("{name}:{stage}");
        let estimates = vec![self.estimate(&estimate_name)];
        package.tell(&Event::Planned { packages: vec![name.clone()], estimates });
        package.tell(&Event::PackageStarted { package: name.clone() });
        let ran = build.run();
        package.keep_trees();
        let steps = build.take_times();
        if ran.is_ok() {
            self.remember(&estimate_name, StepTime::sum(&steps));
        }
        self.store.sync()?;
        ran.inspect_err(|_| package.tell(&Event::PackageFailed { package: name.clone(), reason: None }))?;
        let part = Part { name: name.clone(), stage, steps, seconds: started.elapsed().as_secs_f64() };
        package.tell(&Event::StageFinished {
            package: name.clone(),
            stage: part.stage.clone(),
            seconds: part.seconds,
            steps: part.sum(),
        });
        Ok(part)
    }

    /// What the store knows of the steps of `stage` (the last one if `None`) of the
    /// definition as it is now. Executes nothing: the first step that has not run here
    /// and all after it have no time. A finished package has times even if its steps are gone.
    ///
    /// # Errors
    ///
    /// A stage that does not exist, a package it needs that has not been built here.
    pub fn look(&self, name: &Name, stage: Option<&str>) -> Result<Part, Error> {
        self.check_stage(name, stage)?;
        let package = self.package(name, self.finished_needs(name)?);
        let plan = package.plan(stage)?;
        let mut build = Build::looking(&package, &plan);
        let is_whole = stage.is_none();
        let stage = build.stage_name(plan.stages.len() - 1);
        let part = |steps| Part { name: name.clone(), stage, steps, seconds: 0.0 };
        let finished = package.finished()?;
        if finished.is_some()
            && let Some(steps) = package.recall_times(build.take_times())
        {
            return Ok(part(steps));
        }
        match package.may_have_steps()?.then(|| build.run()) {
            None | Some(Ok(_)) => {}
            Some(Err(Error::Step(failure))) if matches!(failure.cause, Cause::NotRun) => {}
            Some(Err(error)) => return Err(error),
        }
        let mut steps = build.take_times();
        if is_whole && finished.is_some_and(|built| built.record.origin.is_local()) {
            // All of them have run, even if their times are gone.
            steps.iter_mut().for_each(|step| step.cached = true);
        }
        Ok(part(steps))
    }

    /// The packages that `name` needs, all of which must have been built.
    pub(super) fn finished_needs(&self, name: &Name) -> Result<Vec<Arc<Built>>, Error> {
        let needs = self.needs_of(name)?;
        let finished = self.finished_all(&needs)?;
        if let Some(need) =
            self.order(&needs)?.into_iter().map(|node| node.name).find(|need| !finished.contains_key(need))
        {
            return Err(Error::NotBuilt { package: name.clone(), need });
        }
        Ok(needs.iter().map(|need| finished[need].clone()).collect())
    }

    /// Fails if `name` has no stage of that name or number.
    pub(super) fn check_stage(&self, name: &Name, wanted: Option<&str>) -> Result<(), Error> {
        let Some((package, wanted)) = self.tree.packages.get(name).zip(wanted) else { return Ok(()) };
        let stages = &package.recipe.stages;
        let number = wanted.parse().is_ok_and(|number: usize| number < stages.len());
        let named = |text: &str| stages.iter().any(|stage| stage.name.as_deref() == Some(text));
        if number || named(&wanted.to_lowercase()) {
            return Ok(());
        }
        let known = stages
            .iter()
            .enumerate()
            .map(|(number, stage)| stage.name.clone().unwrap_or(number.to_string()))
            .collect();
        Err(Error::NoStage { package: name.clone(), stage: wanted.to_owned(), known })
    }
}

impl Package<'_> {
    /// What the store has of its steps, if it is not finished: the next build goes on from there.
    pub(super) fn begun(&self) -> Result<Vec<Digest>, Error> {
        if !self.may_have_steps()? {
            return Ok(Vec::new());
        }
        let plan = self.plan(None)?;
        let mut build = Build::looking(self, &plan);
        // It ends with the first step that is missing, which is what is asked here.
        let _ = build.run();
        if !build.found.is_empty() {
            build.found.extend(self.input_layers()?.iter().map(Trees::layer_key));
        }
        Ok(build.found)
    }
    /// The layers of the images that it is built from.
    pub(super) fn input_layers(&self) -> Result<Vec<Digest>, Error> {
        let images: Vec<_> =
            self.source.needs.images.keys().map(|image| self.image(image)).collect::<Result<_, _>>()?;
        Ok(images.iter().flat_map(|image| &image.layers).map(|layer| layer.digest).collect())
    }

    /// Looking for steps unpacks the inputs. That is not worth it for a package that never ran a command here.
    fn may_have_steps(&self) -> Result<bool, Error> {
        let has_logs = self.engine.store.logs().join(self.source.log_name().flat()).exists();
        Ok(has_logs || self.input_layers()?.iter().all(|layer| self.engine.trees.has(layer)))
    }
}
