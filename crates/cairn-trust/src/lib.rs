//! The verdict as a team's clone needs it: for the packages of a tree, and before something is signed or published.
//!
//! The verdicts themselves are those of `cairn-rules`, on what `cairn-evidence` has read. Their modules are
//! re-exported here, so that the other crates need only this one.
#![forbid(unsafe_code)]

pub mod authority;
pub mod collect;
pub mod decided;
pub mod destination;
pub mod expiry;
pub mod inputs;
pub mod near_miss;
pub mod policy;
pub mod subject;

// Both crates have these two modules, and those of `cairn-evidence` build on the others.
pub use cairn_evidence::*;
pub use cairn_evidence::{judge, statement};
pub use cairn_rules::*;
