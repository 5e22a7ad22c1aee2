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
pub mod second_store;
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
pub use crate::engine::reproduced::{differed, reproduced, reproduced_key};
use crate::engine::{Built, Engine};
use crate::error::Error;
use crate::record::BuildRecord;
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

impl Engine {
    /// Builds `targets`, then once more with each witness, and compares.
    ///
    /// Packages that the targets need are built again only if `everything`; otherwise
    /// their images are handed over. `told` is called before each comparison.
    ///
    /// # Errors
    ///
    /// A build that fails, a witness's store in use. A difference is no error but
    /// [`Reproduced::differences`].
    pub fn reproduce(
        &self,
        targets: &[Name],
        everything: bool,
        witnesses: &mut [&mut dyn Witness],
        told: &mut dyn FnMut(&Name),
    ) -> Result<Vec<Reproduced>, ReproduceError> {
        // A pulled image stands without its inputs, but building it again takes them.
        let inputs = if everything { Vec::new() } else { self.inputs(targets) };
        let first = self.build(&[targets, &inputs].concat())?;
        let again = |built: &&Arc<Built>| everything || targets.contains(&built.record.name);
        let (again, given): (Vec<_>, Vec<_>) = first.iter().partition(again);
        let names: Vec<Name> = again.iter().map(|built| built.record.name.clone()).collect();
        let mut results = Vec::new();
        for witness in witnesses {
            self.hand_over(&given, &names, *witness)?;
            results.extend(self.ask(*witness, &again, &names, told)?);
        }
        for built in &again {
            self.note(built, &results)?;
        }
        Ok(results)
    }

    /// The packages that the definitions of `targets` name.
    pub fn inputs(&self, targets: &[Name]) -> Vec<Name> {
        let packages = targets.iter().filter_map(|name| self.tree.packages.get(name));
        packages
            .flat_map(|package| package.dependencies())
            .cloned()
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect()
    }

    /// Lets one witness build, and compares.
    fn ask(
        &self,
        witness: &mut dyn Witness,
        again: &[&Arc<Built>],
        names: &[Name],
        told: &mut dyn FnMut(&Name),
    ) -> Result<Vec<Reproduced>, ReproduceError> {
        let images = witness.build(names);
        let failed = |problem| ReproduceError::Witness { witness: witness.name(), problem };
        let images = images.map_err(failed)?;
        let compare = |built: &&Arc<Built>| {
            let name = &built.record.name;
            told(name);
            let second =
                images.get(name).ok_or_else(|| failed(format!("it reported no result for {name}")))?;
            self.compare(built, *second, witness)
        };
        again.iter().map(compare).collect()
    }

    /// Remembers whether a package was reproduced: every witness, now and earlier, must have got its image.
    fn note(&self, built: &Built, results: &[Reproduced]) -> Result<(), ReproduceError> {
        let of_it = |result: &&Reproduced| result.first.record.name == built.record.name;
        let (equal, different): (Vec<_>, Vec<_>) =
            results.iter().filter(of_it).partition(|result| result.is_equal());
        if differed(&self.store, &built.record)?.is_some() {
            return Ok(());
        }
        if let Some(result) = different.first() {
            self.note_difference(&built.record, result.second)?;
        } else if !equal.is_empty() {
            let earlier = self.reproduced(&built.record)?.unwrap_or_default();
            let mut seen: Vec<&str> = equal.iter().map(|result| result.witness.as_str()).collect();
            // Keep the other engines that confirmed it before.
            let others: Vec<&str> =
                earlier.split("; ").filter(|who| who.starts_with("by ") && !seen.contains(who)).collect();
            seen.extend(others);
            self.store.put_step(&reproduced_key(&built.record), seen.join("; ").as_bytes())?;
        }
        Ok(())
    }

    /// Why no other engine can be asked to build `name`, if none can. What it needs is built.
    pub fn refusal(&self, name: &Name) -> Result<Option<String>, Error> {
        let plan = self.plan_of(name)?;
        let refused = drivers::refuses(&self.tree.packages[name], &plan, &self.store);
        refused.map_err(|source| Error::Foreign { package: name.clone(), source: Box::new(source) })
    }

    /// Who has reproduced this build on this machine, if anybody has.
    pub fn reproduced(&self, record: &BuildRecord) -> Result<Option<String>, store::Error> {
        reproduced(&self.store, record)
    }

    fn compare(
        &self,
        built: &Arc<Built>,
        second: Digest,
        witness: &dyn Witness,
    ) -> Result<Reproduced, ReproduceError> {
        let mut result =
            Reproduced { witness: witness.name(), first: built.clone(), second, differences: Vec::new() };
        if !result.is_equal() {
            let ours = self.image(&built.record.image)?;
            let blobs = witness.home().join("blobs/sha256");
            let theirs = read_image(&blobs, &second).map_err(|problem| ReproduceError::Image {
                witness: witness.name(),
                image: second,
                problem,
            })?;
            let own = self.store.home().join("blobs/sha256");
            let sides = (Side { image: &ours, blobs: &own }, Side { image: &theirs, blobs: &blobs });
            result.differences = diff::images(sides.0, sides.1, &witness.known())?;
        }
        Ok(result)
    }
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
