//! The options of the commands that a build needs.

use super::{Dockerfile, Outputs};
use clap::{Args, ValueEnum};
use std::path::PathBuf;

#[derive(Args)]
pub struct Names {
    /// Packages: zlib, core/zlib or packages/core/zlib
    #[arg(value_name = "NAME")]
    pub names: Vec<String>,
}

#[derive(Args, Clone)]
pub struct EngineArgs {
    /// The engine that runs the build; embedded is cairn's own
    #[arg(long, value_enum, default_value_t = EngineName::Embedded)]
    pub engine: EngineName,
    /// Most packages to build at the same time [default: half the CPUs, plus one]
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub jobs: Option<u16>,
    /// CPUs that each build sees [default: from 2 to all, as memory allows]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1024))]
    pub cpus: Option<u32>,
    /// Ignore cached results and run every step again
    #[arg(long)]
    pub no_cache: bool,
    /// Keep no steps for a later build, not even those of a package that is named or fails
    #[arg(long)]
    pub discard_steps: bool,
    /// Use only sources that are in the store already
    #[arg(long)]
    pub offline: bool,
    /// In an emulated build, run x86 copies of the compiler and the shell: faster, with the same digests
    #[arg(long)]
    pub twins: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub enum EngineName {
    Embedded,
    Docker,
    Podman,
    Buildah,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn build zlib               build it and check its digest
  cairn build --dry-run python   what would be built, and for how long
  cairn build --update zlib      record a new digest
  cairn build -o image.tar .     build the Dockerfile in this directory")]
pub struct Build {
    /// Packages (zlib, core/zlib, packages/core/zlib), or the directory of an application.
    /// With :STAGE, build only as far as that stage and compare nothing
    #[arg(value_name = "NAME[:STAGE]")]
    pub names: Vec<String>,
    #[command(flatten)]
    pub engine_args: EngineArgs,
    /// Record the digests in digests/ instead of comparing them
    #[arg(long)]
    pub update: bool,
    /// Run every step of the named packages again, but not those of their dependencies
    #[arg(long, requires = "names", conflicts_with = "from_layout")]
    pub rebuild: bool,
    /// Print what would be built, and the time, disk and memory that takes; build nothing
    #[arg(long, conflicts_with = "update")]
    pub dry_run: bool,
    /// Let other machines build, behind a server that speaks the Remote Execution API (docs/guides/farm.md)
    #[arg(long, value_name = "ADDRESS", conflicts_with = "engine")]
    pub remote: Option<String>,
    /// How long the server lets one package build; 0 for the server's default
    #[arg(long, value_name = "SECONDS", default_value_t = 7200, requires = "remote")]
    pub remote_timeout: u32,
    /// A header for each request to the server. Can be repeated. Put secrets in $CAIRN_REMOTE_HEADERS, one per line
    #[arg(long, value_name = "NAME=VALUE", requires = "remote")]
    pub remote_header: Vec<String>,
    /// Send $CAIRN_REMOTE_TOKEN and the headers even without TLS
    #[arg(long, requires = "remote")]
    pub remote_insecure: bool,
    /// Build as if NAME were another package, IMAGE@sha256:… or oci-layout://DIR, for example to see whether an
    /// image depends on the compiler that its build began with. An application also takes a directory. Can be given several times
    #[arg(long, value_name = "NAME=OTHER", conflicts_with = "update")]
    pub build_context: Vec<String>,
    /// After a failure, continue with packages that do not need the failed one
    #[arg(short, long)]
    pub keep_going: bool,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
    #[command(flatten)]
    pub outputs: Outputs,
    /// For the second build of `reproduce`, whose tree has no digests: say nothing of them
    #[arg(long, hide = true)]
    pub uncompared: bool,
    /// Under the other conditions of `reproduce`: how it starts its second build
    #[arg(long, hide = true)]
    pub elsewhere: bool,
    /// Those that stay as they are
    #[arg(long, hide = true, value_enum, value_delimiter = ',')]
    pub same: Vec<ConditionName>,
    #[command(flatten)]
    pub finished: LayoutArgs,
}

#[derive(Args)]
pub struct LayoutArgs {
    /// Take finished images from this OCI layout, an unpacked directory, if `cairn verify`
    /// trusts them; build the others. Can be given several times
    #[arg(long, value_name = "DIR", conflicts_with = "no_cache")]
    pub from_layout: Vec<PathBuf>,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn export python -o - | docker load")]
pub struct Export {
    /// The package: python, core/python or packages/core/python
    pub name: String,
    /// The same as -o FILE
    #[arg(conflicts_with = "output")]
    pub file: Option<PathBuf>,
    /// The file to write, or - for standard output. NAME.tar is a plain tar; any other is in gzip's format, but not compressed
    #[arg(short, long, value_name = "FILE", required_unless_present = "file")]
    pub output: Option<PathBuf>,
    /// Has no effect: every image is called localhost/GROUP/NAME, a name that Docker looks up in no registry
    #[arg(long, hide = true)]
    pub local: bool,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
    #[command(flatten)]
    pub engine_args: EngineArgs,
    #[command(flatten)]
    pub finished: LayoutArgs,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn test zlib              its own test
  cairn test --upstream zlib   the suite in its sources")]
pub struct Test {
    #[command(flatten)]
    pub packages: Names,
    #[command(flatten)]
    pub engine_args: EngineArgs,
    /// Run tests again that have passed on the same images
    #[arg(long)]
    pub again: bool,
    /// Run the test suite in each package's sources instead (the file upstream-test)
    #[arg(long)]
    pub upstream: bool,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn reproduce --with podman zlib")]
pub struct Reproduce {
    #[command(flatten)]
    pub packages: Names,
    #[command(flatten)]
    pub engine_args: EngineArgs,
    /// For an application, as in `cairn build`
    #[arg(long, value_name = "NAME=OTHER")]
    pub build_context: Vec<String>,
    /// Rebuild all dependencies too, from the seed, even if they were reproduced before
    #[arg(long)]
    pub all: bool,
    /// Build packages that the store lacks only once, and compare them with digests/
    #[arg(long, conflicts_with_all = ["all", "with", "engine", "no_cache"])]
    pub once: bool,
    /// Other engines that also rebuild: `auto` is the first that answers. One that is named must build
    #[arg(long, value_enum, value_delimiter = ',', default_value = "auto", value_name = "ENGINE")]
    pub with: Vec<WitnessName>,
    /// Conditions to keep, to find the cause of a difference or because a build needs them
    #[arg(long, value_enum, value_delimiter = ',', value_name = "WHAT")]
    pub same: Vec<ConditionName>,
    /// Add what was reproduced to reproduced.tsv, with the engine and the CPU model
    #[arg(long)]
    pub record: bool,
    /// Where the second build keeps its files [default: the store, or /var/tmp for another user]
    #[arg(long, value_name = "DIR")]
    pub place: Option<PathBuf>,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
}

/// Who else builds.
#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub enum WitnessName {
    Auto,

    None,
    Docker,
    Podman,
    Buildah,
}

/// What need not differ.
#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub enum ConditionName {
    User,
    Clock,
    Directories,
    Cpus,
    Hostname,
    Addresses,
    Kernel,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn diff zlib theirs.tgz")]
pub struct Diff {
    /// A package (its last build), a digest in the store, or a file from `cairn export`
    pub first: String,
    /// The other one
    pub second: String,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn log --follow core/gcc")]
pub struct Log {
    /// The package; with --times also NAME:STAGE
    #[arg(value_name = "NAME[:STAGE]")]
    pub name: String,
    /// Show the log of every step, not only the last one
    #[arg(long)]
    pub all: bool,
    /// Keep printing while the package is being built
    #[arg(short, long, conflicts_with = "times")]
    pub follow: bool,
    /// Show how long each step took when it ran, in whichever build that was
    #[arg(long, conflicts_with = "all")]
    pub times: bool,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn fetch python                                   all that a build of it needs
  cairn fetch --all /srv/sources                       the whole tree, as a mirror
  cairn fetch --set-mirror http://deb.example/debian   use this mirror from now on")]
pub struct Fetch {
    #[command(flatten)]
    pub packages: Names,
    /// Write every source of the tree to DIR, named by its hash: for CAIRN_SOURCES, or to publish
    #[arg(long, value_name = "DIR", conflicts_with = "names")]
    pub all: Option<PathBuf>,
    /// Save a mirror for all later commands, and download nothing. KIND is debian (the default), crates, npm,
    /// pypi or tree. An empty URL removes the setting
    #[arg(long, value_name = "[KIND=]URL", conflicts_with_all = ["names", "all"])]
    pub set_mirror: Option<String>,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
    /// Write what an application's lock files name into DIR, and print Docker's options for it
    #[arg(long, value_name = "DIR", requires = "names", help_heading = "Applications")]
    pub locks: Option<PathBuf>,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn gc --keep-days 7")]
pub struct Gc {
    /// Show what would be removed, and remove nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Keep whatever was used in the last DAYS days
    #[arg(long, value_name = "DAYS")]
    pub keep_days: Option<u32>,
    /// Treat every package tree that is not there as deleted, even if its disk may be unmounted
    #[arg(long)]
    pub forget_missing: bool,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn fsck --delete")]
pub struct Fsck {
    /// Delete damaged files; they are fetched or built again when needed
    #[arg(long)]
    pub delete: bool,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn shell zlib:build -- ls -l")]
pub struct Shell {
    /// The package, or NAME:STAGE [default stage: the last]
    #[arg(value_name = "NAME[:STAGE]")]
    pub stage: String,
    /// The command to run instead of a shell
    #[arg(last = true)]
    pub command: Vec<String>,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
}

/// Called by a server that `cairn build --remote` uses.
#[derive(Args)]
pub struct Worker {
    pub name: String,
    pub cpus: u32,
    pub definition: String,
}
