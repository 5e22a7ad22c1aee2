//! What this machine can and cannot do for the sandbox, for `cairn doctor`.
//!
//! Nothing is guessed from versions where it can be tried: two programs of a few bytes
//! each are run as builds are.

use std::fs::{self, DirBuilder, Permissions};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use crate::Emulation;
use crate::cgroup::Group;
use crate::error::Error;
use crate::outcome::Outcome;
use crate::program::program;
use crate::request::Request;
use crate::rlimit;
use crate::run::{check_devices, run};

/// One thing tried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check {
    /// What was tried, as a short noun: "user namespaces".
    pub name: &'static str,
    /// What was found, one line.
    pub found: String,
    /// Whether builds work with what was found.
    pub ok: bool,
    /// A command or setting that mends it, when there is one.
    pub fix: Option<String>,
}

/// Try what the sandbox needs from this machine, in `dir`: an existing directory on the
/// filesystem where builds will be made, usually the store. Nothing is left in it.
pub fn probe(dir: &Path) -> Vec<Check> {
    let mut checks = vec![user(), devices(), sandbox(dir), narrow_programs(dir), process_limit()];
    checks.retain(|check| !check.name.is_empty());
    checks
}

/// Whether arm64 programs can be emulated here. A program that only exits takes the place of qemu.
pub fn probe_emulation(dir: &Path) -> Check {
    let mut arm = program(EXIT_64, true);
    arm[18] = crate::program::AARCH64 as u8;
    let name = "arm64 emulation";
    match try_with(dir, &arm, Some(&program(EXIT_64, true))) {
        Ok(outcome) if outcome.succeeded() => {
            good(name, "a sandbox can register an emulator without touching the host's")
        }
        Ok(outcome) => Check { name, found: outcome.status.to_string(), ok: false, fix: None },
        Err(error) => Check { name, found: error.to_string(), ok: false, fix: error.remedy() },
    }
}

fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

fn good(name: &'static str, found: impl Into<String>) -> Check {
    Check { name, found: found.into(), ok: true, fix: None }
}

fn user() -> Check {
    let found = match is_root() {
        true => "running as root: file owners are set directly".to_owned(),
        false => format!(
            "running as user {}: file owners are kept beside the files",
            rustix::process::geteuid().as_raw()
        ),
    };
    good("user", found)
}

fn devices() -> Check {
    match check_devices() {
        Ok(()) => good("devices", "/dev/null and its like are devices"),
        // Root makes its own.
        Err(error) => Check { name: "devices", found: error.to_string(), ok: is_root(), fix: None },
    }
}

/// `_start: mov eax, 60; xor edi, edi; syscall`
#[cfg(target_arch = "x86_64")]
const EXIT_64: &[u8] = &[0xb8, 60, 0, 0, 0, 0x31, 0xff, 0x0f, 0x05];
/// `_start: mov x0, 0; mov x8, 93; svc 0`
#[cfg(target_arch = "aarch64")]
const EXIT_64: &[u8] = &[0, 0, 0x80, 0xd2, 0xa8, 0x0b, 0x80, 0xd2, 1, 0, 0, 0xd4];
/// `_start: mov eax, 1; xor ebx, ebx; int 0x80`
const EXIT_32: &[u8] = &[0xb8, 1, 0, 0, 0, 0x31, 0xdb, 0xcd, 0x80];

fn sandbox(dir: &Path) -> Check {
    match try_program(dir, &program(EXIT_64, true)) {
        Ok(outcome) if outcome.succeeded() => {
            good("sandbox", "namespaces, overlayfs, system call filter: a program ran in them")
        }
        Ok(outcome) => Check { name: "sandbox", found: outcome.status.to_string(), ok: false, fix: None },
        Err(error) => Check { name: "sandbox", found: error.to_string(), ok: false, fix: error.remedy() },
    }
}

fn narrow_programs(dir: &Path) -> Check {
    let name = "32-bit programs";
    if cfg!(target_arch = "aarch64") {
        return good(name, "not needed: an ARM machine gets stage 3 by its digest");
    }
    match try_program(dir, &program(EXIT_32, false)) {
        Ok(outcome) if outcome.succeeded() => good(name, "they run, as the first bootstrap stages need"),
        Err(Error::Exec { .. }) | Ok(_) => Check {
            name,
            found: "this kernel does not run them, so the bootstrap stages cannot be built".into(),
            ok: false,
            fix: Some("boot with ia32_emulation=1, or a kernel with CONFIG_IA32_EMULATION".into()),
        },
        // Told by the check before.
        Err(_) => good("", ""),
    }
}

fn process_limit() -> Check {
    let found = match (rlimit::process_numbers_are_namespaced(), is_root()) {
        (true, _) | (false, false) => "enforced in each sandbox",
        (false, true) if Group::new(2).is_some() => "enforced by a control group for each sandbox",
        (false, true) => {
            return Check {
                name: "process limit",
                found: "not enforced for root here: a fork bomb could take the machine down".into(),
                // Builds work without.
                ok: true,
                fix: Some(
                    "build as an ordinary user, or mount the pids controller below /sys/fs/cgroup".into(),
                ),
            };
        }
    };
    good("process limit", found)
}

fn try_program(dir: &Path, program: &[u8]) -> Result<Outcome, Error> {
    try_with(dir, program, None)
}

fn try_with(dir: &Path, program: &[u8], emulator: Option<&[u8]>) -> Result<Outcome, Error> {
    let place = ProbeRoot::new(dir)?;
    for (name, bytes) in [("root/run", program), ("root/qemu", emulator.unwrap_or_default())] {
        let path = place.0.join(name);
        fs::write(&path, bytes)
            .and_then(|()| fs::set_permissions(&path, Permissions::from_mode(0o755)))
            .map_err(|source| Error::Host { path, source })?;
    }
    let mut request = Request::new(place.0.join("root"), place.0.join("upper"), place.0.join("work"));
    request.argv = vec!["/run".into()];
    request.emulation =
        emulator.map(|_| Emulation { directory: place.0.join("root"), cpu: "none", ..Emulation::default() });
    request.mounts = request.emulation.iter().flat_map(Emulation::mounts).collect();
    request.limits.seconds = Some(30);
    run(&request)
}

/// A root filesystem for a moment.
pub(crate) struct ProbeRoot(pub PathBuf);

impl ProbeRoot {
    pub fn new(dir: &Path) -> Result<ProbeRoot, Error> {
        let path = dir.join(format!("probe-{}", std::process::id()));
        let _ = fs::remove_dir_all(&path);
        let place = ProbeRoot(path);
        for part in ["", "root", "upper", "work"] {
            let path = place.0.join(part);
            DirBuilder::new().mode(0o755).create(&path).map_err(|source| Error::Host { path, source })?;
        }
        Ok(place)
    }
}

impl Drop for ProbeRoot {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_machine_can_do_it_all() {
        for check in probe(&std::env::temp_dir()) {
            assert!(check.ok, "{check:?}");
        }
    }
}
