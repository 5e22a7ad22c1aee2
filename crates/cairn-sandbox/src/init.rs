//! Process 1 of the sandbox: builds it, starts the command, answers for it, reaps, and
//! takes everything down by ending.
//!
//! A copy of the caller, so nothing here may allocate, free, lock or panic.

use std::os::fd::{AsFd, AsRawFd, OwnedFd, RawFd};

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::CWD;
use rustix::io::{Errno, dup3};
use rustix::net::{AddressFamily, RecvFlags, SocketFlags, SocketType, socket_with, socketpair};
use rustix::pipe::{PipeFlags, pipe_with};
use rustix::process::{
    DumpableBehavior, Pid, Resource, Rlimit, Signal, WaitOptions, getrlimit, set_dumpable_behavior,
    setrlimit, umask,
};

use crate::command::{self, Handover, Word};
use crate::parent::end_with_parent;
use crate::plan::Plan;
use crate::processes;
use crate::report::Message;
use crate::root;
use crate::seccomp_notify::CallHandler;
use crate::step::{AtStep, Step, StepError};
use crate::sys;
use crate::text::Text;

const CHILD_ENDED: sys::SignalSet = 1 << (libc::SIGCHLD - 1);
/// How often a command that takes long is checked for having all the processes it may,
/// and how many such checks in a row say so before it is stopped.
const TRIAL: (i64, u32) = (250, 2);
/// The same where the kernel does not stop it at the limit, but we must.
const TRIAL_WITHOUT_CEILING: (i64, u32) = (50, 1);

/// Never returns: the sandbox lives as long as this does.
pub fn main(plan: &mut Plan) -> ! {
    if let Err(failure) = live(plan) {
        let errno = failure.errno.raw_os_error();
        Message::Failed { step: failure.step as u32, index: failure.index, errno }.send(&plan.report);
    }
    sys::exit(0)
}

fn live(plan: &mut Plan) -> Result<(), StepError> {
    // An ignored SIGCHLD would lose how the command ends.
    sys::default_signals();
    end_with_parent(Signal::KILL, &plan.report).at(Step::Watch)?;
    if let Some(group) = plan.group {
        rustix::io::write(sys::borrow(group), b"0").at(Step::Ceiling)?;
        sys::hide_control_groups().at(Step::Ceiling)?;
    }
    if let Some(caller) = &plan.network {
        crate::network::create_interface(caller.as_fd()).at(Step::Network)?;
    }
    descriptors(plan).at(Step::Descriptors)?;
    // For whoever looks at the host's processes.
    let _ = rustix::thread::set_name(c"cairn-init");
    if let Some(nice) = plan.nice {
        // Only the speed of other builds depends on it.
        let _ = rustix::process::setpriority_process(None, nice);
    }
    umask(rustix::fs::Mode::empty());
    if plan.rootless {
        root::write_file(CWD, c"/proc/self/setgroups", b"deny").at(Step::UserMap)?;
        root::write_file(CWD, c"/proc/self/gid_map", &plan.init_maps[1]).at(Step::UserMap)?;
        root::write_file(CWD, c"/proc/self/uid_map", &plan.init_maps[0]).at(Step::UserMap)?;
    }
    if plan.maps_all_users() && rustix::io::read(&plan.report, &mut [0u8; 1]) != Ok(1) {
        sys::exit(0);
    }
    loopback().at(Step::Loopback)?;
    rustix::system::sethostname(&plan.hostname).at(Step::HostName)?;
    sys::set_domain_name(b"(none)").at(Step::HostName)?;
    let needed = root::enter(plan)?;
    // Layers were opened by number and are mounted now.
    let [proc, first, made] = keep_only(needed).at(Step::Descriptors)?;
    if plan.rootless {
        plan.made = Some(made);
        // Notes of files keep them open.
        let most = getrlimit(Resource::Nofile).maximum;
        setrlimit(Resource::Nofile, Rlimit { current: most, maximum: most }).at(Step::Limits)?;
    }
    let binfmt = (!plan.interpreters.is_empty()).then(|| crate::emulation::register(&plan.interpreters));
    let _binfmt = binfmt.transpose().at(Step::Emulator)?;
    start(plan, proc, first)
}

const REPORT: RawFd = 3;

/// Close all of the caller's files but the log and the socket, which becomes 3.
fn descriptors(plan: &mut Plan) -> Result<(), Errno> {
    if let Some(output) = &plan.output {
        if plan.terminal {
            rustix::stdio::dup2_stdin(output)?;
        }
        rustix::stdio::dup2_stdout(output)?;
        rustix::stdio::dup2_stderr(output)?;
    }
    move_to(&mut plan.report, REPORT)?;
    sys::close_from(REPORT as u32 + 1, false)
}

/// Close all but these, which get the numbers behind [`REPORT`], and what is below.
fn keep_only(files: [OwnedFd; 3]) -> Result<[OwnedFd; 3], Errno> {
    let first = REPORT + 1;
    let above = |fd: &OwnedFd| rustix::io::fcntl_dupfd_cloexec(fd, first + 3);
    // Out of the way first: each may have the number of another.
    let [mut a, mut b, mut c] = [above(&files[0])?, above(&files[1])?, above(&files[2])?];
    std::mem::forget(files);
    for (fd, number) in [&mut a, &mut b, &mut c].into_iter().zip(first..) {
        move_to(fd, number)?;
    }
    sys::close_from(first as u32 + 3, false)?;
    Ok([a, b, c])
}

/// Give a descriptor this number, whatever it meant before. The old number stays open
/// (and goes with the next [`sys::close_from`]).
fn move_to(fd: &mut OwnedFd, number: RawFd) -> Result<(), Errno> {
    if fd.as_raw_fd() != number {
        let mut target = sys::own(number);
        let copied = dup3(fd.as_fd(), &mut target, rustix::io::DupFlags::CLOEXEC);
        std::mem::forget(std::mem::replace(fd, target));
        copied?;
    }
    Ok(())
}

fn loopback() -> Result<(), Errno> {
    let socket = socket_with(AddressFamily::INET, SocketType::DGRAM, SocketFlags::CLOEXEC, None)?;
    sys::net::bring_up(&socket, b"lo")
}

fn start(plan: &mut Plan, proc: OwnedFd, first: OwnedFd) -> Result<(), StepError> {
    let signals = sys::signal_fd(CHILD_ENDED).at(Step::Start)?;
    let (go_out, go) = pipe_with(PipeFlags::CLOEXEC).at(Step::Start)?;
    let (ready, ready_in) =
        socketpair(AddressFamily::UNIX, SocketType::SEQPACKET, SocketFlags::CLOEXEC, None).at(Step::Start)?;
    // Freeing them would take the allocator's lock, which another thread may have held at the fork.
    let [stack, trial_stack] = std::mem::take(&mut plan.stacks).map(Vec::leak);
    let (go_number, ready_number) = (go_out.as_raw_fd(), ready_in.as_raw_fd());
    let handover = Handover { plan, go: go_number, ready: ready_number, start: first.as_raw_fd() };
    let argument = (&raw const handover).cast_mut().cast();
    // SAFETY: stack and handover live until `watch` has seen the command end, and
    // `command::enter` keeps to the rules of this file.
    let pid = unsafe { sys::start(command::enter, stack, argument, plan.rootless) }.at(Step::Start)?;
    drop((go_out, ready_in, first));
    if plan.rootless {
        map_users(plan, &proc, pid).at(Step::CommandMap)?;
    }
    let for_init = root::own_processes(plan, &proc)?;
    root::seal_processes(&proc)?;
    let proc = for_init.unwrap_or(proc);
    // From here on the command cannot look into this process.
    set_dumpable_behavior(DumpableBehavior::NotDumpable).at(Step::Start)?;
    rustix::io::write(&go, b"g").at(Step::Start)?;
    let watch = Watch { plan, proc, signals, ready, command: pid };
    watch.until_all_ended(trial_stack);
    Ok(())
}

fn map_users(plan: &Plan, proc: &OwnedFd, pid: Pid) -> Result<(), Errno> {
    for (name, map) in [(&b"/uid_map"[..], &plan.command_maps[0]), (b"/gid_map", &plan.command_maps[1])] {
        let mut path: Text<32> = Text::new();
        path.push_number(pid.as_raw_nonzero().get() as u32).push(name);
        root::write_file(proc, path.as_c_str(), map)?;
    }
    Ok(())
}

struct Watch<'a> {
    plan: &'a Plan,
    proc: OwnedFd,
    signals: OwnedFd,
    /// Brings the filter's descriptor, or a [`Word`].
    ready: OwnedFd,
    command: Pid,
}

/// The descriptor by which the filter asks.
enum Listener {
    Expected,
    Open(OwnedFd),
    Over,
}

/// What the command's process says until it executes its program.
enum Heard {
    Listener(OwnedFd),
    Failure(Word),
}

impl Watch<'_> {
    /// Serve until no process is left, or none may be waited for any longer.
    fn until_all_ended(&self, trial_stack: &mut [u8]) {
        let mut answers = CallHandler::new(self.plan, self.proc.as_fd());
        let mut ended: Option<i32> = None;
        let mut listener = Listener::Expected;
        let mut trials = Trials::new(self.plan);
        let mut deadline = i64::MAX;
        let mut word = None;
        let mut child_ended = true;
        while !child_ended || self.reap(&mut ended) {
            let now = sys::milliseconds();
            if ended.is_some() && deadline == i64::MAX {
                deadline = now + i64::from(self.plan.grace_ms);
            }
            if now >= deadline {
                if !processes::all_wait_for_ever(self.proc.as_fd()) {
                    self.report_left(trial_stack);
                }
                break;
            }
            if now >= trials.next && trials.note(now, self.is_full(trial_stack)) {
                Message::ProcessLimit.send(&self.plan.report);
                break;
            }
            let wait = deadline.min(trials.next) - now;
            let heard;
            [child_ended, heard] = self.wait(&mut listener, wait);
            if child_ended {
                let mut record = [0u8; 128];
                let _ = rustix::io::read(&self.signals, &mut record);
            }
            match &listener {
                Listener::Expected if heard => match self.hear() {
                    Some(Heard::Listener(fd)) => {
                        // The command has begun its session by now.
                        if let Some(nice) = self.plan.nice {
                            crate::priority::set_for_session(&self.proc, self.command, nice);
                        }
                        listener = Listener::Open(fd);
                    }
                    heard => {
                        word = heard;
                        listener = Listener::Over;
                    }
                },
                Listener::Open(fd) if heard => {
                    if let Err(errno) = answers.serve(fd.as_fd()) {
                        let (step, errno) = (Step::Trace as u32, errno.raw_os_error());
                        return Message::Failed { step, index: 0, errno }.send(&self.plan.report);
                    }
                }
                _ => {}
            }
        }
        answers.report();
        // A command that ends before the first wait has left its listener unread, ahead of its failure.
        let mut unread = word.into_iter().chain(std::iter::from_fn(|| self.hear()));
        match (unread.find(|heard| matches!(heard, Heard::Failure(_))), ended) {
            (Some(Heard::Failure(Word { step, errno })), _) => {
                Message::Failed { step, index: 0, errno }.send(&self.plan.report);
            }
            (_, Some(status)) => Message::Ended { status }.send(&self.plan.report),
            (_, None) => {}
        }
    }

    /// Whether a child has ended, and whether the filter (before it is there: its
    /// descriptor) can be read, within so many milliseconds.
    fn wait(&self, listener: &mut Listener, milliseconds: i64) -> [bool; 2] {
        let other = match &*listener {
            Listener::Expected => self.ready.as_fd(),
            Listener::Open(fd) => fd.as_fd(),
            Listener::Over => self.signals.as_fd(),
        };
        let mut fds =
            [PollFd::new(&self.signals, PollFlags::IN), PollFd::from_borrowed_fd(other, PollFlags::IN)];
        let nanoseconds = milliseconds % 1000 * 1_000_000;
        let timeout = Timespec { tv_sec: milliseconds / 1000, tv_nsec: nanoseconds };
        let _ = poll(&mut fds, Some(&timeout));
        let [signalled, heard] = fds.map(|fd| fd.revents());
        // Nobody lives any more whom the filter binds: it would wake us for ever.
        if heard.contains(PollFlags::HUP) && !heard.contains(PollFlags::IN) {
            *listener = Listener::Over;
        }
        [signalled.contains(PollFlags::IN), heard.contains(PollFlags::IN)]
    }

    /// Collect every process that has ended; whether others are left.
    fn reap(&self, ended: &mut Option<i32>) -> bool {
        loop {
            match rustix::process::wait(WaitOptions::NOHANG) {
                Ok(Some((pid, status))) if pid == self.command => *ended = Some(status.as_raw()),
                Ok(Some(_)) | Err(Errno::INTR) => {}
                Ok(None) => return true,
                Err(_) => return false,
            }
        }
    }

    /// What the command's process has said, if anything.
    fn hear(&self) -> Option<Heard> {
        let mut bytes = [0u8; 8];
        let (length, listener) = crate::rights::receive(self.ready.as_fd(), &mut bytes, RecvFlags::DONTWAIT)?;
        if let Some(listener) = listener {
            sys::answer_in_place(listener.as_fd());
            return Some(Heard::Listener(listener));
        }
        (length == bytes.len()).then(|| Heard::Failure(Word::from_bytes(bytes)))
    }

    /// Whether the command has all the processes it may: by their number, or because the
    /// kernel gives no more (threads count there too).
    fn is_full(&self, trial_stack: &mut [u8]) -> bool {
        let most = self.plan.processes;
        processes::count(self.proc.as_fd(), most) >= most || !sys::can_fork(trial_stack)
    }

    fn report_left(&self, trial_stack: &mut [u8]) {
        if self.is_full(trial_stack) {
            Message::ProcessLimit.send(&self.plan.report);
            return;
        }
        let mut names: Text<400> = Text::new();
        processes::names(self.proc.as_fd(), &mut names);
        Message::Left { names: names.as_bytes() }.send(&self.plan.report);
    }
}

/// Checks of the number of processes while the command runs: a fork bomb never ends by
/// itself.
struct Trials {
    /// When the next is due.
    next: i64,
    every: i64,
    /// How many have failed in a row, and how many may not.
    failed: u32,
    most: u32,
}

impl Trials {
    fn new(plan: &Plan) -> Trials {
        let without_ceiling = plan.needs_group() && plan.group.is_none();
        let (every, most) = if without_ceiling { TRIAL_WITHOUT_CEILING } else { TRIAL };
        Trials { next: sys::milliseconds() + every, every, failed: 0, most }
    }

    /// Note the result of one; whether enough have failed.
    fn note(&mut self, now: i64, failed: bool) -> bool {
        self.next = now + self.every;
        self.failed = if failed { self.failed + 1 } else { 0 };
        self.failed == self.most
    }
}
