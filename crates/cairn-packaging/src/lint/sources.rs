//! What nobody can read in the sources of a package, and which of Debian's fixes for it are not applied.
//!
//! A source is looked through once: what was found is kept in the store under the
//! source's hash.

use super::Finding;
use crate::archive::Limits;
use crate::deletions;
use crate::fixes::Fixes;
use crate::opaque::review;
use crate::opaque_list::{self, Line};
use crate::scan::{self, Found};
use cairn_build::sources::scan_key;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::Store;
use cairn_core::tree::{OPAQUE, Package, read_text};

/// What is to be said about the sources of one package.
#[derive(Default)]
pub struct Sources {
    pub findings: Vec<Finding>,
    /// Images, fonts and the like.
    pub data: usize,
    /// Addresses of those that are not in the store.
    pub unseen: Vec<String>,
}

pub fn lint(package: &Package, store: &Store) -> Result<Sources> {
    let mut sources = Sources::default();
    let mut found = Vec::new();
    for (checksum, source) in &package.needs.sources {
        match look(store, checksum)? {
            None => sources.unseen.push(source.url.to_string()),
            // A source that is not an archive contains no paths, so its own name is shown.
            Some(Ok(files)) => found.extend(files.into_iter().map(|file| match file.path.is_empty() {
                true => Found { path: source.url.file_name(), ..file },
                false => file,
            })),
            Some(Err(why)) => sources.findings.push(finding(
                format!("packages/{}/Containerfile", package.name),
                format!("{}: cannot be read: {why}", source.url),
                "use another archive of the same sources".to_owned(),
            )),
        }
    }
    let fixes = package.needs.sources.iter().filter(|(_, source)| is_fixes(&source.url.file_name()));
    for (checksum, source) in fixes {
        let Ok(file) = store.open_source(checksum) else { continue };
        // What cannot be read is said above.
        let Ok(Some(fixes)) = Fixes::read(file) else { continue };
        sources.findings.extend(fixes.missing(&package.recipe.text).into_iter().map(|number| {
            let message = format!("{number} is fixed in {}, and not here", source.url.file_name());
            let hint =
                "debian-fixes with a pattern for its patch, or a comment that says why it does not matter";
            Finding::about(
                "fixes",
                format!("packages/{}/Containerfile", package.name),
                message,
                hint.to_owned(),
            )
        }));
    }
    let listed = list(package)?;
    let removed = deletions::patterns(&package.recipe);
    let review = review(&found, &removed, &listed)
        .map_err(|bad| Failure::failed(format!("{}: a deletion in a RUN: {bad}", package.name)))?;
    sources.data = review.data;
    let place = format!("packages/{}/{OPAQUE}", package.name);
    sources.findings.extend(review.unexplained.into_iter().map(|one| {
        finding(
            place.clone(),
            format!("{}: {}: neither deleted before use nor explained", one.path, one.what),
            format!("delete it before the build with `rm -r`, or add the line `{}  REASON` here", one.path),
        )
    }));
    // A source that was not seen may have what a line is about.
    if sources.unseen.is_empty() {
        let idle = review.idle.into_iter();
        sources.findings.extend(idle.map(|number| {
            let message = "this line matches no file of the sources".to_owned();
            finding(format!("{place}:{number}"), message, "delete it".to_owned())
        }));
    }
    Ok(sources)
}

/// Debian's part of a source package.
fn is_fixes(file: &str) -> bool {
    file.contains(".debian.tar.")
}

fn finding(place: String, message: String, hint: String) -> Finding {
    Finding::about(OPAQUE, place, message, hint)
}

fn list(package: &Package) -> Result<Vec<Line>> {
    // It may be a link to that of another package.
    let packages = package.dir.ancestors().nth(2).unwrap_or(&package.dir);
    let file = format!("{}/{OPAQUE}", package.name);
    let text = read_text(packages, &file).map_err(doing(format!("read packages/{file}")))?;
    let bad = |error| Failure::failed(format!("packages/{file}: {error}"));
    opaque_list::parse(&text.unwrap_or_default()).map_err(bad)
}

/// What is in a source; `None` if it is not in the store, an error if it is no archive.
type Looked = Option<std::result::Result<Vec<Found>, String>>;

fn look(store: &Store, checksum: &Digest) -> Result<Looked> {
    let key = scan_key(checksum);
    let known = store.get_step(&key).map_err(doing("read the store"))?;
    let known = known.and_then(|bytes| scan::decode(std::str::from_utf8(&bytes).ok()?));
    if let Some(found) = known {
        return Ok(Some(Ok(found)));
    }
    let Ok(file) = store.open_source(checksum) else { return Ok(None) };
    Ok(Some(match scan::scan(file, Limits::default()) {
        Ok(found) => {
            store.put_step(&key, scan::encode(&found).as_bytes()).map_err(doing("write to the store"))?;
            Ok(found)
        }
        Err(error) => Err(error.to_string()),
    }))
}
