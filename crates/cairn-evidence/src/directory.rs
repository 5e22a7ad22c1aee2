//! The trusted files as they lie in the tree.
//!
//! ```text
//! trust/policy.toml                                   how many are enough
//! trust/keys/PERSON/person.toml, *.asc, *.pub         who they are
//! trust/past.txt                                      what earlier quorums released or ended
//! trust/root/N/root.json, PERSON.KEY.sig              who vouches for all of that
//! trust/root/N/files/HEX                              a copy of each file that it lists
//! signatures/GROUP-NAME/DEFINITION/PERSON.KEY.KIND.sig  what people say of a definition
//! signatures/sets/PERSON.KEY.HASH.sig                 the same, for many definitions at once
//! signatures/withdrawals/PERSON.KEY.HASH.sig          images that nobody may use
//! snapshots/N/PERSON.KEY.HASH.sig                     the whole set at one time
//! ```
//!
//! A directory of signatures belongs to one *definition*, so a dissenting image lies
//! beside those it contradicts and cannot be overlooked. Names of signature files mean
//! nothing: who signed what is inside. Files are only ever added, roots included.
//!
//! Nothing below `trust/` is used before a root document, signed by enough
//! people, has been found to list every file with its hash and no file that is not
//! there; see [`cairn_rules::roots`]. Every file is read once: what was verified is what is
//! used, whoever writes to the tree meanwhile.

mod chain;
mod evidence;
mod files;
mod signatures;

pub use cairn_rules::ledger::FoundSignatures;
pub(crate) use chain::find_root;
pub use chain::first_version;
pub use evidence::Evidence;
pub use files::TrustFiles;

use crate::envelope::EnvelopeError;
use crate::{Keyring, MAX_FILE, statement};
use cairn_format::{Digest, Failure, Kind, Name};
use cairn_rules::{Fault, Key, Ledger, Person, Root, Statement, Unaccepted};
use std::ops::Deref;
use std::sync::Arc;

/// The directory of signed sets.
pub const SETS: &str = "signatures/sets";

/// The directory of withdrawals and reinstatements.
pub const WITHDRAWALS: &str = "signatures/withdrawals";

/// The most signature files in a directory; more are refused before any is opened.
pub fn signature_limit(directory: &str) -> usize {
    if matches!(directory, SETS | WITHDRAWALS) { 16_384 } else { 256 }
}

/// Why the trusted files are not used.
#[derive(Debug, thiserror::Error)]
pub enum DirectoryError {
    #[error(transparent)]
    Unreadable(#[from] Fault),
    #[error("{0} has a merge conflict")]
    Conflict(String),
    #[error("trust/root has no root with the fingerprint {0}")]
    OtherRoot(Digest),
    #[error("trust/{0} differs from the signed file only in its line ends (CRLF)")]
    LineEnds(String),
    #[error("trust/root has no root document")]
    NoRoot,
    #[error("trust/root/{version}/root.json: {source}")]
    Root { version: i64, source: Unaccepted },
    #[error("trust/root/{0} was seen here before with other content")]
    RootReplaced(i64),
    #[error("trust/{path}: {problem}")]
    Files { path: String, problem: &'static str },
    #[error("trust/keys: {0}")]
    Key(#[from] EnvelopeError),
    #[error("trust/{path}: {problem}")]
    NoText { path: String, problem: String },
}

type Result<T> = std::result::Result<T, DirectoryError>;

fn unreadable(why: String) -> DirectoryError {
    Fault(why).into()
}

/// What a client keeps of the root that it last accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct KnownRoot {
    /// Its version.
    pub version: i64,
    /// The digest of its `root.json`.
    pub digest: Digest,
}

/// The root in force, its people and their keys. It reads as its [`Ledger`].
#[derive(Debug)]
pub struct Trust {
    pub(crate) ledger: Arc<Ledger>,
    pub keyring: Keyring,
    /// To be remembered.
    pub known: KnownRoot,
    /// The version of a newer root that still lacks signatures.
    pub pending: Option<i64>,
    /// What the root document lists.
    pub files: TrustFiles,
    /// Where signatures are read from.
    pub evidence: Evidence,
}

impl Trust {
    /// A person's key file, as the root document lists it.
    pub fn key_file(&self, person: &Person, key: &Key) -> &[u8] {
        let path = format!("keys/{}/{}", person.id, key.file);
        self.files.0.get(&path).expect("a keyring was made of these files")
    }
}

impl Deref for Trust {
    type Target = Ledger;

    fn deref(&self) -> &Ledger {
        &self.ledger
    }
}

/// `signatures/GROUP-NAME/DEFINITION`.
pub fn signature_directory(name: &Name, definition: &Digest) -> String {
    format!("signatures/{}/{}", name.flat(), definition.hex())
}

/// `trust/root/N`.
pub fn root_directory(version: i64) -> String {
    format!("trust/root/{version}")
}

/// `trust/root/N/root.json`.
pub fn root_file(version: i64) -> String {
    format!("{}/root.json", root_directory(version))
}

/// `trust/root/N/files/HEX`, which keeps root N usable while a change to `trust/` waits for signatures.
pub fn copy_of_file(version: i64, file: &Digest) -> String {
    format!("{}/files/{}", root_directory(version), file.hex())
}

/// The roots that can be read, ascending, whoever signed them.
pub fn readable_roots(evidence: &Evidence) -> Result<Vec<KnownRoot>> {
    let known = |version| Some(KnownRoot { version, digest: read_root(evidence, version).ok()?.1 });
    Ok(root_versions(evidence)?.into_iter().filter_map(known).collect())
}

/// The versions of `trust/root`, ascending.
pub fn root_versions(evidence: &Evidence) -> Result<Vec<i64>> {
    evidence.numbered("trust/root")
}

/// One root document and the digest of its bytes, whoever signed it.
pub fn read_root(evidence: &Evidence, version: i64) -> Result<(Root, Digest)> {
    let path = evidence.path(&root_file(version));
    let bytes = evidence.read(&root_file(version), MAX_FILE)?;
    refuse_conflict(&root_file(version), &bytes)?;
    let why = match statement::parse(&bytes) {
        Ok(Statement::Root(root)) if root.version == version => return Ok((root, Digest::of(&bytes))),
        Ok(_) => format!("is not a root document of version {version}"),
        Err(why) => why.0,
    };
    Err(unreadable(format!("{}: {why}", path.display())))
}

fn refuse_conflict(path: &str, bytes: &[u8]) -> Result<()> {
    if bytes.split(|byte| *byte == b'\n').any(|line| line.starts_with(b"<<<<<<< ")) {
        return Err(DirectoryError::Conflict(path.to_owned()));
    }
    Ok(())
}

impl From<DirectoryError> for Failure {
    fn from(error: DirectoryError) -> Failure {
        let failure = Failure::new(Kind::Untrusted, "the policy in trust/ is not in force").because(&error);
        match error {
            DirectoryError::NoRoot => Failure::new(
                Kind::Untrusted,
                "this tree has no signers yet, so none of its images can be verified",
            )
            .because(&error)
            .suggest("policy setup YOUR-NAME")
            .hint("what that does: docs/guides/team.md, \"The first ceremony\""),
            DirectoryError::Files { path, .. } => failure
                .hint(format!("if nobody meant to change it: git checkout -- trust/{path}"))
                .hint("otherwise: cairn policy propose --threshold K, then enough people: cairn policy sign"),
            DirectoryError::Conflict(path) => failure
                .cause("two changes to trust/ were proposed at the same time")
                .hint(format!("keep the one that was pushed first: git checkout @{{upstream}} -- {path}"))
                .suggest("policy propose    # one root for the merged trust/"),
            DirectoryError::OtherRoot(_) => {
                failure.hint("check the fingerprint; if it is right: git log -- trust/root")
            }
            DirectoryError::LineEnds(path) => failure
                .hint(format!("git checkout -- trust/{path}"))
                .hint("if git converted it, first put the line `* -text` into .gitattributes"),
            DirectoryError::Root { source: Unaccepted::Expired | Unaccepted::TooFew { .. }, .. } => {
                failure.suggest("status    # in the team's clone, says who must sign")
            }
            DirectoryError::RootReplaced(_) => failure.hint(
                "compare `cairn policy show` with somebody; for another project use a CAIRN_HOME of its own",
            ),
            _ => failure,
        }
    }
}
