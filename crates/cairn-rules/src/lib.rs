//! The rules of docs/reference/trust.md, as a pure function.
//!
//! ```text
//! Ledger, time, last snapshot seen ──> Judge ──┐
//! the images that are said to be current ──────┼──> Verdicts
//! other publishers' verdicts on pinned images ─┘
//! ```
//!
//! The crate is `no_std`, so it has no files, clock or network. It checks no signature either: `cairn-evidence` does
//! that, and hands over a [`ledger::Ledger`].
//!
//! | section of the specification | module |
//! |---|---|
//! | Statements | [`statement`] |
//! | The trusted files | [`people`], [`policy`], [`roots`], [`past`] |
//! | The rule, 1 to 6 | [`quorum`] |
//! | The rule, 7 | [`freshness`], [`judge`] |
//! | The rule, 8, and Verdicts | [`inputs`], [`verdicts`] |
//! | Disputes and withdrawals | [`withdrawals`], [`judge`] |
#![forbid(unsafe_code)]
#![no_std]

extern crate alloc;

pub mod freshness;

pub mod inputs;
pub mod judge;
pub mod ledger;
pub mod past;
pub mod people;
pub mod policy;
pub mod quorum;
pub mod roots;
pub mod statement;
pub mod subject;
pub mod toml;
pub mod verdict;
pub mod verdicts;
pub mod withdrawals;

pub use freshness::{Candidate, Stale};
pub use ledger::{FoundSignatures, Ledger};
pub use past::Past;
pub use people::{Key, KeyKind, People, Person, Role};
pub use policy::{Algorithms, Group, Policy};
pub use quorum::{Rules, Signed, Tally};
pub use roots::{SeenSnapshot, Unaccepted};
pub use statement::{
    Entry, Ground, Objection, Opinion, Reproducer, Reproduction, Root, Settlement, Snapshot, Statement,
};
pub use subject::{Packages, Subject};
pub use verdict::{Input, Status, Verdict};

/// What `std` would bring, and the names that every module uses.
mod prelude {
    pub use crate::Fault;
    pub use alloc::borrow::ToOwned;

    pub use alloc::collections::{BTreeMap, BTreeSet};
    pub use alloc::rc::Rc;
    pub use alloc::string::{String, ToString};
    pub use alloc::sync::Arc;
    pub use alloc::vec::Vec;
    pub use alloc::{format, vec};
    pub use cairn_format::date::{self, DAY};
    pub use cairn_format::{Digest, Name, Platform};
    pub use serde::{Deserialize, Serialize};
}

/// Why something could not be read or makes no sense, in words for the user.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Fault(pub alloc::string::String);

impl Fault {
    pub fn new(why: impl alloc::string::ToString) -> Fault {
        Fault(why.to_string())
    }

    /// The first of these rules that does not hold.
    fn unless<const N: usize>(rules: [(bool, &str); N]) -> Result<(), Fault> {
        rules.into_iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, rule)| Err(Fault::new(rule)))
    }
}
