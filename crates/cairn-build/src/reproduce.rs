//! The same packages once more, from nothing, where nothing that must not matter is the same.
//!
//! ```text
//! the store ──images of dependencies, sources──>  a new store for each witness
//!     │                                                      │ builds
//!  image A  <──────────────── compared ───────────────>   image B
//! ```
//!
//! A [`Witness`] is whoever builds again: another process, another user, another engine. What
//! differs inside a RUN is decided by [`conditions`]; what a RUN may never see (locale, time
//! zone, umask and environment of whoever builds) is for the witness to make different.

pub mod advice;
mod child;
pub mod conditions;
pub mod ledger;
pub mod recorded;
pub mod second_site;
mod second_store;
pub mod witnesses;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::image::{self, Image};
use cairn_core::store;
use cairn_core::tree::Name;

use crate::diff::{self, Difference, Known, Side};
use crate::drivers;
use crate::engine::reproduced::note_difference;
pub use crate::engine::reproduced::{differed, reproduced, reproduced_key};
use crate::engine::{Built, Engine};
use crate::error::Error;
pub use conditions::Same;

/// Builds packages a second time.
pub trait Witness {
    /// Who, for a person: `as user 61705`, `podman`.
    fn name(&self) -> String;

    /// Where its store is to be; empty when the build begins.
    fn home(&self) -> &Path;

    /// User and group to whom the store shall belong, if not to us.
    fn owner(&self) -> Option<(u32, u32)> {
        None
    }

    /// In what its commands see another machine than the first build did.
    fn known(&self) -> Known;

    /// Builds `names` with the store at [`Self::home`], where all that they are made from
    /// is. Gives the manifest digest of each; a text if the build fails.
    fn build(&mut self, names: &[Name]) -> Result<BTreeMap<Name, Digest>, String>;
}

/// What came of building a package again.
#[derive(Clone, Debug)]
pub struct Reproduced {
    /// Who built it again.
    pub witness: String,
    /// The first build.
    pub first: Arc<Built>,
    /// The image that the second gave.
    pub second: Digest,
    /// Empty if the images are equal.
    pub differences: Vec<Difference>,
}

impl Reproduced {
    /// Whether both builds gave the same image.
    pub fn is_equal(&self) -> bool {
        self.first.record.image == self.second
    }
}

/// What goes wrong besides a difference.
#[derive(Debug, thiserror::Error)]
pub enum ReproduceError {
    #[error(transparent)]
    Build(#[from] Error),
    #[error(transparent)]
    Store(#[from] store::Error),
    #[error(transparent)]
    Diff(#[from] diff::Error),
    #[error("{0} is not empty: a second build needs an empty directory")]
    NotEmpty(PathBuf),
    #[error("the build {witness} failed: {problem}")]
    Witness { witness: String, problem: String },
    #[error("the build {witness} left no usable image {image}: {problem}")]
    Image { witness: String, image: Digest, problem: String },
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
}

/// Builds `targets`, then once more with the witness, and compares.
///
/// Packages that the targets need are built again only if `everything`; otherwise
/// their images are handed over. `told` is called before each comparison.
///
/// # Errors
///
/// A build that fails, a witness's store in use. A difference is no error but
/// [`Reproduced::differences`].
pub fn reproduce(
    engine: &Engine,
    targets: &[Name],
    everything: bool,
    witness: &mut dyn Witness,
    told: &mut dyn FnMut(&Name),
) -> Result<Vec<Reproduced>, ReproduceError> {
    // A pulled image stands without its inputs, but building it again takes them.
    let inputs = if everything { Vec::new() } else { inputs(engine, targets) };
    let first = engine.build(&[targets, &inputs].concat())?;
    let (again, given): (Vec<_>, Vec<_>) =
        first.into_iter().partition(|built| everything || targets.contains(&built.record.name));
    let names: Vec<Name> = again.iter().map(|built| built.record.name.clone()).collect();
    second_store::hand_over(engine, &given, &names, witness)?;
    let images = witness.build(&names);
    let failed = |problem| ReproduceError::Witness { witness: witness.name(), problem };
    let (images, mut results) = (images.map_err(failed)?, Vec::new());
    for (name, built) in names.iter().zip(again) {
        told(name);
        let second = images.get(name).ok_or_else(|| failed(format!("it reported no result for {name}")))?;
        results.push(compare(engine, built, *second, witness)?);
    }
    results.iter().try_for_each(|result| note(&engine.store, result))?;
    Ok(results)
}

/// The packages that the definitions of `targets` name.
pub fn inputs(engine: &Engine, targets: &[Name]) -> Vec<Name> {
    let packages = targets.iter().filter_map(|name| engine.tree.packages.get(name));
    packages
        .flat_map(|package| package.dependencies())
        .cloned()
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

/// Remembers whether a package was reproduced: every witness, now and earlier, must have got its image.
fn note(store: &store::Store, result: &Reproduced) -> Result<(), store::Error> {
    let record = &result.first.record;
    if differed(store, record)?.is_some() {
        return Ok(());
    }
    if !result.is_equal() {
        return note_difference(store, record, result.second);
    }
    let earlier = reproduced(store, record)?.unwrap_or_default();
    // Keep the other engines that confirmed it before.
    let others = earlier.split("; ").filter(|who| who.starts_with("by ") && *who != result.witness);
    store.put_text(&reproduced_key(record), others.fold(result.witness.clone(), |all, who| all + "; " + who))
}

/// Why no other engine can be asked to build `name`, if none can. What it needs is built.
fn refusal(engine: &Engine, name: &Name) -> Result<Option<String>, Error> {
    let refused = drivers::refuses(&engine.tree.packages[name], &engine.plan_of(name)?, &engine.store);
    refused.map_err(|source| Error::Foreign { package: name.clone(), source: Box::new(source) })
}

fn compare(
    engine: &Engine,
    first: Arc<Built>,
    second: Digest,
    witness: &dyn Witness,
) -> Result<Reproduced, ReproduceError> {
    let mut differences = Vec::new();
    if first.record.image != second {
        let (ours, blobs) = (engine.image(&first.record.image)?, witness.home().join("blobs/sha256"));
        let theirs = read_image(&blobs, &second).map_err(|problem| ReproduceError::Image {
            witness: witness.name(),
            image: second,
            problem,
        })?;
        let ours = Side { image: &ours, blobs: &engine.store.blobs() };
        differences = diff::images(ours, Side { image: &theirs, blobs: &blobs }, &witness.known())?;
    }
    Ok(Reproduced { witness: witness.name(), first, second, differences })
}

/// Reads the documents of an image from a directory of blobs, their digests checked.
pub fn read_image(blobs: &Path, manifest: &Digest) -> Result<Image, String> {
    let document = |digest: &Digest| -> Result<Vec<u8>, String> {
        let path = blobs.join(digest.hex());
        let large = std::fs::metadata(&path).is_ok_and(|meta| meta.len() > image::MAX_DOCUMENT as u64);
        if large {
            return Err(format!("{}: too long for a manifest or config", path.display()));
        }
        let bytes = std::fs::read(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        match Digest::of(&bytes) == *digest {
            true => Ok(bytes),
            false => Err(format!("{}: the content does not match the digest", path.display())),
        }
    };
    let manifest = document(manifest)?;
    let config = image::config_of(&manifest).map_err(|error| error.to_string())?;
    image::read(&manifest, &document(&config)?).map_err(|error| error.to_string())
}
