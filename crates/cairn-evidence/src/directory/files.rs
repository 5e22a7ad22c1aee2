//! The policy, the people and their keys: what a root document lists.

use super::{DirectoryError, Evidence, Result, copy_of_file, refuse_conflict, unreadable};
use crate::Keyring;
use crate::upgrade::files_of;
use cairn_format::{Digest, text};
use cairn_rules::{Key, Past, People, Person, Policy, Root, past};
use std::collections::{BTreeMap, BTreeSet};

/// The longest file below `trust/`, in bytes.
const MAX_TRUST_FILE: usize = 1 << 20;

/// Every file below `trust/` but the roots, read once: `policy.toml`, `keys/PERSON/FILE`.
#[derive(Debug, Clone)]
pub struct TrustFiles(pub BTreeMap<String, Vec<u8>>);

impl TrustFiles {
    /// Reads them as they are, signed or not.
    pub fn read(evidence: &Evidence) -> Result<TrustFiles> {
        let read = |path: String| {
            let in_tree = format!("trust/{path}");
            let bytes = evidence.read(&in_tree, MAX_TRUST_FILE)?;
            refuse_conflict(&in_tree, &bytes).map(|()| (path, bytes))
        };
        Ok(TrustFiles(list(evidence)?.into_iter().map(read).collect::<Result<_>>()?))
    }

    /// The files as a root lists them, taken from these or else from its copies. What neither has is left out.
    pub fn as_listed(&self, evidence: &Evidence, root: &Root) -> TrustFiles {
        let find = |(path, digest): (&String, &Digest)| {
            let is_right = |bytes: &Vec<u8>| Digest::of(bytes) == *digest;
            let copy =
                || evidence.read(&copy_of_file(root.version, digest), MAX_TRUST_FILE).ok().filter(is_right);
            Some((path.clone(), self.0.get(path).cloned().filter(is_right).or_else(copy)?))
        };
        TrustFiles(files_of(root).filter_map(find).collect())
    }

    /// What a root document says of them.
    pub fn digests(&self) -> BTreeMap<String, Digest> {
        self.0.iter().map(|(path, bytes)| (path.clone(), Digest::of(bytes))).collect()
    }

    /// What they record of earlier quorums.
    pub fn past(&self) -> Past {
        self.0.get(past::FILE).map(|bytes| Past::parse(bytes)).unwrap_or_default()
    }

    /// Whether they are what the root document lists: no other, none missing.
    pub fn check(&self, root: &Root) -> Result<()> {
        let listed: BTreeMap<_, _> = files_of(root).collect();
        for (path, bytes) in &self.0 {
            // A file that no root lists could add a signer, and a missing one could remove a revocation.
            let problem = match listed.get(path) {
                None => "is not in the root document",
                Some(digest) if **digest == Digest::of(bytes) => continue,
                Some(digest) if differs_in_line_ends(bytes, **digest) => {
                    return Err(DirectoryError::LineEnds(path.clone()));
                }
                Some(_) => "is not what the root document says",
            };
            return Err(DirectoryError::Files { path: path.clone(), problem });
        }
        match listed.keys().find(|path| !self.0.contains_key(**path)) {
            Some(path) => Err(DirectoryError::Files {
                path: (*path).clone(),
                problem: "is in the root document and not in the tree",
            }),
            None => Ok(()),
        }
    }

    /// Everybody in `keys/`.
    pub fn people(&self) -> Result<People> {
        let (mut people, named) = (Vec::new(), |why| unreadable(format!("trust/keys: {why}")));
        for path in self.0.keys() {
            if let Some(id) = path.strip_prefix("keys/").and_then(|p| p.strip_suffix("/person.toml")) {
                let mut person = Person::parse(id, self.text(path)?).map_err(named)?;
                for key in &mut person.keys {
                    key.kept = self.kept(id, key)?;
                }
                people.push(person);
            }
        }
        People::new(people).map_err(named)
    }

    /// The files that list which statements of a revoked key still count: `KEYFILE.1.kept`, `KEYFILE.2.kept`, …
    pub fn kept_lists(&self, person: &str, key: &Key) -> Vec<String> {
        let paths = (1..).map(|part| key.kept_list(person, part));
        paths.take_while(|path| key.revoked.is_some() && self.0.contains_key(path)).collect()
    }

    fn kept(&self, person: &str, key: &Key) -> Result<BTreeSet<Digest>> {
        let mut kept = BTreeSet::new();
        for path in self.kept_lists(person, key) {
            let malformed =
                || DirectoryError::Files { path: path.clone(), problem: "must have one digest on each line" };
            for line in self.text(&path)?.split_terminator('\n') {
                kept.insert(line.parse().map_err(|_| malformed())?);
            }
        }
        Ok(kept)
    }

    /// The people, the policy that counts them, and their keys.
    pub fn open(&self) -> Result<(People, Policy, Keyring)> {
        let people = self.people()?;
        let policy = Policy::parse(self.text("policy.toml")?, &people)
            .map_err(|why| unreadable(format!("trust/policy.toml: {why}")))?;
        let keyring = Keyring::load(&people, &policy.algorithms, |person, file| {
            let path = format!("keys/{person}/{file}");
            let problem = "is named in person.toml and is not there";
            self.0.get(&path).cloned().ok_or(DirectoryError::Files { path, problem })
        })?;
        Ok((people, policy, keyring))
    }

    /// A file's text. Some TOML readers pass over a byte order mark and some do not.
    pub fn text(&self, path: &str) -> Result<&str> {
        let problem = "is missing";
        let bytes =
            self.0.get(path).ok_or_else(|| DirectoryError::Files { path: path.to_owned(), problem })?;
        let no_text = |problem: String| DirectoryError::NoText { path: path.to_owned(), problem };
        match text::utf8(bytes) {
            Ok(text) if text.starts_with('\u{feff}') => {
                Err(no_text("it begins with a byte order mark".into()))
            }
            other => other.map_err(|e| no_text(e.to_string())),
        }
    }

    /// Files that are neither the policy nor a person's, nor named by a person.
    pub fn strangers(&self, people: &People) -> Vec<&str> {
        let mut known = BTreeSet::from(["policy.toml", past::FILE].map(str::to_owned));
        for person in people.iter() {
            known.insert(format!("keys/{}/person.toml", person.id));
            known.extend(person.keys.iter().flat_map(|key| self.kept_lists(&person.id, key)));
            known.extend(person.keys.iter().map(|key| format!("keys/{}/{}", person.id, key.file)));
        }
        self.0.keys().filter(|path| !known.contains(*path)).map(String::as_str).collect()
    }
}

/// `policy.toml` and `keys/PERSON/FILE`. Anything else is listed too, and so refused.
fn list(evidence: &Evidence) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for name in evidence.trusted_names("trust")? {
        if name == "keys" {
            for person in evidence.trusted_names("trust/keys")? {
                let files = evidence.trusted_names(&format!("trust/keys/{person}"))?;
                paths.extend(files.into_iter().map(|file| format!("keys/{person}/{file}")));
            }
        } else if name != "root" {
            paths.push(name);
        }
    }
    Ok(paths)
}

fn differs_in_line_ends(bytes: &[u8], signed: Digest) -> bool {
    let unix = String::from_utf8_lossy(bytes).replace("\r\n", "\n");
    [unix.replace('\n', "\r\n"), unix].iter().any(|text| Digest::of(text.as_bytes()) == signed)
}
