//! What a lock file installs on Linux, whichever tool wrote it.

pub use super::marker::Python;
use cairn_core::digest::Digest;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Plan {
    pub releases: Vec<Release>,
    /// What production needs.
    pub main: List,
    /// By `extra-NAME`, `group-NAME` or `package-NAME`.
    pub others: BTreeMap<String, List>,
    /// The range of Python's versions that it was locked for.
    pub requires_python: String,
    pub warnings: Vec<String>,
}

/// One version of a package.
pub struct Release {
    pub name: String,
    /// Such as `==1.0`; it may be empty.
    pub specifier: String,
    pub origin: Origin,
    pub files: Vec<File>,
}

#[derive(Debug, PartialEq)]
pub enum Origin {
    /// With its URL or directory, if the lock file records that.
    Index(Option<String>),
    /// A URL or a path.
    Archive {
        place: String,
        subdirectory: String,
    },
    Git {
        url: String,
        commit: String,
        subdirectory: String,
    },
    Directory(String),
}

/// A wheel or a source archive.
#[derive(Clone, Default)]
pub struct File {
    /// A requirements file has none.
    pub name: String,
    /// A URL or a path.
    pub place: Option<String>,
    pub hash: Option<Digest>,
}

/// The releases for one version of Python, by their positions in [`Plan::releases`].
pub type Choice = BTreeMap<usize, Request>;

/// The extras that a resolving pip must be asked for, or `None` if it finds the release as a dependency.
pub type Request = Option<BTreeSet<String>>;

/// A choice from each of these versions on; `None` for versions that the lock file does not support.
#[derive(Default)]
pub struct List(pub(super) Vec<(Python, Option<Choice>)>);

impl List {
    fn choices(&self) -> impl Iterator<Item = (Python, &Choice)> {
        self.0.iter().filter_map(|(python, choice)| Some((*python, choice.as_ref()?)))
    }

    /// The releases that any version of Python needs, possibly repeated.
    pub fn positions(&self) -> impl Iterator<Item = usize> {
        self.choices().flat_map(|(_, choice)| choice.keys().copied())
    }

    pub fn supports(&self, python: Python) -> bool {
        self.0.iter().rfind(|(first, _)| *first <= python).is_some_and(|(_, choice)| choice.is_some())
    }

    /// A version that is not supported gets the choice of the nearest one that is.
    pub fn choice(&self, python: Python) -> Option<&Choice> {
        let earlier = self.choices().take_while(|(first, _)| *first <= python).last();
        earlier.or(self.choices().next()).map(|(_, choice)| choice)
    }

    /// Lines for pip. One gets a marker if only some versions of Python need it.
    pub fn render(&self, line: impl Fn(usize, &Request) -> Option<String>) -> String {
        let choices: Vec<_> = self.choices().collect();
        let mut lines: BTreeMap<(usize, String), Vec<usize>> = BTreeMap::new();
        for (number, (_, choice)) in choices.iter().enumerate() {
            for (position, request) in *choice {
                if let Some(text) = line(*position, request) {
                    lines.entry((*position, text)).or_default().push(number);
                }
            }
        }
        let bound = |operator: &str, number: usize| {
            let ([major, minor, patch], _) = choices.get(number).filter(|_| number > 0)?;
            Some(match patch {
                0 => format!("python_version {operator} '{major}.{minor}'"),
                _ => format!("python_full_version {operator} '{major}.{minor}.{patch}'"),
            })
        };
        let range = |run: &[usize]| {
            let bounds = bound(">=", run[0]).into_iter().chain(bound("<", run[0] + run.len()));
            bounds.collect::<Vec<_>>().join(" and ")
        };
        let lines = lines.into_iter().map(|((_, text), numbers)| {
            let marker = numbers.chunk_by(|a, b| a + 1 == *b).map(range).collect::<Vec<_>>().join(" or ");
            if marker.is_empty() { text + "\n" } else { format!("{text} ; {marker}\n") }
        });
        lines.collect()
    }
}
