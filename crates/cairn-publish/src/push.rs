//! Images to any registry. skopeo carries them: it keeps digests, knows every kind of login, and sends
//! only the layers that the registry lacks. A tag that has an image for another platform gets an index of both.

use crate::outgoing::Outgoing;
use crate::repository::Repository;
use crate::{evidence, platforms, registry};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::{INDEX_TYPE, MANIFEST_TYPE, MAX_DOCUMENT};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::store::{Store, TempDir};
use cairn_trust::bundle::Bundle;
use std::path::Path;
use std::process::Command;
use std::{fs, io};

/// How skopeo says that a tag or a repository does not exist.
const ABSENT: [&str; 4] = ["manifest unknown", "name unknown", "not found", "statuscode: 404"];

const EVIDENCE: &str = "cairn-evidence:latest";

impl Repository {
    /// Pushes an image as `repository:tag`, where `repository` is a full name in this registry.
    pub fn push(&self, store: &Store, outgoing: &Outgoing<'_>, repository: &str, tag: &str) -> Result<()> {
        let (record, image) = (&outgoing.record, outgoing.permit.image());
        let (from, to) = (format!("{}:latest", record.name), format!("{repository}:{tag}"));
        let tmp = store.tmp_dir().map_err(doing("make a directory"))?;
        layout::folder(store, &[(from.clone(), image)], tmp.path()).map_err(doing(format!("push {to}")))?;
        // By digest first. Some registries deny every question about a repository until it exists.
        self.take(&[], tmp.path(), &from, &format!("{repository}@{image}"))?;
        let (os, architecture) = record.platform.split_once('/').unwrap_or(("linux", &record.platform));
        let platform = platforms::platform(os, architecture);
        let mut entries = self.others(&to, &platform)?;
        if entries.is_empty() {
            return self.take(&[], tmp.path(), &from, &to);
        }
        let manifest = store.read_blob_small(&image, MAX_DOCUMENT as u64).map_err(doing("read an image"))?;
        entries.push(platforms::entry(MANIFEST_TYPE, image, manifest.len(), platform));
        self.list(store, entries, &to)
    }

    /// What the registry has under this tag for other platforms: entries of an index.
    fn others(&self, to: &str, ours: &Value) -> Result<Vec<Value>> {
        let at = format!("docker://{to}");
        let inspect = |options: &[&str]| self.skopeo(Path::new("."), "--tls-verify=false", options, &[&at]);
        let document = match inspect(&["inspect", "--raw"])? {
            Ok(document) => document,
            Err(said) if is_absent(&said) => return Ok(Vec::new()),
            Err(said) => return Err(self.refused(to, &said)),
        };
        if let Some(entries) = platforms::others(&document, None, ours) {
            return Ok(entries);
        }
        let config = inspect(&["inspect", "--config", "--raw"])?.map_err(|said| self.refused(to, &said))?;
        platforms::others(&document, Value::parse(&config).ok().as_ref(), ours)
            .ok_or_else(|| self.refused(to, "the tag holds something whose platform cannot be read"))
    }

    /// Makes `to` an index of images that the registry has.
    fn list(&self, store: &Store, entries: Vec<Value>, to: &str) -> Result<()> {
        let document = platforms::index(entries).compact();
        let layout =
            small_layout(store, INDEX_TYPE, document.as_bytes(), &[]).map_err(doing(format!("push {to}")))?;
        self.take(&["--multi-arch=index-only"], layout.path(), "latest", to)
    }

    /// Whether an earlier push left evidence in the registry.
    pub fn has_evidence(&self) -> bool {
        let at = format!("docker://{}/{EVIDENCE}", self.place);
        matches!(self.skopeo(Path::new("."), "--tls-verify=false", &["inspect", "--raw"], &[&at]), Ok(Ok(_)))
    }

    /// Pushes the roots, signatures and snapshots as one artifact, by which cairn checks the images there.
    pub fn push_evidence(&self, store: &Store, bundle: &Bundle) -> Result<()> {
        let (to, config, layer) =
            (format!("{}/{EVIDENCE}", self.place), b"{}", evidence::compress(&bundle.to_bytes()));
        let manifest = Value::object([
            ("schemaVersion", Value::from(2)),
            ("mediaType", MANIFEST_TYPE.into()),
            ("config", Value::object(descriptor("application/vnd.cairn.evidence.config.v1+json", config))),
            (
                "layers",
                Value::Array(vec![Value::object(descriptor(
                    "application/vnd.cairn.evidence.v1+gzip",
                    &layer,
                ))]),
            ),
        ]);
        let layout = small_layout(store, MANIFEST_TYPE, manifest.compact().as_bytes(), &[config, &layer])
            .map_err(doing(format!("push {to}")))?;
        self.take(&[], layout.path(), "latest", &to)
    }

    /// Copies what is called `name` in the layout at `from`.
    fn take(&self, options: &[&str], from: &Path, name: &str, to: &str) -> Result<()> {
        let copy = [&["copy", "--quiet", "--preserve-digests"], options].concat();
        let places = [format!("oci:.:{name}"), format!("docker://{to}")];
        let ended = self.skopeo(from, "--dest-tls-verify=false", &copy, &[&places[0], &places[1]])?;
        ended.map(drop).map_err(|said| self.refused(to, &said))
    }

    fn refused(&self, to: &str, said: &str) -> Failure {
        let why = said.lines().last().unwrap_or("it gave no reason");
        let failure = Failure::failed(format!("cannot push {to}")).cause(why);
        let host = self.place.split('/').next().unwrap_or_default();
        let refused = ["unauthorized", "denied", "authentication"].iter().any(|word| why.contains(word));
        let plain = why.contains("server gave HTTP response");
        match (refused, plain) {
            (true, _) => failure
                .hint(format!("skopeo login {host}"))
                .hint("if the registry allows only ACCOUNT/NAME, as Docker Hub does: cairn push --flat"),
            (_, true) => failure.hint(format!("cairn push http://{}", self.place)),
            _ => failure,
        }
    }

    /// What skopeo prints in the folder `at`, or why it failed. `plain` is its option for a registry without HTTPS.
    fn skopeo(
        &self,
        at: &Path,
        plain: &str,
        command: &[&str],
        places: &[&str],
    ) -> Result<std::result::Result<Vec<u8>, String>> {
        let mut skopeo = Command::new("skopeo");
        // What is trusted here is this store's to say, not the policy for what skopeo pulls.
        skopeo.current_dir(at).arg("--insecure-policy").args(command);
        if !self.https {
            skopeo.arg(plain);
        }
        let ended = match skopeo.args(places).output() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(Failure::failed("skopeo is not installed").hint("apt-get install skopeo"));
            }
            ended => ended.map_err(doing("run skopeo"))?,
        };
        let failed = || String::from_utf8_lossy(&ended.stderr).into_owned();
        Ok(if ended.status.success() { Ok(ended.stdout) } else { Err(failed()) })
    }
}

fn descriptor(media_type: &str, bytes: &[u8]) -> Vec<(&'static str, Value)> {
    vec![
        ("mediaType", media_type.into()),
        ("digest", Digest::of(bytes).to_string().into()),
        ("size", registry::length(bytes.len()).into()),
    ]
}

/// An OCI layout with these blobs, and `document` as `latest`.
fn small_layout(store: &Store, media_type: &str, document: &[u8], blobs: &[&[u8]]) -> io::Result<TempDir> {
    let layout = store.tmp_dir().map_err(io::Error::other)?;
    let directory = layout.path().join("blobs/sha256");
    fs::create_dir_all(&directory)?;
    for blob in blobs.iter().chain([&document]) {
        fs::write(directory.join(Digest::of(blob).hex()), blob)?;
    }
    let mut entry = descriptor(media_type, document);
    entry.push(("annotations", Value::object([("org.opencontainers.image.ref.name", "latest".into())])));
    fs::write(layout.path().join("index.json"), platforms::index(vec![Value::object(entry)]).compact())?;
    fs::write(layout.path().join("oci-layout"), r#"{"imageLayoutVersion":"1.0.0"}"#)?;
    Ok(layout)
}

fn is_absent(said: &str) -> bool {
    let error = said.lines().last().unwrap_or_default().to_lowercase();
    error.contains("reading manifest") && ABSENT.iter().any(|words| error.contains(words))
}
