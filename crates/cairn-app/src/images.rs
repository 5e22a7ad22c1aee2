//! Fetching a pinned image from a published directory, an OCI layout or a registry.
//!
//! Every document and layer is checked against the digest that names it before it is read. An image from another
//! builder is converted to the canonical form, under the limits of a source archive.

mod directory;
mod layout;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read, Seek};
use std::path::Path;

use cairn_build::drivers::normal::Builder;
use cairn_build::pinned;
use cairn_client::indexes::{self, places, registry};
use cairn_client::publishers::{Download, Publishers};
use cairn_core::digest::{self, Digest, Hashing};
use cairn_core::failure::{Failure, Result};
use cairn_core::image::{self, Image, Layer, MAX_DOCUMENT, MAX_LAYERS};
use cairn_core::index::{Descriptor, Index};
use cairn_core::json::Value;
use cairn_core::layout::LOCAL;
use cairn_core::reference::split_tag;
use cairn_core::store::Store;
use cairn_core::tar::{Reader, Strictness};
use cairn_core::url::is_url;
use cairn_fetch::image::registry::{PREFIX, RegistryClient};
use cairn_packed::Packing;
use cairn_trust::gate::Permit;
use cairn_trust::pins;

pub use directory::import_directory;
pub use layout::import_layout;

type Attempt<T> = Result<T, Box<dyn std::error::Error>>;

/// The image that a pin stands for, from the store if it is there.
pub fn fetch(from: &Publishers<'_>, name: &str, pin: Digest) -> Result<Image> {
    let mut failure = Failure::failed(format!("cannot fetch {name}@{pin}"));
    if let Some(image) = pinned::find(from.store, &pin, from.platform) {
        return Ok(image);
    } else if from.download == Download::Never {
        return Err(failure.cause("it is not in the store").hint("leave out --offline once"));
    }
    from.report.note(&format!("Fetching {name}"));
    for place in places(from, name) {
        match from_place(from, &place, pin).map(|()| pinned::find(from.store, &pin, from.platform)) {
            Ok(Some(image)) => return Ok(image),
            Ok(None) => failure = failure.cause(format!("{place}: the image is not valid")),
            Err(why) => failure = failure.cause(format!("{place}: {why}")),
        }
    }
    let hint = hint(name, failure.causes.last().map_or("", String::as_str));
    Err(failure.hint(hint))
}

/// What to do if the last place to be asked has failed for this reason.
fn hint(name: &str, why: &str) -> String {
    let repository = pins::repository(name);
    let says = |signs: &[&str]| signs.iter().any(|sign| why.to_lowercase().contains(sign));
    if says(&["cannot run skopeo"]) {
        "install skopeo, which reads from registries, or set CAIRN_IMAGES to a place that has the image"
            .to_owned()
    } else if why.starts_with(PREFIX) && says(&["unauthorized", "authentication required", "denied", " 401"])
    {
        let host = repository.split('/').next().unwrap_or_default();
        format!("run skopeo login {host}; skopeo does not use the credsStore in Docker's settings")
    } else if let Some(package) = repository.strip_prefix(LOCAL).and_then(pins::package) {
        format!(
            "set CAIRN_TREE to the tree that records this digest for {package}, and cairn build builds it. \
             If that tree has changed, run cairn pin again. Or set CAIRN_IMAGES to a place that has the image"
        )
    } else {
        "check the name and the digest, or set CAIRN_IMAGES to a place that has the image".to_owned()
    }
}

/// The same for a pin that its publisher's gate has let pass.
pub fn fetch_permitted(from: &Publishers<'_>, permit: &Permit<'_, pins::Pin>) -> Result<Image> {
    fetch(from, permit.subject().name(), permit.image())
}

/// The digest that a registry has under the tag in `name` now.
pub fn resolve_tag(name: &str) -> Result<Digest, String> {
    let tag = split_tag(name).1.unwrap_or("latest");
    let place = registry(name).unwrap_or_default();
    Ok(Digest::of(&RegistryClient::at(&place).ok_or("no registry has it")?.manifest(tag)?))
}

fn from_place(from: &Publishers<'_>, place: &str, pin: Digest) -> Attempt<()> {
    let (store, registry) = (from.store, RegistryClient::at(place));
    let (digest, manifest) = manifest(from, place, pin)?;
    let parts = Parts::of(&Value::parse(&manifest)?)
        .ok_or("its manifest is not valid, or lists a layer larger than 4 GiB")?;
    match registry {
        Some(registry) => {
            download(store, &registry, &digest, &parts)?;
            import(from, pin, &manifest, &parts, &store.blobs())
        }
        None if !is_url(place) => {
            import(from, pin, &manifest, &parts, &Path::new(place).join("blobs/sha256"))
        }
        None => {
            cairn_fetch::image::from(store, place, &digest, from.report)?;
            Ok(pinned::record(store, &pin, from.platform, &digest)?)
        }
    }
}

/// Brings an image's blobs into the store as the registry has them. They stay until the next `cairn gc`, so that a
/// layer that several images share is downloaded once.
fn download(store: &Store, registry: &RegistryClient<'_>, manifest: &Digest, parts: &Parts) -> Attempt<()> {
    let (stored, missing): (Vec<&Layer>, Vec<_>) = parts
        .layers
        .iter()
        .chain([&parts.config])
        .partition(|part| store.copy_blob(&part.digest, io::sink()).is_ok());
    let keep = |blobs: &Path| -> Attempt<()> {
        for part in &missing {
            store
                .blob_writer()?
                .fill(File::open(blobs.join(part.digest.hex()))?.take(part.size), Some(part.digest))?;
        }
        Ok(())
    };
    let only_missing = || -> Attempt<()> {
        let layout = store.tmp_dir()?;
        let blobs = layout.path().join("blobs/sha256");
        fs::create_dir_all(&blobs)?;
        for digest in BTreeSet::from_iter(stored.iter().map(|part| part.digest)) {
            fs::hard_link(store.blob_path(&digest), blobs.join(digest.hex()))?;
        }
        registry.complete(layout.path(), manifest, &parts.config.digest)?;
        keep(&blobs)
    };
    // Not every image can be written to an OCI layout with its layers unchanged.
    if !stored.is_empty() && only_missing().is_ok() {
        return Ok(());
    }
    keep(registry.blobs(store, manifest)?.path())
}

/// The manifest for this platform, below any indexes.
fn manifest(from: &Publishers<'_>, place: &str, mut digest: Digest) -> Attempt<(Digest, Vec<u8>)> {
    // Each level is a download, so a hostile registry must not be able to nest indexes without end.
    for _ in 0..4 {
        let bytes = indexes::download(from.store, place, digest)?;
        let Some(index) = Index::of(&Value::parse(&bytes)?)? else { return Ok((digest, bytes)) };
        let entry = index.select(from.platform).and_then(blob);
        digest = entry.ok_or(format!("its index has no image for {}", from.platform))?.digest;
    }
    Err("its indexes are nested too deeply".into())
}

struct Parts {
    config: Layer,
    layers: Vec<Layer>,
}

impl Parts {
    fn of(manifest: &Value) -> Option<Parts> {
        let read = |value| blob(&Descriptor::read(value));
        let config = read(manifest.get("config")?)?;
        let layers = manifest.get("layers")?.as_array().unwrap_or_default();
        if config.size > MAX_DOCUMENT as u64 || layers.len() > MAX_LAYERS {
            return None;
        }
        Some(Parts { config, layers: layers.iter().map(read).collect::<Option<_>>()? })
    }
}

/// What a descriptor points to, if that may be downloaded.
fn blob(descriptor: &Descriptor) -> Option<Layer> {
    let size = descriptor.size()?;
    // One with `urls` would send skopeo to any address.
    if size > Builder::MAX_BYTES || descriptor.get("urls").is_some() {
        return None;
    }
    Some(Layer { digest: descriptor.digest()?, size })
}

/// Takes an image from a directory of blobs.
fn import(from: &Publishers<'_>, pin: Digest, manifest: &[u8], parts: &Parts, blobs: &Path) -> Attempt<()> {
    let (store, mut document) = (from.store, Vec::new());
    let open = |part: &Layer| -> Attempt<File> {
        let path = blobs.join(part.digest.hex());
        if !path.is_file() {
            return Err(format!("it has no blob {}", part.digest).into());
        }
        checked_copy(store, File::open(path)?, part.digest, part.size)
    };
    open(&parts.config)?.read_to_end(&mut document)?;
    let (config, diff_ids) = image::read_foreign_config(&document)?;
    if diff_ids.len() != parts.layers.len() {
        return Err("its manifest and its config have different numbers of layers".into());
    }
    // Another application's image has dates, and must be the same base whichever way it arrives.
    let is_application = image::read(manifest, &document).is_ok() && has_date(manifest);
    let (mut builder, mut layers, mut stripped) = (Builder::new(store)?, Vec::new(), Vec::new());
    for (part, diff_id) in parts.layers.iter().zip(diff_ids) {
        let mut file = open(part)?;
        if part.digest != diff_id {
            let mut compressed = BufReader::new(file);
            let packing = Packing::of(compressed.fill_buf()?)
                .ok_or("a layer does not match the digest in its config")?;
            // The limit stops a small layer from unpacking into a full disk.
            file = checked_copy(store, packing.unpack(compressed), diff_id, Builder::MAX_BYTES)?;
        }
        layers.push(if is_application {
            store.blob_writer()?.fill(file, None)?
        } else {
            canonical(store, &mut builder, file, &mut stripped)?
        });
    }
    // An image that is canonical already keeps its digest. Any other is stored converted, and found by its pin.
    if layers == parts.layers && image::read(manifest, &document).is_ok() {
        store.put_blob(&document)?;
        return Ok(pinned::record(store, &pin, from.platform, &store.put_blob(manifest)?)?);
    }
    Ok(pinned::save(store, &pin, from.platform, &config, &layers, &stripped)?)
}

fn has_date(manifest: &[u8]) -> bool {
    let date = |manifest: Value| {
        let last = manifest.get("layers")?.as_array()?.last()?;
        Some(last.get("annotations")?.get("buildkit/rewritten-timestamp")?.as_str()? != "0")
    };
    Value::parse(manifest).ok().and_then(date) == Some(true)
}

/// A private copy, so that the bytes that were hashed are the bytes that are used.
fn checked_copy(store: &Store, source: impl Read, expected: Digest, limit: u64) -> Attempt<File> {
    let mut copy = File::create_new(store.tmp_dir()?.path().join("blob"))?;
    let (found, size) = digest::copy(source.take(limit + 1), &copy)?;
    if size > limit {
        return Err(format!("{expected} is larger than its limit of {limit} bytes").into());
    } else if found != expected {
        return Err(format!("expected {expected}, got {found}").into());
    }
    copy.rewind()?;
    Ok(copy)
}

/// Adds the contents of files that lose their capabilities to `stripped`.
fn canonical(
    store: &Store,
    builder: &mut Builder<'_>,
    mut tar: File,
    stripped: &mut Vec<Digest>,
) -> Attempt<Layer> {
    let mut strict = Reader::new(BufReader::new(&tar), Strictness::Canonical);
    let mut entries = std::iter::from_fn(|| strict.next_entry().transpose()).enumerate();
    let is_canonical = entries.all(|(number, entry)| entry.is_ok() && number < Builder::MAX_FILES);
    tar.rewind()?;
    if is_canonical {
        return Ok(store.blob_writer()?.fill(tar, None)?);
    }
    let mut reader = Reader::foreign(BufReader::new(tar));
    while let Some(entry) = reader.next_entry()? {
        if reader.had_capabilities() && entry.size() > 0 {
            let mut data = Hashing::new(&mut reader);
            builder.add_through_links(entry, &mut data)?;
            stripped.push(data.hasher.finish().0);
        } else {
            builder.add_through_links(entry, &mut reader)?;
        }
    }
    Ok(builder.finish_layer()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_own_image_that_no_tree_here_records_leads_to_the_tree() {
        assert!(hint("localhost/pallet/python:3.13", "").starts_with("set CAIRN_TREE"));
        assert!(hint("images.example/pallet/python", "").starts_with("check the name"));
    }

    #[test]
    fn a_manifest_cannot_ask_for_a_huge_blob_or_one_from_another_host() {
        let sized = |size| Descriptor::new("type", Digest::of(b""), size);
        assert!(blob(&sized(Builder::MAX_BYTES)).is_some());
        assert_eq!(blob(&sized(Builder::MAX_BYTES + 1)), None);
        assert_eq!(blob(&sized(1).with("urls", Value::strings(["https://a.example"]))), None);
    }
}
