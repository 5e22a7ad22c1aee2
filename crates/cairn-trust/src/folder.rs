//! The trusted files as they lie in the tree.
//!
//! ```text
//! trust/policy.toml                                   how many are enough
//! trust/keys/PERSON/person.toml, *.asc, *.pub         who they are
//! trust/root/N/root.json, PERSON.KEY.sig              who vouches for all of that
//! signatures/GROUP-NAME/DEFINITION/PERSON.KEY.KIND.sig  what people say of a definition
//! snapshots/N/PERSON.KEY.sig                          the whole set at one time
//! ```
//!
//! A folder of signatures belongs to one *definition*, so a dissenting image lies
//! beside those it contradicts and cannot be overlooked. Names of signature files mean
//! nothing: who signed what is inside. Files are only ever added, roots included.
//!
//! Nothing below `trust/` is used before the newest root document, signed by enough
//! people, has been found to list every file with its hash and no file that is not
//! there; see [`crate::roots`]. Every file is read once: what was verified is what is
//! used, whoever writes to the tree meanwhile.

use crate::envelope::{EnvelopeError, Keyring, MAX_FILE};
use crate::people::{Key, People, PeopleError, Person, is_file as is_trusted_name};
use crate::policy::{Policy, PolicyError};
use crate::quorum::{Rules, Signed};
use crate::roots::{self, Signers, Unaccepted};
use crate::statement::{self, Root, Statement, StatementError};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind};
use cairn_core::text;
use cairn_core::tree::Name;
use rustix::fs::{Mode, OFlags};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The most signature files in one folder; more are refused before any is opened.
pub const MAX_SIGNATURES: usize = 256;
/// The longest file below `trust/`, in bytes.
const MAX_TRUST_FILE: usize = 1 << 20;

/// Why the trusted files are not used.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum FolderError {
    #[error("cannot read {path}: {source}", path = path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{path} is longer than {limit} bytes", path = path.display())]
    TooLong { path: PathBuf, limit: usize },
    #[error("{path} has more than {MAX_SIGNATURES} signatures", path = path.display())]
    TooMany { path: PathBuf },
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

type Result<T> = std::result::Result<T, FolderError>;

/// What a client keeps of the root that it last accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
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
    files: TrustFiles,
}

/// The signatures of one folder: the good ones, and the files that are none.
#[derive(Debug, Default)]
pub struct Found {
    /// Good signatures over statements.
    pub signed: Vec<Signed>,
    /// The files that these were in, by name, for clients that want them, too.
    pub files: BTreeMap<String, Vec<u8>>,
    /// What is not: the file, and why.
    pub bad: Vec<(String, EnvelopeError)>,
}

impl Trust {
    /// Reads `trust/` of the tree at `tree`. `known` is what was accepted before; `None`
    /// is a client's first time, which takes the newest root on its own word.
    pub fn load(tree: &Path, known: Option<KnownRoot>, now: i64) -> Result<Trust> {
        let newest = *root_versions(tree)?.last().ok_or(FolderError::NoRoot)?;
        let (root, digest) = read_root(tree, newest)?;
        let files = TrustFiles::read(tree)?;
        files.check(&root)?;
        let people = files.people()?;
        let policy = files.policy(&people)?;
        let keyring = files.keyring(&people, &policy)?;
        let known_now = KnownRoot { version: newest, digest };
        let trust = Trust { policy, people, keyring, root, known: known_now, files };
        trust.follow(tree, known)?;
        let current = roots::check_current(&trust.root, &trust.people, now);
        current.map_err(|source| FolderError::Root { version: newest, source })?;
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
    fn follow(&self, tree: &Path, known: Option<KnownRoot>) -> Result<()> {
        let newest = self.known.version;
        let refused = |version| move |source| FolderError::Root { version, source };
        let Some(known) = known else {
            let signed = self.root_signers(tree, &self.root)?;
            return roots::accept(None, &self.root, &signed).map_err(refused(newest));
        };
        if known.version > newest {
            let rollback = Unaccepted::Rollback { known: known.version, number: newest };
            return Err(refused(newest)(rollback));
        }
        // The newest document is in use already and is not read again.
        let document = |version| match version == newest {
            true => Ok((self.root.clone(), self.known.digest)),
            false => read_root(tree, version),
        };
        let (mut last, digest) = document(known.version)?;
        if digest != known.digest {
            return Err(FolderError::RootReplaced(known.version));
        }
        for version in known.version + 1..=newest {
            let (next, _) = document(version)?;
            let signed = self.root_signers(tree, &next)?;
            roots::accept(Some(&last), &next, &signed).map_err(refused(version))?;
            last = next;
        }
        Ok(())
    }

    /// The keys whose signature over exactly this root document is good, each with the
    /// number that its secret half belongs to.
    fn root_signers(&self, tree: &Path, root: &Root) -> Result<Signers> {
        let found = self.open_all(&root_folder(tree, root.version))?;
        let over_this = |s: &Signed| matches!(&s.statement, Statement::Root(signed) if signed == root);
        let keys = found.signed.into_iter().filter(over_this).map(|s| s.fingerprint);
        Ok(keys.map(|key| (key.clone(), self.keyring.secret(&key).to_vec())).collect())
    }

    /// What people say of one definition of a package. No folder is no statement.
    pub fn signatures(&self, tree: &Path, name: &Name, definition: &Digest) -> Result<Found> {
        self.open_all(&signature_folder(tree, name, definition))
    }

    /// Who signed a snapshot: every distinct snapshot in the folder, with its signers.
    pub fn snapshot(&self, tree: &Path, number: i64) -> Result<Found> {
        self.open_all(&tree.join("snapshots").join(number.to_string()))
    }

    fn open_all(&self, folder: &Path) -> Result<Found> {
        let mut found = Found::default();
        let names = signature_names(folder)?;
        if names.len() > MAX_SIGNATURES {
            return Err(FolderError::TooMany { path: folder.to_owned() });
        }
        for name in names {
            let bytes = read(&folder.join(&name), MAX_FILE)?;
            match self.keyring.open(&bytes, &self.policy.algorithms, &name) {
                Ok(signed) => {
                    found.signed.push(signed);
                    found.files.insert(name, bytes);
                }
                Err(error) => found.bad.push((name, error)),
            }
        }
        Ok(found)
    }
}

/// `signatures/GROUP-NAME/DEFINITION`.
pub fn signature_folder(tree: &Path, name: &Name, definition: &Digest) -> PathBuf {
    tree.join("signatures").join(name.flat()).join(definition.hex())
}

/// `trust/root/N`.
pub fn root_folder(tree: &Path, version: i64) -> PathBuf {
    tree.join("trust/root").join(version.to_string())
}

/// The versions of `trust/root`, ascending. A folder with another name is refused: it
/// would be a root that some clients see and others do not.
pub fn root_versions(tree: &Path) -> Result<Vec<i64>> {
    numbered(&tree.join("trust/root"))
}

/// The numbers that `folder`'s entries are, ascending.
pub fn numbered(folder: &Path) -> Result<Vec<i64>> {
    let mut numbers = Vec::new();
    for name in trusted_names(folder)? {
        let number = name.parse::<i64>().ok().filter(|n| *n > 0 && n.to_string() == name);
        let path = folder.join(&name);
        numbers
            .push(number.ok_or(FolderError::BadRoot { path, problem: "must be a whole number".to_owned() })?);
    }
    numbers.sort_unstable();
    Ok(numbers)
}

/// One root document and the digest of its bytes, whoever signed it.
pub fn read_root(tree: &Path, version: i64) -> Result<(Root, Digest)> {
    let path = root_folder(tree, version).join("root.json");
    let bytes = read(&path, MAX_FILE)?;
    match statement::parse(&bytes).map_err(bad_root(&path))? {
        Statement::Root(root) if root.version == version => Ok((root, Digest::of(&bytes))),
        _ => Err(FolderError::BadRoot {
            path,
            problem: format!("is not a root document of version {version}"),
        }),
    }
}

fn bad_root(path: &Path) -> impl Fn(StatementError) -> FolderError + '_ {
    |error| FolderError::BadRoot { path: path.to_owned(), problem: error.to_string() }
}

/// Every file below `trust/` but the roots, read once: `policy.toml`, `keys/PERSON/FILE`.
#[derive(Debug)]
pub struct TrustFiles(BTreeMap<String, Vec<u8>>);

impl TrustFiles {
    /// Reads them as they are, signed or not.
    pub fn read(tree: &Path) -> Result<TrustFiles> {
        let folder = tree.join("trust");
        let read = |path: String| Ok((path.clone(), read(&folder.join(&path), MAX_TRUST_FILE)?));
        Ok(TrustFiles(list(&folder)?.into_iter().map(read).collect::<Result<_>>()?))
    }

    /// What a root document says of them.
    pub fn digests(&self) -> Vec<(String, Digest)> {
        self.0.iter().map(|(path, bytes)| (path.clone(), Digest::of(bytes))).collect()
    }

    /// Whether they are what the root document lists: no other, none missing.
    pub fn check(&self, root: &Root) -> Result<()> {
        let listed: BTreeMap<_, _> = root.files.iter().map(|(path, digest)| (path, digest)).collect();
        for (path, bytes) in &self.0 {
            let problem = match listed.get(path) {
                None => "is not in the root document",
                Some(digest) if **digest != Digest::of(bytes) => "is not what the root document says",
                Some(_) => continue,
            };
            return Err(FolderError::Files { path: path.clone(), problem });
        }
        // Former roots may list an editor's file, which nobody else has.
        let gone = |path: &&&String| !self.0.contains_key(**path) && path.split('/').all(is_trusted_name);
        match listed.keys().find(gone) {
            Some(path) => Err(FolderError::Files {
                path: (*path).clone(),
                problem: "is in the root document and not in the tree",
            }),
            None => Ok(()),
        }
    }

    /// Everybody in `keys/`.
    pub fn people(&self) -> Result<People> {
        let mut people = Vec::new();
        for path in self.0.keys() {
            if let Some(id) = path.strip_prefix("keys/").and_then(|p| p.strip_suffix("/person.toml")) {
                people.push(Person::parse(id, self.text(path)?)?);
            }
        }
        Ok(People::new(people)?)
    }

    /// How many of them are enough.
    pub fn policy(&self, people: &People) -> Result<Policy> {
        Ok(Policy::parse(self.text("policy.toml")?, people)?)
    }

    /// Their keys.
    pub fn keyring(&self, people: &People, policy: &Policy) -> Result<Keyring> {
        Keyring::load(people, &policy.algorithms, |person, file| {
            let path = format!("keys/{person}/{file}");
            let problem = "is named in person.toml and is not there";
            self.0.get(&path).cloned().ok_or(FolderError::Files { path, problem })
        })
    }

    /// A file's text. Some TOML readers pass over a byte order mark and some do not.
    fn text(&self, path: &str) -> Result<&str> {
        let problem = "is missing";
        let bytes = self.0.get(path).ok_or_else(|| FolderError::Files { path: path.to_owned(), problem })?;
        let no_text = |problem: String| FolderError::NoText { path: path.to_owned(), problem };
        match text::utf8(bytes) {
            Ok(text) if text.starts_with('\u{feff}') => {
                Err(no_text("it begins with a byte order mark".into()))
            }
            other => other.map_err(|e| no_text(e.to_string())),
        }
    }

    /// Files that are neither the policy nor a person's, nor named by a person.
    pub fn strangers(&self, people: &People) -> Vec<&str> {
        let mut known = BTreeSet::from(["policy.toml".to_owned()]);
        for person in people.iter() {
            known.insert(format!("keys/{}/person.toml", person.id));
            known.extend(person.keys.iter().map(|key| format!("keys/{}/{}", person.id, key.file)));
        }
        self.0.keys().filter(|path| !known.contains(*path)).map(String::as_str).collect()
    }
}

/// `policy.toml` and `keys/PERSON/FILE`, sorted; anything else that lies there is
/// listed too, and so refused.
fn list(trust: &Path) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for name in trusted_names(trust)? {
        if name == "keys" {
            for person in trusted_names(&trust.join("keys"))? {
                let files = trusted_names(&trust.join("keys").join(&person))?;
                paths.extend(files.into_iter().map(|file| format!("keys/{person}/{file}")));
            }
        } else if name != "root" {
            paths.push(name);
        }
    }
    paths.sort();
    Ok(paths)
}

/// Names in a folder of trusted files. What editors and file managers leave beside a file
/// (`.policy.toml.swp`, `policy.toml~`, `.DS_Store`) has a name that no trusted file can
/// have, and is passed over.
fn trusted_names(folder: &Path) -> Result<Vec<String>> {
    Ok(names(folder)?.into_iter().filter(|name| is_trusted_name(name)).collect())
}

/// `*.sig` in a folder, sorted; none if there is no folder.
pub fn signature_names(folder: &Path) -> Result<Vec<String>> {
    Ok(names(folder)?.into_iter().filter(|name| name.ends_with(".sig")).collect())
}

/// Names in a folder, sorted; a folder that is not there is empty.
pub(crate) fn names(folder: &Path) -> Result<Vec<String>> {
    let failed = |source| FolderError::Io { path: folder.to_owned(), source };
    let listing = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        listing => listing.map_err(failed)?,
    };
    let mut names = Vec::new();
    for entry in listing {
        let name = entry.map_err(failed)?.file_name();
        names.push(name.into_string().map_err(|n| FolderError::Name(n.to_string_lossy().into_owned()))?);
    }
    names.sort();
    Ok(names)
}

/// A regular file of at most `limit` bytes, opened once: nobody can swap it between a
/// check and the reading. Symbolic links are not followed out of the tree.
pub(crate) fn read(path: &Path, limit: usize) -> Result<Vec<u8>> {
    let failed = |source| FolderError::Io { path: path.to_owned(), source };
    // A link at the end of the path is an error; a pipe must not make the opening wait.
    let flags = OFlags::RDONLY | OFlags::CLOEXEC | OFlags::NOFOLLOW | OFlags::NONBLOCK;
    let file = rustix::fs::open(path, flags, Mode::empty()).map_err(|e| failed(e.into()))?;
    let file = fs::File::from(file);
    if !file.metadata().map_err(failed)?.is_file() {
        return Err(failed(io::Error::other("is not a regular file")));
    }
    let mut bytes = Vec::new();
    file.take(limit as u64 + 1).read_to_end(&mut bytes).map_err(failed)?;
    if bytes.len() > limit {
        return Err(FolderError::TooLong { path: path.to_owned(), limit });
    }
    Ok(bytes)
}

impl From<&FolderError> for Failure {
    fn from(error: &FolderError) -> Failure {
        let failure = Failure::new(Kind::Untrusted, "the trusted files are not used").because(error);
        match error {
            FolderError::NoRoot => Failure::new(
                Kind::Untrusted,
                "nobody vouches for images in this tree yet, so none can be verified",
            )
            .because(error)
            .hint("cairn policy setup YOUR-NAME")
            .hint("what that does: docs/trust.md, \"The first ceremony\""),
            FolderError::Files { path, .. } => failure
                .hint(format!("if nobody meant to change it: git checkout -- trust/{path}"))
                .hint("otherwise: cairn policy propose --threshold K, then enough people: cairn policy sign"),
            FolderError::RootReplaced(_) => failure.hint(
                "compare `cairn policy show` with somebody; for another project use a CAIRN_HOME of its own",
            ),
            _ => failure,
        }
    }
}
