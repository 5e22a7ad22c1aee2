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
use cairn_core::atomic::write_whole;
use cairn_core::date;
use cairn_core::failure::{Result, doing};
use cairn_core::json::Value;
use cairn_sign::in_toto::{DEFINITION, MANIFEST, STEP};
use cairn_trust::directory;
use cairn_trust::envelope::MAX_FILE;
use cairn_trust::envelope::parts::{Detached, KeyNumbers, detach, key_numbers};
use cairn_trust::people::Person;
use cairn_trust::subject::Subject;
use serde_json::json;

/// A person's link, ready to be written.
struct Link {
    fingerprint: String,
    /// What it says came out.
    image: Option<String>,
    text: String,
}

/// Writes all layouts; gives the number of links.
pub fn write(export: &Export<'_>) -> Result<usize> {
    let mut links = 0;
    for (subject, verdict) in &export.subjects {
        links += package(export, subject, !verdict.is_trusted())?;
    }
    Ok(links)
}

fn package(export: &Export<'_>, subject: &Subject, refused: bool) -> Result<usize> {
    let dir = export.dir.join("in-toto").join(subject.name.as_str().replacen('/', "-", 1));
    let mut keys = Vec::new();
    let mut links = Vec::new();
    for person in voters(export.trust) {
        let link = link(export, subject, person)?;
        let first = openpgp(person).next().map(|key| key.fingerprint.clone());
        let used = link.as_ref().map(|link| link.fingerprint.clone()).or(first);
        let key = openpgp(person).find(|key| Some(&key.fingerprint) == used.as_ref());
        let Some(key) = key else { continue };
        match key_numbers(export.trust.key_file(person, key)).map_err(doing("read a key"))? {
            Some(numbers) => keys.push((key.fingerprint.clone(), public_key(&key.fingerprint, numbers))),
            None => {
                export.output.note(&format!("in-toto: {}'s key type is not supported", person.id));
                continue;
            }
        }
        links.extend(link);
    }
    let threshold = export.trust.policy.group(subject.name.group()).reproducers;
    // in-toto knows nothing of snapshots, reviews and disputes: where it would accept what
    // cairn refuses, it gets no links. If they differ, it sees that itself (but not for a
    // threshold of 1).
    let differ = threshold > 1 && links.iter().any(|link| link.image != links[0].image);
    if refused && !differ && links.len() >= threshold as usize {
        links.clear();
    }
    for link in &links {
        write_whole(&dir.join(format!("{STEP}.{:.8}.link", link.fingerprint)), link.text.as_bytes())?;
    }
    let layout = layout(keys, threshold, export.trust.root.expires);
    write_whole(&dir.join("root.layout"), indented(&layout).as_bytes())?;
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
        let (keyring, algorithms) = (&export.trust.keyring, &export.trust.policy.algorithms);
        let good = keyring.message(&bytes, algorithms).is_ok_and(|(signer, _)| signer == key.fingerprint);
        if !good {
            continue;
        }
        let hash = |link: &Value, of: &str, name: &str| {
            Some(link.get(of)?.get(name)?.get("sha256")?.as_str()?.to_owned())
        };
        let about = |link: &Value| hash(link, "materials", DEFINITION) == Some(subject.definition.hex());
        let Ok(detached) = detach(&bytes) else { continue };
        if let Some(signed) = Value::parse(&detached.payload).ok().filter(about) {
            let image = hash(&signed, "products", MANIFEST);
            let fingerprint = key.fingerprint.clone();
            let text = metablock(signed, &fingerprint, &detached).compact();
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
    let signature = Value::object([
        ("keyid", Value::from(fingerprint)),
        ("other_headers", hex(&detached.head).into()),
        ("signature", hex(&values).into()),
    ]);
    Value::object([("signatures", Value::Array(vec![signature])), ("signed", signed)])
}

fn public_key(fingerprint: &str, numbers: KeyNumbers) -> serde_json::Value {
    let (kind, method, public) = match numbers {
        KeyNumbers::Ed25519(q) => ("eddsa", "pgp+eddsa-ed25519", json!({"q": hex(&q)})),
        KeyNumbers::Rsa(n, e) => ("rsa", "pgp+rsa-pkcsv1.5", json!({"e": hex(&e), "n": hex(&n)})),
    };
    json!({
        "hashes": ["pgp+SHA2"],
        "keyid": fingerprint,
        "keyval": {"private": "", "public": public},
        "method": method,
        "type": kind,
    })
}

fn layout(keys: Vec<(String, serde_json::Value)>, threshold: u32, expires: i64) -> serde_json::Value {
    let keys = serde_json::Map::from_iter(keys);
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

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
