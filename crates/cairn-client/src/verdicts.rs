//! Each publisher's verdict on the images that a project pins.

use std::collections::BTreeMap;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::report::Report;
use cairn_core::tree::{Name, Package};
use cairn_trust::gate::{Accept, Gate, Permit, ReleasedPin};
use cairn_trust::pins::{self, Pin};
use cairn_trust::publisher::Publisher;

use crate::indexes::Documents;
use crate::publishers::{Download, Publishers};
use crate::settings::Settings;

/// How many applications deep the pins of published images are followed.
const MAX_DEPTH: usize = 4;

/// Judges every pin of these packages that is under the name of a recorded publisher.
pub fn judge<'p>(
    from: &Publishers<'_>,
    settings: &Settings,
    packages: impl Iterator<Item = &'p Package>,
) -> Result<BTreeMap<Name, Vec<Pin>>> {
    let (mut gates, mut judged) = (BTreeMap::new(), BTreeMap::<Name, Vec<Pin>>::new());
    for package in packages {
        for (name, digest) in package.pins() {
            let Some((address, path)) = settings.publisher_of(name) else { continue };
            if !gates.contains_key(address) {
                let mut gate = from.gate(address, settings.publishers[address])?;
                gate.iter_mut().for_each(|gate| follow_pins(from, gate));
                gates.insert(address, gate);
            }
            judged.entry(package.name.clone()).or_default().push(
                match (&gates[address], pins::package(&path)) {
                    (None, _) => Pin::unsigned(name, digest),
                    (Some(_), None) => {
                        Pin::refused(name, digest, "its publisher has no package of that name")
                    }
                    (Some(gate), Some(of)) => pin(from, gate.on(package.platform()), &of, name, digest),
                },
            );
        }
    }
    Ok(judged)
}

/// Asks the publishers that released definitions name, so that their disputes and withdrawals count in this gate.
pub fn follow_pins(from: &Publishers<'_>, gate: &mut Gate) {
    follow(from, gate, MAX_DEPTH);
}

fn follow(from: &Publishers<'_>, gate: &mut Gate, depth: usize) {
    let mut bases = BTreeMap::new();
    for (entry, ReleasedPin { name, digest, package, publisher }) in gate.released_pins() {
        let base = bases.entry(publisher).or_insert_with_key(|(address, root)| {
            let warn = |why: &Failure| {
                from.report.warn(&format!("the pins of {} are not checked: {}", entry.name, why.line()));
            };
            let mut base = gate_of_base(from, address, *root).inspect_err(warn).ok()??;
            if depth > 1 {
                follow(from, &mut base, depth - 1);
            }
            Some(base)
        });
        if let (Some(base), Ok(platform)) = (base, entry.platform.parse()) {
            gate.add_released_pin(entry.definition, &pin(from, base.on(platform), &package, &name, digest));
        }
    }
}

fn gate_of_base(from: &Publishers<'_>, address: &str, root: Digest) -> Result<Option<Gate>> {
    // A fingerprint that somebody else chose must not become the one that this user trusts for the address.
    let state = match Publisher::new(&from.state, address).is_known() {
        true => from.state.clone(),
        false => from.state.join("bases").join(root.hex()),
    };
    let download = Download::IfPossible.unless(from.download == Download::Never);
    Publishers { state, mirrors: from.mirrors.clone(), download, ..*from }.gate(address, Some(root))
}

/// Asks the gate about one pin, and downloads its index if the gate needs that.
pub fn pin(from: &Publishers<'_>, gate: &Gate, package: &Name, name: &str, digest: Digest) -> Pin {
    gate.judge_pin(package, name, digest, || {
        Documents::of(from, name).images_in(digest)?.remove(&gate.platform())
    })
}

/// Asks for a permit with what the settings accept, and warns unless the image is trusted.
pub fn permit<'a>(pin: &'a Pin, settings: &Settings, report: &dyn Report) -> Result<Permit<'a, Pin>> {
    // A pin is unsigned only if the settings record its publisher as having no signers.
    let accept = if settings.unvouched.contains(&pin.digest) { Accept::Unvouched } else { Accept::Unsigned };
    let permit = pin.permit(accept).map_err(|why| why.suggest("pin    # moves to the current images"))?;
    if !pin.verdict.is_trusted() {
        report.warn(&format!("{pin}: {}", pin.verdict.summary()));
    }
    Ok(permit)
}
