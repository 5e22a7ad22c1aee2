//! One signature file: which key, over which bytes.
//!
//! ```text
//! OpenPGP   one binary signed message: one-pass, literal, signature
//!           what `gpg --compress-algo none --sign` writes and podman, skopeo, gpgv and sqv read
//! SSH       the statement on one line, then an armored SSHSIG over that line
//!           including its line break, namespace `cairn`:
//!             head -n 1 F | ssh-keygen -Y verify -f allowed_signers -I NAME -n cairn -s <(tail -n +2 F)
//! ```
//!
//! A file holds one signature by one key. What is not exactly of these two shapes is
//! refused: a second signature, another packet, bytes after the end, a subkey, an
//! algorithm that the policy does not list. Files are at most [`MAX_FILE`] bytes, which
//! is checked before any cryptography.

mod openpgp;
pub mod parts;
mod ssh;

pub use openpgp::dearmor;
pub use ssh::NAMESPACE as SSH_NAMESPACE;

use crate::statement::{self, MAX_SNAPSHOT_BYTES};
use cairn_format::Digest;
use cairn_rules::{Algorithms, KeyKind, People, Signed, Statement};
use std::collections::{BTreeMap, BTreeSet};

/// The longest signature file in bytes: a snapshot and its signature.
pub const MAX_FILE: usize = MAX_SNAPSHOT_BYTES + 16 * 1024;

/// Why a signature file, or a public key, is not used.
#[derive(Debug, thiserror::Error)]
pub enum EnvelopeError {
    #[error("{0} bytes: a signature file has at most {MAX_FILE}")]
    TooLong(usize),
    #[error("not one signed message: {0}")]
    Shape(String),
    #[error("{0} is not allowed by the policy")]
    Algorithm(String),
    #[error("nobody in trust/keys has the key {0}")]
    UnknownKey(String),
    #[error("the signature is not good")]
    BadSignature,
    #[error("the key file is for {found}, person.toml says {stated}")]
    OtherKey { stated: String, found: String },
    #[error("{first} and {second} have one secret key under two names: it would be two votes")]
    SharedSecret { first: String, second: String },
    #[error("{0}")]
    Statement(#[from] cairn_rules::Fault),
}

type Result<T, E = EnvelopeError> = std::result::Result<T, E>;

fn shape(problem: impl ToString) -> EnvelopeError {
    EnvelopeError::Shape(problem.to_string())
}

/// Refuses a key whose algorithm is not `listed`, or an RSA key with too few `bits`.
fn check_key(
    family: &str,
    name: &str,
    bits: Option<usize>,
    listed: &BTreeSet<String>,
    minimum: u32,
) -> Result<()> {
    if listed.contains(name) && bits.is_none_or(|bits| bits >= minimum as usize) {
        return Ok(());
    }
    let bits = bits.map_or(String::new(), |bits| format!(" with {bits} bits"));
    Err(EnvelopeError::Algorithm(format!("an {family} {name} key{bits}")))
}

/// What a signature file claims, without checking who signed it.
pub fn peek(bytes: &[u8]) -> Option<Statement> {
    match bytes.first()? {
        b'{' => statement::parse(bytes.split(|byte| *byte == b'\n').next()?).ok(),
        _ => statement::parse(&openpgp::take_apart(bytes).ok()?.1).ok(),
    }
}

/// Everybody's public keys, ready for use, by fingerprint.
#[derive(Debug)]
pub struct Keyring {
    /// What its keys and their signatures may be made of.
    pub algorithms: Algorithms,
    openpgp: BTreeMap<String, openpgp::Certificate>,
    ssh: BTreeMap<String, ssh_key::PublicKey>,
    /// The public number that a key's secret half belongs to. A fingerprint also covers
    /// dates and formats, so one secret key can have many.
    secrets: BTreeMap<String, Vec<u8>>,
}

impl Keyring {
    pub fn new(algorithms: Algorithms) -> Keyring {
        Keyring { algorithms, openpgp: BTreeMap::new(), ssh: BTreeMap::new(), secrets: BTreeMap::new() }
    }

    /// Reads every key of `people`; `file(person, name)` gives the bytes of a key file.
    /// A key that does not match its fingerprint, is of a kind that the policy does not
    /// allow, or has its secret half in common with another person's is an error: a
    /// policy that cannot be applied is not half applied.
    pub fn load<E: From<EnvelopeError>>(
        people: &People,
        algorithms: &Algorithms,
        mut file: impl FnMut(&str, &str) -> Result<Vec<u8>, E>,
    ) -> Result<Keyring, E> {
        let mut ring = Keyring::new(algorithms.clone());
        let mut owners: BTreeMap<Vec<u8>, &str> = BTreeMap::new();
        for person in people.iter() {
            for key in &person.keys {
                let bytes = file(&person.id, &key.file)?;
                let stated = key.fingerprint.clone();
                let found = ring.add(key.kind, &bytes)?;
                if found != stated {
                    return Err(EnvelopeError::OtherKey { stated, found }.into());
                }
                let first = *owners.entry(ring.secret(&found).to_vec()).or_insert(&person.id);
                if first != person.id {
                    let (first, second) = (first.to_owned(), person.id.clone());
                    return Err(EnvelopeError::SharedSecret { first, second }.into());
                }
            }
        }
        Ok(ring)
    }

    /// Adds a public key of either kind, and gives its fingerprint.
    pub fn add_file(&mut self, bytes: &[u8]) -> Result<String> {
        let is_ssh = ["ssh-", "ecdsa-", "sk-"].iter().any(|start| bytes.starts_with(start.as_bytes()));
        self.add(if is_ssh { KeyKind::Ssh } else { KeyKind::Openpgp }, bytes)
    }

    fn add(&mut self, kind: KeyKind, bytes: &[u8]) -> Result<String> {
        let (fingerprint, secret) = match kind {
            KeyKind::Openpgp => {
                let certificate = openpgp::Certificate::read(bytes, &self.algorithms)?;
                let (found, secret) = (certificate.fingerprint.clone(), certificate.secret());
                self.openpgp.insert(found.clone(), certificate);
                (found, secret)
            }
            KeyKind::Ssh => {
                let public = ssh::read_key(bytes, &self.algorithms)?;
                let (found, secret) = (ssh::fingerprint(&public), ssh::secret(&public));
                self.ssh.insert(found.clone(), public);
                (found, secret)
            }
        };
        self.secrets.insert(fingerprint.clone(), secret);
        Ok(fingerprint)
    }

    /// Equal for two fingerprints that are one secret key.
    pub fn secret(&self, fingerprint: &str) -> &[u8] {
        self.secrets.get(fingerprint).map_or(&[], Vec::as_slice)
    }

    /// Checks a signature, whatever is signed: the key's fingerprint and the signed bytes.
    pub fn message(&self, bytes: &[u8]) -> Result<(String, Vec<u8>)> {
        if bytes.len() > MAX_FILE {
            return Err(EnvelopeError::TooLong(bytes.len()));
        }
        if bytes.first() == Some(&b'{') {
            ssh::open(bytes, &self.ssh, &self.algorithms)
        } else {
            openpgp::open(bytes, &self.openpgp, &self.algorithms)
        }
    }

    /// Opens a signature file: checks the signature and reads the statement.
    pub fn open(&self, bytes: &[u8], source: &str) -> Result<Signed> {
        let (fingerprint, payload) = self.message(bytes)?;
        let statement = statement::parse(&payload)?;
        Ok(Signed { fingerprint, statement, digest: Digest::of(&payload), source: source.to_owned() })
    }
}
