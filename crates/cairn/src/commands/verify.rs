//! `cairn verify`: shows the gate's verdict, and hashes every byte of the image that is here.

use crate::args::Verify;
use crate::output::summary::{abridge, impact_lines, totals};
use crate::output::{Output, print_json};
use cairn_core::date;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::json::Value;
use cairn_core::reference::Reference;
use cairn_core::store::Store;
use cairn_core::text::visible_line;
use cairn_core::tree::Name;
use cairn_status::Impact;
use cairn_trust::authority::Purpose;
use cairn_trust::index::Images;
use cairn_trust::quorum::Tally;
use cairn_trust::verdict::{Status, Verdict};
use cairn_trust::{expiry, near_miss, subject};
use cairn_workspace::Workspace;
use cairn_workspace::trust::{Judged, Verifier};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::io::IsTerminal;
use std::rc::Rc;

/// At a terminal, a whole tree with more images than this is summed up.
const MOST_IN_FULL: usize = 6;

/// So many images get a line in a summary.
const MOST_LINES: usize = 10;

/// What is printed of one image.
struct Answer {
    name: Name,
    image: Option<Digest>,
    /// What is in it, if it is an index.
    images: Images,
    definition: Option<Digest>,
    verdict: Rc<Verdict>,
    /// Whether its bytes are in the store, or why it is not trusted.
    outcome: std::result::Result<bool, Vec<String>>,
}

pub fn run(workspace: &Workspace, args: &Verify, output: Output) -> Result<()> {
    // A script reads every image's line.
    let may_abridge = std::io::stdout().is_terminal() && !output.json;
    let (mut refused, mut is_in_clone, mut is_unchecked) = (Vec::new(), false, true);
    for images in workspace.images_by_publisher(&args.images)? {
        let verifier = workspace.verifier(&args.site.options(), &images, Purpose::Check, args.offline)?;
        is_in_clone |= verifier.tree.is_some();
        let is_user = !images.is_empty() && workspace.application().is_none() && !workspace.has_team();
        if is_user && let Err(why) = verifier.gate.judge() {
            // Somebody who asks about one image is looking for its publisher, and does not want to become one.
            return Err(if verifier.tree.is_some() { ask_publisher(why) } else { why });
        }
        let wanted = wanted(&verifier, &images)?;
        let is_summary = may_abridge && !args.all && images.is_empty() && wanted.len() > MOST_IN_FULL;
        let deadlines = expiry::below(&verifier.gate, wanted.iter().map(|judged| &judged.name));
        let mut answers = Vec::new();
        for judged in wanted {
            let answer = answer(&verifier, workspace.store()?, judged, !is_summary);
            if answer.outcome.is_err() {
                refused.push(answer.name.clone());
                is_unchecked &= answer.verdict.is_unchecked();
            }
            if is_summary {
                answers.push(answer);
            } else if output.json {
                print_json(&json(&answer));
            } else {
                show(&answer);
                show_pins(&verifier, &answer.name);
            }
        }
        if is_summary {
            sum_up(answers);
        }
        let is_whole_tree = verifier.tree.is_some() && images.is_empty();
        if is_whole_tree && !refused.is_empty() && !output.json {
            let impact = Impact::of(workspace, &verifier.gate, Vec::new())?;
            impact.iter().flat_map(impact_lines).for_each(|line| output.note(&line));
        }
        workspace.warn_of(&deadlines);
    }
    if refused.is_empty() {
        return Ok(());
    }
    let most = if may_abridge { MOST_IN_FULL } else { usize::MAX };
    if is_unchecked {
        return Err(Failure::failed(format!("cannot check the pins of {}", abridge(&refused, most)))
            .hint("try again when their publishers answer, or name a mirror of them in CAIRN_IMAGES"));
    }
    let failure = Failure::new(Kind::Untrusted, format!("not trusted: {}", abridge(&refused, most)));
    Err(match is_in_clone {
        true => failure.suggest("status    # in the team's clone, says what is due and from whom"),
        false => failure
            .hint("verify the name alone to find the current image; if that fails too, tell the publisher"),
    })
}

fn ask_publisher(why: Failure) -> Failure {
    Failure { hints: Vec::new(), ..why }
        .hint("for a publisher's image, add --from ADDRESS --root FINGERPRINT")
        .hint("to check the image yourself, give its name to cairn build, which compares it with digests/")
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
fn wanted(verifier: &Verifier<'_>, images: &[Reference]) -> Result<Vec<Judged>> {
    let gate = &verifier.gate;
    gate.judge()?;
    let mut asked: Vec<_> = images.iter().map(|image| verifier.judge(image)).collect::<Result<_>>()?;
    if images.is_empty() {
        if gate.recorded().is_empty() {
            return Err(match verifier.tree {
                Some(_) => Failure::failed("digests/ records no image").suggest("build --update"),
                None => Failure::new(Kind::Untrusted, "the publisher has no snapshot that lists an image"),
            });
        }
        asked.extend(gate.recorded().keys().map(|name| verifier.judge_current(name.clone())));
    }
    let places: BTreeMap<&Name, usize> =
        gate.subjects().iter().map(|subject| &subject.name).zip(0..).collect();
    // Of two references to one image, the one with the worse verdict stays.
    asked.sort_by_key(|one| {
        (places.get(&one.name).copied(), one.name.clone(), one.digest, one.verdict.is_trusted())
    });
    asked.dedup_by_key(|one| (one.name.clone(), one.digest));
    Ok(asked)
}

fn answer(verifier: &Verifier<'_>, store: &Store, judged: Judged, in_full: bool) -> Answer {
    let gate = &verifier.gate;
    let Judged { name, digest: image, images, verdict } = judged;
    let subject = gate.subject(&name);
    let in_index = images.get(&gate.platform()).or(images.values().next()).copied();
    let outcome = match in_index.or(image) {
        Some(image) if verdict.is_trusted() => subject::rehash(store, image).map_err(|damage| damage.causes),
        _ if !in_full => Err(verdict.reasons.clone()),
        _ => {
            let current = subject.filter(|subject| subject.image == image);
            let why = current.and_then(|s| {
                near_miss::why(&gate.judge().ok()?.trust, &verifier.tree.as_ref()?.packages[&name], s)
            });
            Err(why.iter().chain(&verdict.reasons).chain(&verdict.ignored).cloned().collect())
        }
    };
    Answer { name, image, images, definition: subject.map(|subject| subject.definition), verdict, outcome }
}

fn show(answer: &Answer) {
    println!("{}", answer.headline());
    answer.images.iter().for_each(|(platform, image)| println!("  {platform}: {image}"));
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

fn show_pins(verifier: &Verifier<'_>, name: &Name) {
    let Some(package) = verifier.tree.as_ref().and_then(|tree| tree.packages.get(name)) else { return };
    for (image, digest) in package.pins().filter(|(image, _)| !package.is_lock(image)) {
        let judged =
            verifier.gate.pins(name).iter().find(|pin| pin.name() == image && pin.digest() == digest);
        let verdict = judged
            .map_or("opaque: cairn.toml names no publisher for it".to_owned(), |pin| pin.verdict().summary());
        println!("  pins {image}@{digest}: {}", visible_line(verdict));
    }
}

fn people(tally: &Tally) {
    for vote in &tally.votes {
        let host = &vote.said.host;
        let mut facts = vec![host.engine.as_str(), &host.cpu, &host.distribution];
        facts.extend(vote.said.twins.map(|_| "--twins"));
        if vote.said.network {
            facts.push("--allow-network");
        }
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
    let mut facts = json!({
        "package": answer.name,
        "image": answer.image,
        "definition": answer.definition,
        "trusted": answer.outcome.is_ok(),
        "verdict": answer.status().name(),
    });
    for (platform, image) in &answer.images {
        facts["platforms"][platform.as_str()] = json!(image);
    }
    match &answer.outcome {
        Ok(here) => {
            facts["reproducers"] =
                answer.verdict.tally.votes.iter().map(|vote| vote.person.as_str()).collect();
            facts["here"] = json!(here);
        }
        Err(reasons) => facts["reasons"] = json!(reasons),
    }
    Value::of(&facts)
}
