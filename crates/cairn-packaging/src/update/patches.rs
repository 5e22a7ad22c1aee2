//! Debian's security patches for a release that a definition builds without any of them.
//!
//! An index does not say what an upload changes, so its packaging is downloaded and its changelog is read.

use super::upstream::{Origin, Upstream};
use crate::Packager;
use crate::fixes::{Fixes, PACKAGING};
use crate::version::has_fixes;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_fetch::fetch::debian::spelled;
use cairn_fetch::index::{File, IndexEntry, SourceIndex, compare};

#[derive(Clone, Debug)]
pub(super) struct Patches {
    pub upload: IndexEntry,
    /// The path and hash of its `.debian.tar` file.
    pub pool: String,
    pub checksum: Digest,
    /// What it fixes and the definition does not mention. Empty if the file could not be read.
    pub cves: Vec<String>,
    /// The arguments for `debian-fixes`.
    patterns: Vec<String>,
}

/// Looks at the newest update from a stable Debian and at the newest upload of all, and takes the one that fixes more.
pub(super) fn find(
    packager: &Packager<'_>,
    index: &SourceIndex,
    upstream: &Upstream,
    definition: &str,
) -> Option<Patches> {
    if upstream.origin != Origin::Debian || upstream.revision.is_some() || !upstream.is_main {
        return None;
    }
    let mut uploads = index.sources(&upstream.name);
    uploads.retain(|upload| upload.release() == upstream.version);
    let stable = uploads.iter().find(|upload| has_fixes(&upload.version));
    let candidates = [uploads.first(), stable].into_iter().flatten();
    candidates.filter_map(|upload| read(packager, upload, definition)).max_by_key(|found| found.cves.len())
}

fn read(packager: &Packager<'_>, upload: &IndexEntry, definition: &str) -> Option<Patches> {
    let file = packaging(upload)?;
    let (pool, checksum) = (upload.path(file), file.digest);
    let (cves, patterns) = match download(packager, upload) {
        Some(fixes) => {
            let cves = fixes.missing(definition);
            if cves.is_empty() {
                return None;
            }
            let patterns = fixes.patches_for(&cves).into_iter().filter_map(pattern).collect();
            (cves, patterns)
        }
        // A gap in the mirror must not hide a fix.
        None if is_revised(&upload.version) => Default::default(),
        None => return None,
    };
    Some(Patches { upload: upload.clone(), pool, checksum, cves, patterns })
}

/// The file with Debian's changelog and patches.
pub(super) fn packaging(upload: &IndexEntry) -> Option<&File> {
    upload.files.iter().find(|file| file.name.contains(PACKAGING))
}

pub(super) fn download(packager: &Packager<'_>, upload: &IndexEntry) -> Option<Fixes> {
    let file = packaging(upload)?;
    packager.fixes(&spelled(&upload.path(file)), &[], &file.digest).ok()
}

/// Whether Debian has changed a release since it first uploaded it.
pub(super) fn is_revised(version: &str) -> bool {
    has_fixes(version) || version.rsplit_once('-').is_some_and(|(_, revision)| compare(revision, "1").is_gt())
}

/// The name of a patch goes into a shell command, so only a plain one is used.
fn pattern(name: &str) -> Option<String> {
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c));
    if is_plain { Some(name.to_owned()) } else { None }
}

impl Patches {
    /// Why the upload counts as a fix.
    pub fn remark(&self) -> String {
        format!("Debian's {} fixes {}", self.upload.revision(), self.cves.join(", "))
    }

    /// The definition with the lines that download the patches and apply them to `source`.
    pub fn add_to(&self, definition: &str, source: &Digest) -> Result<String> {
        let reason = match self.insert(definition, source) {
            _ if self.cves.is_empty() => {
                return Err(Failure::failed(format!("{} could not be read", self.pool)));
            }
            _ if self.patterns.is_empty() => "no usable patch names these CVEs",
            None => "the definition does not unpack its source in the usual way",
            Some(text) => return Ok(text),
        };
        let cves = self.cves.join(", ");
        Err(Failure::failed(format!("the patches for {cves} have to be added by hand")).cause(reason))
    }

    fn insert(&self, definition: &str, source: &Digest) -> Option<String> {
        let mut lines = Vec::from_iter(definition.lines().map(str::to_owned));
        let add = lines.iter().position(|line| line.starts_with("ADD ") && line.contains(&source.hex()))?;
        let (options, url) = lines[add].strip_suffix(" .")?.rsplit_once(' ')?;
        let options = options.replace(&source.hex(), &self.checksum.hex());
        let unpack = format!("tar xf {} --strip-components=1", url.rsplit('/').next()?);
        let start = (add..lines.len()).find(|at| lines[*at].contains(&unpack))?;
        let next = (start + 1..lines.len())
            .take_while(|at| lines[at - 1].ends_with('\\'))
            .find(|at| lines[*at].starts_with(" && "))?;
        lines.insert(next, format!(" && debian-fixes {} \\", self.patterns.join(" ")));
        lines.insert(next, format!(" && tar xf {} \\", self.pool.rsplit('/').next()?));
        lines.insert(add + 1, format!("{options} {} .", spelled(&self.pool)));
        let mut stage = lines[..add].iter().rev().take_while(|line| !line.starts_with("FROM "));
        if !stage.any(|line| line == "ARG DEBIAN_MIRROR") {
            lines.insert(add, "ARG DEBIAN_MIRROR".to_owned());
        }
        let line_end = if definition.contains("\r\n") { "\r\n" } else { "\n" };
        Some(lines.join(line_end) + line_end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patches_are_applied_after_unpacking_or_left_to_a_person() {
        let (source, checksum) = (Digest::of(b"source"), Digest::of(b"patches"));
        let patches = Patches {
            upload: IndexEntry::default(),
            pool: "pool/x_1-2.debian.tar.xz".to_owned(),
            checksum,
            cves: vec!["CVE-2030-1111".to_owned()],
            patterns: ["a.patch", "$(b).patch", "c;d"].into_iter().filter_map(pattern).collect(),
        };
        let add = format!("ADD --checksum={source} https://x.example/x.tgz .\n");
        let run = "RUN tar xf x.tgz --strip-components=1 \\\n      --exclude=tests";
        let expected = format!(
            "ARG DEBIAN_MIRROR\n{add}ADD --checksum={checksum} ${{DEBIAN_MIRROR}}/pool/x_1-2.debian.tar.xz .\n\
             {run} \\\n && tar xf x_1-2.debian.tar.xz \\\n && debian-fixes a.patch \\\n && make\n"
        );
        assert_eq!(patches.insert(&format!("{add}{run} \\\n && make\n"), &source), Some(expected));
        assert_eq!(patches.insert(&format!("{add}{run}\nRUN make \\\n && make install\n"), &source), None);
    }

    #[test]
    fn only_a_later_upload_counts_as_a_fix_without_being_read() {
        let versions = ["1.2-1", "1.2-1~deb13u1", "1.2-1.1", "1.2-7", "1.2-0+deb13u2"];
        assert_eq!(versions.map(is_revised), [false, false, true, true, true]);
    }
}
