//! Applications: other people's Dockerfiles, built on images that they pin by digest.
//!
//! ```text
//! Dockerfile, cairn.toml ──load──> a tree of one package ──verdicts──> a verdict on each pin
//!                                          ├──images, locks──> canonical images in the store
//!                                          └──cairn-build──> the image ──output──> files
//! ```
//!
//! [`pin`] and [`compose`] write Dockerfiles, from the [`catalogue`] of a publisher.

#![forbid(unsafe_code)]

pub mod catalogue;
pub mod compose;
pub mod context;
pub mod images;
pub mod indexes;
pub mod load;
pub mod locks;
pub mod output;
pub mod pin;
pub mod publishers;
pub mod settings;
pub mod verdicts;
