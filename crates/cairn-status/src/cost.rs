//! What a change costs.

use crate::impact::{self, Use};
use cairn_core::{Name, Platform, Result, doing, graph};
use cairn_trust::Gate;
use cairn_workspace::Workspace;
use cairn_workspace::estimate::Estimator;
use std::sync::Arc;

/// Changed packages, and what must be rebuilt for them.
pub struct Impact {
    pub changed: Vec<Name>,
    pub above: Vec<(Name, Use)>,
    /// For one package after the other, by `times.tsv`.
    pub seconds: f64,
    /// How many of them have no time there.
    pub untimed: usize,
}

impl Impact {
    /// The packages that use the changed ones in this way.
    pub fn users(&self, how: Use) -> Vec<&str> {
        self.above.iter().filter(|(_, one)| *one == how).map(|(name, _)| name.as_str()).collect()
    }

    /// For the packages that were `named`, or else those that have changed.
    pub fn of(workspace: &Workspace, gate: &Gate, named: Vec<Name>) -> Result<Option<Impact>> {
        let (tree, store) = (workspace.tree()?, workspace.store()?);
        let changed = if named.is_empty() { impact::changed(gate, store) } else { named };
        if changed.is_empty() {
            return Ok(None);
        }
        let order = graph::order(tree, &graph::sound(tree)).map_err(doing("order the packages"))?;
        let order: Vec<Name> = order.into_iter().map(|node| node.name).collect();
        let mut above = impact::above(gate, tree, store, &order, &changed);
        // Pallets are what people run.
        above.sort_by_key(|(name, _)| name.group() != "pallet");
        let all: Vec<Name> = changed.iter().chain(above.iter().map(|(name, _)| name)).cloned().collect();
        let mut estimator = Estimator::new(Arc::default(), workspace.times(), 1);
        if tree.platform != Platform::NATIVE {
            estimator = estimator.emulated(false);
        }
        let tasks = estimator.tasks(&all, &vec![None; all.len()]);
        Ok(Some(Impact { changed, above, seconds: tasks.left(|_| 0.0), untimed: tasks.unknown() }))
    }
}
