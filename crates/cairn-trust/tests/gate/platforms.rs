//! Two platforms: what they share, and the indexes and tags that join them.

use crate::team::*;
use cairn_core::platform::Platform::{Amd64, Arm64};
use cairn_core::platform::TWINS;
use cairn_trust::index::{self, Images};
use cairn_trust::statement::{Reproduction, Statement};
use cairn_trust::verdict::Status::*;

/// Both packages on both platforms. Nothing is signed yet.
fn ported() -> Team {
    let mut team = Team::new().with_packages();
    team.record(Arm64, BASE, "arm base 1");
    team.record(Arm64, TOP, "arm top 1");
    team
}

#[test]
fn a_dispute_on_one_platform_leaves_the_other_alone() {
    let team = ported();
    team.release(1);
    team.dispute(&team.subject_on(Arm64, BASE));
    for gate in [team.gate(), team.client()] {
        assert_eq!([Amd64, Arm64].map(|on| statuses(gate.on(on))), [[Trusted; 2], [Disputed; 2]]);
        assert_eq!(gate.verdict_on(&name(TOP), image("arm top 1")).status(), Refused);
        assert_eq!(statuses(&gate.clone().into_platform(Amd64)), [Trusted; 2]);
        assert_eq!(statuses(&gate.into_platform(Arm64)), [Disputed; 2]);
    }
}

#[test]
fn an_arm64_image_falls_with_the_amd64_image_that_built_it() {
    let mut team = ported();
    team.define(TOP, "FROM --platform=linux/amd64 core/base AS compiler\nFROM scratch AS package\nCOPY --from=compiler / /");
    team.release(1);
    let compiler = team.subject(BASE);
    assert_eq!(statuses(team.gate().on(Arm64)), [Trusted; 2]);
    let dispute = team.dispute(&compiler);
    assert_eq!(statuses(team.gate().on(Arm64)), [Trusted, Disputed]);
    team.remove(&dispute.path);

    team.update();
    team.record(Arm64, TOP, "arm top 2");
    team.release(2);
    team.dispute(&compiler);
    let gate = team.gate().into_platform(Arm64);
    assert_eq!(statuses(&gate), [Trusted; 2]);
    assert_eq!(gate.verdict_on(&name(TOP), image("arm top 1")).status(), Disputed);
}

#[test]
fn a_vote_counts_only_if_the_twins_that_it_was_built_with_are_trusted() {
    for (platform, twins, has_spare_vote, status) in [
        (Arm64, "twins", false, Trusted),
        (Arm64, "other twins", false, Unvouched),
        // One person cannot stop an image by naming bad twins.
        (Arm64, "other twins", true, Trusted),
        (Amd64, "twins", false, Unvouched),
    ] {
        let mut team = ported();
        team.add(TWINS, SCRATCH, "twins");
        team.release(1);
        let base = team.subject_on(platform, BASE);
        team.remove(&team.vote("bob", &base).path);
        let vote = Reproduction { twins: Some(image(twins)), ..team.reproduction(&base) };
        team.sign_about("bob", &base, &Statement::Reproduction(vote));
        if has_spare_vote {
            team.vote("kim", &base);
        }
        assert_eq!(team.gate().on(platform).verdict(&base.name).status(), status, "{platform} {twins}");
    }
}

#[test]
fn an_image_of_unknown_platform_is_judged_where_it_is_known() {
    let mut team = ported();
    team.record(Arm64, TOP, "top 1");
    team.release(1);
    let anywhere =
        |team: &Team, package, word| team.gate().verdict_anywhere(&name(package), image(word)).status();
    assert_eq!(anywhere(&team, BASE, "arm base 1"), Trusted);
    assert_eq!(anywhere(&team, BASE, "unknown"), Refused);
    // Both platforms have this image. The better verdict counts, unless the other is an objection.
    let top = team.subject_on(Arm64, TOP);
    team.remove(&team.vote("bob", &top).path);
    assert_eq!(anywhere(&team, TOP, "top 1"), Trusted);
    team.dispute(&top);
    assert_eq!(anywhere(&team, TOP, "top 1"), Disputed);
    team.update();
    team.record(Arm64, BASE, "arm base 2");
    assert_eq!(anywhere(&team, BASE, "arm base 1"), Replaced);
    assert_eq!(anywhere(&team, BASE, "arm base 2"), Unvouched);

    let mut unsigned = Team::without_signers().with_packages();
    unsigned.define("core/arm", SCRATCH);
    unsigned.record(Arm64, "core/arm", "only arm64");
    assert_eq!(anywhere(&unsigned, "core/arm", "only arm64"), Unsigned);
}

#[test]
fn an_index_is_as_good_as_its_worst_image() {
    let team = ported();
    team.release(1);
    team.vote("kim", &team.subject(TOP));
    let images = team.gate().current_images(&name(TOP));
    let verdict = team.gate().verdict_on_index(&name(TOP), &images);
    assert_verdict(&verdict, Trusted, "rebuilt by ada, bob, kim");
    assert!(verdict.reasons.is_empty());
    assert_eq!(team.gate().verdict_on_index(&name(TOP), &Images::new()).status(), Refused);
    team.withdraw("eve", &team.subject_on(Arm64, BASE));
    assert_verdict(&team.gate().verdict_on_index(&name(TOP), &images), Withdrawn, "image for linux/arm64");
}

#[test]
fn a_tag_that_serves_anything_but_the_release_is_refused() {
    let team = ported();
    team.release(1);
    let gate = team.client();
    let both = |arm64| index::of_manifests([(Amd64, "top 1"), (Arm64, arm64)]);
    for (served, status) in [
        (b"top 1".to_vec(), Trusted),
        (b"base 1".to_vec(), Refused),
        (both("arm top 1"), Trusted),
        (both("other"), Refused),
    ] {
        assert_eq!(gate.verdict_on_tag(&name(TOP), &served).status(), status);
    }
}
