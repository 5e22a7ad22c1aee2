//! Reading from any registry through skopeo, which knows every kind of login. Callers hash what it brings.

use cairn_core::digest::Digest;
use cairn_core::store::{Store, TempDir};
use std::path::Path;
use std::process::{Command, Stdio};

/// In front of the URL of a repository, this makes a place of it for [`super::pull`].
pub const PREFIX: &str = "registry+";

pub struct Repository<'a> {
    /// `HOST/PATH`.
    name: &'a str,
    https: bool,
}

impl<'a> Repository<'a> {
    /// A URL with a login is for a web server: skopeo has its own logins, and would show this one in errors.
    pub fn at(place: &'a str) -> Option<Repository<'a>> {
        let (scheme, name) = place.strip_prefix(PREFIX)?.split_once("://")?;
        (!name.contains('@')).then_some(Repository { name, https: scheme != "http" })
    }

    /// The manifest or index with this tag or digest.
    pub fn manifest(&self, tag: &str) -> Result<Vec<u8>, String> {
        let separator = if tag.contains(':') { '@' } else { ':' };
        self.skopeo(
            Path::new("."),
            "--tls-verify=false",
            &["inspect", "--raw", &format!("docker://{}{separator}{tag}", self.name)],
        )
    }

    /// An OCI layout with that manifest and its blobs.
    pub fn copy(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        let directory = store.tmp_dir().map_err(|error| error.to_string())?;
        let from = format!("docker://{}@{manifest}", self.name);
        let copy = [
            "copy",
            "--quiet",
            "--preserve-digests",
            "--remove-signatures",
            "--dest-oci-accept-uncompressed-layers",
            &from,
            "oci:.:image",
        ];
        self.skopeo(directory.path(), "--src-tls-verify=false", &copy)?;
        Ok(directory)
    }

    /// A directory with the blobs of any image, each named by its hash.
    pub fn blobs(&self, store: &Store, manifest: &Digest) -> Result<TempDir, String> {
        let directory = store.tmp_dir().map_err(|error| error.to_string())?;
        let from = format!("docker://{}@{manifest}", self.name);
        let copy = ["copy", "--quiet", "--preserve-digests", "--remove-signatures", &from, "dir:."];
        self.skopeo(directory.path(), "--src-tls-verify=false", &copy)?;
        Ok(directory)
    }

    fn skopeo(&self, at: &Path, for_http: &str, arguments: &[&str]) -> Result<Vec<u8>, String> {
        let mut skopeo = Command::new("skopeo");
        skopeo
            .current_dir(at)
            .arg("--insecure-policy")
            .args(arguments)
            .args((!self.https).then_some(for_http));
        let ended =
            skopeo.stdin(Stdio::null()).output().map_err(|error| format!("cannot run skopeo: {error}"))?;
        match ended.status.success() {
            true => Ok(ended.stdout),
            false => Err(String::from_utf8_lossy(&ended.stderr)
                .lines()
                .last()
                .unwrap_or("skopeo failed")
                .to_owned()),
        }
    }
}
