//! The nice values that a command sees. They start at 0, whatever the caller's is, because configure scripts test
//! whether `nice()` works. The real priority is the one that the user chose, or lower.

use std::os::fd::{BorrowedFd, OwnedFd};

use rustix::io::Errno;
use rustix::process::Pid;

use crate::file::read_at;
use crate::text::Text;

const LOWEST_PRIORITY: i32 = 19;

/// The nice value of a run, unless it is the default. In the background it gets about a tenth of a busy CPU, which is
/// still enough for the configure tests that have a time limit.
pub fn lowered(is_background: bool) -> Option<i32> {
    let nice = rustix::process::getpriority_process(None).unwrap_or(0) + if is_background { 10 } else { 0 };
    (is_background || nice > 0).then_some(nice.clamp(0, LOWEST_PRIORITY))
}

/// Many kernels divide time among sessions first, and the command `pid` has a session of its own. Others lack the file.
pub fn set_for_session(proc: &OwnedFd, pid: Pid, nice: i32) {
    let (mut path, mut value): (Text<32>, Text<8>) = (Text::new(), Text::new());
    path.push_number(pid.as_raw_nonzero().get() as u32).push(b"/autogroup");
    value.push_number(nice as u32);
    let _ = crate::root::write_file(proc, path.as_c_str(), value.as_bytes());
}

/// The values that living processes have set. Any other process has its parent's.
pub struct Priorities<'a> {
    proc: BorrowedFd<'a>,
    changed: [Option<(Process, i32)>; 256],
}

/// Process IDs are reused, so a process is also known by its start time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Process {
    pid: u32,
    started: u64,
}

impl<'a> Priorities<'a> {
    /// `proc` is the sandbox's `/proc`.
    pub fn new(proc: BorrowedFd<'a>) -> Priorities<'a> {
        Priorities { proc, changed: [None; 256] }
    }

    pub fn get(&self, pid: u32) -> Result<i32, Errno> {
        let first = find(self.proc, pid).ok_or(Errno::SRCH)?;
        for (process, _) in std::iter::successors(Some(first), |(_, parent)| find(self.proc, *parent)) {
            if let Some((_, nice)) = self.changed.iter().flatten().find(|(other, _)| *other == process) {
                return Ok(*nice);
            }
        }
        Ok(0)
    }

    /// As for any process without CAP_SYS_NICE, the value can only grow.
    pub fn set(&mut self, pid: u32, nice: i32) -> Result<(), Errno> {
        if nice < self.get(pid)? {
            return Err(Errno::ACCESS);
        }
        let (process, _) = find(self.proc, pid).ok_or(Errno::SRCH)?;
        let has_ended = |old: Process| find(self.proc, old.pid).is_none_or(|(now, _)| now != old);
        for slot in &mut self.changed {
            slot.take_if(|(old, _)| *old == process || has_ended(*old));
        }
        let free = self.changed.iter_mut().find(|slot| slot.is_none()).ok_or(Errno::NOMEM)?;
        *free = Some((process, nice.min(LOWEST_PRIORITY)));
        Ok(())
    }
}

/// A process, and the ID of its parent.
fn find(proc: BorrowedFd<'_>, pid: u32) -> Option<(Process, u32)> {
    let mut path: Text<32> = Text::new();
    path.push_number(pid).push(b"/stat");
    let mut line = [0u8; 512];
    let line = read_at(proc, path.as_c_str(), &mut line)?;
    // Field 2, the program's name in parentheses, can contain anything.
    let rest = std::str::from_utf8(line.rsplit(|byte| *byte == b')').next()?).ok()?;
    let field = |number: usize| rest.split_ascii_whitespace().nth(number - 3);
    Some((Process { pid, started: field(22)?.parse().ok()? }, field(4)?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::fd::AsFd;

    #[test]
    fn a_nice_value_is_inherited_and_only_grows_up_to_19() {
        let proc = std::fs::File::open("/proc").expect("Linux has /proc");
        let mut priorities = Priorities::new(proc.as_fd());
        let (own, parent) = (std::process::id(), std::os::unix::process::parent_id());
        assert_eq!(priorities.get(own), Ok(0));
        assert_eq!((priorities.set(parent, 5), priorities.get(own)), (Ok(()), Ok(5)));
        assert_eq!(priorities.set(own, 4), Err(Errno::ACCESS));
        assert_eq!((priorities.set(own, 99), priorities.get(own)), (Ok(()), Ok(19)));
        assert_eq!(priorities.get(parent), Ok(5));
        assert_eq!(priorities.get(u32::MAX), Err(Errno::SRCH));
    }
}
