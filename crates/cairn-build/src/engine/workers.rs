//! Other machines, each of which builds whole packages.

use std::collections::BTreeMap;
use std::sync::Arc;

use cairn_core::digest::Digest;
use cairn_core::image::Image;
use cairn_core::tree::{self, Name};

use crate::engine::Built;
use crate::sources::Sources;

/// Builds packages elsewhere. [`crate::remote`] implements it with the Remote Execution API.
pub trait Workers: Send + Sync {
    /// The image of `order`, whose blobs are in the store then; `None` if it must be built here after all.
    ///
    /// # Errors
    ///
    /// What the worker said, or why none could be reached.
    fn build(&self, order: &Order<'_>) -> Result<Option<Image>, String>;
}

/// All that an image is made from.
pub struct Order<'a> {
    /// What the worker must find, too.
    pub definition: Digest,
    /// Recipe and files.
    pub package: &'a tree::Package,
    /// The images that it is built from, in the store.
    pub needs: &'a BTreeMap<Name, Arc<Built>>,
    /// No earlier result may be returned.
    pub no_cache: bool,
    /// Where the source archives come from.
    pub sources: &'a dyn Sources,
}
