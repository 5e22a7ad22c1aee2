//! Images to any registry. skopeo carries them: it keeps digests, knows every kind of login, and sends
//! only the layers that the registry lacks. A tag that has an image for another platform gets an index of both.

use crate::outgoing::Outgoing;
use crate::repository::Repository;
use crate::{evidence, platforms};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::{MANIFEST_TYPE, MAX_DOCUMENT};
use cairn_core::index::{Descriptor, INDEX_TYPE, REFERENCE};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::report::Report;
use cairn_core::store::{Store, TempDir};
use cairn_fetch::image::evidence::{MAX_BYTES, only_layer};
use cairn_fetch::program;
use cairn_fetch::skopeo::{self, Skopeo, is_absent};
use cairn_trust::bundle::Bundle;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Gate;
use cairn_trust::{collect, destination};
use std::path::Path;
use std::sync::Arc;
use std::{fs, io};

const EVIDENCE: &str = "cairn-evidence:latest";

impl Repository {
    /// Pushes an image as `repository:tag`, where `repository` is a full name in this registry.
    pub fn push(&self, store: &Store, outgoing: &Outgoing<'_>, repository: &str, tag: &str) -> Result<()> {
        let (record, image) = (&outgoing.record, outgoing.permit.image());
        let (from, to) = (format!("{}:latest", record.name), format!("{repository}:{tag}"));
        let tmp = store.tmp_dir().map_err(doing("make a directory"))?;
        layout::directory(store, &[(from.clone(), image)], tmp.path())
            .map_err(doing(format!("push {to}")))?;
        // By digest first. Some registries deny every question about a repository until it exists.
        self.take(&[], tmp.path(), &from, &format!("{repository}@{image}"))?;
        let (os, architecture) = record.platform.split_once('/').unwrap_or(("linux", &record.platform));
        let platform = platforms::platform(os, architecture);
        let mut entries = self.others(&to, &platform)?;
        if entries.is_empty() {
            return self.take(&[], tmp.path(), &from, &to);
        }
        let manifest = store.read_blob_small(&image, MAX_DOCUMENT as u64).map_err(doing("read an image"))?;
        entries.push(Descriptor::of(MANIFEST_TYPE, &manifest).with("platform", platform));
        self.list(store, entries, &to)
    }

    /// What the registry has under this tag for other platforms: entries of an index.
    fn others(&self, to: &str, ours: &Value) -> Result<Vec<Descriptor>> {
        let document = match self.skopeo().manifest(to) {
            Ok(document) => document,
            Err(error) if is_absent(&skopeo::reason(&error)) => return Ok(Vec::new()),
            Err(error) => return Err(self.failed(to, error)),
        };
        if let Some(entries) = platforms::others(&document, None, ours) {
            return Ok(entries);
        }
        let config = self.skopeo().config(to).map_err(|error| self.failed(to, error))?;
        platforms::others(&document, Value::parse(&config).ok().as_ref(), ours)
            .ok_or_else(|| self.refused(to, "the tag holds something whose platform cannot be read"))
    }

    /// Makes `to` an index of images that the registry has.
    fn list(&self, store: &Store, entries: Vec<Descriptor>, to: &str) -> Result<()> {
        let document = platforms::index(entries).compact();
        let layout =
            small_layout(store, INDEX_TYPE, document.as_bytes(), &[]).map_err(doing(format!("push {to}")))?;
        self.take(&["--multi-arch=index-only"], layout.path(), "latest", to)
    }

    /// The evidence that an earlier push left in the registry. It is empty if there is none, or if it is damaged.
    pub fn evidence(&self, store: &Store) -> Result<Arc<Bundle>> {
        let from = format!("{}/{EVIDENCE}", self.place);
        let manifest = match self.skopeo().manifest(&from) {
            Ok(manifest) => manifest,
            // Some registries deny every question about a repository until it exists.
            Err(error) if is_absent(&skopeo::reason(&error)) || is_denied(&skopeo::reason(&error)) => {
                return Ok(Arc::default());
            }
            Err(error) => return Err(self.failed(&from, error)),
        };
        let Some(layer) = only_layer(&manifest) else { return Ok(Arc::default()) };
        let copy = store.tmp_dir().map_err(doing("make a directory"))?;
        let image = format!("{}/cairn-evidence@{}", self.place, Digest::of(&manifest));
        self.skopeo()
            .pull(&[], (&image, MAX_BYTES), copy.path(), "dir:.")
            .map_err(|error| self.failed(&from, error))?;
        Ok(Arc::new(evidence::read(&copy.path().join(layer.hex())).unwrap_or_default()))
    }

    /// Brings the registry's evidence up to date. Some registries take nothing but images, so a refusal is only a
    /// warning as long as there is neither older evidence nor bad news.
    pub fn update_evidence(&self, store: &Store, gate: &Gate, report: &dyn Report) -> Result<()> {
        let Ok(judge) = gate.judge() else { return Ok(()) };
        let (old, new) = (self.evidence(store)?, collect::bundle(gate)?);
        if *old == new {
            return Ok(());
        }
        let published = Evidence::Bundle(old.clone());
        destination::check_unchanged(&published, gate)?;
        match self.push_evidence(store, &new) {
            Err(why) if old.files.is_empty() && !destination::lacks_bad_news(&published, judge) => {
                report.warn(&format!("the signatures in the registry were not updated: {}", why.line()));
                Ok(())
            }
            pushed => pushed.map_err(|why| {
                why.cause("users of this registry do not learn of new releases, disputes or withdrawals")
                    .hint(format!("the registry must allow the tag {EVIDENCE} to move"))
            }),
        }
    }

    /// Pushes the roots, signatures and snapshots as one artifact, by which cairn checks the images there.
    fn push_evidence(&self, store: &Store, bundle: &Bundle) -> Result<()> {
        let (to, config, layer) =
            (format!("{}/{EVIDENCE}", self.place), b"{}", evidence::compress(&bundle.to_bytes()));
        let manifest = Value::object([
            ("schemaVersion", Value::from(2)),
            ("mediaType", MANIFEST_TYPE.into()),
            ("config", Descriptor::of("application/vnd.cairn.evidence.config.v1+json", config).into()),
            (
                "layers",
                Value::Array(vec![Descriptor::of("application/vnd.cairn.evidence.v1+gzip", &layer).into()]),
            ),
        ]);
        let layout = small_layout(store, MANIFEST_TYPE, manifest.compact().as_bytes(), &[config, &layer])
            .map_err(doing(format!("push {to}")))?;
        self.take(&[], layout.path(), "latest", &to)
    }

    /// Copies what is called `name` in the layout at `from`.
    fn take(&self, options: &[&str], from: &Path, name: &str, to: &str) -> Result<()> {
        self.skopeo().push(options, from, name, to).map_err(|error| self.failed(to, error))
    }

    fn failed(&self, to: &str, error: program::Error) -> Failure {
        match error {
            program::Error::Start { .. } => error.into(),
            program::Error::Exit { .. } => self.refused(to, &skopeo::reason(&error)),
        }
    }

    fn refused(&self, to: &str, why: &str) -> Failure {
        let failure = Failure::failed(format!("cannot push {to}")).cause(why);
        let host = self.place.split('/').next().unwrap_or_default();
        let plain = why.contains("server gave HTTP response");
        match (is_denied(why), plain) {
            (true, _) => failure
                .hint(format!("skopeo login {host}"))
                .hint("if the registry allows only ACCOUNT/NAME, as Docker Hub does: cairn push --flat"),
            (_, true) => failure.suggest(format!("push http://{}", self.place)),
            _ => failure,
        }
    }

    /// The client for this registry.
    fn skopeo(&self) -> Skopeo {
        Skopeo { https: self.https }
    }
}

/// An OCI layout with these blobs, and `document` as `latest`.
fn small_layout(store: &Store, media_type: &str, document: &[u8], blobs: &[&[u8]]) -> io::Result<TempDir> {
    let layout = store.tmp_dir().map_err(io::Error::other)?;
    let directory = layout.path().join("blobs/sha256");
    fs::create_dir_all(&directory)?;
    for blob in blobs.iter().chain([&document]) {
        fs::write(directory.join(Digest::of(blob).hex()), blob)?;
    }
    let entry = Descriptor::of(media_type, document).with_annotations(&[(REFERENCE, "latest")]);
    fs::write(layout.path().join("index.json"), platforms::index(vec![entry]).compact())?;
    fs::write(layout.path().join("oci-layout"), r#"{"imageLayoutVersion":"1.0.0"}"#)?;
    Ok(layout)
}

fn is_denied(said: &str) -> bool {
    ["unauthorized", "denied", "authentication", "forbidden", "statuscode: 403"]
        .iter()
        .any(|word| said.to_lowercase().contains(word))
}
