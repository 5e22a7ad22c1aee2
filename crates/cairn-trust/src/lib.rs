//! Counts people, not keys.
//!
//! ```text
//! trust/policy.toml ─┐
//! trust/keys/*/      ├─ roots: k of n people vouch for these files
//!                    ▼
//! signatures/…/*.sig ──> envelope: which key, over which bytes ──> statement: what it says
//!                                                                      │
//! (image, definition) ─────────────────────────────> quorum ──> Verified or Refusal
//! ```
//!
//! [`quorum::decide`] is pure: no file, no clock, no network. [`judge::Judge`] adds the newest
//! snapshot, and [`gate::Gate`] every image below. Whatever takes, pins or publishes an image needs a
//! [`gate::Permit`], which only the gate makes. Everything else in this crate reads their input,
//! and refuses what two readers could understand in two ways.
#![forbid(unsafe_code)]

pub mod authority;
pub mod bundle;
pub mod collect;
pub mod decided;
pub mod destination;
pub mod directory;
pub mod envelope;
pub mod expiry;
pub mod freshness;
pub mod gate;
pub mod history;
pub mod index;
pub mod inputs;
pub mod judge;
mod lock;
pub mod near_miss;
pub mod past;
pub mod people;
pub mod pins;
pub mod policy;
pub mod publisher;
pub mod quorum;
pub mod roots;
pub mod statement;
pub mod subject;
pub mod toml;
pub mod trust_state;
pub mod verdict;
pub mod withdrawals;
