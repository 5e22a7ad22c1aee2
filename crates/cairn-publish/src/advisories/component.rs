//! What an SBOM says about patches. `docs/guides/scanning.md` describes its fields.

use cairn_core::json::Value;
use cairn_core::text::cve_numbers;
use std::collections::BTreeSet;

/// A package in an SBOM.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Component {
    /// As `curl`.
    pub name: String,
    /// Upstream's version.
    pub version: String,
    /// Its package URL, as scanners read it from the SBOM.
    pub purl: String,
    /// Its patches, for people: `cookie.patch (CVE-2025-9086)`.
    pub patches: Vec<String>,
    /// The CVEs that they fix.
    pub fixed: BTreeSet<String>,
    /// What is linked or copied into it.
    pub contains: Vec<Component>,
}

impl Component {
    /// Reads an SPDX document, whose first package contains the others. `None` if it has no package.
    pub fn read(sbom: &str) -> Option<Component> {
        let sbom = Value::parse(sbom.as_bytes()).ok()?;
        let mut packages = sbom.get("packages")?.as_array()?.iter().map(Component::from_package);
        let first = packages.next()?;
        Some(Component { contains: packages.collect(), ..first })
    }

    fn from_package(package: &Value) -> Component {
        let (name, version) = (field(package, "name"), field(package, "versionInfo"));
        let patches = field(package, "sourceInfo").strip_prefix("patched with ").unwrap_or_default();
        let mut fixed: BTreeSet<String> = references(package, "fix").flat_map(cve_numbers).collect();
        // Images of earlier releases name their fixes only in this text.
        if fixed.is_empty() {
            fixed.extend(cve_numbers(patches));
        }
        let purl = references(package, "purl").next();
        Component {
            name: name.to_owned(),
            version: version.to_owned(),
            purl: purl.map_or_else(|| format!("pkg:generic/{name}@{version}"), str::to_owned),
            patches: patches.split(", ").filter(|patch| !patch.is_empty()).map(str::to_owned).collect(),
            fixed,
            contains: Vec::new(),
        }
    }
}

fn field<'a>(object: &'a Value, key: &str) -> &'a str {
    object.get(key).and_then(Value::as_str).unwrap_or_default()
}

/// The locators of a package's external references of one type.
fn references<'a>(package: &'a Value, kind: &'a str) -> impl Iterator<Item = &'a str> {
    let all = package.get("externalRefs").and_then(Value::as_array).unwrap_or_default();
    all.iter()
        .filter(move |one| field(one, "referenceType") == kind)
        .map(|one| field(one, "referenceLocator"))
}
