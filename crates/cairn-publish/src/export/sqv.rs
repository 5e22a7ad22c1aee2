//! For sqv and gpgv: the whole set, signed by as many maintainers as the policy asks for.
//!
//! ```text
//! sqv/snapshot.json         every package with its version, definition and image
//! sqv/PERSON.KEY.sig        detached signatures over it
//! sqv/snapshot.sig          all of them in one file
//! sqv/ADA+BOB.pgp           for each set of people: somebody of it must have signed
//! sqv/verify                runs sqv for each set; ends with 0 if all agree
//! ```
//!
//! A vote is no such list: every vote is a document of its own, with its own time, so
//! its signatures cannot be counted by a tool that counts signatures over one file.

use super::{Export, set_name, sets, with_openpgp};
use cairn_core::failure::{Result, doing};
use cairn_trust::envelope::parts::{Detached, detach};
use cairn_trust::freshness::{self, Stale};
use cairn_trust::people::Role;
use cairn_trust::roots::Unaccepted;
use itertools::Itertools;
use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;

/// Fails closed: a set that nobody signed has no good signature, and sqv says so.
const VERIFY: &str = r#"#!/bin/sh
# Every set of people needs one good signature: then k people have signed.
cd "$(dirname "$0")" || exit 1
for ring in *.pgp; do
    sqv --keyring "$ring" --signatures 1 snapshot.sig snapshot.json >/dev/null ||
        { echo "nobody of ${ring%.pgp} has signed snapshot.json" >&2; exit 1; }
done
"#;

/// Writes the newest snapshot and its signatures; without a snapshot, the keyrings only.
pub fn write(export: &Export<'_>) -> Result<()> {
    let judge = export.gate.judge()?;
    let need = export.trust.policy.snapshot.threshold;
    let sets = match sets(&with_openpgp(export.trust, Role::Maintainer), need, "maintainers") {
        Ok(sets) => sets,
        Err(failure) => {
            export.output.note(&format!("no sqv/: {}", failure.what));
            return Ok(());
        }
    };
    for set in sets {
        export.write(&format!("sqv/{}.pgp", set_name(&set)), export.keyring(&set)?)?;
    }
    export.write("sqv/verify", VERIFY)?;
    fs::set_permissions(export.dir.join("sqv/verify"), fs::Permissions::from_mode(0o755))
        .map_err(doing("make sqv/verify run"))?;
    let number = match judge.snapshot() {
        Ok(snapshot) => snapshot.number,
        // sqv counts as cairn does, and says who is missing.
        Err(Stale::Unaccepted { number, source: Unaccepted::TooFew { .. } }) => *number,
        Err(why) => {
            export.output.note(&format!("sqv/ has keyrings only: {why}"));
            return Ok(());
        }
    };
    let signatures = signatures(export, number, judge.now)?;
    // Of several documents under one number the one with the most signatures; the
    // keyrings decide whether that is enough.
    let Some((document, signed)) = signatures.into_iter().max_by_key(|(_, signed)| signed.len()) else {
        return Ok(());
    };
    for (file, packet) in &signed {
        export.write(&format!("sqv/{file}"), packet)?;
    }
    export.write("sqv/snapshot.json", document)?;
    export.write("sqv/snapshot.sig", signed.into_values().concat())
}

/// Detached signatures by file name.
type Signatures = BTreeMap<String, Vec<u8>>;

/// The good signatures, by the document that they sign.
fn signatures(export: &Export<'_>, number: i64, now: i64) -> Result<BTreeMap<Vec<u8>, Signatures>> {
    let found = export.trust.snapshot(number).map_err(doing("read the newest snapshot"))?;
    let mut all: BTreeMap<Vec<u8>, Signatures> = BTreeMap::new();
    for signed in &found.signed {
        if freshness::signer(export.trust, signed, number, now).is_none() {
            continue;
        }
        // What was signed with an SSH key is no OpenPGP message.
        let Ok(Detached { payload, packet, .. }) = detach(&found.files[&signed.source]) else { continue };
        all.entry(payload).or_default().insert(signed.source.clone(), packet);
    }
    Ok(all)
}
