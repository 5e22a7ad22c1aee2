//! What is remembered of a finished package.
//!
//! The record of a definition says which image it gave, so that the next build of the
//! same definition does nothing, and what a signature would be based on: when, where
//! and how it was built, and whether it was built here at all.

use std::fs;

use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::store::{self, Store};
use cairn_core::tree::Name;

use crate::lineage::{self, Lineage};
use crate::owner::Ownership;
use crate::steps::Key;

/// The fact of a build with `--allow-network`.
pub(super) const NETWORK: &str = "network";
/// The fact of a build for another platform than the machine's.
pub(super) const EMULATOR: &str = "emulator";

/// Where the image came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It was built in this store, or in one that this is a copy of: [`lineage`] tells which.
    Built,
    /// It was pulled, or taken from a mirror, and was trusted then.
    Pulled,
    /// It was pulled without being trusted.
    Unvouched,
    /// Another machine built it.
    Remote,
    /// It was built here with `--build-context` replacing an input.
    ReplacedInput,
    /// It was copied into the second store of `cairn reproduce`.
    Imported,
}

impl Origin {
    const ALL: [Origin; 6] =
        [Self::Built, Self::Pulled, Self::Unvouched, Self::Remote, Self::ReplacedInput, Self::Imported];

    /// As records and scripts have it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Built => "built",
            Self::Pulled => "pulled",
            Self::Unvouched => "pulled-unvouched",
            Self::Remote => "remote",
            Self::ReplacedInput => "replaced-input",
            Self::Imported => "copied",
        }
    }

    /// Whether this machine ran the build.
    pub fn is_local(self) -> bool {
        matches!(self, Self::Built | Self::ReplacedInput)
    }

    /// Where the store keeps such a record of `definition`. Images from elsewhere have keys of their
    /// own, so that they never overwrite a local build.
    pub fn key(self, definition: &Digest) -> Digest {
        let kind = match self {
            Self::Built | Self::Imported => "build record",
            Self::Pulled | Self::Unvouched => "pull record",
            Self::Remote => "remote record",
            Self::ReplacedInput => "replaced input record",
        };
        Key::of(kind, definition)
    }
}

/// The record of one finished build.
#[derive(Clone, Debug, PartialEq)]
pub struct BuildRecord {
    pub name: Name,
    /// Its version label, or empty.
    pub version: String,
    /// What was built.
    pub definition: Digest,
    /// What it gave: the manifest digest.
    pub image: Digest,
    /// Digest of the image's config.
    pub config: Digest,
    /// Digests of its layers, lowest first.
    pub layers: Vec<Digest>,
    /// As in `linux/amd64`.
    pub platform: String,
    /// What built it, as in `embedded` or `docker 20.10`.
    pub engine: String,
    /// Built here, or not.
    pub origin: Origin,
    /// Seconds since 1970, when it was finished.
    pub finished: i64,
    /// How long it took, in milliseconds.
    pub milliseconds: i64,
    /// The CPU time of its steps, cached ones included, if all of them were measured.
    pub cpu_milliseconds: Option<i64>,
    /// Facts of the machine: kernel, number of processors, root or user.
    pub host: Vec<(String, String)>,
}

impl BuildRecord {
    /// The key under which the store keeps the local build of `definition`.
    pub fn key(definition: &Digest) -> Digest {
        Origin::Built.key(definition)
    }

    /// The record of `definition` that has exactly this origin.
    pub fn load(store: &Store, origin: Origin, definition: &Digest) -> Result<Option<Self>, store::Error> {
        let record = store.get_step(&origin.key(definition))?.and_then(|bytes| Self::decode(&bytes));
        Ok(record.filter(|record| record.origin == origin))
    }

    /// Where the store keeps the build of `definition` by `engine` once another engine has built it too.
    pub(super) fn displaced_key(definition: &Digest, engine: &str) -> Digest {
        Key::new("displaced build record").digest(definition).text(engine).finish()
    }

    /// Stores the record under the key of its origin. A build by another engine moves to its own key.
    pub fn save(&self, store: &Store) -> Result<(), store::Error> {
        if self.origin == Origin::Built
            && let Some(earlier) = Self::load(store, Origin::Built, &self.definition)?
            && earlier.engine != self.engine
        {
            store.put_step(&Self::displaced_key(&self.definition, &earlier.engine), &earlier.encode())?;
        }
        store.put_step(&self.origin.key(&self.definition), &self.encode())
    }

    /// Whether RUN lines were allowed a network.
    pub fn had_network(&self) -> bool {
        self.fact(NETWORK).is_some()
    }

    pub fn was_emulated(&self) -> bool {
        self.fact(EMULATOR).is_some()
    }

    /// The number of CPUs that its commands were given.
    pub fn cpus(&self) -> Option<u32> {
        self.fact("cpusInside")?.parse().ok()
    }

    /// The image of the twins that any of its steps ran with.
    pub fn twins(&self) -> Option<Digest> {
        let Lineage::Made { twins, .. } = self.lineage() else { return None };
        twins
    }

    pub(crate) fn lineage(&self) -> Lineage {
        self.fact(lineage::FACT).map_or(Lineage::Unknown, Lineage::parse)
    }

    fn fact(&self, name: &str) -> Option<&str> {
        self.host.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// The record as JSON.
    pub fn encode(&self) -> Vec<u8> {
        let text = |text: &str| Value::from(text);
        let digest = |digest: &Digest| Value::from(digest.to_string());
        let host = self.host.iter().map(|(key, value)| (key.as_str(), text(value)));
        let value = Value::object([
            ("cairnBuildRecord", Value::from(1)),
            ("name", text(self.name.as_str())),
            ("version", text(&self.version)),
            ("definition", digest(&self.definition)),
            ("image", digest(&self.image)),
            ("config", digest(&self.config)),
            ("layers", Value::Array(self.layers.iter().map(digest).collect())),
            ("platform", text(&self.platform)),
            ("engine", text(&self.engine)),
            ("origin", text(self.origin.name())),
            ("finished", Value::from(self.finished)),
            ("milliseconds", Value::from(self.milliseconds)),
            ("cpuMilliseconds", self.cpu_milliseconds.map_or(Value::Null, Value::from)),
            ("host", Value::object(host)),
        ]);
        (value.compact() + "\n").into_bytes()
    }

    /// Reads it back; anything unexpected is as good as no record.
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let value = Value::parse(bytes).ok()?;
        let text = |key| value.text(key);
        let digest = |key| text(key)?.parse().ok();
        let number = |key| value.number(key);
        if number("cairnBuildRecord")? != 1 {
            return None;
        }
        let layers = value.get("layers")?.as_array()?;
        let host = value.get("host")?.as_object()?;
        Some(Self {
            name: text("name")?.parse().ok()?,
            version: text("version")?.to_owned(),
            definition: digest("definition")?,
            image: digest("image")?,
            config: digest("config")?,
            layers: layers.iter().map(|l| l.as_str()?.parse().ok()).collect::<Option<_>>()?,
            platform: text("platform")?.to_owned(),
            engine: text("engine")?.to_owned(),
            origin: Origin::ALL.into_iter().find(|origin| text("origin") == Some(origin.name()))?,
            finished: number("finished")?,
            milliseconds: number("milliseconds")?,
            cpu_milliseconds: number("cpuMilliseconds"),
            host: host
                .iter()
                .map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned())))
                .collect::<Option<_>>()?,
        })
    }
}

/// The model of this machine's CPU, or nothing if the kernel does not name it.
pub fn cpu_model() -> String {
    let cpuinfo = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let line = cpuinfo.lines().find_map(|line| line.strip_prefix("model name")?.split_once(':'));
    line.map_or("", |(_, model)| model.trim()).to_owned()
}

/// Facts of this machine that help to explain a difference later.
pub fn host_facts(ownership: Ownership, cpus: u32) -> Vec<(String, String)> {
    let kernel = fs::read_to_string("/proc/sys/kernel/osrelease").unwrap_or_default();
    let mode = match ownership {
        Ownership::Disk => "root",
        Ownership::Logical => "user",
    };
    [
        ("kernel", kernel.trim()),
        ("processor", &cpu_model()),
        ("cpusInside", &cpus.to_string()),
        ("mode", mode),
    ]
    .map(|(key, value)| (key.to_owned(), value.to_owned()))
    .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_comes_back_whole() {
        let record = BuildRecord {
            name: "core/zlib".parse().expect("a good name"),
            version: "1.3.1".into(),
            definition: Digest::of(b"definition"),
            image: Digest::of(b"image"),
            config: Digest::of(b"config"),
            layers: vec![Digest::of(b"layer")],
            platform: "linux/amd64".into(),
            engine: "embedded".into(),
            origin: Origin::Built,
            finished: 1_700_000_000,
            milliseconds: 1234,
            cpu_milliseconds: Some(2345),
            host: vec![("kernel".into(), "6.1 \"odd\"".into())],
        };
        assert_eq!(BuildRecord::decode(&record.encode()), Some(record.clone()));
        assert_eq!(BuildRecord::decode(b"{}"), None);
        assert_ne!(BuildRecord::key(&record.definition), record.definition);
    }
}
