//! `cairn status`: what is due, from whom, what expires when, and what to type next.

use crate::args::{self};
use crate::output::summary::{abridge, impact_json, impact_lines, tally, totals};
use crate::output::{Output, visible};
use cairn_core::date;
use cairn_core::failure::Result;
use cairn_core::store::Store;
use cairn_core::text::quote;
use cairn_publish::receipt::Receipt;
use cairn_sign::agenda::{Agenda, Duty};
use cairn_sign::signer::current_person;
use cairn_trust::expiry::{Deadline, Expiring};
use cairn_trust::gate::Gate;
use cairn_trust::verdict::Status;
use cairn_workspace::Workspace;
use cairn_workspace::trust::Impact;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// So many lines of each list fit on one screen.
const MOST_LINES: usize = 8;

#[derive(Default)]
struct Screen {
    verdicts: Vec<Status>,
    /// What is wrong beyond missing signatures.
    problem: Option<String>,
    change: Option<Impact>,
    agenda: Agenda,
    /// By person.
    next: BTreeMap<String, Vec<String>>,
}

pub fn run(workspace: &Workspace, args: &args::Status, output: Output) -> Result<()> {
    output.left_out(workspace.tree()?);
    // Unlike a fault in trust/, this one is not something to report and go on from.
    workspace.digests()?;
    let opened = workspace.gate();
    let (mut screen, mut me) = (Screen::default(), args.person.clone());
    if let Ok(gate) = &opened {
        gate.judge_all();
        me = current_person(gate, me.as_deref())?.or(me);
        screen.verdicts = gate.recorded().keys().map(|name| gate.verdict(name).status()).collect();
        screen.change = workspace.impact(gate, workspace.lookup()?.find_all(&args.names)?)?;
        let refused = gate.recorded().keys().find(|name| gate.verdict(name).status() == Status::Refused);
        screen.problem = refused.map(|name| format!("{name} is refused: {}", gate.verdict(name).summary()));
    }
    let signed = opened.as_ref().ok().filter(|gate| gate.judge().is_ok());
    screen.agenda = match (signed, &opened) {
        (Some(gate), _) => Agenda::of_tree(&workspace.proposal()?, gate, workspace.store()?, me.as_deref())?,
        (None, Ok(_)) if !workspace.root()?.join("trust/root").exists() => {
            Agenda::of_ceremony(workspace.root()?)?
        }
        (None, Ok(_)) => Agenda::of_root(&workspace.proposal()?),
        (None, Err(failure)) => {
            screen.problem = Some(format!("Nothing is trusted: {}", failure.causes.join("; ")));
            // Signing cannot repair a rollback.
            let agenda = match workspace.proposal() {
                Ok(proposal) if proposal.accepted.is_some() || proposal.is_first_ceremony() => {
                    Agenda::of_root(&proposal)
                }
                _ => Agenda::default(),
            };
            if agenda.tasks.is_empty() {
                return Err(failure.clone());
            }
            agenda
        }
    };
    screen.next = next(workspace, signed, &screen.agenda, me.as_deref())?;
    output.result(&visible(screen.lines().join("\n")), screen.json());
    Ok(())
}

/// The commands of `me`, or else of everybody.
fn next(
    workspace: &Workspace,
    gate: Option<&Gate>,
    agenda: &Agenda,
    me: Option<&str>,
) -> Result<BTreeMap<String, Vec<String>>> {
    let store: &Store = workspace.store()?;
    // What this store has built says nothing about other people.
    let own_store = if me.is_some() { Some(store) } else { None };
    let everybody = agenda.tasks.iter().flat_map(|task| &task.people).map(String::as_str);
    let mut people: BTreeSet<&str> = me.map_or_else(|| everybody.collect(), |me| [me].into());
    if people.is_empty() {
        people.insert("YOUR-NAME");
    }
    let mut next = BTreeMap::new();
    for person in people {
        let commands = match (agenda.root_command(person), gate) {
            (Some(command), _) => vec![command],
            (None, Some(gate)) => agenda.commands(gate, person, own_store),
            (None, None) => Vec::new(),
        };
        next.insert(person.to_owned(), commands);
    }
    let here = next.entry(me.unwrap_or("this machine").to_owned()).or_default();
    if let Some((gate, receipt)) = gate.zip(Receipt::read(workspace.store()?, workspace.root()?))
        && receipt.is_outdated(gate)
    {
        // Users hear of objections before anything else is done.
        let has = |image| store.has_blob(image);
        let lacks_some =
            gate.recorded().iter().any(|(name, image)| gate.verdict(name).is_trusted() && !has(image));
        here.insert(0, format!("cairn publish {}", quote(&receipt.directory)));
        if lacks_some {
            here.insert(0, "cairn build".to_owned());
        }
    }
    next.retain(|_, commands| !commands.is_empty());
    Ok(next)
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
        let mut lines = Vec::new();
        if !self.verdicts.is_empty() {
            lines.push(totals(self.verdicts.iter().copied()));
        }
        lines.extend(self.problem.clone());
        lines.extend(self.change.iter().flat_map(impact_lines));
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
        let images =
            tally(self.verdicts.iter().copied()).into_iter().map(|(status, number)| (status.name(), number));
        let due = self.due().into_iter().map(|((duty, text, people), packages)| {
            json!({"kind": duty.name(), "text": text, "people": people, "packages": packages})
        });
        json!({
            "event": "status",
            "images": Value::from_iter(images),
            "problem": self.problem,
            "change": self.change.as_ref().map(impact_json),
            "due": Vec::from_iter(due),
            "expires": Vec::from_iter(self.agenda.deadlines.iter().map(deadline)),
            "next": self.next,
        })
    }
}

fn section(lines: &mut Vec<String>, heading: &str, items: Vec<String>) {
    if items.is_empty() {
        return;
    }
    lines.push(format!("\n{heading}"));
    lines.extend(items.iter().take(MOST_LINES).map(|item| format!("  {item}")));
    if items.len() > MOST_LINES {
        lines.push(format!("  and {} more (--json has all)", items.len() - MOST_LINES));
    }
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
