//! What a quorum has released or ended, under roots that no longer count its signatures.

use crate::team::*;
use cairn_trust::directory::{WITHDRAWALS, signature_directory};
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Reinstatement, Settlement, Snapshot, Statement};
use cairn_trust::subject::Subject;
use cairn_trust::verdict::Status::*;

const ALL: [&str; 3] = ["ada", "bob", "eve"];

fn raise_threshold(team: &Team) {
    team.change_policy(2, "threshold=2", "threshold=3");
}

#[test]
fn a_release_that_loses_a_signer_still_supersedes_the_one_before() {
    let mut team = Team::released();
    team.update();
    team.subjects().iter().for_each(|subject| team.endorse(subject));
    team.sign_snapshot(&["ada", "eve"], team.snapshot(2));
    team.record_past(1);
    team.write_person("eve", "'reproducer','root'", "");
    team.sign_root(2, &TWO);
    assert_verdict(&team.client().verdict(&name(BASE)), Unvouched, "snapshot 2: 1 of 2 maintainers");
    assert_eq!(team.gate().judge().expect("signers").releases().count(), 2);
    team = team.with_packages();
    assert_verdict(&team.gate().verdict(&name(BASE)), Refused, "a rollback: snapshot 2");
}

#[test]
fn a_recorded_release_keeps_its_place_before_later_ones() {
    let mut team = Team::released();
    raise_threshold(&team);
    team.update();
    team.release(2);
    team.sign_snapshot(&ALL, team.snapshot(2));
    let client = team.client();
    let history = client.judge().expect("signers").releases();
    assert_eq!(Vec::from_iter(history.map(|one| one.number)), [1, 2]);
    assert_eq!(client.verdict_on(&name(TOP), image("top 1")).status(), Replaced);
    assert_verdict(&team.with_packages().gate().verdict(&name(BASE)), Refused, "a rollback: snapshot 2");
}

#[test]
fn a_recorded_release_cannot_be_swapped_for_another_of_its_number() {
    let mut team = Team::released();
    raise_threshold(&team);
    team.remove("snapshots/1");
    team.change_policy(3, "snapshot-days=30", "snapshot-days=40");
    team.update();
    team.release(1);
    assert_eq!(team.gate().judge().expect("signers").last_complete(), None);
    assert!(
        std::fs::read_to_string(team.path("trust/past.txt")).expect("the past").starts_with("released 1 ")
    );
}

#[test]
fn the_objections_of_a_release_outlast_its_signers_until_the_next_one() {
    let mut team = Team::released();
    let objections = [Objection::new(&entry(&team.subject(TOP)), Ground::Withdrawal("a leak"))].into();
    team.remembering();
    team.sign_snapshot(&["bob", "eve"], Snapshot { objections, ..team.snapshot(2) });
    team.record_past(1);
    ["bob", "eve"].iter().for_each(|person| team.write_person(person, "'reviewer','reproducer','root'", ""));
    team.write_person("kim", "'maintainer'", "");
    team.sign_root(2, &TWO);
    team.sign_snapshot(&["ada"], team.snapshot(3));
    assert_eq!([team.gate(), team.remembering()].each_ref().map(statuses), [[Unvouched, Withdrawn]; 2]);
    team.sign_snapshot(&["kim"], team.snapshot(3));
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.now += 31 * cairn_core::date::DAY;
    let gate = team.gate();
    assert_eq!(statuses(&gate), [Refused; 2], "an expired snapshot does not bring them back");
    assert_eq!(gate.judge().expect("signers").last_complete().map(|last| last.number), Some(3));
}

#[test]
fn nobody_skips_ahead_of_a_recorded_release_alone() {
    let team = Team::released();
    raise_threshold(&team);
    let objections = [Objection::new(&entry(&team.subject(TOP)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(5000) });
    assert_eq!(statuses(&team.gate()), [Unvouched; 2]);
}

#[test]
fn a_higher_threshold_keeps_ended_withdrawals_ended_and_open_ones_open() {
    let team = Team::released();
    for (package, people) in [(BASE, &TWO[..]), (TOP, &TWO[..1])] {
        let subject = team.subject(package);
        let (ends, images) =
            ([team.withdraw("eve", &subject).statement].into(), [entry(&subject).image].into());
        let said = Statement::Reinstatement(Reinstatement { ends, images, timestamp: team.now });
        people.iter().for_each(|person| drop(team.sign(person, WITHDRAWALS, &said)));
    }
    raise_threshold(&team);
    team.sign_snapshot(&ALL, team.snapshot(2));
    assert_eq!(statuses(&team.client()), [Trusted, Withdrawn]);
}

#[test]
fn a_higher_threshold_keeps_settled_disputes_settled_and_open_ones_open() {
    let team = Team::released();
    for (package, roots) in [(BASE, &TWO[..]), (TOP, &TWO[..1])] {
        let subject = team.subject(package);
        let dispute = team.dispute(&subject);
        roots.iter().for_each(|root| drop(team.settle(root, &subject, &dispute)));
    }
    team.record_past(1);
    team.sign_root_with_threshold(2, &ALL, 3);
    assert_eq!(statuses(&team.client()), [Trusted, Disputed]);
}

#[test]
fn a_settlement_cannot_add_a_line_of_its_own_to_the_past() {
    let team = Team::released();
    let base = team.subject(BASE);
    let (definition, platform, image) = (base.definition, entry(&base).platform, entry(&base).image);
    let settles = [format!("kim\nreleased 9 {image}")].into();
    let said =
        Statement::Settlement(Settlement { definition, platform, image, settles, timestamp: team.now });
    TWO.iter().for_each(|root| drop(team.sign_about(root, &base, &said)));
    raise_threshold(&team);
    team.sign_snapshot(&ALL, team.snapshot(2));
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
}

#[test]
fn a_client_keeps_the_objections_of_a_release_that_an_older_root_did_not_record() {
    let team = Team::released();
    team.sign_snapshot(&["kim"], team.snapshot(1));
    let objections = [Objection::new(&entry(&team.subject(TOP)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["bob", "eve"], Snapshot { objections, ..team.snapshot(2) });
    team.remembering();
    ["bob", "eve"].iter().for_each(|person| team.write_person(person, "'reviewer','reproducer','root'", ""));
    team.write_person("kim", "'maintainer'", "");
    team.sign_root(2, &TWO);
    assert_eq!(statuses(&team.remembering()), [Refused, Withdrawn]);
}

#[test]
fn a_settlement_that_never_counted_is_not_recorded() {
    let team = Team::released();
    let (base, top) = (team.subject(BASE), team.subject(TOP));
    let dispute = team.dispute(&base);
    // These go into the directory of another package.
    let misplaced = Subject { name: top.name, ..base };
    TWO.iter().for_each(|root| drop(team.settle(root, &misplaced, &dispute)));
    std::fs::rename(
        team.path(&signature_directory(&misplaced.name, &misplaced.definition)),
        team.path(&signature_directory(&misplaced.name, &image("another definition"))),
    )
    .expect("a move");
    raise_threshold(&team);
    assert_eq!(statuses(&team.gate()), [Disputed; 2]);
}
