//! A ledger without files or keys. Ada, Bob and Eve have every role, and two of them are enough. Kim only reproduces,
//! Rex only reviews, `ci` is a machine, and the key of `old` is revoked.

pub use cairn_format::date::DAY;
pub use cairn_format::{Digest, Name, Platform};
use cairn_rules::judge::Judge;
use cairn_rules::ledger::Draft;
use cairn_rules::statement::{Dispute, Host, Withdrawal};
pub use cairn_rules::*;
use std::collections::BTreeMap;

pub const NOW: i64 = 1_795_305_600;
pub const TWO: [&str; 2] = ["ada", "bob"];
pub const POLICY: &str = "version=1\nrepository='r.example'\n\
    [algorithms]\nopenpgp=['ed25519']\nssh=['ssh-ed25519']\nhashes=['sha256']\nrsa-minimum-bits=3072\n\
    [maximum-age]\nsignature-days=100\nsnapshot-days=30\n[snapshot]\nthreshold=2\n\
    [groups.default]\nmaintainers=1\nreviewers=1\nreproducers=2\n";

pub fn hash(word: &str) -> Digest {
    Digest::of(word.as_bytes())
}

pub fn name(text: &str) -> Name {
    text.parse().expect("a name")
}

pub fn fingerprint(id: &str) -> String {
    hash(id).hex()[..40].to_owned()
}

pub fn key_table(id: &str) -> String {
    let days = "not-before='2026-01-01'\nnot-after='2028-01-01'";
    format!("[[key]]\nkind='openpgp'\nfile='k.asc'\nfingerprint='{}'\n{days}\n", fingerprint(id))
}

pub fn person_file(id: &str, roles: &str) -> String {
    format!("name='{id}'\norganisation='{id}'\nroles=[{roles}]\n{}", key_table(id))
}

pub fn people() -> People {
    let all = "'root','maintainer','reviewer','reproducer'";
    let roles = [("ada", all), ("bob", all), ("eve", all), ("kim", "'reproducer'"), ("rex", "'reviewer'")];
    let mut files = Vec::from(roles.map(|(id, roles)| (id, person_file(id, roles))));
    files.push(("ci", person_file("ci", "'machine'")));
    files.push(("old", person_file("old", all) + "revoked='2026-02-01'"));
    People::new(files.iter().map(|(id, text)| Person::parse(id, text).expect(id))).expect("own keys")
}

/// The definition and the image are the hashes of these words.
pub fn entry(package: &str, definition: &str, image: &str) -> Entry {
    let (definition, image) = (hash(definition), hash(image));
    Entry { name: name(package), version: "1".into(), definition, platform: "linux/amd64".into(), image }
}

pub fn signed(id: &str, statement: Statement) -> Signed {
    let digest = Digest::of(&statement.to_bytes());
    Signed {
        fingerprint: fingerprint(id),
        source: format!("{id}.{:.8}.sig", digest.hex()),
        statement,
        digest,
    }
}

pub fn vote(entry: &Entry) -> Reproduction {
    let text = || "one".to_owned();
    Reproduction {
        reference: format!("r.example/{}:{}", entry.name, cairn_format::name::tag(&entry.version)),
        entry: entry.clone(),
        creator: text(),
        timestamp: NOW,
        role: Reproducer::Person,
        host: Host { engine: text(), cpu: text(), distribution: text(), kernel: text() },
        network: false,
        twins: None,
    }
}

pub fn opinion(entry: &Entry) -> Opinion {
    Opinion { name: entry.name.clone(), definition: entry.definition, timestamp: NOW }
}

pub fn dispute(about: &Entry) -> Dispute {
    let Entry { name, definition, platform, image: expected, .. } = about.clone();
    let (got, host) = (hash("other"), vote(about).host);
    Dispute { name, definition, platform, expected, got, files: Vec::new(), timestamp: NOW, host }
}

pub fn settlement(about: &Entry, settles: &[String]) -> Settlement {
    let Entry { definition, platform, image, .. } = about.clone();
    Settlement { definition, platform, image, settles: settles.iter().cloned().collect(), timestamp: NOW }
}

pub fn withdrawal(entry: &Entry) -> Withdrawal {
    Withdrawal { entries: vec![entry.clone()], reason: "a leak".into(), timestamp: NOW }
}

pub fn snapshot(number: i64, entries: &[&Entry]) -> Snapshot {
    let mut entries = Vec::from_iter(entries.iter().copied().cloned());
    entries.sort_by_key(|entry| (entry.name.clone(), entry.platform.clone()));
    Snapshot { number, created: NOW, expires: NOW + 30 * DAY, entries, objections: Default::default() }
}

pub struct Team {
    pub ledger: Ledger,
    /// What the client remembers.
    pub seen: Option<SeenSnapshot>,
    pub now: i64,
}

impl Team {
    pub fn new() -> Team {
        let roots = BTreeMap::from(["ada", "bob", "eve"].map(|id| (id.to_owned(), vec![fingerprint(id)])));
        let root =
            Root { version: 1, expires: NOW + DAY, threshold: 2, people: roots, files: BTreeMap::new() };
        let policy = Policy::parse(POLICY, &people()).expect("a policy");
        Team { ledger: Ledger::new(root, policy, people(), Past::default()), seen: None, now: NOW }
    }

    /// Files a statement under the entry's definition. Gives what a settlement would call it.
    pub fn say(&mut self, id: &str, about: &Entry, statement: Statement) -> String {
        let (key, signed) = ((about.definition, about.name.clone()), signed(id, statement));
        let found = self.ledger.definitions.entry(key).or_insert(Ok(Default::default()));
        let (found, name) = (found.as_mut().expect("it can be read"), format!("{id} {}", signed.digest));
        found.files.insert(signed.source.clone(), id.into());
        found.signed.push(signed);
        name
    }

    pub fn vote(&mut self, id: &str, entry: &Entry) -> String {
        self.say(id, entry, Statement::Reproduction(vote(entry)))
    }

    pub fn dispute(&mut self, entry: &Entry) -> String {
        self.say("kim", entry, Statement::Dispute(dispute(entry)))
    }

    pub fn withdraw(&mut self, entry: &Entry) {
        self.ledger.withdrawals.push(signed("eve", Statement::Withdrawal(withdrawal(entry))));
    }

    /// All that rules 1 to 6 ask for, and a text without inputs.
    pub fn endorse(&mut self, entry: &Entry) {
        self.say("ada", entry, Statement::Maintainer(opinion(entry)));
        self.say("bob", entry, Statement::Review(opinion(entry)));
        TWO.iter().for_each(|id| drop(self.vote(id, entry)));
        self.ledger.texts.entry(entry.definition).or_insert("".into());
    }

    pub fn sign(&mut self, signers: &[&str], snapshot: Snapshot) -> SeenSnapshot {
        let (number, digest) =
            (snapshot.number, Digest::of(&Statement::Snapshot(snapshot.clone()).to_bytes()));
        let signatures = signers.iter().map(|id| (id.to_string(), (fingerprint(id), digest))).collect();
        let drafts =
            self.ledger.snapshots.as_mut().expect("snapshots").entry(number).or_insert(Ok(Vec::new()));
        drafts.as_mut().expect("drafts").push(Draft { snapshot, digest, signatures });
        SeenSnapshot { number, digest }
    }

    pub fn release(&mut self, number: i64, entries: &[&Entry]) -> SeenSnapshot {
        entries.iter().for_each(|entry| self.endorse(entry));
        self.sign(&TWO, snapshot(number, entries))
    }

    pub fn judge(&self) -> Judge {
        Judge::new(self.ledger.clone().into(), self.seen, self.now)
    }

    pub fn verdict(&self, entry: &Entry) -> Verdict {
        self.judge().judge(entry)
    }

    pub fn tally(&self, entry: &Entry) -> Tally {
        self.judge().tally(entry).expect("it can be read")
    }
}

#[track_caller]
pub fn assert_verdict(verdict: &Verdict, status: Status, reason: &str) {
    let summary = verdict.summary();
    assert_eq!(verdict.status(), status, "{summary}");
    assert!(summary.contains(reason), "{summary}");
}
