//! Images as files that any container engine takes.
//!
//! ```text
//! NAME.tgz
//!   blobs/sha256/HEX   manifests, configs, layers
//!   index.json         OCI layout: `skopeo copy oci-archive:`, `podman load`
//!   manifest.json      docker-archive: `docker load`
//!   oci-layout
//! ```
//!
//! The tar is canonical like a layer, and the gzip around it only stores: so the bytes
//! of an exported file follow from the images and their names alone, whatever version
//! of whatever compressor a machine has. What is sent over a network can be compressed
//! there.

mod gzip;
mod import;

pub use import::{import, import_with};

pub use crate::name::tag;

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use crate::digest::Digest;
use crate::digest::Hashing;
use crate::image::{self, CREATED, Image, MANIFEST_TYPE};
use crate::index::{Descriptor, Index, REFERENCE};
use crate::json::Value;
use crate::reference::{is_host, split_tag};
use crate::store::{self, Store};
use crate::tar::{Entry, WriteError, Writer};

/// Why images cannot be exported.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{name:?} is not an image name (lower case letters, digits, `.`, `_`, `-` and `/`, then `:tag`)")]
    Name { name: String },
    #[error("the name {name} is given to two images")]
    NameTwice { name: String },
    #[error("{name}: {source}")]
    Image { name: String, source: image::Error },
    #[error("{digest} is damaged in the store: its content is {got}")]
    Damaged { digest: Digest, got: Digest },
    #[error(transparent)]
    Store(#[from] store::Error),
    #[error(transparent)]
    Tar(#[from] WriteError),
    #[error("cannot write the archive: {0}")]
    Write(#[from] io::Error),
    #[error("cannot read {path}: {source}")]
    Read { path: PathBuf, source: io::Error },
}

/// The names under which Docker loads an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tags {
    /// Only the given one.
    Exact,
    /// A name in `localhost/`, where no engine asks a registry, is also known without that, and as `latest`.
    WithAliases,
}

/// Writes the images, each with its name, into one file.
///
/// A name without a tag gets `latest`. Every byte is hashed on its way; after an error
/// what has been written to `out` must be thrown away.
pub fn export<W: Write>(store: &Store, images: &[(String, Digest)], tags: Tags, out: W) -> Result<(), Error> {
    let named = named(store, images)?;
    Ok(write_tar(store, &named, tags, gzip::Stored::new(out)?)?.finish()?.flush()?)
}

/// Like [`export`], without the gzip wrapper: scanners, crane and oras read only a plain tar.
pub fn export_tar<W: Write>(
    store: &Store,
    images: &[(String, Digest)],
    tags: Tags,
    out: W,
) -> Result<(), Error> {
    Ok(write_tar(store, &named(store, images)?, tags, out)?.flush()?)
}

fn write_tar<W: Write>(
    store: &Store,
    named: &BTreeMap<ImageName, Loaded>,
    tags: Tags,
    out: W,
) -> Result<W, Error> {
    let mut writer = Writer::new(out);
    for path in ["blobs", "blobs/sha256"] {
        writer.append(&Entry::directory(path), &mut io::empty())?;
    }
    for (digest, size) in blobs(named.values()) {
        let mut reader = Hashing::new(store.open_unverified(&digest)?);
        writer.append(&Entry::file(blob_path(&digest), size), &mut reader)?;
        let (got, _) = reader.hasher.finish();
        if got != digest {
            return Err(Error::Damaged { digest, got });
        }
    }
    for (path, document) in [
        ("index.json", index(named)),
        ("manifest.json", docker_manifest(named, tags)),
        ("oci-layout", version()),
    ] {
        let text = document.compact();
        writer.append(&Entry::file(path, text.len() as u64), &mut text.as_bytes())?;
    }
    Ok(writer.finish()?)
}

/// Makes `dir` an OCI layout of these images, whose blobs stay in the store.
pub fn directory(store: &Store, images: &[(String, Digest)], dir: &Path) -> Result<(), Error> {
    let named = named(store, images)?;
    let blobs = dir.join("blobs");
    if !blobs.exists() {
        symlink(store.home().join("blobs"), blobs)?;
    }
    fs::write(dir.join("oci-layout"), version().compact())?;
    Ok(fs::write(dir.join("index.json"), index(&named).compact())?)
}

/// The image with this manifest, as the store has it: both documents hashed and checked.
pub fn image(store: &Store, manifest: &Digest) -> Result<Image, Error> {
    Ok(load(store, &manifest.to_string(), manifest)?.image)
}

fn named(store: &Store, images: &[(String, Digest)]) -> Result<BTreeMap<ImageName, Loaded>, Error> {
    let mut named = BTreeMap::new();
    for (name, digest) in images {
        let reference = ImageName::parse(name)?;
        if named.insert(reference, load(store, name, digest)?).is_some() {
            return Err(Error::NameTwice { name: name.clone() });
        }
    }
    Ok(named)
}

/// An image and the length of its manifest and config.
struct Loaded {
    image: Image,
    manifest_size: u64,
    config_size: u64,
}

fn load(store: &Store, name: &str, digest: &Digest) -> Result<Loaded, Error> {
    let read = |digest| store.read_blob_small(digest, image::MAX_DOCUMENT as u64);
    let manifest = read(digest)?;
    let at = |source| Error::Image { name: name.to_owned(), source };
    let config = read(&image::config_of(&manifest).map_err(at)?)?;
    let image = image::read(&manifest, &config).map_err(at)?;
    let (manifest_size, config_size) = (manifest.len() as u64, config.len() as u64);
    Ok(Loaded { image, manifest_size, config_size })
}

/// What begins the names of images that are on this machine only.
pub const LOCAL: &str = "localhost/";

/// `REPOSITORY:TAG`, both in the spelling that all engines accept.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ImageName {
    repository: String,
    tag: String,
}

impl ImageName {
    fn parse(name: &str) -> Result<ImageName, Error> {
        let (repository, tag) = split_tag(name);
        let tag = tag.unwrap_or("latest");
        let path =
            match repository.split_once('/').and_then(|(host, path)| Some((host.split_once(':')?, path))) {
                Some(((host, port), path)) if port.parse::<u16>().is_ok() => format!("{host}/{path}"),
                _ => repository.to_owned(),
            };
        let component = |part: &str| {
            let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
            part.starts_with(plain)
                && part.ends_with(plain)
                && part.chars().all(|c| plain(c) || "._-".contains(c))
        };
        let tag_ok = (1..=128).contains(&tag.len())
            && tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
            && !tag.starts_with(['.', '-']);
        if repository.len() > 200 || !path.split('/').all(component) || !tag_ok {
            return Err(Error::Name { name: name.to_owned() });
        }
        Ok(ImageName { repository: repository.to_owned(), tag: tag.to_owned() })
    }

    /// As cairn calls the image.
    fn short(&self) -> String {
        format!("{}:{}", self.repository.strip_prefix(LOCAL).unwrap_or(&self.repository), self.tag)
    }

    /// For Podman and containerd, which take one name.
    fn with_registry(&self) -> String {
        let registry = match self.repository.split_once('/') {
            Some((host, _)) if is_host(host) => "",
            Some(_) => "docker.io/",
            None => "docker.io/library/",
        };
        format!("{registry}{}:{}", self.repository, self.tag)
    }

    /// For Docker, which takes many.
    fn all(&self, tags: Tags) -> Vec<String> {
        if tags == Tags::Exact {
            return vec![format!("{}:{}", self.repository, self.tag)];
        }
        let mut names = vec![self.short()];
        if self.repository.starts_with(LOCAL) {
            names.push(self.with_registry());
            names.push(format!("{}:latest", self.repository));
            names.dedup();
        }
        names
    }
}

/// Every blob of the images once, sorted, with its length.
fn blobs<'a>(images: impl Iterator<Item = &'a Loaded>) -> BTreeMap<Digest, u64> {
    let mut blobs = BTreeMap::new();
    for Loaded { image, manifest_size, config_size } in images {
        blobs.insert(image.manifest, *manifest_size);
        blobs.insert(image.config_digest, *config_size);
        blobs.extend(image.layers.iter().map(|layer| (layer.digest, layer.size)));
    }
    blobs
}

fn blob_path(digest: &Digest) -> String {
    format!("blobs/sha256/{}", digest.hex())
}

fn version() -> Value {
    Value::object([("imageLayoutVersion", "1.0.0".into())])
}

fn index(images: &BTreeMap<ImageName, Loaded>) -> Value {
    let entries = images.iter().map(|(name, loaded)| {
        Descriptor::new(MANIFEST_TYPE, loaded.image.manifest, loaded.manifest_size)
            .with_annotations(&[
                ("io.containerd.image.name", &name.with_registry()),
                ("org.opencontainers.image.created", CREATED),
                (REFERENCE, &name.short()),
            ])
            .with("platform", image::platform(&loaded.image.config))
    });
    Index { manifests: entries.collect() }.into_json()
}

fn docker_manifest(images: &BTreeMap<ImageName, Loaded>, tags: Tags) -> Value {
    let entries = images.iter().map(|(reference, Loaded { image, .. })| {
        let layers = image.layers.iter().map(|layer| blob_path(&layer.digest));
        Value::object([
            ("Config", blob_path(&image.config_digest).into()),
            ("RepoTags", Value::strings(reference.all(tags))),
            ("Layers", Value::strings(layers)),
        ])
    });
    Value::Array(entries.collect())
}

/// Fails if [`export`] would not take this name.
pub fn check_name(name: &str) -> Result<(), Error> {
    ImageName::parse(name).map(drop)
}
