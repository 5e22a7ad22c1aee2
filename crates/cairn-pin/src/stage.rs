//! Translating the lines of a stage whose image is now a publisher's.
//!
//! | module | concern |
//! |---|---|
//! | [`installs`] | `apk add` and `apt-get install` |
//! | [`tools`] | programs that the old image came with |
//! | [`accounts`] | users and groups |
//! | [`commands`] | commands that would have another effect |
//! | [`defaults`] | the user, working directory, entry point and variables of the old image |
//! | [`paths`] | files that are somewhere else now |
//! | [`obstacles`] | what is left for the user |
//! | [`mounts`] | lock files that could replace a download |
//!
//! Whatever depends on the old image happens once, when the image moves. The rest happens in every run, and only
//! changes lines that could not work as they are.

mod accounts;
mod commands;
mod defaults;
mod installs;
mod mounts;
mod obstacles;
mod paths;
mod tools;

use std::collections::{BTreeMap, BTreeSet};

use cairn_core::containerfile::{Kind, Word};
use cairn_core::tree::Name;

use super::line::{Line, Variables, range};
use super::original::{Family, Original};
use super::outcome::Remark;
use super::project::Project;
use super::{Document, Outcome, Pinned, Pinner, is_in, pallets};

const ROOT: &str = "USER 0:0";

/// What a stage passes on to the stages that are based on it.
#[derive(Clone, Default)]
struct State {
    /// The packages that were copied onto the base image.
    packages: BTreeSet<Name>,
    /// The tools, accounts and advice that must be added only once.
    done: BTreeSet<&'static str>,
    accounts: accounts::Accounts,
    /// What the last USER line says.
    user: Option<String>,
}

struct Stage<'s, 'a> {
    pinner: &'s Pinner<'a>,
    document: &'s Document,
    project: &'s Project,
    /// The publishers' images, by the offset of their old names.
    images: &'s BTreeMap<usize, Pinned>,
    outcome: &'s mut Outcome<'a>,
    index: usize,
    state: State,
    /// Lines to add after FROM. They run as root.
    setup: Vec<String>,
}

pub fn translate_all<'a>(
    pinner: &Pinner<'a>,
    document: &Document,
    project: &Project,
    images: &BTreeMap<usize, Pinned>,
    outcome: &mut Outcome<'a>,
) {
    let mut states: Vec<State> = Vec::new();
    for (index, stage) in document.stages.iter().enumerate() {
        let state = stage.parent.map(|parent| states[parent].clone()).unwrap_or_default();
        states.push(
            Stage { pinner, document, project, images, outcome, index, state, setup: Vec::new() }.translate(),
        );
    }
}

impl<'s> Stage<'s, '_> {
    fn translate(mut self) -> State {
        let inherited_user = self.state.user.clone();
        self.add_bundled_tools();
        for line in self.lines() {
            self.note_copied_package(line);
            if self.is_on_pallet() {
                self.translate_installs(line);
                self.add_tools_for(line);
            }
            self.translate_accounts(line);
            self.translate_commands(line);
            self.translate_paths(line);
            self.name_obstacles(line);
            self.suggest_mount(line);
            if let Kind::User(user) = &line.kind {
                self.state.user = Some(user.text.clone());
            }
        }
        let from = range(self.document.recipe.stages[self.index].span);
        for line in [self.defaults(), as_root(&self.setup, inherited_user.as_deref())].concat() {
            self.outcome.edits.insert_line_after(&from, &line);
        }
        self.restore_database_user();
        self.state
    }

    fn lines(&self) -> &'s [Line] {
        &self.document.stages[self.index].lines
    }

    /// The lines that run before this one, including those of the stages below.
    fn lines_before(&self, line: &Line) -> impl Iterator<Item = &'s Line> {
        self.document.lines_up_to(self.index).filter(|other| other.range.start < line.range.start)
    }

    /// The variables at the end of the stage.
    fn variables(&self) -> &'s Variables {
        &self.document.stages[self.index].variables
    }

    /// Whether FROM names an image, and not another stage.
    fn is_first_on_image(&self) -> bool {
        self.document.stages[self.index].parent.is_none()
    }

    /// The publisher's image at the bottom of the image or stage that `word` names.
    fn image(&self, word: &Word) -> Option<&'s Pinned> {
        self.images.get(&range(self.document.origin(self.index, word).0.span()).start)
    }

    fn base(&self) -> Option<&'s Pinned> {
        self.image(&self.document.recipe.stages[self.index].base)
    }

    fn is_on_pallet(&self) -> bool {
        self.base().is_some_and(|base| base.package.group() == "pallet")
    }

    fn is_on(&self, package: &str) -> bool {
        self.base().is_some_and(|base| base.package.as_str() == package)
    }

    /// The image that the base has replaced in this run, unless that was stagex's.
    fn original(&self) -> Option<&'s Original> {
        self.base()?.original.as_ref().filter(|original| original.family != Family::Stagex)
    }

    fn was(&self, family: Family) -> bool {
        self.base().and_then(|base| base.original.as_ref()).is_some_and(|original| original.family == family)
    }

    fn has(&self, package: &str) -> bool {
        package.parse().is_ok_and(|package| {
            self.state.packages.contains(&package)
                || self.base().is_some_and(|base| {
                    pallets::includes(self.pinner.table_of(base), &base.package, &package)
                })
        })
    }

    fn note_copied_package(&mut self, line: &Line) {
        if let Kind::Copy(copy) = &line.kind
            && let Some(image) = copy.from.as_ref().and_then(|word| self.image(word))
            && copy.transfer.dest.text == "/"
            && copy.transfer.sources.iter().any(|source| is_in(". /", &source.text))
        {
            self.state.packages.insert(image.package.clone());
        }
    }

    /// The COPY lines that add packages to the stage. `None` unless all of them can be pinned.
    fn copy_lines(&mut self, offset: usize, missing: Vec<Name>) -> Option<Vec<String>> {
        let catalogue = self.pinner.catalogues.first()?;
        if !missing.iter().all(|package| catalogue.has(package)) {
            return None;
        }
        let cross_base = self.document.cross_base(offset).and_then(|start| self.images.get(&start));
        let mut lines = Vec::new();
        for package in &missing {
            let current = self.pinner.current(catalogue, package.clone(), cross_base, self.pinner.unvouched);
            let Pinned { name, version, digest, .. } =
                current.map_err(|why| self.outcome.problems.push((offset, why))).ok()?;
            lines.push(format!("COPY --from={name}:{version}@{digest} . /"));
        }
        self.outcome.used.extend(missing.iter().map(|package| (catalogue, package.clone())));
        self.state.packages.extend(missing);
        Some(lines)
    }

    fn insert_before(&mut self, line: &Line, new: &[String]) {
        for new in as_root(new, self.state.user.as_deref()) {
            self.outcome.edits.insert_line_before(&line.range, &new);
        }
    }

    fn warn(&mut self, offset: usize, text: String) {
        self.outcome.remark(offset, Remark::Warning(text));
    }

    /// Notes a difference to which the user must agree.
    fn ask(&mut self, offset: usize, text: String) {
        self.outcome.remark(offset, Remark::Question(text));
    }

    /// Leaves something for the user to do.
    fn leave(&mut self, offset: usize, what: &str, remedy: &str) {
        self.outcome.remark(offset, Remark::Obstacle(format!("cannot translate {what}: {remedy}")));
    }
}

/// The lines, between two USER lines if they would otherwise run as another user than root.
fn as_root(lines: &[String], user: Option<&str>) -> Vec<String> {
    let has_run = lines.iter().any(|line| line.starts_with("RUN"));
    match user.filter(|user| has_run && !is_in("0 0:0 root root:root", user)) {
        Some(user) => [&[ROOT.to_owned()], lines, &[format!("USER {user}")]].concat(),
        None => lines.to_vec(),
    }
}
