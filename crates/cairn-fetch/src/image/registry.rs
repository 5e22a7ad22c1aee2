//! Reading from any registry through skopeo, which knows every kind of login. Callers hash what it brings.

use crate::program::Error;
use crate::skopeo::{Skopeo, reason};
use cairn_core::digest::Digest;
use cairn_core::index::Descriptor;
use cairn_core::json::Value;
use cairn_core::store::{Store, TempDir};
use cairn_core::tree::Name;
use cairn_core::url::{is_url, split_scheme};
use std::path::Path;
use std::time::Duration;

pub use crate::skopeo::PREFIX;

/// The path below a registry's address for images that need no signatures: `cairn push --unvouched`.
pub const UNSIGNED: &str = "unsigned";

/// The places where `cairn push` may have put a package's image, if `address` is a registry.
pub fn repositories(address: &str, name: &Name) -> Vec<String> {
    // A URL with a login is for a web server.
    if !is_url(address) || address.contains('@') {
        return Vec::new();
    }
    // `push` writes the name in lower case, as registries demand.
    let address = address.trim_end_matches('/').to_lowercase();
    let mut paths = vec![name.to_string(), name.flat()];
    if address.rsplit('/').next() != Some(UNSIGNED) {
        paths.push(format!("{UNSIGNED}/{name}"));
    }
    paths.iter().map(|path| format!("{PREFIX}{address}/{path}")).collect()
}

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
        let size = self.size(manifest)?;
        with_retries(|| self.skopeo.pull(&options, (&image, size), directory, "oci:.:image"))?;
        let path = directory.join("blobs/sha256").join(config.hex());
        if path.exists() {
            return Ok(());
        }
        std::fs::write(path, with_retries(|| self.skopeo.config(&image))?).map_err(|error| error.to_string())
    }

    fn pull(&self, store: &Store, manifest: &Digest, options: &[&str], to: &str) -> Result<TempDir, String> {
        let directory = store.tmp_dir().map_err(|error| error.to_string())?;
        let image = format!("{}@{manifest}", self.name);
        let size = self.size(manifest)?;
        with_retries(|| self.skopeo.pull(options, (&image, size), directory.path(), to))?;
        Ok(directory)
    }

    /// The bytes of an image's layers and config, as its manifest declares them.
    fn size(&self, manifest: &Digest) -> Result<u64, String> {
        let document = self.manifest(&manifest.to_string())?;
        if Digest::of(&document) != *manifest {
            return Err(format!("expected {manifest}, got {}", Digest::of(&document)));
        }
        let document = Value::parse(&document).map_err(|error| error.to_string())?;
        let layers = document.get("layers").and_then(Value::as_array).unwrap_or_default();
        let parts = layers.iter().chain(document.get("config"));
        Ok(parts.filter_map(|part| Descriptor::read(part).size()).fold(0, u64::saturating_add))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_is_found_under_every_name_that_push_gives_it() {
        let name = "core/zlib".parse().expect("a good name");
        let paths =
            |address| repositories(address, &name).join(" ").replace("registry+https://a.example/", "");
        assert_eq!(paths("https://a.example/Ada/"), "ada/core/zlib ada/core-zlib ada/unsigned/core/zlib");
        assert_eq!(paths("https://a.example/unsigned"), "unsigned/core/zlib unsigned/core-zlib");
        assert_eq!([paths("/srv/site"), paths("https://ada:secret@a.example")], ["", ""]);
    }
}
