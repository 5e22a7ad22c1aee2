//! Lock files of other package managers: which files a program is made of, by version and hash.
//!
//! ```text
//! Cargo.lock                            [[package]] name, version, source, checksum = SHA-256
//! package-lock.json                     packages."node_modules/NAME": version, resolved, integrity = "sha512-…"
//! uv.lock, pylock.toml, poetry.lock     a package's files, each with its SHA-256
//! ```
//!
//! Only what a registry has can be fetched by name: a Git repository or another folder in a lock file is an
//! error that names it, but for the project's own packages, which are in its source archive.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::plan::Registry;
use sha2::{Digest as _, Sha512};
use std::collections::BTreeMap;
use std::io::{self, Read};

/// All that a lock file says.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Lock {
    /// The version of the project itself, if the file has it.
    pub version: Option<String>,
    /// In the order of their names, each once.
    pub files: Vec<Locked>,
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
}

impl Hash {
    /// The SHA-256 of a file that is what the lock file says; `None` if it is another.
    pub fn digest(&self, mut file: impl Read) -> io::Result<Option<Digest>> {
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        let digest = Digest::of(&bytes);
        let fits = match self {
            Hash::Sha256(wanted) => digest == *wanted,
            Hash::Sha512(wanted) => Sha512::digest(&bytes)[..] == wanted[..],
        };
        Ok(fits.then_some(digest))
    }
}

/// Why a lock file cannot become a definition.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// Neither TOML nor JSON.
    #[error("it cannot be read: {0}")]
    Syntax(String),
    /// None of the known kinds.
    #[error("it is not a lock file of cargo, npm, uv, poetry or pip (pylock.toml)")]
    Kind,
    /// A package from elsewhere.
    #[error("{0} does not come from the registry")]
    Elsewhere(String),
    /// A package whose hash is missing.
    #[error("{0} has no hash")]
    NoHash(String),
}

/// Whether a file is called like a lock file.
pub fn is_lock(name: &str) -> bool {
    matches!(name, "Cargo.lock" | "package-lock.json" | "uv.lock" | "poetry.lock")
        || (name.starts_with("pylock.") && name.ends_with("toml"))
}

/// Reads a lock file of any known kind.
pub fn read(text: &str) -> Result<Lock, Error> {
    let mut lock = match text.trim_start().starts_with('{') {
        true => npm(&Value::parse(text.as_bytes()).map_err(|e| Error::Syntax(e.to_string()))?)?,
        false => {
            let table: toml::Table =
                text.parse().map_err(|e: toml::de::Error| Error::Syntax(e.to_string()))?;
            let packages = table.get("package").or_else(|| table.get("packages"));
            let packages = packages.and_then(toml::Value::as_array).ok_or(Error::Kind)?;
            // Only cargo's packages have their hash beside the name.
            let cargos = !packages.iter().any(|package| {
                ["sdist", "wheels", "files", "archive"].iter().any(|key| package.get(key).is_some())
            });
            if cargos { crates(packages)? } else { python(packages)? }
        }
    };
    lock.files.sort();
    lock.files.dedup();
    if lock.files.is_empty() { Err(Error::Kind) } else { Ok(lock) }
}

fn text<'a>(table: &'a toml::Value, key: &str) -> &'a str {
    table.get(key).and_then(toml::Value::as_str).unwrap_or_default()
}

fn crates(packages: &[toml::Value]) -> Result<Lock, Error> {
    let mut lock = Lock::default();
    for package in packages {
        let (name, version) = (text(package, "name"), text(package, "version"));
        match text(package, "source") {
            "" => lock.version = lock.version.or_else(|| Some(version.to_owned())),
            source if source.starts_with("registry+") || source.starts_with("sparse+") => {
                let location = format!("{}/{name}/{name}-{version}.crate", Registry::Crates);
                let hash = sha256(text(package, "checksum")).ok_or_else(|| Error::NoHash(name.to_owned()))?;
                lock.files.push(Locked { location, hash });
            }
            source => return Err(Error::Elsewhere(format!("{name} ({source})"))),
        }
    }
    Ok(lock)
}

fn sha256(text: &str) -> Option<Hash> {
    let text = text.strip_prefix("sha256:").unwrap_or(text);
    format!("sha256:{text}").parse().ok().map(Hash::Sha256)
}

/// Of each package the source archive, or else the wheel that holds no compiled program.
fn python(packages: &[toml::Value]) -> Result<Lock, Error> {
    let mut lock = Lock::default();
    for package in packages {
        let name = text(package, "name");
        let source = package.get("source");
        if source.is_some_and(|source| source.get("virtual").or(source.get("editable")).is_some()) {
            lock.version = lock.version.or_else(|| Some(text(package, "version").to_owned()));
            continue;
        }
        let lists = ["sdist", "wheels", "files"].into_iter().filter_map(|key| package.get(key));
        let files = lists.flat_map(|list| list.as_array().cloned().unwrap_or_else(|| vec![list.clone()]));
        let files: Vec<(String, Option<Hash>)> = files.map(|file| python_file(&file)).collect();
        let is_source = |file: &str| [".tar.gz", ".tar.bz2", ".zip"].iter().any(|end| file.ends_with(end));
        let chosen = files.iter().find(|(file, _)| is_source(file));
        let chosen = chosen.or_else(|| files.iter().find(|(file, _)| file.ends_with("-none-any.whl")));
        let (file, hash) = chosen.ok_or_else(|| Error::Elsewhere(name.to_owned()))?;
        let hash = hash.clone().ok_or_else(|| Error::NoHash(name.to_owned()))?;
        let kind = if file.ends_with(".whl") { "py3" } else { "source" };
        let initial = name.chars().next().unwrap_or_default();
        lock.files
            .push(Locked { location: format!("{}/{kind}/{initial}/{name}/{file}", Registry::Pypi), hash });
    }
    Ok(lock)
}

/// `{ url or name or file, hash or hashes.sha256 }`
fn python_file(file: &toml::Value) -> (String, Option<Hash>) {
    let named = ["name", "file", "url", "path"].into_iter().map(|key| text(file, key));
    let name = named.into_iter().find(|text| !text.is_empty()).unwrap_or_default();
    let hash = match file.get("hashes") {
        Some(hashes) => text(hashes, "sha256"),
        None => text(file, "hash"),
    };
    (name.rsplit('/').next().unwrap_or(name).to_owned(), sha256(hash))
}

fn npm(lock: &Value) -> Result<Lock, Error> {
    let packages = lock.get("packages").and_then(Value::as_object).ok_or(Error::Kind)?;
    let version = lock.get("version").and_then(Value::as_str).map(str::to_owned);
    let mut files = BTreeMap::new();
    for (path, package) in packages {
        // Without `node_modules` it is the project itself, or a folder of it.
        let Some((_, name)) = path.rsplit_once("node_modules/") else { continue };
        let field = |key: &str| package.get(key).and_then(Value::as_str).unwrap_or_default();
        if package.get("link").is_some() || package.get("inBundle").is_some() {
            continue;
        }
        // `npm:` gives a package another name in this project.
        let name = if field("name").is_empty() { name } else { field("name") };
        // npm can be told to leave the registry's addresses out.
        if !field("resolved").is_empty() && !field("resolved").starts_with("http") {
            return Err(Error::Elsewhere(format!("{name} ({})", field("resolved"))));
        }
        let hash = field("integrity").split(' ').find_map(|hash| hash.strip_prefix("sha512-"));
        let hash = hash.and_then(|hash| BASE64_STANDARD.decode(hash).ok());
        let hash = Hash::Sha512(hash.ok_or_else(|| Error::NoHash(name.to_owned()))?);
        let last = name.rsplit('/').next().unwrap_or(name);
        files.insert(format!("{}/{name}/-/{last}-{}.tgz", Registry::Npm, field("version")), hash);
    }
    Ok(Lock { version, files: files.into_iter().map(|(location, hash)| Locked { location, hash }).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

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
        assert!(matches!(read(&git), Err(Error::Elsewhere(what)) if what.starts_with("a (git+")));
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
            "resolved": "https://r.example/a.tgz", "integrity": "sha512-{integrity}"}}}}}}"#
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
