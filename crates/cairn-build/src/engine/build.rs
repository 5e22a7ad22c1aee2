//! One package, from its definition to its image and the record of it.

use std::time::{Instant, UNIX_EPOCH};

use cairn_core::image::Image;
use cairn_core::image::{self};
use cairn_core::plan::{Base, ImageRef, Plan};

use super::measured::StepTime;
use super::package::Package;
use super::stage::Build;
use super::workers::Order;
use super::{Built, Engine, Sizes};
use crate::drivers::{self, Foreign};
use crate::error::Error;
use crate::lineage::{self, Lineage};
use crate::logs::Logs;
use crate::progress::Event;
use crate::record::{BuildRecord, Origin, host_facts};

/// The label that carries a package's version.
const VERSION: &str = "org.opencontainers.image.version";

impl Package<'_> {
    /// Builds the package, or takes what another process has just built.
    pub fn build(&self) -> Result<Built, Error> {
        let _lock = self.lock()?;
        if self.engine.reuses(self.name)
            && let Some(built) = self.finished()?
        {
            return Ok(built);
        }
        let started = Instant::now();
        self.tell(&Event::PackageStarted { package: self.name.clone() });
        if let Some(built) = self.build_elsewhere(started)? {
            return Ok(built);
        }
        let plan = self.plan(None)?;
        let (layers, steps, lineage) = match self.engine.options.foreign {
            None => {
                let mut build = Build::new(self, &plan);
                let files = build.run();
                if self.source.application.is_some() {
                    super::last_build::remember(self, &build.found)?;
                }
                let (layers, times) = (files?.layers, build.take_times());
                self.remember_times(&times)?;
                if let Some(sizes) = build.sizes.filter(|_| self.engine.is_measured(self.name)) {
                    self.remember_sizes(Sizes {
                        image: layers.iter().map(|layer| layer.size).sum(),
                        ..sizes
                    })?;
                }
                (layers, Some(times), build.lineage)
            }
            Some(foreign) => (self.build_with(foreign, &plan)?, None, self.engine.builder.with(None)),
        };
        let config = &plan.stages.last().expect("a plan ends with its target").config;
        // Recorded digests of packages have the annotation on every layer.
        let base = match &plan.stages[drivers::layered(&plan)[0]].base {
            Base::Image(base) if self.source.application.is_some() => Some(self.image(base)?),
            _ => None,
        };
        let date = self.source.application.as_ref().map(|application| application.date.clone());
        let assembled = image::assemble_on(config, &layers, base.as_deref(), &date.unwrap_or_default());
        let store = &self.engine.store;
        let image = Image {
            config_digest: store.put_blob(&assembled.config_bytes)?,
            manifest: store.put_blob(&assembled.manifest_bytes)?,
            config: config.clone(),
            layers,
        };
        let mut built = self.built(&image, started);
        built.record.host = self.engine.host(lineage);
        if let Some(steps) = steps {
            built.steps = StepTime::sum(&steps);
            built.record.cpu_milliseconds =
                StepTime::cpu_sum(&steps).map(|seconds| (seconds * 1000.0) as i64);
        }
        built.record.save(store)?;
        Ok(built)
    }

    /// Another machine's image: it counts as finished, and is never signed.
    fn build_elsewhere(&self, started: Instant) -> Result<Option<Built>, Error> {
        // A test is about what runs here.
        let Some(workers) = self.engine.workers.as_ref().filter(|_| !self.name.is_test()) else {
            return Ok(None);
        };
        let order = Order {
            definition: self.definition,
            package: self.source,
            needs: &self.needs,
            no_cache: !self.engine.reuses(self.name),
            sources: self.engine.sources.as_ref(),
        };
        let image = workers.build(&order);
        let image = image.map_err(|said| Error::Remote { package: self.name.clone(), said })?;
        let Some(image) = image else { return Ok(None) };
        let mut built = self.built(&image, started);
        // This origin keeps the image out of every vote, which must rest on a build of the signer's own.
        (built.record.engine, built.record.origin) = ("remote".to_owned(), Origin::Remote);
        built.record.save(&self.engine.store)?;
        Ok(Some(built))
    }

    /// The layers as another engine makes them.
    fn build_with(&self, engine: Foreign, plan: &Plan) -> Result<Vec<image::Layer>, Error> {
        if let Ok(nice) = rustix::process::getpriority_process(None)
            && nice != 0
        {
            self.warn(format!(
                "{} may show your nice value of {nice} to the build, which can change the digest",
                engine.name()
            ));
        }
        let image = |image: &ImageRef| self.image(image).ok();
        let mut logs = Logs::new(&self.engine.store, self.source);
        let text = format!("{} build", engine.name());
        let (mut entry, _) = logs.start(self.name.as_str(), &text)?;
        self.tell(&Event::Log { package: self.name.clone(), path: entry.path.clone() });
        let order = drivers::Order {
            engine,
            plan,
            package: self.source,
            image: &image,
            store: &self.engine.store,
            sources: self.engine.sources.as_ref(),
            log: &entry.path.clone(),
        };
        let built = drivers::build(&order);
        logs.end(&mut entry, built.is_ok())?;
        built.map_err(|source| Error::Foreign { package: self.name.clone(), source: Box::new(source) })
    }

    /// The package as built here and now.
    fn built(&self, image: &Image, started: Instant) -> Built {
        let (config, seconds) = (&image.config, started.elapsed().as_secs_f64());
        let record = BuildRecord {
            name: self.name.clone(),
            version: config.labels.get(VERSION).cloned().unwrap_or_default(),
            definition: self.definition,
            image: image.manifest,
            config: image.config_digest,
            layers: image.layers.iter().map(|layer| layer.digest).collect(),
            platform: format!("{}/{}", config.os, config.architecture),
            engine: self.engine.name().to_owned(),
            origin: self.local_origin(),
            finished: UNIX_EPOCH.elapsed().unwrap_or_default().as_secs() as i64,
            milliseconds: (seconds * 1000.0) as i64,
            cpu_milliseconds: None,
            host: Vec::new(),
        };
        Built { cached: false, seconds, steps: seconds, record, is_displaced: false }
    }
}

impl Engine {
    /// What a record says about a build on this machine.
    pub(super) fn host(&self, lineage: Lineage) -> Vec<(String, String)> {
        let mut host = host_facts(self.trees.ownership(), self.options.circumstances.cpus);
        if self.is_emulating() {
            host.push((super::record::EMULATOR.to_owned(), crate::emulator::NAME.to_owned()));
        }
        if self.options.network {
            host.push((super::record::NETWORK.to_owned(), "allowed".to_owned()));
        }
        host.push((lineage::FACT.to_owned(), lineage.to_string()));
        host
    }
}
