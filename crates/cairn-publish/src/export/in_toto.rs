//! For in-toto: one layout a package, and the links that people signed beside their votes.
//!
//! ```text
//! in-toto/GROUP-NAME/root.layout           to be signed by whoever exports
//! in-toto/GROUP-NAME/build.KEYID.link      one a person
//! ```
//!
//! The layout asks for k links of the step `build` whose products are equal, and that
//! the file `manifest.json` in the directory of the verification is that product. in-toto
//! counts keys: so the layout lists one key a person, and a second key of the same
//! person signs for nobody. The layout is not signed here; who uses it signs it with a
//! key of his own, having verified the tree.

use super::{Export, indented, openpgp, voters};
use cairn_core::failure::{Result, doing};
use cairn_core::{date, json};
use cairn_sign::in_toto::{DEFINITION, MANIFEST, STEP};
use cairn_trust::directory;
use cairn_trust::envelope::MAX_FILE;
use cairn_trust::envelope::parts::{Detached, KeyNumbers, detach, key_numbers};
use cairn_trust::people::{Key, Person};
use cairn_trust::subject::Subject;
use serde_json::{Value, json};

/// A person's link, ready to be written.
struct Link {
    fingerprint: String,
    /// What it says came out.
    image: Value,
    text: String,
}

/// Writes all layouts; gives the number of links.
pub fn write(export: &Export<'_>) -> Result<usize> {
    export
        .gate
        .subjects()
        .iter()
        .filter(|subject| subject.image.is_some())
        .map(|subject| package(export, subject))
        .sum()
}

fn package(export: &Export<'_>, subject: &Subject) -> Result<usize> {
    let (dir, mut keys, mut links) =
        (format!("in-toto/{}", subject.name.flat()), serde_json::Map::new(), Vec::new());
    for person in voters(export.trust) {
        let link = link(export, subject, person)?;
        let is_used = |key: &&Key| link.as_ref().is_none_or(|link| link.fingerprint == key.fingerprint);
        let Some(key) = openpgp(person).find(is_used) else { continue };
        let Some(numbers) = key_numbers(export.trust.key_file(person, key)).map_err(doing("read a key"))?
        else {
            export.output.note(&format!("in-toto: {}'s key type is not supported", person.id));
            continue;
        };
        keys.insert(key.fingerprint.clone(), public_key(&key.fingerprint, numbers));
        links.extend(link);
    }
    let threshold = export.reproducers(subject.name.group());
    // in-toto knows nothing of snapshots, reviews and disputes: where it would accept what
    // cairn refuses, it gets no links. If they differ, it sees that itself (but not for a
    // threshold of 1).
    let differ = threshold > 1 && links.iter().any(|link| link.image != links[0].image);
    if !export.gate.verdict(&subject.name).is_trusted() && !differ && links.len() >= threshold {
        links.clear();
    }
    for link in &links {
        export.write(&format!("{dir}/{STEP}.{:.8}.link", link.fingerprint), &link.text)?;
    }
    export.write(
        &format!("{dir}/root.layout"),
        indented(&layout(keys, threshold, export.trust.root.expires)),
    )?;
    Ok(links.len())
}

/// The first key of the person with a good link about this definition.
fn link(export: &Export<'_>, subject: &Subject, person: &Person) -> Result<Option<Link>> {
    let directory = directory::signature_directory(&subject.name, &subject.definition);
    for key in openpgp(person) {
        let (evidence, name) = (&export.trust.evidence, format!("{}.{}.link", person.id, key.fingerprint));
        if !evidence.names(&directory).map_err(doing("read signatures/"))?.contains(&name) {
            continue;
        }
        let bytes = evidence.read(&format!("{directory}/{name}"), MAX_FILE).map_err(doing("read a link"))?;
        let good = export.trust.keyring.message(&bytes).is_ok_and(|(signer, _)| signer == key.fingerprint);
        if !good {
            continue;
        }
        let Ok(detached) = detach(&bytes) else { continue };
        let signed: Value = json::from_slice(&detached.payload).unwrap_or_default();
        if signed["materials"][DEFINITION]["sha256"] == subject.definition.hex() {
            let (image, fingerprint) =
                (signed["products"][MANIFEST]["sha256"].clone(), key.fingerprint.clone());
            let text = metablock(signed, &fingerprint, &detached).to_string();
            return Ok(Some(Link { fingerprint, image, text }));
        }
    }
    Ok(None)
}

/// A signed document in in-toto's frame.
fn metablock(signed: Value, fingerprint: &str, detached: &Detached) -> Value {
    // Of RSA one number, of Ed25519 two of 32 bytes each.
    let wide = |number: &Vec<u8>| match detached.numbers.len() {
        2 => [vec![0; 32_usize.saturating_sub(number.len())], number.clone()].concat(),
        _ => number.clone(),
    };
    let values: Vec<u8> = detached.numbers.iter().flat_map(wide).collect();
    let signature = json!({"keyid": fingerprint, "other_headers": hex::encode(&detached.head), "signature": hex::encode(values)});
    json!({"signatures": [signature], "signed": signed})
}

fn public_key(fingerprint: &str, numbers: KeyNumbers) -> Value {
    let (kind, method, public) = match numbers {
        KeyNumbers::Ed25519(q) => ("eddsa", "pgp+eddsa-ed25519", json!({"q": hex::encode(q)})),
        KeyNumbers::Rsa(n, e) => {
            ("rsa", "pgp+rsa-pkcsv1.5", json!({"e": hex::encode(e), "n": hex::encode(n)}))
        }
    };
    json!({
        "hashes": ["pgp+SHA2"],
        "keyid": fingerprint,
        "keyval": {"private": "", "public": public},
        "method": method,
        "type": kind,
    })
}

fn layout(keys: serde_json::Map<String, Value>, threshold: usize, expires: i64) -> Value {
    let step = json!({
        "_type": "step",
        "expected_command": [],
        "expected_materials": [["REQUIRE", DEFINITION], ["ALLOW", DEFINITION], ["DISALLOW", "*"]],
        "expected_products": [["REQUIRE", MANIFEST], ["ALLOW", MANIFEST], ["DISALLOW", "*"]],
        "name": STEP,
        "pubkeys": Vec::from_iter(keys.keys()),
        "threshold": threshold,
    });
    let matched = ["MATCH", MANIFEST, "WITH", "PRODUCTS", "FROM", STEP];
    let inspection = json!({
        "_type": "inspection",
        "expected_materials": [["REQUIRE", MANIFEST], matched, ["DISALLOW", MANIFEST]],
        "expected_products": [],
        "name": "image",
        "run": ["true"],
    });
    let signed = json!({
        "_type": "layout",
        "expires": format!("{}T00:00:00Z", date::show(expires)),
        "inspect": [inspection],
        "keys": keys,
        "readme": "",
        "steps": [step],
    });
    json!({"signatures": [], "signed": signed})
}
