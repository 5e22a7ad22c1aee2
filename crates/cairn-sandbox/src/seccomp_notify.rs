//! Init's answers to the calls that the filter defers.
//!
//! Most are refusals, kept so that the outcome can name the last one. An address is only
//! noted: the network namespace is what keeps it from being reached. For
//! an ordinary user init keeps owners ([`crate::owners`]). Init also lists directories
//! ([`crate::directory`]) and, under other [`crate::Conditions`], tells the time ([`crate::clock`]).

use std::os::fd::{AsFd, BorrowedFd, OwnedFd};

use rustix::fs::{Mode, OFlags, fstat, openat};
use rustix::io::Errno;
use rustix::process::Gid;

use crate::directory::{Form, Listing};
use crate::owners::{self, ApparentFile, Change, File, NOT_GIVEN, Owners};
use crate::plan::Plan;
use crate::priority::Priorities;
use crate::report::Message;
use crate::seccomp_rules::{self, Clock, FileArguments, I386, InterceptedCall, Need, Rule, SPECIAL, Then};
use crate::stat::{self, Layout};
use crate::sys::{self, Answer};
use crate::text::Text;
use crate::{clock, vdso};

/// Room for an IPv6 `struct sockaddr`.
const ADDRESS: usize = 28;

/// State between calls.
pub struct CallHandler<'a> {
    plan: &'a Plan,
    proc: BorrowedFd<'a>,
    noted: Noted,
    has_told_address: bool,
    listing: Listing,
    owners: Owners<'a>,
    priorities: Priorities<'a>,
}

/// What the outcome will name.
#[derive(Debug, Clone, Copy)]
enum Noted {
    Nothing,
    Call(&'static Rule),
    Address([u8; ADDRESS]),
}

/// A deferred call and whom it is from.
struct Call<'a> {
    listener: BorrowedFd<'a>,
    id: u64,
    pid: u32,
    args: [u64; 6],
    narrow: bool,
}

impl<'a> CallHandler<'a> {
    pub fn new(plan: &'a Plan, proc: BorrowedFd<'a>) -> CallHandler<'a> {
        CallHandler {
            plan,
            proc,
            noted: Noted::Nothing,
            has_told_address: false,
            listing: Listing::new(plan.devices),
            owners: Owners::new(plan, proc),
            priorities: Priorities::new(proc),
        }
    }

    /// Take one call and answer it.
    ///
    /// # Errors
    ///
    /// If the kernel does not let init inspect the command's processes: without that, what
    /// they see would depend on the host.
    pub fn serve(&mut self, listener: BorrowedFd<'_>) -> Result<(), Errno> {
        let Ok(notice) = sys::take_notice(listener) else { return Ok(()) };
        self.owners.refresh();
        let libc::seccomp_data { nr, arch, args, .. } = notice.data;
        let call = Call { listener, id: notice.id, pid: notice.pid, args, narrow: arch == I386 };
        let answer = match seccomp_rules::find(arch, nr as u32, &args) {
            Some(rule) => self.decide(rule, &call).unwrap_or_else(Answer::Error),
            None => Answer::Error(Errno::PERM),
        };
        // Reading nowhere is a fault, unless reading is forbidden.
        let may_look = answer != Answer::Error(Errno::PERM)
            || sys::read_memory(call.pid, args[0], &mut [0u8; 1]) != Err(Errno::PERM);
        sys::answer_notice(listener, notice.id, answer);
        if may_look { Ok(()) } else { Err(Errno::PERM) }
    }

    /// Tell the caller what was noted last.
    pub fn report(&self) {
        self.owners.finish();
        match &self.noted {
            Noted::Nothing => {}
            Noted::Call(rule) => {
                Message::Refused { rule: seccomp_rules::index(rule) }.send(&self.plan.report)
            }
            Noted::Address(bytes) => Message::Address { bytes }.send(&self.plan.report),
        }
    }

    fn decide(&mut self, rule: &'static Rule, call: &Call<'_>) -> Result<Answer, Errno> {
        let Then::Ask(question) = rule.then else {
            self.noted = Noted::Call(rule);
            return Err(Errno::PERM);
        };
        // What a call is told that init has carried out.
        let done = |()| Answer::Value(0);
        Ok(match question {
            InterceptedCall::Groups { .. } | InterceptedCall::Change(_) if !self.plan.rootless => {
                Answer::Continue
            }
            InterceptedCall::Chown { file, .. } if !self.plan.rootless => self.note_special(call, file, None),
            InterceptedCall::Chmod { file, mode } if !self.plan.rootless => {
                self.note_special(call, file, Some(call.arg(mode) as u32))
            }
            InterceptedCall::Device => {
                self.noted = Noted::Call(rule);
                Answer::Error(Errno::PERM)
            }
            // The command can change its memory after init has read it (seccomp_unotify(2)), so no access is ever
            // decided from an address.
            InterceptedCall::Address { arg } => {
                self.note_address(call, call.arg(arg), call.arg(arg + 1));
                Answer::Continue
            }
            InterceptedCall::Multiplexed => {
                self.note_multiplexed(call);
                Answer::Continue
            }
            InterceptedCall::Uname => {
                done(call.write(call.arg(0), self.plan.uname.as_deref().unwrap_or_default())?)
            }
            // The kernel avoids negative results, which would look like errors.
            InterceptedCall::GetPriority => {
                Answer::Value((20 - self.priorities.get(call.priority_target())?).into())
            }
            InterceptedCall::SetPriority => {
                done(self.priorities.set(call.priority_target(), call.arg(2) as i32)?)
            }
            InterceptedCall::Nice => {
                let nice = self.priorities.get(call.pid).unwrap_or(0).saturating_add(call.arg(0) as i32);
                done(self.priorities.set(call.pid, nice)?)
            }
            InterceptedCall::Processors => {
                // On arm64 this is the only deferred call that every Go program starts with.
                if cfg!(target_arch = "aarch64") {
                    self.shift_clock(call);
                }
                call.processors(self.plan.cpus)?
            }
            InterceptedCall::Groups { narrow } => call.groups(&self.plan.groups, narrow)?,
            InterceptedCall::Clock(form) => self.clock(form, call)?,
            InterceptedCall::Entries { wide } => self.entries(wide, call)?,
            InterceptedCall::Started => {
                self.shift_clock(call);
                Answer::Continue
            }
            InterceptedCall::Chown { file, ids, narrow } => done(self.chown(call, file, ids, narrow)?),
            InterceptedCall::Chmod { file, mode } => {
                done(self.owners.change_mode(self.open(call, file)?, call.arg(mode) as u32)?)
            }
            InterceptedCall::Create { file, flags, mode } => {
                let flags =
                    flags.map_or(libc::O_CREAT | libc::O_WRONLY | libc::O_TRUNC, |n| call.arg(n) as i32);
                self.create(call, file, flags, call.arg(mode) as u32)?
            }
            InterceptedCall::Stat { file, to, wide } => self.stat(call, file, to, wide)?,
            InterceptedCall::Change(names) => self.change(call, names)?,
        })
    }

    /// A build that saw the true time must not pass for one that saw another.
    fn shift_clock(&self, call: &Call<'_>) {
        if self.plan.clock_ahead != 0
            && vdso::use_calls(self.proc, call.pid, call.narrow).is_none()
            // A process that has just been killed reads no clock.
            && sys::notice_is_valid(call.listener, call.id)
        {
            Message::TrueClock.send(&self.plan.report);
        }
    }

    fn note_special(&mut self, call: &Call<'_>, file: FileArguments, mode: Option<u32>) -> Answer {
        match self.open(call, file).and_then(|file| self.owners.note_special(file, mode)) {
            Ok(true) => Answer::Value(0),
            _ => Answer::Continue,
        }
    }

    fn note_address(&mut self, call: &Call<'_>, address: u64, length: u64) {
        let mut bytes = [0u8; ADDRESS];
        let length = (length as usize).min(ADDRESS);
        let read = sys::read_memory(call.pid, address, &mut bytes[..length]);
        if read.is_ok() && is_outside(&bytes) {
            self.noted = Noted::Address(bytes);
            // The first is told at once, because programs keep trying for minutes.
            if !std::mem::replace(&mut self.has_told_address, true) {
                Message::Address { bytes: &bytes }.send(&self.plan.report);
            }
        }
    }

    /// `socketcall` keeps the arguments of `connect` and `sendto` in memory.
    fn note_multiplexed(&mut self, call: &Call<'_>) {
        const CONNECT: u64 = 3;
        let mut bytes = [0u8; 24];
        let first = if call.arg(0) == CONNECT { 1 } else { 4 };
        let wanted = 4 * (first + 2);
        if sys::read_memory(call.pid, call.arg(1), &mut bytes[..wanted]).is_err() {
            return;
        }
        let word = |n: usize| {
            let at = 4 * n;
            let word = bytes.get(at..at + 4).and_then(|word| word.try_into().ok());
            word.map_or(0, |word| u64::from(u32::from_ne_bytes(word)))
        };
        self.note_address(call, word(first), word(first + 1));
    }

    fn clock(&self, form: Clock, call: &Call<'_>) -> Result<Answer, Errno> {
        let (number, address) = match form {
            Clock::Nanoseconds | Clock::WideNanoseconds => (call.arg(0) as u32, call.arg(1)),
            Clock::Seconds | Clock::Microseconds => (libc::CLOCK_REALTIME as u32, call.arg(0)),
        };
        let [seconds, nanoseconds] = sys::clock(number)?;
        let time = clock::Time { seconds: seconds + i64::from(self.plan.clock_ahead), nanoseconds };
        // The time zone of the kernel, which nobody has set.
        if form == Clock::Microseconds && call.arg(1) != 0 {
            call.write(call.arg(1), &[0; 8])?;
        }
        if address != 0 {
            call.write(address, time.tell(form, call.narrow).as_bytes())?;
        }
        Ok(Answer::Value(if form == Clock::Seconds { time.seconds } else { 0 }))
    }

    /// What is no directory the kernel refuses by itself.
    fn entries(&mut self, wide: bool, call: &Call<'_>) -> Result<Answer, Errno> {
        if self.plan.disk_order {
            return Ok(Answer::Continue);
        }
        let fd = sys::descriptor_of(call.pid, call.arg(0) as i32)?;
        let stat = fstat(&fd)?;
        // Init sees there what the command must not, and the order is the same everywhere.
        if stat.st_dev == self.owners.proc_device {
            return Ok(Answer::Continue);
        }
        let form = match (wide, call.narrow) {
            (true, _) => Form::Wide,
            (false, narrow) => Form::Old { word: if narrow { 4 } else { 8 } },
        };
        let room = call.arg(2) as u32 as usize;
        let list = match self.listing.next(fd.as_fd(), &stat, form, room, self.plan.reversed_directories) {
            Err(Errno::BADF | Errno::NOTDIR | Errno::SPIPE) => return Ok(Answer::Continue),
            list => list?,
        };
        if !list.is_empty() {
            call.write(call.arg(1), list)?;
        }
        Ok(Answer::Value(list.len() as i64))
    }

    /// Open the file that a call names, and be sure that it was this process that named it.
    fn open(&self, call: &Call<'_>, named: FileArguments) -> Result<OwnedFd, Errno> {
        let mut path = [0u8; 4096];
        let flags = named.flags.map_or(0, |n| call.arg(n) as i32);
        let follow = match named.follow {
            true => flags & libc::AT_SYMLINK_NOFOLLOW == 0,
            false => flags & libc::AT_SYMLINK_FOLLOW != 0,
        };
        let may_be_empty = named.path.is_none() || flags & libc::AT_EMPTY_PATH != 0;
        let path = match named.path.map(|n| call.arg(n)) {
            None => c"",
            Some(0) if may_be_empty => c"",
            Some(address) => call.read_path(address, &mut path)?,
        };
        let dir = named.dir.map_or(owners::CWD, |n| call.arg(n) as i32);
        let opened = owners::open(self.proc, call.pid, &File { dir, path, follow, may_be_empty })?;
        // The number of a process that has died may by now be another's.
        if sys::notice_is_valid(call.listener, call.id) { Ok(opened) } else { Err(Errno::SRCH) }
    }

    fn chown(&mut self, call: &Call<'_>, file: FileArguments, ids: usize, narrow: bool) -> Result<(), Errno> {
        let id = |raw: u64| match (narrow, raw as u32) {
            (true, raw) if raw & 0xffff == 0xffff => NOT_GIVEN,
            (true, raw) => raw & 0xffff,
            (false, raw) => raw,
        };
        let change = Change { uid: id(call.arg(ids)), gid: id(call.arg(ids + 1)) };
        let file = self.open(call, file)?;
        self.owners.change(file, change)
    }

    /// A new file that has setuid or setgid from the start, which the first write would take away.
    /// If it exists, the permissions do not count.
    fn create(
        &mut self,
        call: &Call<'_>,
        file: FileArguments,
        flags: i32,
        mode: u32,
    ) -> Result<Answer, Errno> {
        if self.open(call, file).is_ok() {
            return self.change(call, &[(file, Need::Write)]);
        }
        let dir = self.open_directory(call, file)?;
        self.owners.may_change_names(&dir, None)?;
        let mut buffer = [0u8; 4096];
        let path = call.read_path(file.path.map_or(0, |n| call.arg(n)), &mut buffer)?.to_bytes();
        let mut name: Text<256> = Text::new();
        name.push(path.rsplit(|&byte| byte == b'/').next().unwrap_or(path));
        let open_flags = OFlags::from_bits_retain(flags as u32) | OFlags::EXCL | OFlags::CLOEXEC;
        let plain = Mode::from_raw_mode(mode & !SPECIAL & !self.owners.umask_of(call.pid));
        let made = openat(&dir, name.as_c_str(), open_flags, plain)?;
        let noted = rustix::io::fcntl_dupfd_cloexec(&made, 0)?;
        self.owners.change_mode(noted, fstat(&made)?.st_mode & 0o777 | mode & SPECIAL)?;
        sys::answer_with_file(call.listener, call.id, &made, flags & libc::O_CLOEXEC != 0)?;
        Ok(Answer::Given)
    }

    /// The kernel's answer is right for what is the command's own, and for what it cannot find.
    fn stat(&self, call: &Call<'_>, file: FileArguments, to: usize, wide: bool) -> Result<Answer, Errno> {
        let file = match self.open(call, file) {
            Ok(file) => file,
            Err(errno @ (Errno::MFILE | Errno::NFILE | Errno::NOMEM)) => return Err(errno),
            Err(_) => return Ok(Answer::Continue),
        };
        let Ok(stat) = fstat(&file) else { return Ok(Answer::Continue) };
        if self.plan.private {
            self.owners.may_reach(&file, &stat)?;
        }
        let seen = self.owners.of(&file, &stat);
        let is_own =
            seen == (ApparentFile { uid: self.plan.uid, gid: self.plan.gid, special: 0 }) && stat.st_uid == 0;
        let shift = self
            .shift()
            .filter(|shift| shift.recent.contains(&stat.st_ctime) && stat.st_dev != self.owners.proc_device);
        let device = if self.plan.devices { stat::Device::of(&file, &stat) } else { None };
        if shift.is_none() && device.is_none() && (is_own || !self.plan.rootless && seen.special == 0) {
            return Ok(Answer::Continue);
        }
        let layout = match (to, call.narrow, wide) {
            (4, _, _) => Layout::Extended { mask: call.arg(3) as u32 },
            (_, false, _) => Layout::Wide,
            (_, true, true) => Layout::Narrow64,
            (_, true, false) => Layout::Narrow,
        };
        call.write(call.arg(to), stat::describe(&file, layout, seen, shift.as_ref(), device)?.as_bytes())?;
        Ok(Answer::Value(0))
    }

    fn shift(&self) -> Option<stat::Shift> {
        let seconds = Some(i64::from(self.plan.clock_ahead)).filter(|seconds| *seconds != 0)?;
        let [now, _] = sys::clock(libc::CLOCK_REALTIME as u32).ok()?;
        Some(stat::Shift { recent: self.plan.first_run..=now, seconds })
    }

    /// What the command's user may not do fails here; the rest is the kernel's.
    fn change(&mut self, call: &Call<'_>, names: &[(FileArguments, Need)]) -> Result<Answer, Errno> {
        for &(named, need) in names {
            let value = match need {
                Need::Open { flags: n } | Need::Times { given: n } | Need::Access { mode: n } => call.arg(n),
                _ => 0,
            };
            let makes = match need {
                Need::Make | Need::Name | Need::Create => true,
                Need::Open { .. } => value & libc::O_CREAT as u64 != 0,
                _ => false,
            };
            match self.open(call, named) {
                Ok(file) => {
                    self.owners.may(&file, need, value)?;
                    if matches!(need, Need::Take | Need::Link) {
                        self.owners.keep(file)?;
                    }
                }
                Err(Errno::NOENT) if makes && self.plan.uid != 0 => {
                    let dir = self.open_directory(call, named)?;
                    self.owners.may_change_names(&dir, None)?;
                }
                // The kernel finds the same, or knows better.
                Err(_) => {}
            }
        }
        Ok(Answer::Continue)
    }

    /// The directory in which a call is about to make a name.
    fn open_directory(&self, call: &Call<'_>, named: FileArguments) -> Result<OwnedFd, Errno> {
        let mut buffer = [0u8; 4096];
        let path = call.read_path(named.path.map_or(0, |n| call.arg(n)), &mut buffer)?.to_bytes();
        let path = path.strip_suffix(b"/").unwrap_or(path);
        let mut above: Text<4096> = Text::new();
        match path.iter().rposition(|&byte| byte == b'/') {
            None => above.push(b"."),
            Some(end) => above.push(&path[..end.max(1)]),
        };
        let dir = named.dir.map_or(owners::CWD, |n| call.arg(n) as i32);
        let file = File { dir, path: above.as_c_str(), follow: true, may_be_empty: false };
        owners::open(self.proc, call.pid, &file)
    }
}

impl Call<'_> {
    /// 32-bit programs leave the upper halves undefined.
    fn arg(&self, n: usize) -> u64 {
        let value = self.args.get(n).copied().unwrap_or(0);
        if self.narrow { value & 0xffff_ffff } else { value }
    }

    /// The process whose priority is meant. The caller stands in for a process group or a user.
    fn priority_target(&self) -> u32 {
        const PRIO_PROCESS: u32 = 0;
        match (self.arg(0) as u32, self.arg(1) as u32) {
            (PRIO_PROCESS, pid @ 1..) => pid,
            _ => self.pid,
        }
    }

    /// Writes all of a result into the calling process.
    fn write(&self, address: u64, bytes: &[u8]) -> Result<(), Errno> {
        if sys::write_memory(self.pid, address, bytes) == Ok(bytes.len()) {
            Ok(())
        } else {
            Err(Errno::FAULT)
        }
    }

    /// A string of the calling process.
    fn read_path<'b>(&self, address: u64, into: &'b mut [u8; 4096]) -> Result<&'b std::ffi::CStr, Errno> {
        // Up to the end of its page first: the next may not be mapped.
        let to_page_end = 4096 - (address as usize & 4095);
        let first = sys::read_memory(self.pid, address, &mut into[..to_page_end])?;
        if !into[..first].contains(&0) && first == to_page_end {
            let _ = sys::read_memory(self.pid, address + first as u64, &mut into[first..]);
        }
        std::ffi::CStr::from_bytes_until_nul(into).map_err(|_| Errno::NAMETOOLONG)
    }

    /// What `getgroups` writes: numbers of 4 bytes, or of 2.
    fn groups(&self, groups: &[Gid], narrow: bool) -> Result<Answer, Errno> {
        let count = groups.len() as i32;
        match self.arg(0) as i32 {
            0 => return Ok(Answer::Value(count.into())),
            room if room < count => return Err(Errno::INVAL),
            _ => {}
        }
        let size = if narrow { 2 } else { 4 };
        for (n, group) in groups.iter().enumerate() {
            self.write(self.arg(1) + (n * size) as u64, &group.as_raw().to_le_bytes()[..size])?;
        }
        Ok(Answer::Value(count.into()))
    }

    /// What `sched_getaffinity` writes: a bit for each processor the command is to see.
    fn processors(&self, count: u32) -> Result<Answer, Errno> {
        let mut mask = [0u8; 128];
        for n in 0..(count as usize).min(8 * mask.len()) {
            mask[n / 8] |= 1 << (n % 8);
        }
        let word = if self.narrow { 4 } else { 8 };
        let needed = (count as usize).div_ceil(64) * 8;
        let offered = self.arg(1) as usize;
        if !offered.is_multiple_of(word) || offered * 8 < count as usize {
            return Err(Errno::INVAL);
        }
        let length = needed.min(offered);
        self.write(self.arg(2), &mask[..length])?;
        Ok(Answer::Value(length as i64))
    }
}

/// Whether a `struct sockaddr` means a machine other than this one, or asks for a name
/// (which resolvers send to this machine when nobody told them better).
fn is_outside(address: &[u8; ADDRESS]) -> bool {
    let family = i32::from(u16::from_ne_bytes([address[0], address[1]]));
    let port = u16::from_be_bytes([address[2], address[3]]);
    const NAME_SERVICE: u16 = 53;
    // Java reaches IPv4 addresses through IPv6 sockets, as ::ffff:127.0.0.1.
    const MAPPED: [u8; 12] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff];
    let is_local = |ipv4: &[u8]| ipv4[0] == 127 || ipv4 == [0; 4];
    let local = match family {
        libc::AF_INET => is_local(&address[4..8]),
        libc::AF_INET6 if address[8..20] == MAPPED => is_local(&address[20..24]),
        libc::AF_INET6 => address[8..23] == [0; 15] && address[23] <= 1,
        _ => return false,
    };
    !local || port == NAME_SERVICE
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_outside_are_told_from_those_inside() {
        let v4 = |ip: [u8; 4], port: u16| {
            let mut address = [0u8; ADDRESS];
            address[0] = libc::AF_INET as u8;
            address[2..4].copy_from_slice(&port.to_be_bytes());
            address[4..8].copy_from_slice(&ip);
            address
        };
        let v6 = |ip: [u8; 16]| {
            let mut address = [0u8; ADDRESS];
            address[0] = libc::AF_INET6 as u8;
            address[8..24].copy_from_slice(&ip);
            address
        };
        let mut loopback = [0; 16];
        loopback[15] = 1;
        let mut other = loopback;
        other[0] = 0x20;
        let mapped = |ip: [u8; 4]| v6(std::net::Ipv4Addr::from(ip).to_ipv6_mapped().octets());
        let cases = [
            (v4([192, 0, 2, 1], 80), true),
            (v4([127, 0, 0, 1], 8080), false),
            (v4([0, 0, 0, 0], 8080), false),
            (v4([127, 0, 0, 53], 53), true),
            (v6(loopback), false),
            (v6([0; 16]), false),
            (v6(other), true),
            (mapped([127, 0, 0, 1]), false),
            (mapped([192, 0, 2, 1]), true),
            ([1; ADDRESS], false),
        ];
        for (address, outside) in cases {
            assert_eq!(is_outside(&address), outside, "{address:?}");
        }
    }
}
