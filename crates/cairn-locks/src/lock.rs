//! Lock files of other package managers: which files a program is made of, by version and hash.
//!
//! ```text
//! Cargo.lock                            [[package]] name, version, source, checksum = SHA-256
//! package-lock.json                     packages."node_modules/NAME": version, resolved, integrity = "sha512-…"
//! uv.lock, pylock.toml, poetry.lock     a package's files, each with its SHA-256
//! ```
//!
//! Each format has one reader, for applications and for lists of sources.
//!
//! A list of sources can name only what a registry has. There, a Git repository or another directory is an error,
//! except for the project's own packages, which are in its source archive.

pub mod cargo;
pub mod npm;
pub mod python;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use cairn_build::steps::Key;
use cairn_core::digest::{self, Digest};
use cairn_core::text::complaint;
use sha1::Sha1;
use sha2::{Sha224, Sha512};
use std::collections::BTreeSet;
use std::io::{self, Read};

/// How to read a lock file.
#[derive(Clone, Copy, Default)]
pub struct Options<'a> {
    /// The name of the program, if the file describes several.
    pub project: &'a str,
    /// Leave out what npm marks as needed only for development.
    pub omit_dev: bool,
}

/// All that a lock file says.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Lock {
    /// The version of the project itself, if the file has it.
    pub version: Option<String>,
    /// In the order of their names, each once.
    pub files: Vec<Locked>,
    /// What the context should know.
    pub remarks: Vec<String>,
}

/// A file that a registry has.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Locked {
    /// Where: `${CRATES_MIRROR}/serde/serde-1.0.228.crate`.
    pub location: String,
    /// What it must be.
    pub hash: Hash,
}

/// How a lock file says what a file is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hash {
    /// As definitions do.
    Sha256(Digest),
    /// npm's: the file must be read before a definition can name it.
    Sha512(Vec<u8>),
    /// The same for old npm packages.
    Sha1(Vec<u8>),
    /// Older releases of Corepack pin a package manager with it.
    Sha224(Vec<u8>),
}

impl Hash {
    /// The SHA-256 of a file that is what the lock file says; `None` if it is another.
    pub fn digest(&self, file: impl Read) -> io::Result<Option<Digest>> {
        fn with<H: sha2::Digest + io::Write>(file: impl Read, wanted: &[u8]) -> io::Result<Option<Digest>> {
            let mut hasher = H::new();
            let (digest, _) = digest::copy(file, &mut hasher)?;
            Ok((hasher.finalize()[..] == *wanted).then_some(digest))
        }
        match self {
            Hash::Sha256(wanted) => Ok((digest::read(file)? == *wanted).then_some(*wanted)),
            Hash::Sha1(wanted) => with::<Sha1>(file, wanted),
            Hash::Sha224(wanted) => with::<Sha224>(file, wanted),
            Hash::Sha512(wanted) => with::<Sha512>(file, wanted),
        }
    }

    /// The strongest hash in npm's `integrity`, a list of `ALGORITHM-BASE64`.
    pub fn from_integrity(integrity: &str) -> Option<Hash> {
        ["sha512", "sha256", "sha1"].into_iter().find_map(|algorithm| {
            let encoded =
                integrity.split(' ').find_map(|hash| hash.strip_prefix(algorithm)?.strip_prefix('-'))?;
            Hash::new(algorithm, BASE64_STANDARD.decode(encoded).ok()?)
        })
    }

    pub fn from_hex(algorithm: &str, hex: &str) -> Option<Hash> {
        let byte = |at: usize| u8::from_str_radix(hex.get(at..at + 2)?, 16).ok();
        Hash::new(algorithm, (0..hex.len()).step_by(2).map(byte).collect::<Option<_>>()?)
    }

    fn new(algorithm: &str, bytes: Vec<u8>) -> Option<Hash> {
        match algorithm {
            "sha1" => Some(Hash::Sha1(bytes)),
            "sha224" => Some(Hash::Sha224(bytes)),
            "sha256" => Some(Hash::Sha256(Digest::from_bytes(bytes.try_into().ok()?))),
            "sha512" => Some(Hash::Sha512(bytes)),
            _ => None,
        }
    }

    /// The key under which the store records the SHA-256 of the download that matched.
    pub fn key(&self) -> Digest {
        let mut key = Key::new("locked file");
        match self {
            Hash::Sha256(digest) => key.digest(digest),
            Hash::Sha1(bytes) | Hash::Sha224(bytes) | Hash::Sha512(bytes) => key.bytes(bytes),
        };
        key.finish()
    }
}

/// Why a lock file cannot become a definition.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("it cannot be read: {0}")]
    Syntax(String),
    #[error("it is not a lock file of cargo, npm, uv, poetry or pip (pylock.toml)")]
    Kind,
    #[error("it names no package from a registry, so there is nothing to list")]
    Empty,
    #[error("{0} does not come from the registry")]
    NotInRegistry(String),
    #[error("{0} has no hash")]
    NoHash(String),
    #[error(
        "{0} has only compiled wheels here, and a source archive is needed (with pip: pip lock --no-binary :all:)"
    )]
    OnlyWheels(String),
    #[error("this version of poetry.lock has no file names: run `poetry lock` with Poetry 1.0 or later")]
    OldPoetry,
    #[error("{0:?} is not a version")]
    Version(String),
    /// What cannot be installed as the lock file says, with the remedy.
    #[error("{0}")]
    Refused(String),
}

/// Whether a file is called like a lock file.
pub fn is_lock(name: &str) -> bool {
    matches!(name, "Cargo.lock" | "package-lock.json" | "npm-shrinkwrap.json" | "uv.lock" | "poetry.lock")
        || (name.starts_with("pylock.") && name.ends_with("toml"))
}

/// For another list of dependencies: the command that makes a supported one.
pub fn conversion(name: &str) -> Option<String> {
    let pip = "pip lock --no-binary :all:";
    Some(match name {
        "yarn.lock" | "pnpm-lock.yaml" | "bun.lock" | "package.json" => {
            "npm install --package-lock-only    # writes package-lock.json".to_owned()
        }
        "Cargo.toml" => "cargo generate-lockfile    # writes Cargo.lock".to_owned(),
        "go.mod" | "go.sum" => "tools/go-modules    # see docs/guides/packaging.md".to_owned(),
        "pyproject.toml" | "Pipfile.lock" | "pdm.lock" => format!("{pip} .    # writes pylock.toml"),
        _ if name.contains("requirements") && name.ends_with(".txt") => {
            format!("{pip} -r {name}    # writes pylock.toml")
        }
        _ => return None,
    })
}

/// Reads a lock file of any known kind.
pub fn read(text: &str, options: Options<'_>) -> Result<Lock, Error> {
    let mut lock = if text.trim_start().starts_with('{') {
        npm::NpmLock::parse(text)?.sources(options)?
    } else if is_python(&parse_toml(text)?)? {
        python::PythonLock::parse(text)?.sources(options)?
    } else {
        cargo::CargoLock::parse(text)?.sources(options)?
    };
    lock.version = match lock.version {
        Some(version) if version.is_empty() => None,
        Some(version) if !is_version(&version) => return Err(Error::Version(version)),
        version => version,
    };
    lock.files.sort();
    lock.files.dedup();
    if lock.files.is_empty() { Err(Error::Empty) } else { Ok(lock) }
}

fn parse_toml<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, Error> {
    toml::from_str(text).map_err(|error| Error::Syntax(complaint(text, error.span(), error.message())))
}

/// Cargo and Python's tools all write a list of packages in TOML. Only the keys tell them apart.
fn is_python(document: &toml::Table) -> Result<bool, Error> {
    let packages = document.get("package").or_else(|| document.get("packages"));
    let packages = packages.and_then(toml::Value::as_array).ok_or(Error::Kind)?;
    let keys = ["sdist", "wheels", "files", "archive", "vcs", "hashes", "content-hash"];
    Ok(packages.iter().chain(document.get("metadata")).any(|table| {
        keys.iter().any(|key| table.get(key).is_some())
            || table.get("source").is_some_and(toml::Value::is_table)
    }))
}

/// A package of the project itself.
struct Member<'a> {
    name: &'a str,
    version: &'a str,
    dependencies: Vec<&'a str>,
}

/// The version of a workspace: that of the member called `project`, or else of the largest that no other needs.
fn project_version(members: Vec<Member<'_>>, project: &str) -> Option<String> {
    let needed: BTreeSet<&str> = members.iter().flat_map(|member| &member.dependencies).copied().collect();
    let main = members.iter().max_by_key(|Member { name, version, dependencies }| {
        let is_named = name.replace('_', "-").eq_ignore_ascii_case(project);
        (is_named, *version != "0.0.0", !needed.contains(name), dependencies.len())
    });
    main.map(|member| member.version.to_owned())
}

fn sha256(text: &str) -> Option<Hash> {
    cairn_core::text::hash(text).map(Hash::Sha256)
}

/// Whether `text` can stand as a version in a definition, where it must be one word without any syntax.
pub fn is_version(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphanumeric())
        && text.bytes().all(|c| c.is_ascii_alphanumeric() || b".+~_-%".contains(&c))
}

#[cfg(test)]
mod tests {
    use super::*;
    use sha2::Digest as _;

    fn read(text: &str) -> Result<Lock, Error> {
        super::read(text, Options::default())
    }

    #[test]
    fn a_workspace_has_the_version_of_its_program_and_a_version_is_never_an_instruction() {
        let text = format!(
            "[[package]]\nname = 'helper'\nversion = '0.1.0'\n\
             [[package]]\nname = 'tool'\nversion = \"2.5.0\"\ndependencies = ['helper']\n\
             [[package]]\nname = 'z'\nversion = '1.0.0'\nsource = 'sparse+https://own.example/'\nchecksum = '{:064}'\n",
            1
        );
        let lock = read(&text).expect("a lock file");
        assert_eq!(lock.version.as_deref(), Some("2.5.0"));
        assert!(lock.remarks[0].contains("own.example"));
        for version in ["1\\nENV X=1", "1 X=1", "${X}"] {
            assert!(matches!(read(&text.replace("2.5.0", version)), Err(Error::Version(_))), "{version}");
        }
    }

    #[test]
    fn an_old_npm_lock_file_is_read_with_nested_renamed_and_sha1_packages() {
        let text = r#"{"lockfileVersion": 1, "dependencies": {"a": {"version": "1.0.0", "integrity": "sha1-AAAA",
            "dependencies": {"b": {"version": "npm:@s/c@2.0.0", "integrity": "sha512-AAAA", "dev": true}}}}}"#;
        let all = ["${NPM_MIRROR}/@s/c/-/c-2.0.0.tgz", "${NPM_MIRROR}/a/-/a-1.0.0.tgz"];
        assert_eq!(locations(&read(text).expect("a lock file")), all);
        let lean = super::read(text, Options { omit_dev: true, project: "" }).expect("a lock file");
        assert_eq!(locations(&lean), all[1..]);
        let forge = text.replace(r#""dev""#, r#""resolved": "https://forge.example/c/tarball/v2", "dev""#);
        assert!(matches!(read(&forge), Err(Error::NotInRegistry(what)) if what.contains("forge.example")));
    }

    #[test]
    fn a_windows_package_is_left_out_and_a_compiled_one_is_refused_as_such() {
        let text = format!(
            "[[package]]\nname = 'A.b'\n[[package]]\nname = 'w'\n[metadata.files]\n\
             a-b = [{{file = 'a_b-1.tar.gz', hash = 'sha256:{:064}'}}]\nw = [{{file = 'w-1-cp313-cp313-win_amd64.whl'}}]\n",
            1
        );
        assert_eq!(
            locations(&read(&text).expect("a lock file")),
            ["${PYPI_MIRROR}/source/A/A.b/a_b-1.tar.gz"]
        );
        assert_eq!(read(&text.replace("win_amd64", "manylinux1_x86_64")), Err(Error::OnlyWheels("w".into())));
    }

    fn locations(lock: &Lock) -> Vec<&str> {
        lock.files.iter().map(|file| file.location.as_str()).collect()
    }

    #[test]
    fn cargos_lock_file_names_every_crate_but_the_project() {
        let hash = "ab".repeat(32);
        let text = format!(
            "version = 4\n[[package]]\nname = \"x\"\nversion = \"1.2.0\"\ndependencies = [\"a\"]\n\
             [[package]]\nname = \"a\"\nversion = \"0.1.0\"\nsource = \"registry+https://index.example/\"\n\
             checksum = \"{hash}\"\n"
        );
        let lock = read(&text).expect("a lock file");
        assert_eq!(lock.version.as_deref(), Some("1.2.0"));
        assert_eq!(locations(&lock), ["${CRATES_MIRROR}/a/a-0.1.0.crate"]);
        assert_eq!(lock.files[0].hash, sha256(&hash).expect("a hash"));
        let git = text.replace("registry+https", "git+https");
        assert!(matches!(read(&git), Err(Error::NotInRegistry(what)) if what.starts_with("a (git+")));
        assert_eq!(read(&text.replace("checksum", "other")), Err(Error::NoHash("a".into())));
    }

    #[test]
    fn of_a_python_package_the_source_is_taken_before_a_wheel() {
        let hash = "cd".repeat(32);
        for text in [
            format!(
                "[[package]]\nname = \"a\"\nversion = \"1\"\nsource = {{ registry = \"https://i.example\" }}\n\
                 sdist = {{ url = \"https://f.example/a-1.tar.gz\", hash = \"sha256:{hash}\" }}\n\
                 wheels = [{{ url = \"https://f.example/a-1-py3-none-any.whl\", hash = \"sha256:00\" }}]\n"
            ),
            format!(
                "[[packages]]\nname = \"a\"\nversion = \"1\"\n\
                 sdist = {{ name = \"a-1.tar.gz\", hashes = {{ sha256 = \"{hash}\" }} }}\n"
            ),
            format!(
                "[[package]]\nname = \"a\"\nversion = \"1\"\nfiles = [\n\
                 {{file = \"a-1-py3-none-any.whl\", hash = \"sha256:00\"}},\n\
                 {{file = \"a-1.tar.gz\", hash = \"sha256:{hash}\"}}]\n"
            ),
        ] {
            let lock = read(&text).expect("a lock file");
            assert_eq!(locations(&lock), ["${PYPI_MIRROR}/source/a/a/a-1.tar.gz"]);
            assert_eq!(lock.files[0].hash, sha256(&hash).expect("a hash"));
        }
    }

    #[test]
    fn npms_hash_is_checked_before_the_file_gets_another() {
        let integrity = BASE64_STANDARD.encode(Sha512::digest(b"x"));
        let text = format!(
            r#"{{"version": "2.0.0", "packages": {{"": {{}}, "node_modules/@s/a": {{"version": "1.0.0",
            "resolved": "https://r.example/@s/a/-/a-1.0.0.tgz", "integrity": "sha512-{integrity}"}}}}}}"#
        );
        let lock = read(&text).expect("a lock file");
        assert_eq!(locations(&lock), ["${NPM_MIRROR}/@s/a/-/a-1.0.0.tgz"]);
        let hash = &lock.files[0].hash;
        assert_eq!(hash.digest(&b"x"[..]).expect("read"), Some(Digest::of(b"x")));
        assert_eq!(hash.digest(&b"y"[..]).expect("read"), None);
    }

    #[test]
    fn other_files_are_no_lock_files() {
        for text in ["{}", "[package]\nname = \"x\"\n", "a = 1\n"] {
            assert_eq!(read(text), Err(Error::Kind), "{text}");
        }
        assert!(matches!(read("= ="), Err(Error::Syntax(_))));
        assert!(is_lock("Cargo.lock") && is_lock("pylock.dev.toml") && !is_lock("Cargo.toml"));
    }
}
