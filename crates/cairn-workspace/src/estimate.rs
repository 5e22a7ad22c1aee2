//! How long it will take: from the times that packages took here, or else those in `times.tsv`.

use cairn_core::tree::{Name, Tree};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Roughly how many times longer a build takes under the emulator, without and with the twins.
const EMULATED: f64 = 15.0;
const WITH_TWINS: f64 = 3.0;

/// What an estimate is made from.
#[derive(Clone)]
pub struct Estimator {
    tree: Arc<Tree>,
    times: PathBuf,
    jobs: usize,
    slowdown: f64,
}

/// A package that is to be built.
struct Task {
    name: Name,
    /// `None`: nobody knows.
    seconds: Option<f64>,
    /// Tasks that must be done before.
    needs: Vec<usize>,
}

/// What is to be built, in order.
#[derive(Default)]
pub struct Tasks {
    tasks: Vec<Task>,
    jobs: usize,
}

impl Estimator {
    /// `times`: one line a package, `SECONDS TAB NAME`. Without the file only what was built
    /// here has a time.
    pub fn new(tree: Arc<Tree>, times: PathBuf, jobs: usize) -> Estimator {
        Estimator { tree, times, jobs, slowdown: 1.0 }
    }

    /// For builds under the emulator: `times` has those of native builds.
    pub fn emulated(self, twins: bool) -> Estimator {
        Estimator { slowdown: if twins { WITH_TWINS } else { EMULATED }, ..self }
    }

    /// `estimates` are the seconds that the packages took here the last time.
    pub fn tasks(&self, packages: &[Name], estimates: &[Option<f64>]) -> Tasks {
        let recorded = if estimates.contains(&None) { read(&self.times) } else { BTreeMap::new() };
        let places: BTreeMap<&Name, usize> = packages.iter().zip(0..).collect();
        let task = |(name, here): (&Name, &Option<f64>)| {
            let package = self.tree.packages.get(name);
            let needs = package.map(|package| package.dependencies()).unwrap_or_default();
            // The recorded time is that of the amd64 package with the same name.
            let is_cross_built = package.is_some_and(|package| package.cross_inputs().next().is_some());
            let recorded = if is_cross_built { None } else { recorded.get(name) };
            Task {
                name: name.clone(),
                seconds: here.or_else(|| recorded.map(|seconds| seconds * self.slowdown)),
                needs: needs.into_iter().filter_map(|need| places.get(need).copied()).collect(),
            }
        };
        Tasks { tasks: packages.iter().zip(estimates).map(task).collect(), jobs: self.jobs }
    }
}

impl Tasks {
    pub fn count(&self) -> usize {
        self.tasks.len()
    }

    /// How many have no time.
    pub fn unknown(&self) -> usize {
        self.tasks.iter().filter(|task| task.seconds.is_none()).count()
    }

    pub fn seconds(&self, name: &Name) -> Option<f64> {
        self.tasks.iter().find(|task| task.name == *name)?.seconds
    }

    /// The package is done, or has failed: nobody waits for it.
    pub fn end(&mut self, name: &Name) {
        if let Some(task) = self.tasks.iter_mut().find(|task| task.name == *name) {
            task.seconds = Some(0.0);
        }
    }

    /// The package needs this much less.
    pub fn shorten(&mut self, name: &Name, by: f64) {
        if let Some(task) = self.tasks.iter_mut().find(|task| task.name == *name) {
            task.seconds = task.seconds.map(|seconds| (seconds - by).max(0.0));
        }
    }

    /// Whether a running package has taken longer than its estimate, so that [`Tasks::left`] is only the least.
    pub fn is_overdue(&self, spent: impl Fn(&Name) -> f64) -> bool {
        self.tasks.iter().any(|task| task.seconds.is_some_and(|seconds| spent(&task.name) > seconds))
    }

    /// Seconds until all is done: all work divided by the jobs, but no less than the longest
    /// chain of packages that wait for each other. `spent` has what running ones took so far.
    pub fn left(&self, spent: impl Fn(&Name) -> f64) -> f64 {
        let mut ends: Vec<f64> = Vec::with_capacity(self.tasks.len());
        let mut sum = 0.0;
        for task in &self.tasks {
            let rest = (task.seconds.unwrap_or(0.0) - spent(&task.name)).max(0.0);
            let start = task.needs.iter().filter_map(|need| ends.get(*need)).fold(0.0, |a: f64, b| a.max(*b));
            ends.push(start + rest);
            sum += rest;
        }
        ends.into_iter().fold(sum / self.jobs.max(1) as f64, f64::max)
    }
}

/// A line that is no time is none: it is only an estimate.
fn read(file: &Path) -> BTreeMap<Name, f64> {
    let text = std::fs::read_to_string(file).unwrap_or_default();
    let line = |line: &str| {
        let (seconds, name) = line.split_once('\t')?;
        Some((name.parse().ok()?, seconds.parse().ok()?))
    };
    text.lines().filter_map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_is_shared_by_the_jobs_but_a_chain_is_not() {
        let task = |name: &str, seconds, needs: &[usize]| Task {
            name: format!("core/{name}").parse().expect("a good name"),
            seconds,
            needs: needs.to_vec(),
        };
        let alone = ["a", "b", "c", "d"].map(|name| task(name, Some(10.0), &[]));
        let mut apart = Tasks { tasks: alone.into(), jobs: 2 };
        assert_eq!(apart.left(|_| 0.0), 20.0);
        apart.end(&"core/a".parse().expect("a good name"));
        assert_eq!(apart.left(|name| if name.base() == "b" { 4.0 } else { 0.0 }), 13.0);
        assert!(!apart.is_overdue(|name| if name.base() == "b" { 4.0 } else { 0.0 }));
        assert!(apart.is_overdue(|name| if name.base() == "b" { 11.0 } else { 0.0 }));
        let chain = vec![task("a", Some(10.0), &[]), task("b", Some(10.0), &[0]), task("c", None, &[1])];
        let chain = Tasks { tasks: chain, jobs: 2 };
        assert_eq!((chain.left(|_| 0.0), chain.unknown()), (20.0, 1));
    }
}
