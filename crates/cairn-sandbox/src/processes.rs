//! The processes of a sandbox, as its `/proc` shows them to init.

use std::ffi::CStr;
use std::mem::MaybeUninit;
use std::os::fd::{BorrowedFd, OwnedFd};

use rustix::fs::{OFlags, RawDir};

use crate::file::{open_at, read_at};
use crate::text::Text;

const MOST_NAMES: u32 = 8;

/// Append up to eight names of processes to `names`, each closed by a zero byte. `proc` is
/// a descriptor of the sandbox's `/proc`.
pub fn names<const N: usize>(proc: BorrowedFd<'_>, names: &mut Text<N>) {
    let mut found = 0;
    each(proc, |pid| {
        let mut path: Text<64> = Text::new();
        path.push(pid.to_bytes()).push(b"/comm");
        if let Some(name) = read_at(proc, path.as_c_str(), &mut [0; 17]) {
            names.push(name.trim_ascii_end()).push(&[0]);
            found += 1;
        }
        found < MOST_NAMES
    });
}

/// How many there are, without init, counting no further than `limit`.
pub fn count(proc: BorrowedFd<'_>, limit: u32) -> u32 {
    let mut found = 0;
    each(proc, |_| {
        found += 1;
        found < limit
    });
    found
}

/// Whether every thread of every process waits, without a limit of time, for something that
/// only another one of them could do. Then nothing will ever change: servers stay so when
/// their clients are gone.
pub fn all_wait_for_ever(proc: BorrowedFd<'_>) -> bool {
    let mut waiting = true;
    each(proc, |pid| {
        let mut path: Text<64> = Text::new();
        path.push(pid.to_bytes()).push(b"/task");
        match open_at(proc, path.as_c_str(), OFlags::RDONLY | OFlags::DIRECTORY) {
            Ok(tasks) => numbers(tasks, |thread| {
                waiting &= waits_for_ever(proc, pid, thread);
                waiting
            }),
            Err(_) => waiting = false,
        }
        waiting
    });
    waiting
}

/// Calls that wait for others, by their numbers in the 64-bit table, and the argument that
/// limits the time, with its value for "no limit".
const WAITS: &[(libc::c_long, Option<(usize, u64)>)] = &[
    (libc::SYS_read, None),
    #[cfg(target_arch = "x86_64")]
    (libc::SYS_poll, Some((2, u32::MAX as u64))),
    #[cfg(target_arch = "x86_64")]
    (libc::SYS_select, Some((4, 0))),
    #[cfg(target_arch = "x86_64")]
    (libc::SYS_pause, None),
    (libc::SYS_accept, None),
    (libc::SYS_recvfrom, None),
    (libc::SYS_recvmsg, None),
    (libc::SYS_wait4, None),
    (libc::SYS_rt_sigsuspend, None),
    (libc::SYS_futex, Some((3, 0))),
    #[cfg(target_arch = "x86_64")]
    (libc::SYS_epoll_wait, Some((3, u32::MAX as u64))),
    (libc::SYS_waitid, None),
    (libc::SYS_pselect6, Some((4, 0))),
    (libc::SYS_ppoll, Some((2, 0))),
    (libc::SYS_epoll_pwait, Some((3, u32::MAX as u64))),
    (libc::SYS_accept4, None),
    (libc::SYS_epoll_pwait2, Some((3, 0))),
];

/// `NUMBER 0xARGUMENT…` is what `syscall` says of a thread that is in a call.
fn waits_for_ever(proc: BorrowedFd<'_>, pid: &CStr, thread: &CStr) -> bool {
    let mut path: Text<64> = Text::new();
    path.push(pid.to_bytes()).push(b"/task/").push(thread.to_bytes()).push(b"/syscall");
    let mut text = [0u8; 256];
    let text =
        read_at(proc, path.as_c_str(), &mut text).and_then(|text| str::from_utf8(text).ok()).unwrap_or("");
    let mut words = text.split_ascii_whitespace();
    let Some(number) = words.next().and_then(|number| number.parse::<libc::c_long>().ok()) else {
        return false;
    };
    let argument = |n: usize| {
        let word = words.clone().nth(n)?.strip_prefix("0x")?;
        u64::from_str_radix(word, 16).ok()
    };
    let Some((_, limit)) = WAITS.iter().find(|(wait, _)| *wait == number) else { return false };
    limit.is_none_or(|(n, none)| {
        argument(n).map(|given| if none == 0 { given } else { given & u64::from(u32::MAX) }) == Some(none)
    })
}

/// Call `visit` with the number of each process but init, until it returns false.
fn each(proc: BorrowedFd<'_>, mut visit: impl FnMut(&CStr) -> bool) {
    if let Ok(dir) = open_at(proc, c".", OFlags::RDONLY | OFlags::DIRECTORY) {
        numbers(dir, |pid| pid == c"1" || visit(pid));
    }
}

/// Call `visit` with each name in `dir` that is a number, until it returns false.
fn numbers(dir: OwnedFd, mut visit: impl FnMut(&CStr) -> bool) {
    let mut buffer = [MaybeUninit::<u8>::uninit(); 2048];
    let mut entries = RawDir::new(dir, &mut buffer);
    while let Some(Ok(entry)) = entries.next() {
        let name = entry.file_name();
        if name.to_bytes().iter().all(u8::is_ascii_digit) && !visit(name) {
            return;
        }
    }
}
