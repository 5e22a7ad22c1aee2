//! What a package does not do as the others do.
//!
//! Eight parts: the definition and its test ([`definition`]), archives that it shares with other
//! definitions ([`shared_archives`]), what nobody can read
//! in its sources ([`sources`]), what does not belong into its image ([`image`]),
//! whether images that were copied together fit ([`assembly`]), sources without [`records`], packages
//! without [`names`], and, only if asked, dependencies that it builds without ([`unneeded`]).

pub mod assembly;
pub mod definition;
pub mod image;
pub mod names;
pub mod records;
pub mod shared_archives;
pub mod sources;
pub mod unneeded;

use crate::mirror_table::{self, is_dated};
use cairn_core::containerfile;
use cairn_core::plan::SourceUrl;
use cairn_core::tree::{Package, RECIPE, TEST, Tree};
use cairn_fetch::fetch::Mirrors;

/// One thing that could be better.
pub struct Finding {
    pub rule: &'static str,
    /// `path`, or `path:line:column`.
    pub place: String,
    pub message: String,
    pub hint: String,
    /// As a person reads it.
    pub shown: String,
    /// A package passes `lint` in spite of it.
    pub is_warning: bool,
}

const COPIED_TWICE: &str = "copied-twice";

/// Rules that are newer than a released version. A tree that passed then must still pass, so these only warn.
const WARNINGS: [&str; 9] = [
    COPIED_TWICE,
    "generated",
    "library",
    "loader",
    "origin",
    "overwrite",
    "package-names",
    "second-place",
    "shared-archive",
];

impl Finding {
    /// The other rules for applications are as old as applications, so they are errors there.
    pub fn is_warning_in_application(&self) -> bool {
        self.rule == COPIED_TWICE
    }

    /// One about a whole file.
    fn about(rule: &'static str, place: String, message: String, hint: String) -> Finding {
        let shown = format!("{place}: {message} [{rule}]\n       = {hint}");
        Finding { rule, place, message, hint, shown, is_warning: WARNINGS.contains(&rule) }
    }
}

/// What `cairn new` left for the author to write.
fn untouched(package: &Package, file: &str, text: &str) -> Option<Finding> {
    let line = crate::new::template::untouched(text)?;
    let place = format!("{}:{line}", package.path_of(file));
    let message = "still the text of the template".to_owned();
    Some(Finding::about("template", place, message, "say it in your own words".to_owned()))
}

/// The habits of the definition, and of its test.
pub fn definition(tree: &Tree, package: &Package) -> Vec<Finding> {
    let mut found: Vec<Finding> = definition::lint(package, tree)
        .iter()
        .map(|one| Finding { is_warning: one.is_warning, ..drawn(one.rule, &one.show(&package.recipe)) })
        .collect();
    found.extend(untouched(package, RECIPE, &package.recipe.text));
    match tree.tests.get(&package.name) {
        Some(Err(error)) => found.push(Finding {
            rule: "test",
            place: package.path_of(TEST),
            message: "cannot read the test".to_owned(),
            hint: error.to_string(),
            is_warning: false,
            shown: error.to_string(),
        }),
        Some(Ok(test)) => {
            let one = definition::lint_test(package, Some(test));
            found.extend(one.map(|one| drawn(one.rule, &one.show(&test.recipe))));
            found.extend(untouched(package, TEST, &test.recipe.text));
        }
        None => {
            let one = definition::lint_test(package, None);
            found.extend(one.map(|one| drawn(one.rule, &one.show(&package.recipe))));
        }
    }
    found
}

/// Sources that would be lost when Debian's mirrors delete them.
pub fn second_places(package: &Package, mirrors: &Mirrors) -> Vec<Finding> {
    let sources = package.needs.sources.iter();
    let at_risk = sources.filter(|(checksum, source)| {
        matches!(source.url, SourceUrl::Debian { .. }) && !is_dated(mirrors, checksum)
    });
    at_risk
        .map(|(_, source)| {
            let message = format!("{} has no second place with a snapshot date", source.url.file_name());
            Finding::about(
                "second-place",
                mirror_table::FILE.to_owned(),
                message,
                format!("cairn update --mirrors {}", package.name),
            )
        })
        .collect()
}

/// A finding that has a place in a Containerfile.
fn drawn(rule: &'static str, error: &containerfile::Error) -> Finding {
    Finding {
        rule,
        place: format!("{}:{}:{}", error.path, error.line, error.column),
        message: error.message.to_string(),
        hint: error.expected.to_string(),
        is_warning: WARNINGS.contains(&rule),
        shown: error.to_string(),
    }
}

fn uses_finish(package: &Package) -> bool {
    package.dependencies().iter().any(|name| name.as_str() == "core/finish")
}
