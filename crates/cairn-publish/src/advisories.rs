//! The CVEs that our patches fix, in the formats that scanners read.
//!
//! ```text
//! vex.json                        OpenVEX: in which images a scanner's finding is fixed
//! osv/CAIRN-CVE-2025-9086.json    OSV: which packages and images have the fix
//! osv/all.json                    a list of all OSV records
//! ```
//!
//! A scanner compares versions, and a patched program has the same version as an unpatched one. Each
//! package's SBOM says what was patched ([`Component`]).

mod component;

pub use component::Component;

use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::tree::Name;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

use crate::directory::{Directory, Error};

/// An image and what is in it.
#[derive(Debug)]
pub struct Scanned {
    pub name: Name,
    pub image: Digest,
    pub components: Vec<Component>,
}

/// Where one CVE is fixed: by purl, a component and the purls of the images that have it.
type Fixes<'a> = BTreeMap<&'a str, (&'a Component, BTreeSet<String>)>;

/// Writes all documents. `repository` is where the images are pulled from, `day` when their list last changed,
/// as `2026-12-21T09:00:00Z`.
pub fn write(directory: &Directory, repository: &str, day: &str, images: &[Scanned]) -> Result<(), Error> {
    let by_cve = fixes_by_cve(images);
    if by_cve.is_empty() {
        // OpenVEX requires at least one statement.
        let path = directory.path("vex.json");
        if path.exists() {
            std::fs::remove_file(&path).map_err(|source| Error::Write { path, source })?;
        }
    } else {
        directory.put("vex.json", vex(repository, day, &by_cve).indented().as_bytes())?;
    }
    let mut all = Vec::new();
    for (cve, fixes) in &by_cve {
        let record = osv(cve, day, fixes);
        directory.put(&format!("osv/CAIRN-{cve}.json"), record.indented().as_bytes())?;
        all.push(record);
    }
    directory.put("osv/all.json", Value::Array(all).compact().as_bytes()).map(drop)
}

fn fixes_by_cve(images: &[Scanned]) -> BTreeMap<&str, Fixes<'_>> {
    let mut by_cve: BTreeMap<&str, Fixes<'_>> = BTreeMap::new();
    for Scanned { name, image, components } in images {
        // No `repository_url`: scanners disagree on its form, and it would not match a mirror.
        let image = format!("pkg:oci/{}@sha256%3A{}", name.base(), image.hex());
        let all = || components.iter().chain(components.iter().flat_map(|component| &component.contains));
        for component in all() {
            for cve in &component.fixed {
                // A statement hides the finding for every copy in the image, so each must have the patch.
                if all().all(|copy| copy.purl != component.purl || copy.fixed.contains(cve)) {
                    let fixes = by_cve.entry(cve).or_default();
                    let (_, images) = fixes.entry(&component.purl).or_insert((component, BTreeSet::new()));
                    images.insert(image.clone());
                }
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
            "database_specific": {"name": component.name, "purl": component.purl, "fixed_images": images},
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

    const CURL: &str = r#"{"packages": [{"name": "curl", "versionInfo": "8"},
        {"name": "openssl", "versionInfo": "3+a", "externalRefs": [
            {"referenceType": "purl", "referenceLocator": "pkg:generic/openssl@3%2Ba"},
            {"referenceType": "advisory", "referenceLocator": "https://cve.example/CVE-2030-2222"},
            {"referenceType": "fix", "referenceLocator": "https://cve.example/?id=CVE-2030-1111"}]}]}"#;

    fn image(sboms: &[&str]) -> [Scanned; 1] {
        let components = sboms.iter().filter_map(|sbom| Component::read(sbom)).collect();
        [Scanned { name: "core/curl".parse().expect("a name"), image: Digest::of(b"x"), components }]
    }

    #[test]
    fn a_fix_in_a_linked_library_is_stated_once_for_the_image() {
        let images = image(&[CURL, CURL]);
        let by_cve = fixes_by_cve(&images);
        assert_eq!(by_cve.len(), 1);
        let products = format!(
            r#"[{{"@id":"pkg:oci/curl@sha256%3A{}","subcomponents":[{{"@id":"pkg:generic/openssl@3%2Ba"}}]}}]"#,
            images[0].image.hex()
        );
        let statement = statement("CVE-2030-1111", &by_cve["CVE-2030-1111"]);
        assert_eq!(statement["products"].to_string(), products);
    }

    #[test]
    fn a_patched_copy_does_not_hide_an_unpatched_one() {
        let unpatched = CURL.replace(r#""fix""#, r#""advisory""#);
        assert!(fixes_by_cve(&image(&[CURL, &unpatched])).is_empty());
    }

    #[test]
    fn images_of_earlier_releases_keep_their_fixes() {
        let images = image(&[r#"{"packages": [{"name": "curl", "versionInfo": "8.14.1",
            "sourceInfo": "patched with cookie.patch (CVE-2025-9086), build.patch"}]}"#]);
        assert_eq!(images[0].components[0].patches, ["cookie.patch (CVE-2025-9086)", "build.patch"]);
        let fixes = &fixes_by_cve(&images)["CVE-2025-9086"];
        let record = osv("CVE-2025-9086", "2026-12-21T00:00:00Z", fixes).compact();
        for part in [r#""id":"x_CAIRN-CVE-2025-9086""#, "pkg:generic/curl@8.14.1", &images[0].image.hex()] {
            assert!(record.contains(part), "{part} in {record}");
        }
    }

    #[test]
    fn an_unpatched_image_of_the_same_version_is_not_called_fixed() {
        let ([patched], [unpatched]) = (image(&[CURL]), image(&[&CURL.replace("fix", "advisory")]));
        let images = [patched, Scanned { image: Digest::of(b"old"), ..unpatched }];
        let record = osv("CVE-2030-1111", "", &fixes_by_cve(&images)["CVE-2030-1111"]).compact();
        assert!(record.contains(r#""events":[{"introduced":"0"}]"#), "{record}");
        assert_eq!(images.map(|one| record.contains(&one.image.hex())), [true, false]);
    }
}
