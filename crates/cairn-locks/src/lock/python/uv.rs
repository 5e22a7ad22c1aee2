//! What `uv sync --frozen --no-default-groups` installs.

use super::marker::{Enabled, Environment};
use super::plan::{Choice, Origin};
use super::selector::{Selection, Selector};
use super::{Distribution, Error, Provenance, PythonLock};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Manifest {
    pub members: Vec<String>,
    /// Those of a script, or of a workspace whose root is not a project.
    requirements: Vec<Edge>,
    dependency_groups: BTreeMap<String, Vec<Edge>>,
    overrides: Vec<IgnoredAny>,
    excludes: Vec<IgnoredAny>,
    dependency_metadata: Vec<IgnoredAny>,
}

/// A dependency. It has a version and a source only if the name is ambiguous.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Edge {
    pub name: String,
    #[serde(alias = "extra")]
    extras: Vec<String>,
    version: String,
    source: Option<Provenance>,
    marker: String,
}

pub(super) struct Workspace<'a> {
    lock: &'a PythonLock,
    /// The project at the root, or all members if there is none.
    roots: Vec<(usize, &'a Distribution)>,
}

impl<'a> Workspace<'a> {
    /// `None` for the lock file of another tool.
    pub(super) fn of(lock: &'a PythonLock) -> Option<Workspace<'a>> {
        let own = lock.packages.iter().enumerate().filter(|(_, it)| it.is_own() && it.source.is_some());
        let (top, mut below): (Vec<_>, Vec<_>) =
            own.partition(|(_, it)| it.origin() == Origin::Directory(".".into()));
        below.retain(|(_, package)| lock.manifest.members.contains(&package.name));
        let roots = if top.is_empty() { below } else { top };
        let Manifest { requirements, dependency_groups, .. } = &lock.manifest;
        (roots.len() + requirements.len() + dependency_groups.len() > 0).then_some(Workspace { lock, roots })
    }

    /// Adds the extras that it meets to `enabled`, since markers name those that conflict with others.
    fn walk(
        &self,
        start: &[&'a Edge],
        environment: &Environment<'_>,
        enabled: &mut Enabled,
    ) -> Result<Choice, Error> {
        let Manifest { overrides, excludes, dependency_metadata, .. } = &self.lock.manifest;
        let pip_disagrees = overrides.len() + excludes.len() + dependency_metadata.len() > 0;
        let (mut choice, mut seen, known) = (Choice::new(), BTreeSet::new(), enabled.clone());
        let mut pending: Vec<_> = start.iter().map(|edge| (*edge, true)).collect();
        while let Some((edge, is_direct)) = pending.pop() {
            if !environment.allows(&edge.marker, &known)? {
                continue;
            }
            let (position, package) = self.target(edge, environment, &known)?;
            let request = choice.entry(position).or_default();
            if is_direct || pip_disagrees {
                request.get_or_insert_default().extend(edge.extras.iter().cloned());
            }
            let is_local = matches!(package.origin(), Origin::Directory(_));
            if seen.insert((position, None)) {
                pending.extend(package.dependencies().iter().map(|edge| (edge, is_local)));
            }
            for extra in edge.extras.iter().filter(|extra| seen.insert((position, Some(*extra)))) {
                enabled.insert(format!("extra-{}-{extra}", counted(package)));
                let edges = package.optional_dependencies.get(extra).into_iter().flatten();
                pending.extend(edges.map(|edge| (edge, is_local)));
            }
        }
        Ok(choice)
    }

    fn target(
        &self,
        edge: &Edge,
        environment: &Environment<'_>,
        enabled: &Enabled,
    ) -> Result<(usize, &'a Distribution), Error> {
        let mut candidates = self.lock.named(&edge.name);
        candidates.retain(|(_, package)| edge.version.is_empty() || edge.version == package.version);
        candidates.retain(|(_, package)| edge.source.is_none() || edge.source == package.source);
        for &(position, package) in &candidates {
            if candidates.len() == 1 || environment.allows_any(&package.resolution_markers, enabled)? {
                return Ok((position, package));
            }
        }
        Err(Error::Refused(format!("{} is needed, but not locked: run uv lock", edge.name)))
    }
}

impl Selector for Workspace<'_> {
    fn selections(&self) -> BTreeSet<Selection<'_>> {
        let manifest = &self.lock.manifest;
        let mut all: BTreeSet<_> = manifest.members.iter().map(|name| Selection::Package(name)).collect();
        all.extend(manifest.dependency_groups.keys().map(|name| Selection::Group(name)));
        for (_, root) in &self.roots {
            all.extend(root.optional_dependencies.keys().map(|name| Selection::Extra(name)));
            all.extend(root.dev_dependencies.keys().map(|name| Selection::Group(name)));
        }
        all
    }

    fn choose(&self, selection: Selection<'_>, environment: &Environment<'_>) -> Result<Choice, Error> {
        let roots =
            if let Selection::Package(name) = selection { self.lock.named(name) } else { self.roots.clone() };
        let (mut start, mut enabled) = (Vec::from_iter(&self.lock.manifest.requirements), Enabled::new());
        if let Selection::Group(name) = selection {
            start.extend(self.lock.manifest.dependency_groups.get(name).into_iter().flatten());
        }
        for (_, root) in roots {
            start.extend(root.dependencies());
            enabled.insert(format!("project-{}", counted(root)));
            let (kind, name, table) = match selection {
                Selection::Extra(name) => ("extra", name, &root.optional_dependencies),
                Selection::Group(name) => ("group", name, &root.dev_dependencies),
                Selection::Main | Selection::Package(_) => continue,
            };
            start.extend(table.get(name).into_iter().flatten());
            enabled.insert(format!("{kind}-{}-{name}", counted(root)));
        }
        loop {
            let before = enabled.len();
            let mut choice = self.walk(&start, environment, &mut enabled)?;
            if enabled.len() == before {
                // A virtual package has dependencies, but nothing to install.
                let source = |position: usize| self.lock.packages[position].source.as_ref();
                choice
                    .retain(|position, _| source(*position).is_none_or(|source| source.r#virtual.is_none()));
                return Ok(choice);
            }
        }
    }
}

/// A name as uv's markers have it, after its length.
fn counted(package: &Distribution) -> String {
    format!("{}-{}", package.name.len(), package.name)
}

/// Reads `URL?subdirectory=PATH&rev=NAME#COMMIT`.
pub(super) fn repository(address: &str) -> Origin {
    let (address, commit) = address.split_once('#').unwrap_or((address, ""));
    let (url, query) = address.split_once('?').unwrap_or((address, ""));
    let subdirectory = super::requirements::parameter(query, "subdirectory");
    Origin::Git { url: url.to_owned(), commit: commit.to_owned(), subdirectory }
}
