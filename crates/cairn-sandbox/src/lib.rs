//! Run one command in one root filesystem, with nothing else of the host in reach.
//!
//! ```text
//!   run(&Request)                       the caller, as root or as an ordinary user
//!     └─ init                           pid 1 of new namespaces: builds the root, reaps,
//!          │                            answers what the filter sends it
//!          └─ command                   with no power over init, the mounts or the network
//! ```
//!
//! Root and ordinary users get the same result. An ordinary user cannot give files
//! away, so the owners a command chooses are kept beside the files instead
//! ([`OWNER_XATTR`]).
//!
//! This is the only crate of the workspace with unsafe code.

mod cgroup;
mod clock;
mod command;
mod cpus;
mod directory;
mod emulation;
mod error;
mod file;
mod filter;
mod init;
mod machine;
mod mask;
mod network;
mod notes;
mod outcome;
mod owners;
mod parent;
mod permissions;
mod plan;
mod priority;
mod probe;
mod processes;
mod program;
mod remedy;
mod report;
mod request;
mod rights;
mod rlimit;
mod root;
mod run;
mod seccomp_notify;
mod seccomp_rules;
mod single_uid;
mod stat;
mod step;
mod sys;
mod text;
mod vdso;
mod work_dir;

pub use error::Error;
pub use network::resolver_files;
pub use outcome::{Outcome, Status, Violation};
pub use parent::end_with_parent;
pub use probe::{Check, probe, probe_emulation};
pub use remedy::ANOTHER_DISK;
pub use request::{Conditions, Emulation, Limits, LowerMetadata, Mount, Request};
pub use run::{run, run_watched};
pub use single_uid::drop_single_uid_root;
pub use sys::reset_sigchld;

/// Rootless only: the extended attribute that holds the owner a command gave to a
/// regular file or directory, as `uid:gid` in decimal. A file without it, in the
/// `upper` of a run, belongs to the user of that run.
pub const OWNER_XATTR: &str = "user.cairn.owner";
