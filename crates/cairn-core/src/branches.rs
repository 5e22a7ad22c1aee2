//! `branches.tsv`: the release branches of packages, and when their support ends. It is never part of a digest.
//!
//! ```text
//! core/node pallet/node  <tab>  all         <tab>  24=2028-04-30 26=2029-04-30
//! core/python-minimal    <tab>  build-tool  <tab>  3.13
//! user/openssh           <tab>  all         <tab>  *
//! ```

use crate::date::{self, Date};
use crate::failure::{Failure, Result};
use crate::text::table_lines;
use crate::tree::{Name, read_or_empty};
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

pub const FILE: &str = "branches.tsv";

/// The branch of a project that fixes only its newest release.
const EVERY_RELEASE: &str = "*";

/// The whole table.
#[derive(Debug, Default)]
pub struct Branches(BTreeMap<Name, Schedule>);

/// One row.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub updates: Updates,
    branches: Vec<Branch>,
}

/// What `cairn update` proposes for a package.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Updates {
    All,
    /// It stays on its branch.
    Fixes,
    /// Nothing, unless the user names it. It does not move with packages that share its archive.
    BuildTool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    pub name: String,
    /// The day on which upstream's security fixes end, if that is known.
    pub end: Option<Date>,
}

/// Whether `version` begins with the numbers of `branch`. 3.5a is on 3.5, and 3.50 is not.
pub fn is_on_branch(version: &str, branch: &str) -> bool {
    let is_whole = |rest: &str| !rest.starts_with(|c: char| c.is_ascii_digit());
    branch == EVERY_RELEASE || !branch.is_empty() && version.strip_prefix(branch).is_some_and(is_whole)
}

impl Branches {
    /// Reads the table of the tree at `root`. A missing one is empty.
    pub fn load(root: &Path) -> Result<Branches> {
        Branches::parse(&read_or_empty(root, FILE)?)
    }

    pub fn parse(text: &str) -> Result<Branches> {
        let mut table = Branches::default();
        for (line, number) in table_lines(text) {
            table.add_row(line.trim()).map_err(|why| {
                Failure::failed(format!("{FILE}:{number}: {why}"))
                    .hint("correct the line; docs/guides/updating.md describes its fields")
            })?;
        }
        Ok(table)
    }

    fn add_row(&mut self, line: &str) -> Result<(), String> {
        let [packages, updates, branches] = Vec::from_iter(line.split('\t'))[..] else {
            return Err("expected three fields, separated by tabs".to_owned());
        };
        let updates = match updates {
            "all" => Updates::All,
            "fixes" => Updates::Fixes,
            "build-tool" => Updates::BuildTool,
            other => return Err(format!("expected all, fixes or build-tool, but found {other:?}")),
        };
        let mut schedule = Schedule { updates, branches: Vec::new() };
        for word in branches.split_whitespace() {
            let (name, end) = match word.split_once('=') {
                Some((name, end)) => (name, Some(end.parse()?)),
                None => (word, None),
            };
            if name != EVERY_RELEASE && name.split('.').any(|number| number.parse::<u64>().is_err()) {
                return Err(format!("{name:?} is not a branch such as 3.5"));
            }
            if schedule
                .branches
                .iter()
                .any(|other| is_on_branch(name, &other.name) || is_on_branch(&other.name, name))
            {
                return Err(format!("branch {name} overlaps an earlier one"));
            }
            schedule.branches.push(Branch { name: name.to_owned(), end });
        }
        for package in packages.split_whitespace() {
            let name = package.parse().map_err(|_| format!("{package:?} is not of the form GROUP/NAME"))?;
            if self.0.insert(name, schedule.clone()).is_some() {
                return Err(format!("{package} is listed twice"));
            }
        }
        Ok(())
    }

    pub fn schedule(&self, package: &Name) -> Option<&Schedule> {
        self.0.get(package)
    }

    /// The listed branch that a version of a package is on.
    pub fn branch(&self, package: &Name, version: &str) -> Option<&Branch> {
        self.schedule(package)?.branch(version)
    }

    pub fn is_build_tool(&self, package: &Name) -> bool {
        self.schedule(package).is_some_and(|schedule| schedule.updates == Updates::BuildTool)
    }
}

impl Schedule {
    pub fn branch(&self, version: &str) -> Option<&Branch> {
        self.branches.iter().find(|branch| is_on_branch(version, &branch.name))
    }

    /// The name of a version's branch. One that is not listed has as many numbers as the last listed one.
    pub fn branch_name(&self, version: &str) -> String {
        if let Some(branch) = self.branch(version) {
            return branch.name.clone();
        }
        let length = self.branches.last().map_or(1, |branch| branch.name.split('.').count());
        Vec::from_iter(version.split(|c: char| !c.is_ascii_digit()).take(length)).join(".")
    }
}

impl fmt::Display for Branch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.name == EVERY_RELEASE { "the newest release" } else { &self.name })?;
        match self.end {
            Some(end) => write!(f, "; upstream's end of support: {}", date::show(end.0)),
            None => f.write_str("; no end of support is recorded"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_never_gets_the_date_of_another_branch() {
        let table = Branches::parse("# x\r\ncore/x pallet/x\tall\t3.1=2025-03-14 3.10\r\n").expect("a table");
        let schedule = table.schedule(&"pallet/x".parse().expect("a name")).expect("a row");
        let ends = ["3.1.9", "3.10.1", "3.11.0"].map(|version| Some(schedule.branch(version)?.end));
        assert_eq!(ends, [Some(date::parse("2025-03-14")), Some(None), None]);
        assert_eq!(schedule.branch_name("3.11.0.1"), "3.11");
    }

    #[test]
    fn a_mistake_is_reported_with_its_line() {
        for (row, why) in [
            ("core/x all 1", "three fields"),
            ("core/x\tall\t", "three fields"),
            ("core/x\tsome\t1", "build-tool"),
            ("core/x\tall\t1=2027-02-30", "not a date"),
            ("core/x\tall\t1.x", "not a branch"),
            ("core/x\tall\t1.2 1", "overlaps"),
            ("x\tall\t1", "GROUP/NAME"),
            ("core/y\tall\t2", "twice"),
        ] {
            let message = Branches::parse(&format!("core/y\tall\t*\n{row}")).expect_err(row).what;
            assert!(message.starts_with("branches.tsv:2: ") && message.contains(why), "{message}");
        }
    }

    #[test]
    fn our_table_names_only_packages_that_exist() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let table = Branches::load(&root).expect("a table");
        assert!(!table.0.is_empty());
        for name in table.0.keys() {
            assert!(root.join(format!("packages/{name}")).is_dir(), "{name}");
        }
    }
}
