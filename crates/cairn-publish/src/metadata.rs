//! What is known of one image, kept in `GROUP/NAME/images/HEX.json`: a later run, with another
//! store or a newer tree, writes its page and its documents from that.

use crate::blobs::Stored;
use crate::directory::Directory;
use crate::referrer::Referrer;
use crate::sbom::Sbom;
use cairn_core::digest::Digest;
use cairn_core::image::Config;
use cairn_core::json::Value;
use cairn_core::text::redact;
use cairn_core::tree::{self, Name, Package};
use cairn_trust::verdict::Verdict;
use serde_json::json;
use std::collections::BTreeMap;
use std::rc::Rc;

/// One image in the directory, with all that its page and its documents say.
pub struct Published {
    pub name: Name,
    pub stored: Stored,
    pub metadata: Metadata,
    pub sbom: Sbom,
    pub verdict: Rc<Verdict>,
    pub tags: Vec<String>,
    /// The number and the time of the first complete snapshot that listed it.
    pub released: Option<(i64, i64)>,
    /// The text that its definition digest is the hash of.
    pub definition: Option<String>,
    /// Its package's page is about this image.
    pub has_page: bool,
}

#[derive(Default, serde::Deserialize)]
#[serde(default)]
pub struct Metadata {
    /// `None` for an older version that an earlier cairn published.
    pub definition: Option<Digest>,
    /// What built it.
    pub engine: String,
    /// One line.
    pub about: String,
    /// What it is built from.
    pub needs: Vec<Name>,
    /// Bytes below it that nobody can read, each with its reason; the first is the seed.
    pub opaque: Vec<String>,
    /// The archives that it was compiled from, with their addresses.
    pub sources: BTreeMap<Digest, String>,
    /// How many it has.
    pub files: usize,
    pub sboms: Vec<String>,
}

/// The endings of an image's own files. Browsers show the Containerfile as text.
pub const METADATA: &str = "json";
pub const RECIPE: &str = "Containerfile.txt";
pub const SBOM: &str = "spdx.json";

pub fn path(name: &Name, image: &Digest, ending: &str) -> String {
    format!("{name}/images/{}.{ending}", image.hex())
}

impl Metadata {
    /// From its own file, or else from `image.json` if that is about this image.
    pub fn read(directory: &Directory, name: &Name, image: &Digest) -> Option<Metadata> {
        let files = [path(name, image, METADATA), format!("{name}/image.json")];
        let kept = files
            .iter()
            .filter_map(|file| directory.json(file))
            .find(|kept| kept["image"] == json!(image))?;
        // Without this member, the layers must be read again.
        kept.get("files")?;
        let mut metadata: Metadata = serde_json::from_value(kept).ok()?;
        for text in metadata.opaque.iter_mut().chain(&mut metadata.sboms) {
            *text = redact(text);
        }
        Some(metadata)
    }

    /// Takes in what the tree says of the image.
    pub fn describe(&mut self, package: &Package, definition: Digest, opaque: Vec<String>) {
        let sources = package.needs.sources.iter();
        self.sources = sources.map(|(hash, source)| (*hash, redact(&source.url.to_string()))).collect();
        self.about = redact(&tree::summary(package).unwrap_or_default());
        self.needs = package.dependencies().into_iter().cloned().collect();
        self.definition = Some(definition);
        self.opaque = opaque;
    }
}

impl Published {
    pub fn digest(&self) -> &Digest {
        &self.stored.image.manifest
    }

    pub fn config(&self) -> &Config {
        &self.stored.image.config
    }

    /// One of OCI's labels; empty if it lacks that.
    pub fn label(&self, name: &str) -> &str {
        self.config().labels.get(&format!("org.opencontainers.image.{name}")).map_or("", String::as_str)
    }

    pub fn version(&self) -> &str {
        self.label("version")
    }

    pub fn path(&self, ending: &str) -> String {
        path(&self.name, self.digest(), ending)
    }

    pub fn is_latest(&self) -> bool {
        self.tags.iter().any(|tag| tag == "latest")
    }

    /// Greater for a newer image.
    pub fn rank(&self) -> impl Ord + use<> {
        (self.is_latest(), self.released)
    }

    /// What [`Metadata::read`] reads back, with more for scripts.
    pub fn json(&self) -> String {
        let Metadata { definition, engine, about, needs, opaque, sources, files, sboms } = &self.metadata;
        let document = json!({
            "name": self.name,
            "version": self.version(),
            "image": self.digest(),
            "definition": definition,
            "verdict": self.verdict.status().name(),
            "engine": engine,
            "about": about,
            "needs": needs,
            "opaque": opaque,
            "sources": sources,
            "files": files,
            "sboms": sboms,
        });
        Value::of(&document).compact()
    }

    /// The documents that whoever has the image can ask for.
    pub fn referrers(&self) -> Vec<Referrer> {
        let sboms = self.metadata.sboms.iter().zip(1..).map(|(text, number)| Referrer {
            media_type: "application/spdx+json",
            title: format!("{number}.spdx.json"),
            content: text.clone(),
        });
        let provenance = self.metadata.definition.map(|definition| Referrer {
            media_type: "application/vnd.in-toto+json",
            title: "provenance.json".to_owned(),
            content: self.provenance(&definition).to_string(),
        });
        sboms.chain(provenance).collect()
    }

    /// Where the image comes from, as SLSA 1.0 provenance. Build type and builder must be URIs.
    fn provenance(&self, definition: &Digest) -> serde_json::Value {
        let engine = self.metadata.engine.split_whitespace().next().unwrap_or("unknown");
        json!({
            "_type": "https://in-toto.io/Statement/v1",
            "subject": [{"name": self.name, "digest": {"sha256": self.digest().hex()}}],
            "predicateType": "https://slsa.dev/provenance/v1",
            "predicate": {
                "buildDefinition": {
                    "buildType": "urn:cairn:build-type:definition:1",
                    "externalParameters": {"package": self.name},
                    "resolvedDependencies": [{"name": "definition", "digest": {"sha256": definition.hex()}}],
                },
                "runDetails": {"builder": {"id": format!("urn:cairn:builder:{engine}")}},
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Published {
        /// An image of `core/a` without layers.
        pub fn example(architecture: &str, sbom: serde_json::Value) -> Published {
            let digest = Digest::of(sbom.to_string().as_bytes());
            let image = cairn_core::image::Image {
                manifest: digest,
                config_digest: digest,
                layers: Vec::new(),
                config: Config::scratch(architecture),
            };
            Published {
                name: "core/a".parse().expect("a name"),
                stored: Stored { image, manifest: Vec::new(), blobs: Vec::new(), size: 0, packed: 0 },
                metadata: Metadata::default(),
                sbom: Sbom::read(&[sbom.to_string()]),
                verdict: Rc::default(),
                tags: Vec::new(),
                released: None,
                definition: None,
                has_page: false,
            }
        }
    }
}
