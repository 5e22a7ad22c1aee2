//! How long it will take: from `times.tsv`, scaled to this machine, or else from the times that packages took here.

use crate::space;
use cairn_build::{Cost, Engine, Machine, Speed};
use cairn_core::tree::read_text;
use cairn_core::{Name, Tree};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

/// Roughly how many times longer a build takes under the emulator, without and with the twins.
const EMULATED: f64 = 15.0;
const WITH_TWINS: f64 = 3.0;

/// `times.tsv` has half of each package's CPU time.
const RECORDED_CPUS: f64 = 2.0;
/// An assumption about the CPU time that no second CPU can help with, such as unpacking, configuring and linking: so
/// many seconds, and such a share of the whole.
const SERIAL: (f64, f64) = (20.0, 0.05);
/// The scripts of these packages say `make -j2`.
const TWO_JOBS: &str = "bootstrap/stage";

/// What an estimate is made from.
#[derive(Clone)]
pub struct Estimator {
    tree: Arc<Tree>,
    times: PathBuf,
    jobs: usize,
    slowdown: f64,
    /// `None` for the times just as they are recorded.
    here: Option<Here>,
}

#[derive(Clone)]
struct Here {
    machine: Machine,
    /// The most CPUs that one package sees.
    width: u32,
    speed: Arc<Speed>,
}

/// A package that is to be built.
struct Task {
    name: Name,
    /// With a `reference`, its `seconds` are those of the recorded machine, too.
    cost: Cost,
    /// For how long it would keep the whole machine busy.
    load: f64,
    /// Seconds that need not be waited for.
    saved: f64,
    /// Tasks that must be done before.
    needs: Vec<usize>,
}

/// What is to be built, in order.
#[derive(Default)]
pub struct Tasks {
    tasks: Vec<Task>,
    places: BTreeMap<Name, usize>,
    jobs: usize,
    speed: Option<Arc<Speed>>,
}

impl Estimator {
    /// `times`: one line a package, `SECONDS TAB NAME`. Without the file only what was built
    /// here has a time.
    pub fn new(tree: Arc<Tree>, times: PathBuf, jobs: usize) -> Estimator {
        Estimator { tree, times, jobs, slowdown: 1.0, here: None }
    }

    /// For the CPUs, memory and speed that `engine` builds with.
    pub fn on(self, engine: &Engine) -> Estimator {
        let (options, speed) = (&engine.options, engine.speed.clone());
        let width = if options.idle_cpus { options.machine.cpus } else { options.circumstances.cpus };
        Estimator { here: Some(Here { machine: options.machine, width, speed }), ..self }
    }

    /// For builds under the emulator: `times` has those of native builds.
    pub fn emulated(self, twins: bool) -> Estimator {
        Estimator { slowdown: if twins { WITH_TWINS } else { EMULATED }, ..self }
    }

    /// A table beside `times.tsv`. One that cannot be read is empty: it is only for estimates.
    fn table(&self, name: &str) -> String {
        self.times.parent().and_then(|root| read_text(root, name).ok()?).unwrap_or_default()
    }

    /// `estimates` are the seconds that the packages took here the last time. Other packages were running then, so
    /// those count only where `times.tsv` has nothing.
    pub fn tasks(&self, packages: &[Name], estimates: &[Option<f64>]) -> Tasks {
        let (times, sizes) = (parse(&self.table("times.tsv")), space::parse(&self.table("sizes.tsv")));
        let places: BTreeMap<Name, usize> = packages.iter().cloned().zip(0..).collect();
        let mut tasks = Vec::new();
        for (name, last) in packages.iter().zip(estimates) {
            let package = self.tree.packages.get(name);
            let needs = package.map(|package| package.dependencies()).unwrap_or_default();
            let needs = needs.into_iter().filter_map(|need| places.get(need).copied()).collect();
            // The recorded time is that of the amd64 package with the same name.
            let is_cross_built = package.is_some_and(|package| package.cross_inputs().next().is_some());
            let recorded = times.get(name).filter(|_| !is_cross_built);
            let mut cost = Cost {
                seconds: *last,
                reference: recorded.map(|seconds| seconds * RECORDED_CPUS * self.slowdown),
                memory: sizes.get(name).map(|sizes| sizes.memory),
                disk: sizes.get(name).map_or(0, |sizes| sizes.steps),
            };
            let mut load = 0.0;
            if let Some(work) = cost.reference {
                let seconds;
                (seconds, load) = self
                    .here
                    .as_ref()
                    .map_or((work / RECORDED_CPUS, 0.0), |here| here.run(name, &cost, work));
                cost.seconds = Some(seconds);
            }
            tasks.push(Task { name: name.clone(), cost, load, saved: 0.0, needs });
        }
        Tasks { tasks, places, jobs: self.jobs, speed: self.here.as_ref().map(|here| here.speed.clone()) }
    }

    /// What the scheduler of `engine` is to expect of `names`.
    pub(crate) fn costs(&self, engine: &Engine, names: &[Name]) -> Vec<Cost> {
        let estimates: Vec<_> = names.iter().map(|name| engine.estimate(name.as_str())).collect();
        let tasks = self.tasks(names, &estimates);
        let cost = |task: &Task| {
            let cost = Cost { seconds: tasks.whole(task), ..task.cost };
            engine.sizes(&task.name).map_or(cost, |here| Cost {
                memory: Some(here.memory),
                disk: here.steps,
                ..cost
            })
        };
        tasks.tasks.iter().map(cost).collect()
    }
}

impl Here {
    /// How long `work` CPU seconds of a package take alone, and for how long they would fill the machine.
    fn run(&self, name: &Name, cost: &Cost, work: f64) -> (f64, f64) {
        let usable = self.machine.cpus.min(cost.cpus_within(self.machine.memory).max(2));
        let width =
            usable.min(self.width).min(if name.as_str().starts_with(TWO_JOBS) { 2 } else { u32::MAX });
        let serial = work.min(SERIAL.0 + SERIAL.1 * work);
        (serial + (work - serial) / f64::from(width), work / f64::from(usable))
    }
}

impl Tasks {
    pub fn count(&self) -> usize {
        self.tasks.len()
    }

    /// How many have no time.
    pub fn unknown(&self) -> usize {
        self.tasks.iter().filter(|task| task.cost.seconds.is_none()).count()
    }

    /// How many times longer than recorded packages have taken here so far.
    pub fn slowness(&self) -> f64 {
        self.speed.as_ref().map_or(1.0, |speed| speed.factor())
    }

    fn whole(&self, task: &Task) -> Option<f64> {
        Some(task.cost.seconds? * if task.cost.reference.is_some() { self.slowness() } else { 1.0 })
    }

    fn rest(&self, task: &Task) -> Option<f64> {
        Some((self.whole(task)? - task.saved).max(0.0))
    }

    /// How long the package takes if it has the machine to itself.
    pub fn seconds(&self, name: &Name) -> Option<f64> {
        self.rest(&self.tasks[*self.places.get(name)?])
    }

    /// The package is done, or has failed: nobody waits for it.
    pub fn end(&mut self, name: &Name) {
        if let Some(place) = self.places.get(name) {
            self.tasks[*place].cost.seconds = Some(0.0);
        }
    }

    /// The package needs this much less.
    pub fn shorten(&mut self, name: &Name, by: f64) {
        if let Some(place) = self.places.get(name) {
            self.tasks[*place].saved += by;
        }
    }

    /// Whether all running packages have taken longer than their estimates, so that [`Tasks::left`] is only the
    /// least. Some of them may well have, because they give way to another.
    pub fn is_overdue(&self, spent: impl Fn(&Name) -> f64) -> bool {
        let running = self.tasks.iter().filter(|task| spent(&task.name) > 0.0);
        running.filter_map(|task| Some(spent(&task.name) > self.rest(task)?)).min() == Some(true)
    }

    /// Seconds until all is done. That is the longest chain of packages that wait for each other, unless the CPUs or
    /// the number of jobs are the limit. `spent` has what running ones took so far.
    pub fn left(&self, spent: impl Fn(&Name) -> f64) -> f64 {
        let running = self.tasks.iter().filter(|task| spent(&task.name) > 0.0).count().max(1) as f64;
        let mut ends: Vec<f64> = Vec::with_capacity(self.tasks.len());
        let (mut alone, mut load) = (0.0, 0.0);
        for task in &self.tasks {
            let (before, spent) = (self.rest(task).unwrap_or(0.0), spent(&task.name));
            let rest = (before - spent).max(0.0);
            let start = task.needs.iter().filter_map(|need| ends.get(*need)).fold(0.0, |a: f64, b| a.max(*b));
            ends.push(start + rest);
            alone += rest;
            if let Some(seconds) = task.cost.seconds.filter(|seconds| *seconds > 0.0) {
                // Running packages have shared the machine.
                load += (task.load * before / seconds - spent / running).max(0.0);
            }
        }
        ends.into_iter().fold(load.max(alone / self.jobs.max(1) as f64), f64::max)
    }
}

/// A line that is no time is none: it is only an estimate.
fn parse(text: &str) -> BTreeMap<Name, f64> {
    let line = |line: &str| {
        let (seconds, name) = line.split_once('\t')?;
        Some((name.parse().ok()?, seconds.parse().ok().filter(|seconds| (0.0..1e9).contains(seconds))?))
    };
    text.lines().filter_map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tasks(all: &[(Option<f64>, f64, &[usize])]) -> Tasks {
        let names =
            ["a", "b", "c", "d"].map(|name| format!("core/{name}").parse::<Name>().expect("a good name"));
        let tasks = names.iter().zip(all).map(|(name, (seconds, load, needs))| Task {
            name: name.clone(),
            cost: Cost { seconds: *seconds, ..Cost::default() },
            load: *load,
            saved: 0.0,
            needs: needs.to_vec(),
        });
        Tasks {
            tasks: tasks.collect(),
            places: names.into_iter().zip(0..all.len()).collect(),
            jobs: 2,
            speed: None,
        }
    }

    #[test]
    fn the_time_left_is_shared_by_the_jobs_but_a_chain_and_the_cpus_are_not() {
        let mut apart = tasks(&[(Some(10.0), 0.0, &[][..]); 4]);
        assert_eq!(apart.left(|_| 0.0), 20.0);
        apart.end(&"core/a".parse().expect("a good name"));
        assert_eq!(apart.left(|name| if name.base() == "b" { 4.0 } else { 0.0 }), 13.0);
        assert!(!apart.is_overdue(|name| if name.base() == "b" { 11.0 } else { 4.0 }));
        assert!(apart.is_overdue(|name| if name.base() == "b" { 11.0 } else { 0.0 }));
        let chain = tasks(&[(Some(10.0), 0.0, &[]), (Some(10.0), 0.0, &[0]), (None, 0.0, &[1])]);
        assert_eq!((chain.left(|_| 0.0), chain.unknown()), (20.0, 1));
        assert_eq!(tasks(&[(Some(10.0), 9.0, &[][..]); 4]).left(|_| 0.0), 36.0);
    }
}
