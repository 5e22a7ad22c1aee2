//! Pinned images that their publishers do not stand behind.

use crate::agenda::{Duty, Task, cairn};
use cairn_client::publishers::{Download, Publishers};
use cairn_core::text::quote;
use cairn_core::{Platform, Result};
use cairn_trust::{Gate, Pin, Status, pins};
use cairn_workspace::Workspace;
use std::collections::BTreeSet;

pub fn tasks(workspace: &Workspace, gate: &Gate) -> Result<Vec<Task>> {
    let (mut tasks, unvouched) = (Vec::new(), &workspace.settings()?.unvouched);
    let is_stale = |pin: &&Pin| match pin.verdict().status() {
        Status::Trusted | Status::Unsigned => false,
        Status::Unvouched => !unvouched.contains(&pin.digest()),
        Status::Replaced | Status::Refused | Status::Withdrawn | Status::Disputed => true,
    };
    for subject in gate.platforms().flat_map(Gate::subjects) {
        let (name, platform) = (&subject.name, subject.platform);
        for pin in gate.on(platform).pins(name).iter().filter(is_stale) {
            let verdict = pin.verdict().status().name();
            let mut task =
                Task::about(subject, Duty::Pin, format!("a new pin for the {verdict} {}", pin.name()));
            if !has_successor(workspace, pin, platform) {
                task.text += ", once its publisher has a trusted image";
            } else if let Some(package) = workspace.on(platform).tree()?.packages.get(name) {
                let file = package.dir.join(&package.containerfile.path);
                task.command = Some(cairn(platform, &format!("pin {}", quote(&file.to_string_lossy()))));
            }
            tasks.push(task);
        }
    }
    Ok(tasks)
}

/// Pins that lack signatures. The user may have accepted them, but no signature of this team makes up for that.
pub fn notes(gate: &Gate) -> Vec<String> {
    let mut notes = BTreeSet::new();
    for subject in gate.platforms().flat_map(Gate::subjects) {
        let name = &subject.name;
        for pin in gate.on(subject.platform).pins(name) {
            if let status @ (Status::Unsigned | Status::Unvouched) = pin.verdict().status() {
                notes.insert(format!(
                    "{name} cannot be trusted until the publisher of the {} {} has signed that image.",
                    status.name(),
                    pin.name()
                ));
            }
        }
    }
    notes.into_iter().collect()
}

/// By the signatures that the gate has just downloaded.
fn has_successor(workspace: &Workspace, pin: &Pin, platform: Platform) -> bool {
    let current = || {
        let settings = workspace.settings().ok()?;
        let (address, path) = settings.publisher_of(pin.name())?;
        let publishers = workspace.publishers(Download::Never).ok()?;
        // Any trouble with the publishers has been reported already.
        let publishers = Publishers { report: &|_: &str| {}, ..publishers };
        let gate = publishers.gate(address, settings.publishers[address]).ok()??;
        Some(gate.on(platform).verdict(&pins::package(&path)?))
    };
    current().is_some_and(|verdict| verdict.is_trusted())
}
