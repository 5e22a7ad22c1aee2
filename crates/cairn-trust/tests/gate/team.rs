//! A tree in a temporary directory, and the people who sign it. Nothing is built: an image is the hash of a word.
//!
//! Ada, Bob and Eve have every role, and two of them are enough. Kim only reproduces.

use cairn_core::date::DAY;
use cairn_core::digest::Digest;
use cairn_core::digests::Digests;
use cairn_core::failure::{Failure, Result};
use cairn_core::platform::Platform;
use cairn_core::tree::{Name, StatCache, Tree};
use cairn_trust::bundle::Bundle;
use cairn_trust::directory::{self, Evidence, TrustFiles, WITHDRAWALS, signature_directory};
use cairn_trust::gate::{Bases, Gate, Opened};
use cairn_trust::pins::Pin;
use cairn_trust::publisher::Publisher;
use cairn_trust::statement::{
    Dispute, Entry, Ground, Host, Objection, Opinion, Reproducer, Reproduction, Root, Settlement, Snapshot,
    Statement, Withdrawal,
};
use cairn_trust::subject::{self, Side, Subject};
use cairn_trust::trust_state::StateFile;
use cairn_trust::verdict::{Status, Verdict};
use cairn_trust::{collect, decided, inputs};
use ssh_key::private::Ed25519Keypair;
use ssh_key::{HashAlg, LineEnding, PrivateKey};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use tempfile::TempDir;

pub const BASE: &str = "core/base";
/// It is built from [`BASE`].
pub const TOP: &str = "core/top";
pub const FROM_BASE: &str = "FROM core/base AS package";
pub const SCRATCH: &str = "FROM scratch AS package";
pub const TWO: [&str; 2] = ["ada", "bob"];

const ROOTS: [&str; 3] = ["ada", "bob", "eve"];
const POLICY: &str = "version=1\nrepository='r.example'\n\
    [algorithms]\nopenpgp=['ed25519']\nssh=['ssh-ed25519']\nhashes=['sha256']\nrsa-minimum-bits=3072\n\
    [maximum-age]\nsignature-days=100\nsnapshot-days=30\n[snapshot]\nthreshold=2\n\
    [groups.default]\nmaintainers=1\nreviewers=1\nreproducers=2\n";

pub fn name(text: &str) -> Name {
    text.parse().expect("a package's name")
}

pub fn image(word: &str) -> Digest {
    Digest::of(word.as_bytes())
}

pub fn entry(subject: &Subject) -> Entry {
    subject.recorded().expect("a recorded image")
}

/// Asserts the status, and that the user is given this reason.
#[track_caller]
pub fn assert_verdict(verdict: &Verdict, status: Status, reason: &str) {
    let summary = verdict.summary();
    assert_eq!(verdict.status(), status, "{summary}");
    assert!(summary.contains(reason), "{summary}");
}

/// The status of the current images of [`BASE`] and [`TOP`].
pub fn statuses(gate: &Gate) -> [Status; 2] {
    [BASE, TOP].map(|package| gate.verdict(&name(package)).status())
}

pub fn key(person: &str) -> PrivateKey {
    let seed = format!("{person:32}").into_bytes().try_into().expect("32 bytes");
    Ed25519Keypair::from_seed(&seed).into()
}

pub fn fingerprint(person: &str) -> String {
    key(person).fingerprint(HashAlg::Sha256).to_string()
}

/// A signature file.
pub struct Signature {
    pub path: String,
    /// The digest of the bytes that were signed.
    pub statement: Digest,
}

pub struct Team {
    directory: TempDir,
    pub now: i64,
    /// The lines of `digests/`.
    images: BTreeMap<(Platform, Name), Digest>,
    /// The publisher line of each definition that pins an image.
    pub publisher: Option<String>,
    /// The verdicts on the pins in the tree's own definitions.
    pub pins: BTreeMap<Name, Vec<Pin>>,
}

impl Team {
    pub fn without_signers() -> Team {
        let directory = tempfile::tempdir().expect("a directory");
        Team {
            directory,
            now: 1_795_305_600,
            images: BTreeMap::new(),
            publisher: None,
            pins: BTreeMap::new(),
        }
    }

    /// With a first root, but without packages.
    pub fn new() -> Team {
        let team = Team::without_signers();
        team.write_people();
        team.sign_root(1, &TWO);
        team
    }

    /// With [`BASE`] and [`TOP`], of which nothing is signed yet.
    pub fn with_packages(mut self) -> Team {
        self.add(BASE, SCRATCH, "base 1");
        self.add(TOP, FROM_BASE, "top 1");
        self
    }

    /// With both packages in snapshot 1.
    pub fn released() -> Team {
        let team = Team::new().with_packages();
        team.release(1);
        team
    }

    /// Changes the base, and so both images, to their second versions.
    pub fn update(&mut self) {
        self.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
        self.record(Platform::Amd64, TOP, "top 2");
    }

    pub fn path(&self, path: &str) -> PathBuf {
        self.directory.path().join(path)
    }

    pub fn write(&self, path: &str, bytes: impl AsRef<[u8]>) {
        let path = self.path(path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a directory");
        fs::write(path, bytes).expect("a file");
    }

    pub fn remove(&self, path: &str) {
        fs::remove_file(self.path(path)).or_else(|_| fs::remove_dir_all(self.path(path))).expect(path);
    }

    pub fn define(&self, package: &str, text: &str) {
        self.write(&format!("packages/{package}/Containerfile"), format!("{text}\n"));
    }

    pub fn add(&mut self, package: &str, text: &str, word: &str) {
        self.define(package, text);
        self.record(Platform::Amd64, package, word);
    }

    pub fn record(&mut self, platform: Platform, package: &str, word: &str) {
        self.images.insert((platform, name(package)), image(word));
        let mut files = BTreeMap::<String, String>::new();
        for ((platform, name), image) in &self.images {
            let file = files.entry(format!("{}/{}.txt", platform.digests(), name.group())).or_default();
            *file += &format!("{} {} 1\n", image.hex(), name.base());
        }
        files.iter().for_each(|(path, text)| self.write(path, text));
    }

    fn load(&self, platform: Platform) -> (Tree, Digests) {
        let mut tree = Tree::load_for(&self.path(""), platform, &StatCache::none()).expect("a tree");
        for package in tree.packages.values_mut().filter(|package| package.pins().next().is_some()) {
            package.settings.extend(self.publisher.clone());
        }
        (tree, Digests::load(&self.path(platform.digests())).expect("digests"))
    }

    /// The recorded packages of all platforms.
    pub fn subjects(&self) -> Vec<Subject> {
        let sides = Platform::ALL.map(|platform| self.load(platform));
        let all = sides.iter().flat_map(|(tree, digests)| subject::all(tree, digests).expect("an order"));
        all.filter(|subject| subject.image.is_some()).collect()
    }

    pub fn subject_on(&self, platform: Platform, package: &str) -> Subject {
        let is_it = |subject: &Subject| subject.platform == platform && subject.name.as_str() == package;
        self.subjects().into_iter().find(is_it).expect(package)
    }

    pub fn subject(&self, package: &str) -> Subject {
        self.subject_on(Platform::Amd64, package)
    }

    pub fn write_people(&self) {
        self.write("trust/policy.toml", POLICY);
        ROOTS
            .iter()
            .for_each(|root| self.write_person(root, "'maintainer','reviewer','reproducer','root'", ""));
        self.write_person("kim", "'reproducer'", "");
    }

    /// `more` is added to the table of the person's key.
    pub fn write_person(&self, person: &str, roles: &str, more: &str) {
        let text = format!(
            "name='{person}'\norganisation='{person}'\nroles=[{roles}]\n[[key]]\nkind='ssh'\nfile='key.pub'\n\
             fingerprint='{}'\nnot-before='2026-01-01'\nnot-after='2028-01-01'\n{more}",
            fingerprint(person)
        );
        self.write(&format!("trust/keys/{person}/person.toml"), text);
        self.write(
            &format!("trust/keys/{person}/key.pub"),
            key(person).public_key().to_openssh().expect("a key"),
        );
    }

    /// Changes the policy and signs the next root, which records what was decided under the one before.
    pub fn change_policy(&self, version: i64, old: &str, new: &str) {
        self.record_past(version - 1);
        let policy = fs::read_to_string(self.path("trust/policy.toml")).expect("the policy");
        self.write("trust/policy.toml", policy.replace(old, new));
        self.sign_root(version, &TWO);
    }

    /// Writes `trust/past.txt` as the root with this version counts it.
    pub fn record_past(&self, version: i64) {
        let evidence = self.evidence();
        let (root, _) = directory::read_root(&evidence, version).expect("a root");
        let past = decided::under(&evidence, &root, TrustFiles::read(&evidence).expect("trust/"), self.now);
        self.write("trust/past.txt", Vec::from_iter(past.expect("the past").0).join("\n"));
    }

    pub fn sign_root(&self, version: i64, signers: &[&str]) {
        self.sign_root_with_threshold(version, signers, 2);
    }

    pub fn sign_root_with_threshold(&self, version: i64, signers: &[&str], threshold: usize) {
        let root = Statement::Root(Root {
            version,
            expires: self.now + 365 * DAY,
            threshold,
            people: ROOTS.map(|root| (root.to_owned(), vec![fingerprint(root)])).into(),
            files: TrustFiles::read(&self.evidence()).expect("trust/").digests(),
        });
        self.write(&directory::root_file(version), root.to_bytes());
        for person in signers {
            self.sign(person, &directory::root_directory(version), &root);
        }
    }

    pub fn evidence(&self) -> Evidence {
        Evidence::tree(&self.path(""))
    }

    /// The fingerprint of the first root.
    pub fn root(&self) -> Digest {
        directory::read_root(&self.evidence(), 1).expect("a root").1
    }

    pub fn sign(&self, person: &str, directory: &str, statement: &Statement) -> Signature {
        let bytes = statement.to_bytes();
        let line = [&bytes[..], b"\n"].concat();
        let signature = key(person).sign("cairn", HashAlg::Sha256, &line).expect("a signature");
        let armor = signature.to_pem(LineEnding::LF).expect("armor");
        let path = format!("{directory}/{person}.{}.sig", Digest::of(&bytes).hex());
        self.write(&path, [&line[..], armor.trim_end().as_bytes(), b"\n"].concat());
        Signature { path, statement: Digest::of(&bytes) }
    }

    /// Signs into the directory of the subject's definition.
    pub fn sign_about(&self, person: &str, subject: &Subject, statement: &Statement) -> Signature {
        self.sign(person, &signature_directory(&subject.name, &subject.definition), statement)
    }

    pub fn reproduction(&self, subject: &Subject) -> Reproduction {
        Reproduction {
            reference: format!("r.example/{}:{}", subject.name, subject.version),
            entry: entry(subject),
            creator: "test".to_owned(),
            timestamp: self.now,
            role: Reproducer::Person,
            host: host(),
            network: false,
            twins: None,
        }
    }

    pub fn vote(&self, person: &str, subject: &Subject) -> Signature {
        self.sign_about(person, subject, &Statement::Reproduction(self.reproduction(subject)))
    }

    pub fn vote_for(&self, person: &str, subject: &Subject, word: &str) -> Signature {
        self.vote(person, &Subject { image: Some(image(word)), ..subject.clone() })
    }

    /// All that an image needs but its votes.
    pub fn propose_and_review(&self, subject: &Subject) {
        let opinion =
            Opinion { name: subject.name.clone(), definition: subject.definition, timestamp: self.now };
        self.sign_about("ada", subject, &Statement::Maintainer(opinion.clone()));
        self.sign_about("bob", subject, &Statement::Review(opinion));
    }

    pub fn endorse(&self, subject: &Subject) {
        self.propose_and_review(subject);
        for person in TWO {
            self.vote(person, subject);
        }
    }

    /// A snapshot of the recorded images. The texts of their definitions are stored.
    pub fn snapshot(&self, number: i64) -> Snapshot {
        let subjects = self.subjects();
        subjects.iter().for_each(|one| self.write(&inputs::path(&one.definition), one.text.as_bytes()));
        let mut entries: Vec<Entry> = subjects.iter().map(entry).collect();
        entries.sort_by_key(|entry| (entry.name.clone(), entry.platform.clone()));
        Snapshot {
            number,
            created: self.now,
            expires: self.now + 30 * DAY,
            entries,
            objections: BTreeSet::new(),
        }
    }

    pub fn sign_snapshot(&self, signers: &[&str], snapshot: Snapshot) {
        let (directory, statement) =
            (format!("snapshots/{}", snapshot.number), Statement::Snapshot(snapshot));
        for person in signers {
            self.sign(person, &directory, &statement);
        }
    }

    /// Makes every recorded image trusted.
    pub fn release(&self, number: i64) {
        self.subjects().iter().for_each(|subject| self.endorse(subject));
        self.sign_snapshot(&TWO, self.snapshot(number));
    }

    pub fn dispute_of(&self, subject: &Subject) -> Statement {
        let Entry { name, definition, platform, image: expected, .. } = entry(subject);
        let (got, files) = (image("other"), Vec::new());
        Statement::Dispute(Dispute {
            name,
            definition,
            platform,
            expected,
            got,
            files,
            timestamp: self.now,
            host: host(),
        })
    }

    /// Kim gets another image.
    pub fn dispute(&self, subject: &Subject) -> Signature {
        self.sign_about("kim", subject, &self.dispute_of(subject))
    }

    /// A root decides for the subject's image, against what Kim signed.
    pub fn settle(&self, root: &str, subject: &Subject, kims: &Signature) -> Signature {
        let Entry { definition, platform, image, .. } = entry(subject);
        let settles = [format!("kim {}", kims.statement)].into();
        let said = Settlement { definition, platform, image, settles, timestamp: self.now };
        self.sign_about(root, subject, &Statement::Settlement(said))
    }

    pub fn withdraw(&self, person: &str, subject: &Subject) -> Signature {
        let said =
            Withdrawal { entries: vec![entry(subject)], reason: "a leak".to_owned(), timestamp: self.now };
        self.sign(person, WITHDRAWALS, &Statement::Withdrawal(said))
    }

    fn open(&self, state: PathBuf) -> Result<Opened> {
        let loaded = Platform::ALL.map(|platform| self.load(platform));
        let sides = loaded.each_ref().map(|(tree, digests)| Side { tree, digests, pins: self.pins.clone() });
        subject::open(&self.path(""), sides, &StateFile::at(state), self.now)
    }

    /// Opens the tree on a machine that has never seen it.
    pub fn opened(&self) -> Result<Opened> {
        self.open(self.new_machine().join("trust.json"))
    }

    pub fn gate(&self) -> Gate {
        self.opened().expect("a gate").follow_pins(&Sites::default())
    }

    /// Opens the tree on the one machine that remembers what it has seen.
    pub fn try_remembering(&self) -> Result<Gate> {
        Ok(self.open(self.path("trust.json"))?.follow_pins(&Sites::default()))
    }

    pub fn remembering(&self) -> Gate {
        self.try_remembering().expect("a gate")
    }

    /// An empty directory for a client's state.
    pub fn new_machine(&self) -> PathBuf {
        tempfile::tempdir_in(&self.directory).expect("a directory").keep()
    }

    /// What publishing would put on the site.
    pub fn bundle(&self) -> Bundle {
        collect::bundle(&self.gate()).expect("a bundle")
    }

    /// What a new client without a clone makes of a bundle.
    pub fn download(&self, bundle: &Bundle) -> Result<Opened> {
        Publisher::new(&self.new_machine(), "r.example").update(
            &bundle.to_bytes(),
            Some(self.root()),
            self.now,
        )
    }

    pub fn client_of(&self, bundle: &Bundle) -> Gate {
        self.download(bundle).expect("a gate").follow_pins(&Sites::default())
    }

    pub fn client(&self) -> Gate {
        self.client_of(&self.bundle())
    }
}

fn host() -> Host {
    Host {
        engine: "embedded".into(),
        cpu: "GenuineIntel".into(),
        distribution: "debian-12".into(),
        kernel: "6.1".into(),
    }
}

/// How a snapshot names what Kim signed, and the image that it is about.
pub fn named_dissent(subject: &Subject, kims: &Signature) -> BTreeSet<Objection> {
    let entry = entry(subject);
    [Objection::dissent(&entry, "kim", kims.statement), Objection::new(&entry, Ground::DisputedImage)].into()
}

/// The other publishers that can be reached.
#[derive(Default)]
pub struct Sites<'a> {
    /// By address.
    pub teams: BTreeMap<&'a str, &'a Team>,
    pub index: Option<Vec<u8>>,
}

impl Bases for Sites<'_> {
    fn open(&self, address: &str, root: Digest) -> Result<Opened> {
        let team = self.teams.get(address).ok_or_else(|| Failure::failed("it cannot be reached"))?;
        assert_eq!(root, team.root());
        team.download(&team.bundle())
    }

    fn index(&self, _: &str, _: Digest) -> Option<Vec<u8>> {
        self.index.clone()
    }
}
