//! Images that are asked for by digest, and that the tree no longer defines.

use crate::team::*;
use cairn_trust::inputs;
use cairn_trust::statement::{Snapshot, Statement};
use cairn_trust::subject::Subject;
use cairn_trust::verdict::Status::{self, *};

/// A team with two releases, and the base and the top of the first.
fn updated() -> (Team, [Subject; 2]) {
    let mut team = Team::released();
    let old = [BASE, TOP].map(|package| team.subject(package));
    team.update();
    team.release(2);
    (team, old)
}

fn old_top(team: &Team) -> Status {
    team.gate().verdict_on(&name(TOP), image("top 1")).status()
}

#[test]
fn the_release_before_is_replaced_and_names_its_successor() {
    let (team, _) = updated();
    for gate in [team.gate(), team.client()] {
        let reason = format!("it was trusted in snapshot 1, and the current image is {}", image("top 2"));
        assert_verdict(&gate.verdict_on(&name(TOP), image("top 1")), Replaced, &reason);
        assert_eq!(gate.verdict_on(&name(TOP), image("top 2")).status(), Trusted);
    }
}

#[test]
fn an_image_that_was_never_released_is_refused_whatever_its_votes() {
    let mut team = Team::released();
    team.add(BASE, &format!("{SCRATCH}\nLABEL draft=yes"), "draft");
    team.endorse(&team.subject(BASE));
    team = team.with_packages();
    let gate = team.gate();
    for word in ["draft", "unknown", "top 1"] {
        assert_verdict(
            &gate.verdict_on(&name(BASE), image(word)),
            Refused,
            "no snapshot has listed this image",
        );
    }
}

#[test]
fn an_exported_policy_hears_of_every_image_that_was_listed_or_voted_for() {
    let team = Team::new().with_packages();
    team.sign_snapshot(&TWO, team.snapshot(1));
    let base = team.subject(BASE);
    team.vote_for("kim", &base, "other");
    let misplaced = team.reproduction(&team.subject(TOP));
    team.sign_about("kim", &base, &Statement::Reproduction(misplaced));
    let known = [(BASE, "base 1"), (BASE, "other"), (TOP, "top 1")];
    let known = known.map(|(package, word)| (name(package), "1".to_owned(), image(word)));
    assert_eq!(team.gate().known_images().expect("signatures"), known.into());
}

#[test]
fn an_image_that_was_left_out_for_a_dispute_needs_a_new_snapshot_after_the_settlement() {
    let team = Team::released();
    let top = team.subject(TOP);
    let dispute = team.dispute(&top);
    let (entries, objections) = (vec![entry(&team.subject(BASE))], named_dissent(&top, &dispute));
    team.sign_snapshot(&TWO, Snapshot { entries, objections, ..team.snapshot(2) });
    team.settle("ada", &top, &dispute);
    team.settle("bob", &top, &dispute);
    assert_eq!(old_top(&team), Unvouched);
    team.release(3);
    assert_eq!(old_top(&team), Trusted);
}

#[test]
fn an_older_image_inherits_from_the_inputs_that_it_had() {
    let (team, [base, _]) = updated();
    team.dispute(&team.subject(BASE));
    assert_eq!(old_top(&team), Replaced);
    team.remove(&team.vote("bob", &base).path);
    assert_eq!(old_top(&team), Unvouched);
    team.dispute(&base);
    let verdict = team.gate().verdict_on(&name(TOP), image("top 1"));
    assert!(verdict.status() == Disputed && !verdict.summary().contains("replaced"), "{verdict:?}");
}

#[test]
fn without_the_text_of_its_definition_an_image_is_refused_until_it_is_restored() {
    let (team, [_, top]) = updated();
    team.remove(&inputs::path(&top.definition));
    for gate in [team.gate(), team.client()] {
        assert_verdict(&gate.verdict_on(&top.name, image("top 1")), Refused, &inputs::path(&top.definition));
    }
    team.write(&inputs::path(&top.definition), top.text.as_bytes());
    assert_eq!(old_top(&team), Replaced);
}

#[test]
fn an_edited_comment_does_not_break_the_pins_of_an_unchanged_image() {
    let team = Team::released();
    team.define(BASE, &format!("# A comment.\n{SCRATCH}"));
    let gate = team.gate();
    assert_eq!(gate.verdict(&name(BASE)).status(), Unvouched);
    assert_verdict(&gate.verdict_on(&name(BASE), image("base 1")), Replaced, "the tree has moved on");
    team.release(2);
    assert_eq!(team.gate().verdict_on(&name(BASE), image("base 1")).status(), Trusted);
}

#[test]
fn a_dispute_below_one_definition_counts_although_another_gives_the_same_image() {
    let mut team = Team::released();
    let first_base = team.subject(BASE);
    team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
    team.release(2);
    team.add(TOP, &format!("{FROM_BASE}\nLABEL version=2"), "top 2");
    team.release(3);
    // Of two definitions, the better one counts, unless the other has met an objection.
    team.remove(&team.vote("bob", &first_base).path);
    assert_eq!(old_top(&team), Replaced);
    team.dispute(&first_base);
    assert_eq!(old_top(&team), Disputed);
}

#[test]
fn bad_news_about_an_earlier_definition_is_not_reported_as_missing_signatures() {
    let mut team = Team::released();
    let first_base = team.subject(BASE);
    team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
    team.withdraw("eve", &first_base);
    let gate = team.gate();
    assert_eq!(gate.verdict(&name(TOP)).status(), Unvouched);
    assert_eq!(gate.verdict_on(&name(TOP), image("top 1")).status(), Withdrawn);
}

#[test]
fn an_earlier_definition_does_not_hide_bad_news_about_the_current_one() {
    let mut team = Team::released();
    team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
    team.release(2);
    team.withdraw("eve", &team.subject(BASE));
    assert_eq!(old_top(&team), Withdrawn);
}
