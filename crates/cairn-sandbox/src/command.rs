//! The command's own process, from its start to `execve`.
//!
//! It shares init's memory until then, but not its files, and gives up here what it can never
//! take back. An ordinary user's already lives in a user namespace below init's.

use std::os::fd::RawFd;

use libc::{c_int, c_void};
use rustix::fs::{CWD, Mode, OFlags, ResolveFlags, fchown, openat2};
use rustix::io::Errno;
use rustix::process::{Gid, Uid, getpid, setrlimit, setsid, umask};
use rustix::thread::{
    CapabilitySet, CapabilitySets, remove_capability_from_bounding_set, set_capabilities, set_no_new_privs,
    set_thread_groups, set_thread_res_gid, set_thread_res_uid,
};

use crate::file::open_at;
use crate::plan::Plan;
use crate::program;
use crate::root::directory;
use crate::step::{AtStep, Step, StepError};
use crate::sys;

/// Docker's default capabilities less MKNOD, NET_RAW and AUDIT_WRITE: over files and the
/// command's own processes, not over mounts, the network or init.
const KEPT: CapabilitySet = CapabilitySet::CHOWN
    .union(CapabilitySet::DAC_OVERRIDE)
    .union(CapabilitySet::FOWNER)
    .union(CapabilitySet::FSETID)
    .union(CapabilitySet::KILL)
    .union(CapabilitySet::SETGID)
    .union(CapabilitySet::SETUID)
    .union(CapabilitySet::SETPCAP)
    .union(CapabilitySet::SETFCAP)
    .union(CapabilitySet::NET_BIND_SERVICE)
    .union(CapabilitySet::SYS_CHROOT);

/// What init hands over. The numbers are those of files that both have.
pub struct Handover<'a> {
    pub plan: &'a Plan,
    /// Readable when init has mapped the users.
    pub go: RawFd,
    /// A socket that takes the filter's descriptor, or a [`Word`].
    pub ready: RawFd,
    /// The program of [`program::start`].
    pub start: RawFd,
}

/// A step that failed, and how: 8 bytes. [`program::start`] writes one too.
#[derive(Debug, Clone, Copy)]
pub struct Word {
    pub step: u32,
    pub errno: i32,
}

impl Word {
    fn send(self, ready: RawFd) {
        let bytes = (u64::from(self.step) | (self.errno as u64) << 32).to_le_bytes();
        let _ = rustix::io::write(sys::borrow(ready), &bytes);
    }

    pub fn from_bytes(bytes: [u8; 8]) -> Word {
        let both = u64::from_le_bytes(bytes);
        Word { step: both as u32, errno: (both >> 32) as i32 }
    }
}

/// Entry point; `argument` is a [`Handover`].
pub extern "C" fn enter(argument: *mut c_void) -> c_int {
    // SAFETY: init passes a Handover that it keeps until this process has executed a
    // program or ended (see `sys::start`).
    let handover = unsafe { &*argument.cast::<Handover<'_>>() };
    let failure = become_command(handover);
    Word { step: failure.step as u32, errno: failure.errno.raw_os_error() }.send(handover.ready);
    sys::exit(127)
}

/// Returns only if something fails.
fn become_command(handover: &Handover<'_>) -> StepError {
    let start = sys::borrow(handover.start);
    let started = prepare(handover)
        .and_then(|()| sys::pass_on(sys::borrow(handover.ready), program::REPORT).at(Step::Descriptors))
        .and_then(|()| Err(sys::execute(start, &handover.plan.argv, &handover.plan.env)).at(Step::First));
    match started {
        Err(failure) => failure,
        Ok(()) => StepError { step: Step::First, index: 0, errno: Errno::NOSYS },
    }
}

fn prepare(handover: &Handover<'_>) -> Result<(), StepError> {
    let plan = handover.plan;
    sys::close_all_but([handover.go, handover.ready, handover.start]).at(Step::Descriptors)?;
    rustix::io::read(sys::borrow(handover.go), &mut [0u8; 1]).at(Step::CommandMap)?;
    streams(plan).at(Step::Descriptors)?;
    enter_directory(plan).at(Step::Directory)?;
    identity(plan).at(Step::Identity)?;
    umask(Mode::from_raw_mode(plan.umask));
    sys::personality(plan.persona).at(Step::Limits)?;
    for (resource, limit) in &plan.limits {
        setrlimit(*resource, *limit).at(Step::Limits)?;
    }
    sys::default_signals();
    set_no_new_privs(true).at(Step::Filter)?;
    let filter = sys::install_filter(plan.filter).at(Step::Filter)?;
    crate::rights::send(sys::borrow(handover.ready), sys::borrow(filter)).at(Step::Filter)?;
    sys::block_signals(0);
    Ok(())
}

/// Inside the root filesystem only: a link of `/proc` could lead out of it.
fn enter_directory(plan: &Plan) -> Result<(), Errno> {
    let inside = ResolveFlags::IN_ROOT | ResolveFlags::NO_MAGICLINKS;
    let found = openat2(CWD, plan.cwd.as_c_str(), directory(), Mode::empty(), inside)?;
    rustix::process::fchdir(&found)
}

/// A session of its own with nothing to read; by hand, the terminal it was given.
fn streams(plan: &Plan) -> Result<(), Errno> {
    if plan.terminal {
        rustix::process::setpgid(None, None)?;
        rustix::termios::tcsetpgrp(sys::borrow(0), getpid())?;
        return Ok(());
    }
    setsid()?;
    let null = open_at(CWD, c"/dev/null", OFlags::RDWR)?;
    rustix::stdio::dup2_stdin(&null)?;
    if plan.output.is_none() {
        rustix::stdio::dup2_stdout(&null)?;
        rustix::stdio::dup2_stderr(&null)?;
    } else if !plan.rootless {
        // So that `/dev/stdout` can be opened, whoever runs the command.
        fchown(sys::borrow(1), Some(Uid::from_raw(plan.uid)), Some(Gid::from_raw(plan.gid)))?;
    }
    Ok(())
}

fn identity(plan: &Plan) -> Result<(), Errno> {
    for number in 0..63 {
        let capability = CapabilitySet::from_bits_retain(1 << number);
        if KEPT.contains(capability) {
            continue;
        }
        match remove_capability_from_bounding_set(capability) {
            Err(Errno::INVAL) => break,
            other => other?,
        }
    }
    let (uid, gid) = (Uid::from_raw(plan.uid), Gid::from_raw(plan.gid));
    if !plan.rootless {
        set_thread_groups(&plan.groups)?;
    }
    set_thread_res_gid(gid, gid, gid)?;
    set_thread_res_uid(uid, uid, uid)?;
    let kept = if plan.uid == 0 { KEPT } else { CapabilitySet::empty() };
    let sets = CapabilitySets { effective: kept, permitted: kept, inheritable: CapabilitySet::empty() };
    set_capabilities(None, sets)
}
