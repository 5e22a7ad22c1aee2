//! A recipe that is parsed when somebody looks at it.

use std::ops::Deref;
use std::sync::OnceLock;

use crate::containerfile::{Error, Recipe, parse};

/// Text that is known to be a recipe. Behaves as the [`Recipe`] itself.
///
/// A build that has nothing to do needs no recipe at all, only what it depends on.
#[derive(Clone, Debug)]
pub struct LazyRecipe {
    path: String,
    text: String,
    parsed: OnceLock<Recipe>,
}

impl LazyRecipe {
    /// Parses now: the text may be wrong.
    pub fn parse(path: &str, text: String) -> Result<Self, Error> {
        parse(path, &text).map(Self::from)
    }

    /// Text that this version of cairn has parsed before.
    pub(super) fn known(path: &str, text: String) -> Self {
        Self { path: path.to_owned(), text, parsed: OnceLock::new() }
    }
}

impl From<Recipe> for LazyRecipe {
    fn from(recipe: Recipe) -> Self {
        Self { path: recipe.path.clone(), text: recipe.text.clone(), parsed: OnceLock::from(recipe) }
    }
}

impl Deref for LazyRecipe {
    type Target = Recipe;

    fn deref(&self) -> &Recipe {
        let again = || parse(&self.path, &self.text).expect("the same text was parsed before");
        self.parsed.get_or_init(again)
    }
}
