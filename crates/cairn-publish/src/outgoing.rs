//! What may leave this machine: images that are here, are the recorded ones, and pass the gate.

use crate::release::Target;
use cairn_build::record::BuildRecord;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::tree::Name;
use cairn_trust::gate::{Accept, Gate, NO_SIGNERS, Permit};
use cairn_workspace::{BuildOptions, Workspace};
use itertools::Itertools;

/// An image in the store, and the permit for exactly that image.
pub struct Outgoing<'a> {
    pub(crate) permit: Permit<'a>,
    pub(crate) record: BuildRecord,
}

impl Outgoing<'_> {
    pub fn record(&self) -> &BuildRecord {
        &self.record
    }

    pub fn target(&self) -> Target {
        target(&self.permit)
    }
}

fn target(permit: &Permit<'_>) -> Target {
    let subject = permit.subject();
    Target::new(&subject.name, subject.platform, permit.image(), &subject.version)
}

/// The recorded images of both platforms that nobody objects to, wherever they are.
pub fn unvouched_targets(gate: &Gate) -> Vec<Target> {
    let permits = gate
        .platforms()
        .flat_map(|side| side.recorded().keys().filter_map(|name| side.permit(name, Accept::Unvouched).ok()));
    permits.map(|permit| target(&permit)).collect()
}

/// The packages that were asked for, sorted by what becomes of them.
#[derive(Default)]
pub struct Selection<'a> {
    pub outgoing: Vec<Outgoing<'a>>,
    held_back: Vec<Failure>,
    /// Not built here.
    pub missing: Vec<Name>,
}

fn admit<'a>(gate: &'a Gate, record: &BuildRecord, accept: Accept) -> Result<Outgoing<'a>> {
    let name = &record.name;
    match gate.recorded().get(name) {
        None => Err(Failure::new(Kind::Untrusted, format!("{name} has no line in digests/"))
            .suggest(format!("build --update {name}"))),
        Some(recorded) if *recorded != record.image => {
            Err(Failure::new(Kind::Differs, format!("{name} differs from digests/"))
                .cause(format!("expected {recorded}, got {}", record.image))
                .suggest(format!("reproduce {name}")))
        }
        Some(_) => {
            let permit = gate.permit(name, accept).map_err(|why| why.suggest(format!("verify {name}")))?;
            Ok(Outgoing { permit, record: record.clone() })
        }
    }
}

impl Selection<'_> {
    /// Which of the packages may leave this machine. Says what is held back, and why.
    pub fn of<'a>(
        workspace: &Workspace,
        gate: &'a Gate,
        operands: &[String],
        accept: Accept,
    ) -> Result<Selection<'a>> {
        let targets = workspace.lookup()?.targets(operands)?;
        let built = workspace.engine(&BuildOptions::OFFLINE)?.finished_all(&targets)?;
        if gate.judge().is_err() && accept != Accept::Unvouched {
            workspace.ui().warn(NO_SIGNERS);
        }
        let mut selection = Selection::default();
        for name in targets {
            match built.get(&name).map(|built| admit(gate, &built.record, accept)) {
                Some(Ok(outgoing)) => selection.outgoing.push(outgoing),
                Some(Err(why)) => {
                    workspace.ui().warn(&format!("held back: {}", why.line()));
                    selection.held_back.push(why);
                }
                None => selection.missing.push(name),
            }
        }
        if !selection.missing.is_empty() {
            workspace.ui().note(&format!("not built here: {}", selection.missing.len()));
        }
        Ok(selection)
    }

    /// Fails unless every package is going out.
    pub fn require_all(&self) -> Result<()> {
        if let Some(why) = self.held_back.first() {
            return Err(why.clone());
        }
        if self.missing.is_empty() {
            return Ok(());
        }

        Err(Failure::failed(format!("not built here: {}", self.missing.iter().join(", ")))
            .suggest(format!("build {}", self.missing.iter().join(" "))))
    }
}
