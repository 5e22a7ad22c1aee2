//! Everything that speaks to a network, including git and skopeo.
//!
//! [`fetch`] brings sources by hash, [`index`] asks apt which there are. Nothing that comes from here is believed:
//! a hash that the package definition states decides, and what does not match it
//! is deleted before anybody can use it.
#![forbid(unsafe_code)]

#[cfg_attr(not(feature = "index"), allow(dead_code, reason = "only the index reads apt's lists of sources"))]
mod apt;
pub mod fetch;
pub mod git;
#[cfg(feature = "images")]
pub mod image;
#[cfg(feature = "index")]
pub mod index;
pub mod limits;
pub mod program;
pub mod settings;
pub mod skopeo;
pub mod snapshot;
pub mod sources;
