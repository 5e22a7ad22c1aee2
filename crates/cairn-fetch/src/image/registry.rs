//! Reading from any registry through skopeo, which knows every kind of login. Callers hash what it brings.

use crate::program::Error;
use crate::skopeo::{Skopeo, reason};
use cairn_core::digest::Digest;
use cairn_core::store::{Store, TempDir};
use cairn_core::url::split_scheme;
use std::path::Path;
use std::time::Duration;

/// In front of the URL of a repository, this makes a place of it for [`super::pull`].
pub const PREFIX: &str = "registry+";

/// What skopeo says about a failure that may pass.
const TRANSIENT: [&str; 7] =
    [" 500 ", " 502 ", " 503 ", " 504 ", "connection reset", "unexpected EOF", "TLS handshake timeout"];

pub struct RegistryClient<'a> {
    /// `HOST/PATH`.
    name: &'a str,
    skopeo: Skopeo,
}

impl<'a> RegistryClient<'a> {
    /// A URL with a login is for a web server: skopeo has its own logins, and would show this one in errors.
    pub fn at(place: &'a str) -> Option<RegistryClient<'a>> {
        match split_scheme(place.strip_prefix(PREFIX)?) {
            (Some(scheme), name) if !name.contains('@') => {
                Some(RegistryClient { name, skopeo: Skopeo { https: scheme != "http" } })
            }
            _ => None,
        }
    }

    /// The manifest or index with this tag or digest.
    pub fn manifest(&self, tag: &str) -> Result<Vec<u8>, String> {
        let separator = if tag.contains(':') { '@' } else { ':' };
        with_retries(|| self.skopeo.manifest(&format!("{}{separator}{tag}", self.name)))
    }

    /// An OCI layout with that manifest and its blobs.
    pub fn copy(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        self.pull(store, manifest, &["--dest-oci-accept-uncompressed-layers"], "oci:.:image")
    }

    /// A directory with the blobs of any image, each named by its hash.
    pub fn blobs(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        self.pull(store, manifest, &[], "dir:.")
    }

    /// Downloads those blobs of any image that the OCI layout in `directory` lacks.
    pub fn complete(&self, directory: &Path, manifest: &Digest, config: &Digest) -> Result<(), String> {
        let image = format!("{}@{manifest}", self.name);
        // skopeo rewrites the manifest and the config of an image in Docker's format, but not its layers.
        let options = ["--preserve-digests=false", "--dest-oci-accept-uncompressed-layers"];
        with_retries(|| self.skopeo.pull(&options, &image, directory, "oci:.:image"))?;
        let path = directory.join("blobs/sha256").join(config.hex());
        if path.exists() {
            return Ok(());
        }
        std::fs::write(path, with_retries(|| self.skopeo.config(&image))?).map_err(|error| error.to_string())
    }

    fn pull(&self, store: &Store, manifest: &Digest, options: &[&str], to: &str) -> Result<TempDir, String> {
        let directory = store.tmp_dir().map_err(|error| error.to_string())?;
        let image = format!("{}@{manifest}", self.name);
        with_retries(|| self.skopeo.pull(options, &image, directory.path(), to))?;
        Ok(directory)
    }
}

fn with_retries<T>(attempt: impl Fn() -> Result<T, Error>) -> Result<T, String> {
    let mut pauses = [1, 3].into_iter().map(Duration::from_secs);
    loop {
        match (attempt().map_err(|error| reason(&error)), pauses.next()) {
            (Err(why), Some(pause)) if TRANSIENT.iter().any(|sign| why.contains(sign)) => {
                std::thread::sleep(pause)
            }
            (result, _) => return result,
        }
    }
}
