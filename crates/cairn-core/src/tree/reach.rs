//! The part of a context that the sources of `COPY`, `ADD` and mounts can reach.

use crate::containerfile::wildcard::glob;
use crate::plan::{CopyFrom, MountKind, Op, Plan};

/// Each source as a list of patterns, one for each component.
#[derive(Debug, PartialEq, Eq)]
pub struct Reach(Vec<Vec<String>>);

impl Reach {
    pub fn new<S: AsRef<str>>(sources: impl IntoIterator<Item = S>) -> Reach {
        let patterns = |source: S| {
            let parts = source.as_ref().split('/').filter(|part| !matches!(*part, "" | "."));
            parts.take_while(|part| !part.contains("**")).map(str::to_owned).collect()
        };
        Reach(sources.into_iter().map(patterns).collect())
    }

    pub(super) fn add<'a>(&mut self, paths: impl Iterator<Item = &'a String>) {
        self.0.extend(Reach::new(paths).0);
    }

    pub(super) fn of(plan: &Plan) -> Reach {
        let mut sources = Vec::new();
        for step in plan.stages.iter().flat_map(|stage| &stage.steps) {
            match &step.op {
                Op::Copy(copy) if copy.from == CopyFrom::Context => sources.extend(&copy.sources),
                Op::Run(run) => sources.extend(run.mounts.iter().filter_map(|mount| match &mount.kind {
                    MountKind::Bind { from: CopyFrom::Context, source } => Some(source),
                    _ => None,
                })),
                _ => {}
            }
        }
        Reach::new(sources)
    }

    /// Whether a source has `path` in it letter for letter, and not only through a wildcard.
    pub(super) fn spells_out(&self, path: &str) -> bool {
        let parts: Vec<String> = path.split('/').map(str::to_owned).collect();
        self.0.iter().any(|source| source.starts_with(&parts))
    }

    /// Whether `path` is a source, lies in one, or is on the way to one.
    pub fn includes(&self, path: &str) -> bool {
        self.matching(path).next().is_some()
    }

    /// Whether `path` is a source or on the way to one.
    pub fn names(&self, path: &str) -> bool {
        self.matching(path).any(|source| source.len() >= path.split('/').count())
    }

    fn matching(&self, path: &str) -> impl Iterator<Item = &Vec<String>> {
        let fits = |(pattern, name): (&String, &str)| pattern == name || glob(pattern, name);
        self.0.iter().filter(move |source| source.iter().zip(path.split('/')).all(fits))
    }
}
