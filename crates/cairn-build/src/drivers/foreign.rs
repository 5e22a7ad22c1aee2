//! Docker, Podman and Buildah, and the scripts that drive them.
//!
//! The scripts in `plain/` build packages without cairn. Here, cairn supplies the dependencies and
//! sources, runs the two scripts that build one package, and packs the result itself.

use std::fs;
use std::io;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use cairn_core::digest::Digest;
use cairn_core::image::Config;
use cairn_core::platform::Platform;
use cairn_core::text::lossy;
use cairn_core::tree::Name;

use super::DriverError;

/// The part of `plain/` that runs an engine.
const FILES: [(&str, &str); 6] = [
    ("common.sh", include_str!("../../../../plain/common.sh")),
    ("lower.awk", include_str!("../../../../plain/lower.awk")),
    ("parse.awk", include_str!("../../../../plain/parse.awk")),
    ("run-engine", include_str!("../../../../plain/run-engine")),
    ("translate", include_str!("../../../../plain/translate")),
    ("words.awk", include_str!("../../../../plain/words.awk")),
];

/// An engine that is not ours.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Foreign {
    /// Through its daemon, `DOCKER_HOST` is honoured.
    Docker,
    /// With or without root.
    Podman,
    /// With or without root.
    Buildah,
}

impl Foreign {
    pub const ALL: [Foreign; 3] = [Foreign::Docker, Foreign::Podman, Foreign::Buildah];

    /// The program's name, and the engine's.
    pub fn name(self) -> &'static str {
        match self {
            Foreign::Docker => "docker",
            Foreign::Podman => "podman",
            Foreign::Buildah => "buildah",
        }
    }

    /// What the program says of itself, as in `podman version 4.3.1`; `None` if it is not there.
    pub fn version(self) -> Option<String> {
        let text = self.ask("--version")?;
        Some(text.lines().next()?.trim().to_owned())
    }

    /// Whether it could build now: Docker needs a daemon.
    pub fn answers(self) -> bool {
        self.ask(if self == Foreign::Docker { "version" } else { "--version" }).is_some()
    }

    fn ask(self, word: &str) -> Option<String> {
        let output = Command::new(self.name()).arg(word).stdin(Stdio::null()).output().ok()?;
        output.status.success().then(|| lossy(&output.stdout))
    }
}

/// Waits until no other build on this machine uses the Docker daemon: one build could remove an
/// image that another is loading. The lock is an abstract socket, which all users and stores share and
/// which ends with its process.
fn wait_for_daemon() -> io::Result<UnixDatagram> {
    let daemon = Digest::of(std::env::var_os("DOCKER_HOST").unwrap_or_default().as_encoded_bytes());
    let name = SocketAddr::from_abstract_name(format!("cairn-docker-{}", daemon.hex()))?;
    loop {
        match UnixDatagram::bind_addr(&name) {
            Err(error) if error.kind() == io::ErrorKind::AddrInUse => {
                std::thread::sleep(Duration::from_millis(200));
            }
            result => return result,
        }
    }
}

/// A directory that holds the scripts and everything that they need for one package.
pub struct Script(PathBuf, Platform);

impl Script {
    /// Creates the directory below `tmp`.
    pub fn new(tmp: &Path, platform: Platform) -> io::Result<Self> {
        let root = std::path::absolute(tmp)?.join("plain-build");
        for directory in ["plain", "sources"] {
            fs::create_dir_all(root.join(directory))?;
        }
        for (name, text) in FILES {
            fs::write(root.join("plain").join(name), text)?;
        }
        Ok(Self(root, platform))
    }

    /// Where the package's own files go.
    pub fn package(&self) -> PathBuf {
        self.0.join("package")
    }

    /// Where a source goes.
    pub fn source(&self, digest: &Digest) -> PathBuf {
        self.0.join("sources").join(digest.hex())
    }

    /// Adds the settings of a dependency, in the format of `plain/parse.awk`. Returns where its image goes.
    pub fn add_dependency(&self, name: &Name, config: &Config) -> io::Result<PathBuf> {
        let directory = self.0.join(name.flat());
        fs::create_dir_all(&directory)?;
        let mut history = format!("ENV\x1f{}\nUSER\x1f{}\n", config.env.join("\x1f"), config.user);
        history += &format!("WORKDIR\x1f{}\n", config.working_dir);
        fs::write(directory.join("history"), history)?;
        Ok(directory.join("image.tgz"))
    }

    /// Translates a Containerfile for the engines. Returns the reason if it is refused.
    pub fn translate(&self, containerfile: &str) -> io::Result<Option<String>> {
        fs::write(self.0.join("Containerfile"), containerfile)?;
        let output =
            self.command("translate").args(["Containerfile", "work"]).current_dir(&self.0).output()?;
        Ok((!output.status.success()).then(|| lossy(&output.stderr).trim().to_owned()))
    }

    /// Builds what was translated and returns the engine's archive. The engine's output goes to `log`.
    pub fn run(&self, engine: Foreign, log: &Path) -> Result<PathBuf, DriverError> {
        engine.version().ok_or(DriverError::NotInstalled(engine))?;
        let _turn = (engine == Foreign::Docker).then(wait_for_daemon).transpose()?;
        let output = fs::File::options().append(true).open(log)?;
        let mut command = self.command("run-engine");
        command.args([self.package(), self.0.join("work"), self.0.join("sources")]);
        command.env("ENGINE", engine.name()).stdout(output.try_clone()?).stderr(output);
        if !command.status()?.success() {
            return Err(DriverError::Failed(engine, crate::logs::tail(log)));
        }
        Ok(self.0.join("work/engine.tar"))
    }

    fn command(&self, script: &str) -> Command {
        let mut command = Command::new("sh");
        command.arg(self.0.join("plain").join(script)).env("PLATFORM", self.1.as_str()).stdin(Stdio::null());
        command
    }
}
