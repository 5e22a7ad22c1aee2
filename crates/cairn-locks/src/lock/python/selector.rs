//! What each format of lock file must be able to say.

use super::Error;
use super::marker::Environment;
use super::plan::Choice;
use std::collections::BTreeSet;

/// What to install. An extra or a group comes with the main dependencies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Selection<'a> {
    Main,
    Extra(&'a str),
    Group(&'a str),
    /// A member of uv's workspace.
    Package(&'a str),
}

/// How a format says what to install.
pub(super) trait Selector {
    /// All but [`Selection::Main`].
    fn selections(&self) -> BTreeSet<Selection<'_>>;

    fn choose(&self, selection: Selection<'_>, environment: &Environment<'_>) -> Result<Choice, Error>;
}
