//! Packages that leave the tree.

use crate::team::*;
use cairn_core::platform::Platform;
use cairn_trust::bundle::DROPPED;
use cairn_trust::inputs;
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Snapshot};
use cairn_trust::verdict::Status::{self, *};

/// The second top does without the base, which is then deleted. Also returns how a snapshot says so.
fn without_base() -> (Team, Objection) {
    let mut team = Team::released();
    let removal = Objection::new(&entry(&team.subject(BASE)), Ground::Removal);
    team.add(TOP, SCRATCH, "top 2");
    team.release(2);
    team.remove("packages/core/base");
    (team, removal)
}

/// Of the first images, in the tree and for a client.
#[track_caller]
fn assert_first_images(team: &Team, expected: Status) {
    for gate in [team.gate(), team.client()] {
        for (package, word) in [(BASE, "base 1"), (TOP, "top 1")] {
            assert_eq!(gate.verdict_on(&name(package), image(word)).status(), expected, "{word}");
        }
    }
}

#[test]
fn a_removal_without_a_quorum_takes_nothing_from_users() {
    let (team, removal) = without_base();
    team.sign_snapshot(&["ada"], Snapshot { objections: [removal].into(), ..team.snapshot(3) });
    let mut bundle = team.bundle();
    bundle.files.insert(DROPPED.to_owned(), format!("{BASE}\n").into_bytes());
    assert_eq!(statuses(&team.client_of(&bundle)), [Trusted; 2]);
}

#[test]
fn a_removed_tool_leaves_what_was_built_with_it_replaced() {
    let (team, removal) = without_base();
    team.sign_snapshot(&TWO, Snapshot { objections: [removal].into(), ..team.snapshot(3) });
    team.release(4);
    assert_first_images(&team, Replaced);
    assert_verdict(&team.client().verdict(&name(BASE)), Refused, "snapshot 4 does not list this package");
}

#[test]
fn a_removal_that_an_earlier_release_signed_stays_a_withdrawal() {
    let (mut team, _) = without_base();
    team.sign_snapshot(&["ada"], team.snapshot(3));
    assert_first_images(&team, Withdrawn);
    team.release(3);
    team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
    team.release(4);
    assert_first_images(&team, Withdrawn);
}

#[test]
fn a_disputed_update_of_a_tool_spares_the_released_image_that_it_gives_again() {
    let mut team = Team::released();
    team.update();
    team.record(Platform::Amd64, TOP, "top 1");
    team.dispute(&team.subject(BASE));
    let gate = team.gate();
    assert_eq!(statuses(&gate), [Disputed; 2]);
    assert_eq!(gate.verdict_on(&name(TOP), image("top 1")).status(), Replaced);
}

#[test]
fn a_removal_is_no_bad_news() {
    let (team, removal) = without_base();
    team.sign_snapshot(&["ada"], Snapshot { objections: [removal.clone()].into(), ..team.snapshot(3) });
    assert_eq!(team.remembering().judge().expect("signers").named, []);
    assert!(!team.path("trust.objections").exists());
    team.sign_snapshot(&TWO, Snapshot { objections: [removal].into(), ..team.snapshot(3) });
    assert_verdict(&team.gate().verdict_on(&name(BASE), image("base 1")), Replaced, "has no current image");
}

#[test]
fn an_old_removal_withdraws_the_images_before_it_even_if_they_are_restored() {
    let (mut team, _) = without_base();
    team.release(3);
    assert_verdict(&team.client().verdict(&name(BASE)), Withdrawn, "withdrawn in snapshot 3");
    team.add(BASE, SCRATCH, "base 1");
    assert_verdict(&team.gate().verdict(&name(BASE)), Withdrawn, "withdrawn in snapshot 3");
}

#[test]
fn an_old_removal_spares_the_images_that_are_released_after_it() {
    let (mut team, _) = without_base();
    team.release(3);
    for number in [4, 5] {
        team.add(BASE, &format!("{SCRATCH}\nLABEL version={number}"), &format!("base {number}"));
        team.release(number);
    }
    assert_eq!(team.gate().verdict_on(&name(BASE), image("base 4")).status(), Replaced);
}

#[test]
fn only_a_later_snapshot_can_remove_a_package() {
    let (team, _) = without_base();
    team.sign_snapshot(&["eve"], team.snapshot(2));
    assert_eq!(statuses(&team.client()), [Trusted; 2]);
}

#[test]
fn a_package_that_is_left_out_for_an_objection_to_it_keeps_its_older_images() {
    for (objection, status) in [
        ("new", Replaced),
        ("new, without the text of its definition", Replaced),
        ("repeated dispute", Replaced),
        ("to an update", Replaced),
        ("to another package", Withdrawn),
        ("repeated, to an update", Withdrawn),
    ] {
        let mut team = Team::released();
        team.update();
        let (top, before) = (team.subject(TOP), team.snapshot(2));
        let after = Snapshot { entries: vec![entry(&team.subject(BASE))], ..team.snapshot(3) };
        team.add(TOP, &format!("{FROM_BASE}\nLABEL version=3"), "top 3");
        let update = team.subject(TOP);
        team.write(&inputs::path(&update.definition), update.text.as_bytes());
        let objections = match objection {
            "repeated dispute" => named_dissent(&top, &team.dispute(&top)),
            "to another package" => [Objection::new(&after.entries[0], Ground::Withdrawal("a leak"))].into(),
            _ if objection.ends_with("update") => named_dissent(&update, &team.dispute(&update)),
            _ => [Objection::new(&entry(&top), Ground::Withdrawal("a leak"))].into(),
        };
        if objection.contains("without the text") {
            team.remove(&inputs::path(&top.definition));
        }
        let earlier = if objection.starts_with("repeated") { objections.clone() } else { Default::default() };
        team.sign_snapshot(&TWO, Snapshot { objections: earlier, ..before });
        team.sign_snapshot(&TWO, Snapshot { objections, ..after });
        assert_eq!(team.gate().verdict_on(&top.name, image("top 1")).status(), status, "{objection}");
    }
}

#[test]
fn restoring_a_removed_package_is_no_rollback() {
    let (mut team, removal) = without_base();
    team.sign_snapshot(&TWO, Snapshot { objections: [removal].into(), ..team.snapshot(3) });
    team.add(BASE, SCRATCH, "base 1");
    assert_eq!(team.gate().verdict(&name(BASE)).status(), Unvouched);
}
