//! From a lock file in TOML to its [`Plan`].
//!
//! pylock.toml and Poetry 2 mark each package. uv and Poetry 1 record a graph, which their modules walk.

use super::marker::{self, Enabled, Environment, for_each_python};
use super::plan::{Choice, List, Origin, Plan};
use super::poetry::{self, MAIN};
use super::selector::{Selection, Selector};
use super::version::numbers;
use super::{Distribution, Error, Extras, Markers, PythonLock, normal_name, uv};
use std::collections::BTreeSet;

impl PythonLock {
    /// Whether this is a lock file of Poetry 1, which leaves the groups to `pyproject.toml`.
    pub fn needs_pyproject(text: &str) -> bool {
        text.contains("[metadata]") && !text.contains("\ngroups = ")
    }

    /// What it installs on a `machine` such as `x86_64`.
    pub fn plan(&self, machine: &str, pyproject: Option<&str>) -> Result<Plan, Error> {
        self.check_format()?;
        let mut plan = Plan {
            releases: self.packages.iter().map(Distribution::release).collect(),
            requires_python: self
                .metadata
                .as_ref()
                .map_or(&self.requires_python, |it| &it.python_versions)
                .clone(),
            ..Plan::default()
        };
        for (release, package) in plan.releases.iter_mut().zip(&self.packages) {
            // `==2.0` would also admit `2.0+cpu`.
            let local = format!("{}+", package.version);
            if self.named(&package.name).iter().any(|(_, other)| other.version.starts_with(&local)) {
                release.specifier.insert(0, '=');
            }
        }
        let selector = self.selector(pyproject)?;
        let list = |selection| {
            let choices = for_each_python(machine, |environment| {
                let is_supported = environment.has_python(&plan.requires_python)
                    && environment.allows_any(&self.environments, &Enabled::new())?;
                is_supported.then(|| selector.choose(selection, environment)).transpose()
            });
            choices.map(List)
        };
        plan.main = list(Selection::Main)?;
        if plan.main.0.iter().all(|(_, choice)| choice.is_none()) {
            return Err(Error::Refused(format!("it was not locked for Python 3 on Linux and {machine}")));
        }
        for selection in selector.selections() {
            let name = match selection {
                Selection::Main => continue,
                Selection::Extra(name) => format!("extra-{}", normal_name(name)),
                Selection::Group(name) => format!("group-{}", normal_name(name)),
                Selection::Package(name) => format!("package-{}", normal_name(name)),
            };
            match list(selection) {
                Ok(list) => plan.others.extend([(name, list)]),
                Err(error) => plan.warnings.push(format!("{name}.txt is left out: {error}")),
            }
        }
        let is_local = |position: usize| matches!(plan.releases[position].origin, Origin::Directory(_));
        if self.manifest.members.len() > 1 && plan.main.positions().all(is_local) {
            let warning =
                "the workspace's root has no dependencies; those of a member are in package-NAME.txt";
            plan.warnings.push(warning.to_owned());
        }
        Ok(plan)
    }

    fn check_format(&self) -> Result<(), Error> {
        let is_after =
            |version: &str, known: u64| numbers(version).first().is_some_and(|major| *major > known);
        if self.version.is_some_and(|version| version > 1)
            || self.lock_version.as_ref().is_some_and(|version| is_after(version, 1))
            || self.metadata.as_ref().is_some_and(|metadata| is_after(&metadata.lock_version, 2))
        {
            return Err(Error::Refused(
                "its format is too new: export a requirements.txt with hashes".into(),
            ));
        }
        // Poetry writes its metadata last.
        let is_cut_off =
            self.packages.is_empty() || self.packages.iter().any(|package| !package.files.is_empty());
        if is_cut_off && self.lock_version.is_none() && self.metadata.is_none() {
            return Err(Error::Refused("it is incomplete: lock the project again".into()));
        }
        Ok(())
    }

    fn selector(&self, pyproject: Option<&str>) -> Result<Box<dyn Selector + '_>, Error> {
        if let Some(workspace) = uv::Workspace::of(self) {
            return Ok(Box::new(workspace));
        } else if self.metadata.is_none() || self.packages.iter().all(|package| package.groups.is_some()) {
            return Ok(Box::new(Marked(self)));
        }
        match pyproject {
            Some(text) => Ok(Box::new(poetry::Project::parse(self, text)?)),
            None if self.packages.iter().all(|package| package.category.is_some()) => {
                Ok(Box::new(Marked(self)))
            }
            None => Err(Error::Refused(
                "Poetry 1 records its groups in pyproject.toml: put that beside it, or lock with Poetry 2"
                    .into(),
            )),
        }
    }

    pub(super) fn extras(&self) -> Vec<Selection<'_>> {
        match &self.extras {
            Extras::None => Vec::new(),
            Extras::Names(names) => names.iter().map(|name| Selection::Extra(name)).collect(),
            Extras::Packages(extras) => extras.keys().map(|name| Selection::Extra(name)).collect(),
        }
    }
}

/// A lock file in which each package says when it is needed.
struct Marked<'a>(&'a PythonLock);

impl Selector for Marked<'_> {
    fn selections(&self) -> BTreeSet<Selection<'_>> {
        let groups = self.0.packages.iter().flat_map(groups).filter(|group| *group != MAIN);
        let groups = groups.chain(self.0.dependency_groups.iter().map(String::as_str));
        groups.map(Selection::Group).chain(self.0.extras()).collect()
    }

    fn choose(&self, selection: Selection<'_>, environment: &Environment<'_>) -> Result<Choice, Error> {
        let mut enabled: Enabled = self.0.default_groups.iter().map(|name| marker::group(name)).collect();
        enabled.extend(match selection {
            Selection::Extra(name) => Some(normal_name(name)),
            Selection::Group(name) => Some(marker::group(name)),
            Selection::Main | Selection::Package(_) => None,
        });
        let mut choice = Choice::new();
        for (position, package) in self.0.packages.iter().enumerate() {
            for group in groups(package) {
                let marker = match &package.marker {
                    Some(Markers::Shared(marker)) => marker,
                    Some(Markers::ByGroup(markers)) => markers.get(group).map_or("", String::as_str),
                    None if package.optional => continue,
                    None => "",
                };
                if (group == MAIN || selection == Selection::Group(group))
                    && environment.allows(marker, &enabled)?
                {
                    choice.insert(position, Some(BTreeSet::new()));
                }
            }
        }
        Ok(choice)
    }
}

fn groups(package: &Distribution) -> Vec<&str> {
    match &package.groups {
        Some(groups) => groups.iter().map(String::as_str).collect(),
        None => vec![package.category.as_deref().unwrap_or(MAIN)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn installed(keys: &str) -> Result<String, Error> {
        let lock = PythonLock::parse(&format!("[[package]]\nname = 'a'\nversion = '1'\n{keys}"))?;
        Ok(lock.plan("aarch64", None)?.main.render(|_, _| Some("a".into())).trim().to_owned())
    }

    #[test]
    fn only_what_production_needs_is_installed() {
        for (keys, wanted) in [
            ("dependencies = {b = '>=1', c = [{version = '2'}]}", "a"),
            ("sdist = {name = 'a.zip', upload-time = 2030-01-01T00:00:00Z}", "a"),
            ("groups = ['dev']", ""),
            ("category = 'dev'\n[metadata]", ""),
            ("groups = ['main', 'dev']\nmarkers = {main = 'os_name == \"nt\"'}", ""),
            ("groups = ['main', 'dev']\nmarkers = {dev = 'os_name == \"nt\"'}", "a"),
        ] {
            assert_eq!(installed(keys).as_deref(), Ok(wanted), "{keys}");
        }
    }

    #[test]
    fn a_marker_is_decided_for_the_platform_and_kept_for_the_version_of_python() {
        for (marker, wanted) in [
            ("platform_machine == 'x86_64'", ""),
            ("os.name == 'posix' or extra == 'a' and 'win' in sys_platform", "a"),
            ("(os_name == 'posix' or extra == 'a') and 'dev' in dependency_groups", ""),
            ("'3.9' < python_version and extra != 'a'", "a ; python_version >= '3.10'"),
            ("python_full_version<='3.11.2'", "a ; python_full_version < '3.11.3'"),
            ("python_full_version != '3.9.*'", "a ; python_version < '3.9' or python_version >= '3.10'"),
            ("python_version in '3.8 3.9'", "a ; python_version >= '3.8' and python_version < '3.10'"),
        ] {
            assert_eq!(installed(&format!("marker = {marker:?}")).as_deref(), Ok(wanted), "{marker}");
        }
        for marker in
            ["windows", "os == 'nt'", "os_name == 'nt' and", "os_name == 'nt')", &"(".repeat(100_000)]
        {
            assert!(matches!(installed(&format!("marker = {marker:?}")), Err(Error::Syntax(_))));
        }
    }
}
