//! What a signature or a verification is about: packages, as the tree has them now.

use crate::quorum::Question;
use cairn_core::digest::Digest;
use cairn_core::digests::Digests;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::graph;
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use std::collections::BTreeMap;
use std::sync::Arc;

/// One package of the tree, with the image that `digests/` records for it.
#[derive(Debug, Clone)]
pub struct Subject {
    pub name: Name,
    pub version: String,
    pub definition: Digest,
    /// `None`: nobody has recorded one.
    pub image: Option<Digest>,
    /// The images that its definition digest names.
    pub needs: BTreeMap<Name, Digest>,
    pub platform: Platform,
    /// What the definition digest is the hash of.
    pub text: Arc<str>,
}

impl Subject {
    /// Is `image` what this definition gives?
    pub fn question(&self, image: Digest, now: i64) -> Question {
        Question {
            name: self.name.clone(),
            version: self.version.clone(),
            definition: self.definition,
            image,
            platform: self.platform.to_string(),
            now,
            named: Vec::new(),
        }
    }
}

/// Every package, in build order. A definition digest contains the images of the
/// dependencies, so a package above one without a recorded image is left out.
pub fn all(tree: &Tree, digests: &Digests) -> Result<Vec<Subject>> {
    let names: Vec<Name> = tree.packages.keys().cloned().collect();
    let order = graph::order(tree, &names)
        .map_err(|e| Failure::failed("the packages cannot be ordered").because(&e))?;
    let mut subjects = Vec::new();
    for node in order {
        let Some(needs) = images(digests, &node.needs) else { continue };
        let entry = digests.get(&node.name);
        let text = graph::definition_list(&tree.packages[&node.name], &needs);
        subjects.push(Subject {
            definition: Digest::of(text.as_bytes()),
            text: text.into(),
            platform: tree.platform,
            // digests/ writes an absent version as `-`.
            version: entry.map(|e| e.version.clone()).filter(|v| v != "-").unwrap_or_default(),
            image: entry.map(|e| e.image),
            name: node.name,
            needs,
        });
    }
    Ok(subjects)
}

/// The images of what a package needs; `None` if one is not recorded.
fn images<'a>(
    digests: &Digests,
    needs: impl IntoIterator<Item = &'a Name>,
) -> Option<BTreeMap<Name, Digest>> {
    needs.into_iter().map(|need| Some((need.clone(), digests.get(need)?.image))).collect()
}

/// Those that were named, or all.
pub fn chosen(all: &[Subject], names: &[Name]) -> Result<Vec<Subject>> {
    if let Some(name) = names.iter().find(|name| !all.iter().any(|s| s.name == **name)) {
        return Err(Failure::failed(format!("{name} needs a package that has no line in digests/"))
            .suggest(format!("build --update {name}")));
    }
    Ok(all.iter().filter(|s| names.is_empty() || names.contains(&s.name)).cloned().collect())
}

/// Re-hashes the image if it is here; gives whether it is.
pub fn rehash(store: &Store, manifest: Digest) -> Result<bool> {
    if !store.has_blob(&manifest) {
        return Ok(false);
    }
    let damaged = |e: &dyn std::error::Error| {
        Failure::new(Kind::Untrusted, manifest.to_string())
            .cause("its bytes in the store are not right")
            .because(e)
    };
    let image = layout::image(store, &manifest).map_err(|e| damaged(&e))?;
    for layer in &image.layers {
        store.copy_blob(&layer.digest, std::io::sink()).map_err(|e| damaged(&e))?;
    }
    Ok(true)
}
