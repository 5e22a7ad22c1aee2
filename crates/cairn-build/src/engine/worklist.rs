//! Packages in order, each built once, each compared with `digests/`.

use std::collections::BTreeSet;
use std::collections::HashMap;
use std::sync::Arc;

use cairn_core::digests::{Entry, version_field};
use cairn_core::graph;
use cairn_core::graph::Node;
use cairn_core::plan::Plan;
use cairn_core::tree::{FileKind, Name};

use super::Finished;
use super::cleanup::Cleanup;
use super::schedule::{self, OnFailure, Task};
use super::{Built, Engine};
use crate::error::{Difference, Error};
use crate::progress::Event;
use crate::record::BuildRecord;
use crate::record::Origin;

/// The group whose digests are proven before anything is built on it.
pub(super) const BOOTSTRAP: &str = "bootstrap";

/// How far the packages came.
#[derive(Debug)]
pub struct Attempt {
    /// All that is finished, in order.
    pub built: Vec<Arc<Built>>,
    /// All that failed by itself. What is in neither list needs something that failed.
    pub failed: Vec<(Name, Error)>,
}

/// The packages of one build.
struct Worklist<'a> {
    engine: &'a Engine,
    order: Vec<Node>,
    done: Finished,
}

impl Engine {
    /// Builds `targets` and all they need; gives all of them in order.
    ///
    /// # Errors
    ///
    /// The first failure; what was finished before stays finished. If images differ
    /// from the recorded ones, all packages are built first, except those above a
    /// differing bootstrap package.
    pub fn build(&self, targets: &[Name]) -> Result<Vec<Arc<Built>>, Error> {
        let mut list = Worklist::new(self, targets)?;
        let failed = list.build_rest(OnFailure::Stop).into_iter().next();
        let checked = list.check();
        self.store.sync()?;
        match (failed, checked) {
            (None, checked) => checked.map(|()| list.built().cloned().collect()),
            (Some((_, Error::DigestDiffers(all))), Err(Error::DigestDiffers(more))) => {
                Err(Error::DigestDiffers([all, more].concat()))
            }
            (Some((_, error)), _) => Err(error),
        }
    }

    /// Builds of `targets` and what they need all that can be built: what tests want, where one failure says nothing
    /// about the others.
    ///
    /// Nothing is compared with `digests/` but bootstrap packages, and nothing recorded. A package that fails is no
    /// error, but is in [`Attempt::failed`].
    pub fn attempt(&self, targets: &[Name]) -> Result<Attempt, Error> {
        let mut list = Worklist::new(self, targets)?;
        let failed = list.build_rest(OnFailure::KeepGoing);
        self.store.sync()?;
        Ok(Attempt { built: list.built().cloned().collect(), failed })
    }

    /// `targets` and all they need, in order, without what only images from elsewhere were built from.
    pub(super) fn order(&self, targets: &[Name]) -> Result<Vec<Node>, Error> {
        let (mut order, alone) = (graph::order(&self.tree, targets)?, self.alone()?);
        let mut wanted: BTreeSet<Name> = targets.iter().cloned().collect();
        for node in order.iter_mut().rev() {
            if self.imported.contains_key(&node.name) || alone.contains_key(&node.name) {
                node.needs.clear();
            }
            if wanted.contains(&node.name) {
                wanted.extend(node.needs.iter().cloned());
            }
        }
        order.retain(|node| wanted.contains(&node.name));
        Ok(order)
    }

    /// Whether an earlier result of `name` may be taken.
    pub fn reuses(&self, name: &Name) -> bool {
        let is_rebuilt = self.options.rebuild && self.targets.contains(name);
        let is_retested = self.options.retest && name.is_test();
        !(self.options.no_cache || is_rebuilt || is_retested)
    }

    /// The packages that the definition of `name` names.
    pub(super) fn needs_of(&self, name: &Name) -> Result<Vec<Name>, Error> {
        Ok(graph::order(&self.tree, std::slice::from_ref(name))?
            .pop()
            .map(|node| node.needs)
            .unwrap_or_default())
    }

    /// Builds what `name` needs, but not itself.
    pub(super) fn build_needs(&self, name: &Name) -> Result<Vec<Arc<Built>>, Error> {
        let needs = self.needs_of(name)?;
        let built = self.build(&needs)?;
        Ok(built.into_iter().filter(|built| needs.contains(&built.record.name)).collect())
    }

    /// The plan of a package; what it needs is built first.
    pub(crate) fn plan_of(&self, name: &Name) -> Result<Plan, Error> {
        self.package(name, self.build_needs(name)?).plan(None)
    }

    /// Keeps how long `what` takes from nothing, as an estimate for the next time.
    pub(super) fn remember(&self, what: &str, seconds: f64) {
        // Only an estimate: without it the time left is not shown.
        let _ = self.store.put_text(&self.estimate_key(what), seconds);
    }
}

impl<'a> Worklist<'a> {
    /// Takes everything that needs no work, without a thread: a build that has nothing to do ends here.
    fn new(engine: &'a Engine, targets: &[Name]) -> Result<Self, Error> {
        let order = engine.order(targets)?;
        let looked = engine.looked.lock().expect("no panic while it is held").take();
        let done = match looked {
            Some((before, done)) if before == order => done,
            _ => engine.look_up(&order, true)?,
        };
        let list = Self { engine, order, done };
        for built in list.built() {
            // A signature names the engine that was last asked to build.
            if built.is_displaced {
                built.record.save(&engine.store)?;
            }
            list.accept(built)?;
        }
        Ok(list)
    }

    fn built(&self) -> impl Iterator<Item = &Arc<Built>> {
        self.order.iter().filter_map(|node| self.done.get(&node.name))
    }

    /// All that needs `name`, directly or not, in order.
    fn above(&self, name: &Name) -> Vec<Name> {
        let affected = graph::affected(&self.order, [name.clone()]);
        self.order
            .iter()
            .map(|node| node.name.clone())
            .filter(|above| above != name && affected.contains(above))
            .collect()
    }

    /// Builds what is not done, and returns what failed.
    fn build_rest(&mut self, on_failure: OnFailure) -> Vec<(Name, Error)> {
        let engine = self.engine;
        let rest: Vec<&Node> = self.order.iter().filter(|node| !self.done.contains_key(&node.name)).collect();
        if rest.is_empty() {
            return Vec::new();
        }
        let names: Vec<Name> = rest.iter().map(|node| node.name.clone()).collect();
        let places: HashMap<&Name, usize> = names.iter().zip(0..).collect();
        let needs = |node: &Node| node.needs.iter().filter_map(|need| places.get(need).copied()).collect();
        let mut tasks: Vec<Task> = rest.iter().map(|node| Task { needs: needs(node), weight: 0 }).collect();
        let estimates = names.iter().map(|name| engine.estimate(name.as_str())).collect();
        engine.progress.event(&Event::Planned { packages: names.clone(), estimates });
        let costs = (engine.costs)(engine, &names);
        // Milliseconds; what was never built counts as much as a small package.
        schedule::weigh(&mut tasks, |place| {
            costs[place].seconds.map_or(5000, |seconds| (seconds * 1000.0) as u64)
        });

        let warn = |built: &Arc<Built>| {
            if let Some(difference) = self.difference(built) {
                let unbuilt =
                    self.above(&difference.name).iter().filter(|name| places.contains_key(name)).count();
                engine
                    .progress
                    .event(&Event::Warning { text: difference.warning(unbuilt), package: difference.name });
            }
        };
        self.built().for_each(warn);

        let cleanup = Cleanup::new(engine, names.iter());
        *engine.shares() = engine.options.shares();
        let admit = |place: usize| {
            let free = engine.store.free_bytes().unwrap_or(u64::MAX);
            // Other machines have room of their own.
            engine.workers.is_some()
                || engine.shares().admit(&names[place], costs[place], tasks[place].weight, free)
        };
        let (results, failed) =
            schedule::run(engine.options.jobs, &tasks, on_failure, admit, |place, fresh| {
                let Node { name, needs } = rest[place];
                let had = needs.iter().filter_map(|need| self.done.get(need).cloned());
                let package = engine.package(name, had.chain(fresh).collect());
                let built = package.build().inspect_err(|error| {
                    let reason = error.to_string().lines().next().map(str::to_owned);
                    let reason = reason.filter(|_| on_failure == OnFailure::KeepGoing);
                    package.tell(&Event::PackageFailed { package: name.clone(), reason });
                });
                let built = built.and_then(|built| self.accept(&built).map(|()| built));
                cleanup.after(package, built.as_ref().ok());
                engine.shares().release(name);
                let built = Arc::new(built?);
                if let (Some(here), Some(expected)) = (built.record.cpu_milliseconds, costs[place].reference)
                    && !built.cached
                    && engine.is_measured(name)
                {
                    engine.speed.learn(&engine.store, here as f64 / 1000.0, expected);
                }
                // After a single package, the error itself follows at once.
                if rest.len() > 1 {
                    warn(&built);
                }
                Ok(built)
            });
        cleanup.finish();
        self.done.extend(results.into_iter().flatten().map(|built| (built.record.name.clone(), built)));
        failed.into_iter().map(|(place, error)| (names[place].clone(), error)).collect()
    }

    /// Tells that a package is finished. Fails if a bootstrap package is not the recorded one: nothing may be built
    /// on it.
    fn accept(&self, built: &Built) -> Result<(), Error> {
        let &Built { record: BuildRecord { ref name, image, .. }, seconds, steps, cached, .. } = built;
        self.engine.progress.event(&Event::PackageFinished {
            package: name.clone(),
            image,
            seconds,
            steps,
            cached,
        });
        if !cached && self.engine.is_measured(name) {
            self.engine.remember(name.as_str(), steps);
        }
        match self.difference(built) {
            Some(difference) if name.group() == BOOTSTRAP => Err(Error::DigestDiffers(vec![difference])),
            _ => Ok(()),
        }
    }

    fn difference(&self, built: &Built) -> Option<Difference> {
        let (engine, name, got) = (self.engine, &built.record.name, built.record.image);
        let expected = engine.recorded(name).filter(|expected| *expected != got && !engine.options.update)?;
        Some(Difference {
            name: name.clone(),
            expected,
            got,
            platform: engine.tree.platform,
            stopped: if name.group() == BOOTSTRAP { self.above(name) } else { Vec::new() },
            no_modes: matches!(
                engine.tree.packages[name].containerfile.kind,
                FileKind::File { executable: true, .. }
            ),
        })
    }

    /// Compares everything that is done, or records it.
    fn check(&self) -> Result<(), Error> {
        if self.engine.options.update {
            return self.record_digests();
        }
        let differences: Vec<Difference> = self.built().filter_map(|built| self.difference(built)).collect();
        if differences.is_empty() { Ok(()) } else { Err(Error::DigestDiffers(differences)) }
    }

    fn record_digests(&self) -> Result<(), Error> {
        let (tree, mut groups) = (&self.engine.tree, BTreeSet::new());
        let mut digests = self.engine.digests.lock().expect("no panic while it is held");
        digests.reload()?;
        for record in self.built().map(|built| &built.record).filter(|record| record.origin == Origin::Built)
        {
            digests.set(
                record.name.clone(),
                Entry { image: record.image, version: version_field(Some(&record.version)) },
            );
            groups.insert(record.name.group());
        }
        digests.retain(|name| {
            tree.packages.contains_key(name) || tree.broken.contains_key(name) || tree.unported.contains(name)
        });
        Ok(groups.into_iter().try_for_each(|group| digests.save(group))?)
    }
}
