//! What a signature or a verification is about: packages, as the tree has them now.

use crate::{Opened, Pin, StateFile};
use cairn_core::digests::Digests;
use cairn_core::{Digest, Failure, Kind, Name, Result, Store, Tree, graph, layout};
use cairn_rules::Packages;
pub use cairn_rules::subject::Subject;
use std::collections::BTreeMap;
use std::path::Path;

/// A tree as one platform sees it.
pub struct Side<'a> {
    pub tree: &'a Tree,
    pub digests: &'a Digests,
    /// A package inherits the worst verdict of the images that it pins.
    pub pins: BTreeMap<Name, Vec<Pin>>,
}

/// Reads the evidence of the tree at `root`, and remembers in `state` what was accepted.
pub fn open(root: &Path, [amd64, arm64]: [Side<'_>; 2], state: &StateFile, now: i64) -> Result<Opened> {
    // A fault in the definitions for arm64 leaves those images without a subject, and amd64's as they are.
    let packages = [
        amd64.packages(all(amd64.tree, amd64.digests)?),
        arm64.packages(all(arm64.tree, arm64.digests).unwrap_or_default()),
    ];
    Opened::tree(root, packages, [amd64.pins, arm64.pins], state, now)
}

impl Side<'_> {
    fn packages(&self, subjects: Vec<Subject>) -> Packages {
        let Side { tree, digests, .. } = self;
        let names = tree.packages.keys().chain(tree.broken.keys());
        let recorded = names.filter_map(|name| Some((name.clone(), digests.get(name)?.image))).collect();
        let mut packages = Packages::new(subjects, recorded);
        packages.unrecorded_input.extend(tree.packages.values().filter_map(|package| {
            let input = package.dependencies().into_iter().find(|input| digests.get(input).is_none())?;
            Some((package.name.clone(), input.clone()))
        }));
        packages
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
