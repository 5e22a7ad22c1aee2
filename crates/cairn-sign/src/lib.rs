//! Writes what `cairn-trust` reads: keys, root documents, votes and snapshots. It also exports
//! the policy for other clients. Nothing here decides whether an image is trusted.

#![forbid(unsafe_code)]

pub mod agenda;
pub mod ceremony;
pub mod export;
mod gpg;
mod host;
pub mod impact;
mod in_toto;
pub mod key;
pub mod policy;
mod program;
pub mod reviews;
pub mod session;
mod signature_file;
pub mod signer;
pub mod snapshot;
