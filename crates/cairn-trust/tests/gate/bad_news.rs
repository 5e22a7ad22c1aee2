//! Disputes and withdrawals: what starts one, how far it reaches, and what ends it.

use crate::team::*;
use cairn_core::platform::Platform;
use cairn_trust::directory::{WITHDRAWALS, signature_directory};
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Reinstatement, Snapshot, Statement, Withdrawal};
use cairn_trust::verdict::Status::*;

fn edit_base(team: &Team) {
    team.define(BASE, &format!("# A comment.\n{SCRATCH}"));
}

#[test]
fn a_dispute_stops_all_above_it_until_enough_roots_settle_it() {
    let team = Team::released();
    let base = team.subject(BASE);
    let dispute = team.dispute(&base);
    assert_eq!([team.gate(), team.client()].each_ref().map(statuses), [[Disputed; 2]; 2]);
    assert!(!team.gate().verdict(&base.name).summary().contains("another definition"));
    team.settle("ada", &base, &dispute);
    assert_eq!(statuses(&team.gate()), [Disputed; 2]);
    team.settle("bob", &base, &dispute);
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
}

#[test]
fn editing_a_definition_ends_neither_a_dispute_nor_a_vote_for_another_image() {
    for is_vote in [false, true] {
        let team = Team::released();
        let base = team.subject(BASE);
        let dissent = if is_vote { team.vote_for("kim", &base, "other") } else { team.dispute(&base) };
        edit_base(&team);
        team.release(2);
        assert_verdict(&team.gate().verdict(&base.name), Disputed, "under another definition of core/base");
        team.settle("ada", &base, &dissent);
        team.settle("bob", &base, &dissent);
        assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    }
}

#[test]
fn renaming_a_package_does_not_end_a_dispute_of_its_image() {
    let mut team = Team::new().with_packages();
    team.dispute(&team.subject(BASE));
    team.add("core/renamed", SCRATCH, "base 1");
    team.release(1);
    assert_verdict(&team.gate().verdict(&name("core/renamed")), Disputed, "another definition of core/base");
}

#[test]
fn a_dispute_before_the_first_vote_follows_the_image_too() {
    let mut team = Team::released();
    team.update();
    team.dispute(&team.subject(BASE));
    edit_base(&team);
    assert_eq!(statuses(&team.gate()), [Disputed; 2]);
}

#[test]
fn a_released_image_stays_disputed_when_its_votes_are_deleted() {
    let team = Team::released();
    let base = team.subject(BASE);
    team.remove(&signature_directory(&base.name, &base.definition));
    team.dispute(&base);
    edit_base(&team);
    team.release(2);
    assert_eq!(statuses(&team.gate()), [Disputed; 2]);
}

#[test]
fn the_roots_decision_for_another_image_follows_the_rejected_one() {
    let mut team = Team::released();
    team.record(Platform::Amd64, BASE, "other");
    let right = team.subject(BASE);
    let vote = team.vote("kim", &right);
    team.remove(&vote.path);
    team.settle("ada", &right, &vote);
    team.settle("bob", &right, &vote);
    team.record(Platform::Amd64, BASE, "base 1");
    edit_base(&team);
    assert_verdict(&team.gate().verdict(&right.name), Disputed, "the root signers settled for");
}

#[test]
fn building_a_change_before_its_digest_is_recorded_does_not_condemn_the_release() {
    let team = Team::released();
    edit_base(&team);
    team.dispute(&team.subject(BASE));
    team.define(BASE, SCRATCH);
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
}

#[test]
fn a_snapshot_with_an_outdated_digest_does_not_condemn_the_release_that_it_is_from() {
    let mut team = Team::released();
    team.define(BASE, &format!("{SCRATCH}\nLABEL version=2"));
    team.sign_snapshot(&TWO, team.snapshot(2));
    team.update();
    team.release(3);
    assert_eq!(team.gate().verdict_on(&name(BASE), image("base 1")).status(), Replaced);
    // The same holds when those who built the new definition disagree with each other.
    team.vote_for("kim", &team.subject(BASE), "other");
    assert_eq!(team.gate().verdict_on(&name(BASE), image("base 1")).status(), Replaced);
}

#[test]
fn a_dispute_that_a_snapshot_names_outlives_its_file_and_an_edit() {
    let team = Team::new().with_packages();
    let base = team.subject(BASE);
    let dispute = team.dispute(&base);
    team.remove(&dispute.path);
    let objections = named_dissent(&base, &dispute);
    team.sign_snapshot(&["ada"], Snapshot { objections, ..team.snapshot(1) });
    assert_verdict(&team.gate().verdict(&base.name), Disputed, "kim objected");
    edit_base(&team);
    assert_verdict(&team.gate().verdict(&base.name), Disputed, "another definition of core/base");
}

#[test]
fn a_dispute_that_an_old_snapshot_names_without_its_image_follows_the_listed_one() {
    let team = Team::released();
    let base = team.subject(BASE);
    let dispute = team.dispute(&base);
    team.remove(&signature_directory(&base.name, &base.definition));
    edit_base(&team);
    let objections = [Objection::dissent(&entry(&base), "kim", dispute.statement)].into();
    team.sign_snapshot(&TWO, Snapshot { objections, ..team.snapshot(2) });
    assert_eq!(statuses(&team.gate()), [Disputed; 2]);
}

#[test]
fn unreadable_signatures_of_a_disputed_definition_do_not_clear_its_image() {
    let team = Team::released();
    let base = team.subject(BASE);
    team.dispute(&base);
    edit_base(&team);
    team.release(2);
    team.write(&format!("{}/directory.sig/file", signature_directory(&base.name, &base.definition)), "");
    assert_eq!(statuses(&team.gate()), [Refused; 2]);
}

#[test]
fn one_maintainer_withdraws_an_image_under_any_definition() {
    let team = Team::released();
    team.withdraw("kim", &team.subject(BASE));
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.withdraw("eve", &team.subject(TOP));
    assert_eq!(statuses(&team.gate()), [Trusted, Withdrawn]);
    team.withdraw("eve", &team.subject(BASE));
    edit_base(&team);
    team.release(2);
    for gate in [team.gate(), team.client()] {
        assert_verdict(&gate.verdict(&name(BASE)), Withdrawn, "withdrawn: a leak");
        assert_eq!(gate.judge().expect("signers").named.len(), 2);
    }
}

#[test]
fn all_signers_repeat_the_same_one_of_two_withdrawals_so_that_their_snapshots_agree() {
    let team = Team::released();
    let base = entry(&team.subject(BASE));
    for (person, reason) in [("ada", "second"), ("eve", "first")] {
        let said = Withdrawal { entries: vec![base.clone()], reason: reason.to_owned(), timestamp: team.now };
        team.sign(person, WITHDRAWALS, &Statement::Withdrawal(said));
    }
    assert_eq!(
        team.gate().judge().expect("signers").named,
        [Objection::new(&base, Ground::Withdrawal("first"))]
    );
}

#[test]
fn a_withdrawal_in_a_pending_snapshot_counts_at_once() {
    let team = Team::released();
    let objections = [Objection::new(&entry(&team.subject(BASE)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(2) });
    assert_eq!(statuses(&team.gate()), [Withdrawn; 2]);
}

#[test]
fn a_withdrawal_ends_only_when_enough_maintainers_name_it_and_its_image() {
    let team = Team::released();
    let withdrawal = team.withdraw("eve", &team.subject(BASE)).statement;
    for (person, ends, word, status) in [
        ("ada", withdrawal, "base 1", Withdrawn),
        ("kim", withdrawal, "base 1", Withdrawn),
        ("bob", withdrawal, "top 1", Withdrawn),
        ("bob", image("another withdrawal"), "base 1", Withdrawn),
        ("bob", withdrawal, "base 1", Trusted),
    ] {
        let said = Reinstatement { ends: [ends].into(), images: [image(word)].into(), timestamp: team.now };
        team.sign(person, WITHDRAWALS, &Statement::Reinstatement(said));
        assert_eq!(statuses(&team.gate()), [status; 2], "{person} {word}");
    }
}

#[test]
fn a_key_withdraws_nothing_outside_its_days_or_after_its_revocation() {
    let mut team = Team::released();
    let today = std::mem::replace(&mut team.now, 1);
    team.withdraw("eve", &team.subject(BASE));
    team.now = today;
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.withdraw("kim", &team.subject(BASE));
    team.write_person("kim", "'maintainer'", "revoked='2026-12-01'");
    team.sign_root(2, &TWO);
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
}
