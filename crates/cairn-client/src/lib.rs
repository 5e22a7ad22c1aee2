//! The client for other teams' signatures. It decides whose are asked for, and which download counts.
//!
//! ```text
//! cairn.toml ──settings──> a publisher for each pin ──publishers──> its signatures ──verdicts──> a verdict on each pin
//! ```
//!
//! The verdicts themselves are those of `cairn-trust`. [`indexes`] gets the documents that a pin may stand for.

#![forbid(unsafe_code)]

pub mod indexes;
pub mod publishers;
pub mod settings;
pub mod verdicts;
