//! A whole tree in a few lines, for `status` and `verify`.

use super::{count, duration, join};
use cairn_status::Impact;
use cairn_status::impact::Use;
use cairn_trust::verdict::Status;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Each use with its name for scripts and for people.
const USES: [(Use, &str, &str); 3] = [
    (Use::Contains, "contain", "contain it"),
    (Use::Unknown, "unknown", "may link it (no SBOM here to tell)"),
    (Use::Tool, "tool", "only used it as a build tool"),
];

pub fn impact_lines(impact: &Impact) -> Vec<String> {
    let total = impact.changed.len() + impact.above.len();
    let time = match impact.untimed {
        0 => format!("about {}", duration(impact.seconds)),
        untimed if untimed == total => "times.tsv has no time for them".to_owned(),
        untimed => format!("about {}, plus {untimed} without a time", duration(impact.seconds)),
    };
    let mut lines = vec![format!(
        "A change to {} rebuilds up to {}: {time}",
        abridge(&impact.changed, 3),
        count(total, "package")
    )];
    let groups =
        USES.iter().map(|(how, _, text)| (text, impact.users(*how))).filter(|(_, names)| !names.is_empty());
    lines.extend(groups.map(|(text, names)| format!("  {text}: {}", abridge(&names, 6))));
    lines
}

pub fn impact_json(impact: &Impact) -> Value {
    let seconds = impact.seconds.round() as i64;
    let mut facts = json!({"packages": impact.changed, "seconds": seconds, "untimed": impact.untimed});
    for (how, key, _) in USES {
        facts[key] = json!(impact.users(how));
    }
    facts
}

/// `a, b and 3 more`
pub fn abridge(names: &[impl std::fmt::Display], most: usize) -> String {
    let shown = join(names.iter().take(most), ", ");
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
    let parts = numbers.iter().map(|(status, number)| format!("{number} {}", status.name()));
    format!("{}: {}", count(numbers.values().sum(), "image"), join(parts, ", "))
}
