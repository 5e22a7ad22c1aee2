//! What goes to a site while the tree would lock out some of its users.

use crate::team::*;
use cairn_core::date::DAY;
use cairn_core::platform::Platform::{Amd64, Arm64};
use cairn_trust::bundle::Bundle;
use cairn_trust::collect;
use cairn_trust::destination::{only_urgent_news, reason_to_wait};
use cairn_trust::directory::Evidence;
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Snapshot};
use cairn_trust::verdict::Status::{self, *};

fn waits(team: &Team, site: &Bundle) -> bool {
    reason_to_wait(&Evidence::Bundle(site.clone().into()), &team.gate()).is_some()
}

/// The site afterwards, if it gets less than the whole tree.
fn urgent_news(team: &Team, site: &Bundle) -> Option<Bundle> {
    let gate = only_urgent_news(&Evidence::Bundle(site.clone().into()), &team.gate())?;
    Some(collect::bundle(&gate).expect("a bundle"))
}

#[track_caller]
fn assert_users_get(team: &Team, site: &Bundle, expected: [Status; 2]) -> Bundle {
    let site = urgent_news(team, site).expect("only the news");
    let client = team.client_of(&site);
    let first = [(BASE, "base 1"), (TOP, "top 1")];
    assert_eq!(
        first.map(|(package, word)| client.verdict_on(&name(package), image(word)).status()),
        expected
    );
    assert!(waits(team, &site), "status would ask for this run again and again");
    site
}

/// A team whose images lack a third vote, and its site from before it asked for one.
fn stricter() -> (Team, Bundle) {
    let team = Team::released();
    let site = team.bundle();
    team.change_policy(2, "reproducers=2", "reproducers=3");
    (team, site)
}

#[test]
fn a_stricter_policy_waits_for_its_votes() {
    let (team, site) = stricter();
    assert!(waits(&team, &site) && urgent_news(&team, &site).is_none());
    team.subjects().iter().for_each(|subject| drop(team.vote("eve", subject)));
    assert!(!waits(&team, &site) && urgent_news(&team, &site).is_none());
}

#[test]
fn bad_news_goes_out_without_the_stricter_policy() {
    for status in [Withdrawn, Disputed] {
        let (team, site) = stricter();
        let top = team.subject(TOP);
        let _ = if status == Withdrawn { team.withdraw("eve", &top) } else { team.dispute(&top) };
        assert_users_get(&team, &site, [Trusted, status]);
    }
}

#[test]
fn a_renewal_goes_out_without_the_stricter_policy_in_the_last_two_days() {
    let (mut team, site) = stricter();
    team.now += 28 * DAY;
    team.sign_snapshot(&TWO, team.snapshot(2));
    assert!(waits(&team, &site));
    team.now += DAY;
    let site = assert_users_get(&team, &site, [Trusted; 2]);
    team.now += 10 * DAY;
    assert_eq!(statuses(&team.client_of(&site)), [Trusted; 2]);
}

#[test]
fn a_site_that_is_about_to_expire_waits_for_a_renewal_that_its_own_root_accepts() {
    let mut team = Team::released();
    let site = team.bundle();
    team.change_policy(2, "threshold=2", "threshold=3");
    team.now += 29 * DAY;
    team.sign_snapshot(&["ada"], team.snapshot(2));
    assert!(waits(&team, &site));
    team.sign_snapshot(&["bob"], team.snapshot(2));
    assert_users_get(&team, &site, [Trusted; 2]);
}

#[test]
fn the_old_policy_releases_nothing_new() {
    let (mut team, site) = stricter();
    team.withdraw("eve", &team.subject(TOP));
    team.add("core/new", SCRATCH, "new");
    team.release(2);
    let site = assert_users_get(&team, &site, [Trusted, Withdrawn]);
    assert_eq!(team.client_of(&site).verdict(&name("core/new")).status(), Refused);
}

#[test]
fn the_old_threshold_removes_nothing() {
    let mut team = Team::released();
    team.add("core/other", SCRATCH, "other");
    team.release(2);
    let site = team.bundle();
    team.change_policy(2, "threshold=2", "threshold=3");
    team.withdraw("eve", &team.subject(TOP));
    let objections = [Objection::new(&entry(&team.subject("core/other")), Ground::Removal)].into();
    team.remove("packages/core/other");
    team.sign_snapshot(&TWO, Snapshot { objections, ..team.snapshot(3) });
    let site = assert_users_get(&team, &site, [Trusted, Withdrawn]);
    assert_eq!(team.client_of(&site).verdict(&name("core/other")).status(), Trusted);
}

#[test]
fn bad_news_goes_out_without_a_disputed_release() {
    let mut team = Team::released();
    let (site, first_top) = (team.bundle(), entry(&team.subject(TOP)));
    team.update();
    team.release(2);
    team.dispute(&team.subject(BASE));
    assert!(waits(&team, &site), "the site has never had the disputed image");
    let objections = [Objection::new(&first_top, Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(3) });
    assert_users_get(&team, &site, [Trusted, Withdrawn]);
}

#[test]
fn a_revocation_never_waits() {
    let (team, site) = stricter();
    team.write_person("kim", "'reproducer'", "revoked='2026-12-01'");
    team.sign_root(3, &TWO);
    assert!(!waits(&team, &site) && urgent_news(&team, &site).is_none());
}

#[test]
fn a_root_that_is_about_to_expire_is_not_kept() {
    let mut team = Team::released();
    team.now += 364 * DAY;
    team.release(2);
    let site = team.bundle();
    team.remove(&team.vote("bob", &team.subject(TOP)).path);
    assert!(waits(&team, &site), "without a new root, publishing does not help");
    team.change_policy(2, "reproducers=2", "reproducers=3");
    assert!(!waits(&team, &site) && urgent_news(&team, &site).is_none());
}

#[test]
fn a_site_cannot_make_the_publisher_keep_a_root_of_its_own() {
    let (team, _) = stricter();
    team.withdraw("eve", &team.subject(TOP));
    let mut other = Team::without_signers().with_packages();
    other.now += 1;
    other.write_people();
    other.sign_root(1, &TWO);
    other.release(1);
    assert!(urgent_news(&team, &other.bundle()).is_none());
}

#[test]
fn the_images_of_both_platforms_keep_their_votes_even_beside_one_that_never_had_them() {
    let mut team = Team::new().with_packages();
    team.record(Arm64, BASE, "arm base 1");
    team.add("core/other", SCRATCH, "other");
    team.release(1);
    team.remove(&team.vote("bob", &team.subject("core/other")).path);
    let site = Evidence::Bundle(team.bundle().into());
    team.change_policy(2, "reproducers=2", "reproducers=3");
    team.withdraw("eve", &team.subject(TOP));
    let gate = only_urgent_news(&site, &team.gate()).expect("only the news");
    assert_eq!([Amd64, Arm64].map(|on| gate.on(on).verdict(&name(BASE)).status()), [Trusted; 2]);
}

#[test]
fn an_outdated_digest_is_no_bad_news() {
    let mut team = Team::released();
    team.update();
    team.release(2);
    let site = team.bundle();
    team.change_policy(2, "reproducers=2", "reproducers=3");
    team.record(Amd64, BASE, "base 1");
    assert_eq!(team.gate().verdict(&name(BASE)).status(), Disputed);
    assert!(waits(&team, &site));
}

#[test]
fn a_dispute_below_an_unpublished_definition_is_no_news_about_the_same_image_at_the_site() {
    for more in ["nothing", "withdrawal", "dispute"] {
        let mut team = Team::released();
        let (site, top) = (team.bundle(), team.subject(TOP));
        team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
        team.release(2);
        team.dispute(&team.subject(BASE));
        match more {
            "withdrawal" => drop(team.withdraw("eve", &top)),
            "dispute" => drop(team.dispute(&top)),
            _ => {}
        }
        assert_eq!(waits(&team, &site), more == "nothing", "{more}");
    }
}

#[test]
fn a_withdrawal_in_the_manner_of_an_earlier_release_does_not_wait() {
    let (team, site) = stricter();
    team.remove("packages/core/top");
    team.sign_snapshot(&["eve"], team.snapshot(2));
    assert_users_get(&team, &site, [Trusted, Withdrawn]);
}

#[test]
fn a_renewal_under_a_lower_threshold_does_not_wait_until_the_site_expires() {
    let (mut team, site) = stricter();
    team.change_policy(3, "threshold=2", "threshold=1");
    team.now += 29 * DAY;
    team.sign_snapshot(&["ada"], team.snapshot(2));
    assert!(!waits(&team, &site));
}
