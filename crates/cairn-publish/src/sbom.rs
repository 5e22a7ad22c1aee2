//! The SBOM of a whole image, from those of the packages in it. `docs/guides/scanning.md` describes their fields.

use crate::contents;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_core::store::Store;
use cairn_core::text::{count, cve_numbers};
use cairn_core::tree::Name;
use cairn_core::{json, layout};
use itertools::Itertools;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Sbom {
    /// By name. A library that is linked into several programs is here once.
    pub components: Vec<Component>,
    /// The texts of the licences that SPDX does not list. Two packages can mean different ones by the same id.
    texts: BTreeMap<String, BTreeSet<String>>,
    /// The number of documents that could not be read.
    pub unreadable: usize,
}

/// A package, or something that is linked or copied into one.
pub struct Component {
    /// SPDX's entry, without the id that it had in its document.
    entry: Value,
    /// Its package URL, as scanners read it.
    pub purl: String,
    /// The CVEs that its patches fix.
    pub fixed: BTreeSet<String>,
}

/// The document for an image in the store.
pub fn of_stored(store: &Store, name: &Name, digest: &Digest, report: &dyn Report) -> Result<Value> {
    let image = layout::image(store, digest).map_err(doing("read the image"))?;
    let contents = contents::read(&image, |layer| store.blob_path(layer)).map_err(doing("read the image"))?;
    let sbom = Sbom::read(&contents.sboms);
    if sbom.unreadable > 0 {
        report.warn(&format!(
            "left out, because it is not SPDX: {} in {}",
            count(sbom.unreadable, "file"),
            contents::SBOMS
        ));
    }
    if sbom.components.is_empty() {
        return Err(Failure::failed(format!("{name} has no SBOM"))
            .cause(format!("no package in it describes itself in {}", contents::SBOMS))
            .suggest(format!("graph {name}    # lists what it is built from")));
    }
    Ok(sbom.document(name, digest))
}

impl Sbom {
    pub fn read(documents: &[String]) -> Sbom {
        let (mut sbom, mut entries) = (Sbom::default(), Vec::new());
        for text in documents {
            let document: Value = json::from_slice(text.as_bytes()).unwrap_or_default();
            sbom.unreadable += usize::from(list(&document, "packages").is_empty());
            for mut entry in list(&document, "packages").iter().filter_map(Value::as_object).cloned() {
                entry.shift_remove("SPDXID");
                entries.push(Value::Object(entry));
            }
            for licence in list(&document, "hasExtractedLicensingInfos") {
                sbom.texts
                    .entry(field(licence, "licenseId").into())
                    .or_default()
                    .insert(field(licence, "extractedText").into());
            }
        }
        sbom.components.extend(entries.into_iter().unique().map(Component::new));
        sbom.components.sort_by_key(|component| component.name().to_lowercase());
        sbom
    }

    /// One SPDX document, in which the image contains every component.
    pub fn document(&self, name: &Name, image: &Digest) -> Value {
        let relationship = |from, kind, to: &str| json!({"spdxElementId": from, "relationshipType": kind, "relatedSpdxElement": to});
        let mut relationships = vec![relationship("SPDXRef-DOCUMENT", "DESCRIBES", "SPDXRef-image")];
        let mut packages = vec![json!({
            "SPDXID": "SPDXRef-image",
            "name": name,
            "versionInfo": image,
            "primaryPackagePurpose": "CONTAINER",
            "downloadLocation": "NOASSERTION",
            "filesAnalyzed": false,
        })];
        for (number, component) in self.components.iter().enumerate() {
            let (id, mut entry) = (format!("SPDXRef-{number}"), component.entry.clone());
            relationships.push(relationship("SPDXRef-image", "CONTAINS", &id));
            entry["SPDXID"] = id.into();
            packages.push(entry);
        }
        let texts = self.texts.iter().map(
            |(id, texts)| json!({"licenseId": id, "name": id, "extractedText": texts.iter().join("\n")}),
        );
        json!({
            "spdxVersion": "SPDX-2.3",
            "dataLicense": "CC0-1.0",
            "SPDXID": "SPDXRef-DOCUMENT",
            "name": name,
            "documentNamespace": format!("urn:cairn:{name}:{image}"),
            "creationInfo": {"created": "1970-01-01T00:00:00Z", "creators": ["Tool: cairn"]},
            "packages": packages,
            "hasExtractedLicensingInfos": Value::from_iter(texts),
            "relationships": relationships,
        })
    }

    /// The components with the CVEs that are fixed in this image. A scanner cannot tell two copies of a component
    /// apart, so each must have the patch.
    pub fn fixes(&self) -> Vec<(&Component, Vec<&String>)> {
        let patched = self.components.iter().filter(|one| !one.fixed.is_empty()).unique_by(|one| &one.purl);
        let is_fixed = |one: &Component, cve| {
            self.components.iter().all(|copy| copy.purl != one.purl || copy.fixed.contains(cve))
        };
        let fixes =
            patched.map(|one| (one, one.fixed.iter().filter(|cve| is_fixed(one, *cve)).collect_vec()));
        fixes.filter(|(_, cves)| !cves.is_empty()).collect()
    }

    /// All licences that apply: those in the image's own `label`, and those of its components.
    pub fn licences(&self, label: &str) -> String {
        let mut terms = BTreeSet::new();
        for expression in self.components.iter().map(|one| one.get("licenseDeclared")).chain([label]) {
            // Only an expression without a choice can be taken apart.
            match expression.contains(" OR ") {
                true => terms.extend([format!("({expression})")]),
                false => terms
                    .extend(expression.replace(['(', ')'], "").split_terminator(" AND ").map(str::to_owned)),
            }
        }
        terms.iter().join(" AND ")
    }
}

impl Component {
    fn new(entry: Value) -> Component {
        let locators = |kind| {
            let references =
                list(&entry, "externalRefs").iter().filter(move |one| one["referenceType"] == kind);
            references.map(|one| field(one, "referenceLocator"))
        };
        let mut fixed: BTreeSet<String> = locators("fix").flat_map(cve_numbers).collect();
        // Images of earlier releases name their fixes only in this text.
        if fixed.is_empty() && field(&entry, "sourceInfo").starts_with("patched with ") {
            fixed.extend(cve_numbers(field(&entry, "sourceInfo")));
        }
        let generic = format!("pkg:generic/{}@{}", field(&entry, "name"), field(&entry, "versionInfo"));
        let purl = locators("purl").next().map_or(generic, str::to_owned);
        Component { entry, purl, fixed }
    }

    /// A member of its entry; empty if that says nothing.
    pub fn get(&self, key: &str) -> &str {
        field(&self.entry, key).trim_start_matches("NOASSERTION")
    }

    pub fn name(&self) -> &str {
        self.get("name")
    }

    /// Upstream's version.
    pub fn version(&self) -> &str {
        self.get("versionInfo")
    }

    /// The hash of its source archive.
    pub fn source(&self) -> Option<Digest> {
        Digest::from_hex(field(&self.entry["checksums"][0], "checksumValue")).ok()
    }
}

fn field<'a>(object: &'a Value, key: &str) -> &'a str {
    object[key].as_str().unwrap_or_default()
}

fn list<'a>(object: &'a Value, key: &str) -> &'a [Value] {
    object[key].as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CURL: &str = r#"{"packages": [{"SPDXID": "a", "name": "curl", "versionInfo": "8", "licenseDeclared": "curl"},
        {"SPDXID": "b", "name": "openssl", "versionInfo": "3+a", "licenseDeclared": "NOASSERTION", "externalRefs": [
            {"referenceType": "purl", "referenceLocator": "pkg:generic/openssl@3%2Ba"},
            {"referenceType": "advisory", "referenceLocator": "https://cve.example/CVE-2030-2222"},
            {"referenceType": "fix", "referenceLocator": "https://cve.example/?id=CVE-2030-1111"}]}]}"#;

    fn read(documents: &[&str]) -> Sbom {
        Sbom::read(&documents.iter().map(ToString::to_string).collect_vec())
    }

    fn fixes(documents: &[&str]) -> String {
        read(documents)
            .fixes()
            .iter()
            .map(|(one, cves)| format!("{} {}", one.purl, cves.iter().join(" ")))
            .join(", ")
    }

    #[test]
    fn a_fix_in_a_linked_library_is_stated_once() {
        assert_eq!(fixes(&[CURL, &CURL.replace("curl", "git")]), "pkg:generic/openssl@3%2Ba CVE-2030-1111");
    }

    #[test]
    fn a_patched_copy_does_not_hide_an_unpatched_one() {
        assert_eq!(fixes(&[CURL, &CURL.replace(r#""fix""#, r#""advisory""#)]), "");
    }

    #[test]
    fn images_of_earlier_releases_keep_their_fixes() {
        let old = r#"{"packages": [{"name": "curl", "versionInfo": "8.14.1",
            "sourceInfo": "patched with cookie.patch (CVE-2025-9086), build.patch"}]}"#;
        assert_eq!(fixes(&[old]), "pkg:generic/curl@8.14.1 CVE-2025-9086");
    }

    #[test]
    fn each_licence_is_named_once_and_a_choice_stays_a_choice() {
        for (label, all) in [
            ("", "curl"),
            ("MIT AND curl", "MIT AND curl"),
            ("MIT OR Zlib", "(MIT OR Zlib) AND curl"),
            ("(MIT OR Zlib) AND curl AND ISC", "((MIT OR Zlib) AND curl AND ISC) AND curl"),
            ("MIT AND ISC OR Zlib", "(MIT AND ISC OR Zlib) AND curl"),
        ] {
            assert_eq!(read(&[CURL]).licences(label), all);
        }
    }

    #[test]
    fn the_document_has_every_component_once_under_an_id_of_its_own() {
        let sbom = read(&[CURL, &CURL.replace("curl", "git"), "[]", r#"{"packages": [1]"#]);
        let document = sbom.document(&"core/a".parse().expect("a name"), &Digest::of(b""));
        let members = |key| list(&document, "packages").iter().map(move |one| field(one, key));
        assert_eq!(members("name").collect_vec(), ["core/a", "curl", "git", "openssl"]);
        assert!(members("SPDXID").all_unique());
        assert_eq!((list(&document, "relationships").len(), sbom.unreadable), (4, 2));
    }
}
