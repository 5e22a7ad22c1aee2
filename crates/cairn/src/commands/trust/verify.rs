//! `cairn verify`: shows the gate's verdict, and hashes every byte of the image that is here.

use super::authority::{Authority, Purpose};
use super::summary::{Change, abridge, totals};
use super::warn_of_expiry;
use crate::args::{Global, Verify};
use crate::error::{Failure, Kind, Result};
use crate::output::{Output, print_json};
use cairn_core::date;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::reference::Reference;
use cairn_core::text::visible_line;
use cairn_core::tree::Name;
use cairn_trust::quorum::Tally;
use cairn_trust::verdict::{Status, Verdict};
use cairn_trust::{near_miss, subject};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A whole tree with more images than this is summed up.
const MOST_IN_FULL: usize = 6;

/// So many images get a line in a summary.
const MOST_LINES: usize = 10;

/// What is printed of one image.
struct Answer {
    name: Name,
    image: Option<Digest>,
    definition: Option<Digest>,
    verdict: Rc<Verdict>,
    /// Whether its bytes are in the store, or why it is not trusted.
    outcome: std::result::Result<bool, Vec<String>>,
}

pub fn run(global: &Global, args: &Verify, output: Output) -> Result<()> {
    let purpose = if args.offline { Purpose::CheckOffline } else { Purpose::Check };
    let mut refused = Vec::new();
    Authority::for_each(global, &args.site, &args.images, purpose, output, |authority, images| {
        let wanted = wanted(authority, images)?;
        let is_summary = images.is_empty() && wanted.len() > MOST_IN_FULL && !args.all && !output.json;
        let mut answers = Vec::new();
        for (name, pinned) in wanted {
            let answer = answer(authority, name, pinned, !is_summary);
            refused.extend(answer.outcome.is_err().then(|| answer.name.clone()));
            if is_summary {
                answers.push(answer);
            } else if output.json {
                print_json(&json(&answer));
            } else {
                show(&answer);
                show_pins(authority, &answer.name);
            }
        }
        if is_summary {
            sum_up(answers);
        }
        if let Some(tree) =
            authority.tree.as_ref().filter(|_| images.is_empty() && !refused.is_empty() && !output.json)
        {
            let change = Change::find(global, &authority.gate, tree, &authority.store, Vec::new())?;
            change.iter().flat_map(Change::lines).for_each(|line| output.note(&line));
        }
        warn_of_expiry(&authority.gate, output);
        Ok(())
    })?;
    if refused.is_empty() {
        return Ok(());
    }
    let most = if output.json { usize::MAX } else { MOST_IN_FULL };
    Err(Failure::new(Kind::Untrusted, format!("not trusted: {}", abridge(&refused, most)))
        .suggest("status    # in the team's clone, says what is due and from whom"))
}

/// The images at fault come first, the worst of them before the others.
fn sum_up(mut answers: Vec<Answer>) {
    answers.sort_by_key(|answer| {
        (answer.outcome.is_ok(), answer.verdict.is_inherited(), std::cmp::Reverse(answer.status()))
    });
    for answer in answers.iter().take(MOST_LINES) {
        println!("{}", answer.headline());
        if let Err(reasons) = &answer.outcome {
            println!("  {}", visible_line(abridge(reasons, 3)));
        }
    }
    if answers.len() > MOST_LINES {
        println!("and {} more: cairn verify --all", answers.len() - MOST_LINES);
    }
    println!("{}", totals(answers.iter().map(Answer::status)));
}

impl Answer {
    fn status(&self) -> Status {
        let is_damaged = self.verdict.is_trusted() && self.outcome.is_err();
        if is_damaged { Status::Refused } else { self.verdict.status() }
    }

    fn headline(&self) -> String {
        let image = self.image.map_or("no image".to_owned(), |digest| digest.to_string());
        format!("{} {} {image}", if self.outcome.is_ok() { "trusted" } else { "NOT TRUSTED" }, self.name)
    }
}

/// What was named, or everything that has a digest; in build order.
fn wanted(authority: &Authority, images: &[Reference]) -> Result<Vec<(Name, Option<Digest>)>> {
    let gate = &authority.gate;
    gate.judge()?;
    let mut asked: BTreeSet<_> =
        images.iter().map(|image| Ok((authority.name(image)?, image.digest))).collect::<Result<_>>()?;
    if images.is_empty() {
        if gate.recorded().is_empty() {
            return Err(match authority.tree {
                Some(_) => Failure::failed("digests/ records no image").suggest("build --update"),
                None => Failure::new(Kind::Untrusted, "the publisher has no snapshot that lists an image"),
            });
        }
        gate.judge_all();
        asked.extend(gate.recorded().keys().map(|name| (name.clone(), None)));
    }
    let mut asked: Vec<_> = asked.into_iter().collect();
    let places: BTreeMap<&Name, usize> =
        gate.subjects().iter().map(|subject| &subject.name).zip(0..).collect();
    asked.sort_by_key(|(name, _)| places.get(name).copied());
    Ok(asked)
}

fn answer(authority: &Authority, name: Name, pinned: Option<Digest>, in_full: bool) -> Answer {
    let gate = &authority.gate;
    let verdict = pinned.map_or_else(|| gate.verdict(&name), |image| gate.verdict_on(&name, image));
    let (image, subject) = (pinned.or(gate.recorded().get(&name).copied()), gate.subject(&name));
    let outcome = match image.filter(|_| verdict.is_trusted()) {
        Some(image) => subject::rehash(&authority.store, image).map_err(|damage| damage.causes),
        None if !in_full => Err(verdict.reasons.clone()),
        None => {
            let current = subject.filter(|subject| subject.image == image);
            let why = current.and_then(|s| {
                near_miss::why(&gate.judge().ok()?.trust, &authority.tree.as_ref()?.packages[&name], s)
            });
            Err(why.iter().chain(&verdict.reasons).chain(&verdict.ignored).cloned().collect())
        }
    };
    Answer { name, image, definition: subject.map(|subject| subject.definition), verdict, outcome }
}

fn show(answer: &Answer) {
    println!("{}", answer.headline());
    match &answer.outcome {
        Ok(here) => {
            people(&answer.verdict.tally);
            println!(
                "  {}",
                if *here { "every byte in the store is right" } else { "its bytes are not in the store" }
            );
        }
        Err(reasons) => {
            reasons.iter().for_each(|reason| println!("  {}", visible_line(reason)));
        }
    }
}

fn show_pins(authority: &Authority, name: &Name) {
    let Some(package) = authority.tree.as_ref().and_then(|tree| tree.packages.get(name)) else { return };
    for (image, digest) in package.pins().filter(|(image, _)| !package.is_lock(image)) {
        let judged = authority.gate.pins(name).iter().find(|pin| pin.name == image && pin.digest == digest);
        let verdict = judged
            .map_or("opaque: cairn.toml names no publisher for it".to_owned(), |pin| pin.verdict.summary());
        println!("  pins {image}@{digest}: {}", visible_line(verdict));
    }
}

fn people(tally: &Tally) {
    for vote in &tally.votes {
        let host = &vote.said.host;
        let mut facts = vec![host.engine.as_str(), &host.cpu, &host.distribution];
        facts.extend(vote.said.network.then_some("--allow-network"));
        println!(
            "  reproduced by {} ({}) on {} with {}",
            vote.person,
            vote.organisation,
            date::show(vote.said.timestamp),
            visible_line(facts.join(", "))
        );
    }
    let list = |set: &BTreeSet<String>| set.iter().cloned().collect::<Vec<_>>().join(", ");
    println!("  proposed by {}, read by {}", list(&tally.maintainers), list(&tally.reviewers));
    if !tally.machines.is_empty() {
        println!("  machines that agree: {}", tally.machines.join(", "));
    }
    for (file, why) in &tally.ignored {
        println!("  not counted: {}", visible_line(format!("{file}: {why}")));
    }
}

fn json(answer: &Answer) -> Value {
    let digest = |digest: Option<Digest>| digest.map_or(Value::Null, |d| d.to_string().into());
    let mut members = vec![
        ("package", Value::from(answer.name.as_str())),
        ("image", digest(answer.image)),
        ("definition", digest(answer.definition)),
        ("trusted", Value::Bool(answer.outcome.is_ok())),
        ("verdict", answer.status().name().into()),
    ];
    match &answer.outcome {
        Ok(here) => {
            members.push((
                "reproducers",
                Value::strings(answer.verdict.tally.votes.iter().map(|vote| &vote.person)),
            ));
            members.push(("here", Value::Bool(*here)));
        }
        Err(reasons) => members.push(("reasons", Value::strings(reasons))),
    }
    Value::object(members)
}
