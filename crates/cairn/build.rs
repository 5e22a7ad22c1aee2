//! What the program knows about its own compilation: its commit and, without the feature `whole`, how cargo was
//! called, so that it can call it again where the environment is a different one (src/lazy_compile.rs).

use std::path::Path;
use std::process::Command;

/// What cargo, rustup and rustc look at.
const REMEMBERED: [&str; 7] = [
    "PATH",
    "HOME",
    "CARGO_HOME",
    "CARGO_TARGET_DIR",
    "CARGO_ENCODED_RUSTFLAGS",
    "RUSTUP_HOME",
    "RUSTUP_TOOLCHAIN",
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let commit = unreleased_commit().map(|commit| format!(" ({commit})"));
    println!("cargo::rustc-env=CAIRN_VERSION={}{}", env!("CARGO_PKG_VERSION"), commit.unwrap_or_default());
    if std::env::var_os("CARGO_FEATURE_WHOLE").is_none() {
        for name in REMEMBERED {
            println!("cargo::rustc-env=COMPILED_WITH_{name}={}", std::env::var(name).unwrap_or_default());
        }
    }
}

/// `None` for the commit that has this version's tag, and for sources that are not in a clone of their own.
fn unreleased_commit() -> Option<String> {
    if !Path::new("../../.git").exists() {
        return None;
    }
    // The log changes with every move of HEAD. Only this crate is compiled again then, and nothing that it uses.
    for file in ["HEAD", "logs/HEAD"] {
        let path = git(&["rev-parse", "--git-path", file]).filter(|path| Path::new(path).exists());
        path.inspect(|path| println!("cargo::rerun-if-changed={path}"));
    }
    let commit = git(&["rev-parse", "HEAD"])?;
    let release = git(&["rev-parse", concat!("v", env!("CARGO_PKG_VERSION"), "^{commit}")]);
    (release.as_ref() != Some(&commit)).then(|| format!("{commit:.12}"))
}

fn git(arguments: &[&str]) -> Option<String> {
    let said = Command::new("git").args(arguments).output().ok().filter(|said| said.status.success())?;
    Some(String::from_utf8(said.stdout).ok()?.trim().to_owned())
}
