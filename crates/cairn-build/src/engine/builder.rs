//! Which builds are a store's own, and which came with a copy of it.

use cairn_core::digest::Digest;
use cairn_core::store::Store;

use crate::lineage::Lineage;
use crate::record::BuildRecord;

/// One store on one machine.
#[derive(Clone, Copy, Debug)]
pub struct Builder {
    pub(crate) id: Digest,
}

impl Builder {
    pub fn of(store: &Store) -> Builder {
        Builder { id: store.identity() }
    }

    /// The lineage of what it makes now.
    pub(crate) fn with(self, twins: Option<Digest>) -> Lineage {
        Lineage::Made { builder: self.id, twins }
    }

    /// Whether it ran every step of this build, and knows with which twins.
    pub fn made(self, record: &BuildRecord) -> bool {
        matches!(record.lineage(), Lineage::Made { builder, .. } if builder == self.id)
    }
}
