//! What people, policies and statements must keep to.

use crate::ledger::*;
use cairn_rules::statement::{Dispute, Reinstatement, Withdrawal};

fn fault<T>(result: Result<T, Fault>) -> String {
    result.err().map(|why| why.0).unwrap_or_default()
}

#[track_caller]
fn assert_fault(found: &str, wanted: &str, case: &str) {
    assert!(
        found.contains(wanted) && found.is_empty() == wanted.is_empty(),
        "{case}: {found:?}, not {wanted:?}"
    );
}

#[test]
fn a_person_is_refused_for_each_fault_and_accepted_at_each_limit() {
    let (good, hex) = (person_file("ada", "'root','reviewer'"), fingerprint("ada"));
    let ssh = |text: String| good.replace("openpgp", "ssh").replace(&hex, &format!("SHA256:{text}"));
    let organisation = |text: &str| good.replace("organisation='ada'", &format!("organisation='{text}'"));
    for (text, why) in [
        (organisation("a"), ""),
        (organisation("a-1"), ""),
        (organisation(&"a".repeat(64)), ""),
        (organisation(&"a".repeat(65)), "`organisation`"),
        (organisation(""), "`organisation`"),
        (organisation("-a"), "`organisation`"),
        (organisation("A"), "`organisation`"),
        (good.replace("'root','reviewer'", ""), "`roles`"),
        (good.replace("'reviewer'", "'reviewer','root'"), "`roles`"),
        (good.replace("'reviewer'", "'machine'"), "a machine"),
        (good.replace(&key_table("ada"), "key=[]"), "at least one key"),
        (good.replace("k.asc", "k"), ""),
        (good.replace("k.asc", &"k".repeat(128)), ""),
        (good.replace("k.asc", &"k".repeat(129)), "`file`"),
        (good.replace("k.asc", "a/k"), "`file`"),
        (good.replace("k.asc", ".k"), "`file`"),
        (good.replace(&hex, &hex[1..]), "`fingerprint`"),
        (good.replace(&hex, &hex.to_uppercase()), "`fingerprint`"),
        (ssh("a".repeat(41) + "+/"), ""),
        (ssh("a".repeat(42)), "`fingerprint`"),
        (ssh("a".repeat(42) + "="), "`fingerprint`"),
        (good.replace("2028", "2026"), "`not-after`"),
        (good.replace("roles=", "roles=]"), "line 3:"),
    ] {
        assert_fault(&fault(Person::parse("ada", &text)), why, &text);
    }
    assert_fault(&fault(Person::parse("Ada", &good)), "the directory's name", "Ada");
}

#[test]
fn only_keys_that_can_sign_make_a_person_active() {
    let everybody = people();
    let active = |at| Vec::from_iter(everybody.active(Role::Root, at).map(|person| person.id.as_str()));
    assert_eq!((active(NOW), active(0)), (vec!["ada", "bob", "eve"], vec![]));
    let with = |table: String| Person::parse("a", &(person_file("a", "'root'") + &table)).expect("a person");
    let later = key_table("b").replace("2028", "2029");
    let end = |day| cairn_format::date::parse(day).map(|day| day.0);
    assert_eq!(with(later.clone()).last_day(), end("2029-01-01"));
    assert_eq!(with(later.clone() + "revoked='2026-02-01'").last_day(), end("2028-01-01"));
    let ssh =
        with(later.replace("openpgp", "ssh").replace(&fingerprint("b"), &format!("SHA256:{:a<43}", "")));
    assert_eq!([NOW, NOW + 500 * DAY].map(|at| ssh.has_openpgp_key(at)), [true, false]);
    let may_object = ["kim", "ci", "rex", "old", "nobody"].map(|id| everybody.may_object(id, &hash("")));
    assert_eq!(may_object, [true, true, false, false, false]);
    let signature = signed("ada", Statement::Review(opinion(&entry("core/a", "a", "1"))));
    assert_eq!(TWO.map(|id| everybody.is_by(&signature, id)), [true, false]);
}

#[test]
fn a_policy_is_refused_for_each_fault_and_accepted_at_each_limit() {
    for (old, new, why) in [
        ("version=1", "version=2", "version:"),
        ("'r.example'", "''", "repository:"),
        ("'r.example'", "'r.example/'", "repository:"),
        ("groups.default", "groups.core", "`default`"),
        ("3072", "3071", "rsa-minimum-bits"),
        ("days=100", "days=1", ""),
        ("days=100", "days=3650", ""),
        ("days=100", "days=3651", "signature-days"),
        ("days=30", "days=0", "snapshot-days"),
        ("['ed25519']", "['dsa']", "algorithms.openpgp"),
        ("['ssh-ed25519']", "[]", "algorithms.ssh"),
        ("['sha256']", "['sha1']", "algorithms.hashes"),
        ("threshold=2", "threshold=4", ""),
        ("threshold=2", "threshold=5", "snapshot.threshold"),
        ("reproducers=2", "reproducers=0", "at least 1"),
        ("reproducers=2", "reproducers=6", "only 5 reproducers"),
    ] {
        assert_fault(&fault(Policy::parse(&POLICY.replace(old, new), &people())), why, new);
    }
    assert_eq!(Algorithms::all().rsa_minimum_bits, 3072);
}

#[test]
fn votes_are_signed_singly_unless_the_policy_has_sets() {
    for (more, has_sets, singly) in
        [("", false, [true; 2]), ("[sets]\nper-image=['pallet']", true, [true, false])]
    {
        let policy = Policy::parse(&format!("{POLICY}{more}"), &people()).expect("a policy");
        assert_eq!(
            (policy.has_sets(), ["pallet", "core"].map(|group| policy.signs_per_image(group))),
            (has_sets, singly)
        );
    }
}

#[test]
fn a_statement_is_refused_for_each_fault_and_accepted_at_each_limit() {
    use Statement as S;
    let (a, b, escape) = (entry("core/a", "a", "1"), entry("core/b", "b", "2"), || "\u{1b}".to_owned());
    let odd = Entry { version: escape(), ..a.clone() };
    let odd_host = statement::Host { kernel: escape(), ..vote(&a).host };
    let names = |count: usize| Vec::from_iter((0..count).map(|number| number.to_string()));
    let review = |entry, timestamp| S::Review(Opinion { timestamp, ..opinion(entry) });
    let withdrawing = |entries| S::Withdrawal(Withdrawal { entries, ..withdrawal(&a) });
    let objections = [Objection::new(&a, Ground::Withdrawal(&escape()))].into();
    let root = || Team::new().ledger.root;
    let keys = |keys: &[&str]| {
        TWO.map(|id| (id.to_owned(), keys.iter().map(|key| key.to_string()).collect())).into()
    };
    let (ends, images) = Default::default();
    for (statement, why) in [
        (review(&a, 0), ""),
        (review(&a, -1), "a time"),
        (S::Reinstatement(Reinstatement { ends, images, timestamp: -1 }), "a time"),
        (S::Reproduction(Reproduction { host: odd_host.clone(), ..vote(&a) }), "control"),
        (S::Reproduction(Reproduction { creator: escape(), ..vote(&a) }), "control"),
        (S::Reproduction(Reproduction { entry: odd.clone(), ..vote(&a) }), "control"),
        (S::Dispute(Dispute { host: odd_host, ..dispute(&a) }), "control"),
        (S::Dispute(Dispute { platform: escape(), ..dispute(&a) }), "control"),
        (S::Dispute(Dispute { got: a.image, ..dispute(&a) }), "`got`"),
        (S::Dispute(Dispute { files: names(1000), ..dispute(&a) }), ""),
        (S::Dispute(Dispute { files: names(1001), ..dispute(&a) }), "`files`"),
        (S::Settlement(settlement(&a, &names(256))), ""),
        (S::Settlement(settlement(&a, &names(257))), "`settles`"),
        (S::Settlement(Settlement { platform: escape(), ..settlement(&a, &[]) }), "control"),
        (S::Withdrawal(Withdrawal { reason: escape(), ..withdrawal(&a) }), "control"),
        (withdrawing(vec![odd.clone()]), "control"),
        (withdrawing(vec![a.clone(), a.clone()]), "sorted"),
        (S::Snapshot(snapshot(1, &[&a, &b])), ""),
        (S::Snapshot(snapshot(1, &[&a, &a])), "sorted"),
        (S::Snapshot(snapshot(1, &[&odd])), "control"),
        (S::Snapshot(snapshot(0, &[])), "`number`"),
        (S::Snapshot(Snapshot { expires: NOW, ..snapshot(1, &[]) }), "`expires`"),
        (S::Snapshot(Snapshot { objections, ..snapshot(1, &[]) }), "control"),
        (S::Root(Root { threshold: 1, ..root() }), ""),
        (S::Root(Root { threshold: 4, ..root() }), "`threshold`"),
        (S::Root(Root { version: 0, ..root() }), "`version`"),
        (S::Root(Root { expires: -1, ..root() }), "a time"),
        (S::Root(Root { files: [(escape(), a.image)].into(), ..root() }), "control"),
        (S::Root(Root { people: keys(&[]), ..root() }), "`keys`"),
        (S::Root(Root { people: keys(&["shared"]), ..root() }), "`keys`"),
        (S::Set(vec![review(&a, 1), review(&b, 1)]), ""),
        (S::Set(vec![]), "a set must"),
        (S::Set(vec![S::Dispute(dispute(&a))]), "a set must"),
        (S::Set(vec![review(&b, 1), review(&a, 1)]), "sorted"),
        (S::Set(vec![review(&a, -1), review(&b, 1)]), "a time"),
    ] {
        assert_fault(&fault(statement.check()), why, &format!("{statement:?}"));
    }
    assert_eq!(S::Set(vec![review(&a, 1), review(&b, 2)]).time(), Some(2));
    assert!(
        S::Reproduction(Reproduction { creator: "<".into(), ..vote(&a) })
            .to_bytes()
            .iter()
            .all(|byte| *byte != b'<')
    );
}

#[test]
fn a_root_needs_its_people_its_time_and_the_next_number() {
    let root = Team::new().ledger.root;
    let with =
        |id: &str, owner| Root { people: [(id.to_owned(), vec![fingerprint(owner)])].into(), ..root.clone() };
    assert_eq!(roots::check_current(&root, &people(), root.expires - 1), Ok(()));
    assert_eq!(roots::check_current(&root, &people(), root.expires), Err(Unaccepted::Expired));
    for (id, owner) in [("kim", "kim"), ("ada", "bob"), ("old", "old"), ("ada", "nobody")] {
        assert_eq!(
            roots::check_current(&with(id, owner), &people(), NOW),
            Err(Unaccepted::NoSuchRoot(id.into()))
        );
    }
    let by = |ids: &[&str]| ids.iter().map(|id| (fingerprint(id), id.as_bytes().to_vec())).collect();
    assert_eq!([&TWO[..1], &TWO].map(|ids| roots::has_threshold(&root, &by(ids))), [false, true]);
    let version = |version| Root { version, expires: 0, ..root.clone() };
    assert_eq!(
        [2, 3].map(|next| roots::accept(Some(&root), &version(next), &by(&TWO)).is_ok()),
        [true, false]
    );
    assert!(version(2).renews(&root) && !with("ada", "ada").renews(&root));
}

#[test]
fn root_signers_who_are_linked_by_shared_secrets_are_one() {
    let mut root = Team::new().ledger.root;
    root.people.get_mut("ada").expect("a root signer").push("spare".into());
    let keys =
        [(fingerprint("ada"), 1), ("spare".into(), 2), (fingerprint("bob"), 1), (fingerprint("eve"), 2)];
    assert_eq!(roots::signers(&root, &keys.map(|(key, secret)| (key, vec![secret])).into()), 1);
}
