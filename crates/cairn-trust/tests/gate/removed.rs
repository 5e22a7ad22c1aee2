//! Packages that leave the tree, and releases that lose their signers.

use crate::team::*;
use cairn_core::platform::Platform;
use cairn_trust::bundle::DROPPED;
use cairn_trust::directory::{TrustFiles, read_root};
use cairn_trust::past::Past;
use cairn_trust::statement::{Objection, Snapshot};
use cairn_trust::verdict::Status::{self, *};

/// The second top does without the base, which is then deleted. Also returns how a snapshot says so.
fn without_base() -> (Team, Objection) {
    let mut team = Team::released();
    let removal = Objection::removal(&entry(&team.subject(BASE)));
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
    team.sign_snapshot(&["ada"], Snapshot { objections: vec![removal], ..team.snapshot(3) });
    let mut bundle = team.bundle();
    bundle.files.insert(DROPPED.to_owned(), format!("{BASE}\n").into_bytes());
    assert_eq!(statuses(&team.client_of(&bundle)), [Trusted; 2]);
}

#[test]
fn a_removed_tool_leaves_what_was_built_with_it_replaced() {
    let (team, removal) = without_base();
    team.sign_snapshot(&TWO, Snapshot { objections: vec![removal], ..team.snapshot(3) });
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
fn a_release_that_loses_a_signer_still_supersedes_the_one_before() {
    let mut team = Team::released();
    team.update();
    team.subjects().iter().for_each(|subject| team.endorse(subject));
    team.sign_snapshot(&["ada", "eve"], team.snapshot(2));
    let (evidence, files) = (team.evidence(), TrustFiles::read(&team.evidence()).expect("trust/"));
    let past = Past::under(&evidence, &read_root(&evidence, 1).expect("a root").0, files, team.now);
    team.write("trust/past.txt", Vec::from_iter(past.expect("the past").0).join("\n"));
    team.write_person("eve", "'reproducer','root'", "");
    team.sign_root(2, &TWO);
    assert_verdict(&team.client().verdict(&name(BASE)), Unvouched, "snapshot 2: 1 of 2 maintainers");
    team = team.with_packages();
    assert_verdict(&team.gate().verdict(&name(BASE)), Refused, "a rollback: snapshot 2");
}
