//! Running skopeo, which keeps digests and knows every kind of registry login.

use crate::program::{self, Error};
use std::path::Path;
use std::process::Command;

/// skopeo, for one registry. An image there is `HOST/PATH` with a tag or a digest.
#[derive(Clone, Copy)]
pub struct Skopeo {
    pub https: bool,
}

const COPY: [&str; 3] = ["copy", "--quiet", "--preserve-digests"];

impl Skopeo {
    /// The manifest or index of an image.
    pub fn manifest(self, image: &str) -> Result<Vec<u8>, Error> {
        program::run(self.command(&["inspect", "--raw"], "--tls-verify=false").arg(remote(image)))
    }

    /// The configuration of an image.
    pub fn config(self, image: &str) -> Result<Vec<u8>, Error> {
        program::run(self.command(&["inspect", "--config", "--raw"], "--tls-verify=false").arg(remote(image)))
    }

    /// Copies an image to `destination`, which is in skopeo's notation and relative to `directory`.
    pub fn pull(
        self,
        options: &[&str],
        image: &str,
        directory: &Path,
        destination: &str,
    ) -> Result<(), Error> {
        let mut skopeo = self.command(&COPY, "--src-tls-verify=false");
        skopeo.current_dir(directory).arg("--remove-signatures").args(options);
        program::run(skopeo.args([&remote(image), destination])).map(drop)
    }

    /// Copies what is called `name` in an OCI layout to the registry.
    pub fn push(self, options: &[&str], layout: &Path, name: &str, image: &str) -> Result<(), Error> {
        let mut skopeo = self.command(&COPY, "--dest-tls-verify=false");
        skopeo.current_dir(layout).args(options);
        program::run(skopeo.args([format!("oci:.:{name}"), remote(image)])).map(drop)
    }

    fn command(self, arguments: &[&str], without_https: &str) -> Command {
        let mut skopeo = Command::new("skopeo");
        // cairn's gate decides what is trusted, not this machine's policy for skopeo.
        skopeo.arg("--insecure-policy").args(arguments);
        if !self.https {
            skopeo.arg(without_https);
        }
        skopeo
    }
}

/// Why skopeo failed. It says that in its last line.
pub fn reason(error: &Error) -> String {
    match error {
        Error::Exit { stderr, .. } => stderr.lines().last().unwrap_or("skopeo gave no reason").to_owned(),
        Error::Start { .. } => error.to_string(),
    }
}

fn remote(image: &str) -> String {
    format!("docker://{image}")
}
