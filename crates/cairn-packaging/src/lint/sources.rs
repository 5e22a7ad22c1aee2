//! What nobody can read in the sources of a package, and which of Debian's fixes for it are not applied.
//!
//! A source is looked through once: what was found is kept in the store under the
//! source's hash.

use super::Finding;
use crate::deletions::{Deletions, Exclusion, deletions};
use crate::fixes::{Fixes, PACKAGING};
use crate::new::locked;
use crate::opaque::{Unexplained, review};
use crate::scan::{self, BinaryFile};
use cairn_build::seeds::list::{self, Use};
use cairn_build::sources::scan_key;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::parallel;
use cairn_core::plan::SourceUrl;
use cairn_core::store::Store;
use cairn_core::tree::{OPAQUE, Package, RECIPE};
use cairn_fetch::index;
use cairn_packed::archive::Limits;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// What is to be said about the sources of one package.
#[derive(Default)]
pub struct Sources {
    pub findings: Vec<Finding>,
    /// Images, fonts and the like.
    pub data: usize,
    /// Addresses of those that are not in the store.
    pub unseen: Vec<String>,
}

/// Scans the sources that have not been scanned yet, on all CPUs. `start` gets their number, and returns what is
/// called with the size of each finished one.
pub fn scan_all<F: Fn(u64) + Sync>(packages: &[&Package], store: &Store, start: impl FnOnce(usize) -> F) {
    let all: BTreeSet<&Digest> = packages.iter().flat_map(|package| package.needs.sources.keys()).collect();
    let new = all.into_iter().filter(|checksum| !matches!(store.get_step(&scan_key(checksum)), Ok(Some(_))));
    let mut new: Vec<_> = new
        .filter_map(|checksum| Some((store.source_path(checksum).metadata().ok()?.len(), checksum)))
        .collect();
    // The largest first, so that no CPU is idle at the end.
    new.sort_by_key(|(size, _)| Reverse(*size));
    let finished = start(new.len());
    parallel::map(&new, parallel::cpus(), |(size, checksum)| {
        // `lint` meets a failure again, and reports it.
        let _ = look(store, checksum);
        finished(*size);
    });
}

pub fn lint(package: &Package, store: &Store) -> Result<Sources> {
    let mut sources = Sources::default();
    let listed = list::of(package)?;
    let deletions = deletions(&package.recipe);
    let mut all_files = Vec::new();
    // The scan finds only binary files, and these lines may be about text.
    let binary = listed
        .iter()
        .filter(|line| !matches!(line.stated_use(), Some((Use::Code | Use::Table | Use::Unread, _))));
    let mut idle: BTreeSet<usize> = binary.map(|line| line.number).collect();
    let place = package.path_of(OPAQUE);
    let is_list = is_list(package);
    for (checksum, source) in &package.needs.sources {
        let Some(found) = sources.files(package, store, checksum, &source.url)? else { continue };
        let member = is_list.then(|| member_name(&source.url)).flatten();
        let lines = match &member {
            Some(member) => listed.iter().filter_map(|line| line.below(member)).collect(),
            None => listed.clone(),
        };
        let bad = |bad| Failure::failed(format!("{}: a deletion in a RUN: {bad}", package.name));
        let review = review(&found, &deletions, &lines).map_err(bad)?;
        sources.data += review.data;
        for line in lines.iter().filter(|line| !review.idle.contains(&line.number)) {
            idle.remove(&line.number);
        }
        sources.findings.extend(review.unexplained.into_iter().map(|Unexplained { path, what }| {
            let (path, what) = match &member {
                Some(member) => (format!("{member}/{path}").trim_end_matches('/').to_owned(), what),
                None if package.needs.sources.len() > 1 => {
                    (path, format!("{what}, in {}", source.url.file_name()))
                }
                None => (path, what),
            };
            finding(
                place.clone(),
                format!("{path}: {what}: neither deleted before use nor explained"),
                format!("delete it before the build with `rm -r`, or add the line `{path}  REASON` here"),
            )
        }));
        all_files.extend(found);
    }
    // A source that was not seen may have what a line is about.
    if sources.unseen.is_empty() {
        sources.findings.extend(misplaced_exclusions(package, &deletions, &all_files));
        let hint = if is_list {
            "delete it, or begin its path with the NAME-VERSION/ that it is about"
        } else {
            "delete it"
        };
        sources.findings.extend(idle.into_iter().map(|number| {
            let message = "this line matches no file of the sources".to_owned();
            finding(format!("{place}:{number}"), message, hint.to_owned())
        }));
    }
    sources.findings.extend(missing_fixes(package, store));
    Ok(sources)
}

impl Sources {
    /// The files of one source that are not text. If there is no such list, the reason is recorded.
    fn files(
        &mut self,
        package: &Package,
        store: &Store,
        checksum: &Digest,
        url: &SourceUrl,
    ) -> Result<Option<Vec<BinaryFile>>> {
        // A source that is not an archive contains no paths, so its own name is shown.
        let named = |file: BinaryFile| {
            if file.path.is_empty() { BinaryFile { path: url.file_name(), ..file } } else { file }
        };
        match look(store, checksum)? {
            Some(Ok(files)) => return Ok(Some(files.into_iter().map(named).collect())),
            None => self.unseen.push(url.to_string()),
            Some(Err(why)) => self.findings.push(finding(
                package.path_of(RECIPE),
                format!("{url}: cannot be read: {why}"),
                "use another archive of the same sources".to_owned(),
            )),
        }
        Ok(None)
    }
}

/// A line in `opaque` can hide such a mistake, by claiming that the files are not unpacked.
fn misplaced_exclusions(package: &Package, deletions: &Deletions, files: &[BinaryFile]) -> Vec<Finding> {
    let warning = |exclusion: &Exclusion| {
        let meant = exclusion.probably_meant(files)?;
        let message = format!(
            "--exclude='{}' leaves out no binary file: busybox's tar matches it at one depth only",
            exclusion.0
        );
        let finding = finding(package.path_of(RECIPE), message, format!("write --exclude='{meant}'"));
        Some(Finding { is_warning: true, ..finding })
    };
    deletions.excluded.iter().filter_map(warning).collect()
}

/// Whether a package is a list of other people's packages, which changes with every lock file.
fn is_list(package: &Package) -> bool {
    package.name.group() == "crates" || locked::heading(package).is_some()
}

/// `ring-0.17.14`: what the lines of `opaque` for one member of a list begin with.
fn member_name(url: &SourceUrl) -> Option<String> {
    let SourceUrl::Registry { path, .. } = url else { return None };
    let file = url.file_name();
    let stem =
        [".crate", ".tgz", ".tar.gz"].iter().find_map(|ending| file.strip_suffix(ending)).unwrap_or(&file);
    let scope = path.split_inclusive('/').next().filter(|first| first.starts_with('@'));
    Some(format!("{}{stem}", scope.unwrap_or_default()))
}

fn missing_fixes(package: &Package, store: &Store) -> Vec<Finding> {
    let mut findings = Vec::new();
    let urls = Vec::from_iter(package.needs.sources.values().map(|source| source.url.to_string()));
    let fixes =
        package.needs.sources.iter().filter(|(_, source)| patches_one_of(&source.url.file_name(), &urls));
    for (checksum, source) in fixes {
        let Ok(file) = store.open_source(checksum) else { continue };
        // What cannot be read is said above.
        let Ok(fixes) = Fixes::read(file) else { continue };
        findings.extend(fixes.missing(&package.recipe.text).into_iter().map(|number| {
            let message = format!("{number} is fixed in {}, and not here", source.url.file_name());
            let hint =
                "debian-fixes with a pattern for its patch, or a comment that says why it does not matter";
            Finding::about("fixes", package.path_of(RECIPE), message, hint.to_owned())
        }));
    }
    findings
}

/// Whether `file` is Debian's packaging of a release that is among `urls`.
///
/// A definition may borrow a patch from the packaging of an older release, whose other CVEs upstream has mostly fixed
/// since. `update` finds those that it has not, by trying their patches on the source.
fn patches_one_of(file: &str, urls: &[String]) -> bool {
    let Some((upload, _)) = file.split_once(PACKAGING) else { return false };
    let release =
        index::original(index::upstream(upload.split_once('_').map_or(upload, |(_, version)| version)));
    urls.iter().any(|url| !url.contains(PACKAGING) && url.contains(release))
}

fn finding(place: String, message: String, hint: String) -> Finding {
    Finding::about(OPAQUE, place, message, hint)
}

/// What is in a source; `None` if it is not in the store, an error if it is no archive.
type Looked = Option<std::result::Result<Vec<BinaryFile>, String>>;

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

#[cfg(test)]
mod tests {
    use super::*;

    fn is_checked(packaging: &str, source: &str) -> bool {
        patches_one_of(packaging, &[source.to_owned(), format!("pool/{packaging}")])
    }

    #[test]
    fn a_missing_fix_for_the_release_in_use_is_reported_wherever_the_source_comes_from() {
        assert!(is_checked("sed_4.9-2+deb13u1.debian.tar.xz", "pool/sed_4.9.orig.tar.xz"));
        assert!(is_checked("sed_4.9+dfsg1-2.debian.tar.xz", "https://example.org/v4.9/sed.tar.xz"));
        assert!(is_checked("ncurses_6.6-rc1-2.debian.tar.gz", "pool/ncurses_6.6-rc1.orig.tar.gz"));
        assert!(!is_checked("sed_4.9.orig.tar.xz", "pool/sed_4.9.orig.tar.xz"));
    }

    #[test]
    fn borrowing_one_patch_from_an_older_release_does_not_demand_all_its_others() {
        assert!(!is_checked("jq_1.7.1-6+deb13u4.debian.tar.xz", "pool/jq_1.8.2.orig.tar.gz"));
        assert!(!is_checked(
            "python3.11_3.11.2-6+deb12u9.debian.tar.xz",
            "https://example.org/Python-3.13.15.tar.xz"
        ));
    }
}
