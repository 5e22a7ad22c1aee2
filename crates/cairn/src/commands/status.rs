//! `cairn status`: what is due, from whom, what expires when, and what to type next.

use crate::args::{self, Global};
use crate::commands::trust::summary::{Change, abridge, tally, totals};
use crate::commands::trust::{Context, proposal, reader};
use crate::error::Result;
use crate::output::{Output, print_json, visible};
use crate::session;
use cairn_core::date;
use cairn_core::json::Value;
use cairn_core::text::quote;
use cairn_publish::receipt::Receipt;
use cairn_sign::agenda::{Agenda, Duty};
use cairn_trust::expiry::{Deadline, Expiring};
use cairn_trust::gate::Gate;
use cairn_trust::verdict::Status;
use std::collections::{BTreeMap, BTreeSet};

/// So many lines of each list fit on one screen.
const MOST_LINES: usize = 8;

#[derive(Default)]
struct Screen {
    verdicts: Vec<Status>,
    /// What is wrong beyond missing signatures.
    problem: Option<String>,
    change: Option<Change>,
    agenda: Agenda,
    /// By person.
    next: BTreeMap<String, Vec<String>>,
}

pub fn run(global: &Global, args: &args::Status, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    session::mention(&context.tree, output);
    let opened = context.gate();
    let (mut screen, mut me) = (Screen::default(), args.person.clone());
    if let Ok(gate) = &opened {
        gate.judge_all();
        me = reader(gate, me.as_deref())?.or(me);
        screen.verdicts = gate.recorded().keys().map(|name| gate.verdict(name).status()).collect();
        screen.change =
            Change::find(global, gate, &context.tree, &context.store, context.names(&args.names)?)?;
        let refused = gate.recorded().keys().find(|name| gate.verdict(name).status() == Status::Refused);
        screen.problem = refused.map(|name| format!("{name} is refused: {}", gate.verdict(name).summary()));
    }
    let signed = opened.as_ref().ok().filter(|gate| gate.judge().is_ok());
    screen.agenda = match (signed, &opened) {
        (Some(gate), _) => {
            Agenda::of_tree(&proposal(global, &context.project)?, gate, &context.store, me.as_deref())?
        }
        (None, Ok(_)) if !context.project.root.join("trust/root").exists() => {
            Agenda::of_ceremony(&context.project.root)?
        }
        (None, Ok(_)) => Agenda::of_root(&proposal(global, &context.project)?),
        (None, Err(failure)) => {
            screen.problem = Some(format!("Nothing is trusted: {}", failure.causes.join("; ")));
            // Signing cannot repair a rollback.
            let proposal = proposal(global, &context.project)
                .ok()
                .filter(|proposal| proposal.accepted.is_some() || proposal.is_first_ceremony());
            proposal
                .as_ref()
                .map(Agenda::of_root)
                .filter(|agenda| !agenda.tasks.is_empty())
                .ok_or_else(|| failure.clone())?
        }
    };
    screen.next = next(&context, signed, &screen.agenda, me.as_deref());
    if output.json {
        print_json(&screen.json());
    } else {
        println!("{}", visible(screen.lines().join("\n")));
    }
    Ok(())
}

/// The commands of `me`, or else of everybody.
fn next(
    context: &Context,
    gate: Option<&Gate>,
    agenda: &Agenda,
    me: Option<&str>,
) -> BTreeMap<String, Vec<String>> {
    let everybody = agenda.tasks.iter().flat_map(|task| &task.people).map(String::as_str);
    let mut people: BTreeSet<&str> = me.map_or_else(|| everybody.collect(), |me| [me].into());
    people.extend(people.is_empty().then_some("YOUR-NAME"));
    let mut next = BTreeMap::new();
    for person in people {
        let for_images =
            || gate.map(|gate| agenda.commands(gate, person, me.map(|_| &context.store))).unwrap_or_default();
        next.insert(
            person.to_owned(),
            agenda.root_command(person).map_or_else(for_images, |command| vec![command]),
        );
    }
    let here = next.entry(me.unwrap_or("this machine").to_owned()).or_default();
    if let Some((gate, receipt)) = gate.zip(Receipt::read(&context.store, &context.project.root))
        && receipt.is_outdated(gate)
    {
        // Users hear of objections before anything else is done.
        let has = |image| context.store.has_blob(image);
        let lacks_some =
            gate.recorded().iter().any(|(name, image)| gate.verdict(name).is_trusted() && !has(image));
        let build = lacks_some.then(|| "cairn build".to_owned());
        here.splice(..0, build.into_iter().chain([format!("cairn publish {}", quote(&receipt.directory))]));
    }
    next.retain(|_, commands| !commands.is_empty());
    next
}

impl Screen {
    /// Tasks that differ only in their package, with those packages.
    fn due(&self) -> BTreeMap<(Duty, &str, &[String]), Vec<&str>> {
        let mut due: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for task in &self.agenda.tasks {
            due.entry((task.duty, task.text.as_str(), &task.people[..]))
                .or_default()
                .extend(task.package.iter().map(|name| name.as_str()));
        }
        due.values_mut().for_each(Vec::dedup);
        due
    }

    fn lines(&self) -> Vec<String> {
        let mut lines: Vec<String> =
            (!self.verdicts.is_empty()).then(|| totals(self.verdicts.iter().copied())).into_iter().collect();
        lines.extend(self.problem.clone());
        lines.extend(self.change.iter().flat_map(Change::lines));
        let due = self.due().into_iter().map(|((duty, text, people), packages)| {
            let packages =
                if packages.is_empty() { String::new() } else { format!(": {}", abridge(&packages, 3)) };
            match people {
                [] if duty == Duty::Join => text.to_owned(),
                [] => format!("{text}, which nobody can give yet{packages}"),
                _ => format!("{text}, from {}{packages}", abridge(people, 5)),
            }
        });
        section(&mut lines, "Due:", due.collect());
        let first_key = self.agenda.deadlines.iter().position(|one| matches!(one.what, Expiring::Key(_)));
        let deadlines = self.agenda.deadlines.iter().enumerate().filter(|(at, one)| {
            one.is_due || Some(*at) == first_key || !matches!(one.what, Expiring::Key(_))
        });
        section(&mut lines, "Expiry:", deadlines.map(|(_, one)| one.to_string()).collect());
        for (person, commands) in self.next.iter().take(3) {
            section(&mut lines, &format!("Next, for {person}:"), commands.clone());
        }
        lines.push(format!(
            "\n{}",
            match (self.next.len(), self.agenda.tasks.len()) {
                (0, 0) => "Nothing is due.",
                (0, _) => "There is no command for you to type now.",
                (1, _) => "Then ask again, and commit and push when you are done.",
                _ => "Take turns: pull, run status with --as YOUR-NAME, then commit and push.",
            }
        ));
        lines
    }

    fn json(&self) -> Value {
        let images = tally(self.verdicts.iter().copied())
            .into_iter()
            .map(|(status, number)| (status.name(), Value::Number(number as i64)));
        let due = self.due().into_iter().map(|((duty, text, people), packages)| {
            Value::object([
                ("kind", Value::from(duty.name())),
                ("text", text.into()),
                ("people", Value::strings(people)),
                ("packages", Value::strings(packages)),
            ])
        });
        Value::object([
            ("event", Value::from("status")),
            ("images", Value::object(images)),
            ("problem", self.problem.clone().map_or(Value::Null, Value::from)),
            ("change", self.change.as_ref().map_or(Value::Null, Change::json)),
            ("due", Value::Array(due.collect())),
            ("expires", Value::Array(self.agenda.deadlines.iter().map(deadline).collect())),
            (
                "next",
                Value::object(self.next.iter().map(|(person, commands)| (person, Value::strings(commands)))),
            ),
        ])
    }
}

fn section(lines: &mut Vec<String>, heading: &str, items: Vec<String>) {
    lines.extend((!items.is_empty()).then(|| format!("\n{heading}")));
    lines.extend(items.iter().take(MOST_LINES).map(|item| format!("  {item}")));
    lines.extend(
        (items.len() > MOST_LINES)
            .then(|| format!("  and {} more (--json has all)", items.len() - MOST_LINES)),
    );
}

fn deadline(deadline: &Deadline) -> Value {
    let (kind, name) = match &deadline.what {
        Expiring::Snapshot(number) => ("snapshot", number.to_string()),
        Expiring::Root(version) => ("root", version.to_string()),
        Expiring::Key(person) => ("key", person.clone()),
        Expiring::Votes(package) => ("votes", package.to_string()),
    };
    Value::object([
        ("kind", Value::from(kind)),
        ("name", name.into()),
        ("date", date::show(deadline.at).into()),
        ("days", deadline.days_left.into()),
        ("due", deadline.is_due.into()),
    ])
}
