//! All that must be here before an engine builds: pinned images, lock files, sources and room.

use crate::space::require_room;
use crate::{BuildOptions, Workspace};
use cairn_build::{Engine, Event, gc};
use cairn_core::{Name, Package, Result, Tree};
use std::path::Path;

/// Gets what builds in a workspace need.
#[derive(Clone, Copy)]
pub struct Supplier<'a> {
    pub(crate) workspace: &'a Workspace,
    /// `--offline`: only from this machine.
    pub(crate) offline: bool,
}

impl Workspace {
    pub fn supplier(&self, offline: bool) -> Supplier<'_> {
        Supplier { workspace: self, offline }
    }
}

impl Supplier<'_> {
    /// Judges and fetches the images that `targets` pin, and what their lock files name. Returns the packages of the
    /// user's own tree whose images an application pins, and which are yet to be built.
    pub fn provide_pins(&self, tree: &Tree, targets: &[Name]) -> Result<Vec<Name>> {
        let has_pins = tree.packages.values().any(|package| {
            package.application.is_some() || package.pins().count() > package.cross_inputs().count()
        });
        if has_pins && !self.workspace.options.is_second_build {
            for package in tree.packages.values().filter(|package| package.application.is_some()) {
                // A full or read-only disk is reported by whatever needs the space, and a finished image needs none.
                let _ = gc::pins::remember(self.workspace.store()?, Path::new(&package.recipe.path));
            }
            return self.fetch_pins(tree, targets);
        }
        Ok(Vec::new())
    }

    /// Gets the images that `targets` need and that this engine does not build.
    pub fn provide_images(&self, engine: &Engine, targets: &[Name]) -> Result<()> {
        self.provide_cross_inputs(engine, targets)?;
        let unbuilt = self.provide_pins(&engine.tree, targets)?;
        // `--no-cache`, `--update` and the like are about the application alone.
        let options = BuildOptions {
            jobs: Some(engine.options.jobs),
            cpus: (!engine.options.idle_cpus).then_some(engine.options.circumstances.cpus),
            twins: engine.options.twins.is_some(),
            offline: self.offline,
            ..BuildOptions::ONLINE
        };
        self.workspace.build_own(&unbuilt, &options)
    }

    /// Gets all images and sources, and checks that there is room, before hours of compiling.
    pub fn fetch(&self, engine: &Engine, targets: &[Name]) -> Result<()> {
        self.provide_images(engine, targets)?;
        let left = engine.unfinished(targets)?;
        require_room(self.workspace, engine, &left)?;
        let left = lacking_sources(engine, &left);
        self.download(engine, &left).inspect_err(|_| {
            for package in &left {
                if package.needs.sources.keys().any(|sum| engine.store.open_source(sum).is_err()) {
                    engine
                        .progress
                        .event(&Event::PackageFailed { package: package.name.clone(), reason: None });
                }
            }
        })
    }

    /// The same for a command that continues after a failure: what is lacking is only announced.
    pub fn try_fetch(&self, engine: &Engine, targets: &[Name]) -> Result<()> {
        self.provide_images(engine, targets)?;
        let left = engine.unfinished(targets)?;
        if let Err(failure) = require_room(self.workspace, engine, &left) {
            self.workspace.ui.warn(&failure.line());
        }
        if let Err(failure) = self.download(engine, &lacking_sources(engine, &left)) {
            self.workspace.ui.note(&failure.line());
        }
        Ok(())
    }

    /// Downloads the sources of these packages that the store lacks.
    pub fn download(&self, engine: &Engine, packages: &[&Package]) -> Result<()> {
        self.workspace.sources(self.offline)?.ready(
            packages.iter().copied(),
            |package, location, bytes, total| {
                let (package, location) = (package.clone(), location.to_string());
                engine.progress.event(&Event::Fetch { package, location, bytes, total });
            },
        )
    }
}

/// Whether some steps of `name`, which is one of the unfinished packages `left`, are done.
pub(crate) fn is_begun(engine: &Engine, name: &Name, left: &[Name]) -> bool {
    // `look` walks all that is below a package, so it is called only for those that could start now.
    engine.reuses(name)
        && !engine.tree.packages[name].dependencies().iter().any(|need| left.contains(need))
        && engine.look(name, None).is_ok_and(|part| part.steps.iter().any(|step| step.seconds.is_some()))
}

/// Those of the unfinished packages `left` that lack a source. One that was begun has what it needs.
fn lacking_sources<'a>(engine: &'a Engine, left: &[Name]) -> Vec<&'a Package> {
    let lacks_source = |name: &Name| {
        engine.tree.packages[name].needs.sources.keys().any(|sum| !engine.store.source_path(sum).exists())
    };
    left.iter()
        .filter(|name| lacks_source(name) && !is_begun(engine, name, left))
        .map(|name| &engine.tree.packages[name])
        .collect()
}
