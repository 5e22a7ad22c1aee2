//! Reading from any registry through skopeo, which knows every kind of login. Callers hash what it brings.

use crate::skopeo::{Skopeo, reason};
use cairn_core::digest::Digest;
use cairn_core::store::{Store, TempDir};
use cairn_core::url::split_scheme;

/// In front of the URL of a repository, this makes a place of it for [`super::pull`].
pub const PREFIX: &str = "registry+";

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
        self.skopeo.manifest(&format!("{}{separator}{tag}", self.name)).map_err(|error| reason(&error))
    }

    /// An OCI layout with that manifest and its blobs.
    pub fn copy(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        self.pull(store, manifest, &["--dest-oci-accept-uncompressed-layers"], "oci:.:image")
    }

    /// A directory with the blobs of any image, each named by its hash.
    pub fn blobs(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        self.pull(store, manifest, &[], "dir:.")
    }

    fn pull(&self, store: &Store, manifest: &Digest, options: &[&str], to: &str) -> Result<TempDir, String> {
        let directory = store.tmp_dir().map_err(|error| error.to_string())?;
        let image = format!("{}@{manifest}", self.name);
        self.skopeo.pull(options, &image, directory.path(), to).map_err(|error| reason(&error))?;
        Ok(directory)
    }
}
