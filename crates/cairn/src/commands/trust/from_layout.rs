//! `--from-layout DIR`: finished images from a mirror, instead of building them.
//!
//! Only trusted images are taken. They are never signed, and the next build without a mirror builds.

use super::Context;
use super::receive::receive;
use crate::args::{Finished, Global};
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use cairn_build::Engine;
use cairn_build::record::BuildRecord;
use cairn_core::graph;
use cairn_core::tree::Name;
use cairn_trust::gate::{Accept, Gate};
use std::collections::{BTreeMap, BTreeSet};

/// What of `targets`, or of what they need, need not be built. Says for each package
/// which it is, and why.
pub fn finished(
    global: &Global,
    engine: &Engine,
    args: &Finished,
    targets: &[Name],
    output: Output,
) -> Result<BTreeMap<Name, BuildRecord>> {
    let mut taken = BTreeMap::new();
    if args.from_layout.is_empty() {
        return Ok(taken);
    }
    let opened = Context::open(global)?.gate();
    let gate = match opened.and_then(|gate| gate.judge().map(drop).map(|()| gate)) {
        Ok(gate) => gate,
        Err(failure) => {
            output.note(&format!("nothing is taken from a mirror, building: {}", failure.line()));
            return Ok(taken);
        }
    };
    let places: Vec<String> = args.from_layout.iter().map(|dir| dir.display().to_string()).collect();
    let order = graph::order(&engine.tree, targets).map_err(doing("order the packages"))?;
    // From the targets down: what is taken needs nothing below it.
    let mut wanted: BTreeSet<Name> = targets.iter().cloned().collect();
    for node in order.into_iter().rev() {
        if !wanted.contains(&node.name) {
            continue;
        }
        let name = &node.name;
        match take(&gate, engine, name, &places, output) {
            Ok(record) => {
                output.note(&format!("{name}: taken from a mirror; {}", gate.verdict(name).summary()));
                taken.insert(node.name, record);
            }
            Err(why) => {
                output.note(&format!("{name}: not taken from a mirror, building: {}", why.line()));
                wanted.extend(node.needs);
            }
        }
    }
    Ok(taken)
}

fn take(gate: &Gate, engine: &Engine, name: &Name, places: &[String], output: Output) -> Result<BuildRecord> {
    if engine.must_build(name) {
        return Err(Failure::failed("--update and --build-context need a build"));
    }
    let permit = gate.permit(name, Accept::Trusted)?;
    Ok(receive(&engine.store, &permit, places, output.silent())?.0)
}
