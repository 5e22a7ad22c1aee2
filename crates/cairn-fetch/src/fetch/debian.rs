//! `${DEBIAN_MIRROR}/pool/…`: files of a Debian archive, through the machine's own apt.
//!
//! apt knows the mirrors and the proxies of this machine, so cairn asks it ([`apt`]) and
//! keeps no configuration of its own: `apt-helper download-file URL FILE SHA256:…` downloads
//! and checks. A pool file is the same in every suite, so any configured archive of Debian
//! that still carries it will do. On a machine without such an archive, set `DEBIAN_MIRROR`
//! to a base URL instead.

use super::hosts::Hosts;
use super::with_ending;
use super::{AttemptError, OnProgress, Progress};
use crate::apt::{self, Archives};
use crate::limits::{MAX_BYTES, NO_ANSWER, watch};
use cairn_core::digest::Digest;
use cairn_core::disk::if_present;
use cairn_core::text::lossy;
use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

/// How a definition spells the base of a Debian archive.
pub const VARIABLE: &str = "${DEBIAN_MIRROR}";

/// What helps on a machine whose apt does not know Debian.
pub(super) const SET_MIRROR: &str = "set DEBIAN_MIRROR to a Debian mirror, or save one with \
     `cairn fetch --set-mirror http://HOST/debian` (https://www.debian.org/mirror/list has them)";

/// Downloads at once from one archive. Each takes two processes.
const HELPERS: usize = 8;

/// The first pause after a refusal. apt does not pass on what the server asked for.
const BACKOFF: Duration = Duration::from_secs(1);

/// What the name of the archive of security fixes ends in, where that of the main one does not.
const FIXES: &str = "-security";

/// The path below the archive's base, if `location` names one. Security fixes have an archive
/// of their own, beside the main one: theirs begins with `-security/`.
pub fn pool_path(location: &str) -> Option<&str> {
    location
        .strip_prefix(VARIABLE)
        .or_else(|| location.strip_prefix("$DEBIAN_MIRROR"))
        .or_else(|| location.strip_prefix("debian:"))
        .map(|rest| rest.trim_start_matches('/'))
}

/// How a definition spells a path that Debian's index has.
pub fn spelled(pool: &str) -> String {
    let fixes = if pool.starts_with("pool/updates/") { FIXES } else { "" };
    format!("{VARIABLE}{fixes}/{pool}")
}

/// The address of a [`pool_path`], where `base` is that of the main archive.
pub(super) fn address(base: &str, path: &str) -> String {
    let base = base.trim_end_matches('/');
    match (path.strip_prefix(FIXES), base.rsplit_once("/debian/")) {
        // What keeps the archives of many days has the day last.
        (Some(path), Some((host, day))) => format!("{host}/debian{FIXES}/{day}{path}"),
        (Some(path), None) => format!("{}{FIXES}{path}", base.trim_end_matches(FIXES)),
        (None, _) => format!("{base}/{path}"),
    }
}

/// What `fetch` will meet when it wants a file of Debian's.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct State {
    /// Whether there is a way.
    pub ok: bool,
    /// In a few words.
    pub found: String,
    /// What to do where there is none.
    pub fix: Option<String>,
}

/// Looks at this machine; `mirror` is the value of `DEBIAN_MIRROR`. A `fallback` is any other place for
/// Debian's files.
pub fn state(mirror: Option<&str>, fallback: bool) -> State {
    if mirror.is_some_and(|mirror| !mirror.is_empty()) {
        return State { ok: true, found: "from DEBIAN_MIRROR".to_owned(), fix: None };
    }
    match apt::archives() {
        Ok(Archives::Debian(_) | Archives::Unread(_)) => {
            State { ok: true, found: "through apt".to_owned(), fix: None }
        }
        other => {
            let instead =
                if fallback { "; the places in mirrors.tsv are used, which can be slow" } else { "" };
            State { ok: fallback, found: missing(other) + instead, fix: Some(SET_MIRROR.to_owned()) }
        }
    }
}

/// Why apt is of no help.
fn missing(archives: &io::Result<Archives>) -> String {
    match archives {
        Ok(Archives::Other(origins)) if origins.is_empty() => "apt has no archive configured".to_owned(),
        Ok(Archives::Other(origins)) => {
            format!("apt has no archive of Debian here, only of {}", origins.join(", "))
        }
        Ok(_) => "no apt on this machine".to_owned(),
        Err(error) => error.to_string(),
    }
}

/// Downloads `path` from the first configured archive that has it.
pub(super) fn download(
    hosts: &Hosts,
    path: &str,
    checksum: &Digest,
    part: &Path,
    progress: OnProgress<'_>,
) -> Result<(), AttemptError> {
    let bases = match apt::archives() {
        Ok(Archives::Debian(bases) | Archives::Unread(bases)) => bases,
        other => return Err(AttemptError::Apt(format!("{}: {SET_MIRROR}", missing(other)))),
    };
    let mut why: Option<String> = None;
    for url in urls(bases, path) {
        match with_backoff(hosts, &url, checksum, part, progress) {
            Ok(()) => return Ok(()),
            // That an archive does not have the file says less than that another could not be asked.
            Err(AttemptError::Apt(message)) => {
                why = why.filter(|had| !had.starts_with("404")).or(Some(message))
            }
            Err(error @ AttemptError::LeftAlone(_)) => why = Some(error.to_string()),
            Err(other) => return Err(other),
        }
    }
    Err(AttemptError::Apt(why.unwrap_or_default()))
}

/// The URLs of a [`pool_path`] in apt's archives, the most likely first.
fn urls(bases: &[String], path: &str) -> Vec<String> {
    let (security, main): (Vec<_>, Vec<_>) = bases.iter().partition(|base| apt::is_security(base));
    let Some(pool) = path.strip_prefix(FIXES) else {
        return if main.is_empty() { security } else { main }
            .iter()
            .map(|base| address(base, path))
            .collect();
    };
    let below = |base: &&String| format!("{}{pool}", base.trim_end_matches('/'));
    if !security.is_empty() {
        return security.iter().map(below).collect();
    }
    // It is next to the main archive, or is one of these under a name that does not say so.
    main.iter().map(|base| address(base, path)).chain(main.iter().map(below)).collect()
}

/// Repeats a download that the host refuses.
fn with_backoff(
    hosts: &Hosts,
    url: &str,
    checksum: &Digest,
    part: &Path,
    progress: OnProgress<'_>,
) -> Result<(), AttemptError> {
    let mut result = Ok(());
    for _ in 0..3 {
        let slot = hosts.enter(url, HELPERS)?;
        result = helper(url, checksum, part, progress);
        match &result {
            Err(error) if error.is_refusal() => slot.refused(error, BACKOFF, None),
            Err(error @ AttemptError::Apt(reason)) if is_unreachable(reason) => {
                hosts.failed(url, error);
                break;
            }
            _ => {
                slot.answered();
                break;
            }
        }
    }
    result
}

/// Whether apt has given up on a host, after its own retries.
fn is_unreachable(reason: &str) -> bool {
    ["Could not connect", "Unable to connect", "Could not resolve", "Temporary failure", "502", "504"]
        .iter()
        .any(|start| reason.starts_with(start))
        || reason.contains(NO_ANSWER)
}

fn helper(url: &str, checksum: &Digest, part: &Path, progress: OnProgress<'_>) -> Result<(), AttemptError> {
    let mut apt = Command::new(apt::HELPER);
    apt.args(["download-file", url])
        .arg(std::path::absolute(part)?)
        .arg(format!("SHA256:{}", checksum.hex()));
    let output = watch(apt.env("LC_ALL", "C"), MAX_BYTES, &mut || {
        if let Ok(meta) = part.metadata() {
            progress(Progress { bytes: meta.len(), total: None });
        }
    })?;
    if output.status.success() {
        return Ok(own(part)?);
    }
    // apt leaves what failed its check as FILE.FAILED; nothing wrong may stay behind.
    for ending in ["", ".FAILED"] {
        if_present(fs::remove_file(with_ending(part, ending)))?;
    }
    Err(AttemptError::Apt(reason(&lossy(&output.stderr))))
}

/// A file of an archive on this machine (`file:`) is left as a link to it: copies it.
fn own(part: &Path) -> io::Result<()> {
    if !part.symlink_metadata()?.is_symlink() {
        return Ok(());
    }
    let copy = with_ending(part, ".copy");
    fs::copy(part, &copy)?;
    fs::rename(copy, part)
}

/// apt's own reason, without the address of the machine's mirror:
///
/// ```text
/// E: Failed to fetch http://deb.example/debian/pool/x  404  Not Found [IP: 192.0.2.1 80]
/// E: Download Failed
/// ```
fn reason(stderr: &str) -> String {
    let errors: Vec<&str> = stderr.lines().filter_map(|line| line.trim().strip_prefix("E: ")).collect();
    let failed = errors.iter().find_map(|line| line.strip_prefix("Failed to fetch "));
    let text = match (failed, errors.first()) {
        (Some(line), _) => line.split_once(' ').map_or(line, |(_, why)| why),
        (None, Some(line)) => line,
        (None, None) => {
            return format!("apt: {}", stderr.trim().lines().last().unwrap_or("failed without a message"));
        }
    };
    let text = text.split(" [IP: ").next().unwrap_or(text);
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_of_the_mirror_names_the_same_file() {
        for spelling in ["${DEBIAN_MIRROR}/pool/main/x", "$DEBIAN_MIRROR/pool/main/x", "debian:pool/main/x"] {
            assert_eq!(pool_path(spelling), Some("pool/main/x"));
        }
        assert_eq!(pool_path("https://deb.example/pool/main/x"), None);
    }

    #[test]
    fn security_fixes_are_found_beside_the_main_archive() {
        let spelled = [spelled("pool/updates/main/x"), spelled("pool/main/x")];
        assert_eq!(
            spelled,
            ["${DEBIAN_MIRROR}-security/pool/updates/main/x", "${DEBIAN_MIRROR}/pool/main/x"]
        );
        let path = pool_path(&spelled[0]).expect("a path");
        for (base, want) in [
            ("http://deb.example/debian/", "http://deb.example/debian-security/pool/updates/main/x"),
            ("http://deb.example/debian-security", "http://deb.example/debian-security/pool/updates/main/x"),
            (
                "https://old.example/debian/2026Z",
                "https://old.example/debian-security/2026Z/pool/updates/main/x",
            ),
        ] {
            assert_eq!(address(base, path), want);
        }
    }

    #[test]
    fn the_reason_is_apts_and_not_that_the_download_failed() {
        let said = "W: Download is performed unsandboxed\n\
                    E: Failed to fetch http://deb.example/x%2b1  404  Not Found [IP: 192.0.2.1 80]\n\
                    E: Download Failed\n";
        assert_eq!(reason(said), "404 Not Found");
        assert_eq!(reason("E: Could not open lock\n"), "Could not open lock");
        assert_eq!(reason("sh: no apt\n"), "apt: sh: no apt");
    }

    #[test]
    fn a_link_into_a_local_archive_becomes_a_file() {
        let directory = tempfile::tempdir().expect("a directory");
        let (there, part) = (directory.path().join("pool"), directory.path().join("part"));
        fs::write(&there, "bytes").expect("written");
        std::os::unix::fs::symlink(&there, &part).expect("linked");
        own(&part).expect("copied");
        fs::remove_file(there).expect("removed");
        assert_eq!(fs::read(&part).expect("still there"), b"bytes");
    }
}
