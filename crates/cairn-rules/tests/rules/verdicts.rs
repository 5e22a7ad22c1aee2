//! Rule 8, and the verdicts on current and older images.

use crate::ledger::*;
use Status::{Disputed, Refused, Replaced, Trusted, Unsigned, Unvouched, Withdrawn};
use cairn_rules::verdicts::{Case, Verdicts};
use std::rc::Rc;

const AMD64: Platform = Platform::Amd64;

impl Team {
    fn builds(&mut self, top: &Entry, inputs: &[&Entry]) {
        let text = String::from_iter(inputs.iter().map(|one| format!("image {} {}\n", one.name, one.image)));
        self.ledger.texts.insert(top.definition, text.into());
    }

    /// A tree that records these images.
    fn case(&self, recorded: &[&Entry]) -> Case {
        let subject = |one: &&Entry| {
            let Entry { name, version, definition, image, .. } = (*one).clone();
            let text = self.ledger.texts.get(&definition).cloned().unwrap_or("".into());
            let needs = inputs::packages(&text);
            Subject { name, version, definition, image: Some(image), needs, platform: AMD64, text }
        };
        let digests = recorded.iter().map(|one| (one.name.clone(), one.image)).collect();
        let packages = [Packages::new(recorded.iter().map(subject).collect(), digests), Packages::default()];
        Case { judge: Some(self.judge().into()), packages, pins: Default::default() }
    }

    fn tree(&self, recorded: &[&Entry]) -> Verdicts {
        Verdicts::of(self.case(recorded))
    }

    fn site(&self) -> Verdicts {
        let packages = Platform::ALL.map(|platform| Packages::published(&self.judge(), platform));
        Verdicts::of(Case { packages, ..self.case(&[]) })
    }
}

fn by_name(all: &Verdicts, entry: &Entry) -> Rc<Verdict> {
    all.current(AMD64, &entry.name)
}

fn by_digest(all: &Verdicts, entry: &Entry) -> Rc<Verdict> {
    all.image(&(AMD64, entry.name.clone(), entry.image))
}

fn with_status(status: Status) -> Verdict {
    let mut team = Team::new();
    let a = entry("core/pinned", "pinned", "pinned");
    team.release(1, &[&a]);
    let mut verdict = team.verdict(&a);
    verdict.lower(status, status.name());
    verdict
}

fn pin(verdict: Verdict) -> Input {
    Input { name: "pin".into(), image: hash("pin"), verdict: verdict.into() }
}

fn released() -> (Team, Entry, Entry) {
    let (mut team, base, top) =
        (Team::new(), entry("core/base", "base", "base 1"), entry("core/top", "top", "top 1"));
    team.builds(&top, &[&base]);
    team.release(1, &[&base, &top]);
    (team, base, top)
}

#[test]
fn a_fault_is_inherited_unless_the_image_has_a_worse_one() {
    let (mut team, base, top) = released();
    assert!(!by_name(&team.site(), &top).is_inherited());
    team.withdraw(&base);
    assert!(by_name(&team.site(), &top).is_inherited());
    team.withdraw(&top);
    assert!(by_name(&team.site(), &top).is_inherited());
    team.dispute(&top);
    let verdict = by_name(&team.site(), &top);
    assert_eq!((verdict.status(), verdict.is_inherited()), (Disputed, false));
}

#[test]
fn every_image_below_is_listed_once() {
    let (mut team, base, top) = released();
    let [side, deep, roof] = ["side", "deep", "roof"].map(|word| entry(&format!("core/{word}"), word, word));
    team.builds(&base, &[&deep]);
    team.builds(&side, &[&base]);
    team.builds(&roof, &[&side, &top, &base]);
    team.release(2, &[&deep, &base, &top, &side, &roof]);
    assert_eq!(by_name(&team.site(), &roof).with_all_below().len(), 5);
}

#[test]
fn an_image_is_unchecked_only_while_nothing_else_refuses_it() {
    let unchecked = || pin(Verdict::unchecked("no answer"));
    for (pins, is_fresh, is_withdrawn, is_unchecked) in [
        (vec![unchecked()], true, false, true),
        (vec![pin(with_status(Refused))], true, false, false),
        (vec![pin(with_status(Refused)), unchecked()], true, false, false),
        (vec![unchecked()], true, true, false),
        (vec![unchecked()], false, false, false),
    ] {
        let (mut team, base, _) = released();
        if is_withdrawn {
            team.withdraw(&base);
        }
        if !is_fresh {
            team.now += 31 * DAY;
        }
        let case = Case { pins: [(base.definition, pins)].into(), ..team.case(&[&base]) };
        assert_eq!(by_name(&Verdicts::of(case), &base).is_unchecked(), is_unchecked);
    }
    for (status, stays) in [(Unvouched, true), (Refused, false)] {
        let mut verdict = Verdict::unchecked("no answer");
        verdict.lower(status, "once");
        verdict.lower(status, "once");
        assert_eq!((verdict.is_unchecked(), verdict.reasons.len()), (stays, 2));
    }
}

#[test]
fn a_released_pin_needs_no_votes_but_a_pin_of_the_tree_does() {
    for (status, if_released, if_own) in [
        (Replaced, Trusted, Trusted),
        (Unsigned, Trusted, Unvouched),
        (Unvouched, Trusted, Unvouched),
        (Refused, Refused, Refused),
    ] {
        let (team, base, _) = released();
        let case =
            Case { pins: [(base.definition, vec![pin(with_status(status))])].into(), ..team.case(&[&base]) };
        let verdict = by_name(&Verdicts::of(case), &base);
        assert_eq!((verdict.status(), verdict.inputs.len()), (if_released, 1));
        let mut case = team.case(&[&base]);
        case.packages[0].pins.insert(base.name.clone(), vec![pin(with_status(status))]);
        assert_eq!(by_name(&Verdicts::of(case), &base).status(), if_own);
    }
}

#[test]
fn a_pin_of_the_tree_reaches_an_older_image_only_if_that_has_it_too() {
    for (text, status) in [(String::new(), Replaced), (format!("image pin@x {}", hash("pin")), Withdrawn)] {
        let (mut team, base, _) = released();
        let next = entry("core/base", "next", "base 2");
        team.ledger.texts.insert(base.definition, text.into());
        team.release(2, &[&next]);
        let mut case = team.case(&[&next]);
        case.packages[0].pins.insert(base.name.clone(), vec![pin(with_status(Withdrawn))]);
        assert_eq!(by_digest(&Verdicts::of(case), &base).status(), status);
    }
}

#[test]
fn a_replaced_image_says_what_came_after_it() {
    let (mut team, base, top) = released();
    let next = entry("core/base", "next", "base 2");
    assert_verdict(&by_digest(&team.tree(&[&next]), &base), Replaced, "the tree has moved on");
    team.release(2, &[&next]);
    assert_verdict(
        &by_digest(&team.site(), &base),
        Replaced,
        &format!("the current image is {}", next.image),
    );
    assert_verdict(&by_digest(&team.site(), &top), Replaced, "no current image");
    assert_verdict(&by_name(&team.site(), &top), Refused, "snapshot 2 does not list this package");
}

#[test]
fn a_site_tells_of_a_withdrawn_package_but_a_tree_only_of_its_own() {
    let (mut team, base, top) = released();
    team.withdraw(&top);
    team.release(2, &[&base]);
    assert_eq!(by_name(&team.site(), &top).status(), Withdrawn);
    assert_verdict(&by_name(&team.tree(&[&base]), &top), Refused, "records no image");
}

#[test]
fn a_site_is_held_to_its_snapshot_and_to_its_own_report() {
    let (mut team, base, top) = released();
    team.ledger.dropped.insert(top.definition);
    assert_eq!([&base, &top].map(|one| by_name(&team.site(), one).status()), [Trusted, Withdrawn]);
    assert_eq!(by_name(&team.tree(&[&base, &top]), &top).status(), Trusted);
    team.dispute(&top);
    assert!(!by_name(&team.site(), &top).summary().contains("its publisher reports"));

    let (mut team, _, top) = released();
    team.release(2, &[&entry("core/base", "next", "base 2"), &top]);
    assert_verdict(&by_name(&team.site(), &top), Refused, "which the snapshot does not list");
}

#[test]
fn an_image_that_was_never_released_is_refused_whatever_its_votes() {
    let (mut team, base, _) = released();
    let draft = entry("core/base", "draft", "base 2");
    team.endorse(&draft);
    assert_verdict(&by_digest(&team.site(), &draft), Refused, "no snapshot has listed");
    assert_eq!(by_digest(&team.tree(&[&draft]), &draft).status(), Unvouched);
    let unknown = by_digest(&team.tree(&[&base]), &entry("core/base", "", "unknown"));
    assert_verdict(&unknown, Refused, "not everybody got this image");
    // A vote in the wrong directory does not make an image known.
    let misfiled = entry("core/base", "misfiled", "base 3");
    team.say("ada", &base, Statement::Reproduction(vote(&misfiled)));
    assert!(!team.site().versions.contains_key(&(AMD64, misfiled.name, misfiled.image)));
}

#[test]
fn going_back_to_an_image_is_a_rollback_only_after_a_newer_release_of_the_package() {
    let (mut team, base, top) = released();
    let next = entry("core/base", "next", "base 2");
    team.release(2, &[&top]);
    assert_eq!(by_name(&team.tree(&[&base]), &base).status(), Unvouched);
    team.release(3, &[&next]);
    assert_verdict(&by_name(&team.tree(&[&base]), &base), Refused, "a rollback: snapshot 3");
    assert_eq!(by_digest(&team.tree(&[&base]), &base).status(), Replaced);
    let again = entry("core/base", "again", "base 1");
    team.release(4, &[&again]);
    assert_eq!(by_name(&team.tree(&[&base]), &base).status(), Unvouched);
}

#[test]
fn only_the_image_in_force_needs_fresh_votes() {
    let (mut team, base, _) = released();
    let next = entry("core/base", "next", "base 2");
    team.now += 101 * DAY;
    let renewed = Snapshot { created: team.now, expires: team.now + DAY, ..snapshot(2, &[&base]) };
    team.sign(&TWO, renewed.clone());
    assert_eq!(by_digest(&team.tree(&[&base]), &base).status(), Unvouched);
    assert_eq!(by_digest(&team.tree(&[&next]), &base).status(), Replaced);
    team.sign(&TWO, Snapshot { number: 3, entries: vec![next], ..renewed });
    assert_eq!(by_digest(&team.tree(&[&base]), &base).status(), Replaced);
}

#[test]
fn an_objection_to_a_new_input_spares_the_image_that_was_released_without_it() {
    let (mut team, base, top) = released();
    let (tool, edited) = (entry("core/tool", "tool", "tool"), entry("core/top", "edited", "top 1"));
    team.builds(&edited, &[&base, &tool]);
    team.dispute(&tool);
    let all = team.tree(&[&base, &tool, &edited]);
    assert_eq!([by_name(&all, &top).status(), by_digest(&all, &top).status()], [Disputed, Replaced]);
    // Once that definition is released, the objection is one to the image.
    team.release(2, &[&base, &tool, &edited]);
    assert_eq!(by_digest(&team.tree(&[&base, &tool, &edited]), &top).status(), Disputed);
}

#[test]
fn an_earlier_definition_of_an_image_decides_if_it_objects_or_might() {
    let edited = entry("core/top", "edited", "top 1");
    let (mut team, base, top) = released();
    team.ledger.texts.remove(&top.definition);
    assert_verdict(&by_digest(&team.tree(&[&base, &edited]), &top), Refused, "its inputs are not known");
    let (mut team, base, top) = released();
    team.withdraw(&base);
    assert_eq!(by_digest(&team.tree(&[&edited]), &top).status(), Withdrawn);
}

#[test]
fn without_signers_a_recorded_package_is_unsigned_and_says_so_once() {
    let (team, base, top) = released();
    let all = Verdicts::of(Case { judge: None, ..team.case(&[&base, &top]) });
    assert_eq!((by_name(&all, &top).status(), by_name(&all, &top).reasons.len()), (Unsigned, 1));
    let statuses =
        ["core/top", "core/other"].map(|package| by_digest(&all, &entry(package, "", "any")).status());
    assert_eq!(statuses, [Unsigned, Refused]);
}

#[test]
fn a_vote_with_twins_that_are_not_trusted_is_void_but_stops_nothing() {
    for (honest, status) in [(&TWO[..], Trusted), (&TWO[..1], Unvouched)] {
        let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
        team.say("ada", &a, Statement::Maintainer(opinion(&a)));
        team.say("bob", &a, Statement::Review(opinion(&a)));
        team.sign(&TWO, snapshot(1, &[&a]));
        honest.iter().for_each(|id| drop(team.vote(id, &a)));
        assert!(!by_name(&team.tree(&[&a]), &a).summary().contains("twins"));
        team.say("kim", &a, Statement::Reproduction(Reproduction { twins: Some(hash("twins")), ..vote(&a) }));
        let verdict = by_name(&team.tree(&[&a]), &a);
        assert_eq!((verdict.status(), verdict.tally.votes.len()), (status, honest.len()));
    }
}

#[test]
fn a_gap_below_an_earlier_definition_could_hide_an_objection_but_a_refusal_could_not() {
    let edited = entry("core/top", "edited", "top 1");
    let (mut team, base, top) = released();
    team.ledger.texts.remove(&base.definition);
    assert_eq!(by_digest(&team.tree(&[&edited]), &top).status(), Refused);
    team.builds(&top, &[&entry("core/unknown", "", "")]);
    assert_eq!(by_digest(&team.tree(&[&edited]), &top).status(), Unvouched);
}

#[test]
fn a_recorded_image_is_judged_as_the_current_one() {
    let (team, base, _) = released();
    let (mut case, broken) = (team.case(&[&base]), entry("core/broken", "", "broken"));
    case.packages[0].recorded.insert(broken.name.clone(), broken.image);
    let all = Verdicts::of(case);
    assert_eq!(by_digest(&all, &base).status(), Trusted);
    assert_verdict(&by_digest(&all, &broken), Refused, "its definition cannot be read");
}

#[test]
fn images_that_name_each_other_are_refused() {
    let (mut team, base, top) = released();
    team.builds(&base, &[&top]);
    assert_eq!(by_name(&team.site(), &top).status(), Refused);
    team.release(2, &[]);
    assert_eq!(by_digest(&team.site(), &top).status(), Refused);
}

#[test]
fn only_the_image_of_the_last_release_is_spared_and_only_an_objection_to_an_input() {
    let (tool, edited) = (entry("core/tool", "tool", "tool"), entry("core/top", "edited", "top 1"));
    for last in [edited.clone(), entry("core/top", "next", "top 2")] {
        let (mut team, base, top) = released();
        team.builds(&edited, &[&tool]);
        team.release(2, &[&base, &tool, &last]);
        team.withdraw(&tool);
        assert_eq!(by_digest(&team.tree(&[&base, &tool, &edited]), &top).status(), Withdrawn);
    }
    let (mut team, base, top) = released();
    team.dispute(&edited);
    assert_eq!(by_digest(&team.tree(&[&base, &edited]), &top).status(), Disputed);
}

#[test]
fn a_dispute_below_any_released_definition_of_an_older_image_counts() {
    let (mut team, base, top) = released();
    let (tool, edited) = (entry("core/tool", "tool", "tool"), entry("core/top", "edited", "top 1"));
    team.builds(&edited, &[&tool]);
    team.release(2, &[&base, &tool, &edited]);
    team.release(3, &[&base]);
    team.dispute(&tool);
    assert_eq!(by_digest(&team.site(), &top).status(), Disputed);
}

#[test]
fn a_withdrawn_image_is_called_neither_replaced_nor_a_rollback() {
    let (mut team, base, _) = released();
    team.release(2, &[&entry("core/base", "next", "base 2")]);
    team.withdraw(&base);
    assert_eq!(by_digest(&team.site(), &base).reasons, ["withdrawn: a leak"]);
    assert!(!by_name(&team.tree(&[&base]), &base).summary().contains("rollback"));
}

#[test]
fn a_current_image_rests_on_the_current_definition_of_its_input() {
    let (mut team, _, top) = released();
    let edited = entry("core/base", "edited", "base 1");
    team.vote("ada", &edited);
    let all = team.tree(&[&edited, &top]);
    assert_eq!(by_name(&all, &top).status(), Unvouched);
    let versions = &all.versions[&(AMD64, edited.name, edited.image)];
    assert_eq!(versions.get(&(edited.version, edited.definition)), Some(&None));
}
