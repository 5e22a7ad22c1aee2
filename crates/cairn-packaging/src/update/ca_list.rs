//! Whether the root certificates from Debian's ca-certificates are behind Mozilla's.
//!
//! Debian copies Mozilla's list about once a year. certifi copies it after each change, and is on PyPI.

use super::upstream::{Origin, Upstream};
use crate::Packager;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::Registry;
use cairn_core::text::count;
use cairn_fetch::index::compare;
use cairn_packed::archive::{self, Limits};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io;

/// A certificate in DER.
type Certificate = Vec<u8>;

pub(super) fn applies(upstream: &Upstream) -> bool {
    upstream.origin == Origin::Debian && upstream.name == "ca-certificates"
}

/// The remark, if the lists differ and certifi's is the later one.
pub(super) fn remark(packager: &Packager<'_>, upstream: &Upstream) -> Result<Option<String>> {
    let releases = packager.fetcher.pypi_versions("certifi").map_err(doing("look up certifi"))?;
    let archives = releases.into_iter().filter_map(|(version, files)| {
        Some((version, files.into_iter().find(|file| file.ends_with(".tar.gz"))?))
    });
    let (version, file) = archives
        .max_by(|a, b| compare(&a.0, &b.0))
        .ok_or_else(|| Failure::failed("the registry lists no release of certifi"))?;
    // Both versions are dates: 2026.7.22 and 20260722.
    let date: String = version.split('.').take(3).map(|part| format!("{part:0>2}")).collect();
    if compare(&date, &upstream.version).is_le() {
        return Ok(None);
    }
    let location = format!("{}/source/c/certifi/{file}", Registry::Pypi);
    let checksum = packager.download_unhashed(&location)?;
    let [bundle] = texts(packager.download(&location, &[], &checksum)?, &location, ["certifi/cacert.pem"])?;
    let source = upstream.archive();
    let archive = packager.download(&source.url, &[], &source.checksum)?;
    let [list, blocked] = texts(archive, &source.url, ["mozilla/certdata.txt", "mozilla/blacklist.txt"])?;
    let (ours, theirs) = (roots(&list, &blocked), bundled(&bundle));
    if ours.is_empty() || theirs.is_empty() {
        return Err(Failure::failed("one of the two lists has no certificates"));
    }
    let dropped = ours.iter().filter(|(root, is_trusted)| **is_trusted && !theirs.contains(*root)).count();
    let added = theirs.iter().filter(|root| !ours.contains_key(*root)).count();
    Ok((dropped + added > 0).then(|| {
        let dropped = count(dropped, "root");
        format!("the list is behind Mozilla's: certifi {version} has dropped {dropped} and added {added}")
    }))
}

/// The files whose paths end like this. A missing one is empty.
fn texts<const N: usize>(archive: File, location: &str, endings: [&str; N]) -> Result<[String; N]> {
    let mut texts = [const { String::new() }; N];
    archive::walk(archive, Limits::default(), &mut |path, content| {
        if let Some(position) = endings.iter().position(|ending| path.ends_with(ending)) {
            texts[position] = io::read_to_string(content)?;
        }
        Ok(())
    })
    .map_err(doing(format!("read {location}")))?;
    Ok(texts)
}

fn bundled(pem: &str) -> BTreeSet<Certificate> {
    let decode =
        |rest: &str| STANDARD.decode(String::from_iter(rest.split('-').next()?.split_whitespace())).ok();
    pem.split("-----BEGIN CERTIFICATE-----").skip(1).filter_map(decode).collect()
}

/// The roots for TLS servers in NSS's `certdata.txt`, and whether each is trusted without reserve. One that Debian
/// blocks, or that Mozilla distrusts from a certain date, is right both inside and outside certifi.
fn roots(list: &str, blocked: &str) -> BTreeMap<Certificate, bool> {
    let root = |objects: &str| {
        let line = |start: &str| objects.lines().find_map(|line| line.strip_prefix(start)).map(str::trim);
        line("CKA_TRUST_SERVER_AUTH ").filter(|trust| trust.ends_with("TRUSTED_DELEGATOR"))?;
        let octal = objects.split_once("CKA_VALUE MULTILINE_OCTAL")?.1.split_once("END")?.0;
        let bytes = octal.split('\\').skip(1).map(|digits| u8::from_str_radix(digits.trim(), 8).ok());
        let label = line("CKA_LABEL UTF8 ")?;
        let has_end = line("CKA_NSS_SERVER_DISTRUST_AFTER MULTILINE_OCTAL").is_some();
        Some((bytes.collect::<Option<_>>()?, !has_end && blocked.lines().all(|line| line.trim() != label)))
    };
    // Each certificate is followed by the object that says what it is trusted for.
    list.split("CKO_CERTIFICATE").skip(1).filter_map(root).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_roots_that_are_trusted_for_servers_can_be_overdue() {
        let entry = |label: &str, byte: u8, more: &str, trust: &str| {
            format!(
                "CKA_CLASS CK_OBJECT_CLASS CKO_CERTIFICATE\nCKA_LABEL UTF8 \"{label}\"\nCKA_VALUE MULTILINE_OCTAL\n\
                 \\060\n\\{byte:03o}\nEND\n{more}\nCKA_TRUST_SERVER_AUTH CK_TRUST CKT_NSS_{trust}\n"
            )
        };
        let list = [
            entry("good", 1, "CKA_NSS_SERVER_DISTRUST_AFTER CK_BBOOL CK_FALSE", "TRUSTED_DELEGATOR"),
            entry("mail", 2, "", "MUST_VERIFY_TRUST"),
            entry(
                "ending",
                3,
                "CKA_NSS_SERVER_DISTRUST_AFTER MULTILINE_OCTAL\n\\062\nEND",
                "TRUSTED_DELEGATOR",
            ),
            entry("blocked", 9, "", "TRUSTED_DELEGATOR"),
        ];
        let expected = [(vec![48, 1], true), (vec![48, 3], false), (vec![48, 9], false)];
        assert_eq!(roots(&list.concat(), "# why\n\"blocked\"\n"), expected.into());
        let pem = "# Label: good\n-----BEGIN CERTIFICATE-----\nMA\nE=\n-----END CERTIFICATE-----\n";
        assert_eq!(bundled(pem), [vec![48, 1]].into());
    }
}
