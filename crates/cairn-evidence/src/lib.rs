//! Turns files into the verified facts that `cairn-rules` judges. All cryptography is here.
//!
//! ```text
//! a tree, or a bundle ──directory──> the root in force ──envelope, statement──> Ledger ──cairn-rules──> Verdicts
//!                                                                                                          │
//! what this client remembers: trust_state, memory, publisher                        gate: Permit <─────────┘
//! ```
//!
//! Whatever takes, pins or publishes an image needs a [`gate::Permit`], which only the gate makes. Every reader
//! refuses what two readers could understand in two ways. [`upgrade`] alone knows what earlier releases wrote.
#![forbid(unsafe_code)]

pub mod answer;
pub mod bundle;
pub mod client;
pub mod directory;
pub mod envelope;
pub mod gate;
pub mod index;
pub mod judge;
mod memory;
pub mod pins;
pub mod publisher;
pub mod state_files;
pub mod statement;
pub mod trust_state;
pub mod upgrade;
pub mod witness;

pub use bundle::Bundle;
pub use client::{Download, SiteOptions};
pub use directory::{DirectoryError, Evidence, KnownRoot, Trust, TrustFiles};
pub use envelope::{Keyring, MAX_FILE};
pub use gate::{Accept, Gate, Opened, Permit};
pub use judge::Judge;
pub use pins::Pin;
pub use publisher::Publisher;
pub use trust_state::{StateFile, TrustState};
