//! A machine that has seen bad news keeps it when the files disappear.

use crate::team::*;
use cairn_trust::directory::{Evidence, WITHDRAWALS};
use cairn_trust::statement::Ground;
use cairn_trust::statement::{Objection, Reinstatement, Snapshot, Statement};
use cairn_trust::verdict::Status::*;

#[test]
fn deleting_bad_news_fools_only_a_machine_that_has_not_seen_it() {
    for (kind, status) in
        [("dispute", Disputed), ("vote", Disputed), ("withdrawal", Withdrawn), ("snapshot", Withdrawn)]
    {
        let team = Team::released();
        let base = team.subject(BASE);
        let path = match kind {
            "dispute" => team.dispute(&base).path,
            "vote" => team.vote_for("kim", &base, "other").path,
            "withdrawal" => team.withdraw("eve", &base).path,
            _ => {
                let objections = [Objection::new(&entry(&base), Ground::Withdrawal("a leak"))].into();
                team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(2) });
                "snapshots/2".to_owned()
            }
        };
        assert!(team.remembering().judge().expect("signers").lost_files().is_empty(), "{kind}");
        team.remove(&path);
        assert_eq!(statuses(&team.gate()), [Trusted; 2], "{kind}");
        let gate = team.remembering();
        assert_eq!(statuses(&gate), [status; 2], "{kind}");
        assert_eq!(gate.judge().expect("signers").lost_files().len(), 1, "{kind}");
    }
}

#[test]
fn bad_news_that_has_ended_does_not_come_back_from_memory() {
    let team = Team::released();
    let base = team.subject(BASE);
    let (dispute, withdrawal) = (team.dispute(&base), team.withdraw("eve", &base));
    let said = Reinstatement {
        ends: [withdrawal.statement].into(),
        images: [image("base 1")].into(),
        timestamp: team.now,
    };
    let mut paths = vec![dispute.path.clone(), WITHDRAWALS.to_owned()];
    for person in TWO {
        paths.push(team.settle(person, &base, &dispute).path);
        team.sign(person, WITHDRAWALS, &Statement::Reinstatement(said.clone()));
    }
    team.remembering();
    paths.iter().for_each(|path| team.remove(path));
    assert_eq!(statuses(&team.remembering()), [Trusted; 2]);
}

#[test]
fn good_news_is_not_remembered() {
    let mut team = Team::released();
    team.update();
    team.subjects().iter().for_each(|subject| team.endorse(subject));
    team.sign_snapshot(&["ada"], team.snapshot(2));
    team.remembering();
    assert!(!team.path("trust.objections").exists());
}

#[test]
fn a_pending_snapshot_that_only_repeats_the_last_release_is_not_remembered() {
    let team = Team::released();
    let objections: std::collections::BTreeSet<_> =
        [Objection::new(&entry(&team.subject(TOP)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&TWO, Snapshot { objections: objections.clone(), ..team.snapshot(2) });
    team.sign_snapshot(&["ada"], Snapshot { objections, ..team.snapshot(3) });
    team.remembering();
    assert!(!team.path("trust.objections").exists());
}

#[test]
fn a_snapshot_that_skips_ahead_is_not_remembered() {
    let team = Team::released();
    let objections = [Objection::new(&entry(&team.subject(BASE)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(5000) });
    team.remembering();
    assert!(!team.path("trust.objections").exists());
}

#[test]
fn only_a_revocation_or_a_later_release_empties_the_memory() {
    let team = Team::released();
    let base = team.subject(BASE);
    let objections = [Objection::new(&entry(&team.subject(TOP)), Ground::Withdrawal("a leak"))].into();
    team.sign_snapshot(&["eve"], Snapshot { objections, ..team.snapshot(2) });
    team.vote_for("kim", &base, "other");
    let remembered = || {
        team.remembering();
        let bytes = std::fs::read(team.path("trust.objections")).expect("the memory");
        cairn_trust::bundle::Bundle::parse(&bytes).expect("a bundle").files.len()
    };
    assert_eq!(remembered(), 2);
    // The vote contradicts no recent snapshot any more, but it still counts against the image.
    team.define(BASE, &format!("# A comment.\n{SCRATCH}"));
    team.release(3);
    assert_eq!(remembered(), 1);
    team.write_person("kim", "'reproducer'", "revoked='2026-12-01'");
    team.sign_root(2, &TWO);
    assert_eq!(remembered(), 0);
}

#[test]
fn bad_news_at_a_site_reaches_a_clone_that_lacks_it() {
    let team = Team::released();
    let dispute = team.dispute(&team.subject(BASE));
    let site = Evidence::Bundle(team.bundle().into());
    team.remove(&dispute.path);
    let learn = || team.remembering().judge().expect("signers").learn(&site).expect("a memory");
    assert_eq!([learn(), learn()], [true, false]);
    assert_eq!(statuses(&team.remembering()), [Disputed; 2]);
}

#[test]
fn a_signer_remembers_the_dispute_that_they_have_just_signed() {
    let team = Team::released();
    let (gate, base) = (team.remembering(), team.subject(BASE));
    let judge = gate.judge().expect("signers");
    let vote = Statement::Reproduction(team.reproduction(&base));
    judge.remember_signed(&team.vote("eve", &base).path, &vote).expect("a memory");
    assert!(!team.path("trust.objections").exists());
    let dispute = team.dispute(&base);
    judge.remember_signed(&dispute.path, &team.dispute_of(&base)).expect("a memory");
    team.remove(&dispute.path);
    assert_eq!(statuses(&team.remembering()), [Disputed; 2]);
}

#[test]
fn a_memory_that_cannot_be_read_is_not_taken_for_an_empty_one() {
    let team = Team::released();
    team.write("trust.objections", "damaged");
    assert!(team.try_remembering().is_err());
    team.remove("trust.objections");
    team.write("trust.objections/file", "");
    assert!(team.try_remembering().is_err());
}
