//! Docker, Podman and Buildah, and the script that drives them.
//!
//! `plain/build` builds packages without any tool of ours. Here it gets what cairn has already
//! (dependencies, sources), builds one package, and leaves the packing to cairn.

use std::fs::{self, Permissions};
use std::io;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use cairn_core::digest::Digest;
use cairn_core::tree::Name;

/// The script, and what it needs of `plain/`.
const FILES: [(&str, &str); 2] = [
    ("build", include_str!("../../../../plain/build")),
    ("lower.awk", include_str!("../../../../plain/lower.awk")),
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

/// An engine did not build, or is not there.
#[derive(Debug, thiserror::Error)]
#[error("{problem}")]
pub struct ForeignError {
    /// The end of what was printed.
    pub problem: String,
    /// The program is not installed.
    pub missing: bool,
}

impl Foreign {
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
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

/// Waits until no other build on this machine uses the Docker daemon: builds there would replace and
/// remove each other's tags. The lock is an abstract socket, which all users and stores share and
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

/// A folder laid out as `plain/build` wants it, with one package.
pub struct Script(PathBuf);

impl Script {
    /// Makes the folder below `tmp`.
    pub fn new(tmp: &Path) -> io::Result<Self> {
        let root = tmp.join("plain-build");
        for folder in ["plain", "images", "sources"] {
            fs::create_dir_all(root.join(folder))?;
        }
        for (name, text) in FILES {
            fs::write(root.join("plain").join(name), text)?;
        }
        fs::set_permissions(root.join("plain/build"), Permissions::from_mode(0o755))?;
        Ok(Self(root))
    }

    /// Where the package's own files are to be.
    pub fn package(&self) -> PathBuf {
        self.0.join("packages/the/package")
    }

    /// Where the image of a package that it needs is to be, as `cairn export` writes it.
    pub fn image(&self, name: &Name) -> PathBuf {
        self.0.join("images").join(name.flat() + ".tgz")
    }

    /// Where a source is to be.
    pub fn source(&self, digest: &Digest) -> PathBuf {
        self.0.join("sources").join(digest.hex())
    }

    /// Why the engines cannot be told the recipe, if they cannot.
    pub fn refusal(&self) -> io::Result<Option<String>> {
        let mut command = Command::new("awk");
        command
            .arg("-v")
            .arg(format!("DIR={}", self.0.join("sources").display()))
            .args(["-v", "ANY=1", "-f"]);
        command.arg(self.0.join("plain/lower.awk")).arg(self.package().join("Containerfile"));
        let output = command.stdin(Stdio::null()).output()?;
        let said = String::from_utf8_lossy(&output.stderr).trim().trim_start_matches("plain: ").to_owned();
        Ok((!output.status.success()).then_some(said))
    }

    /// Builds; gives the engine's archive. What it prints goes to `log`.
    pub fn run(&self, engine: Foreign, log: &Path) -> Result<PathBuf, ForeignError> {
        let fail = |problem: String| ForeignError { problem, missing: engine.version().is_none() };
        let turn = (engine == Foreign::Docker).then(wait_for_daemon);
        let _turn = turn.transpose().map_err(|e| fail(e.to_string()))?;
        let file = fs::File::options().append(true).open(log).map_err(|e| fail(e.to_string()))?;
        let mut command = Command::new(self.0.join("plain/build"));
        command.arg("out/the-package.tgz").env("ENGINE", engine.name()).env("ONLY", "tar");
        command.env("IMAGES", self.0.join("images")).env("CAIRN_SOURCES", self.0.join("sources"));
        command.env_remove("INSIDE").stdin(Stdio::null()).stdout(file).stderr(Stdio::piped());
        let output = command.output().map_err(|e| fail(e.to_string()))?;
        let work = self.0.join("out/plain").join(engine.name()).join("the-package");
        let mut said = fs::read(work.join("log")).unwrap_or_default();
        said.extend(&output.stderr);
        fs::write(log, &said).map_err(|e| fail(e.to_string()))?;
        if !output.status.success() {
            return Err(fail(String::from_utf8_lossy(&output.stderr).trim().to_owned()));
        }
        Ok(work.join("tar"))
    }
}
