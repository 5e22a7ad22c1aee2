//! What can go wrong in a build, with all that a person needs to act on it.

use std::fmt;
use std::io;
use std::path::PathBuf;

use cairn_core::containerfile;
use cairn_core::digest::Digest;
use cairn_core::digests;
use cairn_core::failure::{Failure, Kind};
use cairn_core::hint::{Hint, Scope};
use cairn_core::plan::ImageRef;
use cairn_core::platform::Platform;
use cairn_core::store;
use cairn_core::tree::Name;
use cairn_sandbox::{Status, Violation};

use crate::drivers::DriverError;
use crate::files;
use crate::sources::SourceError;

/// A build that did not come to its end.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{package}: its base image {image} is for {architecture}, and the build for {platform}")]
    Platform { package: Name, image: String, architecture: String, platform: Platform },
    /// A recipe that cannot be planned; shows file, line and column.
    #[error("{0}")]
    Recipe(#[from] Box<containerfile::Error>),
    /// The order of packages cannot be found: a name that does not exist, a cycle.
    #[error(transparent)]
    Graph(#[from] cairn_core::graph::Error),
    /// A step of a package failed.
    #[error(transparent)]
    Step(Box<StepFailure>),
    /// A machine that was to build it could not, or could not be reached.
    #[error("{package}: {said}")]
    Remote {
        package: Name,
        /// What it or the server said.
        said: String,
    },
    /// Images that are not the recorded ones.
    #[error("{}", differences(.0))]
    DigestDiffers(Vec<Difference>),
    /// Another engine did not build it.
    #[error("{package}: {source}")]
    Foreign { package: Name, source: Box<DriverError> },
    /// `FROM name@digest` of an image that is not here.
    #[error("{package}: the image {image} is not in the store")]
    NoImage {
        /// Who wants it.
        package: Name,
        /// What is missing.
        image: ImageRef,
    },
    /// An image in the store that is not what it should be.
    #[error(transparent)]
    Image(#[from] cairn_core::layout::Error),
    /// A shell that could not be opened.
    #[error("{package}: no shell in stage {stage}: {cause}")]
    Shell { package: Name, stage: String, cause: Box<Cause> },
    /// `NAME:STAGE` that does not exist.
    #[error("{package} has no stage {stage:?}; it has {}", known.join(", "))]
    NoStage {
        package: Name,
        /// What was asked for.
        stage: String,
        /// What there is.
        known: Vec<String>,
    },
    /// A package that must be there before this one can be looked at.
    #[error("{package} needs {need}, which has not been built on this machine")]
    NotBuilt {
        /// Which was to be looked at.
        package: Name,
        /// What is missing.
        need: Name,
    },
    /// The directory `digests/`.
    #[error(transparent)]
    Digests(#[from] digests::Error),
    /// The store.
    #[error(transparent)]
    Store(#[from] store::Error),
    /// A tree of the store.
    #[error(transparent)]
    Files(#[from] files::Error),
    /// A file.
    #[error("{0}")]
    Io(#[from] io::Error),
}

impl Error {
    /// Which exit status it asks for.
    pub fn kind(&self) -> Kind {
        match self {
            Self::DigestDiffers(_) => Kind::Differs,
            _ => Kind::Failed,
        }
    }

    /// What to try next.
    pub fn hints(&self) -> Vec<Hint> {
        match self {
            Self::Step(failure) => failure.hints(),
            Self::DigestDiffers(differences) => {
                differences.first().map(Difference::hints).unwrap_or_default()
            }
            Self::Shell { package, stage, .. } => {
                vec![Hint::Shell(
                    package.clone(),
                    format!("{stage} -- PROGRAM    # in a stage without /bin/sh"),
                )]
            }
            Self::Foreign { package, source } => match source.as_ref() {
                DriverError::NotInstalled(_) => command("doctor    # says how to install it"),
                // The engine has not started, so there is no log.
                DriverError::Refused(_) => advice("leave out --engine to build with cairn's own"),
                _ => vec![Hint::Log(package.clone())],
            },
            Self::NotBuilt { need, .. } => command(&format!("build {need}")),
            Self::NoImage { .. } => {
                advice("write a package for it: images from outside the tree are not fetched")
            }
            error if is_full(error) => command(FULL),
            _ => Vec::new(),
        }
    }

    /// The hints as lines of text, for a native build in a package tree.
    pub fn hint(&self) -> Option<String> {
        self.hints().iter().map(|hint| Scope::NATIVE.render(hint)).reduce(|text, line| text + "\n" + &line)
    }
}

fn command(arguments: &str) -> Vec<Hint> {
    vec![Hint::Command(arguments.to_owned())]
}

fn advice(lines: &str) -> Vec<Hint> {
    lines.lines().map(Hint::from).collect()
}

const FULL: &str = "gc    # the disk is full: frees what no package of the tree needs";

/// What a command that failed for want of space may not have said.
const FULL_NOTE: &str = " (No space left on device that holds the store)";

/// Whether somewhere below an error is a full disk.
fn is_full(error: &(dyn std::error::Error + 'static)) -> bool {
    let mut causes = std::iter::successors(Some(error), |error| error.source())
        .filter_map(|error| error.downcast_ref::<io::Error>());
    if causes.any(|io| matches!(io.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded)) {
        return true;
    }
    // Not every error keeps its source; the kernel's words are always in the message.
    error.to_string().contains("No space left on device")
}

/// One image that is not the recorded one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub name: Name,
    /// What `digests/` says.
    pub expected: Digest,
    /// What was built.
    pub got: Digest,
    /// Packages that were not built because of it.
    pub stopped: Vec<Name>,
    /// Even the Containerfile is executable: the disk keeps no permissions, and they get into images.
    pub no_modes: bool,
    /// Which platform it was built for.
    pub platform: Platform,
}

impl Difference {
    /// What is said while the build continues, with this many packages still to be built on the image.
    pub(crate) fn warning(&self, above: usize) -> String {
        let differs = format!("the image differs from {}/{}.txt", self.platform.digests(), self.name.group());
        match above {
            0 => differs,
            _ => format!("{differs}, and {} will be built on it", cairn_core::text::count(above, "package")),
        }
    }

    fn hints(&self) -> Vec<Hint> {
        if self.no_modes {
            return advice(
                "move the clone to a disk that keeps permissions: here every file is executable, \
                 and so it is in the image",
            );
        }
        vec![
            Hint::Command(format!("build --update {}    # if the definition changed on purpose", self.name)),
            Hint::Command(format!("reproduce {}    # if it did not", self.name)),
            Hint::Command(format!("build --rebuild {}    # to replace a bad build", self.name)),
        ]
    }
}

fn differences(all: &[Difference]) -> String {
    let line = |difference: &Difference| {
        let Difference { name, expected, got, stopped, .. } = difference;
        let group = name.group();
        let mut text = format!(
            "{name}: the image differs from {}/{group}.txt\n  expected {expected}\n  got      {got}",
            difference.platform.digests()
        );
        if !stopped.is_empty() {
            text += &format!("\n  not built because of it: {} packages above it", stopped.len());
        }
        text
    };
    all.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// A step that failed.
#[derive(Debug, thiserror::Error)]
pub struct StepFailure {
    pub package: Name,
    /// The stage's name or number.
    pub stage: String,
    /// Where it stands, as `path:line`.
    pub place: String,
    /// The instruction in one line.
    pub text: String,
    pub cause: Cause,
    /// The output, if there is any.
    pub log: Option<PathBuf>,
    /// The last lines of the output.
    pub tail: Vec<String>,
}

/// Why a step failed.
#[derive(Debug, thiserror::Error)]
pub enum Cause {
    #[error("{}{}", ended(.status, .refusal.as_ref()), if *.full_disk { FULL_NOTE } else { "" })]
    Command { status: Status, refusal: Option<Violation>, full_disk: bool },
    #[error("it has not run here")]
    NotRun,
    #[error("the image would have more than {0} layers, which is Docker's limit")]
    Layers(usize),
    #[error(transparent)]
    Sandbox(#[from] cairn_sandbox::Error),
    #[error(transparent)]
    Secret(#[from] crate::secrets::Error),
    #[error(transparent)]
    Source(#[from] SourceError),
    #[error(transparent)]
    Files(#[from] files::Error),
    #[error(transparent)]
    Store(#[from] store::Error),
    #[error("{0}")]
    Io(#[from] io::Error),
}

fn ended(status: &Status, refusal: Option<&Violation>) -> String {
    let verb = if matches!(status, Status::Signal(_)) { "was" } else { "ended with" };
    match refusal {
        None => format!("the command {verb} {status}"),
        Some(refusal) if *status == Status::Exit(0) => refusal.to_string(),
        Some(refusal) => format!("the command {verb} {status}: {refusal}"),
    }
}

impl StepFailure {
    fn hints(&self) -> Vec<Hint> {
        let package = self.package.clone();
        match &self.cause {
            Cause::Sandbox(cairn_sandbox::Error::Exec { .. }) => {
                advice("check the program's path and mode, and that the stage contains its interpreter")
            }
            Cause::Sandbox(error) => match error.remedy() {
                Some(remedy) => advice(&remedy),
                None => command("doctor    # says what this machine lacks"),
            },
            cause if is_full(cause) => command(FULL),
            Cause::Command { refusal: Some(Violation::Network(_)), .. }
                if package.group() == cairn_core::tree::application::GROUP =>
            {
                advice(
                    "add --allow-network, or take dependencies from a lock file: docs/guides/applications.md",
                )
            }
            Cause::Command { refusal: Some(Violation::TrueClock), .. } => {
                advice("to compare without another clock, add --same clock")
            }
            Cause::Command { .. } if self.text.contains("setcap ") => vec![
                Hint::from(
                    "images have no file capabilities, so remove setcap. Docker lets any user listen on any port",
                ),
                Hint::Log(package),
            ],
            Cause::Command { .. } => {
                vec![Hint::Log(package.clone()), Hint::Shell(package, self.stage.clone())]
            }
            Cause::Source(source) if source.wrong_hash => {
                advice("if upstream moved, compare the files before changing the checksum")
            }
            Cause::Source(source) if source.offline => vec![Hint::Fetch(vec![package])],
            Cause::Source(_) => {
                advice("give another location in mirrors.tsv, or a directory in CAIRN_SOURCES")
            }
            Cause::Io(error) if error.kind() == io::ErrorKind::InvalidFilename => {
                advice("shorten the path, or delete it in the RUN that creates it")
            }
            Cause::Layers(_) => advice(
                "FROM scratch AS all    # a stage that takes the files of many copies,\n\
                 COPY --from=all / /    # and a last stage that has them in one layer",
            ),
            Cause::Files(files::Error::Undecided(_)) => {
                advice("COPY --link …    # or ADD --link: always writes the file")
            }
            Cause::Files(files::Error::Lost(path) | files::Error::BeforeEpoch(path)) => {
                advice(&format!("touch /{path}    # gives it the time of the build"))
            }
            _ => Vec::new(),
        }
    }
}

impl fmt::Display for StepFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { package, stage, place, text, cause, log, tail } = self;
        write!(f, "{package}: stage {stage}: {cause}\n  {place}: {text}")?;
        for line in tail {
            write!(f, "\n  | {line}")?;
        }
        if let Some(log) = log {
            write!(f, "\n  whole output: {}", log.display())?;
        }
        Ok(())
    }
}

impl From<&Error> for Failure {
    /// What, why, next: from an error of the engine.
    fn from(error: &Error) -> Failure {
        let mut failure = Failure::new(error.kind(), "").because(error);
        failure.what = failure.causes.remove(0);
        Failure { hints: error.hints(), ..failure }
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        Failure::from(&error)
    }
}
