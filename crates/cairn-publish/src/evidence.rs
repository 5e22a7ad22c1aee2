//! What a client without a clone needs: the tree's roots, signatures and snapshots, and a policy for podman.

use crate::directory::{Directory, Error};
use crate::export;
use cairn_core::digest::Digest;
use cairn_core::failure::Failure;
use cairn_core::report::Report;
use cairn_fetch::image::evidence::decompress;
use cairn_trust::bundle::Bundle;
use cairn_trust::collect;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Gate;
use cairn_trust::index::Manifests;
use flate2::Compression;
use flate2::read::GzEncoder;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;

/// The evidence in a published directory, before and after this run.
pub(crate) struct Update {
    old: Bundle,
    new: Arc<Bundle>,
    /// `None` if podman cannot express the rule.
    pub podman_policy: Option<String>,
}

impl Update {
    /// `gate` is the tree's. `place` is the name that images are pulled under.
    pub fn prepare(
        directory: &Directory,
        gate: &Gate,
        place: &str,
        manifests: Manifests<'_>,
        report: &dyn Report,
    ) -> Result<Update, Failure> {
        let old = read(&directory.path("evidence.gz")).unwrap_or_default();
        let (new, client) = collect::publication(gate)?;
        let mirrors = if place.is_empty() { Vec::new() } else { vec![place.to_owned()] };
        let podman_policy = export::podman_policy(&client, &mirrors, manifests).unwrap_or_else(|why| {
            report.note(&format!("no policy.json for podman: {}", why.line()));
            None
        });
        Ok(Update { old, new, podman_policy })
    }

    pub fn write(&self, directory: &Directory) -> Result<(), Error> {
        for (path, bytes) in &self.new.files {
            directory.put(path, bytes)?;
        }
        self.old
            .files
            .keys()
            .filter(|path| !self.new.files.contains_key(*path))
            .try_for_each(|path| directory.remove(path))?;
        match &self.podman_policy {
            Some(policy) => directory.put("policy.json", policy)?,
            // Before the first run with evidence, a file of that name is somebody's own.
            None if self.old.files.is_empty() => {}
            None => directory.remove("policy.json")?,
        }
        // The sum goes first: an old one beside a new bundle would keep clients from downloading it.
        let bytes = self.new.to_bytes();
        directory.put("evidence.sha256", format!("{}\n", Digest::of(&bytes).hex()))?;
        if self.old != *self.new {
            directory.put("evidence.gz", compress(&bytes))?;
        }
        Ok(())
    }
}

/// What a directory was published with: its bundle or, if that is damaged or missing, the files beside it.
pub fn published(directory: &Path) -> Evidence {
    let bundle = read(&directory.join("evidence.gz"));
    bundle.map_or_else(|| Evidence::tree(directory), |bundle| Evidence::Bundle(Arc::new(bundle)))
}

pub(crate) fn read(compressed: &Path) -> Option<Bundle> {
    Bundle::parse(&decompress(compressed).ok()?)
}

pub(crate) fn compress(bytes: &[u8]) -> Vec<u8> {
    let mut compressed = Vec::new();
    GzEncoder::new(bytes, Compression::default()).read_to_end(&mut compressed).expect("it is all in memory");
    compressed
}
