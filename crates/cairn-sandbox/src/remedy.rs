//! What stands behind a refusal of the kernel, and what a person can type about it. The failing
//! command and `cairn doctor` both say this.

use std::fs;
use std::io;
use std::path::Path;

use crate::error::Error;
use crate::rlimit::release;
use crate::step::Step;

/// The first Linux with `mount_setattr`.
const OLDEST: (u32, u32) = (5, 12);

/// The remedy for a store on a file system that builds cannot use.
pub const ANOTHER_DISK: &str = "set CAIRN_HOME to a directory on ext4, xfs, btrfs or a tmpfs of Linux 6.6 \
                                (in a container: on a volume)";

/// What helps against `error`, if that is known.
fn remedy(error: &Error) -> Option<String> {
    match error {
        Error::Disk { .. } => Some(ANOTHER_DISK.to_owned()),
        Error::Group { name, .. } => Some(format!("newgrp {name}    # then the same command again")),
        Error::Isolation { step, source } => isolation(step, source),
        _ => None,
    }
}

fn isolation(step: &str, source: &io::Error) -> Option<String> {
    let is = |wanted: &[Step]| wanted.iter().any(|wanted| wanted.words() == step);
    let namespaces = step == FIRST_STEP || is(&[Step::UserMap, Step::Start, Step::CommandMap]);
    let code = source.raw_os_error().unwrap_or_default();
    let kernel = rustix::system::uname();
    let kernel = kernel.release().to_string_lossy();
    // Under a filter or `setarch` that shows another, what works is no matter.
    if release(&kernel) < OLDEST && matches!(code, libc::ENOSYS | libc::EINVAL) {
        return Some(format!("boot Linux 5.12 or newer: this is {kernel}"));
    }
    if is_limit(step, code)
        || namespaces && code == 0
        || namespaces && setting("/proc/sys/user/max_user_namespaces") == "0"
    {
        return Some(
            "sudo sysctl -w user.max_user_namespaces=15000    # and the other user.max_*_namespaces".into(),
        );
    }
    match code {
        _ if is(&[Step::Emulator]) => Some(format!(
            "arm64 builds on x86 need Linux 6.7 (this is {kernel}) with its module loaded: sudo modprobe binfmt_misc"
        )),
        _ if is_emulated() => Some(format!(
            "this cairn for {} runs under an emulator, where no sandbox works: \
             use one for this machine's CPU (docs/guides/arm64.md)",
            std::env::consts::ARCH
        )),
        libc::ENOSYS if namespaces => Some(container()),
        libc::ENOSYS => Some(format!("boot Linux 5.12 or newer, or {}", container())),
        libc::EINVAL if is(&[Step::Propagation]) => Some(CHROOT.into()),
        libc::EINVAL if is(&[Step::Pivot]) => Some(
            "the root filesystem is the initramfs, which cannot be left: start the machine with a root \
             on disk or in a tmpfs (switch_root), or work in a container"
                .into(),
        ),
        libc::ENODEV if is(&[Step::Overlay]) => {
            Some("sudo modprobe overlay    # in a container: on its host".into())
        }
        libc::EPERM | libc::EACCES => Some(refused(is(&[Step::Proc]), is(&[Step::Trace]), namespaces)),
        _ if is(&[Step::Overlay]) || step.starts_with("mount /") && code == libc::EINVAL => {
            Some(ANOTHER_DISK.into())
        }
        _ => None,
    }
}

/// What the first step is called, which is the caller's.
pub const FIRST_STEP: &str = "create namespaces";

const CHROOT: &str = "in a chroot: enter it with pivot_root (bwrap and systemd-nspawn do), so that / is a \
                      mount point";

/// Whether the kernel's "no space left" means namespaces, not a disk.
pub fn is_limit(step: &str, code: i32) -> bool {
    let namespaces = step == FIRST_STEP || step == Step::Start.words();
    namespaces && matches!(code, libc::ENOSPC | libc::EUSERS)
}

fn refused(proc: bool, trace: bool, namespaces: bool) -> String {
    let setting_is = |path: &str, value: &str| setting(path) == value;
    let mounts = fs::read_to_string("/proc/self/mountinfo").unwrap_or_default();
    let points = || mounts.lines().filter_map(|line| line.split(' ').nth(4));
    if trace && setting_is("/proc/sys/kernel/yama/ptrace_scope", "3") {
        return "set kernel.yama.ptrace_scope to 2 or less in /etc/sysctl.d, and reboot: 3 cannot be lowered at run time"
            .into();
    }
    if proc && points().any(|point| point.starts_with("/proc/")) {
        return "parts of /proc are covered here. In a container: --security-opt unmask=ALL (Podman) or \
                --security-opt systempaths=unconfined (Docker); in a systemd unit: ProtectKernelTunables=no, \
                ProtectKernelLogs=no, ProtectProc=default"
            .into();
    }
    if namespaces && !points().any(|point| point == "/") {
        return CHROOT.into();
    }
    if namespaces && setting_is("/proc/sys/kernel/unprivileged_userns_clone", "0") {
        return "sudo sysctl -w kernel.unprivileged_userns_clone=1".into();
    }
    if setting_is("/proc/sys/kernel/apparmor_restrict_unprivileged_userns", "1") && !is_root() {
        return "sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0".into();
    }
    if trace {
        return format!(
            "allow tracing: a system call filter or security module forbids process_vm_readv; {}",
            container()
        );
    }
    // A chroot into a mount point cannot be recognized from the inside.
    if namespaces && !is_root() { format!("{}; {CHROOT}", container()) } else { container() }
}

/// Their filters, masks and missing capabilities forbid what a sandbox is made of.
fn container() -> String {
    let options = if is_root() {
        "--privileged"
    } else {
        "--security-opt seccomp=unconfined and --security-opt unmask=ALL (Docker: systempaths=unconfined)"
    };
    let unit = if Path::new("/run/systemd/system").exists() {
        "; in a systemd unit: RestrictNamespaces=no and no SystemCallFilter"
    } else {
        ""
    };
    format!("in a container: start it with {options}{unit}")
}

fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

fn setting(path: &str) -> String {
    fs::read_to_string(path).map(|text| text.trim().to_owned()).unwrap_or_default()
}

impl Error {
    /// What helps against it on this machine, in one line: a command, a setting or an option.
    pub fn remedy(&self) -> Option<String> {
        remedy(self)
    }
}

/// An emulator answers `uname` itself, and Rosetta names itself as the CPU. On the same kind of CPU, qemu lacks a
/// call that every kernel with seccomp has.
fn is_emulated() -> bool {
    let kernel = setting("/proc/sys/kernel/arch");
    let has_seccomp = setting("/proc/self/status").contains("Seccomp:");
    !["", std::env::consts::ARCH].contains(&kernel.as_str())
        || setting("/proc/cpuinfo").contains("VirtualApple")
        || has_seccomp && rustix::thread::secure_computing_mode() == Err(rustix::io::Errno::INVAL)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_refusal_says_what_to_type() {
        let told = |step: &str, code| {
            let source = io::Error::from_raw_os_error(code);
            remedy(&Error::Isolation { step: step.to_owned(), source }).unwrap_or_default()
        };
        for (step, code, expected) in [
            (FIRST_STEP, libc::ENOSYS, "container"),
            (FIRST_STEP, libc::EPERM, ""),
            (FIRST_STEP, libc::ENOSPC, "user.max_user_namespaces"),
            (Step::HostName.words(), libc::EPERM, ""),
            (Step::Dev.words(), libc::ENOSYS, "Linux 5.12"),
            (Step::Pivot.words(), libc::EINVAL, "initramfs"),
            (Step::Overlay.words(), libc::EINVAL, "CAIRN_HOME"),
            (Step::Overlay.words(), libc::ENODEV, "modprobe"),
            (Step::Propagation.words(), libc::EINVAL, "chroot"),
        ] {
            let told = told(step, code);
            assert!(!told.is_empty() && told.contains(expected), "{step}, {code}: {told}");
        }
    }
}
