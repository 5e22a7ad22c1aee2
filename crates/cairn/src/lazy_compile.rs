//! The rest of cairn: what the program without the feature `whole` compiles when it needs it.
//!
//! `make out/NAME.tgz` compiles only what a build runs. A command that needs more ends in
//! [`exec_whole`]: cargo puts the whole program in the place of this one, and that does the same
//! command from its beginning.

use crate::output::Output;
use cairn_core::failure::{Failure, doing};

use serde_json::Value;
use std::io::IsTerminal;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::time::Duration;

/// The environment of the cargo that compiled this; empty: not set. build.rs writes it.
const ENVIRONMENT: [(&str, &str); 7] = [
    ("PATH", env!("COMPILED_WITH_PATH")),
    ("HOME", env!("COMPILED_WITH_HOME")),
    ("CARGO_HOME", env!("COMPILED_WITH_CARGO_HOME")),
    ("CARGO_TARGET_DIR", env!("COMPILED_WITH_CARGO_TARGET_DIR")),
    ("CARGO_ENCODED_RUSTFLAGS", env!("COMPILED_WITH_CARGO_ENCODED_RUSTFLAGS")),
    ("RUSTUP_HOME", env!("COMPILED_WITH_RUSTUP_HOME")),
    ("RUSTUP_TOOLCHAIN", env!("COMPILED_WITH_RUSTUP_TOOLCHAIN")),
];

/// A compilation that takes longer than this is announced.
const ANNOUNCE_AFTER: Duration = Duration::from_secs(1);

/// Compiles the whole program and becomes it. Returns only if that fails.
pub fn exec_whole(output: Output) -> Failure {
    let Some(checkout) = checkout() else {
        return Failure::failed("this command needs the full build of cairn, and its source code is gone")
            .hint("run `make tool` in a clone of cairn, and use target/release/cairn from there");
    };
    let program = match compile(&checkout, output) {
        Ok(program) => program,
        Err(failure) => return failure.hint(format!("make -C {} tool", checkout.display())),
    };
    let error = Command::new(&program).args(std::env::args_os().skip(1)).exec();
    doing(format!("run {}", program.display()))(error)
}

/// The clone that this program lies in, or else the one that it was compiled in.
fn checkout() -> Option<PathBuf> {
    let program = std::env::current_exe().unwrap_or_default();
    let compiled = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut directories = program.ancestors().chain(compiled.ancestors());
    directories.find(|directory| directory.join("crates/cairn/Cargo.toml").is_file()).map(Path::to_owned)
}

/// Lets cargo make the whole program; gives its place.
fn compile(checkout: &Path, output: Output) -> Result<PathBuf, Failure> {
    let mut cargo = Command::new("cargo");
    cargo.args(["build", "--locked", "--package=cairn", "--message-format=json-render-diagnostics"]);
    if !cfg!(debug_assertions) {
        cargo.arg("--release");
    }
    if output.quiet || !std::io::stderr().is_terminal() {
        cargo.arg("--quiet");
    }
    for (name, value) in ENVIRONMENT {
        if value.is_empty() {
            cargo.env_remove(name)
        } else {
            cargo.env(name, value)
        };
    }
    let cargo = cargo.current_dir(checkout).stdin(Stdio::null()).stdout(Stdio::piped()).spawn();
    let cargo = cargo.map_err(doing("run cargo, which compiles the rest of cairn"))?;
    let (done, wait) = mpsc::channel::<()>();
    std::thread::spawn(move || {
        if wait.recv_timeout(ANNOUNCE_AFTER) == Err(mpsc::RecvTimeoutError::Timeout) {
            output.note("This command needs the rest of cairn. Compiling it once, which takes minutes …");
        }
    });
    let made = cargo.wait_with_output().map_err(doing("wait for cargo"))?;
    drop(done);
    let failed = || Failure::failed("the rest of cairn, which this command needs, could not be compiled");
    if !made.status.success() {
        return Err(failed().cause(format!("cargo ended with {}", made.status)));
    }
    let messages = serde_json::Deserializer::from_slice(&made.stdout).into_iter().map_while(Result::ok);
    let programs = messages.filter_map(|message: Value| Some(message["executable"].as_str()?.into()));
    programs.last().ok_or_else(|| failed().cause("cargo reported no executable"))
}
