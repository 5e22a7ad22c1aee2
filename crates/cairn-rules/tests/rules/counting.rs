//! Rules 1 to 6.

use crate::ledger::*;
use cairn_rules::statement::{Dispute, Host};

fn voters(tally: &Tally) -> Vec<&str> {
    tally.votes.iter().map(|vote| vote.person.as_str()).collect()
}

#[test]
fn a_statement_needs_a_key_that_counts_a_role_and_the_right_subject() {
    use Statement as S;
    let (a, other) = (entry("core/a", "a", "1"), entry("core/a", "b", "1"));
    let arm64 = Entry { platform: "linux/arm64".into(), ..a.clone() };
    let future = NOW + DAY + 1;
    for (id, statement, why) in [
        ("rex", S::Reproduction(vote(&a)), "role reproducer"),
        ("kim", S::Reproduction(vote(&Entry { image: hash("2"), ..other.clone() })), "about definition"),
        ("rex", S::Dispute(dispute(&a)), "role reproducer"),
        ("kim", S::Dispute(dispute(&arm64)), "about platform"),
        ("kim", S::Dispute(Dispute { timestamp: future, ..dispute(&a) }), "future"),
        ("old", S::Dispute(dispute(&a)), "revoked"),
        ("kim", S::Settlement(settlement(&a, &[])), "role root"),
        ("ada", S::Settlement(settlement(&other, &[])), "about definition"),
        ("old", S::Settlement(settlement(&a, &[])), "revoked"),
        ("rex", S::Maintainer(opinion(&a)), "role maintainer"),
        ("ada", S::Maintainer(opinion(&other)), "about definition"),
        ("kim", S::Review(opinion(&a)), "role reviewer"),
        ("rex", S::Review(opinion(&entry("core/b", "a", "1"))), "about core/b"),
        ("rex", S::Review(Opinion { timestamp: 0, ..opinion(&a) }), "outside the days"),
    ] {
        let mut team = Team::new();
        team.say(id, &a, statement);
        let tally = team.tally(&a);
        assert!(tally.ignored.iter().any(|(_, found)| found.contains(why)), "{why}: {:?}", tally.ignored);
        assert_eq!(tally.dispute, None, "{why}");
    }
}

#[test]
fn an_image_passes_with_every_threshold_and_no_dispute() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    assert!(!team.judge().passes(&a));
    team.endorse(&a);
    team.vote("ci", &a);
    let tally = team.tally(&a);
    assert_eq!((voters(&tally), &tally.machines[..]), (TWO.to_vec(), &["ci".to_owned()][..]));
    assert_eq!(["ada", "bob", "eve"].map(|id| tally.has_opinion(id)), [true, true, false]);
    assert!(team.judge().passes(&a));
    team.dispute(&a);
    assert!(!team.judge().passes(&a));
}

#[test]
fn an_older_vote_may_have_any_version_after_the_colon_but_not_an_empty_one() {
    for (version, tag, counts) in
        [("1+a", "1+a", 1), ("1+a", "1_a", 1), ("", "latest", 1), ("", "", 0), ("1", "latest", 0)]
    {
        let (mut team, a) = (Team::new(), Entry { version: version.into(), ..entry("core/a", "a", "1") });
        team.say(
            "ada",
            &a,
            Statement::Reproduction(Reproduction {
                reference: format!("r.example/core/a:{tag}"),
                ..vote(&a)
            }),
        );
        assert_eq!(team.tally(&a).votes.len(), counts, "{version} {tag}");
    }
}

#[test]
fn only_the_newest_vote_of_a_person_counts_and_goes_to_podman() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    let host = Host { cpu: "older".into(), ..vote(&a).host };
    team.say("ada", &a, Statement::Reproduction(Reproduction { timestamp: NOW - 1, host, ..vote(&a) }));
    team.release(1, &[&a]);
    // The same vote again, as in a set.
    team.vote("bob", &a);
    let verdict = team.verdict(&a);
    assert_eq!(verdict.summary(), "rebuilt by ada, bob");
    assert!(verdict.tally.votes.iter().all(|vote| vote.said.timestamp == NOW));
    assert!(matches!(&verdict.ignored[..], [one] if one.contains("ada has a newer statement")));
    assert_eq!((&verdict.vote_keys[..], verdict.votes.len()), (&TWO.map(fingerprint)[..], 2));
    assert_eq!(verdict.about, Some(a));
}

#[test]
fn three_bad_sets_are_named() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    team.ledger.bad_sets = ["a", "b", "c", "d"].map(str::to_owned).into();
    assert_eq!(team.verdict(&a).ignored, ["a", "b", "c"]);
}

#[test]
fn a_named_objection_stands_unless_its_own_file_says_otherwise() {
    let a = entry("core/a", "a", "1");
    let late = Statement::Dispute(Dispute { timestamp: NOW + 9 * DAY, ..dispute(&a) });
    let objections = [Objection::dissent(&a, "kim", Digest::of(&late.to_bytes()))].into();
    let named = Snapshot { objections, ..snapshot(1, &[]) };
    for (id, statement, stands) in
        [("kim", late.clone(), false), ("eve", late, true), ("kim", Statement::Reproduction(vote(&a)), true)]
    {
        let mut team = Team::new();
        team.sign(&TWO, named.clone());
        team.say(id, &a, statement);
        assert_eq!(team.tally(&a).dispute.is_some(), stands, "{id}");
        assert_eq!(team.tally(&entry("core/a", "b", "1")).dispute, None);
    }
}

#[test]
fn of_two_images_that_enough_roots_settled_for_the_lower_is_named() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    team.ledger.root.threshold = 1;
    for id in TWO {
        team.say(id, &a, Statement::Settlement(settlement(&entry("core/a", "a", id), &[])));
    }
    assert_verdict(&team.verdict(&a), Status::Disputed, &hash("ada").min(hash("bob")).to_string());
}

#[test]
fn podman_gets_no_vote_by_an_ssh_key() {
    let (mut team, a) = (Team::new(), entry("core/a", "a", "1"));
    let mut everybody = Vec::from_iter(people().iter().cloned());
    everybody[0].keys[0].kind = KeyKind::Ssh;
    team.ledger.people = People::new(everybody).expect("own keys");
    team.release(1, &[&a]);
    assert_eq!(team.verdict(&a).vote_keys, [fingerprint("bob")]);
}
