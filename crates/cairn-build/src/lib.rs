//! Turns definitions into images.
//!
//! ```text
//!             Tree (packages/)           Sources (by hash)
//!                   │                          │
//! Engine::build ──> graph order ──> for each package: plan ──> stages ──> steps
//!                                                                           │
//!              digests/GROUP.txt <── image digest <── layers <── trees <────┘
//! ```
//!
//! Everything that decides a result is plain data: [`request::RunRequest`] for a RUN,
//! [`cairn_core::plan::Plan`] for a package. A step whose key was executed before is
//! not executed again ([`steps`]); a package whose definition digest has a build
//! record is not even planned ([`record`]).
//!
//! Where to look, and what may use what (each only what stands above it):
//!
//! | | |
//! |---|---|
//! | [`steps`] | keys and results of steps |
//! | [`files`] | the files of a stage: trees, owners, COPY, layers |
//! | [`drivers`] | Docker, Podman and Buildah |
//! | [`engine`] | packages in order (`worklist`), one package (`build`), its steps (`stage`) |
//! | [`reproduce`], [`diff`] | building again, and comparing images |
//! | [`remote`], [`gc`], [`seeds`] | other machines; what a store must keep; the unreadable bytes below an image |
//!
//! This crate knows neither the network nor signatures: sources come through the
//! [`Sources`] trait, what happens is told through [`Progress`].

#![forbid(unsafe_code)]

// From below: no directory uses one that stands after it.
pub mod lineage;
pub mod secrets;
pub mod steps;

pub mod files;

pub mod drivers;

pub mod error;
pub mod pinned;
pub mod progress;
pub mod sources;

pub mod emulator;
pub mod engine;

pub mod contents;
pub mod diff;
pub mod gc;
pub mod listing;
pub mod remote;
pub mod reproduce;
pub mod seeds;

pub use engine::{
    Attempt, Builder, Built, Cost, Engine, Machine, Options, Part, Shell, Sizes, Speed, StepTime, Streams,
};
pub use engine::{logs, record, reproduced, request, workers};
pub use error::Error;
pub use files::{chain, copy, layer, owner, times, users, view};
pub use progress::{Event, Progress};
pub use sources::Sources;
pub use workers::Workers;
