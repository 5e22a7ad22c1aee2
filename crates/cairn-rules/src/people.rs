//! Who the people are: `trust/keys/PERSON/person.toml`.
//!
//! ```toml
//! name = "Ada Lovelace"
//! organisation = "analytical"
//! roles = ["maintainer", "reproducer", "root"]
//!
//! [[key]]
//! kind = "openpgp"                       # or "ssh"
//! file = "yubikey.asc"                   # in the same directory
//! fingerprint = "0123…"                  # 40 hex digits; ssh: "SHA256:…"
//! not-before = "2026-01-01"
//! not-after = "2028-01-01"
//! # revoked = "2026-07-01"               # nothing it ever signed counts any more
//! ```
//!
//! PERSON, the directory's name, is the identity that is counted: lower-case letters,
//! digits and `-`. A machine has the role `machine` and no other.

use crate::Signed;
use crate::prelude::*;
use cairn_format::date::Date;

/// What somebody may sign.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub enum Role {
    /// Proposes definitions.
    Maintainer,
    /// Reads definitions of others.
    Reviewer,
    /// Rebuilds, and votes.
    Reproducer,
    /// Vouches for people, keys and policy.
    Root,
    /// Rebuilds; never a vote.
    Machine,
}

/// The two families of keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub enum KeyKind {
    /// An OpenPGP certificate; its primary key signs.
    Openpgp,
    /// An SSH public key.
    Ssh,
}

// By hand, because serde also reads the table `{ openpgp = {} }` as the word `openpgp`.
impl TryFrom<String> for Role {
    type Error = String;

    fn try_from(word: String) -> Result<Role, String> {
        match word.as_str() {
            "maintainer" => Ok(Role::Maintainer),
            "reviewer" => Ok(Role::Reviewer),
            "reproducer" => Ok(Role::Reproducer),
            "root" => Ok(Role::Root),
            "machine" => Ok(Role::Machine),
            _ => Err(format!("`{word}` is not a role")),
        }
    }
}

impl TryFrom<String> for KeyKind {
    type Error = String;

    fn try_from(word: String) -> Result<KeyKind, String> {
        match word.as_str() {
            "openpgp" => Ok(KeyKind::Openpgp),
            "ssh" => Ok(KeyKind::Ssh),
            _ => Err(format!("`{word}` is not a kind of key")),
        }
    }
}

/// One key of a person.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Key {
    /// What it is.
    pub kind: KeyKind,
    /// The file with its public half, in the person's directory.
    pub file: String,
    /// OpenPGP: lower-case hex of the primary key. SSH: `SHA256:…` as ssh-keygen prints it.
    pub fingerprint: String,
    /// Signatures made earlier do not count.
    pub not_before: Date,
    /// Signatures made from this day on do not count.
    pub not_after: Date,
    /// If set, only the statements in `kept` count, whatever the dates of the others.
    pub revoked: Option<Date>,
    /// Statements that the roots let stand when the key was retired, by the digest of the signed bytes.
    #[serde(skip)]
    pub kept: BTreeSet<Digest>,
}

impl Key {
    /// Whether it can sign at that time.
    pub fn is_valid(&self, at: i64) -> bool {
        self.revoked.is_none() && self.has_day(at)
    }

    /// Whether that time is within its days.
    pub fn has_day(&self, at: i64) -> bool {
        (self.not_before.0..self.not_after.0).contains(&at)
    }

    /// Whether a statement escapes revocation.
    pub fn covers(&self, statement: &Digest) -> bool {
        self.revoked.is_none() || self.kept.contains(statement)
    }

    /// Where a part of `kept` is stored, below `trust/`.
    pub fn kept_list(&self, person: &str, part: usize) -> String {
        format!("keys/{person}/{}.{part}.kept", self.file)
    }
}

/// A person, or a machine.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Person {
    /// The directory's name.
    #[serde(skip)]
    pub id: String,
    /// For people to read.
    pub name: String,
    /// Whose interests this person may share.
    pub organisation: String,
    /// What may be signed. Sorted.
    pub roles: Vec<Role>,
    /// At least one.
    #[serde(rename = "key")]
    pub keys: Vec<Key>,
}

impl Person {
    /// Reads one `person.toml`; `id` is the directory's name.
    pub fn parse(id: &str, text: &str) -> Result<Person, Fault> {
        let named = |why| Fault(format!("{id}: {why}"));
        let mut person = Person { id: id.to_owned(), ..crate::toml::read(text).map_err(named)? };
        person.roles.sort();
        person.check().map_err(|why| named(why.0))?;
        Ok(person)
    }

    fn check(&self) -> Result<(), Fault> {
        Fault::unless([
            (is_word(&self.id), "the directory's name must be lower-case letters, digits and `-`"),
            (is_word(&self.organisation), "`organisation` must be lower-case letters, digits and `-`"),
            (
                !self.roles.is_empty() && self.roles.is_sorted_by(|a, b| a < b),
                "`roles` must name at least one role, each once",
            ),
            (!self.is_machine() || self.roles.len() == 1, "a machine has the role `machine` and no other"),
            (!self.keys.is_empty(), "at least one key is needed"),
            (
                self.keys.iter().all(|k| is_file(&k.file)),
                "`file` must be a name in the person's own directory",
            ),
            (
                self.keys.iter().all(is_fingerprint),
                "`fingerprint` must be 40 lower-case hex digits, or SHA256:…",
            ),
            (
                self.keys.iter().all(|k| k.not_before < k.not_after),
                "`not-after` must be later than `not-before`",
            ),
        ])
    }

    /// Whether podman can check what this person signs at that time.
    pub fn has_openpgp_key(&self, at: i64) -> bool {
        self.keys.iter().any(|key| key.kind == KeyKind::Openpgp && key.is_valid(at))
    }

    /// When the last key that is not revoked ends.
    pub fn last_day(&self) -> Option<i64> {
        self.keys.iter().filter(|key| key.revoked.is_none()).map(|key| key.not_after.0).max()
    }

    /// Whether its votes never count.
    pub fn is_machine(&self) -> bool {
        self.roles.contains(&Role::Machine)
    }
}

fn is_word(text: &str) -> bool {
    let plain = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    (1..=64).contains(&text.len()) && text.bytes().all(plain) && !text.starts_with('-')
}

/// Whether a trusted file may have this name: no dot first, and plain letters only.
pub fn is_file(text: &str) -> bool {
    let plain = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'-' | b'_' | b'@');
    (1..=128).contains(&text.len()) && text.bytes().all(plain) && !text.starts_with('.')
}

fn is_fingerprint(key: &Key) -> bool {
    let text = &key.fingerprint;
    match key.kind {
        KeyKind::Openpgp => text.len() == 40 && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f')),
        KeyKind::Ssh => {
            let base64 = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'+' | b'/');
            text.strip_prefix("SHA256:").is_some_and(|t| t.len() == 43 && t.bytes().all(base64))
        }
    }
}

/// Everybody, by directory name. No key is held by two.
#[derive(Debug, Clone)]
pub struct People(BTreeMap<String, Person>);

impl People {
    /// Checks the set as a whole.
    pub fn new(people: impl IntoIterator<Item = Person>) -> Result<People, Fault> {
        let (mut all, mut owners) = (BTreeMap::new(), BTreeMap::new());
        for person in people {
            for Key { fingerprint, .. } in &person.keys {
                if let Some(first) = owners.insert(fingerprint.clone(), person.id.clone()) {
                    // A vote could be counted twice.
                    return Err(Fault(format!(
                        "key {fingerprint} is listed for {first} and for {}",
                        person.id
                    )));
                }
            }
            all.insert(person.id.clone(), person);
        }
        Ok(People(all))
    }

    /// Whose key this is.
    pub fn owner(&self, fingerprint: &str) -> Option<(&Person, &Key)> {
        self.iter()
            .find_map(|person| Some((person, person.keys.iter().find(|key| key.fingerprint == fingerprint)?)))
    }

    /// Whether somebody owns the key of a signature, and it has not been revoked.
    pub fn stands(&self, signed: &Signed) -> bool {
        self.owner(&signed.fingerprint).is_some_and(|(_, key)| key.covers(&signed.digest))
    }

    /// Whether the key of a signature is this person's.
    pub fn is_by(&self, signed: &Signed, id: &str) -> bool {
        self.owner(&signed.fingerprint).is_some_and(|(person, _)| person.id == id)
    }

    /// The owner of a key, if that is a maintainer, and the key counts for this statement at that time.
    pub fn maintainer(&self, fingerprint: &str, statement: &Digest, at: i64) -> Option<&str> {
        let (person, key) = self.owner(fingerprint)?;
        let counts = key.covers(statement) && key.has_day(at);
        (counts && person.roles.contains(&Role::Maintainer)).then_some(&person.id)
    }

    /// By directory name.
    pub fn get(&self, id: &str) -> Option<&Person> {
        self.0.get(id)
    }

    /// Sorted by directory name.
    pub fn iter(&self) -> impl Iterator<Item = &Person> {
        self.0.values()
    }

    /// Whether an objection by that person still counts: it needs the role, and a key that covers it.
    pub fn may_object(&self, id: &str, statement: &Digest) -> bool {
        let able = |p: &Person| p.roles.contains(&Role::Reproducer) || p.is_machine();
        self.get(id).is_some_and(|p| able(p) && p.keys.iter().any(|k| k.covers(statement)))
    }

    /// Everybody with a role who can sign at that time.
    pub fn active(&self, role: Role, at: i64) -> impl Iterator<Item = &Person> {
        self.with(role).filter(move |person| person.keys.iter().any(|key| key.is_valid(at)))
    }

    /// Everybody with a role.
    pub fn with(&self, role: Role) -> impl Iterator<Item = &Person> {
        self.iter().filter(move |p| p.roles.contains(&role))
    }
}
