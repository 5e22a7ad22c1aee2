//! Five people in three organisations, a machine, and what they may say.
#![allow(dead_code, reason = "each test uses its own part")]

use cairn_core::digest::Digest;
use cairn_trust::past::Past;
use cairn_trust::people::{People, Person};
use cairn_trust::policy::Policy;
use cairn_trust::quorum::{self, Rules, Signed, Tally};
use cairn_trust::statement::{
    Dispute, Entry, Host, Opinion, Reproducer, Reproduction, Settlement, Statement,
};
use std::collections::BTreeSet;

pub const NOW: i64 = 1_795_305_600;

pub fn fingerprint(n: usize) -> String {
    format!("{n:040x}")
}

pub fn person(id: &str, organisation: &str, roles: &str, keys: &[usize]) -> Person {
    let keys: String = keys
        .iter()
        .map(|n| {
            format!(
                "[[key]]\nkind='openpgp'\nfile='{n}.asc'\nfingerprint='{}'\n\
                 not-before='2026-01-01'\nnot-after='2028-01-01'\n",
                fingerprint(*n)
            )
        })
        .collect();
    let text = format!("name='{id}'\norganisation='{organisation}'\nroles=[{roles}]\n{keys}");
    Person::parse(id, &text).expect("a good person")
}

pub const ALL: &str = "'maintainer','reviewer','reproducer','root'";

/// Five people in three organisations and a machine. Person n has keys n0 and n1.
pub fn people() -> People {
    let organisations = ["a", "a", "b", "b", "c"];
    let everybody = (0..5).map(|n| person(&format!("p{n}"), organisations[n], ALL, &[n * 10, n * 10 + 1]));
    People::new(everybody.chain([person("robot", "a", "'machine'", &[90])])).expect("nobody shares a key")
}

pub fn policy(group: &str, people: &People) -> Policy {
    let text = format!(
        "version=1\nrepository='r.example/cairn'\n\
         [algorithms]\nopenpgp=['ed25519']\nssh=['ssh-ed25519']\nhashes=['sha256']\nrsa-minimum-bits=3072\n\
         [maximum-age]\nsignature-days=100\nsnapshot-days=30\n[snapshot]\nthreshold=2\n\
         [groups.default]\n{group}\n"
    );
    Policy::parse(&text, people).expect("a good policy")
}

pub fn question() -> Entry {
    Entry {
        name: "core/zlib".parse().expect("a name"),
        version: "1.3".into(),
        definition: Digest::of(b"definition"),
        image: Digest::of(b"image"),
        platform: "linux/amd64".into(),
    }
}

/// At [`NOW`], and with two roots to settle a dispute.
pub fn rules<'a>(policy: &'a Policy, people: &'a People) -> Rules<'a> {
    static PAST: Past = Past(BTreeSet::new());
    Rules {
        policy,
        people,
        past: &PAST,
        root_threshold: 2,
        now: NOW,
        oldest_vote: NOW - 100 * 86_400,
        named: &[],
    }
}

#[derive(Debug)]
pub struct Refusal {
    pub reasons: Vec<String>,
    pub tally: Box<Tally>,
}

/// Rules 1 to 6.
pub fn decide(question: &Entry, signed: &[Signed], rules: Rules<'_>) -> Result<Tally, Refusal> {
    let tally = quorum::count(question, signed, rules);
    let missing = tally.too_few(rules.policy.of(&question.name));
    let reasons =
        Vec::from_iter(tally.dispute.clone().into_iter().chain(missing.iter().map(ToString::to_string)));
    if reasons.is_empty() { Ok(tally) } else { Err(Refusal { reasons, tally: Box::new(tally) }) }
}

pub fn said() -> Reproduction {
    Reproduction {
        network: false,
        twins: None,
        reference: "r.example/cairn/core/zlib:1.3".into(),
        entry: question(),
        creator: "cairn".into(),
        timestamp: NOW - 5,
        role: Reproducer::Person,

        host: Host {
            engine: "embedded".into(),
            cpu: "GenuineIntel".into(),
            distribution: "debian-12".into(),
            kernel: "6.1".into(),
        },
    }
}

pub fn signed(key: usize, statement: Statement) -> Signed {
    let digest = Digest::of(&statement.to_bytes());
    Signed { fingerprint: fingerprint(key), statement, digest, source: format!("{key}.sig") }
}

pub fn vote(key: usize) -> Signed {
    signed(key, Statement::Reproduction(said()))
}

pub fn other_image(key: usize) -> Signed {
    signed(
        key,
        Statement::Reproduction(Reproduction {
            entry: Entry { image: Digest::of(b"other"), ..question() },
            ..said()
        }),
    )
}

pub fn opinion() -> Opinion {
    Opinion { name: question().name, definition: Digest::of(b"definition"), timestamp: NOW - 9 }
}

/// One maintainer and one reviewer, so that only reproducers are in question.
pub fn read_by_two() -> Vec<Signed> {
    vec![signed(0, Statement::Maintainer(opinion())), signed(10, Statement::Review(opinion()))]
}

pub const TWO: &str = "maintainers=1\nreviewers=1\nreproducers=2";

pub fn ask(group: &str, extra: impl IntoIterator<Item = Signed>) -> Result<Tally, Refusal> {
    let people = people();
    let policy = policy(group, &people);
    let all: Vec<_> = read_by_two().into_iter().chain(extra).collect();
    decide(&question(), &all, rules(&policy, &people))
}

#[track_caller]
pub fn refused(result: Result<Tally, Refusal>, part: &str) -> Refusal {
    let refusal = result.expect_err("must be refused");
    let text = &refusal.reasons;
    assert!(text.iter().any(|t| t.contains(part)), "{text:?} lacks {part}");
    refusal
}

pub fn dispute(key: usize, timestamp: i64) -> Signed {
    signed(
        key,
        Statement::Dispute(Dispute {
            name: question().name,
            definition: Digest::of(b"definition"),
            platform: "linux/amd64".into(),
            expected: Digest::of(b"image"),
            got: Digest::of(b"other"),
            files: vec![],
            timestamp,
            host: said().host,
        }),
    )
}

/// Settles these objections, each by its signer's name.
pub fn settle(key: usize, image: &[u8], objections: &[(&str, &Signed)], timestamp: i64) -> Signed {
    let settles = objections.iter().map(|(person, signed)| format!("{person} {}", signed.digest)).collect();
    signed(
        key,
        Statement::Settlement(Settlement {
            definition: Digest::of(b"definition"),
            platform: "linux/amd64".into(),
            image: Digest::of(image),
            settles,
            timestamp,
        }),
    )
}
