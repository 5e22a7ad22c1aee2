//! Writes what `cairn-trust` reads: keys, root documents, votes and snapshots. It also exports
//! the policy for other clients. Nothing here decides whether an image is trusted.

#![forbid(unsafe_code)]

pub mod export;
mod host;
mod in_toto;
pub mod key;
pub mod policy;
pub mod session;
mod signature_file;
pub mod signer;
