//! Images to any registry. skopeo carries them: it keeps digests, knows every kind of login, and sends
//! only the layers that the registry lacks. A tag that has an image for another platform gets an index of both.

use crate::outgoing::Outgoing;
use crate::release::{self, Target};
use crate::repository::Repository;
use crate::{evidence, platforms};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::MANIFEST_TYPE;
use cairn_core::index::{Descriptor, INDEX_TYPE, REFERENCE};
use cairn_core::json::Value;
use cairn_core::report::Report;
use cairn_core::store::{Store, TempDir};
use cairn_core::tree::Name;
use cairn_core::{layout, parallel};
use cairn_fetch::image::evidence::{MAX_BYTES, only_layer};
use cairn_fetch::program;
use cairn_fetch::skopeo::{self, SOURCES, Skopeo, is_absent};
use cairn_trust::bundle::Bundle;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Gate;
use cairn_trust::{collect, destination, index};
use std::path::Path;
use std::sync::Arc;
use std::{fs, io};

const EVIDENCE: &str = "cairn-evidence:latest";
pub const REQUESTS_AT_ONCE: usize = 8;

pub struct Registry<'a> {
    pub address: Repository,
    /// Whether images are called GROUP-NAME.
    pub is_flat: bool,
    pub store: &'a Store,
}

impl Registry<'_> {
    /// The full name of a package's repository.
    pub fn repository(&self, name: &Name) -> String {
        format!("{}/{}", self.address.place, if self.is_flat { name.flat() } else { name.to_string() })
    }

    /// Sends an image by its digest, so that no user sees it yet.
    pub fn send(&self, outgoing: &Outgoing<'_>) -> Result<()> {
        let (name, image) = (&outgoing.record.name, outgoing.permit.image());
        let (from, to) = (format!("{name}:latest"), format!("{}@{image}", self.repository(name)));
        let tmp = self.store.tmp_dir().map_err(doing("make a directory"))?;
        layout::directory(self.store, &[(from.clone(), image)], tmp.path())
            .map_err(doing(format!("push {to}")))?;
        self.take(&[], tmp.path(), &from, &to)
    }

    /// The same, with the tag `definition-HEX`, by which a CI job knows that the image need not be built.
    pub fn send_with_definition(&self, outgoing: &Outgoing<'_>) -> Result<()> {
        let record = &outgoing.record;
        // A pulled image proves nothing about the definition, which may have been edited since.
        let is_evidence = record.origin.is_local() || !self.has(&record.name, record.image)?;
        self.send(outgoing)?;
        let tag = format!("definition-{}", record.definition.hex());
        if is_evidence { self.copy_to_tag(&record.name, record.image, &tag) } else { Ok(()) }
    }

    pub fn has(&self, name: &Name, image: Digest) -> Result<bool> {
        Ok(self.document(&format!("{}@{image}", self.repository(name)))?.is_some())
    }

    /// Those of the targets whose images the registry has.
    pub fn present(&self, targets: Vec<Target>) -> Result<Vec<Target>> {
        let answers = parallel::map(&targets, REQUESTS_AT_ONCE, |one| self.has(&one.name, one.image));
        targets
            .into_iter()
            .zip(answers)
            .filter_map(|(target, has)| has.map(|has| has.then_some(target)).transpose())
            .collect()
    }

    /// Sends the signatures, with the release unless that has to wait for images. Returns whether it went out.
    pub fn release(&self, published: &Evidence, gate: &Gate, report: &dyn Report) -> Result<bool> {
        let replacements = release::replacements(published, gate);
        // A question that fails must neither release anything nor stop bad news.
        let lacking = parallel::map(&replacements, REQUESTS_AT_ONCE, |(new, old)| {
            let is_here = self.has(&new.name, new.image).unwrap_or(false);
            (!is_here && self.has(&new.name, *old).unwrap_or(true)).then(|| new.clone())
        });
        let held = release::hold(published, gate, &Vec::from_iter(lacking.into_iter().flatten()), report);
        self.update_evidence(held.as_ref().unwrap_or(gate), report)?;
        Ok(held.is_none())
    }

    /// Points the tags at images that the registry has. No layer travels.
    pub fn tag_all(&self, mut targets: Vec<Target>) -> Result<()> {
        targets.sort();
        targets.dedup();
        // The platforms of one package share its tags, so they take turns.
        let packages = Vec::from_iter(targets.chunk_by(|a, b| a.name == b.name));
        let results = parallel::map(&packages, REQUESTS_AT_ONCE, |targets| {
            targets.iter().try_for_each(|one| one.tags.iter().try_for_each(|tag| self.tag(one, tag)))
        });
        results.into_iter().collect()
    }

    fn tag(&self, target: &Target, tag: &str) -> Result<()> {
        let Target { name, image, .. } = target;
        let to = format!("{}:{tag}", self.repository(name));
        let Some(document) = self.document(&to)? else { return self.copy_to_tag(name, *image, tag) };
        let is_listed = index::read(&document).is_some_and(|all| all.get(&target.platform) == Some(image));
        if is_listed || Digest::of(&document) == *image {
            return Ok(());
        }
        let platform = platforms::platform("linux", target.platform.architecture());
        let mut entries = self.others(&to, &document, &platform)?;
        // A registry refuses an index with an image that somebody has deleted.
        entries.retain(|entry| entry.digest().is_some_and(|other| self.has(name, other).unwrap_or(true)));
        if entries.is_empty() {
            return self.copy_to_tag(name, *image, tag);
        }
        let manifest = self.skopeo().manifest(&format!("{}@{image}", self.repository(name)));
        let manifest = manifest.map_err(|error| self.failed(&to, error))?;
        entries
            .push(Descriptor::new(MANIFEST_TYPE, *image, manifest.len() as u64).with("platform", platform));
        let index = platforms::index(entries).compact();
        let layout =
            small_layout(self.store, INDEX_TYPE, &index, None).map_err(doing(format!("push {to}")))?;
        self.take(&["--multi-arch=index-only"], layout.path(), "latest", &to)
    }

    fn copy_to_tag(&self, name: &Name, image: Digest, tag: &str) -> Result<()> {
        let repository = self.repository(name);
        let to = format!("{repository}:{tag}");
        self.skopeo().copy(&format!("{repository}@{image}"), &to).map_err(|error| self.failed(&to, error))
    }

    /// What a tag with this document holds for other platforms: entries of an index.
    fn others(&self, to: &str, document: &[u8], ours: &Value) -> Result<Vec<Descriptor>> {
        if let Some(entries) = platforms::others(document, None, ours) {
            return Ok(entries);
        }
        let config = self.skopeo().config(to).map_err(|error| self.failed(to, error))?;
        platforms::others(document, Value::parse(&config).ok().as_ref(), ours)
            .ok_or_else(|| self.refused(to, "the tag holds something whose platform cannot be read"))
    }

    /// The manifest or index with this name, if there is one.
    fn document(&self, reference: &str) -> Result<Option<Vec<u8>>> {
        self.optional(reference, self.skopeo().manifest(reference))
    }

    fn optional<T>(&self, asked: &str, answer: std::result::Result<T, program::Error>) -> Result<Option<T>> {
        match answer {
            // Some registries deny every question about a repository until it exists.
            Err(error) if is_absent(&skopeo::reason(&error)) || is_denied(&skopeo::reason(&error)) => {
                Ok(None)
            }
            answer => answer.map(Some).map_err(|error| self.failed(asked, error)),
        }
    }

    /// The hashes of the sources that the registry has.
    pub fn sources(&self) -> Result<Vec<Digest>> {
        let repository = format!("{}/{SOURCES}", self.address.place);
        let listing = self.optional(&repository, self.skopeo().tags(&repository))?.unwrap_or_default();
        let listing = Value::parse(&listing).unwrap_or(Value::Null);
        let tags = listing.get("Tags").and_then(Value::as_array).unwrap_or_default();
        Ok(tags.iter().filter_map(|tag| Digest::from_hex(tag.as_str()?).ok()).collect())
    }

    /// Sends the source in `file` as `sources:HEX`.
    pub fn send_source(&self, hash: Digest, file: &Path) -> Result<()> {
        let size = file.metadata().map_err(doing("read the store"))?.len();
        let layer = Descriptor::new("application/vnd.cairn.source.v1", hash, size);
        let send = || self.send_artifact("source", layer.clone(), file, &format!("{SOURCES}:{}", hash.hex()));
        // All sources share their config, and a registry can fail when two uploads of it overlap.
        send().or_else(|_| send())
    }

    /// The evidence that an earlier push left in the registry. It is empty if there is none, or if it is damaged.
    pub fn evidence(&self) -> Result<Arc<Bundle>> {
        let from = format!("{}/{EVIDENCE}", self.address.place);
        let manifest = self.document(&from)?.unwrap_or_default();
        let Some(layer) = only_layer(&manifest) else { return Ok(Arc::default()) };
        let copy = self.store.tmp_dir().map_err(doing("make a directory"))?;
        let image = format!("{}/cairn-evidence@{}", self.address.place, Digest::of(&manifest));
        let pulled = self.skopeo().pull(&[], (&image, MAX_BYTES), copy.path(), "dir:.");
        pulled.map_err(|error| self.failed(&from, error))?;
        Ok(Arc::new(evidence::read(&copy.path().join(layer.hex())).unwrap_or_default()))
    }

    /// Brings the registry's evidence up to date. Some registries take nothing but images, so a refusal is only a
    /// warning as long as there is neither older evidence nor bad news.
    fn update_evidence(&self, gate: &Gate, report: &dyn Report) -> Result<()> {
        let Ok(judge) = gate.judge() else { return Ok(()) };
        let (old, new) = (self.evidence()?, collect::bundle(gate)?);
        if *old == new {
            return Ok(());
        }
        let published = Evidence::Bundle(old.clone());
        destination::check_unchanged(&published, gate)?;
        match self.send_evidence(&new) {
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
    fn send_evidence(&self, bundle: &Bundle) -> Result<()> {
        let tmp = self.store.tmp_dir().map_err(doing("make a directory"))?;
        let (file, bytes) = (tmp.path().join("evidence.gz"), evidence::compress(&bundle.to_bytes()));
        fs::write(&file, &bytes).map_err(doing("write to the store"))?;
        let layer = Descriptor::of("application/vnd.cairn.evidence.v1+gzip", &bytes);
        self.send_artifact("evidence", layer, &file, EVIDENCE)
    }

    /// Pushes a manifest whose one layer is a file in the store.
    fn send_artifact(&self, kind: &str, layer: Descriptor, file: &Path, name: &str) -> Result<()> {
        let (to, blob) = (format!("{}/{name}", self.address.place), layer.digest().map(|hash| (hash, file)));
        let manifest = Value::object([
            ("schemaVersion", Value::from(2)),
            ("mediaType", MANIFEST_TYPE.into()),
            ("config", Descriptor::of(&format!("application/vnd.cairn.{kind}.config.v1+json"), b"{}").into()),
            ("layers", Value::Array(vec![layer.into()])),
        ]);
        let layout = small_layout(self.store, MANIFEST_TYPE, &manifest.compact(), blob);
        self.take(&[], layout.map_err(doing(format!("push {to}")))?.path(), "latest", &to)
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
        let host = self.address.place.split('/').next().unwrap_or_default();
        let plain = why.contains("server gave HTTP response");
        match (is_denied(why), plain) {
            (true, _) => failure
                .hint(format!("skopeo login {host}"))
                .hint("if the registry allows only ACCOUNT/NAME, as Docker Hub does: cairn push --flat"),
            (_, true) => failure.suggest(format!("push http://{}", self.address.place)),
            _ => failure,
        }
    }

    fn skopeo(&self) -> Skopeo {
        Skopeo { https: self.address.https }
    }
}

/// An OCI layout with `document` as `latest`, an empty config, and a file of the store as a blob.
fn small_layout(
    store: &Store,
    media_type: &str,
    document: &str,
    blob: Option<(Digest, &Path)>,
) -> io::Result<TempDir> {
    let layout = store.tmp_dir().map_err(io::Error::other)?;
    let directory = layout.path().join("blobs/sha256");
    fs::create_dir_all(&directory)?;
    for text in [document, "{}"] {
        fs::write(directory.join(Digest::of(text.as_bytes()).hex()), text)?;
    }
    if let Some((hash, file)) = blob {
        fs::hard_link(file, directory.join(hash.hex()))?;
    }
    let entry = Descriptor::of(media_type, document.as_bytes()).with_annotations(&[(REFERENCE, "latest")]);
    fs::write(layout.path().join("index.json"), platforms::index(vec![entry]).compact())?;
    fs::write(layout.path().join("oci-layout"), r#"{"imageLayoutVersion":"1.0.0"}"#)?;
    Ok(layout)
}

fn is_denied(said: &str) -> bool {
    ["unauthorized", "denied", "authentication", "forbidden", "statuscode: 403"]
        .iter()
        .any(|word| said.to_lowercase().contains(word))
}
