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

pub use cairn_evidence::{
    answer, bundle, client, directory, envelope, gate, index, judge, pins, publisher, state_files, statement,
    trust_state, upgrade, witness,
};
pub use cairn_rules::{Fault, freshness, past, people, quorum, roots, toml, verdict, withdrawals};
