//! Variables in the order BuildKit hands them to a program, and what a word becomes.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap, HashSet};

use super::{DEBIAN_MIRROR, Undefined};
use crate::containerfile::expand::{self, Meter, Rules};
use crate::containerfile::{Error, Recipe, Word};

/// Names and values; a name set again moves to the end.
#[derive(Clone, Debug, Default)]
pub(super) struct Env {
    entries: BTreeMap<usize, (String, String)>,
    places: HashMap<String, usize>,
    next: usize,
}

impl Env {
    pub fn set(&mut self, name: &str, value: &str) {
        if let Some(place) = self.places.insert(name.to_owned(), self.next) {
            self.entries.remove(&place);
        }
        self.entries.insert(self.next, (name.to_owned(), value.to_owned()));
        self.next += 1;
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.places.get(name).map(|place| self.entries[place].1.as_str())
    }

    pub fn to_vec(&self) -> Vec<(String, String)> {
        self.entries.values().cloned().collect()
    }

    /// How much memory a copy takes, roughly.
    pub fn size(&self) -> usize {
        self.entries.values().map(|(name, value)| 100 + 2 * name.len() + value.len()).sum()
    }
}

/// Names with something each; a name set again keeps its place.
#[derive(Clone, Debug, Default)]
pub(super) struct Listed<T> {
    entries: Vec<(String, T)>,
    /// Where each name stands first.
    places: HashMap<String, usize>,
}

impl<T> Listed<T> {
    pub fn set(&mut self, name: &str, value: T) {
        match self.places.get(name) {
            Some(place) => self.entries[*place].1 = value,
            None => self.push(name, value),
        }
    }

    /// Adds it even if the name is there already.
    pub fn push(&mut self, name: &str, value: T) {
        self.places.entry(name.to_owned()).or_insert(self.entries.len());
        self.entries.push((name.to_owned(), value));
    }

    pub fn has(&self, name: &str) -> bool {
        self.places.contains_key(name)
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = &(String, T)> {
        self.entries.iter()
    }
}

/// Splits `NAME=value` as an image configuration holds it.
pub(super) fn split(entry: &str) -> (&str, &str) {
    entry.split_once('=').unwrap_or((entry, ""))
}

/// Expands the words of one recipe.
pub(super) struct Expander<'a> {
    pub recipe: &'a Recipe,
    pub undefined: RefCell<Vec<Undefined>>,
    /// How much the values may still grow.
    pub meter: Meter,
}

/// What `${DEBIAN_MIRROR}` means in a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mirror {
    /// It was not declared: a variable like others.
    Unknown,
    /// It stands for itself: the source of an `ADD`.
    Symbol,
    /// It may not be used, or the mirror would get into a digest.
    Forbidden,
}

impl<'a> Expander<'a> {
    pub fn new(recipe: &'a Recipe) -> Self {
        Self { recipe, undefined: RefCell::default(), meter: Meter::default() }
    }

    /// A word of an instruction.
    pub fn word(&self, word: &Word, env: &Env, mirror: Mirror) -> Result<String, Error> {
        self.word_from(word, &|name| env.get(name), mirror)
    }

    /// The same with the values that `get` gives.
    pub fn word_from<'v>(
        &self,
        word: &Word,
        get: &dyn Fn(&str) -> Option<&'v str>,
        mirror: Mirror,
    ) -> Result<String, Error> {
        self.run(word, Rules::word(self.recipe.escape), get, mirror, expand::expand)
    }

    /// The body of a here-document.
    pub fn heredoc(&self, body: &Word, env: &Env, mirror: Mirror) -> Result<String, Error> {
        self.run(body, Rules::heredoc(), &|name| env.get(name), mirror, expand::expand)
    }

    /// A word that may become several, or none.
    pub fn split(&self, word: &Word, env: &Env, mirror: Mirror) -> Result<Vec<String>, Error> {
        self.run(word, Rules::word(self.recipe.escape), &|name| env.get(name), mirror, expand::expand_split)
    }

    fn run<'v, T>(
        &self,
        word: &Word,
        rules: Rules,
        get: &dyn Fn(&str) -> Option<&'v str>,
        mirror: Mirror,
        expand: fn(&str, Rules, &Meter, &mut expand::Lookup<'_>) -> Result<T, expand::Problem>,
    ) -> Result<T, Error> {
        let mut leaked = false;
        let mut unset = Vec::new();
        let mut lookup = |name: &str| {
            if name == DEBIAN_MIRROR && mirror != Mirror::Unknown {
                leaked = mirror == Mirror::Forbidden;
                return Some(format!("${{{DEBIAN_MIRROR}}}"));
            }
            let value = get(name).map(str::to_owned);
            if value.is_none() {
                unset.push(name.to_owned());
            }
            value
        };
        let expanded = expand(&word.text, rules, &self.meter, &mut lookup).map_err(|problem| {
            let span = word.locate_range(problem.range);
            self.recipe.error(span, problem.message, problem.expected)
        })?;
        self.note(word, unset);
        if leaked {
            let message = format!("${DEBIAN_MIRROR} would bring the name of a mirror into the build");
            return Err(self.recipe.error(
                word.span(),
                message,
                "this variable only in the source of an ADD",
            ));
        }
        Ok(expanded)
    }

    /// Remembers the variables that are not set, unless the word says what then.
    fn note(&self, word: &Word, mut unset: Vec<String>) {
        // `$$`, `$?` and the like are never set.
        unset.retain(|name| name.starts_with(|c: char| c.is_alphabetic() || c == '_'));
        if unset.is_empty() {
            return;
        }
        let meant: HashSet<&str> = word.text.split("${").skip(1).filter_map(meant).collect();
        let undefined = unset.into_iter().filter(|name| !meant.contains(name.as_str()));
        let entry = |name| Undefined { span: word.span(), name };
        self.undefined.borrow_mut().extend(undefined.map(entry));
    }
}

/// The name in `NAME:-w}` and its relatives.
fn meant(behind_brace: &str) -> Option<&str> {
    let end = behind_brace.find(|c: char| !c.is_alphanumeric() && c != '_')?;
    let (name, rest) = behind_brace.split_at(end);
    let rest = rest.strip_prefix(':').unwrap_or(rest);
    rest.starts_with(['-', '+', '?']).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variable_set_again_moves_to_the_end() {
        let mut env = Env::default();
        for (name, value) in [("A", "1"), ("B", "2"), ("A", "3")] {
            env.set(name, value);
        }
        assert_eq!(env.to_vec(), [("B".into(), "2".into()), ("A".into(), "3".into())]);
        assert_eq!((env.get("A"), env.get("C")), (Some("3"), None));
        assert_eq!(split("A=b=c"), ("A", "b=c"));
        assert_eq!(split("A"), ("A", ""));
    }
}
