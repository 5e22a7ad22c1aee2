//! Disputes and withdrawals follow the image.

use crate::ledger::*;
use Status::{Disputed, Trusted, Withdrawn};
use cairn_rules::statement::{Reinstatement, Withdrawal};

/// One image under two definitions and names.
fn twice() -> (Team, Entry, Entry) {
    (Team::new(), entry("core/old", "old", "1"), entry("core/new", "new", "1"))
}

#[test]
fn a_dispute_ties_its_image_only_if_its_key_counts_and_it_is_filed_under_its_definition() {
    for (id, said_of, ties) in [("kim", "old", true), ("old", "old", false), ("kim", "another", false)] {
        let (mut team, old, new) = twice();
        team.say(id, &old, Statement::Dispute(dispute(&entry("core/old", said_of, "1"))));
        let judge = team.judge();
        assert_eq!(judge.related(&new).expect("ties").len(), usize::from(ties), "{id} {said_of}");
        assert_eq!(judge.related(&old), Ok(Vec::new()));
    }
}

#[test]
fn a_release_ties_its_image_only_to_a_definition_that_is_in_doubt() {
    let (mut team, old, new) = twice();
    team.release(1, &[&old]);
    assert_eq!(team.judge().related(&new), Ok(Vec::new()));
    // A withdrawal is about the image, and casts no doubt on the definition.
    team.withdraw(&old);
    assert_eq!(team.judge().related(&new), Ok(Vec::new()));
    team.vote("kim", &entry("core/old", "old", "2"));
    assert_eq!(team.judge().related(&new), Ok(vec![old]));
}

#[test]
fn a_snapshot_ties_an_image_to_the_package_that_has_signatures_for_the_definition() {
    for (ground, tied) in [(Ground::DisputedImage, 1), (Ground::Dissent("kim"), 0)] {
        let (mut team, old, new) = twice();
        for word in ["a", "b", "c", "d"] {
            team.endorse(&entry("core/other", word, "2"));
        }
        team.endorse(&old);
        team.sign(
            &["ada"],
            Snapshot { objections: [Objection::new(&old, ground)].into(), ..snapshot(1, &[]) },
        );
        assert_eq!(team.judge().related(&new), Ok(vec![old; tied]));
    }
}

#[test]
fn a_definition_is_related_once_however_it_is_tied() {
    let (mut team, old, new) = (Team::new(), entry("core/a", "old", "1"), entry("core/a", "new", "1"));
    let objections =
        [Objection::new(&old, Ground::DisputedImage), Objection::dissent(&old, "kim", hash(""))].into();
    team.sign(&TWO, snapshot(1, &[&old]));
    team.sign(&["ada"], Snapshot { objections, ..snapshot(2, &[]) });
    assert_eq!(team.judge().related(&new), Ok(vec![old]));
    assert_verdict(&team.verdict(&new), Disputed, "another definition");
}

#[test]
fn a_withdrawal_ends_when_two_maintainers_name_it_and_the_image() {
    let (a, b) = (entry("core/a", "a", "1"), entry("core/b", "b", "2"));
    let both = signed(
        "eve",
        Statement::Withdrawal(Withdrawal { entries: vec![a.clone(), b.clone()], ..withdrawal(&a) }),
    );
    for (people, ends, status) in [
        (TWO, both.digest, Trusted),
        (TWO, hash("another"), Withdrawn),
        (["ada", "kim"], both.digest, Withdrawn),
    ] {
        let mut team = Team::new();
        team.release(1, &[&a, &b]);
        let said = Reinstatement { ends: [ends].into(), images: [a.image].into(), timestamp: NOW };
        team.ledger.withdrawals =
            Vec::from(people.map(|id| signed(id, Statement::Reinstatement(said.clone()))));
        team.ledger.withdrawals.push(both.clone());
        assert_eq!([&a, &b].map(|one| team.verdict(one).status()), [status, Withdrawn]);
        assert_eq!(
            [a.image, b.image].map(|image| team.judge().names_withdrawn(image)),
            [status == Withdrawn, true]
        );
        assert_eq!(
            withdrawals::ended(&team.ledger),
            vec![(both.digest, a.image); usize::from(status == Trusted)]
        );
    }
}

#[test]
fn only_a_maintainer_withdraws_and_the_order_of_files_does_not_choose_the_reason() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    team.ledger.withdrawals = [("kim", "a"), ("ada", "c"), ("bob", "b")]
        .map(|(id, reason)| {
            signed(id, Statement::Withdrawal(Withdrawal { reason: reason.into(), ..withdrawal(&a) }))
        })
        .into();
    assert_eq!(team.judge().named, [Objection::new(&a, Ground::Withdrawal("b"))]);
}
