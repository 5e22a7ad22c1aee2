//! Environment markers, such as `sys_platform == "linux" and python_version < "3.12"`, for CPython on Linux.
//!
//! The version of Python is not known before the build. So an [`Environment`] notes every version that it is compared
//! with, and [`for_each_python`] goes on to the next one at which an answer could change.

use super::version::{numbers, satisfies};
use super::{Error, normal_name};
use std::cell::Cell;
use std::collections::BTreeSet;

pub type Python = [u64; 3];

/// Extras in their normal form, and groups as [`group`] writes them.
pub(super) type Enabled = BTreeSet<String>;

const END: Python = [4, 0, 0];
const MAX_DEPTH: usize = 64;

pub(super) struct Environment<'a> {
    machine: &'a str,
    python: Python,
    next: Cell<Python>,
}

pub(super) fn group(name: &str) -> String {
    format!("group {}", normal_name(name))
}

/// The answers for all of Python 3, each with the first version that it applies to.
pub(super) fn for_each_python<T>(
    machine: &str,
    answer: impl Fn(&Environment<'_>) -> Result<T, Error>,
) -> Result<Vec<(Python, T)>, Error> {
    let (mut answers, mut python) = (Vec::new(), [3, 0, 0]);
    while python < END {
        let environment = Environment { machine, python, next: Cell::new(END) };
        answers.push((python, answer(&environment)?));
        python = environment.next.get();
    }
    Ok(answers)
}

impl Environment<'_> {
    /// Whether a marker holds. An empty one does.
    pub(super) fn allows(&self, marker: &str, enabled: &Enabled) -> Result<bool, Error> {
        if marker.trim().is_empty() {
            return Ok(true);
        }
        let mut parser = Parser { rest: marker, environment: self, enabled };
        let value = parser.expression(0).filter(|_| parser.rest.trim().is_empty());
        value.ok_or_else(|| Error::Syntax(format!("`{}` is not a valid marker", marker.trim())))
    }

    /// Whether one of the markers holds, or there are none.
    pub(super) fn allows_any(&self, markers: &[String], enabled: &Enabled) -> Result<bool, Error> {
        markers.iter().try_fold(markers.is_empty(), |any, marker| Ok(any || self.allows(marker, enabled)?))
    }

    /// Whether Python is in a range. A bare `3.12` stands for all its releases.
    pub(super) fn has_python(&self, range: &str) -> bool {
        self.note(range);
        let is_bare = range.trim_start_matches('=').chars().all(|c| c.is_ascii_digit() || c == '.');
        let length = if is_bare { range.split('.').count().min(3) } else { 3 };
        satisfies(&self.python[..length], range)
    }

    fn note(&self, versions: &str) {
        for version in versions.split(|c: char| !c.is_ascii_digit() && c != '.').map(numbers) {
            let [major, minor, patch] = [0, 1, 2].map(|at| version.get(at).copied().unwrap_or_default());
            let edges =
                [(minor, 0), (minor, patch), (minor, patch.saturating_add(1)), (minor.saturating_add(1), 0)];
            let edges = edges.into_iter().map(|(minor, patch)| [major, minor, patch]);
            self.next.set(edges.filter(|edge| *edge > self.python).fold(self.next.get(), Python::min));
        }
    }

    fn value(&self, variable: &str) -> Option<String> {
        let [major, minor, patch] = self.python;
        Some(match variable.replace('.', "_").as_str() {
            "python_version" => format!("{major}.{minor}"),
            "python_full_version" | "implementation_version" => format!("{major}.{minor}.{patch}"),
            "implementation_name" => "cpython".into(),
            "platform_python_implementation" | "python_implementation" => "CPython".into(),
            "os_name" => "posix".into(),
            "sys_platform" => "linux".into(),
            "platform_system" => "Linux".into(),
            "platform_machine" => self.machine.into(),
            // The builder's kernel must not decide what an image contains.
            "platform_release" | "platform_version" => "6".into(),
            _ => return None,
        })
    }
}

/// Evaluates as it reads. `None` is a syntax error.
struct Parser<'a> {
    rest: &'a str,
    environment: &'a Environment<'a>,
    enabled: &'a Enabled,
}

impl<'a> Parser<'a> {
    fn expression(&mut self, depth: usize) -> Option<bool> {
        let (mut any, mut all) = (false, true);
        loop {
            all &= if depth < MAX_DEPTH && self.take("(") {
                self.expression(depth + 1).filter(|_| self.take(")"))?
            } else {
                self.comparison()?
            };
            if self.take("or") {
                (any, all) = (any || all, true);
            } else if !self.take("and") {
                return Some(any || all);
            }
        }
    }

    fn comparison(&mut self) -> Option<bool> {
        let (is_reversed, text, operator, variable) = match self.quoted() {
            Some(text) => (true, text, self.operator()?, self.variable()),
            None => {
                let (variable, operator) = (self.variable(), self.operator()?);
                (false, self.quoted()?, operator, variable)
            }
        };
        let is_negated = matches!(operator, "!=" | "not in");
        match variable {
            "extra" | "extras" => return Some(self.enabled.contains(&normal_name(text)) != is_negated),
            "dependency_groups" => return Some(self.enabled.contains(&group(text)) != is_negated),
            _ => self.environment.note(text),
        }
        let value = self.environment.value(variable)?;
        let (left, right) = if is_reversed { (text, &*value) } else { (&*value, text) };
        Some(match operator {
            "in" | "not in" => right.contains(left) != is_negated,
            _ if !numbers(&value).is_empty() => satisfies(&numbers(left), &format!("{operator}{right}")),
            "<" => left < right,
            "<=" => left <= right,
            ">" => left > right,
            ">=" => left >= right,
            _ => (left == right) != is_negated,
        })
    }

    fn take(&mut self, token: &str) -> bool {
        self.rest.trim_start().strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn operator(&mut self) -> Option<&'static str> {
        ["===", "==", "!=", "~=", "<=", ">=", "<", ">", "in", "not in"]
            .into_iter()
            .find(|token| self.take(token))
    }

    fn quoted(&mut self) -> Option<&'a str> {
        let quote = ["'", "\""].into_iter().find(|quote| self.take(quote))?;
        let (text, rest) = self.rest.split_once(quote)?;
        self.rest = rest;
        Some(text)
    }

    fn variable(&mut self) -> &'a str {
        let text = self.rest.trim_start();
        self.rest = text.trim_start_matches(|c: char| c.is_ascii_lowercase() || "_.".contains(c));
        &text[..text.len() - self.rest.len()]
    }
}
