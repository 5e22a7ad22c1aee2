//! The CVEs that our patches fix, in the formats that scanners read.
//!
//! ```text
//! vex.json                        OpenVEX: in which images a scanner's finding is fixed
//! osv/CAIRN-CVE-2025-9086.json    OSV: which packages and images have the fix
//! osv/all.json                    a list of all OSV records
//! ```
//!
//! A scanner compares versions, and a patched program has the same version as an unpatched one. Each
//! package's SBOM says what was patched ([`crate::sbom`]).

use crate::directory::{Directory, Error};
use crate::metadata::Published;
use crate::sbom::Component;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// Where one CVE is fixed: by purl, a component and the purls of the images that have it.
type Fixes<'a> = BTreeMap<&'a str, (&'a Component, BTreeSet<String>)>;

/// Writes all documents. `repository` is where the images are pulled from, `day` when their list last changed,
/// as `2026-12-21T09:00:00Z`.
pub fn write<'a>(
    directory: &Directory,
    repository: &str,
    day: &str,
    images: impl Iterator<Item = &'a Published>,
) -> Result<(), Error> {
    let by_cve = fixes_by_cve(images);
    if by_cve.is_empty() {
        // OpenVEX requires at least one statement.
        directory.remove("vex.json")?;
    } else {
        directory.put("vex.json", vex(repository, day, &by_cve).indented())?;
    }
    let mut all = Vec::new();
    for (cve, fixes) in &by_cve {
        let record = osv(cve, day, fixes);
        directory.put(&format!("osv/CAIRN-{cve}.json"), record.indented())?;
        all.push(record);
    }
    directory.put("osv/all.json", Value::Array(all).compact())
}

fn fixes_by_cve<'a>(images: impl Iterator<Item = &'a Published>) -> BTreeMap<&'a str, Fixes<'a>> {
    let mut by_cve: BTreeMap<&str, Fixes<'_>> = BTreeMap::new();
    for image in images {
        // No `repository_url`: scanners disagree on its form, and it would not match a mirror.
        let purl = format!("pkg:oci/{}@sha256%3A{}", image.name.base(), image.digest().hex());
        for (component, cves) in image.sbom.fixes() {
            for cve in cves {
                let (_, images) = by_cve
                    .entry(cve)
                    .or_default()
                    .entry(&component.purl)
                    .or_insert((component, BTreeSet::new()));
                images.insert(purl.clone());
            }
        }
    }
    by_cve
}

fn vex(repository: &str, day: &str, by_cve: &BTreeMap<&str, Fixes<'_>>) -> Value {
    let statements: Vec<_> = by_cve.iter().map(|(cve, fixes)| statement(cve, fixes)).collect();
    // The document is named after its content.
    let hash = Digest::of(Value::of(&statements).compact().as_bytes());
    Value::of(&json!({
        "@context": "https://openvex.dev/ns/v0.2.0",
        "@id": format!("urn:cairn:vex:{}", hash.hex()),
        "author": if repository.is_empty() { "cairn" } else { repository },
        "timestamp": day,
        "version": 1,
        "statements": statements,
    }))
}

fn statement(cve: &str, fixes: &Fixes<'_>) -> serde_json::Value {
    let mut by_image: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for (purl, (_, images)) in fixes {
        for image in images {
            by_image.entry(image).or_default().push(json!({"@id": purl}));
        }
    }
    let products: Vec<_> =
        by_image.iter().map(|(image, parts)| json!({"@id": image, "subcomponents": parts})).collect();
    json!({"vulnerability": {"name": cve}, "products": products, "status": "fixed"})
}

/// OSV's schema allows only registered id prefixes and ecosystems, and cairn has neither. So the id
/// starts with `x_`, and the package is named in `database_specific`.
///
/// The range has no end: an image with the same version, or with a later one, may lack the patch.
fn osv(cve: &str, day: &str, fixes: &Fixes<'_>) -> Value {
    let affected = fixes.values().map(|(component, images)| {
        json!({
            "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}]}],
            "database_specific": {"name": component.name(), "purl": component.purl, "fixed_images": images},
        })
    });
    Value::of(&json!({
        "schema_version": "1.7.0",
        "id": format!("x_CAIRN-{cve}"),
        "modified": day,
        "upstream": [cve],
        "details": "The patch does not change the version. Only the images in fixed_images are known to have it.",
        "affected": Vec::from_iter(affected),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unpatched_image_of_the_same_version_is_not_called_fixed() {
        let images = ["patched with CVE-2030-1111.patch", ""].map(|info| {
            Published::example(
                "amd64",
                json!({"packages": [{"name": "ssl", "versionInfo": "3", "sourceInfo": info}]}),
            )
        });
        let fixes = &fixes_by_cve(images.iter())["CVE-2030-1111"];
        let product = format!("pkg:oci/a@sha256%3A{}", images[0].digest().hex());
        let products = json!([{"@id": product, "subcomponents": [{"@id": "pkg:generic/ssl@3"}]}]);
        assert_eq!(statement("CVE-2030-1111", fixes)["products"], products);
        let record = osv("CVE-2030-1111", "", fixes).compact();
        assert!(record.contains(r#""id":"x_CAIRN-CVE-2030-1111""#), "{record}");
        assert!(record.contains(r#""events":[{"introduced":"0"}]"#), "{record}");
        assert_eq!(images.each_ref().map(|one| record.contains(&one.digest().hex())), [true, false]);
    }
}
