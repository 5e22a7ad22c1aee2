//! A pallet repeats the version and licences of its parts in its labels; they must not drift apart.
//! Other packages that only repackage files repeat the version.

use std::collections::BTreeSet;
use std::path::Path;

use cairn_core::containerfile::Span;
use cairn_core::plan::{Base, CopyFrom, ImageRef, Op, Plan};
use cairn_core::tree::{Configs, Name};

use super::Linter;
use super::labels::{LICENCES, VERSION};
use crate::update::upstream::borrows_version;

impl Linter<'_> {
    pub(super) fn pallet(&mut self, configs: &Configs<'_>) {
        let Some(stage) = self.plan.stages.last().filter(|_| borrows_version(self.package)) else {
            return;
        };
        let (span, labels) = (self.recipe.stages[stage.index].span, stage.config.labels.clone());
        let is_pallet = self.package.name.group() == "pallet";
        let parts = if is_pallet {
            parts(&self.plan)
        } else {
            self.package.dependencies().into_iter().cloned().collect()
        };
        let of_parts = |label: &str| -> Vec<(&Name, String)> {
            parts.iter().filter_map(|part| Some((part, configs.of(part).labels.remove(label)?))).collect()
        };
        if let Some(version) = labels.get(VERSION) {
            self.pallet_version(span, version, of_parts(VERSION));
        }
        if let Some(licences) = labels.get(LICENCES).filter(|_| is_pallet) {
            self.pallet_licences(span, licences, &of_parts(LICENCES));
        }
    }

    /// The version is that of the part with the pallet's name or, without one, that of any part.
    fn pallet_version(&mut self, span: Span, version: &str, mut parts: Vec<(&Name, String)>) {
        let is_main = |(part, _): &(&Name, String)| part.base() == self.package.name.base();
        if parts.iter().any(is_main) {
            parts.retain(is_main);
        }
        if !parts.is_empty() && parts.iter().all(|(_, theirs)| theirs != version) {
            let theirs: Vec<String> =
                parts.iter().map(|(part, theirs)| format!("{part} is {theirs}")).collect();
            let kind = if self.package.name.group() == "pallet" { "pallet" } else { "package" };
            let message = format!("the {kind}'s version is {version}, but {}", theirs.join(", "));
            self.warn(span, "version", message, format!("the version of its main part in {VERSION}"));
        }
    }

    fn pallet_licences(&mut self, span: Span, licences: &str, parts: &[(&Name, String)]) {
        let mut listed = operands(licences, "AND");
        let mut missing = Vec::new();
        for (part, theirs) in parts {
            for licence in operands(theirs, "AND") {
                if licence != "NOASSERTION" && !covers(&listed, &licence) {
                    missing.push(format!("{licence} ({part})"));
                    listed.push(licence);
                }
            }
        }
        if !missing.is_empty() {
            let bracket = |term: String| if term.contains(" OR ") { format!("({term})") } else { term };
            let complete: Vec<String> = listed.into_iter().map(bracket).collect();
            let message = format!("the pallet's licences lack {}", missing.join(", "));
            self.warn(span, "licence", message, format!("{LICENCES}=\"{}\"", complete.join(" AND ")));
        }
    }
}

/// The packages whose files are copied into the image, directly or through other stages. A package
/// that a stage copies to `/` as a tool is not among them, unless that whole stage is taken.
fn parts(plan: &Plan) -> BTreeSet<Name> {
    let root = Path::new("/");
    let mut parts = BTreeSet::new();
    // For each stage, the paths that reach the image.
    let mut taken: Vec<BTreeSet<&Path>> = vec![BTreeSet::new(); plan.stages.len()];
    if let Some(last) = taken.last_mut() {
        last.insert(root);
    }
    for (place, stage) in plan.stages.iter().enumerate().rev() {
        let paths = std::mem::take(&mut taken[place]);
        for step in &stage.steps {
            let Op::Copy(copy) = &step.op else { continue };
            let dest = Path::new(&copy.dest);
            if !paths.iter().any(|path| dest.starts_with(path) || dest != root && path.starts_with(dest)) {
                continue;
            }
            match &copy.from {
                CopyFrom::Image(ImageRef::Package(name)) => parts.extend([name.clone()]),
                CopyFrom::Stage(from) => taken[*from].extend(copy.sources.iter().map(Path::new)),
                _ => {}
            }
        }
        match &stage.base {
            Base::Image(ImageRef::Package(name)) if paths.contains(root) => parts.extend([name.clone()]),
            Base::Stage(base) => taken[*base].extend(paths),
            _ => {}
        }
    }
    parts
}

/// Whether the listed terms include `licence`, or a choice from among its alternatives.
fn covers(listed: &[String], licence: &str) -> bool {
    let alternatives = operands(licence, "OR");
    listed.iter().any(|term| operands(term, "OR").iter().all(|choice| alternatives.contains(choice)))
}

/// Splits an SPDX expression at its outermost `operator`, and removes the operands' brackets.
fn operands(expression: &str, operator: &str) -> Vec<String> {
    let spaced = expression.replace('(', " ( ").replace(')', " ) ");
    let words: Vec<&str> = spaced.split_whitespace().collect();
    let mut pending = vec![&words[..]];
    let mut operands = Vec::new();
    while let Some(words) = pending.pop() {
        // OR binds less tightly than AND.
        match (outside_brackets(words, "OR").or_else(|| outside_brackets(words, "AND")), words) {
            (Some(at), _) if words[at] == operator => pending.extend([&words[at + 1..], &words[..at]]),
            (None, ["(", inner @ .., ")"]) => pending.push(inner),
            (_, []) => {}
            _ => operands.push(words.join(" ").replace("( ", "(").replace(" )", ")")),
        }
    }
    operands
}

fn outside_brackets(words: &[&str], wanted: &str) -> Option<usize> {
    let mut depth = 0;
    words.iter().position(|word| {
        depth += i32::from(*word == "(") - i32::from(*word == ")");
        depth == 0 && *word == wanted
    })
}
