//! A whole tree in a few lines, for `status` and `verify`.

use crate::args::Global;
use crate::error::{Result, doing};
use crate::output::{Prospect, count, duration};
use crate::project::Project;
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_sign::impact::{self, Use};
use cairn_trust::gate::Gate;
use cairn_trust::verdict::Status;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Each use with its name for scripts and for people.
const USES: [(Use, &str, &str); 3] = [
    (Use::Contains, "contain", "contain it"),
    (Use::Unknown, "unknown", "may link it (no SBOM here to tell)"),
    (Use::Tool, "tool", "only used it as a build tool"),
];

/// Changed packages, and what must be rebuilt for them.
pub struct Change {
    changed: Vec<Name>,
    above: Vec<(Name, Use)>,
    /// For one package after the other, by `times.tsv`.
    seconds: f64,
    untimed: usize,
}

impl Change {
    /// For the packages that were `named`, or else those that have changed.
    pub fn find(
        global: &Global,
        gate: &Gate,
        tree: &Tree,
        store: &Store,
        named: Vec<Name>,
    ) -> Result<Option<Change>> {
        let changed = if named.is_empty() { impact::changed(gate, tree, store) } else { named };
        if changed.is_empty() {
            return Ok(None);
        }
        let order = graph::order(tree, &graph::sound(tree)).map_err(doing("order the packages"))?;
        let order: Vec<Name> = order.into_iter().map(|node| node.name).collect();
        let mut above = impact::above(gate, tree, store, &order, &changed);
        // Pallets are what people run.
        above.sort_by_key(|(name, _)| name.group() != "pallet");
        let all: Vec<Name> = changed.iter().chain(above.iter().map(|(name, _)| name)).cloned().collect();
        let mut prospect = Prospect::new(Arc::default(), Project::find(global)?.times(), 1);
        if tree.platform != Platform::NATIVE {
            prospect = prospect.emulated(false);
        }
        let tasks = prospect.tasks(&all, &vec![None; all.len()]);
        Ok(Some(Change { changed, above, seconds: tasks.left(|_| 0.0), untimed: tasks.unknown() }))
    }

    fn with(&self, how: Use) -> Vec<&str> {
        self.above.iter().filter(|(_, one)| *one == how).map(|(name, _)| name.as_str()).collect()
    }

    pub fn lines(&self) -> Vec<String> {
        let total = self.changed.len() + self.above.len();
        let time = match self.untimed {
            0 => format!("about {}", duration(self.seconds)),
            untimed if untimed == total => "times.tsv has no time for them".to_owned(),
            untimed => format!("about {}, plus {untimed} without a time", duration(self.seconds)),
        };
        let mut lines = vec![format!(
            "A change to {} rebuilds up to {}: {time}",
            abridge(&self.changed, 3),
            count(total, "package")
        )];
        let groups =
            USES.iter().map(|(how, _, text)| (text, self.with(*how))).filter(|(_, names)| !names.is_empty());
        lines.extend(groups.map(|(text, names)| format!("  {text}: {}", abridge(&names, 6))));
        lines
    }

    pub fn json(&self) -> Value {
        let facts = [
            ("packages", Value::strings(self.changed.iter().map(Name::as_str))),
            ("seconds", Value::Number(self.seconds.round() as i64)),
            ("untimed", Value::Number(self.untimed as i64)),
        ];
        Value::object(
            facts.into_iter().chain(USES.map(|(how, key, _)| (key, Value::strings(self.with(how))))),
        )
    }
}

/// `a, b and 3 more`
pub fn abridge(names: &[impl ToString], most: usize) -> String {
    let shown = names.iter().take(most).map(ToString::to_string).collect::<Vec<_>>().join(", ");
    if names.len() > most { format!("{shown} and {} more", names.len() - most) } else { shown }
}

pub fn tally(verdicts: impl Iterator<Item = Status>) -> BTreeMap<Status, usize> {
    let mut numbers = BTreeMap::from([(Status::Trusted, 0)]);
    verdicts.for_each(|status| *numbers.entry(status).or_default() += 1);
    numbers
}

/// `193 images: 5 trusted, 188 unvouched`
pub fn totals(verdicts: impl Iterator<Item = Status>) -> String {
    let numbers = tally(verdicts);
    let parts: Vec<String> =
        numbers.iter().map(|(status, number)| format!("{number} {}", status.name())).collect();
    format!("{}: {}", count(numbers.values().sum(), "image"), parts.join(", "))
}
