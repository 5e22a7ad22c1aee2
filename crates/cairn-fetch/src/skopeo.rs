//! Running skopeo, which keeps digests and knows every kind of registry login.

use crate::limits::{self, MAX_BYTES, NO_ANSWER};
use crate::program::{self, Error};
use cairn_core::image::MAX_DOCUMENT;
use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Mutex, PoisonError};

/// skopeo, for one registry. An image there is `HOST/PATH` with a tag or a digest.
#[derive(Clone, Copy)]
pub struct Skopeo {
    pub https: bool,
}

/// In front of the URL of a registry or a repository, this tells it from a web server's.
pub const PREFIX: &str = "registry+";

/// The repository in which `cairn push --sources` tags each source with its hash.
pub const SOURCES: &str = "sources";

const COPY: [&str; 3] = ["copy", "--quiet", "--preserve-digests"];

/// Room for what skopeo writes beside an image: requests, and its cache of where blobs are.
const OVERHEAD: u64 = 16 << 20;

/// How skopeo says that a tag or a repository does not exist.
const ABSENT: [&str; 6] =
    ["manifest unknown", "name unknown", "not known", "not found", "statuscode: 404", "registry 404"];

impl Skopeo {
    /// The manifest or index of an image.
    pub fn manifest(self, image: &str) -> Result<Vec<u8>, Error> {
        self.ask(&["inspect", "--raw"], image)
    }

    /// The configuration of an image.
    pub fn config(self, image: &str) -> Result<Vec<u8>, Error> {
        self.ask(&["inspect", "--config", "--raw"], image)
    }

    /// The JSON that lists a repository's tags.
    pub fn tags(self, repository: &str) -> Result<Vec<u8>, Error> {
        self.ask(&["list-tags"], repository)
    }

    /// Gives an image another name in the same registry.
    pub fn copy(self, from: &str, to: &str) -> Result<(), Error> {
        let mut skopeo = self.command(&COPY, &["--src-tls-verify=false", "--dest-tls-verify=false"]);
        run(skopeo.arg("--remove-signatures").args([remote(from), remote(to)]), to, MAX_BYTES).map(drop)
    }

    /// Copies an image of at most `size` bytes to `destination`, which is in skopeo's notation and relative to
    /// `directory`.
    pub fn pull(
        self,
        options: &[&str],
        (image, size): (&str, u64),
        directory: &Path,
        destination: &str,
    ) -> Result<(), Error> {
        let mut skopeo = self.command(&COPY, &["--src-tls-verify=false"]);
        skopeo.current_dir(directory).arg("--remove-signatures").args(options);
        run(skopeo.args([&remote(image), destination]), image, size).map(drop)
    }

    /// Copies what is called `name` in an OCI layout to the registry.
    pub fn push(self, options: &[&str], layout: &Path, name: &str, image: &str) -> Result<(), Error> {
        let mut skopeo = self.command(&COPY, &["--dest-tls-verify=false"]);
        skopeo.current_dir(layout).args(options);
        run(skopeo.args([format!("oci:.:{name}"), remote(image)]), image, u64::MAX).map(drop)
    }

    fn ask(self, arguments: &[&str], image: &str) -> Result<Vec<u8>, Error> {
        run(self.command(arguments, &["--tls-verify=false"]).arg(remote(image)), image, MAX_DOCUMENT as u64)
    }

    fn command(self, arguments: &[&str], without_https: &[&str]) -> Command {
        let mut skopeo = Command::new("skopeo");
        // cairn's gate decides what is trusted, not this machine's policy for skopeo.
        skopeo.arg("--insecure-policy").args(arguments);
        if !self.https {
            skopeo.args(without_https);
        }
        skopeo
    }
}

/// An image is looked for under several names, so a registry that was silent once is not waited for again.
fn run(skopeo: &mut Command, image: &str, size: u64) -> Result<Vec<u8>, Error> {
    static SILENT: Mutex<BTreeMap<String, Output>> = Mutex::new(BTreeMap::new());
    let silent = || SILENT.lock().unwrap_or_else(PoisonError::into_inner);
    let host = image.split('/').next().unwrap_or_default();
    let earlier = silent().get(host).cloned();
    let output = earlier.map_or_else(|| limits::watch(skopeo, size.saturating_add(OVERHEAD), &mut || {}), Ok);
    if let Ok(output) = &output
        && output.stderr.starts_with(NO_ANSWER.as_bytes())
    {
        silent().insert(host.to_owned(), output.clone());
    }
    program::stdout(output, skopeo)
}

/// Why skopeo failed. It says that in its last line.
pub fn reason(error: &Error) -> String {
    match error {
        Error::Exit { stderr, .. } => message(stderr.lines().last().unwrap_or("skopeo gave no reason")),
        Error::Start { .. } => error.to_string(),
    }
}

/// Whether skopeo's [`reason`] is that the registry lacks the image.
pub fn is_absent(reason: &str) -> bool {
    let reason = reason.to_lowercase();
    let is_answer = reason.contains("reading manifest") || reason.contains("fetching tags list");
    is_answer && ABSENT.iter().any(|words| reason.contains(words))
}

/// The message in a line of skopeo's log: `time="…" level=fatal msg="…"`.
fn message(line: &str) -> String {
    let quoted =
        line.split_once(" level=fatal msg=\"").and_then(|(_, rest)| rest.trim_end().strip_suffix('"'));
    quoted.map_or_else(|| line.to_owned(), |text| text.replace("\\\"", "\""))
}

fn remote(image: &str) -> String {
    format!("docker://{image}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_is_not_taken_for_an_empty_tag_whose_other_platforms_may_be_dropped() {
        for (said, absent) in [
            ("reading manifest 1 in a: manifest unknown", true),
            ("reading manifest 1 in a: StatusCode: 404", true),
            ("reading manifest 1 in a: StatusCode: 503", false),
            ("pinging a: host not found", false),
        ] {
            assert_eq!(is_absent(said), absent, "{said}");
        }
    }

    #[test]
    fn a_reason_is_not_buried_in_the_fields_of_a_log() {
        let logged = r#"time="2027-01-05T18:07:47Z" level=fatal msg="Get \"https://a.example/v2/\": EOF""#;
        assert_eq!(message(logged), r#"Get "https://a.example/v2/": EOF"#);
        assert_eq!(message("Segmentation fault"), "Segmentation fault");
    }
}
