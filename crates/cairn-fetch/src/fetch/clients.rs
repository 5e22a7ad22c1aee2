//! `${CRATES_MIRROR}/…`, `${NPM_MIRROR}/…`, `${PYPI_MIRROR}/…`: files of a registry, through the machine's own client.
//!
//! The client knows the registry or its mirror, and how to log in there, so cairn asks it and keeps no
//! configuration of its own. None of these commands runs anything of the package:
//!
//! ```text
//! cargo info NAME@VERSION              leaves the crate in cargo's cache
//! npm view NAME@VERSION dist.tarball   prints the file's address
//! pip index versions NAME -vv          prints the addresses of all its files
//! ```

use super::AttemptError;
use cairn_core::digest::{self, Digest};
use cairn_core::plan::Registry;
use std::env;
use std::fs;
use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// What a client knows of a file.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// It is here.
    File(PathBuf),
    /// It can be downloaded.
    Address(String),
    /// It is in the tree's history.
    Commit(String),
}

/// Asks the registry's client for the file at `path`, whose `checksum` may be known.
pub(super) fn find(registry: Registry, path: &str, checksum: Option<&Digest>) -> Result<Found, AttemptError> {
    let entry = registry.entry(path).map_err(|expected| AttemptError::Client(expected.to_owned()))?;
    match registry {
        Registry::Crates => {
            if let Some(file) = cached(entry.file, checksum) {
                return Ok(Found::File(file));
            }
            ask(registry, "cargo", &["info", "--quiet", &format!("{}@{}", entry.name, entry.version)])?;
            let missing =
                || AttemptError::Client("cargo did not keep the crate: 1.82 or newer does".to_owned());
            cached(entry.file, checksum)
                .or_else(|| cached(entry.file, None))
                .map(Found::File)
                .ok_or_else(missing)
        }
        Registry::Npm => {
            let said = ask(
                registry,
                "npm",
                &["view", &format!("{}@{}", entry.name, entry.version), "dist.tarball"],
            )?;
            address(&said, entry.file)
        }
        Registry::Tree => Ok(Found::Commit(entry.name.to_owned())),
        Registry::Pypi => {
            let asked = ["index", "versions", entry.name, "-vv", "--pre", "--disable-pip-version-check"];
            let program = if is_program("pip3") { "pip3" } else { "pip" };
            address(&ask(registry, program, &asked)?, entry.file)
        }
    }
}

/// The first address in a client's words that ends with this file.
fn address(said: &str, file: &str) -> Result<Found, AttemptError> {
    let words = said.split_whitespace().map(|word| word.split('#').next().unwrap_or(word));
    let fits = |word: &&str| super::is_http(word) && super::file_name(word) == file;
    let missing = || AttemptError::Client("the registry has no such file".to_owned());
    words.into_iter().find(fits).map(|word| Found::Address(word.to_owned())).ok_or_else(missing)
}

/// A crate in cargo's cache. Several registries may have one of that name.
fn cached(file: &str, checksum: Option<&Digest>) -> Option<PathBuf> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(PathBuf::from(env::var_os("HOME")?).join(".cargo")))?;
    let registries = fs::read_dir(home.join("registry/cache")).ok()?;
    let hash = |file: &PathBuf| Some(digest::copy(fs::File::open(file).ok()?, io::sink()).ok()?.0);
    registries
        .flatten()
        .map(|registry| registry.path().join(file))
        .find(|file| file.is_file() && checksum.is_none_or(|sum| hash(file) == Some(*sum)))
}

fn is_program(name: &str) -> bool {
    env::var_os("PATH").is_some_and(|path| env::split_paths(&path).any(|folder| folder.join(name).is_file()))
}

/// What the client prints on both streams. It runs in `/`, where no project changes what it does.
fn ask(registry: Registry, program: &str, arguments: &[&str]) -> Result<String, AttemptError> {
    let output = Command::new(program)
        .args(arguments)
        .current_dir("/")
        .env("LC_ALL", "C")
        .env("NO_COLOR", "1")
        .stdin(Stdio::null())
        .output()
        .map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => AttemptError::Client(format!(
                "no {program} on this machine: install it, or set {} to the address of a mirror",
                registry.argument()
            )),
            _ => error.into(),
        })?;
    let said =
        String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr);
    match output.status.success() {
        true => Ok(said),
        false => Err(AttemptError::Client(format!("{program}: {}", reason(&said)))),
    }
}

/// A client's own reason: the first line that says that it is one.
///
/// ```text
/// error: could not find `x` in registry `crates-io`
/// npm error 404 Not Found - GET …
/// ERROR: No matching distribution found for x
/// ```
fn reason(said: &str) -> &str {
    let lines = || said.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_code = |line: &str| line.starts_with("code ");
    let error = lines().find_map(|line| {
        let rest = line.strip_prefix("npm error ").or_else(|| line.strip_prefix("npm ERR! "));
        let rest = rest.or_else(|| line.strip_prefix("error: ")).or_else(|| line.strip_prefix("ERROR: "))?;
        (!is_code(rest)).then_some(rest)
    });
    error.or_else(|| lines().next_back()).unwrap_or("failed without a message")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_of_the_very_file_is_taken_from_what_a_client_says() {
        let said = "Found link https://f.example/ab/x-1.0-py3-none-any.whl (from https://i.example/x/), version: 1.0\n\
                    Found link https://f.example/cd/x-1.0.tar.gz#sha256=00 (from https://i.example/x/), version: 1.0\n";
        let found = address(said, "x-1.0.tar.gz").expect("it is there");
        assert_eq!(found, Found::Address("https://f.example/cd/x-1.0.tar.gz".to_owned()));
        assert!(address(said, "x-1.1.tar.gz").is_err());
    }

    #[test]
    fn the_reason_is_the_clients_own() {
        for (said, want) in [
            ("warning: old\nerror: could not find `x`\n", "could not find `x`"),
            ("npm error code E404\nnpm error 404 Not Found\n", "404 Not Found"),
            ("ERROR: No matching distribution found for x\n", "No matching distribution found for x"),
            ("\n", "failed without a message"),
        ] {
            assert_eq!(reason(said), want);
        }
    }
}
