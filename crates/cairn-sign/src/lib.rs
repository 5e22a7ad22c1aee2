//! Writes what `cairn-trust` reads: keys, root documents, votes and snapshots.
//! Nothing here decides whether an image is trusted.

#![forbid(unsafe_code)]

pub mod ceremony;
mod gpg;
mod host;
pub mod in_toto;
pub mod key;
pub mod policy;
mod program;
pub mod reviews;
pub mod session;

pub mod signer;
pub mod snapshot;
