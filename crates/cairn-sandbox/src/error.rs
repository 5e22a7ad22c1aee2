//! Why a run could not be started, or its end not be learned.

use std::io;
use std::path::PathBuf;

/// A failure of the sandbox or of its request, as opposed to one of the command.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The command was to have a network.
    #[error("the network for RUN needs passt (package passt) and access to /dev/net/tun: {0}")]
    Network(io::Error),
    /// A field of the request that cannot be right.
    #[error("{field}: {problem}")]
    Request {
        /// The field of [`crate::Request`].
        field: &'static str,
        /// What is wrong with it.
        problem: String,
    },
    /// A file of the host that the sandbox needs.
    #[error("{path}: {source}")]
    Host {
        /// Path on the host.
        path: PathBuf,
        /// The kernel's answer.
        source: io::Error,
    },
    /// A disk that cannot hold what builds make.
    #[error("{path}: {problem}")]
    Disk {
        /// A directory on it.
        path: PathBuf,
        /// What it lacks.
        problem: &'static str,
    },
    /// An ordinary user's store was made under another group, whose files the kernel does not
    /// let a sandbox own.
    #[error("{path} belongs to the group {name}, and this process runs as group {ours}")]
    Group {
        /// A directory of the store.
        path: PathBuf,
        /// Whose it is, by name if it has one.
        name: String,
        /// The group of this process.
        ours: u32,
    },
    /// The kernel refused a part of the isolation.
    #[error("{step}: {source}")]
    Isolation {
        /// What was being done, as in "mount /proc".
        step: String,
        /// The kernel's answer.
        source: io::Error,
    },
    /// `/proc`, `/dev` or the target of a mount is not a directory (or file) in the
    /// root filesystem, or a symbolic link leads there.
    #[error("{path} in the root filesystem cannot be mounted on: {source}")]
    MountPoint {
        /// Absolute path inside.
        path: String,
        /// The kernel's answer.
        source: io::Error,
    },
    /// The working directory does not exist inside.
    #[error("working directory {path}: {source}{}", directory_hint(.source))]
    Directory {
        /// [`crate::Request::cwd`].
        path: String,
        /// The kernel's answer.
        source: io::Error,
    },
    /// The program could not be executed.
    #[error("{program}: {source}{}", exec_hint(.source))]
    Exec {
        /// `argv[0]`.
        program: String,
        /// The kernel's answer.
        source: io::Error,
    },
    /// The sandbox ended without saying how the command ended.
    #[error("the sandbox's first process died ({0}), perhaps because memory ran out")]
    Died(String),
}

fn directory_hint(source: &io::Error) -> &'static str {
    match source.raw_os_error() {
        Some(libc::ELOOP) => " (a link of /proc, such as /proc/self/fd/3, is not a directory of the image)",
        _ => "",
    }
}

/// What the bare kernel message leaves out.
fn exec_hint(source: &io::Error) -> &'static str {
    match source.raw_os_error() {
        Some(libc::ENOENT) => " in the root filesystem (the program, or the interpreter it names)",
        Some(libc::ENOEXEC) => " (neither a program this kernel can run nor a script that starts with #!)",
        _ => "",
    }
}
