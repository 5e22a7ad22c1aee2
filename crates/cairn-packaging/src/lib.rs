//! A packager's tools: [`new`], [`update`] and [`lint`], and the readers of source archives below them.
//!
//! ```text
//! bytes ──archive::walk──> files ──file_type::of──> text, or what nobody can read
//!                            │
//!                            └──guess──> build system, version, licence
//! ```
//!
//! Archives are never unpacked to disk or executed. Everything has a ceiling
//! ([`cairn_packed::archive::Limits`]), since an archive is a stranger's.

#![forbid(unsafe_code)]

pub mod fixes;
pub mod guess;

pub mod deletions;
pub mod file_type;
mod licence;
pub mod linkage;
pub mod lint;
pub mod mirror_table;
pub mod new;
pub mod opaque;
mod packager;
pub mod provenance;
pub mod scan;
pub mod shell;
pub mod update;
mod variant;
mod version;

pub use packager::Packager;
