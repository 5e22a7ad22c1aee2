//! The clients of package registries.
//!
//! A client knows its registry or mirror, and how to log in there, so cairn names no registry's host. None of these
//! commands runs any code of the package:
//!
//! ```text
//! npm config get registry              prints the base of most files
//! npm view NAME@VERSION dist.tarball   prints the URL of any other
//! pip index versions NAME -vv          prints the URLs of all its files
//! pip config list                      prints the login of an index
//! ```

pub(super) mod cargo;

use super::AttemptError;
use crate::limits::{MAX_BYTES, watch};
use cairn_core::plan::{Entry, Registry};
use cairn_core::text::lossy;
use std::collections::BTreeMap;
use std::env;
use std::io;
use std::process::{Command, ExitStatus};
use std::sync::{Mutex, PoisonError};

/// The program that downloads from a registry.
pub fn client(registry: Registry) -> &'static str {
    match registry {
        Registry::Crates => "cargo",
        Registry::Npm => "npm",
        Registry::Pypi if is_program("pip3") => "pip3",
        Registry::Pypi => "pip",
        Registry::Tree => "git",
    }
}

/// Whether that program is installed.
pub fn has_client(registry: Registry) -> bool {
    is_program(client(registry))
}

/// The registry that npm uses for a package. npm is asked once for each scope.
pub(super) fn npm_registry(name: &str) -> Option<String> {
    static KNOWN: Mutex<BTreeMap<String, Option<String>>> = Mutex::new(BTreeMap::new());
    let setting = |key: String| {
        let read = |key: &String| {
            let said = ask(Registry::Npm, &["config", "get", key]).ok()?;
            said.lines().find(|line| super::is_http(line)).map(|url| url.trim_end_matches('/').to_owned())
        };
        KNOWN.lock().unwrap_or_else(PoisonError::into_inner).entry(key).or_insert_with_key(read).clone()
    };
    let scoped = name.split_once('/').and_then(|(scope, _)| setting(format!("{scope}:registry")));
    scoped.or_else(|| setting("registry".to_owned()))
}

pub(super) fn npm_url(entry: &Entry<'_>) -> Result<String, AttemptError> {
    let release = format!("{}@{}", entry.name, entry.version);
    let said = ask(Registry::Npm, &["view", &release, "dist.tarball"])?;
    said.lines().find(|line| super::is_http(line)).map(str::to_owned).ok_or_else(no_such_file)
}

/// All that pip says about a project's versions and files.
pub(super) fn pip_index(name: &str) -> Result<String, AttemptError> {
    ask(Registry::Pypi, &pip_index_arguments(name))
}

/// The same even if pip fails, as it does when no file suits this machine. It has named its indexes by then.
pub(super) fn pip_search_log(name: &str) -> String {
    run(Registry::Pypi, &pip_index_arguments(name)).map(|(_, said)| said).unwrap_or_default()
}

fn pip_index_arguments(name: &str) -> [&str; 7] {
    ["index", "versions", name, "-vv", "--pre", "--ignore-requires-python", "--disable-pip-version-check"]
}

pub(super) fn no_such_file() -> AttemptError {
    AttemptError::Client("the registry has no such file".to_owned())
}

/// Whether a directory in `PATH` has this program.
pub fn is_program(name: &str) -> bool {
    env::var_os("PATH")
        .is_some_and(|path| env::split_paths(&path).any(|directory| directory.join(name).is_file()))
}

/// What the client prints on both streams, if it succeeds.
pub(super) fn ask(registry: Registry, arguments: &[&str]) -> Result<String, AttemptError> {
    match run(registry, arguments)? {
        (status, said) if status.success() => Ok(said),
        (_, said) => Err(AttemptError::Client(format!("{}: {}", client(registry), reason(&said)))),
    }
}

/// The client runs in `/`, where no project changes what it does.
fn run(registry: Registry, arguments: &[&str]) -> Result<(ExitStatus, String), AttemptError> {
    // A client takes about 100 MB, and dozens of downloads may want one.
    static RUNNING: [Mutex<()>; Registry::ALL.len()] = [const { Mutex::new(()) }; Registry::ALL.len()];
    let _alone = RUNNING[registry as usize].lock();
    let program = client(registry);
    let mut command = Command::new(program);
    command.args(arguments).current_dir("/").envs([("LC_ALL", "C"), ("NO_COLOR", "1")]);
    let output = watch(&mut command, MAX_BYTES, &mut || {}).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => AttemptError::Client(format!(
            "no {program} on this machine: install it, or set {} to the address of a mirror",
            registry.argument()
        )),
        _ => error.into(),
    })?;
    let said = lossy(&output.stdout) + &lossy(&output.stderr);
    Ok((output.status, said))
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
