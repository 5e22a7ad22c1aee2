//! What a build took, kept after its steps are gone: the time of each step, disk and memory.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use cairn_core::digest::Digest;
use cairn_core::tree::Name;

use super::Engine;
use super::package::Package;
use crate::error::Error;
use crate::layer;
use crate::progress;
use crate::steps::Key;

/// A step, and how long it took when it was executed the last time.
#[derive(Clone, Debug, PartialEq)]
pub struct StepTime {
    pub step: progress::Step,
    /// Where it stands, as `path:line`.
    pub place: String,
    /// Wall time, 0 if there was nothing to execute; `None` if it is not known.
    pub seconds: Option<f64>,
    /// CPU time, which other load on the machine does not inflate; `None` if it was not measured.
    pub cpu_seconds: Option<f64>,
    /// It was there already.
    pub cached: bool,
}

impl StepTime {
    /// Whether it has run here.
    pub fn has_run(&self) -> bool {
        self.cached || self.seconds.is_some()
    }

    /// How long steps took in sum.
    pub fn sum(steps: &[Self]) -> f64 {
        steps.iter().filter_map(|step| step.seconds).fold(0.0, |a, b| a + b)
    }

    /// The CPU time of the steps, if all of them were measured.
    pub fn cpu_sum(steps: &[Self]) -> Option<f64> {
        steps.iter().map(|step| step.cpu_seconds).sum()
    }
}

/// The bytes that a build of one package takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sizes {
    /// What its steps leave on the disk. Files that a step deletes before it ends are not counted.
    pub steps: u64,
    pub image: u64,
    pub sources: u64,
    /// The memory of its largest process.
    pub memory: u64,
}

impl Sizes {
    /// Reads four numbers, in the order of the fields, that count in `unit` bytes.
    pub fn parse<'a>(numbers: impl IntoIterator<Item = &'a str>, unit: u64) -> Option<Self> {
        let bytes = numbers.into_iter().map(|number| number.parse::<u64>().ok()?.checked_mul(unit));
        let [steps, image, sources, memory] = bytes.collect::<Option<Vec<_>>>()?.try_into().ok()?;
        Some(Self { steps, image, sources, memory })
    }
}

/// The disk that the files below `root` take, as far as they can be read.
pub(super) fn disk_usage(root: &Path) -> u64 {
    let mut bytes = 0;
    let _ = layer::walk(root, b"", &mut |_, _, meta| {
        bytes += meta.blocks() * 512 / if meta.is_dir() { 1 } else { meta.nlink().max(1) };
        Ok(())
    });
    bytes
}

pub(super) fn times_key(definition: &Digest) -> Digest {
    Key::of("step times", definition)
}

impl Engine {
    /// What the package took when it was last built here from nothing.
    pub fn sizes(&self, name: &Name) -> Option<Sizes> {
        Sizes::parse(self.store.get_parsed::<String>(&self.sizes_key(name)).ok()??.split(' '), 1)
    }

    /// Estimates are kept by name, and a stand-in has the name of a package that may take far more.
    pub(super) fn is_measured(&self, name: &Name) -> bool {
        !self.replaced.contains(name)
    }

    pub(super) fn sizes_key(&self, name: &Name) -> Digest {
        Key::new("sizes").text(name.as_str()).platform(self.tree.platform).finish()
    }
}

impl Package<'_> {
    /// Keeps the sizes of a build whose commands all ran, and adds that of its sources.
    pub(super) fn remember_sizes(&self, Sizes { steps, image, memory, .. }: Sizes) -> Result<(), Error> {
        let store = &self.engine.store;
        let sources = self.source.needs.sources.keys().flat_map(|sum| fs::metadata(store.source_path(sum)));
        let text = format!("{steps} {image} {} {memory}", sources.map(|meta| meta.len()).sum::<u64>());
        Ok(store.put_step(&self.engine.sizes_key(self.name), text.as_bytes())?)
    }

    /// Keeps a line `SECONDS CPU_SECONDS STAGE` for each step.
    pub(super) fn remember_times(&self, steps: &[StepTime]) -> Result<(), Error> {
        let show = |seconds: Option<f64>| seconds.map_or("-".to_owned(), |seconds| seconds.to_string());
        let line =
            |one: &StepTime| format!("{} {} {}\n", show(one.seconds), show(one.cpu_seconds), one.step.stage);
        let text: String = steps.iter().map(line).collect();
        Ok(self.engine.store.put_step(&times_key(&self.definition), text.as_bytes())?)
    }

    /// `steps`, which are those of whole stages, with the times of the finished build. `None` if it lacks one.
    pub(super) fn recall_times(&self, mut steps: Vec<StepTime>) -> Option<Vec<StepTime>> {
        let text: String = self.engine.store.get_parsed(&times_key(&self.definition)).ok()??;
        let mut lines = text.lines().map(|line| line.splitn(3, ' ').collect::<Vec<_>>());
        for one in &mut steps {
            let line = lines.find(|line| line.get(2) == Some(&one.step.stage.as_str()))?;
            (one.seconds, one.cpu_seconds, one.cached) = (line[0].parse().ok(), line[1].parse().ok(), true);
        }
        Some(steps)
    }
}
