//! `--from-layout DIR`: finished images from a mirror, instead of building them.
//!
//! Only trusted images are taken. They are never signed, and the next build without a mirror builds.

use super::receive::receive;
use crate::Workspace;
use cairn_build::Engine;
use cairn_build::record::BuildRecord;
use cairn_core::{Failure, Name, Result, doing, graph};
use cairn_trust::{Accept, Gate};
use std::collections::BTreeSet;
use std::path::PathBuf;

impl Workspace {
    /// Gives the engine those of `targets` and their inputs that need not be built. Says why for each package.
    pub fn import_layouts(&self, engine: &mut Engine, layouts: &[PathBuf], targets: &[Name]) -> Result<()> {
        if layouts.is_empty() {
            return Ok(());
        }
        let gate = match self.gate().and_then(|gate| gate.judge().map(drop).map(|()| gate)) {
            Ok(gate) => gate,
            Err(failure) => {
                self.ui.note(&format!("nothing is taken from a mirror, building: {}", failure.line()));
                return Ok(());
            }
        };
        let places: Vec<String> = layouts.iter().map(|dir| dir.display().to_string()).collect();
        let order = graph::order(&engine.tree, targets).map_err(doing("order the packages"))?;
        // From the targets down: what is taken needs nothing below it.
        let mut wanted: BTreeSet<Name> = targets.iter().cloned().collect();
        for node in order.into_iter().rev() {
            if !wanted.contains(&node.name) {
                continue;
            }
            let name = &node.name;
            match take(&gate, engine, name, &places) {
                Ok(record) => {
                    self.ui.note(&format!("{name}: taken from a mirror; {}", gate.verdict(name).summary()));
                    engine.imported.insert(node.name, record);
                }
                Err(why) => {
                    self.ui.note(&format!("{name}: not taken from a mirror, building: {}", why.line()));
                    wanted.extend(node.needs);
                }
            }
        }
        Ok(())
    }
}

fn take(gate: &Gate, engine: &Engine, name: &Name, places: &[String]) -> Result<BuildRecord> {
    if engine.must_build(name) {
        return Err(Failure::failed("--update and --build-context need a build"));
    }
    let permit = gate.permit(name, Accept::Trusted)?;
    Ok(receive(&engine.store, &permit, places, &|_: &str| {})?.0)
}
