//! `cairn verify`: shows the gate's verdict, and hashes every byte of the image that is here.

use crate::args::Verify;
use crate::output::summary::{abridge, impact_lines, totals};
use crate::output::{Output, print_value, visible_line};
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::reference::Reference;
use cairn_core::store::Store;

use cairn_core::tree::Name;
use cairn_status::Impact;
use cairn_trust::answer::{self, Answer};
use cairn_trust::authority::Purpose;
use cairn_trust::verdict::Status;
use cairn_trust::{expiry, near_miss, subject};
use cairn_workspace::Workspace;
use cairn_workspace::trust::Verifier;
use std::collections::BTreeMap;
use std::io::IsTerminal;
use std::rc::Rc;

/// At a terminal, a whole tree with more images than this is summed up.
const MOST_IN_FULL: usize = 6;

/// So many images get a line in a summary.
const MOST_LINES: usize = 10;

pub fn run(workspace: &Workspace, args: &Verify, output: Output) -> Result<()> {
    // A script reads every image's line.
    let may_abridge = std::io::stdout().is_terminal() && !output.json;
    let (mut refused, mut is_in_clone) = (Vec::new(), false);
    for images in Verifier::images_by_publisher(workspace, &args.images)? {
        let verifier =
            Verifier::open(workspace, &args.site.options(), &images, Purpose::Check, args.offline)?;
        is_in_clone |= verifier.tree.is_some();
        let is_user = !images.is_empty() && workspace.application().is_none() && !workspace.has_team();
        if is_user && let Err(why) = verifier.gate.judge() {
            // Somebody who asks about one image is looking for its publisher, and does not want to become one.
            return Err(if verifier.tree.is_some() { ask_publisher(why) } else { why });
        }
        let (gate, mut answers) = (&verifier.gate, wanted(&verifier, &images)?);
        let required = verifier.required(&args.require.people)?;
        let is_summary = may_abridge && !args.all && images.is_empty() && answers.len() > MOST_IN_FULL;
        let deadlines = expiry::below(gate, answers.iter().map(|answer| &answer.name));
        for answer in &mut answers {
            answer.require(gate, &required);
            check_bytes(&verifier, workspace.store()?, answer);
            if output.json {
                explain(&verifier, answer);
                print_value(&answer.json(gate));
            } else if !is_summary {
                explain(&verifier, answer);
                println!("{}", answer.text(gate));
                show_pins(&verifier, &answer.name);
            }
        }
        if is_summary {
            sum_up(&answers);
        }
        refused.extend(answers.into_iter().filter(|answer| !answer.verdict.is_trusted()));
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
    let names = abridge(&Vec::from_iter(refused.iter().map(|answer| &answer.name)), most);
    Err(answer::refusal(&refused, &names, |failure| match is_in_clone {
        true => failure.suggest("status    # in the team's clone, says what is due and from whom"),
        false => failure.hint(answer::ADVICE),
    }))
}

fn ask_publisher(why: Failure) -> Failure {
    Failure { hints: Vec::new(), ..why }
        .hint("for a publisher's image, add --from ADDRESS --root FINGERPRINT")
        .hint("to check the image yourself, give its name to cairn build, which compares it with digests/")
}

/// The images at fault come first, the worst of them before the others.
fn sum_up(answers: &[Answer]) {
    let mut answers = Vec::from_iter(answers);
    answers.sort_by_key(|Answer { verdict, .. }| {
        (verdict.is_trusted(), verdict.is_inherited(), std::cmp::Reverse(verdict.status()))
    });
    for answer in answers.iter().take(MOST_LINES) {
        println!("{}", answer.headline());
        if !answer.verdict.is_trusted() {
            println!("  {}", visible_line(abridge(&answer.verdict.reasons, 3)));
        }
    }
    if answers.len() > MOST_LINES {
        println!("and {} more: cairn verify --all", answers.len() - MOST_LINES);
    }
    println!("{}", totals(answers.iter().map(|answer| answer.verdict.status())));
}

/// What was named, or everything that has a digest; in build order.
fn wanted(verifier: &Verifier<'_>, images: &[Reference]) -> Result<Vec<Answer>> {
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
        asked.extend(gate.recorded().keys().map(|name| Answer::current(gate, name.clone())));
    }
    let places: BTreeMap<&Name, usize> =
        gate.subjects().iter().map(|subject| &subject.name).zip(0..).collect();
    // Of two references to one image, the one with the worse verdict stays.
    asked.sort_by_key(|one| {
        (places.get(&one.name).copied(), one.name.clone(), one.image, one.verdict.is_trusted())
    });
    asked.dedup_by_key(|one| (one.name.clone(), one.image));
    Ok(asked)
}

/// Hashes a trusted image again, if the store has it.
fn check_bytes(verifier: &Verifier<'_>, store: &Store, answer: &mut Answer) {
    let in_index = answer.images.get(&verifier.gate.platform()).or(answer.images.values().next()).copied();
    let Some(image) = in_index.or(answer.image).filter(|_| answer.verdict.is_trusted()) else { return };
    match subject::rehash(store, image) {
        Ok(is_here) => answer.is_here = is_here,
        Err(damage) => damage.causes.into_iter().for_each(|cause| answer.lower(Status::Refused, cause)),
    }
}

/// Says first how the definition differs from a signed one, if that is why it is not trusted.
fn explain(verifier: &Verifier<'_>, answer: &mut Answer) {
    let gate = &verifier.gate;
    let current = gate.subject(&answer.name).filter(|subject| subject.image == answer.image);
    if let (Some(subject), Some(tree), Ok(judge)) = (current, verifier.tree, gate.judge())
        && !answer.verdict.is_trusted()
        && let Some(why) = near_miss::why(&judge.trust, &tree.packages[&answer.name], subject)
    {
        Rc::make_mut(&mut answer.verdict).reasons.insert(0, why);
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
