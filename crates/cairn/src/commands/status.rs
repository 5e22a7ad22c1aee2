//! `cairn status`: what is due, from whom, what expires when, and what to type next.

use crate::args;
use crate::output::summary::{abridge, impact_json, impact_lines, tally, totals};
use crate::output::{Output, visible, visible_line};
use cairn_core::date;
use cairn_core::failure::Result;
use cairn_core::platform::Platform;

use cairn_status::agenda::{Agenda, Duty};
use cairn_status::{Overview, StatusOptions};
use cairn_trust::expiry::{Deadline, Expiring};
use cairn_workspace::Workspace;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// So many lines of each list fit on one screen. Commands are never cut short.
const MOST_LINES: usize = 8;

/// What the tasks of one line have in common.
type Kind<'a> = (Duty, Option<Platform>, &'a str, &'a [String]);

pub fn run(workspace: &Workspace, args: &args::Status, output: Output) -> Result<()> {
    workspace.tree().iter().for_each(|tree| output.left_out(tree));
    let options = StatusOptions {
        person: args.person.as_deref(),
        names: &args.names,
        sites: &args.from,
        offline: args.offline,
    };
    let overview = cairn_status::overview(workspace, &options)?;
    output.result(&visible(lines(&overview, workspace.platform().other()).join("\n")), json(&overview));
    Ok(())
}

/// Tasks that differ only in their package, with those packages.
fn due(agenda: &Agenda) -> BTreeMap<Kind<'_>, Vec<&str>> {
    let mut due: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for task in &agenda.tasks {
        due.entry((task.duty, task.platform, task.text.as_str(), &task.people[..]))
            .or_default()
            .extend(task.package.iter().map(|name| name.as_str()));
    }
    due.values_mut().for_each(Vec::dedup);
    due
}

fn due_line(((duty, platform, text, people), packages): (Kind<'_>, Vec<&str>)) -> String {
    let packages = match platform.and_then(Platform::unless_default) {
        _ if packages.is_empty() => String::new(),
        Some(platform) => format!(": {} ({platform})", abridge(&packages, 3)),
        None => format!(": {}", abridge(&packages, 3)),
    };
    match people {
        [] if duty.is_for_anybody() => format!("{text}{packages}"),
        [] => format!("{text}, which nobody can give yet{packages}"),
        _ => format!("{text}, from {}{packages}", abridge(people, 5)),
    }
}

fn lines(overview: &Overview, other_platform: Platform) -> Vec<String> {
    let Overview { verdicts, other_verdicts, problem, change, agenda, notes, next } = overview;
    let mut lines = Vec::new();
    if !verdicts.is_empty() {
        lines.push(totals(verdicts.iter().copied()));
    }
    if !other_verdicts.is_empty() {
        lines.push(format!("On {other_platform}, {}", totals(other_verdicts.iter().copied())));
    }
    lines.extend(problem.clone());
    lines.extend(change.iter().flat_map(impact_lines));
    section(&mut lines, "Due:", &shortened(due(agenda).into_iter().map(due_line).collect()));
    let first_key = agenda.deadlines.iter().position(|one| matches!(one.what, Expiring::Key(_)));
    let deadlines =
        agenda.deadlines.iter().enumerate().filter(|(at, one)| {
            one.is_due || Some(*at) == first_key || !matches!(one.what, Expiring::Key(_))
        });
    section(&mut lines, "Expiry:", &shortened(deadlines.map(|(_, one)| one.to_string()).collect()));
    section(&mut lines, "Notes:", notes);
    for (person, commands) in next.iter().take(3) {
        section(&mut lines, &format!("Next, for {person}:"), commands);
    }
    let last = match (next.len(), agenda.tasks.len()) {
        (0, 0) => "Nothing is due.",
        (0, _) => "There is no command for you to type now.",
        (1, _) => "Then ask again, and commit and push when you are done.",
        _ => "Take turns: pull, run status with --as YOUR-NAME, then commit and push.",
    };
    lines.push(format!("\n{last}"));
    lines
}

fn shortened(mut items: Vec<String>) -> Vec<String> {
    if items.len() > MOST_LINES {
        let rest = items.split_off(MOST_LINES);
        items.push(format!("and {} more (--json has all)", rest.len()));
    }
    items
}

fn section(lines: &mut Vec<String>, heading: &str, items: &[String]) {
    if !items.is_empty() {
        lines.push(format!("\n{heading}"));
        // A line feed in a file's name or a site's answer must not pass for a command.
        lines.extend(items.iter().map(|item| format!("  {}", visible_line(item))));
    }
}

fn json(overview: &Overview) -> Value {
    let images =
        tally(overview.verdicts.iter().copied()).into_iter().map(|(status, number)| (status.name(), number));
    let due = due(&overview.agenda).into_iter().map(|((duty, platform, text, people), packages)| {
        let platform = platform.map(Platform::as_str);
        json!({"kind": duty, "text": text, "people": people, "packages": packages, "platform": platform})
    });
    json!({
        "event": "status",
        "images": Value::from_iter(images),
        "problem": overview.problem,
        "change": overview.change.as_ref().map(impact_json),
        "due": Vec::from_iter(due),
        "expires": Vec::from_iter(overview.agenda.deadlines.iter().map(deadline)),
        "notes": overview.notes,
        "next": overview.next,
    })
}

fn deadline(deadline: &Deadline) -> Value {
    let (kind, name) = match &deadline.what {
        Expiring::Snapshot(number) => ("snapshot", number.to_string()),
        Expiring::Root(version) => ("root", version.to_string()),
        Expiring::Key(person) => ("key", person.clone()),
        Expiring::Votes(package) => ("votes", package.to_string()),
    };
    let date = date::show(deadline.at);
    json!({"kind": kind, "name": name, "date": date, "days": deadline.days_left, "due": deadline.is_due})
}
