//! CVEs that Debian has patched in one of its releases, and that the source in use still has.
//!
//! A stable Debian often has a patch before upstream has a release, and its version is usually older than ours. Whether
//! the patch is right for another release takes a person to judge, so these are remarks and not proposals.

use super::settled::Settled;
use super::upstream::{Download, Origin, Upstream};
use super::{Proposal, cves, debian, patches};
use crate::Packager;
use crate::fixes::PACKAGING;
use crate::fixes::fit::{self, Files, Fit};
use cairn_core::failure::{Result, doing};
use cairn_core::text::cve_numbers;
use cairn_core::tree::{Name, Package};
use cairn_fetch::index::{IndexEntry, SourceIndex, compare, stable_release};
use cairn_packed::archive::{self, Limits};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Read;

const MAX_FILE: u64 = 16 << 20;

pub(super) struct Search<'a> {
    pub packager: &'a Packager<'a>,
    /// Downloads Debian's packaging.
    pub current: &'a Packager<'a>,
    pub index: &'a SourceIndex,
    pub settled: &'a Settled,
    pub proposals: &'a [Proposal],
}

/// The patches of one upload for one CVE.
struct Candidate<'a> {
    cve: String,
    upload: &'a IndexEntry,
    patches: Vec<&'a str>,
}

#[derive(Default)]
pub(super) struct Found {
    pub remarks: Vec<(Name, String)>,
    /// The revisions that do not download.
    pub unread: Vec<(Name, String)>,
}

/// What a package patches or declines, or a proposal names.
struct Handled {
    cves: BTreeSet<String>,
    patches: Vec<String>,
}

impl Search<'_> {
    /// Searches once for all packages that share a source, which can take a minute to read.
    pub fn run(&self, upstream: &Upstream, packages: &[&Package]) -> Found {
        let (mut found, mut read) = (Found::default(), Vec::new());
        if upstream.origin != Origin::Debian || upstream.is_only_patches() {
            return found;
        }
        for upload in self.uploads(upstream) {
            match patches::download(self.current, upload) {
                Some(fixes) => read.push((upload, fixes)),
                None if is_stable(upload) && upload.release() != upstream.version => {
                    found.unread.push((packages[0].name.clone(), upload.revision().to_owned()));
                }
                None => {}
            }
        }
        let mut candidates = Vec::new();
        for (upload, fixes) in &read {
            let all = fixes.patches_by_cve().into_iter();
            candidates.extend(all.map(|(cve, patches)| Candidate { cve, upload, patches }));
        }
        let mut handled = Vec::from_iter(packages.iter().map(|package| self.handled(package, upstream)));
        for Handled { cves, patches } in &mut handled {
            let taken = candidates.iter().filter(|one| fit::is_within(&one.patches, patches));
            cves.extend(taken.map(|one| one.cve.clone()));
        }
        candidates.retain(|one| handled.iter().any(|handled| !handled.cves.contains(&one.cve)));
        let not_newer =
            read.iter().filter(|(upload, _)| compare(upload.release(), &upstream.version).is_le());
        let released = not_newer.flat_map(|(_, fixes)| fixes.fixed_upstream()).collect();
        let missing = self.missing(upstream, &candidates, released);
        for (package, handled) in packages.iter().zip(handled) {
            let texts = match missing.clone() {
                Ok(mut missing) => {
                    missing.retain(|cve, _| !handled.cves.contains(*cve));
                    describe(&missing, upstream)
                }
                Err(why) => vec![format!("Debian's patches for CVEs were not tried: {}", why.line())],
            };
            found.remarks.extend(texts.into_iter().map(|text| (package.name.clone(), text)));
        }
        found
    }

    /// The newest upload of each release for each Debian, under any of the project's names.
    fn uploads(&self, upstream: &Upstream) -> Vec<&IndexEntry> {
        let (mut uploads, mut seen) = (debian::uploads(self.index, upstream), BTreeSet::new());
        uploads.retain(|upload| {
            patches::packaging(upload).is_some()
                && seen.insert((upload.release(), stable_release(&upload.version)))
                && (is_stable(upload) || patches::is_revised(&upload.version))
                // `lint` reads the patches that the definition takes, and `debian` finds their next revision.
                && (upload.release() != upstream.version
                    || upstream.revision.as_deref().is_none_or(|own| stable_release(own) != stable_release(&upload.version)))
        });
        uploads
    }

    fn handled(&self, package: &Package, upstream: &Upstream) -> Handled {
        let definition = &self.settled.definition(package);
        let (mut cves, mut patches) = (BTreeSet::from_iter(cve_numbers(definition)), Vec::new());
        for file in package.files.iter().filter(|file| file.path.starts_with("patches/")) {
            let text = fs::read(package.dir.join(&file.path)).unwrap_or_default();
            let text = String::from_utf8_lossy(&text).into_owned();
            cves.extend([cve_numbers(&file.path), cve_numbers(&text)].concat());
            patches.push(text);
        }
        for (checksum, source) in &package.needs.sources {
            if source.url.file_name().starts_with(&format!("{}_", upstream.name))
                && source.url.file_name().contains(PACKAGING)
                && let Ok(fixes) = self.packager.fixes(&source.url.to_string(), &[], checksum)
            {
                cves.extend(fixes.applied(definition));
                patches.extend(fixes.taken_texts(definition));
            }
        }
        let proposed = self.proposals.iter().filter(|proposal| proposal.package == package.name);
        cves.extend(proposed.flat_map(|proposal| &proposal.patches).flat_map(|patches| patches.cves.clone()));
        Handled { cves, patches }
    }

    /// For each CVE that the source lacks a fix for, the upload whose patches fit best. `released` are the CVEs that
    /// upstream is said to have fixed.
    fn missing<'a>(
        &self,
        upstream: &Upstream,
        candidates: &'a [Candidate<'a>],
        mut released: BTreeSet<String>,
    ) -> Result<BTreeMap<&'a str, (Fit, &'a IndexEntry)>> {
        if candidates.is_empty() {
            return Ok(BTreeMap::new());
        }
        let patches = candidates.iter().flat_map(|candidate| &candidate.patches);
        let (files, in_notes) = patched_files(self.packager, upstream.archive(), patches)?;
        released.extend(in_notes);
        let mut missing = BTreeMap::new();
        for Candidate { cve, upload, patches } in candidates {
            // Upstream often fixes a fault in another way. But a patch that applies exactly outweighs its notes.
            let fit = fit::of(patches, &files).filter(|fit| *fit == Fit::Applies || !released.contains(cve));
            if let Some(fit) = fit
                && missing.get(cve.as_str()).is_none_or(|(best, _)| fit > *best)
            {
                missing.insert(cve.as_str(), (fit, *upload));
            }
        }
        Ok(missing)
    }
}

/// The files of a source that some patches change, and the CVEs in its release notes.
pub(super) fn patched_files<'a>(
    packager: &Packager<'_>,
    source: &Download,
    patches: impl Iterator<Item = &'a &'a str>,
) -> Result<(Files, Vec<String>)> {
    let wanted = BTreeSet::from_iter(patches.flat_map(|patch| fit::paths(patch)));
    let (mut files, mut released) = (Files::new(), Vec::new());
    let archive = packager.download(&source.url, &[], &source.checksum)?;
    archive::walk(archive, Limits::default(), &mut |path, content| {
        let path = path.trim_start_matches("./");
        let inner = path.split_once('/').map_or(path, |(_, inner)| inner);
        let name = [inner, path].into_iter().find(|name| wanted.contains(name));
        if name.is_some() || cves::is_notes(path) {
            let mut bytes = Vec::new();
            content.take(MAX_FILE).read_to_end(&mut bytes)?;
            let text = String::from_utf8_lossy(&bytes).into_owned();
            released.extend(if cves::is_notes(path) { cve_numbers(&text) } else { Vec::new() });
            files.extend(name.map(|name| (name.to_owned(), text)));
        }
        Ok(())
    })
    .map_err(doing(format!("read {}", source.url)))?;
    Ok((files, released))
}

fn is_stable(upload: &IndexEntry) -> bool {
    stable_release(&upload.version).is_some() || upload.is_in_security_archive()
}

fn describe(missing: &BTreeMap<&str, (Fit, &IndexEntry)>, upstream: &Upstream) -> Vec<String> {
    let mut groups: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for (cve, (fit, upload)) in missing {
        groups.entry((*fit == Fit::NeedsPorting, &upload.name, upload.revision())).or_default().push(cve);
    }
    let remark = |((needs_porting, name, revision), cves): ((bool, &String, &str), Vec<&str>)| {
        let (fix, version) =
            (format!("the fix for {} in Debian's {name} {revision}", cves.join(", ")), &upstream.version);
        match needs_porting {
            false => format!("{fix} applies to {version}"),
            true => format!("{fix} may be missing from {version}, and needs porting"),
        }
    };
    groups.into_iter().map(remark).collect()
}
