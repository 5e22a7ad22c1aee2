//! A first definition and a first test.
//!
//! What can be read off the archive is written; what only a person knows is said in a
//! comment. The test fails until somebody has made it fit, so nothing passes by chance. Of a
//! lock file it makes a package with all that the file names ([`locked`]).

pub mod locked;
pub(crate) mod template;

use crate::mirror_table::Table;
use crate::version::is_prerelease;
use crate::{Packager, guess};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::tree::{Name, RECIPE, TEST};
use cairn_core::url::is_http;
use cairn_fetch::fetch::debian::spelled;
use cairn_fetch::index::{Query, SourceIndex};
use cairn_fetch::sources::{import, import_with};
use cairn_packed::archive::Limits;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use template::Draft;

/// What the packager typed.
pub struct NewPackage<'a> {
    pub name: &'a str,
    /// An address, a file, or the name of a Debian source package.
    pub source: &'a str,
    /// The address of a `source` that is a file.
    pub url: Option<&'a str>,
}

/// An archive, and how a definition speaks of it.
pub struct Archive {
    checksum: Digest,
    pub url: String,
    /// Its lines for `mirrors.tsv`.
    places: Vec<String>,
}

/// Writes a definition and a test into `dir`. Returns what the archive says of itself, and its version.
pub fn draft(
    packager: &Packager<'_>,
    name: &Name,
    archive: &Archive,
    dir: &Path,
) -> Result<(guess::Project, String)> {
    let file = packager.store.open_source(&archive.checksum).map_err(doing("read the store"))?;
    let looked = guess::project(file, Limits::default());
    let looked = looked.map_err(|e| Failure::failed(format!("cannot read {}", archive.url)).because(&e))?;
    let version = guess::version(&archive.url).ok_or_else(|| {
        Failure::usage(format!("{} has no version in its name", archive.url))
            .hint("give a file that is called NAME-VERSION.tar.gz, or --url with such an address")
    })?;
    let builds =
        |name: &str| name.parse::<Name>().is_ok_and(|name| packager.tree.packages.contains_key(&name));
    let draft =
        Draft { name, version: &version, url: &archive.url, checksum: archive.checksum, looked: &looked };
    write(dir, RECIPE, &draft.recipe(&builds))?;
    write(dir, TEST, &draft.test(&builds))?;
    let mut table = Table::read(packager.root)?;
    table.add(&archive.checksum, &archive.places);
    table.write(packager.root)?;
    Ok((looked, version))
}

/// Writes one file of a new package.
pub fn write(dir: &Path, name: &str, text: &str) -> Result<()> {
    fs::create_dir_all(dir).map_err(doing(format!("make {}", dir.display())))?;
    let path = dir.join(name);
    fs::write(&path, text).map_err(doing(format!("write {}", path.display())))
}

/// Brings the archive into the store, whatever it was called on the command line.
pub fn archive(packager: &Packager<'_>, args: &NewPackage<'_>) -> Result<Archive> {
    let (given, store) = (args.source, packager.store);
    let (url, checksum) = if is_http(given) {
        (given, import_with(store, given, |file| packager.fetcher.unhashed(given, file))?)
    } else if Path::new(given).is_file() {
        let url = args.url.ok_or_else(|| {
            Failure::usage(format!("the definition needs an address for {given}"))
                .suggest(format!("new {} {given} --url https://…", args.name))
        })?;
        (url, import(store, Path::new(given))?)
    } else {
        return debian(packager, args);
    };
    Ok(Archive { checksum, url: url.to_owned(), places: Vec::new() })
}

/// The newest upstream archive of a Debian source package that can still be downloaded.
fn debian(packager: &Packager<'_>, args: &NewPackage<'_>) -> Result<Archive> {
    let name = args.source;
    let by_url = format!("cairn new {} https://…/{name}-VERSION.tar.gz", args.name);
    let unknown = |why: &str| format!("can't find {name}: it is neither an address nor a file, and {why}");
    let query = Query { sources: [name.to_owned()].into(), ..Query::default() };
    let index = SourceIndex::open(packager.store, &query, packager.report)
        .map_err(|failure| Failure { what: unknown(&failure.what), ..failure })?;
    let mut known = index.sources(name);
    if known.is_empty() {
        return Err(Failure::failed(unknown(&format!("Debian has no source package {name}"))).hint(by_url));
    }
    known.sort_by_key(|package| is_prerelease(package.release(), ""));
    let mut failed = Failure::failed(format!("no version of {name} could be downloaded")).hint(by_url);
    let mut tried = BTreeSet::new();
    for package in known {
        let Some(file) = package.archives().min_by_key(|file| file.name.contains(".orig-")) else { continue };
        let pool = package.path(file);
        if !tried.insert(pool.clone()) {
            continue;
        }
        let (url, places) = (spelled(&pool), vec![packager.snapshot(package.date, &pool)]);
        match packager.download(&url, &places, &file.digest) {
            Ok(_) => return Ok(Archive { checksum: file.digest, url, places }),
            Err(error) => failed = failed.cause(error.what),
        }
    }
    Err(failed)
}
