//! Getting manifests and indexes from places that are not trusted. [`cairn_trust::index`] says what they mean.

use crate::publishers::{Download, Publishers};
use cairn_core::image::MAX_DOCUMENT;
use cairn_core::layout::LOCAL;
use cairn_core::reference::url;
use cairn_core::{Digest, Name, Reference, Store};
use cairn_fetch::image::document;
use cairn_fetch::image::registry::{PREFIX, RegistryClient, repositories};
use cairn_trust::index::{self, Images};
use cairn_trust::pins;

/// The store, and then the places that may have a package's images.
pub struct Documents<'a> {
    pub store: &'a Store,
    pub places: Vec<String>,
}

impl<'a> Documents<'a> {
    /// Those of the image with this full name.
    pub fn of(from: &Publishers<'a>, name: &str) -> Documents<'a> {
        let places = if from.download == Download::Never { Vec::new() } else { places(from, name) };
        Documents { store: from.store, places }
    }

    /// The manifest or index with this digest.
    pub fn get(&self, digest: Digest) -> Option<Vec<u8>> {
        let stored = self.store.read_blob_small(&digest, MAX_DOCUMENT as u64).ok();
        stored.or_else(|| self.places.iter().find_map(|place| download(self.store, place, digest).ok()))
    }

    /// The document with this digest, if it is an index. It stays in the store, for use offline.
    pub fn index(&self, digest: Digest) -> Option<Vec<u8>> {
        let bytes = self.get(digest).filter(|bytes| index::read(bytes).is_some())?;
        self.store.put_blob(&bytes).ok()?;
        Some(bytes)
    }

    /// The images in that index.
    pub fn images_in(&self, digest: Digest) -> Option<Images> {
        index::read(&self.index(digest)?)
    }

    /// The digest of the index of these images. A single image has no index.
    pub fn index_of(&self, name: &Name, images: &Images) -> Option<Digest> {
        if images.len() < 2 {
            return None;
        }
        Some(Digest::of(&index::compute(name, images, &|_, image| self.get(image))?))
    }
}

/// Where the image with this full name may be, in the order in which they are asked.
pub fn places(from: &Publishers<'_>, name: &str) -> Vec<String> {
    if let Some(package) = cairn_core::platform::cross_package(name) {
        let registries = from.mirrors.iter().flat_map(|mirror| repositories(mirror, &package));
        return from.mirrors.iter().cloned().chain(registries).collect();
    }
    let repository = pins::repository(name);
    let mut places = from.places(repository.rsplitn(3, '/').last().unwrap_or_default());
    places.retain(|place| !place.starts_with("https://docker.io"));
    places.extend(registry(name));
    places
}

/// The manifest or index with this digest, from one place.
pub fn download(store: &Store, place: &str, digest: Digest) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
    let bytes = match RegistryClient::at(place) {
        Some(registry) => registry.manifest(&digest.to_string())?,
        None => document(store, place, &format!("blobs/sha256/{}", digest.hex()))?,
    };
    if Digest::of(&bytes) == digest { Ok(bytes) } else { Err(format!("what it sent is not {digest}").into()) }
}

/// The registry that an image's name points to.
pub fn registry(name: &str) -> Option<String> {
    let repository = pins::repository(name);
    // `localhost` without a port is the name of images that are in no registry.
    if repository.starts_with(LOCAL) { None } else { Some(format!("{PREFIX}{}", url(&repository))) }
}

/// What a container engine gets for a tag at the image's own host.
pub fn served(store: &Store, image: &Reference, tag: &str) -> Result<Vec<u8>, String> {
    let host = image.host().ok_or("its name has no host")?;
    let (site, path) = (url(host), &image.repository[host.len()..]);
    // A published directory needs no skopeo. Another registry's answer depends on the client's login and media types.
    let is_directory = document(store, &site, "oci-layout").is_ok_and(|bytes| bytes.starts_with(b"{"));
    match RegistryClient::at(&format!("{PREFIX}{site}{path}")) {
        Some(registry) if !is_directory => registry.manifest(tag),
        _ => document(store, &site, &format!("v2{path}/manifests/{tag}")),
    }
}
