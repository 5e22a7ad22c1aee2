//! Each publisher's verdict on the images that a project pins.

use std::collections::BTreeMap;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::report::Report;
use cairn_core::tree::{Name, Package};
use cairn_trust::gate::Gate;
use cairn_trust::pins::{self, Pin};
use cairn_trust::verdict::Status;

use crate::images;
use crate::publishers::Publishers;
use crate::settings::Settings;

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

/// Nobody signs an index, so its image for the gate's platform is judged.
pub(crate) fn pin(from: &Publishers<'_>, gate: &Gate, package: &Name, name: &str, digest: Digest) -> Pin {
    let mut verdict = gate.verdict_on(package, digest);
    if verdict.status() == Status::Refused
        && let Some(image) =
            images::index(from, name, digest).and_then(|mut images| images.remove(&gate.platform()))
    {
        verdict = gate.verdict_on(package, image);
    }
    Pin { name: name.to_owned(), digest, verdict }
}

/// Fails unless a build may use the pin, and warns unless it is trusted.
pub fn admit(pin: &Pin, settings: &Settings, report: &dyn Report) -> Result<()> {
    let status = pin.verdict.status();
    if status > Status::Unvouched || status == Status::Unvouched && !settings.unvouched.contains(&pin.digest)
    {
        let failure = Failure::new(Kind::Untrusted, format!("{pin} is {}", status.name()));
        return Err(failure.cause(pin.verdict.summary()).hint("cairn pin    # moves to the current images"));
    }
    if status != Status::Trusted {
        report.warn(&format!("{pin}: {}", pin.verdict.summary()));
    }
    Ok(())
}
