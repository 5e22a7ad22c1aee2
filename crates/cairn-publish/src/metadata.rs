//! What is known of one image, for its page and for the documents beside it.

use crate::advisories::Component;
use crate::catalogue::{self, Entry, Rebuilt, Source};
use crate::{Folder, Published, Referrer, contents};
use cairn_build::{Built, Engine};
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::tree::Package;
use cairn_sign::vouched::Vouched;
use std::fs;
use std::path::Path;
use std::process::Command;

/// Read out of the image once, and then kept beside its page.
pub struct Known {
    provenance: String,
    files: i64,
    sboms: Vec<String>,
}

impl Known {
    pub fn of(engine: &Engine, folder: &Folder, built: &Built) -> std::result::Result<Known, crate::Error> {
        let record = &built.record;
        let path = format!("{}/image.json", record.name);
        let kept = fs::read(folder.path(&path)).ok().and_then(|bytes| Value::parse(&bytes).ok());
        let (files, sboms) = match kept.and_then(|kept| read(&kept, &record.image)) {
            Some(known) => known,
            None => {
                let image = layout::image(&engine.store, &record.image)?;
                let inside = contents::read(&engine.store, &image)?;
                catalogue::files(folder, &record.name, &inside.files)?;
                let sboms = inside.sboms.iter().map(|text| String::from_utf8_lossy(text).into_owned());
                (i64::try_from(inside.files.len()).unwrap_or_default(), sboms.collect())
            }
        };
        let document = Value::object([
            ("name", Value::from(record.name.as_str())),
            ("version", record.version.as_str().into()),
            ("image", record.image.to_string().into()),
            ("definition", record.definition.to_string().into()),
            ("files", files.into()),
            ("sboms", Value::strings(sboms.iter().map(String::as_str))),
        ]);
        folder.put(&path, document.compact().as_bytes())?;
        Ok(Known { provenance: provenance(built).compact(), files, sboms })
    }

    /// The documents that whoever has the image can ask for.
    pub fn referrers(&self) -> Vec<Referrer> {
        let document = |media_type, title: String, content: &str| Referrer {
            media_type,
            title,
            content: content.as_bytes().to_vec(),
        };
        let sboms = self.sboms.iter().enumerate();
        let sboms =
            sboms.map(|(n, text)| document("application/spdx+json", format!("{}.spdx.json", n + 1), text));
        sboms
            .chain([document("application/vnd.in-toto+json", "provenance.json".to_owned(), &self.provenance)])
            .collect()
    }

    /// The packages whose SBOMs are in the image.
    pub fn components(&self) -> Vec<Component> {
        self.sboms.iter().filter_map(|text| Component::read(text)).collect()
    }

    /// What its page says.
    pub fn entry(
        &self,
        engine: &Engine,
        folder: &Folder,
        one: &Published,
        said: &Vouched,
        opaque: Vec<String>,
    ) -> Result<Entry> {
        let package = &engine.tree.packages[&one.name];
        let labels = &one.image.config.labels;
        let label =
            |name: &str| labels.get(&format!("org.opencontainers.image.{name}")).cloned().unwrap_or_default();
        let rebuilt = said.rebuilt.iter().map(|one| Rebuilt {
            person: one.person.clone(),
            organisation: one.organisation.clone(),
            machine: one.machine.clone(),
            day: one.day.clone(),
        });
        Ok(Entry {
            name: one.name.clone(),
            about: cairn_core::tree::summary(package)?,
            version: label("version"),
            licence: label("licenses"),
            image: one.image.manifest,
            config: one.image.config.clone(),
            size: one.size,
            packed: one.packed,
            needs: package.dependencies().into_iter().cloned().collect(),
            rebuilt: rebuilt.collect(),
            objections: said.objections.clone(),
            refused: said.refused.clone(),
            opaque,
            fixes: self.components().into_iter().flat_map(|component| component.patches).collect(),
            sources: sources(folder, package),
            files: self.files.unsigned_abs(),
        })
    }
}

/// What `image.json` keeps, if it is about this image.
fn read(kept: &Value, image: &Digest) -> Option<(i64, Vec<String>)> {
    if kept.get("image")?.as_str()? != image.to_string() {
        return None;
    }
    let sboms = kept.get("sboms")?.as_array()?.iter();
    Some((
        kept.get("files")?.as_number()?,
        sboms.map(|text| text.as_str().map(str::to_owned)).collect::<Option<_>>()?,
    ))
}

fn sources(folder: &Folder, package: &Package) -> Vec<Source> {
    let sources = package.needs.sources.iter().map(|(hash, source)| Source {
        place: source.url.to_string(),
        hash: *hash,
        here: folder.has_source(hash),
    });
    sources.collect()
}

/// The version's tag, and `latest`.
pub fn tags(version: &str) -> Vec<String> {
    let mut tags = vec![layout::tag(version), "latest".to_owned()];
    tags.dedup();
    tags
}

/// The tree's commit and its time in UTC; `None` if it is no clone with git there.
pub fn commit(root: &Path) -> Option<(String, String)> {
    let mut git = Command::new("git");
    git.arg("-C").arg(root).args(["log", "-1", "--abbrev=12", "--date=format-local:%Y-%m-%dT%H:%M:%SZ"]);
    let said = git.args(["--format=%h %cd"]).env("TZ", "UTC").output().ok()?;
    let said = String::from_utf8(said.stdout).ok()?;
    said.trim().split_once(' ').map(|(commit, time)| (commit.to_owned(), time.to_owned()))
}

/// Where the image comes from, as an in-toto statement with SLSA's words.
fn provenance(built: &Built) -> Value {
    let record = &built.record;
    let hash = |digest: &Digest| Value::object([("sha256", Value::from(digest.hex()))]);
    let named =
        |name: &str, digest: &Digest| Value::object([("name", Value::from(name)), ("digest", hash(digest))]);
    let definition = Value::object([
        ("buildType", Value::from("cairn/definition")),
        ("externalParameters", Value::object([("package", Value::from(record.name.as_str()))])),
        ("resolvedDependencies", Value::Array(vec![named("definition", &record.definition)])),
    ]);
    let run = Value::object([("builder", Value::object([("id", Value::from(record.engine.as_str()))]))]);
    Value::object([
        ("_type", Value::from("https://in-toto.io/Statement/v1")),
        ("subject", Value::Array(vec![named(record.name.as_str(), &record.image)])),
        ("predicateType", "https://slsa.dev/provenance/v1".into()),
        ("predicate", Value::object([("buildDefinition", definition), ("runDetails", run)])),
    ])
}
