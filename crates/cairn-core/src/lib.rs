//! What a person must read to believe an image: names, hashes and canonical bytes.
//!
//! This crate turns a package definition into plain data and plain data into the
//! canonical image. It uses no network, starts no process and reads no environment variable. Only the store and the
//! cache of file hashes look at the clock.
#![forbid(unsafe_code)]

#[cfg(feature = "date")]
pub mod branches;
pub mod containerfile;
pub mod digests;
pub mod disk;
pub mod graph;
pub mod image;
pub mod layout;
pub mod path;
pub mod plan;
pub mod ports;
pub mod store;
pub mod tar;
pub mod tree;

#[cfg(feature = "date")]
pub use cairn_format::date;
pub use cairn_format::{
    Digest, Failure, Kind, Name, Platform, Reference, Report, Result, doing, write_whole,
};
pub use cairn_format::{
    atomic, digest, failure, hint, index, json, name, parallel, platform, reference, report, text, url,
};
pub use store::Store;
pub use tree::{Package, Tree};
