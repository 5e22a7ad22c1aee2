//! Rule 7.

use crate::ledger::*;
use Status::{Refused, Trusted, Unvouched, Withdrawn};

fn released() -> (Team, Entry) {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    team.release(1, &[&a]);
    (team, a)
}

fn withdrawing(number: i64, entry: &Entry) -> Snapshot {
    Snapshot {
        objections: [Objection::new(entry, Ground::Withdrawal("a leak"))].into(),
        ..snapshot(number, &[])
    }
}

#[test]
fn a_snapshot_counts_from_a_day_before_it_was_made_until_either_of_its_ends() {
    for (created, expires, status) in [
        (NOW + DAY, NOW + 9 * DAY, Trusted),
        (NOW + DAY + 1, NOW + 9 * DAY, Refused),
        (NOW - 30 * DAY, NOW + 1, Trusted),
        (NOW - 30 * DAY - 1, NOW + 1, Refused),
        (NOW - 1, NOW, Refused),
    ] {
        let (mut team, a) = released();
        team.sign(&TWO, Snapshot { created, expires, ..snapshot(2, &[&a]) });
        assert_eq!(team.verdict(&a).status(), status, "{created} {expires}");
    }
}

#[test]
fn the_reason_is_that_of_the_complete_or_remembered_snapshot_of_a_number() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    team.endorse(&a);
    let expired = Snapshot { created: NOW - 9, expires: NOW, ..snapshot(1, &[&a]) };
    team.sign(&[], snapshot(1, &[]));
    assert_verdict(&team.verdict(&a), Unvouched, "0 of 2 maintainers");
    let first = team.sign(&["ada"], snapshot(1, &[&a]));
    team.sign(&["bob"], Snapshot { created: NOW - 1, ..snapshot(1, &[&a]) });
    team.seen = Some(first);
    assert_verdict(&team.verdict(&a), Refused, "1 of 2 maintainers");

    let mut team = Team::new();
    team.sign(&TWO, expired);
    team.sign(&["ada"], snapshot(1, &[&a]));
    assert!(team.judge().fresh.is_err_and(|why| why.to_string().contains("it expired")));
}

#[test]
fn of_two_complete_snapshots_with_one_number_only_a_remembered_one_counts() {
    let (mut team, a) = released();
    let second = team.sign(&TWO, Snapshot { created: NOW - 1, ..snapshot(1, &[&a]) });
    assert_verdict(&team.verdict(&a), Refused, "two versions");
    team.seen = Some(second);
    assert_eq!(team.verdict(&a).status(), Trusted);
}

#[test]
fn a_complete_snapshot_ends_the_objections_before_it() {
    let (mut team, a) = released();
    team.seen = Some(team.sign(&TWO, withdrawing(2, &a)));
    assert_verdict(&team.verdict(&a), Withdrawn, "a leak");
    team.sign(&TWO, snapshot(3, &[&a]));
    assert_eq!(team.verdict(&a).status(), Trusted);
}

#[test]
fn the_newest_release_that_is_known_by_its_hash_keeps_its_objections() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    let (first, second) = (team.sign(&[], snapshot(1, &[&a])), team.sign(&[], withdrawing(2, &a)));
    for (seen, recorded) in [(first, second), (second, first)] {
        (team.seen, team.ledger.past) = (Some(seen), Past([past::released(recorded)].into()));
        assert_eq!(team.verdict(&a).status(), Withdrawn);
    }
    // Another snapshot of its number does not supersede it.
    team.sign(&TWO, snapshot(2, &[&a]));
    assert_eq!(team.verdict(&a).status(), Withdrawn);
}

#[test]
fn a_signer_is_a_maintainer_who_signed_a_snapshot_of_that_number() {
    let (ledger, first) = (Team::new().ledger, Statement::Snapshot(snapshot(1, &[])));
    let signer =
        |id, number| freshness::signer(&ledger, &signed(id, first.clone()), number, NOW).map(str::to_owned);
    assert_eq!([signer("ada", 1), signer("ada", 2), signer("kim", 1)], [Some("ada".to_owned()), None, None]);
}

#[test]
fn a_pending_snapshot_counts_only_within_reach_of_the_last_release() {
    for (number, status) in [(101, Withdrawn), (102, Trusted)] {
        let (mut team, a) = released();
        team.sign(&["ada"], withdrawing(number, &a));
        assert_eq!(team.verdict(&a).status(), status);
    }
}

#[test]
fn a_recorded_release_stands_in_only_while_no_snapshot_is_in_force() {
    let (mut team, a) = released();
    team.ledger.past = Past([past::released(team.sign(&[], withdrawing(1, &a)))].into());
    assert_eq!(team.verdict(&a).status(), Trusted);
}
