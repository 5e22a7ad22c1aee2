//! What a person must read to believe an image: names, hashes and canonical bytes.
//!
//! This crate turns a package definition into plain data and plain data into the
//! canonical image. It uses no network, starts no process and reads no environment variable. Only the store and the
//! cache of file hashes look at the clock.
#![forbid(unsafe_code)]

pub mod atomic;
#[cfg(feature = "date")]
pub mod branches;
pub mod containerfile;
#[cfg(feature = "date")]
pub mod date;
pub mod digest;
pub mod digests;
pub mod failure;
pub mod graph;
pub mod hint;
pub mod image;
pub mod index;
pub mod json;
pub mod layout;
pub mod name;
pub mod parallel;
mod path;
pub mod plan;
pub mod platform;
pub mod ports;
pub mod reference;
pub mod report;
pub mod store;
pub mod tar;
pub mod text;
pub mod tree;
pub mod url;
