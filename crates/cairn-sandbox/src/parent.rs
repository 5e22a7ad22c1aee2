//! Ending a process when its parent dies.

use std::os::fd::AsFd;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;
use rustix::process::{Signal, set_parent_process_death_signal};

/// Asks for `signal` when the parent dies. Does not allocate, so it is safe after `fork`.
///
/// A parent that has already died sends no signal, but has closed its end of `channel`,
/// a pipe or socket. The error is then [`Errno::PIPE`].
pub fn end_with_parent(signal: Signal, channel: impl AsFd) -> Result<(), Errno> {
    set_parent_process_death_signal(Some(signal))?;
    let mut fds = [PollFd::new(&channel, PollFlags::empty())];
    poll(&mut fds, Some(&Timespec::default()))?;
    if fds[0].revents().intersects(PollFlags::HUP | PollFlags::ERR) {
        return Err(Errno::PIPE);
    }
    Ok(())
}
