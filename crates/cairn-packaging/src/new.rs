//! A first definition and a first test.
//!
//! What can be read off the archive is written; what only a person knows is said in a
//! comment. The test fails until somebody has made it fit, so nothing passes by chance. Of a
//! lock file it makes a package with all that the file names ([`locked`]).

pub mod locked;
pub(crate) mod template;

use crate::archive::Limits;
use crate::guess;
use cairn_build::Sources;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::Store;
use cairn_core::tree::{Name, RECIPE, TEST, Tree};
use cairn_fetch::fetch::debian::VARIABLE;
use cairn_fetch::fetch::unhashed;
use cairn_fetch::index::{self, Index};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use template::Draft;

/// What the packager typed.
pub struct Request<'a> {
    pub name: &'a str,
    /// An address, a file, or the name of a Debian source package.
    pub source: &'a str,
    /// The address of a `source` that is a file.
    pub url: Option<&'a str>,
}

/// An archive, and how a definition speaks of it.
pub struct Archive {
    file: PathBuf,
    checksum: Digest,
    pub url: String,
    /// The name that says the version.
    name: String,
}

/// Writes a definition and a test into `dir`. Returns what the archive says of itself, and its version.
pub fn draft(tree: &Tree, name: &Name, archive: &Archive, dir: &Path) -> Result<(guess::Project, String)> {
    let file = File::open(&archive.file).map_err(doing(format!("open {}", archive.file.display())))?;
    let looked = guess::project(file, Limits::default());
    let looked = looked.map_err(|e| Failure::failed(format!("cannot read {}", archive.url)).because(&e))?;
    let (_, version) = guess::name_and_version(&archive.name).ok_or_else(|| {
        Failure::usage(format!("{} has no version in its name", archive.name))
            .hint("give a file that is called NAME-VERSION.tar.gz, or --url with such an address")
    })?;
    let builds = |name: &str| name.parse::<Name>().is_ok_and(|name| tree.packages.contains_key(&name));
    let draft =
        Draft { name, version: &version, url: &archive.url, checksum: archive.checksum, looked: &looked };
    write(dir, RECIPE, &draft.recipe(&builds))?;
    write(dir, TEST, &draft.test(&builds))?;
    Ok((looked, version))
}

/// Writes one file of a new package.
pub fn write(dir: &Path, name: &str, text: &str) -> Result<()> {
    fs::create_dir_all(dir).map_err(doing(format!("make {}", dir.display())))?;
    let path = dir.join(name);
    fs::write(&path, text).map_err(doing(format!("write {}", path.display())))
}

/// Brings the archive into the store, whatever it was called on the command line.
pub fn archive(args: &Request<'_>, sources: &dyn Sources, store: &Store) -> Result<Archive> {
    let given = args.source;
    if given.starts_with("https://") || given.starts_with("http://") {
        let file = store.tmp_dir().map_err(doing("use the store"))?;
        let part = file.path().join("archive");
        unhashed(given, &part)
            .map_err(|e| Failure::failed(format!("could not download {given}")).because(&e))?;
        return keep(store, &part, given.to_owned());
    }
    let path = Path::new(given);
    if path.is_file() {
        let url = args.url.map(str::to_owned).ok_or_else(|| {
            Failure::usage(format!("the definition needs an address for {given}"))
                .hint(format!("cairn new {} {given} --url https://…", args.name))
        })?;
        return keep(store, path, url);
    }
    debian(args, sources, store)
}

/// Copies a file into the store under its hash.
fn keep(store: &Store, file: &Path, url: String) -> Result<Archive> {
    let what = || format!("copy {} into the store", file.display());
    let mut source = File::open(file).map_err(doing(what()))?;
    let mut writer = store.source_writer().map_err(doing(what()))?;
    io::copy(&mut source, &mut writer).map_err(doing(what()))?;
    let (checksum, _) = writer.commit(None).map_err(doing(what()))?;
    let name = url.rsplit('/').next().unwrap_or_default().to_owned();
    Ok(Archive { file: store.source_path(&checksum), checksum, url, name })
}

/// The newest upstream archive of a Debian source package that its mirrors still have.
fn debian(args: &Request<'_>, sources: &dyn Sources, store: &Store) -> Result<Archive> {
    let name = args.source;
    let index = Index::open(&store.home().join("apt"));
    let known = index.and_then(|index| index.lookup(name)).map_err(|error| {
        let what = format!("can't find {name}: it is neither an address nor a file, and {error}");
        let hint = match error {
            index::Error::NoIndex { fix, .. } => fix,
            _ => format!("cairn new {} https://…/{name}-VERSION.tar.gz", args.name),
        };
        Failure::failed(what).hint(hint)
    })?;
    let mut failed = Failure::failed(format!("no version of {name} could be downloaded"))
        .hint(format!("cairn new {} https://…/{name}-VERSION.tar.gz", args.name));
    for version in known.iter().filter(|version| version.is_in_main_archive()) {
        let Some(file) = version.archives().next() else { continue };
        let url = format!("{VARIABLE}/{}/{}", version.directory, file.name);
        let parsed =
            url.parse().map_err(|e| Failure::failed(format!("{url} is not an address: expected {e}")))?;
        match sources.fetch(&parsed, &file.digest, &mut |_, _| {}) {
            Ok(path) => {
                return Ok(Archive { file: path, checksum: file.digest, url, name: file.name.clone() });
            }
            Err(error) => failed = failed.cause(error),
        }
    }
    Err(failed)
}
