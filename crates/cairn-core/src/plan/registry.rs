//! Sources that a registry has, named by a variable and not by an address.
//!
//! ```text
//! ${CRATES_MIRROR}/serde/serde-1.0.228.crate                  Rust: NAME/NAME-VERSION.crate
//! ${NPM_MIRROR}/semver/-/semver-7.7.3.tgz                     JavaScript: NAME/-/FILE, @SCOPE/NAME/-/FILE
//! ${PYPI_MIRROR}/source/f/flit_core/flit_core-3.12.0.tar.gz   Python: KIND/INITIAL/NAME/FILE
//! ${TREE_MIRROR}/COMMIT.tar                                   a commit of the tree's own repository
//! ```
//!
//! A stock engine gets the base of such addresses as a build argument; ours asks the registry's client. The
//! variables are special only in the source of an `ADD`, in a stage that declares them without a value:
//! elsewhere they are arguments like others.

use std::fmt;

/// A registry of packages that is not Debian's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Registry {
    /// Rust's crates.
    Crates,
    /// JavaScript's packages.
    Npm,
    /// Python's packages.
    Pypi,
    /// The commits of the tree's own repository.
    Tree,
}

/// What a path in a registry names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The package, or the commit.
    pub name: &'a str,
    /// Empty for Python, whose file names are ambiguous.
    pub version: &'a str,
    /// The last part of the path.
    pub file: &'a str,
}

impl Registry {
    /// All of them.
    pub const ALL: [Registry; 4] = [Self::Crates, Self::Npm, Self::Pypi, Self::Tree];

    /// The build argument for the base of its addresses.
    pub fn argument(self) -> &'static str {
        self.symbol().trim_matches(['$', '{', '}'])
    }

    /// How a definition begins a source of this registry.
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Crates => "${CRATES_MIRROR}",
            Self::Npm => "${NPM_MIRROR}",
            Self::Pypi => "${PYPI_MIRROR}",
            Self::Tree => "${TREE_MIRROR}",
        }
    }

    /// The registry whose argument this is.
    pub fn of_argument(name: &str) -> Option<Registry> {
        Self::ALL.into_iter().find(|registry| registry.argument() == name)
    }

    /// The registry and the path below its base, if a location begins with a symbol.
    pub fn split(location: &str) -> Option<(Registry, &str)> {
        let find = |registry: Registry| Some((registry, location.strip_prefix(registry.symbol())?));
        Self::ALL.into_iter().find_map(find)
    }

    /// Reads a path; the error says what would be right.
    pub fn entry(self, path: &str) -> Result<Entry<'_>, &'static str> {
        let good = |part: &str| {
            !part.starts_with(['.', '-', '%'])
                && !part.is_empty()
                && part.bytes().all(|c| c.is_ascii_alphanumeric() || b"+-._~@".contains(&c))
        };
        let (directory, file) = path.rsplit_once('/').unwrap_or(("", path));
        let name = directory.strip_suffix("/-").unwrap_or(directory);
        let entry = match self {
            Self::Crates => versioned(name, name, file, ".crate").filter(|_| name == directory && good(name)),
            Self::Npm => {
                let last = match name.strip_prefix('@').map(|scoped| scoped.split_once('/')) {
                    None => Some(name).filter(|name| !name.starts_with('@')),
                    Some(scoped) => scoped.filter(|(scope, _)| good(scope)).map(|(_, last)| last),
                };
                let last = last.filter(|last| name != directory && good(last));
                last.and_then(|last| versioned(name, last, file, ".tgz"))
            }
            Self::Pypi => match directory.split('/').collect::<Vec<_>>()[..] {
                [kind, initial, name] if good(kind) && name.starts_with(initial) && good(name) => {
                    Some(Entry { name, version: "", file })
                }
                _ => None,
            },
            Self::Tree => path
                .strip_suffix(".tar")
                .filter(|commit| commit.len() == 40 && commit.bytes().all(|c| c.is_ascii_hexdigit()))
                .map(|name| Entry { name, version: "", file }),
        };
        entry.filter(|_| good(file)).ok_or(match self {
            Self::Crates => "${CRATES_MIRROR}/NAME/NAME-VERSION.crate",
            Self::Npm => "${NPM_MIRROR}/NAME/-/NAME-VERSION.tgz",
            Self::Pypi => "${PYPI_MIRROR}/source/INITIAL/NAME/FILE",
            Self::Tree => "${TREE_MIRROR}/COMMIT.tar, with all 40 digits",
        })
    }
}

fn versioned<'a>(name: &'a str, last: &str, file: &'a str, ending: &str) -> Option<Entry<'a>> {
    let version = file.strip_prefix(last)?.strip_prefix('-')?.strip_suffix(ending)?;
    version.starts_with(|c: char| c.is_ascii_digit()).then_some(Entry { name, version, file })
}

impl fmt::Display for Registry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.symbol())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_names_a_package_and_nothing_else() {
        for (location, name, version) in [
            ("${CRATES_MIRROR}/serde/serde-1.0.228.crate", "serde", "1.0.228"),
            ("${CRATES_MIRROR}/wit-0/wit-0-0.1.0+w.crate", "wit-0", "0.1.0+w"),
            ("${NPM_MIRROR}/semver/-/semver-7.7.3.tgz", "semver", "7.7.3"),
            ("${NPM_MIRROR}/@types/node/-/node-24.0.0.tgz", "@types/node", "24.0.0"),
            ("${PYPI_MIRROR}/source/f/flit_core/flit_core-3.12.0.tar.gz", "flit_core", ""),
        ] {
            let (registry, path) = Registry::split(location).expect(location);
            let entry = registry.entry(path.trim_start_matches('/')).expect(location);
            assert_eq!((entry.name, entry.version), (name, version), "{location}");
            assert_eq!(Registry::of_argument(registry.argument()), Some(registry));
        }
        for (registry, path) in [
            (Registry::Crates, "serde"),
            (Registry::Crates, "serde/other-1.0.crate"),
            (Registry::Crates, "serde/serde-latest.crate"),
            (Registry::Crates, "../serde/serde-1.0.crate"),
            (Registry::Crates, "--help/--help-1.crate"),
            (Registry::Npm, "semver/semver-7.7.3.tgz"),
            (Registry::Npm, "@types/-/node-24.0.0.tgz"),
            (Registry::Npm, "../x/-/x-1.0.0.tgz"),
            (Registry::Pypi, "source/x/flit/flit-1.tar.gz"),
            (Registry::Pypi, "source/f/flit/../flit-1.tar.gz"),
            (Registry::Tree, "HEAD.tar"),
            (Registry::Tree, "--output=0123456789012345678901234567890.tar"),
        ] {
            assert!(registry.entry(path).is_err(), "{path}");
        }
    }
}
