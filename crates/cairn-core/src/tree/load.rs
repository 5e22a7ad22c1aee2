//! Reading the tree: every package's directory, on as many threads as help.

use std::collections::BTreeMap;
use std::fs::{self, Metadata};
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::cache::{Planned, RecipeKey};
use super::{FileEntry, FileKind, LazyRecipe, Name, Package, Reach, StatCache, Tree, read_text};
use crate::containerfile;
use crate::containerfile::ignore::{IGNORE_FILES, Patterns};
use crate::digest::Digest;
use crate::parallel;
use crate::plan::{self, Needs};
use crate::platform::Platform;
use crate::text::{self};

/// The file that makes a directory a package.
pub const RECIPE: &str = "Containerfile";

/// A Containerfile beside it whose steps must succeed on the finished image.
pub const TEST: &str = "test";

/// Stages that continue the Containerfile and run the test suite in the sources.
pub const UPSTREAM_TEST: &str = "upstream-test";

/// What in the sources is left unread, and why.
pub const OPAQUE: &str = "opaque";

/// Files beside a Containerfile that are no part of its context, whatever an ignore
/// file says: a change of them cannot change the image.
pub const BESIDE: [&str; 3] = [TEST, UPSTREAM_TEST, OPAQUE];

/// A context with more files is a mistake.
const MAX_FILES: usize = 100_000;

/// So is one with more bytes.
const MAX_BYTES: u64 = 16 << 30;

/// How many characters of paths may be compared with tokens of patterns: some seconds.
const MAX_WORK: u64 = 4 << 30;

/// Names under which people save a Containerfile.
const ALMOST: [&str; 6] =
    ["Dockerfile", "dockerfile", "containerfile", "Containerfile.txt", "Dockerfile.txt", "ContainerFile"];

/// How deep directories of a context may go.
const MAX_DEPTH: usize = 64;

/// Which reading of definitions this is. What another one accepted is read anew: raise it with
/// every change of what is an error, or of what a definition needs.
const READING: &str = "3\0";

/// Threads beyond this do not make it faster.
const MAX_THREADS: usize = 4;

/// What is wrong with the tree or with one package.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The Containerfile; shows its place.
    #[error("{0}")]
    Recipe(Box<containerfile::Error>),
    /// A directory that is no package. `almost` is a file in it that may be meant.
    #[error("{path} has no {RECIPE}{hint}", path = shown(path), hint = rename(.path, .almost))]
    NoRecipe { path: PathBuf, almost: Option<String> },
    /// Two ignore files that differ, so that two engines would see two contexts.
    #[error("{path} has both .containerignore and .dockerignore, and they differ", path = shown(path))]
    TwoIgnores { path: PathBuf },
    /// A file or directory that is not what a package may have.
    #[error("{path}: {why}", path = shown(path))]
    Invalid { path: PathBuf, why: String },
    #[error("cannot read {path}: {source}", path = shown(path))]
    Io { path: PathBuf, source: io::Error },
}

impl From<containerfile::Error> for Error {
    fn from(error: containerfile::Error) -> Self {
        Self::Recipe(Box::new(error))
    }
}

pub(super) fn invalid(path: &Path, why: impl ToString) -> Error {
    Error::Invalid { path: path.to_owned(), why: why.to_string() }
}

/// Names are what somebody else chose.
fn shown(path: &Path) -> String {
    text::visible_line(path.as_os_str().as_bytes())
}

fn rename(dir: &Path, almost: &Option<String>) -> String {
    let dir = shown(dir);
    almost
        .as_ref()
        .map_or_else(String::new, |name| format!(", but {name}: mv '{dir}/{name}' '{dir}/{RECIPE}'"))
}

/// Turns an I/O error into one that names its file.
pub(super) fn at(path: &Path) -> impl FnOnce(io::Error) -> Error {
    move |source| Error::Io { path: path.to_owned(), source }
}

impl Tree {
    /// Reads all packages under `packages/`, hashing every file.
    pub fn load(packages: &Path) -> Result<Self, Error> {
        Self::load_with(packages, BTreeMap::new(), &StatCache::none())
    }

    /// Reads all packages with build arguments; files that `cache` knows are not hashed.
    ///
    /// # Errors
    ///
    /// Only if `packages` cannot be listed. What is wrong with one package is in
    /// [`Tree::broken`], directories that cannot be packages are in [`Tree::misplaced`].
    pub fn load_with(
        packages: &Path,
        args: BTreeMap<String, String>,
        cache: &StatCache,
    ) -> Result<Self, Error> {
        let (found, misplaced) = find(packages)?;
        let platform = Platform::of(&args);
        let found = choose_variants(found, platform);
        let args = Arguments::new(args);
        let one = |(name, dir): &(Name, PathBuf)| load_package(name, dir, &args, cache);
        let threads = parallel::cpus().min(MAX_THREADS).min(found.len().div_ceil(16));
        let mut tree = Self { platform, misplaced, ..Self::default() };
        for (entry, result) in found.iter().zip(parallel::map(&found, threads, one)) {
            match result {
                Ok((package, test)) => {
                    tree.tests.extend(test.map(|test| (entry.0.clone(), test)));
                    tree.packages.insert(entry.0.clone(), package);
                }
                Err(error) => {
                    tree.broken.insert(entry.0.clone(), error);
                }
            }
        }
        Ok(tree)
    }
}

/// All directories that are packages by their place, and why others cannot be any.
type Found = (Vec<(Name, PathBuf)>, Vec<Error>);

fn find(packages: &Path) -> Result<Found, Error> {
    let (mut found, mut misplaced) = (Vec::new(), Vec::new());
    for (group, dir) in directories(packages)? {
        let inside = match directories(&dir) {
            Ok(inside) => inside,
            Err(error) => {
                misplaced.push(error);
                continue;
            }
        };
        for (base, dir) in inside {
            match format!("{group}/{base}").parse::<Name>() {
                Ok(name) => found.push((name, dir)),
                Err(bad) => misplaced.push(invalid(&dir, bad)),
            }
        }
    }
    Ok((found, misplaced))
}

/// Gives `NAME` the directory of `NAME-arm64` on that platform, and drops the latter as a package.
fn choose_variants(found: Vec<(Name, PathBuf)>, platform: Platform) -> Vec<(Name, PathBuf)> {
    let mut all: BTreeMap<Name, PathBuf> = found.into_iter().collect();
    let bases: Vec<Name> = all
        .keys()
        .filter_map(|name| name.as_str().strip_suffix("-arm64")?.parse().ok())
        .filter(|base| all.contains_key(base))
        .collect();
    for base in bases {
        if let Some(dir) =
            all.remove(&Platform::Arm64.variant_of(&base)).filter(|_| platform == Platform::Arm64)
        {
            all.insert(base, dir);
        }
    }
    all.into_iter().collect()
}

/// Subdirectories by name, sorted; hidden ones and files are passed over.
fn directories(dir: &Path) -> Result<Vec<(String, PathBuf)>, Error> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).map_err(at(dir))? {
        let entry = entry.map_err(at(dir))?;
        let is_dir = entry.file_type().map_err(at(dir))?.is_dir();
        let name = entry.file_name().to_string_lossy().into_owned();
        if is_dir && !name.starts_with('.') {
            found.push((name, entry.path()));
        }
    }
    found.sort();
    Ok(found)
}

/// What all packages are planned with.
struct Arguments {
    args: Arc<BTreeMap<String, String>>,
    digest: Digest,
}

impl Arguments {
    fn new(args: BTreeMap<String, String>) -> Self {
        let list = args.iter().map(|(name, value)| format!("{name}={value}\0"));
        let list: String = std::iter::once(READING.to_owned()).chain(list).collect();
        Self { digest: Digest::of(list.as_bytes()), args: Arc::new(args) }
    }
}

/// A package and its test, if it has one. A test that is wrong does not stop its package.
type Loaded = (Package, Option<Result<Package, Error>>);

fn load_package(name: &Name, dir: &Path, args: &Arguments, cache: &StatCache) -> Result<Loaded, Error> {
    if name.is_test() {
        return Err(invalid(dir, "this group is reserved for tests"));
    }
    let found = containerfile(&dir.join(RECIPE), args, cache)?;
    let Some((recipe, needs, containerfile)) = found else {
        let almost = ALMOST.iter().find(|name| dir.join(name).is_file());
        return Err(Error::NoRecipe { path: dir.to_owned(), almost: almost.map(ToString::to_string) });
    };
    let files = context(dir, &ignore_file(dir)?, None, cache)?;
    let (dir, shared) = (dir.to_owned(), args.args.clone());
    let package = Package {
        name: name.clone(),
        dir,
        recipe,
        containerfile,
        files,
        needs,
        args: shared,
        settings: Vec::new(),
        application: None,
    };
    let test = test(&package, args, cache).transpose();
    Ok((package, test))
}

/// The test beside a package: another Containerfile with the same context.
fn test(package: &Package, args: &Arguments, cache: &StatCache) -> Result<Option<Package>, Error> {
    let found = containerfile(&package.dir.join(TEST), args, cache)?;
    Ok(found.map(|(recipe, needs, containerfile)| Package {
        name: package.name.test(),
        recipe,
        needs,
        containerfile,
        ..package.clone()
    }))
}

/// The Containerfile at `path`; `None` if no file is there.
fn containerfile(
    path: &Path,
    args: &Arguments,
    cache: &StatCache,
) -> Result<Option<(LazyRecipe, Needs, FileEntry)>, Error> {
    let wrong = |what| Err(invalid(path, what));
    let meta = match fs::symlink_metadata(path) {
        Ok(meta) if meta.is_file() => meta,
        Ok(meta) if meta.is_symlink() => return wrong("a link; a definition must be a regular file"),
        _ => return Ok(None),
    };
    if meta.len() > containerfile::MAX_SIZE as u64 {
        return wrong("a definition of more than 4 MiB");
    }
    let (digest, entry) = file(RECIPE.to_owned(), path, &meta, cache)?;
    let (recipe, needs) = recipe(path, (digest, args.digest), args, cache)?;
    Ok(Some((recipe, needs, entry)))
}

/// The recipe with the text that has the digest `key.0`, and what it needs.
fn recipe(
    path: &Path,
    key: RecipeKey,
    args: &Arguments,
    cache: &StatCache,
) -> Result<(LazyRecipe, Needs), Error> {
    let shown = path.to_string_lossy();
    if let Some(Planned { text, needs }) = cache.recipe(&key) {
        return Ok((LazyRecipe::known(&shown, text.clone()), needs.clone()));
    }
    let bytes = fs::read(path).map_err(at(path))?;
    if Digest::of(&bytes) != key.0 {
        return Err(invalid(path, "it changed while it was read"));
    }
    // With its byte order mark: the text is remembered by its digest.
    let text = text::utf8(&bytes).map_err(|why| invalid(path, why))?.to_owned();
    let recipe = LazyRecipe::parse(&shown, text)?;
    let needs = plan::needs(&recipe, &args.args)?;
    cache.keep_recipe(key, Planned { text: recipe.text.clone(), needs: needs.clone() });
    Ok((recipe, needs))
}

/// What the ignore file of a package hides, under either of its names.
pub fn ignore_file(dir: &Path) -> Result<Patterns, Error> {
    let Some((path, text)) = ignore_text(dir)? else { return Ok(Patterns::default()) };
    Patterns::ignore_file(&text).map_err(|bad| invalid(&path, bad))
}

pub(super) fn ignore_text(dir: &Path) -> Result<Option<(PathBuf, String)>, Error> {
    let mut found: Option<(&str, String)> = None;
    for name in IGNORE_FILES {
        match (read_text(dir, name)?, &found) {
            (None, _) => {}
            (Some(text), Some((_, first))) if *first != text => {
                return Err(Error::TwoIgnores { path: dir.to_owned() });
            }
            (Some(text), _) => found = Some((name, text)),
        }
    }
    Ok(found.map(|(name, text)| (dir.join(name), text)))
}

/// The files of a package, or with `reach` those of an application, sorted.
pub(super) fn context(
    dir: &Path,
    ignore: &Patterns,
    reach: Option<&Reach>,
    cache: &StatCache,
) -> Result<Vec<FileEntry>, Error> {
    let mut walk = Walk { root: dir, ignore, reach, cache, files: Vec::new(), bytes: 0, work: 0 };
    walk.directory(dir, "", 0)?;
    walk.files.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(walk.files)
}

/// Collects the context of one package.
struct Walk<'a> {
    root: &'a Path,
    ignore: &'a Patterns,
    reach: Option<&'a Reach>,
    cache: &'a StatCache,
    files: Vec<FileEntry>,
    /// The size of all files.
    bytes: u64,
    /// What it took to compare paths with patterns.
    work: u64,
}

impl Walk<'_> {
    /// Adds all below `dir`, whose path in the context is `prefix` (with a slash).
    fn directory(&mut self, dir: &Path, prefix: &str, depth: usize) -> Result<(), Error> {
        if depth > MAX_DEPTH {
            return Err(invalid(dir, "more than 64 nested directories"));
        }
        let before = self.files.len();
        for entry in fs::read_dir(dir).map_err(at(dir))? {
            let entry = entry.map_err(at(dir))?;
            let disk = entry.path();
            if self
                .reach
                .is_some_and(|reach| !reach.includes(&format!("{prefix}{}", entry.file_name().display())))
            {
                continue;
            }
            let name = entry.file_name().into_string();
            let Ok(name) = name.as_deref() else {
                return Err(invalid(&disk, "a name that is not UTF-8"));
            };
            if name.contains(|c: char| c.is_control()) {
                return Err(invalid(&disk, "a name with control characters"));
            }
            if depth == 0 && self.reach.is_none() && BESIDE.contains(&name) {
                continue;
            }
            let path = format!("{prefix}{name}");
            let kind = entry.file_type().map_err(at(&disk))?;
            let hidden = !self.ignore.is_empty() && self.ignore.fit_counted(&path, &mut self.work);
            if self.work > MAX_WORK {
                return self
                    .too_large("too many patterns with wildcards in its ignore file for so many files");
            }
            if kind.is_dir() && (!hidden || self.ignore.has_negation()) {
                self.directory(&disk, &format!("{path}/"), depth + 1)?;
            } else if !hidden {
                match self.entry(path, &disk, &entry) {
                    // An editor's file, gone since the directory was listed.
                    Err(Error::Io { source, .. }) if source.kind() == io::ErrorKind::NotFound => {}
                    result => result?,
                }
            }
            if self.files.len() > MAX_FILES {
                return self
                    .too_large("more than 100,000 files; list those that no COPY needs in .dockerignore");
            }
        }
        let path = prefix.trim_end_matches('/');
        let hidden = path.is_empty() || self.ignore.fit(path);
        if self.files.len() == before && !hidden {
            self.files.push(FileEntry { path: path.to_owned(), kind: FileKind::EmptyDir });
        }
        Ok(())
    }

    /// An error about the whole package.
    fn too_large(&self, what: &'static str) -> Result<(), Error> {
        Err(invalid(self.root, what))
    }

    fn entry(&mut self, path: String, disk: &Path, entry: &fs::DirEntry) -> Result<(), Error> {
        let meta = entry.metadata().map_err(at(disk))?;
        if meta.is_file() {
            self.bytes = self.bytes.saturating_add(meta.len());
            if self.bytes > MAX_BYTES {
                return self.too_large("files of more than 16 GiB; fetch large ones by ADD --checksum");
            }
            self.files.push(file(path, disk, &meta, self.cache)?.1);
        } else if meta.is_symlink() {
            let target = fs::read_link(disk).map_err(at(disk))?;
            let Ok(target) = target.into_os_string().into_string() else {
                return Err(invalid(disk, "a link that is not UTF-8"));
            };
            self.files.push(FileEntry { path, kind: FileKind::Link { target } });
        } else if !meta.is_dir() && self.reach.is_none() {
            // In an application, a development server's socket is only left out.
            return Err(invalid(disk, "neither file, directory nor link"));
        }
        Ok(())
    }
}

fn file(path: String, disk: &Path, meta: &Metadata, cache: &StatCache) -> Result<(Digest, FileEntry), Error> {
    let digest = cache.digest(disk, meta).map_err(at(disk))?;
    let executable = meta.permissions().mode() & 0o100 != 0;
    Ok((digest, FileEntry { path, kind: FileKind::File { digest, executable } }))
}
