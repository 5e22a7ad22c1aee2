//! Images that another publisher vouches for.

use crate::team::*;
use cairn_core::digest::Digest;
use cairn_core::platform::Platform::{self, Amd64, Arm64};
use cairn_trust::directory::Evidence;
use cairn_trust::gate::{Accept, Gate};
use cairn_trust::pins::Pin;
use cairn_trust::publisher::Publisher;
use cairn_trust::statement::Snapshot;
use cairn_trust::verdict::Status::*;
use cairn_trust::{collect, destination, index};

const APP: &str = "app/main";
const PINNED: &str = "base.example/core/top";

/// A team that has released [`APP`] on both platforms. `pinned` is an image of `base`.
fn application(base: &Team, pinned: &str, digest: Digest) -> Team {
    let mut team = Team::new();
    let (address, _) = pinned.split_once('/').expect("an address");
    team.publisher = Some(format!("publisher {address} {}", base.root()));
    team.add(APP, &format!("FROM {pinned}@{digest} AS package"), "app 1");
    team.record(Arm64, APP, "app 1 for arm64");
    team.release(1);
    team
}

fn pin(base: &Team, word: &str) -> Pin {
    base.client().judge_pin(&name(TOP), PINNED, image(word), || None)
}

fn sites<'a, const N: usize>(teams: [(&'a str, &'a Team); N]) -> Sites<'a> {
    Sites { teams: teams.into(), ..Sites::default() }
}

fn client(team: &Team, sites: &Sites<'_>) -> Gate {
    team.download(&team.bundle()).expect("a gate").follow_pins(sites)
}

fn clone(team: &Team, base: &Team) -> Gate {
    team.opened().expect("a gate").follow_pins(&sites([("base.example", base)]))
}

#[test]
fn a_package_is_no_better_than_the_image_that_it_pins() {
    let mut base = Team::released();
    let (mut app, old_top) = (application(&base, PINNED, image("top 1")), base.subject(TOP));
    let mut status = |base: &Team, word| {
        app.pins.insert(name(APP), vec![pin(base, word)]);
        clone(&app, base).verdict(&name(APP)).status()
    };
    assert_eq!(status(&base, "top 1"), Trusted);
    base.update();
    base.release(2);
    assert_eq!(status(&base, "top 1"), Trusted, "a new release of the base breaks nothing");
    assert_eq!(status(&base, "unknown"), Refused);
    base.withdraw("eve", &old_top);
    assert_eq!(status(&base, "top 1"), Withdrawn);
}

#[test]
fn a_team_with_signers_cannot_publish_on_an_unsigned_base() {
    let base = Team::released();
    let unsigned = Publisher::new(&base.new_machine(), "base.example").unsigned_pin(PINNED, image("top 1"));
    assert!(unsigned.permit(Accept::Trusted).is_err());
    let mut app = application(&base, PINNED, image("top 1"));
    app.pins.insert(name(APP), vec![unsigned]);
    assert_eq!(clone(&app, &base).verdict(&name(APP)).status(), Unvouched);
    app.remove("trust");
    assert_eq!(app.gate().verdict(&name(APP)).status(), Unsigned);
    app.pins.insert(name(APP), vec![Pin::refused(PINNED, image("top 1"), "no such package")]);
    assert_eq!(app.gate().verdict(&name(APP)).status(), Refused);
}

#[test]
fn a_publisher_that_is_known_to_have_signers_cannot_be_declared_unsigned() {
    let base = Team::released();
    let publisher = Publisher::new(&base.new_machine(), "base.example");
    assert!(publisher.update(&base.bundle().to_bytes(), Some(base.root()), base.now).is_ok());
    assert!(publisher.unsigned_pin(PINNED, image("top 1")).permit(Accept::Unvouched).is_err());
}

#[test]
fn an_older_release_inherits_only_from_the_pins_that_it_had() {
    let base = Team::released();
    let mut app = application(&base, PINNED, image("top 1"));
    app.add(APP, &format!("FROM {PINNED}@{} AS package", image("top 2")), "app 2");
    app.release(2);
    for (word, status) in [("top 2", Replaced), ("top 1", Refused)] {
        app.pins.insert(name(APP), vec![Pin::refused(PINNED, image(word), "no such package")]);
        assert_eq!(clone(&app, &base).verdict_on(&name(APP), image("app 1")).status(), status, "{word}");
    }
}

#[test]
fn a_withdrawn_base_stops_an_application_whose_team_has_not_noticed() {
    let base = Team::released();
    let app = application(&base, PINNED, image("top 1"));
    let sites = sites([("base.example", &base)]);
    assert_eq!(client(&app, &sites).verdict(&name(APP)).status(), Trusted);
    // Whether the base has all its signatures was for the application's signers to check.
    base.remove(&base.vote("bob", &base.subject(TOP)).path);
    assert_eq!(client(&app, &sites).verdict(&name(APP)).status(), Trusted);
    base.withdraw("eve", &base.subject(BASE));
    assert_verdict(&client(&app, &sites).verdict(&name(APP)), Withdrawn, "a leak");
}

#[test]
fn an_older_release_falls_with_its_base_although_the_current_one_has_moved_on() {
    let mut base = Team::released();
    let (mut app, old_top) = (application(&base, PINNED, image("top 1")), base.subject(TOP));
    base.update();
    base.release(2);
    app.add(APP, &format!("FROM {PINNED}@{} AS package", image("top 2")), "app 2");
    app.release(2);
    base.dispute(&old_top);
    let gate = client(&app, &sites([("base.example", &base)]));
    assert_eq!(gate.verdict(&name(APP)).status(), Trusted);
    assert_eq!(gate.verdict_on(&name(APP), image("app 1")).status(), Disputed);
}

#[test]
fn an_application_that_pins_nothing_any_more_still_has_its_older_releases_checked() {
    let base = Team::released();
    let mut app = application(&base, PINNED, image("top 1"));
    app.add(APP, SCRATCH, "app 2");
    app.release(2);
    base.dispute(&base.subject(TOP));
    let sites = sites([("base.example", &base)]);
    let first = |app: &Team| client(app, &sites).verdict_on(&name(APP), image("app 1")).status();
    assert_eq!(first(&app), Disputed);
    app.sign_snapshot(&TWO, Snapshot { entries: Vec::new(), ..app.snapshot(3) });
    assert_eq!(first(&app), Disputed);
}

#[test]
fn a_site_cannot_hide_a_withdrawn_base_by_leaving_out_the_text_of_a_definition() {
    let base = Team::released();
    let mut app = application(&base, PINNED, image("top 1"));
    let first = app.subject(APP);
    app.add(APP, SCRATCH, "app 2");
    app.release(2);
    base.withdraw("eve", &base.subject(TOP));
    let mut bundle = app.bundle();
    bundle.files.remove(&cairn_trust::inputs::path(&first.definition));
    let gate = app.download(&bundle).expect("a gate").follow_pins(&sites([("base.example", &base)]));
    assert_verdict(&gate.verdict_on(&name(APP), image("app 1")), Refused, "its inputs are not known");
}

#[test]
fn a_report_about_the_current_release_spares_older_ones_on_a_good_base() {
    let base = Team::released();
    let mut app = application(&base, "base.example/core/base", image("base 1"));
    app.add(APP, &format!("FROM {PINNED}@{} AS package", image("top 1")), "app 2");
    app.release(2);
    base.withdraw("eve", &base.subject(TOP));
    let informed = app.opened().expect("a gate").follow_pins(&sites([("base.example", &base)]));
    // This mirror of the base has not heard of the withdrawal.
    let mirror = Team::released();
    let opened = app.download(&collect::bundle(&informed).expect("a bundle")).expect("a gate");
    let gate = opened.follow_pins(&sites([("base.example", &mirror)]));
    assert_eq!(
        ["app 1", "app 2"].map(|word| gate.verdict_on(&name(APP), image(word)).status()),
        [Replaced, Withdrawn]
    );
}

#[test]
fn bad_news_travels_through_several_publishers() {
    let base = Team::released();
    let middle = application(&base, PINNED, image("top 1"));
    let app = application(&middle, "middle.example/app/main", image("app 1"));
    base.withdraw("eve", &base.subject(TOP));
    let sites = sites([("base.example", &base), ("middle.example", &middle)]);
    assert_eq!(client(&app, &sites).verdict(&name(APP)).status(), Withdrawn);
}

#[test]
fn a_publisher_that_pins_itself_does_not_keep_a_client_busy_for_ever() {
    let app = application(&Team::new(), "app.example/app/main", image("app 1"));
    assert_verdict(&client(&app, &sites([("app.example", &app)])).verdict(&name(APP)), Refused, "too many");
}

#[test]
fn a_base_whose_site_could_be_hiding_a_withdrawal_is_not_checked() {
    let mut base = Team::released();
    let app = application(&base, PINNED, image("top 1"));
    base.now += 31 * cairn_core::date::DAY;
    let verdict = client(&app, &sites([("base.example", &base)])).verdict(&name(APP));
    assert_verdict(&verdict, Refused, "it expired");
    assert!(verdict.is_unchecked());
    app.withdraw("eve", &app.subject(APP));
    assert!(!app.client().verdict(&name(APP)).is_unchecked());
}

#[test]
fn a_client_that_cannot_reach_the_base_trusts_nothing_on_it() {
    let base = Team::released();
    let app = application(&base, PINNED, image("top 1"));
    base.withdraw("eve", &base.subject(TOP));
    let nowhere = Sites::default();
    let gate = client(&app, &nowhere);
    assert_verdict(&gate.verdict(&name(APP)), Refused, "it cannot be checked: it cannot be reached");
    assert_eq!(gate.permit(&name(APP), Accept::Unvouched).expect_err("no permit").kind.status(), 1);

    let informed = app.opened().expect("a gate").follow_pins(&sites([("base.example", &base)]));
    let (bundle, as_published) = collect::publication(&informed).expect("a bundle");
    for gate in [app.client_of(&bundle), as_published] {
        assert_verdict(&gate.verdict(&name(APP)), Withdrawn, "its publisher reports");
    }
}

/// A base with [`TOP`] on both platforms, and the index of those two images.
fn base_with_index() -> (Team, Vec<u8>) {
    let mut base = Team::new().with_packages();
    base.record(Arm64, BASE, "base for arm64");
    base.record(Arm64, TOP, "top for arm64");
    base.release(1);
    (base, index::of_manifests([(Amd64, "top 1"), (Arm64, "top for arm64")]))
}

#[test]
fn an_index_lends_its_verdict_only_to_its_own_digest() {
    let (base, index) = base_with_index();
    let gate = base.client();
    let pin = |digest| gate.judge_pin(&name(TOP), PINNED, digest, || Some(index.clone()));
    let honest = pin(Digest::of(&index));
    assert_eq!(honest.permit(Accept::Trusted).expect("a permit").image(), Digest::of(&index));
    assert!(pin(image("anything else")).permit(Accept::Unvouched).is_err());
    gate.judge_pin(&name(TOP), PINNED, image("top 1"), || panic!("a known image needs no download"));
}

#[test]
fn a_pinned_index_falls_only_on_the_platform_whose_image_is_withdrawn() {
    let (base, index) = base_with_index();
    let app = application(&base, PINNED, Digest::of(&index));
    base.withdraw("eve", &base.subject_on(Arm64, TOP));
    let gate = client(&app, &Sites { index: Some(index), ..sites([("base.example", &base)]) });
    assert_eq!(Platform::ALL.map(|on| gate.on(on).verdict(&name(APP)).status()), [Trusted, Withdrawn]);
}

#[test]
fn bad_news_about_a_pin_goes_out_while_a_stricter_policy_waits() {
    let base = Team::released();
    let mut app = application(&base, PINNED, image("top 1"));
    app.add(BASE, SCRATCH, "own base");
    app.release(2);
    let site = Evidence::Bundle(app.bundle().into());
    app.change_policy(2, "reproducers=2", "reproducers=3");
    base.withdraw("eve", &base.subject(TOP));
    let gate = app.opened().expect("a gate").follow_pins(&sites([("base.example", &base)]));
    let held = destination::only_urgent_news(&site, &gate).expect("only the news");
    let client = app.client_of(&collect::bundle(&held).expect("a bundle"));
    assert_eq!([APP, BASE].map(|package| client.verdict(&name(package)).status()), [Withdrawn, Trusted]);
}
