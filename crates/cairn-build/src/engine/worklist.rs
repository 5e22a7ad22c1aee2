//! Packages in order, each built once, each compared with `digests/`.

use std::collections::HashMap;
use std::sync::Arc;

use cairn_core::graph;
use cairn_core::plan::Plan;
use cairn_core::tree::{FileKind, Name};

use super::cleanup::Cleanup;
use super::order::BOOTSTRAP;
use super::package::Package;
use super::schedule::{self, OnFailure, Task};
use super::{Built, Engine, order};
use crate::error::{Difference, Error};
use crate::progress::Event;
use crate::record::Origin;
use cairn_core::digests::{Entry, version_field};

impl Engine {
    /// Builds `targets` and all they need; gives all of them in order.
    ///
    /// # Errors
    ///
    /// The first failure; what was finished before stays finished. If images differ
    /// from the recorded ones, all packages are built first, except those above a
    /// differing bootstrap package.
    pub fn build(&self, targets: &[Name]) -> Result<Vec<Arc<Built>>, Error> {
        let (names, tasks) = self.tasks(targets)?;
        let mut done = self.reuse(&names, &tasks)?;
        let rest: Vec<usize> = (0..names.len()).filter(|place| done[*place].is_none()).collect();
        if rest.is_empty() {
            self.check(&names, &tasks, &done)?;
            return Ok(done.into_iter().flatten().collect());
        }
        let failed = self.build_rest((&names, &tasks), &rest, OnFailure::Stop, &mut done);
        let failed = failed.into_iter().next().map(|(_, error)| error);
        let checked = self.check(&names, &tasks, &done);
        self.store.sync()?;
        match (failed, checked) {
            (None, checked) => checked?,
            (Some(Error::DigestDiffers(mut all)), Err(Error::DigestDiffers(more))) => {
                all.extend(more);
                return Err(Error::DigestDiffers(all));
            }
            (Some(error), _) => return Err(error),
        }
        Ok(done.into_iter().flatten().collect())
    }

    /// `targets` and all they need, in order.
    pub(super) fn tasks(&self, targets: &[Name]) -> Result<(Vec<Name>, Vec<Task>), Error> {
        let order = graph::order(&self.tree, targets)?;
        let alone = self.alone()?;
        let order =
            order::prune(order, targets, |name| self.imported.contains_key(name) || alone.contains_key(name));
        let names: Vec<Name> = order.iter().map(|node| node.name.clone()).collect();
        let places: HashMap<&Name, usize> = names.iter().zip(0..).collect();
        let needs = |needs: &[Name]| needs.iter().map(|need| places[need]).collect();
        let tasks = order.iter().map(|node| Task { needs: needs(&node.needs), weight: 0 }).collect();
        Ok((names, tasks))
    }

    /// Whether an earlier result of `name` may be taken.
    pub fn reuses(&self, name: &Name) -> bool {
        let is_rebuilt = self.options.rebuild && self.targets.contains(name);
        let is_retested = self.options.retest && name.is_test();
        !(self.options.no_cache || is_rebuilt || is_retested)
    }

    /// The packages that the definition of `name` names.
    pub(super) fn needs_of(&self, name: &Name) -> Result<Vec<Name>, Error> {
        let order = graph::order(&self.tree, std::slice::from_ref(name))?;
        Ok(order.into_iter().find(|node| node.name == *name).map(|node| node.needs).unwrap_or_default())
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

    /// Everything that needs no work, found without a thread: a build that has nothing
    /// to do ends here.
    pub(super) fn reuse(&self, names: &[Name], tasks: &[Task]) -> Result<Vec<Option<Arc<Built>>>, Error> {
        let looked = self.looked.lock().expect("no panic while it is held").take();
        let done = match looked {
            Some((before, done)) if before == names => done,
            _ => self.known(names, tasks)?,
        };
        for (place, built) in done.iter().enumerate() {
            if let Some(built) = built {
                // A signature names the engine that was last asked to build.
                if built.is_displaced {
                    built.record.save(&self.store)?;
                }
                self.tell_finished(built);
                self.prove(names, tasks, place, built)?;
            }
        }
        Ok(done)
    }

    /// Builds the packages at the places `rest`; gives what failed, by its place.
    pub(super) fn build_rest(
        &self,
        (names, tasks): (&[Name], &[Task]),
        rest: &[usize],
        on_failure: OnFailure,
        done: &mut [Option<Arc<Built>>],
    ) -> Vec<(usize, Error)> {
        let moved: HashMap<usize, usize> = rest.iter().copied().zip(0..).collect();
        let mut left: Vec<Task> = rest
            .iter()
            .map(|place| Task {
                needs: tasks[*place].needs.iter().filter_map(|n| moved.get(n).copied()).collect(),
                weight: 0,
            })
            .collect();
        let packages: Vec<Name> = rest.iter().map(|place| names[*place].clone()).collect();
        let estimates = packages.iter().map(|name| self.estimate(name.as_str())).collect();
        self.progress.event(&Event::Planned { packages: packages.clone(), estimates });
        let costs = (self.costs)(self, &packages);
        // Milliseconds; what was never built counts as much as a small package.
        let cost = |index: usize| costs[index].seconds.map_or(5000, |seconds| (seconds * 1000.0) as u64);
        schedule::weigh(&mut left, cost);
        let unbuilt_above =
            |place| order::above(tasks, place).filter(|above| moved.contains_key(above)).count();
        let warn = |place, built: &Built| {
            if let Some(difference) = self.difference(names, tasks, place, built) {
                let text = difference.warning(unbuilt_above(place));
                self.progress.event(&Event::Warning { package: difference.name, text });
            }
        };
        for (place, built) in done.iter().enumerate() {
            built.iter().for_each(|built| warn(place, built));
        }
        let cleanup = Cleanup::new(self, packages.iter());
        *self.shares() = self.options.shares();
        let admit = |index: usize| {
            let free = self.store.free_bytes().unwrap_or(u64::MAX);
            // Other machines have room of their own.
            self.workers.is_some()
                || self.shares().admit(&packages[index], costs[index], left[index].weight, free)
        };
        let (results, failed) = schedule::run(self.options.jobs, &left, on_failure, admit, |index, fresh| {
            let place = rest[index];
            let had = tasks[place].needs.iter().filter_map(|need| done[*need].clone());
            let package = self.package(&names[place], had.chain(fresh).collect());
            let built = self.one(&package, names, tasks, place, on_failure);
            cleanup.after(package, built.as_deref().ok());
            self.shares().release(&names[place]);
            let built = built?;
            if let (Some(here), Some(expected)) = (built.record.cpu_milliseconds, costs[index].reference)
                && !built.cached
                && self.is_measured(&names[place])
            {
                self.speed.learn(&self.store, here as f64 / 1000.0, expected);
            }
            // After a single package, the error itself follows at once.
            if rest.len() > 1 {
                warn(place, &built);
            }
            Ok(built)
        });
        cleanup.finish();
        for (place, result) in rest.iter().zip(results) {
            done[*place] = result;
        }
        failed.into_iter().map(|(index, error)| (rest[index], error)).collect()
    }

    /// Builds one package; a bootstrap package that differs stops what is above it.
    fn one(
        &self,
        package: &Package<'_>,
        names: &[Name],
        tasks: &[Task],
        place: usize,
        on_failure: OnFailure,
    ) -> Result<Arc<Built>, Error> {
        let built = package.build().inspect_err(|error| {
            let reason = error.to_string().lines().next().map(str::to_owned);
            let reason = reason.filter(|_| on_failure == OnFailure::KeepGoing);
            self.progress.event(&Event::PackageFailed { package: names[place].clone(), reason });
        })?;
        self.tell_finished(&built);
        self.prove(names, tasks, place, &built)?;
        Ok(Arc::new(built))
    }

    /// Fails if a bootstrap package is not the recorded one: nothing may be built on it.
    fn prove(&self, names: &[Name], tasks: &[Task], place: usize, built: &Built) -> Result<(), Error> {
        match self.difference(names, tasks, place, built) {
            Some(difference) if difference.name.group() == BOOTSTRAP => {
                Err(Error::DigestDiffers(vec![difference]))
            }
            _ => Ok(()),
        }
    }

    fn difference(&self, names: &[Name], tasks: &[Task], place: usize, built: &Built) -> Option<Difference> {
        if self.options.update {
            return None;
        }
        let digests = self.digests.lock().expect("no panic while it is held");
        let expected = digests.get(&names[place])?.image;
        (expected != built.record.image).then(|| Difference {
            name: names[place].clone(),
            expected,
            got: built.record.image,
            platform: self.tree.platform,
            stopped: if names[place].group() == BOOTSTRAP {
                order::above(tasks, place).map(|place| names[place].clone()).collect()
            } else {
                Vec::new()
            },
            no_modes: matches!(
                self.tree.packages[&names[place]].containerfile.kind,
                FileKind::File { executable: true, .. }
            ),
        })
    }

    /// Compares everything that is done, or records it.
    fn check(&self, names: &[Name], tasks: &[Task], done: &[Option<Arc<Built>>]) -> Result<(), Error> {
        let all = || done.iter().enumerate().filter_map(|(p, b)| Some((p, b.as_deref()?)));
        if self.options.update {
            return self.record_digests(all().map(|(_, built)| built));
        }
        let differences: Vec<Difference> =
            all().filter_map(|(place, built)| self.difference(names, tasks, place, built)).collect();
        if differences.is_empty() { Ok(()) } else { Err(Error::DigestDiffers(differences)) }
    }

    fn record_digests<'a>(&self, built: impl Iterator<Item = &'a Built>) -> Result<(), Error> {
        let mut digests = self.digests.lock().expect("no panic while it is held");
        digests.reload()?;
        let mut groups: Vec<String> = Vec::new();
        for Built { record, .. } in built.filter(|built| built.record.origin == Origin::Built) {
            let version = version_field(Some(&record.version));
            digests.set(record.name.clone(), Entry { image: record.image, version });
            groups.push(record.name.group().to_owned());
        }
        digests.retain(|name| {
            self.tree.packages.contains_key(name)
                || self.tree.broken.contains_key(name)
                || self.tree.unported.contains(name)
        });
        groups.sort();
        groups.dedup();
        for group in groups {
            digests.save(&group)?;
        }
        Ok(())
    }

    fn tell_finished(&self, built: &Built) {
        self.progress.event(&Event::PackageFinished {
            package: built.record.name.clone(),
            image: built.record.image,
            seconds: built.seconds,
            steps: built.steps,
            cached: built.cached,
        });
        if !built.cached && self.is_measured(&built.record.name) {
            self.remember(built.record.name.as_str(), built.steps);
        }
    }

    /// Keeps how long `what` takes from nothing, as an estimate for the next time.
    pub(super) fn remember(&self, what: &str, seconds: f64) {
        // Only an estimate: without it the time left is not shown.
        let _ = self.store.put_step(&self.estimate_key(what), seconds.to_string().as_bytes());
    }
}
