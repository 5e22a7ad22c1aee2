//! What builds and verdicts have in common: hashes, names, JSON, and the wording of a failure.
//!
//! Without the feature `std`, only hashes, names, platforms and dates remain. They are all that the rules need.
#![forbid(unsafe_code)]
#![cfg_attr(not(any(feature = "std", test)), no_std)]

extern crate alloc;

#[cfg(feature = "serde")]
mod as_text;
#[cfg(feature = "date")]
pub mod date;
pub mod digest;
pub mod name;
pub mod platform;

#[cfg(feature = "std")]
pub mod atomic;
#[cfg(feature = "std")]
pub mod failure;
#[cfg(feature = "std")]
pub mod hint;
#[cfg(feature = "std")]
pub mod index;
#[cfg(feature = "std")]
pub mod json;
#[cfg(feature = "std")]
pub mod parallel;
#[cfg(feature = "std")]
pub mod reference;
#[cfg(feature = "std")]
pub mod report;
#[cfg(feature = "std")]
pub mod text;
#[cfg(feature = "std")]
pub mod url;

#[cfg(feature = "std")]
pub use {
    atomic::write_whole,
    failure::{Failure, Kind, Result, doing},
    reference::Reference,
    report::Report,
};
pub use {digest::Digest, name::Name, platform::Platform};
