//! `cairn verify`: shows the gate's verdict, and hashes every byte of the image that is here.

use super::Context;
use crate::args::{Global, Verify};
use crate::error::{Failure, Kind, Result};
use crate::output::{Output, print_json};
use crate::session;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::text::visible_line;
use cairn_core::tree::Name;
use cairn_trust::gate::Gate;
use cairn_trust::quorum::Tally;
use cairn_trust::verdict::{Status, Verdict};
use cairn_trust::{date, near_miss, subject};
use std::collections::BTreeSet;
use std::rc::Rc;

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
    let context = Context::open(global)?;
    let gate = context.gate()?;
    gate.judge()?;
    let wanted = wanted(&context, &gate, args)?;
    if wanted.is_empty() {
        return Err(Failure::failed("digests/ records no image").hint("cairn build --update"));
    }
    let mut refused = Vec::new();
    for (name, pinned) in wanted {
        let answer = answer(&context, &gate, name, pinned);
        if output.json {
            print_json(&json(&answer));
        } else {
            show(&answer);
        }
        if answer.outcome.is_err() {
            refused.push(answer.name.to_string());
        }
    }
    if refused.is_empty() {
        return Ok(());
    }
    Err(Failure::new(Kind::Untrusted, format!("not trusted: {}", refused.join(", ")))
        .hint("the reasons stand above; docs/trust.md explains each"))
}

/// `NAME`, `NAME@sha256:…`, or everything that has a digest; in build order.
fn wanted(context: &Context, gate: &Gate, args: &Verify) -> Result<Vec<(Name, Option<Digest>)>> {
    let mut asked = BTreeSet::new();
    for text in &args.images {
        asked.insert(match text.split_once('@') {
            None => (session::find(&context.tree, text)?, None),
            Some((name, digest)) => {
                let digest: Digest = digest.parse().map_err(|e| Failure::usage(format!("{digest}: {e}")))?;
                // A pinned image may be of a package that the tree no longer has.
                let found = session::find(&context.tree, name)
                    .or_else(|unknown| name.parse::<Name>().map_err(|_| unknown));
                (found?, Some(digest))
            }
        });
    }
    if args.images.is_empty() {
        asked.extend(gate.recorded().keys().map(|name| (name.clone(), None)));
    }
    let mut asked: Vec<_> = asked.into_iter().collect();
    asked.sort_by_cached_key(|(name, _)| gate.subjects().iter().position(|subject| subject.name == *name));
    Ok(asked)
}

fn answer(context: &Context, gate: &Gate, name: Name, pinned: Option<Digest>) -> Answer {
    let verdict = pinned.map_or_else(|| gate.verdict(&name), |image| gate.verdict_on(&name, image));
    let (image, subject) = (pinned.or(gate.recorded().get(&name).copied()), gate.subject(&name));
    let outcome = match image.filter(|_| verdict.is_trusted()) {
        Some(image) => subject::rehash(&context.store, image).map_err(|damage| damage.causes),
        None => {
            let current = subject.filter(|subject| subject.image == image);
            let why =
                current.and_then(|s| near_miss::why(&context.project.root, &context.tree.packages[&name], s));
            Err(why.iter().chain(&verdict.reasons).chain(&verdict.ignored).cloned().collect())
        }
    };
    Answer { name, image, definition: subject.map(|subject| subject.definition), verdict, outcome }
}

fn show(answer: &Answer) {
    let image = answer.image.map_or("no image".to_owned(), |d| d.to_string());
    match &answer.outcome {
        Ok(here) => {
            println!("trusted {} {image}", answer.name);
            people(&answer.verdict.tally);
            println!(
                "  {}",
                if *here { "every byte in the store is right" } else { "its bytes are not in the store" }
            );
        }
        Err(reasons) => {
            println!("NOT TRUSTED {} {image}", answer.name);
            reasons.iter().for_each(|reason| println!("  {}", visible_line(reason)));
        }
    }
}

fn people(tally: &Tally) {
    for vote in &tally.votes {
        let host = &vote.said.host;
        let facts = [host.engine.as_str(), &host.cpu, &host.distribution];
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
    let is_damaged = answer.verdict.is_trusted() && answer.outcome.is_err();
    let status = if is_damaged { Status::Refused } else { answer.verdict.status() };
    let mut members = vec![
        ("package", Value::from(answer.name.as_str())),
        ("image", digest(answer.image)),
        ("definition", digest(answer.definition)),
        ("trusted", Value::Bool(answer.outcome.is_ok())),
        ("verdict", status.name().into()),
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
