//! The trusted files as they lie in the tree.
//!
//! ```text
//! trust/policy.toml                                   how many are enough
//! trust/keys/PERSON/person.toml, *.asc, *.pub         who they are
//! trust/root/N/root.json, PERSON.KEY.sig              who vouches for all of that
//! signatures/GROUP-NAME/DEFINITION/PERSON.KEY.KIND.sig  what people say of a definition
//! signatures/sets/PERSON.KEY.HASH.sig                 the same, for many definitions at once
//! snapshots/N/PERSON.KEY.sig                          the whole set at one time
//! ```
//!
//! A directory of signatures belongs to one *definition*, so a dissenting image lies
//! beside those it contradicts and cannot be overlooked. Names of signature files mean
//! nothing: who signed what is inside. Files are only ever added, roots included.
//!
//! Nothing below `trust/` is used before the newest root document, signed by enough
//! people, has been found to list every file with its hash and no file that is not
//! there; see [`crate::roots`]. Every file is read once: what was verified is what is
//! used, whoever writes to the tree meanwhile.

mod evidence;
mod files;
mod signatures;

pub use evidence::Evidence;
pub use files::TrustFiles;
pub use signatures::Found;

use crate::envelope::{EnvelopeError, Keyring, MAX_FILE};
use crate::people::{Key, People, PeopleError, Person};
use crate::policy::{Policy, PolicyError};
use crate::quorum::{Rules, Signed};
use crate::roots::{self, Signers, Unaccepted};
use crate::statement::{self, Root, Statement, StatementError};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind};
use cairn_core::tree::Name;
use std::io;
use std::path::{Path, PathBuf};

/// The directory of signed sets.
pub const SETS: &str = "signatures/sets";

/// The most signature files in a directory; more are refused before any is opened.
pub fn signature_limit(directory: &str) -> usize {
    if directory == SETS { 16_384 } else { 256 }
}

/// Why the trusted files are not used.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum DirectoryError {
    #[error("cannot read {path}: {source}", path = path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{path} is longer than {limit} bytes", path = path.display())]
    TooLong { path: PathBuf, limit: usize },
    #[error("{path} has more than {limit} signatures", path = path.display())]
    TooMany { path: PathBuf, limit: usize },
    #[error("{0}")]
    Sets(String),
    #[error("trust/{0} differs from the signed file only in its line ends (CRLF)")]
    LineEnds(String),
    #[error("trust/root has no root document")]
    NoRoot,
    #[error("trust/root/{version}/root.json: {source}")]
    Root { version: i64, source: Unaccepted },
    #[error("{path}: {problem}", path = path.display())]
    BadRoot { path: PathBuf, problem: String },
    #[error("trust/root/{0} was seen here before with other content")]
    RootReplaced(i64),
    #[error("trust/{path}: {problem}")]
    Files { path: String, problem: &'static str },
    #[error("trust/keys: {0}")]
    People(#[from] PeopleError),
    #[error("trust/policy.toml: {0}")]
    Policy(#[from] PolicyError),
    #[error("trust/keys: {0}")]
    Key(#[from] EnvelopeError),
    #[error("trust/{path}: {problem}")]
    NoText { path: String, problem: String },
    #[error("the name of {0} is not UTF-8")]
    Name(String),
}

type Result<T> = std::result::Result<T, DirectoryError>;

/// What a client keeps of the root that it last accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct KnownRoot {
    /// Its version.
    pub version: i64,
    /// The digest of its `root.json`.
    pub digest: Digest,
}

/// Everything that signatures are judged by.
#[derive(Debug)]
pub struct Trust {
    /// How many are enough.
    pub policy: Policy,
    /// Who they are.
    pub people: People,
    /// Their keys.
    pub keyring: Keyring,
    /// Who vouches.
    pub root: Root,
    /// To be remembered.
    pub known: KnownRoot,
    /// What the root document lists.
    pub files: TrustFiles,
    /// Where signatures are read from.
    pub evidence: Evidence,
    cache: signatures::Cache,
}

impl Trust {
    /// Reads `trust/`. `known` is what was accepted before; `None` is a client's first time, which
    /// takes the newest root on its own word.
    pub fn load(evidence: &Evidence, known: Option<KnownRoot>, now: i64) -> Result<Trust> {
        let newest = *root_versions(evidence)?.last().ok_or(DirectoryError::NoRoot)?;
        let (root, digest) = read_root(evidence, newest)?;
        let files = TrustFiles::read(evidence)?;
        files.check(&root)?;
        let people = files.people()?;
        let policy = files.policy(&people)?;
        let keyring = files.keyring(&people, &policy)?;
        let mut trust = Trust {
            policy,
            people,
            keyring,
            root,
            known: KnownRoot { version: newest, digest },
            files,
            evidence: evidence.clone(),
            cache: Default::default(),
        };
        match trust.follow(known) {
            Err(error @ DirectoryError::Root { source: Unaccepted::TooFew { .. }, .. }) => {
                // While a renewal collects its signatures, the root before it stays in force.
                let before =
                    read_root(evidence, newest - 1).ok().filter(|(before, _)| trust.root.renews(before));
                let Some((root, digest)) = before else { return Err(error) };
                (trust.root, trust.known) = (root, KnownRoot { version: newest - 1, digest });
                trust.follow(known).map_err(|_| error)?;
            }
            followed => followed?,
        }
        let current = roots::check_current(&trust.root, &trust.people, now);
        current.map_err(|source| DirectoryError::Root { version: trust.root.version, source })?;
        Ok(trust)
    }

    /// A person's key file, as the root document lists it.
    pub fn key_file(&self, person: &Person, key: &Key) -> &[u8] {
        let path = format!("keys/{}/{}", person.id, key.file);
        self.files.0.get(&path).expect("a keyring was made of these files")
    }

    /// What [`crate::quorum::decide`] is given.
    pub fn rules(&self) -> Rules<'_> {
        let root_threshold = usize::try_from(self.root.threshold).unwrap_or(usize::MAX);
        Rules { policy: &self.policy, people: &self.people, root_threshold }
    }

    /// Walks from the root that was known to the newest, one signed step at a time.
    pub(crate) fn follow(&self, known: Option<KnownRoot>) -> Result<()> {
        let newest = self.known.version;
        let refused = |version| move |source| DirectoryError::Root { version, source };
        let Some(known) = known else {
            let signed = self.root_signers(&self.root)?;
            return roots::accept(None, &self.root, &signed).map_err(refused(newest));
        };
        if known.version > newest {
            let rollback = Unaccepted::Rollback { known: known.version, number: newest };
            return Err(refused(newest)(rollback));
        }
        // The newest document is in use already and is not read again.
        let document = |version| match version == newest {
            true => Ok((self.root.clone(), self.known.digest)),
            false => read_root(&self.evidence, version),
        };
        let (mut last, digest) = document(known.version)?;
        if digest != known.digest {
            return Err(DirectoryError::RootReplaced(known.version));
        }
        for version in known.version + 1..=newest {
            let (next, _) = document(version)?;
            let signed = self.root_signers(&next)?;
            roots::accept(Some(&last), &next, &signed).map_err(refused(version))?;
            last = next;
        }
        Ok(())
    }

    fn root_signers(&self, root: &Root) -> Result<Signers> {
        let found = Found::read(
            &self.evidence,
            &root_directory(root.version),
            &self.keyring,
            &self.policy.algorithms,
        )?;
        Ok(root_signers(&found, root, &self.keyring))
    }
}

/// The keys whose signature over exactly this root document is good.
pub fn root_signers(found: &Found, root: &Root, keyring: &Keyring) -> Signers {
    let over_this = |s: &&Signed| matches!(&s.statement, Statement::Root(signed) if signed == root);
    let keys = found.signed.iter().filter(over_this).map(|s| &s.fingerprint);
    keys.map(|key| (key.clone(), keyring.secret(key).to_vec())).collect()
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

/// The versions of `trust/root`, ascending.
pub fn root_versions(evidence: &Evidence) -> Result<Vec<i64>> {
    evidence.numbered("trust/root")
}

/// One root document and the digest of its bytes, whoever signed it.
pub fn read_root(evidence: &Evidence, version: i64) -> Result<(Root, Digest)> {
    let path = evidence.path(&root_file(version));
    let bytes = evidence.read(&root_file(version), MAX_FILE)?;
    match statement::parse(&bytes).map_err(bad_root(&path))? {
        Statement::Root(root) if root.version == version => Ok((root, Digest::of(&bytes))),
        _ => Err(DirectoryError::BadRoot {
            path,
            problem: format!("is not a root document of version {version}"),
        }),
    }
}

fn bad_root(path: &Path) -> impl Fn(StatementError) -> DirectoryError + '_ {
    |error| DirectoryError::BadRoot { path: path.to_owned(), problem: error.to_string() }
}

impl From<&DirectoryError> for Failure {
    fn from(error: &DirectoryError) -> Failure {
        let failure = Failure::new(Kind::Untrusted, "the trusted files are not used").because(error);
        match error {
            DirectoryError::NoRoot => Failure::new(
                Kind::Untrusted,
                "nobody vouches for images in this tree yet, so none can be verified",
            )
            .because(error)
            .suggest("policy setup YOUR-NAME")
            .hint("what that does: docs/team.md, \"The first ceremony\""),
            DirectoryError::Files { path, .. } => failure
                .hint(format!("if nobody meant to change it: git checkout -- trust/{path}"))
                .hint("otherwise: cairn policy propose --threshold K, then enough people: cairn policy sign"),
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
