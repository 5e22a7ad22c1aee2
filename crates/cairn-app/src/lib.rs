//! Applications: other people's Dockerfiles, built on images that they pin by digest.
//!
//! ```text
//! Dockerfile, cairn.toml ──load──> a tree of one package ──cairn-client──> a verdict on each pin
//!                                          ├──images, cairn-locks──> canonical images in the store
//!                                          └──cairn-build──> the image ──output──> files
//! ```

#![forbid(unsafe_code)]

pub mod capabilities;
pub mod context;
pub mod date;
pub mod images;
pub mod load;
pub mod output;
pub mod private;
pub mod unused;
