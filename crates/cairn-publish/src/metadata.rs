//! What is known of one image, kept in `GROUP/NAME/images/HEX.json`: a later run, with another
//! store or a newer tree, writes its page and its documents from that.

use crate::advisories::Component;
use crate::blobs::Stored;
use crate::catalogue::{Entry, Source};
use crate::contents::Contents;
use crate::directory::{Directory, blob_path, source_path};
use crate::referrer::Referrer;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::text::redact;
use cairn_core::tree::{self, Name, Package};
use cairn_trust::verdict::Verdict;
use serde_json::json;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Default, serde::Deserialize)]
#[serde(default)]
pub struct Metadata {
    /// `None` for an older version that an earlier cairn published.
    pub definition: Option<Digest>,
    /// What built it.
    pub engine: String,
    about: String,
    needs: Vec<Name>,
    opaque: Vec<String>,
    sources: BTreeMap<Digest, String>,
    files: u64,
    sboms: Vec<String>,
}

pub fn path(name: &Name, image: &Digest) -> String {
    format!("{name}/images/{}.json", image.hex())
}

/// The Containerfile of an image, under a name that browsers show as text.
pub fn recipe_path(name: &Name, image: &Digest) -> String {
    format!("{name}/images/{}.Containerfile.txt", image.hex())
}

impl Metadata {
    /// From its own file, or else from `image.json` if that is about this image.
    pub fn read(directory: &Directory, name: &Name, image: &Digest) -> Option<Metadata> {
        let files = [path(name, image), format!("{name}/image.json")];
        let is_about_it = |kept: &Value| kept.get("image") == Some(&Value::from(image.to_string()));
        let kept = files.iter().filter_map(|file| directory.json(file)).find(is_about_it)?;
        // Without this member, the layers must be read again.
        kept.get("files")?;
        let mut metadata: Metadata = kept.to().ok()?;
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

    /// Takes in what its layers hold.
    pub fn set_contents(&mut self, contents: &Contents) {
        self.files = contents.files.len() as u64;
        self.sboms = contents.sboms.iter().map(|text| redact(&String::from_utf8_lossy(text))).collect();
    }

    pub fn json(&self, name: &Name, stored: &Stored, verdict: &Verdict) -> String {
        let document = json!({
            "name": name,
            "version": label(stored, "version"),
            "image": stored.image.manifest,
            "definition": self.definition,
            "verdict": verdict.status().name(),
            "engine": self.engine,
            "about": self.about,
            "needs": self.needs,
            "opaque": self.opaque,
            "sources": self.sources,
            "files": self.files,
            "sboms": self.sboms,
        });
        Value::of(&document).compact()
    }

    /// The documents that whoever has the image can ask for.
    pub fn referrers(&self, name: &Name, image: &Digest) -> Vec<Referrer> {
        let sboms = self.sboms.iter().zip(1..).map(|(text, number)| Referrer {
            media_type: "application/spdx+json",
            title: format!("{number}.spdx.json"),
            content: text.clone().into_bytes(),
        });
        let provenance = self.definition.map(|definition| Referrer {
            media_type: "application/vnd.in-toto+json",
            title: "provenance.json".to_owned(),
            content: self.provenance(name, image, &definition).compact().into_bytes(),
        });
        sboms.chain(provenance).collect()
    }

    /// The packages whose SBOMs are in the image.
    pub fn components(&self) -> Vec<Component> {
        self.sboms.iter().filter_map(|text| Component::read(text)).collect()
    }

    /// What its page says.
    pub fn entry(&self, directory: &Directory, name: &Name, stored: &Stored, verdict: Rc<Verdict>) -> Entry {
        let source = |(hash, url): (&Digest, &String)| Source {
            place: url.clone(),
            hash: *hash,
            here: directory.path(&source_path(hash)).exists(),
        };
        Entry {
            name: name.clone(),
            about: self.about.clone(),
            version: label(stored, "version"),
            licence: label(stored, "licenses"),
            image: stored.image.manifest,
            index: None,
            config: stored.image.config.clone(),
            size: stored.size,
            packed: stored.packed,
            needs: self.needs.clone(),
            verdict,
            opaque: self.opaque.clone(),
            fixes: self.components().into_iter().flat_map(|component| component.patches).collect(),
            sources: self.sources.iter().map(source).collect(),
            files: self.files,
            sboms: self
                .sboms
                .iter()
                .map(|text| {
                    (
                        Component::read(text)
                            .map(|first| first.name)
                            .unwrap_or_else(|| name.base().to_owned()),
                        Digest::of(text.as_bytes()),
                    )
                })
                .filter(|(_, hash)| directory.path(&blob_path(hash)).exists())
                .collect(),
            recipe: Some(recipe_path(name, &stored.image.manifest))
                .filter(|path| directory.path(path).exists()),
            versions: Vec::new(),
        }
    }

    /// Where the image comes from, as SLSA 1.0 provenance. Build type and builder must be URIs.
    fn provenance(&self, name: &Name, image: &Digest, definition: &Digest) -> Value {
        let hash = |digest: &Digest| Value::object([("sha256", Value::from(digest.hex()))]);
        let named = |name: &str, digest: &Digest| {
            Value::object([("name", Value::from(name)), ("digest", hash(digest))])
        };
        let definition = Value::object([
            ("buildType", Value::from("urn:cairn:build-type:definition:1")),
            ("externalParameters", Value::object([("package", Value::from(name.as_str()))])),
            ("resolvedDependencies", Value::Array(vec![named("definition", definition)])),
        ]);
        let builder =
            format!("urn:cairn:builder:{}", self.engine.split_whitespace().next().unwrap_or("unknown"));
        let run = Value::object([("builder", Value::object([("id", Value::from(builder))]))]);
        Value::object([
            ("_type", Value::from("https://in-toto.io/Statement/v1")),
            ("subject", Value::Array(vec![named(name.as_str(), image)])),
            ("predicateType", "https://slsa.dev/provenance/v1".into()),
            ("predicate", Value::object([("buildDefinition", definition), ("runDetails", run)])),
        ])
    }
}

pub fn label(stored: &Stored, name: &str) -> String {
    stored.image.config.labels.get(&format!("org.opencontainers.image.{name}")).cloned().unwrap_or_default()
}
