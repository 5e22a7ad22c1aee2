//! Opening and reading files without allocating. None of them stays open in the command.

use std::ffi::CStr;
use std::os::fd::{AsFd, OwnedFd};

use rustix::fs::{Mode, OFlags, openat};
use rustix::io::Errno;

pub fn open_at(dir: impl AsFd, path: impl rustix::path::Arg, flags: OFlags) -> Result<OwnedFd, Errno> {
    openat(dir, path, flags | OFlags::CLOEXEC, Mode::empty())
}

/// A directory as a place, without the right to list it.
pub fn directory_at(dir: impl AsFd, path: &CStr) -> Result<OwnedFd, Errno> {
    open_at(dir, path, OFlags::PATH | OFlags::DIRECTORY)
}

/// Makes a file that did not exist, for writing.
pub fn create_at(dir: impl AsFd, path: &CStr, mode: u32) -> Result<OwnedFd, Errno> {
    openat(
        dir,
        path,
        OFlags::CREATE | OFlags::EXCL | OFlags::WRONLY | OFlags::CLOEXEC,
        Mode::from_raw_mode(mode),
    )
}

/// The start of a file of `/proc`, which gives all that fits in one read.
pub fn read_at<'b>(dir: impl AsFd, path: &CStr, buffer: &'b mut [u8]) -> Option<&'b [u8]> {
    let length = rustix::io::read(open_at(dir, path, OFlags::RDONLY).ok()?, &mut *buffer).ok()?;
    buffer.get(..length)
}
