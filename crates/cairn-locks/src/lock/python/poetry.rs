//! What `poetry install --only main` installs from a lock file of Poetry 1.
//!
//! That format has neither groups nor markers on its packages, so the walk starts at `pyproject.toml`.

use super::marker::{Enabled, Environment};
use super::plan::Choice;
use super::requirements::Requirement;
use super::selector::{Selection, Selector};
use super::version::{numbers, satisfies};
use super::{Dependencies, Distribution, Error, Extras, PythonLock, normal_name, parse_toml};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// The group that Poetry installs in production.
pub(super) const MAIN: &str = "main";

pub(super) type Ranges = BTreeMap<String, Written>;

#[derive(Deserialize)]
#[serde(untagged)]
pub(super) enum Written {
    Range(String),
    Several(Vec<Dependency>),
    One(Box<Dependency>),
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Dependency {
    #[serde(skip)]
    name: String,
    version: String,
    markers: String,
    python: String,
    platform: String,
    extras: Vec<String>,
    optional: bool,
    source: Option<String>,
    #[serde(alias = "git")]
    url: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Pyproject {
    project: Standard,
    tool: Tools,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Standard {
    dependencies: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Tools {
    poetry: Section,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Section {
    name: String,
    dependencies: Ranges,
    dev_dependencies: Ranges,
    group: BTreeMap<String, Section>,
}

pub(super) struct Project<'a> {
    lock: &'a PythonLock,
    name: String,
    groups: BTreeMap<String, Vec<Dependency>>,
}

impl<'a> Project<'a> {
    pub(super) fn parse(lock: &'a PythonLock, pyproject: &str) -> Result<Project<'a>, Error> {
        let Pyproject { project, tool: Tools { poetry } } =
            parse_toml(pyproject).map_err(|error| Error::Refused(format!("pyproject.toml: {error}")))?;
        let mut groups: BTreeMap<String, Vec<Dependency>> = BTreeMap::new();
        let named = poetry.group.iter().map(|(name, group)| (name.as_str(), &group.dependencies));
        for (name, ranges) in named.chain([(MAIN, &poetry.dependencies), ("dev", &poetry.dev_dependencies)]) {
            for dependency in flatten(ranges).filter(|dependency| dependency.name != "python") {
                groups.entry(name.to_owned()).or_default().push(dependency);
            }
        }
        let standard =
            project.dependencies.iter().map(|text| Requirement::split(text)).map(|it| Dependency {
                name: normal_name(it.name),
                version: it.specifier.to_owned(),
                markers: it.marker.to_owned(),
                extras: it.extras.into_iter().collect(),
                ..Dependency::default()
            });
        groups.entry(MAIN.to_owned()).or_insert_with(|| standard.collect());
        if groups.values().all(Vec::is_empty) {
            return Err(Error::Refused("pyproject.toml needs none of its packages: run poetry lock".into()));
        }
        Ok(Project { lock, name: normal_name(&poetry.name), groups })
    }

    /// Adds to `excluded` the versions that it finds to be out of range.
    fn walk(
        &self,
        mut pending: Vec<Dependency>,
        environment: &Environment<'_>,
        excluded: &mut BTreeSet<usize>,
    ) -> Result<Choice, Error> {
        let (mut choice, mut seen) = (Choice::new(), BTreeSet::new());
        while let Some(dependency) = pending.pop() {
            let mut candidates = self.lock.named(&dependency.name);
            if candidates.len() > 1 {
                candidates.retain(|(position, _)| !excluded.contains(position));
                let (fitting, others): (Vec<_>, Vec<_>) =
                    candidates.iter().copied().partition(|(_, package)| {
                        dependency.admits(package) && environment.has_python(&package.python_versions)
                    });
                if !fitting.is_empty() {
                    excluded.extend(others.iter().map(|(position, _)| *position));
                    candidates = fitting;
                }
            }
            let Some((position, package)) = candidates.into_iter().max_by_key(|(_, it)| numbers(&it.version))
            else {
                // Before 1.2, Poetry left the installers out of its lock files.
                if [&self.name, "pip", "setuptools", "wheel", "distribute"].contains(&&*dependency.name) {
                    continue;
                }
                return Err(Error::Refused(format!(
                    "{} is needed, but not locked: run poetry lock",
                    dependency.name
                )));
            };
            choice.insert(position, Some(BTreeSet::new()));
            let enabled = with_implied(package, &dependency.extras);
            if let Some(Dependencies::Ranges(ranges)) = &package.dependencies
                && seen.insert((position, enabled.clone()))
            {
                pending.extend(needed(flatten(ranges), &package.extras, &enabled, environment)?);
            }
        }
        Ok(choice)
    }
}

impl Selector for Project<'_> {
    fn selections(&self) -> BTreeSet<Selection<'_>> {
        let groups = self.groups.keys().filter(|name| *name != MAIN);
        groups.map(|name| Selection::Group(name)).chain(self.lock.extras()).collect()
    }

    fn choose(&self, selection: Selection<'_>, environment: &Environment<'_>) -> Result<Choice, Error> {
        let groups =
            self.groups.iter().filter(|(name, _)| *name == MAIN || selection == Selection::Group(name));
        let (extras, enabled) = match (&self.lock.extras, selection) {
            (Extras::Packages(extras), Selection::Extra(name)) => {
                (extras.clone(), [normal_name(name)].into())
            }
            _ => (BTreeMap::new(), Enabled::new()),
        };
        let start = needed(groups.flat_map(|(_, list)| list).cloned(), &extras, &enabled, environment)?;
        let mut excluded = BTreeSet::new();
        loop {
            let before = excluded.len();
            let choice = self.walk(start.clone(), environment, &mut excluded)?;
            if excluded.len() == before {
                return Ok(choice);
            }
        }
    }
}

impl Dependency {
    fn admits(&self, package: &Distribution) -> bool {
        let source = package.source.as_ref();
        let index = source.map_or("pypi", |source| &source.reference);
        satisfies(&numbers(&package.version), &self.version)
            && self.source.as_ref().is_none_or(|name| name.eq_ignore_ascii_case(index))
            && (self.url.is_none() || source.is_some_and(|source| source.url == self.url))
    }

    /// `platform` is a list such as `linux || darwin` or `!=win32`.
    fn is_for_linux(&self) -> bool {
        let holds = |clause: &str| match clause.trim().strip_prefix("!=") {
            Some(other) => other.trim() != "linux",
            None => matches!(clause.trim_matches([' ', '=']), "" | "*" | "linux"),
        };
        self.platform.split("||").any(|clauses| clauses.split(',').all(holds))
    }
}

fn flatten(ranges: &Ranges) -> impl Iterator<Item = Dependency> {
    ranges.iter().flat_map(|(name, written)| {
        let list = match written {
            Written::Range(range) => vec![Dependency { version: range.clone(), ..Dependency::default() }],
            Written::Several(list) => list.clone(),
            Written::One(dependency) => vec![(**dependency).clone()],
        };
        list.into_iter().map(|dependency| Dependency { name: normal_name(name), ..dependency })
    })
}

/// The requirements of the enabled extras.
fn listed<'a>(extras: &'a BTreeMap<String, Vec<String>>, enabled: &Enabled) -> Vec<Requirement<'a>> {
    let lists = extras.iter().filter(|(name, _)| enabled.contains(&normal_name(name)));
    lists.flat_map(|(_, list)| list).map(|text| Requirement::split(text)).collect()
}

/// An extra can enable others of the same package.
fn with_implied(package: &Distribution, extras: &[String]) -> Enabled {
    let mut enabled: Enabled = extras.iter().map(|name| normal_name(name)).collect();
    let mut before = 0;
    while enabled.len() > before {
        before = enabled.len();
        let all = listed(&package.extras, &enabled).into_iter();
        enabled.extend(
            all.filter(|it| normal_name(it.name) == normal_name(&package.name)).flat_map(|it| it.extras),
        );
    }
    enabled
}

fn needed(
    dependencies: impl Iterator<Item = Dependency>,
    extras: &BTreeMap<String, Vec<String>>,
    enabled: &Enabled,
    environment: &Environment<'_>,
) -> Result<Vec<Dependency>, Error> {
    let optional: Vec<_> = listed(extras, enabled).iter().map(|it| normal_name(it.name)).collect();
    let mut needed = Vec::new();
    for dependency in dependencies {
        if (!dependency.optional || optional.contains(&dependency.name))
            && dependency.is_for_linux()
            && environment.has_python(&dependency.python)
            && environment.allows(&dependency.markers, enabled)?
        {
            needed.push(dependency);
        }
    }
    Ok(needed)
}
