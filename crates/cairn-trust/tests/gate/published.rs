//! A client without a clone, which has only a site's bundle and the fingerprint of its root.

use crate::team::*;
use cairn_core::date::DAY;
use cairn_trust::bundle::Bundle;
use cairn_trust::gate::Accept;
use cairn_trust::inputs;
use cairn_trust::publisher::Publisher;
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Snapshot};
use cairn_trust::subject::Subject;
use cairn_trust::verdict::Status::*;

#[test]
fn a_site_cannot_hide_an_input_by_changing_the_text_of_a_definition() {
    let team = Team::released();
    let (mut bundle, top) = (team.bundle(), team.subject(TOP));
    bundle.files.insert(inputs::path(&top.definition), b"cairn definition 1\npackage core/top\n".to_vec());
    let client = team.client_of(&bundle);
    assert_verdict(&client.verdict(&top.name), Refused, "the text of its definition is missing or wrong");
    assert_eq!(client.verdict_on(&top.name, image("top 1")).status(), Refused);
    assert!(client.permit(&top.name, Accept::Unvouched).is_err());
    assert_verdict(&client.verdict(&name("core/unknown")), Refused, "snapshot 1 does not list this package");
}

#[test]
fn a_trusted_new_base_does_not_vouch_for_an_image_on_the_old_one() {
    let mut team = Team::released();
    let old_top = entry(&team.subject(TOP));
    team.update();
    let base = team.subject(BASE);
    team.endorse(&base);
    team.sign_snapshot(&TWO, Snapshot { entries: vec![entry(&base), old_top], ..team.snapshot(2) });
    assert_verdict(&team.client().verdict(&name(TOP)), Refused, "which the snapshot does not list");
}

#[test]
fn a_withdrawn_image_is_called_withdrawn_after_the_snapshot_has_left_it_out() {
    let team = Team::released();
    let (base, top) = (entry(&team.subject(BASE)), entry(&team.subject(TOP)));
    let objections = [Objection::new(&top, Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&TWO, Snapshot { entries: vec![base], objections, ..team.snapshot(2) });
    assert_verdict(&team.client().verdict(&name(TOP)), Withdrawn, "a leak");
}

#[test]
fn a_site_is_never_trusted_on_its_own_word() {
    let team = Team::released();
    let (publisher, bytes) = (Publisher::new(&team.new_machine(), "r.example"), team.bundle().to_bytes());
    for fingerprint in [None, Some(image("another root"))] {
        assert!(publisher.update(&bytes, fingerprint, team.now).is_err());
    }
    assert!(!publisher.is_known());
    assert!(publisher.update(&bytes, Some(team.root()), team.now).is_ok());
    assert!(publisher.update(&bytes, None, team.now).is_ok());
}

#[test]
fn a_site_can_take_back_neither_a_snapshot_nor_a_dispute() {
    let team = Team::released();
    let publisher = Publisher::new(&team.new_machine(), "r.example");
    let visit = |bundle: &Bundle| {
        let opened = publisher.update(&bundle.to_bytes(), Some(team.root()), team.now).expect("a gate");
        statuses(&opened.follow_pins(&Sites::default()))
    };
    let offline = |days| {
        let opened = publisher.offline(None, team.now + days * DAY).expect("a gate");
        statuses(&opened.follow_pins(&Sites::default()))
    };
    let first = team.bundle();
    team.release(2);
    let second = team.bundle();
    assert_eq!(visit(&second), [Trusted; 2]);
    assert_eq!(visit(&first), [Refused; 2]);
    // The rollback has not replaced the last good download, which counts until it expires.
    assert_eq!([offline(0), offline(31)], [[Trusted; 2], [Refused; 2]]);
    team.dispute(&team.subject(TOP));
    assert_eq!([visit(&team.bundle()), visit(&second)], [[Trusted, Disputed]; 2]);
}

#[test]
fn a_preview_of_a_publication_gives_no_permit() {
    let (_, preview) = cairn_trust::collect::publication(&Team::released().gate()).expect("a bundle");
    assert_eq!(statuses(&preview), [Trusted; 2]);
    assert!(preview.permit(&name(TOP), Accept::Unvouched).is_err());
    assert!(preview.judge_pin(&name(TOP), "a", image("top 1"), || None).permit(Accept::Unvouched).is_err());
}

#[test]
fn images_that_name_each_other_as_inputs_are_refused() {
    let team = Team::new().with_packages();
    let (base, top) = (team.subject(BASE), team.subject(TOP));
    let text = format!("{}image {TOP} {}\n", base.text, image("top 1"));
    let base = Subject { definition: image(&text), ..base };
    team.write(&inputs::path(&base.definition), text);
    team.endorse(&base);
    team.endorse(&top);
    team.sign_snapshot(&TWO, Snapshot { entries: vec![entry(&base), entry(&top)], ..team.snapshot(1) });
    assert_eq!(statuses(&team.client()), [Refused; 2]);
}
