//! Which snapshot is in force, and what follows if none is.

use crate::team::*;
use cairn_core::date::DAY;
use cairn_trust::statement::Snapshot;
use cairn_trust::verdict::Status::*;

#[test]
fn before_the_first_complete_snapshot_only_signatures_are_missing() {
    let team = Team::new().with_packages();
    team.subjects().iter().for_each(|subject| team.endorse(subject));
    assert_verdict(&team.gate().verdict(&name(BASE)), Unvouched, "there is no snapshot");
    team.sign_snapshot(&["ada", "kim"], team.snapshot(1));
    assert_verdict(&team.gate().verdict(&name(BASE)), Unvouched, "1 of 2 maintainers");
}

#[test]
fn an_expired_snapshot_refuses_current_and_older_images() {
    let mut team = Team::released();
    team.update();
    team.release(2);
    team.now += 31 * DAY;
    // A half-signed successor must not turn this into missing signatures.
    team.sign_snapshot(&["ada"], team.snapshot(3));
    for gate in [team.gate(), team.client()] {
        assert_verdict(&gate.verdict(&name(BASE)), Refused, "it expired");
        assert_verdict(&gate.verdict_on(&name(BASE), image("base 1")), Refused, "it expired");
        assert_eq!(gate.judge().expect("signers").last_complete().map(|last| last.number), Some(2));
    }
}

#[test]
fn an_abandoned_draft_does_not_make_an_expiry_look_like_an_attack() {
    let mut team = Team::released();
    for earlier in 1..=4 {
        team.sign_snapshot(&["eve"], Snapshot { created: team.now - earlier, ..team.snapshot(1) });
    }
    team.remembering();
    team.now += 31 * DAY;
    assert_eq!(team.remembering().verdict(&name(BASE)).reasons, ["snapshot 1: it expired"]);
}

#[test]
fn a_pending_snapshot_neither_stops_a_release_nor_makes_one() {
    let mut team = Team::released();
    team.sign_snapshot(&["ada"], team.snapshot(2));
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.update();
    team.subjects().iter().for_each(|subject| team.endorse(subject));
    team.sign_snapshot(&["ada"], team.snapshot(3));
    assert_eq!(statuses(&team.gate()), [Unvouched; 2]);
    assert_eq!(team.client().recorded()[&name(BASE)], image("base 1"));
}

#[test]
fn deleting_snapshots_is_noticed_by_a_machine_that_has_seen_them() {
    let team = Team::released();
    team.release(2);
    team.remembering();
    team.remove("snapshots/2");
    assert_verdict(&team.remembering().verdict(&name(BASE)), Refused, "older than 2");
    team.remove("snapshots");
    assert_verdict(&team.remembering().verdict(&name(BASE)), Refused, "snapshot 2 was seen here before");
}

#[test]
fn taking_a_signature_off_the_newest_snapshot_does_not_bring_back_the_one_before() {
    let team = Team::released();
    team.release(2);
    team.remembering();
    team.remove("snapshots/2");
    team.sign_snapshot(&["ada"], team.snapshot(2));
    let gate = team.remembering();
    assert_verdict(&gate.verdict(&name(BASE)), Refused, "older than 2");
    assert_eq!(gate.judge().expect("signers").last_complete().map(|last| last.number), Some(2));
}

#[test]
fn two_complete_snapshots_of_one_number_void_each_other() {
    let team = Team::released();
    team.sign_snapshot(&["bob", "eve"], Snapshot { created: team.now - 1, ..team.snapshot(1) });
    assert_verdict(&team.gate().verdict(&name(BASE)), Refused, "exists in two versions");
}

#[test]
fn a_history_that_cannot_be_read_might_hide_a_rollback() {
    let mut team = Team::released();
    team.release(2);
    team.write("snapshots/1/directory.sig/file", "");
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.update();
    assert_verdict(&team.gate().verdict(&name(BASE)), Refused, "the snapshots cannot be read");
}

#[test]
fn only_the_votes_for_a_replaced_image_may_grow_old() {
    let mut team = Team::released();
    team.update();
    team.release(2);
    team.now += 101 * DAY;
    team.sign_snapshot(&TWO, team.snapshot(3));
    let gate = team.gate();
    assert_eq!(statuses(&gate), [Unvouched; 2]);
    assert!(gate.verdict(&name(BASE)).ignored.iter().any(|why| why.contains("older than the policy allows")));
    // Asking by digest must not get round the age of the votes.
    assert_eq!(gate.verdict_on(&name(BASE), image("base 2")).status(), Unvouched);
    assert_eq!(gate.verdict_on(&name(BASE), image("base 1")).status(), Replaced);
    team.define(BASE, &format!("# A comment.\n{SCRATCH}"));
    assert_eq!(team.gate().verdict_on(&name(BASE), image("base 2")).status(), Replaced);
}
