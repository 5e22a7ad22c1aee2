//! What decides a run: plain data, checked and compared without running it.
//!
//! Nothing else reaches the command. What is not in a [`Request`] (the host's
//! environment, its name, its users, its open files, its network) stays out.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::path::PathBuf;

/// One command in one root filesystem.
///
/// ```no_run
/// use cairn_sandbox::{Request, run};
/// # fn main() -> Result<(), Box<dyn std::error::Error>> {
/// let mut request = Request::new("trees/a1".into(), "tmp/upper".into(), "tmp/work".into());
/// request.argv = vec!["/bin/sh".into(), "-c".into(), "echo hello > /greeting".into()];
/// let outcome = run(&request)?;
/// assert!(outcome.succeeded(), "{outcome:?}");
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct Request {
    /// Unpacked layers, topmost first, at most 490; never written to. May be empty.
    pub lower: Vec<PathBuf>,
    /// Receives what the command changes, in overlayfs's own form (deletions are
    /// character devices 0:0, replaced directories carry `user.overlay.opaque`).
    /// It may hold files already; they lie above every lower tree.
    pub upper: PathBuf,
    /// An existing directory on the same filesystem as `upper`, for this run alone.
    /// The sandbox makes what it needs in it and leaves it empty.
    pub work: PathBuf,
    /// What the layers do not say by themselves if an ordinary user keeps them.
    pub below: LowerMetadata,
    /// Program and arguments. A name without `/` is looked up in the `PATH` of `env`.
    pub argv: Vec<String>,
    /// The whole environment, in order. `SOURCE_DATE_EPOCH=0` is added if it is missing.
    pub env: Vec<(String, String)>,
    /// Absolute directory inside the sandbox; it must exist.
    pub cwd: String,
    /// User and group of the command, as numbers inside the sandbox.
    pub uid: u32,
    /// See `uid`.
    pub gid: u32,
    /// All groups that `getgroups` gives; Docker's have `gid` among them.
    pub groups: Vec<u32>,
    /// Mounted over the root filesystem in the order given.
    pub mounts: Vec<Mount>,
    /// How many processors the command sees, at least 1.
    pub cpus: u32,
    /// Lets the command reach other hosts. See also [`crate::resolver_files`].
    pub network: bool,
    /// Adds `LC_ALL=C` and `TZ=UTC` to an environment that lacks them.
    pub fixed_locale: bool,
    /// Runs arm64 programs on x86. See also [`Emulation::mounts`].
    pub emulation: Option<Emulation>,
    /// Ceilings on what the command may use.
    pub limits: Limits,
    /// Takes what the command prints, through a pipe. `None` discards it.
    pub log: Option<File>,
    /// Values that the log shows as `****`.
    pub masked: Vec<Vec<u8>>,
    /// A terminal for a person to use the sandbox by hand: standard input, output
    /// and error. `None`, as in every build, makes standard input empty.
    pub terminal: Option<File>,
    /// What `cairn reproduce` varies.
    pub conditions: Conditions,
}

impl Request {
    /// A request for user 0 in `/` with one processor, no command yet, and defaults
    /// for everything else.
    pub fn new(lower: PathBuf, upper: PathBuf, work: PathBuf) -> Request {
        Request {
            lower: vec![lower],
            upper,
            work,
            below: LowerMetadata::default(),
            argv: Vec::new(),
            env: Vec::new(),
            cwd: "/".into(),
            uid: 0,
            gid: 0,
            groups: Vec::new(),
            mounts: Vec::new(),
            cpus: 1,
            network: false,
            emulation: None,
            fixed_locale: true,
            limits: Limits::default(),
            log: None,
            masked: Vec::new(),
            terminal: None,
            conditions: Conditions::default(),
        }
    }
}

/// How arm64 programs run on x86.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Emulation {
    /// A directory with the static program `qemu`.
    pub directory: PathBuf,
    /// The CPU model that it shows.
    pub cpu: &'static str,
    /// Each x86 program's name, and the first bytes of the arm64 program that it stands in for, at most 256.
    pub twins: Vec<(String, Vec<u8>)>,
    /// The layers that hold those programs, topmost first.
    pub twin_layers: Vec<PathBuf>,
}

/// Without root, or with emulation: what is known of the files in [`Request::lower`] besides the files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LowerMetadata {
    /// Owners of symbolic links by path, without leading `/`. Others are root's.
    pub links: BTreeMap<Vec<u8>, (u32, u32)>,
    /// Files with setuid or setgid, absolute: the kernel takes that away when an ordinary user
    /// writes to one, and the sandbox gives it back.
    pub special: BTreeSet<Vec<u8>>,
    /// Some file or directory may not be read by everybody.
    pub private: bool,
    /// Even for root: some empty files stand for devices, which their attribute `user.cairn.device` names. The
    /// command sees them as devices, but cannot use them.
    pub devices: bool,
}

/// Something mounted inside the sandbox for one run.
///
/// Missing mount points appear for the run and are not left in `upper`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Mount {
    /// A file or directory of the host, without its path there being seen inside.
    Bind {
        /// Path on the host; if writable, on the filesystem of [`Request::upper`]. A file
        /// is taken out of the directory that it is in, as of a layer.
        source: PathBuf,
        /// Absolute path inside.
        target: String,
        /// Refuse writes. Writes to a writable bind reach the host's files.
        read_only: bool,
    },
    /// A file with these contents, read-only.
    File {
        /// What is in it.
        data: Vec<u8>,
        /// Its permissions.
        mode: u32,
        /// Its user and group. Without root, it always belongs to the command's user.
        owner: (u32, u32),
        /// Absolute path inside.
        target: String,
    },
    /// A path out of a stack of layers, read-only.
    Tree {
        /// Layers as in [`Request::lower`], topmost first, at least one.
        lower: Vec<PathBuf>,
        /// Absolute path within the stack; `/` for all of it. Symbolic links in it
        /// are resolved within the stack.
        path: String,
        /// Absolute path inside.
        target: String,
    },
    /// An empty filesystem in memory, mode 1777.
    Tmpfs {
        /// Absolute path inside.
        target: String,
        /// Bytes it may hold; `None` is half of the machine's memory.
        size: Option<u64>,
    },
}

impl Mount {
    /// Where it appears inside.
    pub fn target(&self) -> &str {
        match self {
            Mount::Bind { target, .. }
            | Mount::Tree { target, .. }
            | Mount::File { target, .. }
            | Mount::Tmpfs { target, .. } => target,
        }
    }
}

/// Ceilings. A run that reaches one fails with a [`crate::Violation`] that names it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Limits {
    /// Processes and threads at once.
    pub processes: u32,
    /// Bytes in one file; `None` is no ceiling.
    pub file_size: Option<u64>,
    /// Wall-clock seconds; `None` is no ceiling.
    pub seconds: Option<u64>,
    /// Milliseconds that background processes may outlive the command before the run
    /// counts as one that leaves processes behind.
    pub grace_ms: u32,
    /// It runs at a lower priority than the caller, which it cannot see.
    pub is_background: bool,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { processes: 4096, file_size: None, seconds: None, grace_ms: 2000, is_background: false }
    }
}

/// Circumstances that must not reach an image. The defaults are the ordinary ones;
/// `cairn reproduce` builds under others and compares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conditions {
    /// Host name inside, at most 64 bytes.
    pub hostname: String,
    /// Randomise addresses (the ordinary run does not).
    pub aslr: bool,
    /// File mode creation mask the command starts with.
    pub umask: u32,
    /// Let `uname` and `/proc` report a 2.6 kernel and more memory, to expose a build that records them.
    pub old_kernel_name: bool,
    /// Seconds by which the wall clock that programs read is ahead. So are the times of files that
    /// commands have written. Clocks that only measure stay true.
    pub clock_ahead: u32,
    /// List directories in the opposite order.
    pub reversed_directories: bool,
    /// List directories as the disk has them, if not reversed, instead of in one order everywhere.
    pub disk_order: bool,
}

impl Default for Conditions {
    fn default() -> Conditions {
        Conditions {
            hostname: "cairn".into(),
            aslr: false,
            umask: 0o022,
            old_kernel_name: false,
            clock_ahead: 0,
            reversed_directories: false,
            disk_order: false,
        }
    }
}
