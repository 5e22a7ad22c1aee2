//! How a run ended, and what the person is told about it.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

/// The result of a run that could be started.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outcome {
    /// How the command itself ended.
    pub status: Status,
    /// What the sandbox refused, if anything. With a failing status it is the
    /// likely cause; a [fatal](Refusal::fatal) one fails the run whatever the status.
    pub reason: Option<Violation>,
    /// Rootless only: owners the command gave to symbolic links, by path inside
    /// (no leading `/`). Owners of files and directories are on the files themselves,
    /// in the attribute [`crate::OWNER_XATTR`].
    pub owners: BTreeMap<Vec<u8>, (u32, u32)>,
    /// CPU time of all its processes. `None` if the caller ignores SIGCHLD, which discards it.
    pub cpu_time: Option<Duration>,
    /// The most bytes of memory that one of its processes held. `None` in the same case.
    pub memory: Option<u64>,
}

impl Outcome {
    /// Exit status 0, and nothing that spoils it.
    pub fn succeeded(&self) -> bool {
        self.status == Status::Exit(0) && !self.reason.as_ref().is_some_and(Violation::fatal)
    }
}

/// How a process ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// It returned this status, 0 to 255.
    Exit(i32),
    /// This signal ended it.
    Signal(i32),
}

impl Status {
    pub fn succeeded(self) -> bool {
        self == Status::Exit(0)
    }
}

const MEMORY: &str = "perhaps because memory ran out (fewer jobs need less)";

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            // How a shell tells of a signal 9.
            Status::Exit(137) => write!(f, "exit status 137: something was killed, {MEMORY}"),
            Status::Signal(9) => write!(f, "killed by signal 9, {MEMORY}"),
            Status::Exit(code) => write!(f, "exit status {code}"),
            Status::Signal(signal) => write!(f, "killed by signal {signal}"),
        }
    }
}

/// Something the command tried that no build may do.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Violation {
    /// It sent to an address outside, or looked up a name. The address as text.
    #[error("it tried to reach {0}, and RUN has no network: fetch with ADD --checksum")]
    Network(String),
    /// It made a device node.
    #[error("it tried to make a device node, which RUN cannot do: use COPY or ADD")]
    DeviceNode,
    /// It called into a part of the kernel that builds do not get; the name of the
    /// system call: `mount`, `ptrace`, `bpf`, `keyctl`, `unshare`, ….
    #[error("it called {0}, which RUN may not use")]
    SystemCall(&'static str),
    /// Processes were still running after the command had ended; their names.
    #[error("it left processes running: {}; wait for them or stop them before the RUN ends", .0.join(", "))]
    LeftProcesses(Vec<String>),
    /// It had as many processes as [`crate::Limits::processes`] allows.
    #[error("it ran into the limit of {0} processes")]
    ProcessLimit(u32),
    /// It ran longer than [`crate::Limits::seconds`].
    #[error("it was stopped after {0} seconds")]
    Timeout(u64),
    /// It could read the true time, although [`crate::Conditions::clock_ahead`] was set.
    #[error("the clock was not varied: this kernel does not let cairn shift it")]
    TrueClock,
}

impl Violation {
    /// Whether the run failed even if the command says it did not.
    pub fn fatal(&self) -> bool {
        !matches!(self, Violation::Network(_) | Violation::DeviceNode | Violation::SystemCall(_))
    }
}
