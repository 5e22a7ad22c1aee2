//! How long a server may be silent, and how much it may send: for our own client, and for every program that
//! speaks to a network on our behalf.
//!
//! Those programs have no such options in common, so the kernel's counters stand in for them. A program is alive
//! while it reads, writes or grows. Whatever arrives is written somewhere or held in memory.

use cairn_core::disk::entries;
use rustix::process::{Pid, Signal, kill_process};
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, ExitStatus, Output, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{fs, io, thread};

/// The longest silence, before an answer or in the middle of it.
pub const SILENCE: Duration = Duration::from_secs(30);
/// The largest download, in bytes: 4 GiB. An endless answer ends here.
pub const MAX_BYTES: u64 = 4 << 30;
/// How the message about a silent server begins.
pub const NO_ANSWER: &str = "no answer for";

/// Less than so many bytes of input and output, or 256 times as many of memory, is only a program's own timers.
const SIGN_OF_LIFE: u64 = 4096;
/// A registry hashes an upload before it answers, at no less than this many bytes a second.
const HASHING_RATE: u64 = 16 << 20;

/// Runs a command, and ends it once it is silent for too long or has written more than `limit` bytes. It then has
/// no exit code, and its error output is the reason. `tick` is called while it runs.
pub(crate) fn watch(command: &mut Command, limit: u64, tick: &mut dyn FnMut()) -> io::Result<Output> {
    watch_for(SILENCE, command, limit, tick)
}

fn watch_for(
    silence: Duration,
    command: &mut Command,
    limit: u64,
    tick: &mut dyn FnMut(),
) -> io::Result<Output> {
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let (id, (sender, receiver)) = (child.id().cast_signed(), mpsc::channel());
    thread::spawn(move || sender.send(child.wait_with_output()));
    let (mut last, mut since) = (0, Instant::now());
    loop {
        if let Ok(output) = receiver.recv_timeout(Duration::from_millis(25)) {
            return output;
        }
        tick();
        let processes = family(id);
        // Without the counters, a busy program would pass for a silent one.
        let Some(written) = total(&processes, "io", "wchar:") else { continue };
        let memory = total(&processes, "status", "VmHWM:").unwrap_or(0) << 10;
        let activity = written + memory / 256 + total(&processes, "io", "rchar:").unwrap_or(0);
        if activity.abs_diff(last) >= SIGN_OF_LIFE {
            (last, since) = (activity, Instant::now());
        }
        let reason = if written > limit || memory > MAX_BYTES {
            format!("more than {limit} bytes: refused")
        } else if since.elapsed() > silence + Duration::from_secs(written / HASHING_RATE) {
            format!("{NO_ANSWER} {} seconds", silence.as_secs())
        } else {
            continue;
        };
        for process in processes.into_iter().filter_map(Pid::from_raw) {
            // It may have just ended.
            let _ = kill_process(process, Signal::KILL);
        }
        let status = ExitStatus::from_raw(Signal::KILL.as_raw());
        return Ok(Output { status, stdout: Vec::new(), stderr: reason.into() });
    }
}

/// A process and its descendants.
fn family(id: i32) -> Vec<i32> {
    let mut processes = vec![id];
    for task in entries(format!("/proc/{id}/task")) {
        let children = fs::read_to_string(task.join("children")).unwrap_or_default();
        processes.extend(children.split_whitespace().filter_map(|child| child.parse().ok()).flat_map(family));
    }
    processes
}

/// The sum of a counter in `/proc/ID/FILE`, if any of the processes shows it.
fn total(processes: &[i32], file: &str, key: &str) -> Option<u64> {
    let read = |id| {
        let text = fs::read_to_string(format!("/proc/{id}/{file}")).ok()?;
        text.split_once(key)?.1.split_whitespace().next()?.parse::<u64>().ok()
    };
    processes.iter().filter_map(read).reduce(|sum, one| sum + one)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(silence: u64, script: &str) -> (Option<i32>, String) {
        let mut shell = Command::new("sh");
        let output = watch_for(Duration::from_secs(silence), shell.args(["-c", script]), 1 << 20, &mut || {});
        let output = output.expect("sh starts");
        (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
    }

    #[test]
    fn a_program_is_ended_when_its_helper_is_silent_or_never_stops() {
        assert_eq!(said(0, "sleep 600; true"), (None, "no answer for 0 seconds".to_owned()));
        let ticking = "while echo; do i=0; while [ $((i += 1)) -lt 20000 ]; do :; done; done";
        assert_eq!(said(1, ticking), (None, "no answer for 1 seconds".to_owned()));
        assert_eq!(said(600, "yes >/dev/null; true"), (None, "more than 1048576 bytes: refused".to_owned()));
        assert_eq!(said(600, "echo why >&2; exit 3"), (Some(3), "why\n".to_owned()));
    }
}
