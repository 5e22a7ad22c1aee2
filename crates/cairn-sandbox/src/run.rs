//! The caller's side of a run: fork, listen, and make sure that all is gone.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddr};
use std::os::fd::{AsFd, AsRawFd, BorrowedFd, OwnedFd};
use std::path::Path;
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;
use rustix::net::{AddressFamily, SocketFlags, SocketType, socketpair};
use rustix::pipe::{PipeFlags, pipe_with};
use rustix::process::{Signal, WaitId, WaitIdOptions, pidfd_send_signal, waitid};

use crate::cgroup::Group;
use crate::error::Error;
use crate::init;
use crate::mask::Mask;
use crate::outcome::{Outcome, Status, Violation};
use crate::plan::Plan;
use crate::remedy::{FIRST_STEP, is_limit};
use crate::report::{Message, Messages};
use crate::request::Request;
use crate::root::devices;
use crate::seccomp_rules::{self, InterceptedCall, Then};
use crate::step::Step;
use crate::sys::{self, Forked};
use crate::work_dir::Workplace;

/// Every run has a network namespace of its own, even one that may use the network: see [`crate::network`].
const NAMESPACES: i32 = libc::CLONE_NEWNS
    | libc::CLONE_NEWPID
    | libc::CLONE_NEWIPC
    | libc::CLONE_NEWUTS
    | libc::CLONE_NEWNET
    | libc::CLONE_NEWCGROUP;

/// Run the command of `request` and wait for its end.
///
/// When this returns, every process of the sandbox is gone and every mount with it,
/// also after an error. If the calling thread dies, they go too.
///
/// Blocks the calling thread; any number of threads may run sandboxes at once.
///
/// # Errors
///
/// [`Error`] when the command could not be started. A command that fails is an
/// [`Outcome`].
pub fn run(request: &Request) -> Result<Outcome, Error> {
    run_watched(request, &|_| {})
}

/// The same, and calls `on_network` with the address as soon as a command without a network first tries to use one.
///
/// # Errors
///
/// As for [`run`].
pub fn run_watched(request: &Request, on_network: &dyn Fn(&str)) -> Result<Outcome, Error> {
    let place = Workplace::new(&request.work, &request.mounts)?;
    let (ours, theirs) = socketpair(AddressFamily::UNIX, SocketType::SEQPACKET, SocketFlags::CLOEXEC, None)
        .map_err(refused("make a socket"))?;
    let mut plan = Plan::new(request, &place, theirs)?;
    if plan.rootless {
        check_devices()?;
        check_group(request)?;
    }
    let log = Log::new(request, &mut plan)?;
    if !request.network {
        return carry_out(plan, request, ours, log, on_network);
    }
    crate::network::serve(|socket| {
        plan.network = Some(socket);
        carry_out(plan, request, ours, log, on_network)
    })
}

fn carry_out(
    mut plan: Plan,
    request: &Request,
    ours: OwnedFd,
    mut log: Option<Log<'_>>,
    on_network: &dyn Fn(&str),
) -> Result<Outcome, Error> {
    // Kept until init is gone. Without one, init still counts.
    let group = plan.needs_group().then(|| Group::new(request.limits.processes)).flatten();
    plan.group = group.as_ref().map(|group| group.door.as_raw_fd());
    let init = start(&mut plan, &ours)?;
    // The other end must close when init ends.
    drop(plan);
    let heard = listen(&init, ours.as_fd(), request, &mut log, on_network);
    let usage = sys::usage_at_exit(&init).ok();
    let ended = waitid(WaitId::PidFd(init.as_fd()), WaitIdOptions::EXITED);
    // Now nobody is left who could write.
    while log.as_mut().is_some_and(Log::copy) {}
    take_terminal_back(request);
    let ended = match ended {
        // Whoever started us ignores SIGCHLD, and so do we: init has told all the same.
        Err(Errno::CHILD) => None,
        ended => ended.map_err(refused("wait for the sandbox"))?,
    };
    heard?.outcome(request, ended.map(|status| format!("{status:?}")), usage)
}

fn start(plan: &mut Plan, socket: &OwnedFd) -> Result<OwnedFd, Error> {
    let user = if plan.rootless || plan.maps_all_users() { libc::CLONE_NEWUSER } else { 0 };
    // No handler of the caller's may run in the copy.
    let blocked = sys::block_signals(u64::MAX);
    let forked = sys::fork_into((NAMESPACES | user) as u64);
    if let Ok(Forked::Child) = forked {
        init::main(plan);
    }
    sys::block_signals(blocked);
    match forked {
        Ok(Forked::Parent { pid, pidfd }) => {
            if plan.maps_all_users() {
                map_all_users(pid, socket).map_err(refused(Step::UserMap.words()))?;
            }
            Ok(pidfd)
        }
        Ok(Forked::Child) => unreachable!("init never returns"),
        Err(errno) => Err(refused(FIRST_STEP)(errno)),
    }
}

/// Init waits for this, and ends if the socket closes instead.
fn map_all_users(init: usize, socket: &OwnedFd) -> io::Result<()> {
    for name in ["uid_map", "gid_map"] {
        let ours = std::fs::read_to_string(format!("/proc/self/{name}"))?;
        let numbers: Vec<&str> = ours.split_whitespace().collect();
        let ranges = numbers.chunks_exact(3).map(|range| format!("{0} {0} {1}\n", range[0], range[2]));
        std::fs::write(format!("/proc/{init}/{name}"), ranges.collect::<String>())?;
    }
    Ok(rustix::io::write(socket, b"m").map(drop)?)
}

/// What init said.
#[derive(Debug, Default)]
struct Heard {
    status: Option<Status>,
    failed: Option<(Option<Step>, usize, io::Error)>,
    /// The last call or address refused.
    tried: Option<Violation>,
    /// What ended the run from outside the command.
    fatal: Option<Violation>,
    owners: BTreeMap<Vec<u8>, (u32, u32)>,
}

fn listen(
    init: &OwnedFd,
    socket: BorrowedFd<'_>,
    request: &Request,
    log: &mut Option<Log<'_>>,
    on_network: &dyn Fn(&str),
) -> Result<Heard, Error> {
    let mut heard = Heard::default();
    let mut reports = Messages::new();
    let deadline = request.limits.seconds.map(|seconds| Instant::now() + Duration::from_secs(seconds));
    loop {
        if !wait(socket, deadline, log).map_err(refused("read from the sandbox"))? {
            heard.fatal = request.limits.seconds.map(Violation::Timeout);
            // The kernel ends every process of a PID namespace when its first one dies.
            let _ = pidfd_send_signal(init, Signal::KILL);
            return Ok(heard);
        }
        match reports.next(socket) {
            Ok(Some(report)) => {
                let is_first = heard.tried.is_none();
                heard.take(report, request);
                if is_first && let Some(Violation::Network(to)) = &heard.tried {
                    on_network(to);
                }
            }
            Ok(None) => return Ok(heard),
            Err(errno) => {
                let _ = pidfd_send_signal(init, Signal::KILL);
                return Err(refused("read from the sandbox")(errno));
            }
        }
    }
}

/// Whether there is something to hear before the deadline. Meanwhile what is printed goes to
/// the log.
fn wait(socket: BorrowedFd<'_>, deadline: Option<Instant>, log: &mut Option<Log<'_>>) -> Result<bool, Errno> {
    loop {
        let left = deadline.map(|deadline| deadline.saturating_duration_since(Instant::now()));
        let timeout =
            left.map(|left| Timespec { tv_sec: left.as_secs() as i64, tv_nsec: left.subsec_nanos().into() });
        let pipe = log.as_ref().filter(|log| log.open).map_or(socket, |log| log.pipe.as_fd());
        let mut fds = [socket, pipe].map(|fd| PollFd::from_borrowed_fd(fd, PollFlags::IN));
        match poll(&mut fds, timeout.as_ref()) {
            Ok(0) => return Ok(false),
            Ok(_) if !fds[0].revents().is_empty() => return Ok(true),
            Ok(_) => {
                log.as_mut().map(Log::copy);
            }
            Err(Errno::INTR) => {}
            Err(errno) => return Err(errno),
        }
    }
}

/// What the command prints, on its way to a file that it never sees.
struct Log<'a> {
    pipe: OwnedFd,
    /// Somebody may still write.
    open: bool,
    file: &'a File,
    buffer: Vec<u8>,
    mask: Mask<'a>,
}

impl<'a> Log<'a> {
    /// The pipe's other end goes into `plan`.
    fn new(request: &'a Request, plan: &mut Plan) -> Result<Option<Log<'a>>, Error> {
        let Some(file) = request.log.as_ref().filter(|_| request.terminal.is_none()) else { return Ok(None) };
        let (pipe, end) = pipe_with(PipeFlags::CLOEXEC).map_err(refused("make a pipe for the log"))?;
        plan.output = Some(end);
        Ok(Some(Log { pipe, open: true, file, buffer: vec![0; 64 << 10], mask: Mask::new(&request.masked) }))
    }

    /// Copy what there is, and wait for it if need be; whether there may be more.
    fn copy(&mut self) -> bool {
        match rustix::io::read(&self.pipe, &mut self.buffer[..]) {
            Ok(length) => {
                self.open = length != 0;
                // A log that cannot be written, on a full disk, must not stop the command.
                let _ = self.file.write_all(&self.mask.pass(&self.buffer[..length]));
            }
            Err(Errno::INTR) => {}
            Err(_) => self.open = false,
        }
        self.open
    }
}

impl Heard {
    fn take(&mut self, report: Message<'_>, request: &Request) {
        match report {
            Message::Failed { step, index, errno } => {
                let error = io::Error::from_raw_os_error(errno);
                self.failed = Some((Step::from_number(step), index as usize, error));
            }
            Message::Owner { uid, gid, path } => {
                self.owners.insert(path.to_vec(), (uid, gid));
            }
            Message::Refused { rule } => {
                self.tried = seccomp_rules::at_index(rule).map(|rule| match rule.then {
                    Then::Ask(InterceptedCall::Device) => Violation::DeviceNode,
                    _ => Violation::SystemCall(rule.name),
                });
            }
            Message::Address { .. } if request.network => {}
            Message::Address { bytes } => self.tried = Some(Violation::Network(address(bytes))),
            Message::Left { names } => {
                let names = names.split(|&byte| byte == 0).filter(|name| !name.is_empty());
                let names = names.map(|name| String::from_utf8_lossy(name).into_owned()).collect();
                self.fatal.get_or_insert(Violation::LeftProcesses(names));
            }
            Message::ProcessLimit => {
                self.fatal = Some(Violation::ProcessLimit(request.limits.processes));
            }
            Message::TrueClock => self.fatal = Some(Violation::TrueClock),
            Message::Ended { status } => self.status = status_of(status),
        }
    }

    fn outcome(
        self,
        request: &Request,
        ended: Option<String>,
        usage: Option<(Duration, u64)>,
    ) -> Result<Outcome, Error> {
        if let Some((step, index, source)) = self.failed {
            return Err(explain(step, index, source, request));
        }
        let killed = || self.fatal.as_ref().map(|_| Status::Signal(libc::SIGKILL));
        match self.status.or_else(killed) {
            None => Err(Error::Died(ended.unwrap_or_default())),
            Some(status) => {
                let (reason, (cpu_time, memory)) = (self.fatal.or(self.tried), usage.unzip());
                Ok(Outcome { status, reason, owners: self.owners, cpu_time, memory })
            }
        }
    }
}

fn status_of(raw: i32) -> Option<Status> {
    if libc::WIFEXITED(raw) {
        return Some(Status::Exit(libc::WEXITSTATUS(raw)));
    }
    libc::WIFSIGNALED(raw).then(|| Status::Signal(libc::WTERMSIG(raw)))
}

/// A `struct sockaddr` as text.
fn address(bytes: &[u8]) -> String {
    let (ip, port): (IpAddr, _) = match (bytes, bytes.first_chunk::<24>()) {
        (&[family, _, high, low, a, b, c, d, ..], _) if i32::from(family) == libc::AF_INET => {
            ([a, b, c, d].into(), [high, low])
        }
        (_, Some(&[family, _, high, low, _, _, _, _, ref ip @ ..]))
            if i32::from(family) == libc::AF_INET6 =>
        {
            ((*ip).into(), [high, low])
        }
        _ => return "an unknown address".to_owned(),
    };
    let address = SocketAddr::new(ip, u16::from_be_bytes(port));
    if address.port() == 53 { "a name server".to_owned() } else { address.to_string() }
}

/// A step that the kernel refused.
fn refused<E: Into<io::Error>>(step: &str) -> impl FnOnce(E) -> Error {
    move |source| {
        let mut source = source.into();
        if is_limit(step, source.raw_os_error().unwrap_or_default()) {
            source = io::Error::other("a limit on namespaces is reached (user.max_*_namespaces)");
        }
        Error::Isolation { step: step.to_owned(), source }
    }
}

/// An ordinary user's sandbox has one group; files of others cannot be copied up.
fn check_group(request: &Request) -> Result<(), Error> {
    use std::os::unix::fs::MetadataExt;
    let ours = rustix::process::getegid().as_raw();
    for path in [&request.upper].into_iter().chain(&request.lower) {
        let Ok(found) = std::fs::metadata(path) else { continue };
        if found.gid() != ours && found.uid() == rustix::process::geteuid().as_raw() {
            let groups = std::fs::read_to_string("/etc/group").unwrap_or_default();
            let mut lines = groups.lines().map(|line| line.split(':'));
            let number = found.gid().to_string();
            let name = lines.find_map(|mut line| {
                let name = line.next()?;
                (line.nth(1)? == number).then(|| name.to_owned())
            });
            return Err(Error::Group { path: path.clone(), name: name.unwrap_or(number), ours });
        }
    }
    Ok(())
}

/// The failed step, in terms of the request.
fn explain(step: Option<Step>, index: usize, source: io::Error, request: &Request) -> Error {
    let target = |index: usize| request.mounts.get(index).map_or("", |mount| mount.target()).to_owned();
    match step {
        Some(Step::Network) => Error::Network(source),
        Some(Step::ProcPoint) => Error::MountPoint { path: "/proc".into(), source },
        Some(Step::DevPoint) => Error::MountPoint { path: "/dev".into(), source },
        Some(Step::MountPoint) => Error::MountPoint { path: target(index), source },
        Some(Step::Mount) => Error::Isolation { step: format!("mount {}", target(index)), source },
        Some(Step::Directory) => Error::Directory { path: request.cwd.clone(), source },
        Some(Step::Exec) => Error::Exec { program: request.argv[0].clone(), source },
        Some(Step::Layer) => {
            let path = request.lower.get(index).unwrap_or(&request.upper).clone();
            Error::Host { path, source }
        }
        Some(step) => refused(step.words())(source),
        None => Error::Isolation { step: "an unknown step".to_owned(), source },
    }
}

/// The devices that are shown to a rootless build must be what their names say: a program
/// that ran as root may have replaced /dev/null by a file.
pub(crate) fn check_devices() -> Result<(), Error> {
    use std::os::unix::fs::{FileTypeExt, MetadataExt};
    for (name, major, minor) in devices::DEVICES {
        let path = Path::new("/dev").join(name.to_str().expect("names are ASCII"));
        let found =
            std::fs::symlink_metadata(&path).map_err(|source| Error::Host { path: path.clone(), source })?;
        let device = rustix::fs::makedev(major, minor);
        if !found.file_type().is_char_device() || found.rdev() != device {
            let problem = format!(
                "not the device {major}:{minor}; root can restore it: rm {0} && mknod -m 666 {0} c {major} {minor}",
                path.display()
            );
            return Err(Error::Host { path, source: io::Error::other(problem) });
        }
    }
    Ok(())
}

/// After a command that was given the terminal, the caller is in the foreground again.
fn take_terminal_back(request: &Request) {
    if let Some(terminal) = &request.terminal {
        let blocked = sys::block_signals(u64::MAX);
        let _ = rustix::termios::tcsetpgrp(terminal, rustix::process::getpgrp());
        sys::block_signals(blocked);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As on kernels before 6.14, where root has neither ceiling.
    #[test]
    fn a_fork_bomb_is_stopped_by_a_control_group() {
        // again: mov eax, 57 (fork); syscall; jmp again
        // An ordinary user has RLIMIT_NPROC, and no group.
        if Group::new(200).is_none() {
            println!("not run: no control group can be made here");
            return;
        }
        let bomb = [0xb8, 57, 0, 0, 0, 0x0f, 0x05, 0xeb, 0xf7];
        let dir = std::env::temp_dir().join(format!("bomb-{}", std::process::id()));
        std::fs::create_dir(&dir).expect("the name is ours");
        let place = crate::probe::ProbeRoot::new(&dir).expect("temporary directories can be made");
        let program = place.0.join("root/bomb");
        std::fs::write(&program, crate::program::program(&bomb, true)).expect("it is ours");
        let mode = std::os::unix::fs::PermissionsExt::from_mode(0o755);
        std::fs::set_permissions(&program, mode).expect("it is ours");
        let mut request = Request::new(place.0.join("root"), place.0.join("upper"), place.0.join("work"));
        request.argv = vec!["/bomb".into()];
        request.limits.processes = 200;
        request.limits.seconds = Some(60);
        let workplace = Workplace::new(&request.work, &request.mounts).expect("it is ours");
        let (ours, theirs) =
            socketpair(AddressFamily::UNIX, SocketType::SEQPACKET, SocketFlags::CLOEXEC, None)
                .expect("a socket pair can always be had");
        let mut plan = Plan::new(&request, &workplace, theirs).expect("the request is sound");
        plan.pid_max = None;
        let outcome = carry_out(plan, &request, ours, None, &|_| {}).expect("the bomb starts");
        drop((workplace, place));
        std::fs::remove_dir(&dir).expect("it is empty again");
        assert_eq!(outcome.reason, Some(Violation::ProcessLimit(200)));
    }

    #[test]
    fn addresses_are_told_as_people_write_them() {
        let v4 = [2, 0, 0, 80, 192, 0, 2, 7];
        assert_eq!(address(&v4), "192.0.2.7:80");
        assert_eq!(address(&[2, 0, 0, 53, 127, 0, 0, 1]), "a name server");
        let mut v6 = [0u8; 28];
        v6[0] = 10;
        v6[3] = 99;
        v6[23] = 9;
        assert_eq!(address(&v6), "[::9]:99");
        assert_eq!(address(&[]), "an unknown address");
    }

    #[test]
    fn statuses_are_those_of_wait() {
        let cases = [
            (0, Some(Status::Exit(0))),
            (0x0700, Some(Status::Exit(7))),
            (9, Some(Status::Signal(9))),
            (0x8b, Some(Status::Signal(11))),
        ];
        for (raw, expected) in cases {
            assert_eq!(status_of(raw), expected, "{raw:#x}");
        }
    }
}
