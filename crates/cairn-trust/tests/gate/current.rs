//! The images that a tree records now.

use crate::team::*;
use cairn_core::platform::Platform;
use cairn_trust::directory::signature_directory;
use cairn_trust::gate::{Accept, NO_SIGNERS};
use cairn_trust::verdict::Status::*;

#[test]
fn a_good_release_gets_a_permit_for_its_own_image() {
    let team = Team::released();
    for gate in [team.gate(), team.client()] {
        let permit = gate.permit(&name(TOP), Accept::Trusted).expect("a permit");
        assert_eq!((permit.image(), permit.subject().name.as_str()), (image("top 1"), TOP));
        assert_verdict(permit.verdict(), Trusted, "rebuilt by ada, bob");
        assert!(permit.verdict().reasons.is_empty() && !permit.verdict().is_inherited());
        assert!(permit.verdict().votes.is_empty(), "podman cannot read SSH signatures");
        assert_eq!(gate.unreadable(), None);
    }
}

#[test]
fn a_missing_vote_at_the_bottom_is_named_at_the_top() {
    let mut team = Team::new().with_packages();
    team.add("core/roof", "FROM core/top AS package", "roof");
    team.release(1);
    team.remove(&team.vote("bob", &team.subject(BASE)).path);
    let (gate, roof) = (team.gate(), name("core/roof"));
    assert_verdict(&gate.verdict(&roof), Unvouched, "1 of 2 reproducers");
    assert!(gate.verdict(&roof).summary().starts_with("it is built from core/base"));
    assert!(gate.permit(&roof, Accept::Unsigned).is_err());
    assert!(gate.permit(&roof, Accept::Unvouched).is_ok());
}

#[test]
fn a_missing_vote_on_one_input_does_not_hide_a_dispute_of_another() {
    let mut team = Team::new().with_packages();
    team.add("core/other", SCRATCH, "other 1");
    team.define(TOP, &format!("{FROM_BASE}\nCOPY --from=core/other / /"));
    team.release(1);
    team.remove(&team.vote("bob", &team.subject("core/other")).path);
    team.dispute(&team.subject(BASE));
    assert_verdict(&team.gate().verdict(&name(TOP)), Disputed, "kim signed a dispute");
    assert!(team.gate().permit(&name(TOP), Accept::Unvouched).is_err());
}

#[test]
fn votes_count_only_for_an_image_that_the_snapshot_lists() {
    let mut team = Team::released();
    team.add(TOP, &format!("{FROM_BASE}\nLABEL new=yes"), "top 2");
    team.endorse(&team.subject(TOP));
    let gate = team.gate();
    assert_verdict(&gate.verdict(&name(TOP)), Unvouched, "snapshot 1 does not list this image");
    assert_eq!(gate.verdict_on(&name(TOP), image("top 2")).status(), Unvouched);
}

#[test]
fn an_image_without_a_complete_definition_is_refused() {
    let mut team = Team::released();
    team.define("core/new", SCRATCH);
    team.define(TOP, &format!("{FROM_BASE}\nCOPY --from=core/new / /"));
    let gate = team.gate();
    assert_verdict(&gate.verdict(&name("core/new")), Refused, "digests/ records no image for it");
    assert_verdict(&gate.verdict(&name(TOP)), Refused, "it is built from core/new, for which");
    assert_eq!(gate.unreadable(), None);

    team.add("core/broken", "NONSENSE", "broken");
    let gate = team.gate();
    assert_verdict(&gate.verdict(&name("core/broken")), Refused, "its definition cannot be read");
    assert_eq!(gate.unreadable(), Some(&name("core/broken")));
}

#[test]
fn going_back_to_an_older_release_does_not_pass_as_missing_signatures() {
    let mut team = Team::released();
    team.update();
    team.release(2);
    team.add(BASE, SCRATCH, "base 1");
    team.record(Platform::Amd64, TOP, "top 1");
    let gate = team.gate();
    assert_verdict(&gate.verdict(&name(BASE)), Refused, "a rollback: snapshot 2");
    assert!(gate.permit(&name(BASE), Accept::Unvouched).is_err());
    // Somebody who pinned that release has done nothing wrong.
    assert_eq!(gate.verdict_on(&name(BASE), image("base 1")).status(), Replaced);
}

#[test]
fn a_team_can_release_an_older_image_again() {
    let mut team = Team::released();
    team.update();
    team.release(2);
    team = team.with_packages();
    team.release(3);
    assert_eq!(statuses(&team.gate()), [Trusted; 2]);
    team.remove(&team.vote("bob", &team.subject(TOP)).path);
    assert_eq!(statuses(&team.gate()), [Trusted, Unvouched]);
}

#[test]
fn a_signature_that_cannot_be_read_might_be_a_dispute() {
    let team = Team::released();
    let top = team.subject(TOP);
    let directory = signature_directory(&top.name, &top.definition);
    team.write(&format!("{directory}/junk.sig"), "{}\n");
    team.write("signatures/sets/junk.sig", "{}\n");
    let verdict = team.gate().verdict(&top.name);
    let ignored: Vec<_> = verdict.ignored.iter().filter_map(|why| why.split(':').next()).collect();
    assert_eq!((verdict.status(), ignored), (Trusted, vec!["junk.sig", "sets/junk.sig"]));
    team.write(&format!("{directory}/directory.sig/file"), "");
    assert_eq!(statuses(&team.gate()), [Trusted, Refused]);
}

#[test]
fn a_tree_without_signers_never_passes_for_a_signed_one() {
    let gate = Team::without_signers().with_packages().gate();
    assert_verdict(&gate.verdict(&name(TOP)), Unsigned, NO_SIGNERS);
    assert_verdict(&gate.verdict_on(&name(TOP), image("top 0")), Unsigned, NO_SIGNERS);
    assert!(gate.permit(&name(TOP), Accept::Trusted).is_err());
    assert!(gate.permit(&name(TOP), Accept::Unsigned).is_ok());
}

#[test]
fn deleting_the_signers_does_not_make_a_known_tree_unsigned() {
    let team = Team::released();
    team.remembering();
    ["trust", "signatures", "snapshots"].iter().for_each(|directory| team.remove(directory));
    let refusal = team.try_remembering().err().expect("a refusal");
    assert!(refusal.line().contains("one was seen here before"), "{refusal:?}");
}

#[test]
fn a_half_signed_first_root_means_no_signers_only_until_something_else_is_signed() {
    let team = Team::without_signers().with_packages();
    team.write_people();
    team.sign_root(1, &["ada"]);
    assert_eq!(statuses(&team.gate()), [Unsigned; 2]);
    for directory in ["signatures", "snapshots"] {
        team.write(&format!("{directory}/.keep"), "");
        assert!(team.opened().is_err(), "{directory}");
        team.remove(directory);
    }
    team.write("trust/policy.toml", "edited");
    assert!(team.opened().is_err());
}
