//! Finished images as a directory of plain files, which any web server or object store can serve.
//!
//! ```text
//! DIR/
//!   index.html, GROUP/NAME/    the catalogue, for people
//!   vex.json, osv/             which known faults are fixed, for scanners
//!   trust/, signatures/, snapshots/   as in the tree; evidence.gz has them in one file
//!   policy.json                for podman and skopeo
//!   blobs/sha256/HEX, HEX.gz   every blob once, and packed for the wire
//!   sources/HEX                what the images are compiled from
//!   index.json, oci-layout     all of it as an OCI layout
//!   v2/                        the same as a registry, for docker, podman, skopeo, containerd
//!     index.json               the answer to `GET /v2/`
//!     NAME/manifests/…         by digest and by tag, each also with the ending .manifest
//!     NAME/links/TAG           a symbolic link, from which nginx reads the digest of a tag
//!     NAME/blobs/sha256:HEX    links to blobs/
//!     NAME/referrers/…         SBOM and provenance of an image
//!     NAME/tags/list
//!   extensions/v2/NAME/signatures/sha256:HEX    people's votes, where podman and skopeo ask
//! ```
//!
//! Blobs are synced first, then what names them, each file whole or not at all: whoever reads
//! while a new version is written sees the old state or the new one. [`push`] copies images to
//! another registry instead. Both take only an [`outgoing::Outgoing`]. [`export`] writes the policy for other clients.

#![forbid(unsafe_code)]

pub mod advice;
mod advisories;
mod blobs;
mod catalogue;
mod contents;
mod directory;
pub mod evidence;
pub mod export;
mod inventory;
mod metadata;
pub mod outgoing;
mod platforms;
pub mod publish;
pub mod push;
pub mod receipt;
mod referrer;
mod registry;
pub mod release;
pub mod repository;
pub mod sbom;
pub mod tags;
