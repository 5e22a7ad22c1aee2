//! Each publisher's verdict on the images that a project pins.

use crate::publishers::Publishers;
use crate::settings::Settings;
use cairn_core::{Digest, Name, Package, Report, Result};
use cairn_trust::gate::Bases;
use cairn_trust::{Accept, Gate, Permit, Pin, Publisher, pins};
use std::collections::BTreeMap;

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
                gates.insert(address, from.gate(address, settings.publishers[address])?);
            }
            let is_cross = package.application.as_ref().is_some_and(|one| !one.target_pins.contains(&digest));
            judged.entry(package.name.clone()).or_default().push(
                match (&gates[address], pins::package(&path)) {
                    (None, _) => Publisher::new(&from.state, address).unsigned_pin(name, digest),
                    // Left unjudged, an odd path would be a way to use the publisher's name without its signatures.
                    (Some(_), None) => {
                        Pin::refused(name, digest, "its publisher has no package of that name")
                    }
                    (Some(gate), Some(of)) if is_cross => {
                        gate.on(package.platform())
                            .judge_cross_pin(&of, name, digest, || from.index(name, digest))
                    }
                    (Some(gate), Some(of)) => pin(from, gate.on(package.platform()), &of, name, digest),
                },
            );
        }
    }
    Ok(judged)
}

/// Asks the gate about one pin, and downloads its index if the gate needs that.
pub fn pin(from: &Publishers<'_>, gate: &Gate, package: &Name, name: &str, digest: Digest) -> Pin {
    gate.judge_pin(package, name, digest, || from.index(name, digest))
}

/// Asks for a permit with what the settings accept, and warns unless the image is trusted.
pub fn permit<'a>(pin: &'a Pin, settings: &Settings, report: &dyn Report) -> Result<Permit<'a, Pin>> {
    // A pin is unsigned only if the settings record its publisher as having no signers.
    let accept =
        if settings.unvouched.contains(&pin.digest()) { Accept::Unvouched } else { Accept::Unsigned };
    let permit = pin.permit(accept).map_err(|why| why.suggest("pin    # moves to the current images"))?;
    if !pin.verdict().is_trusted() {
        report.warn(&format!("{pin}: {}", pin.verdict().summary()));
    }
    Ok(permit)
}
