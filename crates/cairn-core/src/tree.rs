//! The package tree on disk, read whole.
//!
//! ```text
//! packages/GROUP/NAME/Containerfile     the package GROUP/NAME
//!                     patches/…         the context: every file beside it that the
//!                     files/…           ignore file does not hide
//!                     test              a Containerfile that tries the finished image
//!                     upstream-test     more stages, which run the test suite in the sources
//!                     opaque            what in the sources nobody can read, and why
//! ```
//!
//! The last three are not part of the context ([`BESIDE`]): they reach no
//! image, so they are not in a definition digest.
//!
//! A package whose Containerfile is wrong does not stop the others: it is kept in
//! [`Tree::broken`] and counts only for who needs it.
//!
//! Contents are hashed once: a [`StatCache`] that outlives the process knows files by
//! size, times and inode, so that a tree in which nothing changed is only looked at,
//! neither read nor parsed.

pub mod application;
mod cache;
mod configs;
mod load;
mod reach;
mod read;
mod recipe;
mod summary;
mod upstream;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use crate::digest::Digest;
use crate::plan::{ImageRef, Needs};
use crate::platform::Platform;

pub use crate::name::{BadName, Name};
pub use cache::StatCache;
pub use configs::Configs;
pub use load::{BESIDE, Error, OPAQUE, RECIPE, TEST, UPSTREAM_TEST, ignore_file};
pub use reach::Reach;
pub use read::{MAX_TEXT, read_or_empty, read_text};
pub use recipe::LazyRecipe;
pub use summary::summary;

/// Other systems' names for the packages, at the top of a tree and of a published directory.
pub const PACKAGE_NAMES: &str = "package-names.tsv";

/// All packages.
#[derive(Debug, Default)]
pub struct Tree {
    pub platform: Platform,
    /// Packages that exist only for another platform.
    pub unported: Vec<Name>,
    /// Those that can be planned.
    pub packages: BTreeMap<Name, Package>,
    /// Those that cannot, and why.
    pub broken: BTreeMap<Name, Error>,
    /// Directories under `packages/` that cannot be packages, and why.
    pub misplaced: Vec<Error>,
    /// The tests, by the package they are of; each is a package named [`Name::test`].
    pub tests: BTreeMap<Name, Result<Package, Error>>,
}

/// A package: its recipe and its context.
#[derive(Clone, Debug)]
pub struct Package {
    /// `group/name`.
    pub name: Name,
    /// Where it lies; also the build context.
    pub dir: PathBuf,
    /// Its Containerfile.
    pub recipe: LazyRecipe,
    /// The Containerfile itself, whether or not it is in the context.
    pub containerfile: FileEntry,
    /// The context, sorted by path: what a `COPY` can see.
    pub files: Vec<FileEntry>,
    /// The images and sources it needs.
    pub needs: Needs,
    /// Build arguments it was planned with.
    pub args: Arc<BTreeMap<String, String>>,
    /// Lines for the definition digest that come from outside its files, such as an application's target.
    pub settings: Vec<String>,
    /// `None` for a package in a tree.
    pub application: Option<Arc<application::Application>>,
}

/// One entry of a context.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileEntry {
    /// From the package's directory, parted by `/`.
    pub path: String,
    /// What it is.
    pub kind: FileKind,
}

/// What an entry of a context is. Owners, times and other permissions count nowhere.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FileKind {
    /// A regular file.
    File {
        /// Of its content.
        digest: Digest,
        /// Its owner may execute it.
        executable: bool,
    },
    /// A symbolic link.
    Link {
        /// As written.
        target: String,
    },
    /// A directory with nothing in it; others follow from their files.
    EmptyDir,
}

impl FileEntry {
    fn of_text(path: &str, text: &str) -> Self {
        Self {
            path: path.to_owned(),
            kind: FileKind::File { digest: Digest::of(text.as_bytes()), executable: false },
        }
    }
}

impl Package {
    pub fn platform(&self) -> Platform {
        Platform::of(&self.args)
    }

    /// The time of its new files, in seconds since 1970.
    pub fn date(&self) -> u32 {
        self.application.as_ref().map_or(0, |application| application.date.seconds)
    }

    /// The amd64 images of this tree that it uses on another platform.
    pub fn cross_inputs(&self) -> impl Iterator<Item = (Name, Digest)> {
        self.pins().filter_map(|(name, image)| Some((crate::platform::cross_package(name)?, image)))
    }

    /// Whether a pin with this name stands for one of its lock files, and not for an image.
    pub fn is_lock(&self, name: &str) -> bool {
        self.application.as_ref().is_some_and(|application| application.locks.contains_key(name))
    }

    /// One of its files, as a path from the top of the repository.
    pub fn path_of(&self, file: &str) -> String {
        let variant = self.platform().variant_of(&self.name);
        match &self.application {
            Some(_) => file.to_owned(),
            None if self.dir.ends_with(variant.as_str()) => format!("packages/{variant}/{file}"),
            None => format!("packages/{}/{file}", self.name),
        }
    }

    /// The text of its file `opaque`, which may be a link to another package's. Empty if it has none.
    pub fn opaque_list(&self) -> Result<String, Error> {
        let packages = self.dir.ancestors().nth(2).unwrap_or(&self.dir);
        match self.path_of(OPAQUE).strip_prefix("packages/") {
            Some(path) => Ok(read_text(packages, path)?.unwrap_or_default()),
            None => Ok(String::new()),
        }
    }

    /// The name under which its logs are kept. Applications in different directories may share a name.
    pub fn log_name(&self) -> Name {
        if self.application.is_some() {
            application::log_name(&self.dir)
        } else {
            self.platform().variant_of(&self.name)
        }
    }

    /// The packages of the tree it is built from, sorted.
    pub fn dependencies(&self) -> Vec<&Name> {
        let packages = self.needs.images.keys().filter_map(|image| match image {
            ImageRef::Package(name) => Some(name),
            ImageRef::Digest { .. } => None,
        });
        packages.collect()
    }

    /// The names and digests of the images that it uses and this tree does not build, sorted.
    pub fn pins(&self) -> impl Iterator<Item = (&str, Digest)> {
        self.needs.images.keys().filter_map(|image| match image {
            ImageRef::Digest { name, digest } => Some((name.as_str(), *digest)),
            ImageRef::Package(_) => None,
        })
    }
}

impl Tree {
    /// What is wrong in the tree. Nobody who does not need these packages is stopped by it, but
    /// everybody should hear of it.
    pub fn problems(&self) -> impl Iterator<Item = &Error> {
        self.misplaced.iter().chain(self.broken.values())
    }

    /// The tree in which every test is a package like the others.
    pub fn with_tests(mut self) -> Self {
        let own = std::mem::take(&mut self.tests).into_iter().map(|(name, test)| (name.test(), test));
        let suite = |one: &Package| Some((one.name.upstream_test(), upstream::test(one).transpose()?));
        let suites: Vec<_> = self.packages.values().filter_map(suite).collect();
        for (name, test) in own.chain(suites) {
            match test {
                Ok(test) => drop(self.packages.insert(name, test)),
                Err(error) => drop(self.broken.insert(name, error)),
            }
        }
        self
    }

    /// Puts `other` in the place of `name`, for all that need `name`. Both must be there.
    pub fn stand_in(&mut self, name: &Name, other: &Name) {
        let other = Package { name: name.clone(), ..self.packages[other].clone() };
        self.packages.insert(name.clone(), other);
    }

    /// Adds a package that is a pinned image and nothing else, to stand in for `name`. The error says what would be right.
    pub fn add_image(&mut self, name: &Name, image: &str) -> Result<Name, String> {
        let text = format!("FROM {}\n", crate::plan::parse_image(image)?);
        let containerfile = FileEntry::of_text(RECIPE, &text);
        let recipe = LazyRecipe::parse("--build-context", text).map_err(|error| error.to_string())?;
        let package = Package {
            name: format!("pinned/{}", name.flat()).parse().map_err(|error: BadName| error.to_string())?,
            needs: crate::plan::needs(&recipe, &BTreeMap::new()).map_err(|error| error.to_string())?,
            recipe,
            containerfile,
            files: Vec::new(),
            ..self.packages[name].clone()
        };
        Ok(self.packages.entry(package.name.clone()).or_insert(package).name.clone())
    }

    /// The packages that name `name` directly, sorted.
    pub fn dependents(&self, name: &Name) -> Vec<&Name> {
        let wanted = ImageRef::Package(name.clone());
        let needs = |package: &&Package| package.needs.images.contains_key(&wanted);
        self.packages.values().filter(needs).map(|package| &package.name).collect()
    }

    /// A package whose name looks like `name`, for hints.
    pub fn nearest(&self, name: &str) -> Option<&Name> {
        let names: Vec<&str> = self.packages.keys().map(Name::as_str).collect();
        let found = crate::containerfile::nearest(name, &names).or_else(|| {
            // The right name in the wrong group.
            let base = name.rsplit('/').next()?;
            names.iter().copied().find(|known| known.ends_with(&format!("/{base}")))
        })?;
        self.packages.keys().find(|known| known.as_str() == found)
    }
}

#[cfg(test)]
mod tests;
