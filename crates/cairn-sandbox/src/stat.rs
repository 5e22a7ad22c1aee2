//! What `stat` and its like say, with the owner and the permissions of root's build.
//!
//! The kernel fills its own structure; of a 32-bit caller's the fields are moved.

use std::mem::offset_of;
use std::os::fd::OwnedFd;

use rustix::fs::{Stat, getxattr, makedev};
use rustix::io::Errno;

use crate::owners::{ApparentFile, name_of};
use crate::sys;

/// How a call writes what it found.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// `struct stat` of 64-bit programs.
    Wide,
    /// `struct stat64` of 32-bit programs.
    Narrow64,
    /// `struct stat` of 32-bit programs, with 16-bit owners.
    Narrow,
    /// `struct statx`, the same for all.
    Extended { mask: u32 },
}

/// A field: where the kernel wrote it, how long; where it goes, how long.
type Field = (usize, usize, usize, usize);

const NARROW_64: &[Field] = &[
    (0, 8, 0, 8),
    (8, 8, 12, 4),
    (24, 4, 16, 4),
    (16, 8, 20, 4),
    (28, 4, 24, 4),
    (32, 4, 28, 4),
    (40, 8, 32, 8),
    (48, 8, 44, 8),
    (56, 8, 52, 4),
    (64, 8, 56, 8),
    (72, 8, 64, 4),
    (80, 8, 68, 4),
    (88, 8, 72, 4),
    (96, 8, 76, 4),
    (104, 8, 80, 4),
    (112, 8, 84, 4),
    (8, 8, 88, 8),
];

const NARROW: &[Field] = &[
    (0, 8, 0, 4),
    (8, 8, 4, 4),
    (24, 4, 8, 2),
    (16, 8, 10, 2),
    (28, 4, 12, 2),
    (32, 4, 14, 2),
    (40, 8, 16, 4),
    (48, 8, 20, 4),
    (56, 8, 24, 4),
    (64, 8, 28, 4),
    (72, 8, 32, 4),
    (80, 8, 36, 4),
    (88, 8, 40, 4),
    (96, 8, 44, 4),
    (104, 8, 48, 4),
    (112, 8, 52, 4),
];

/// What goes into the caller's memory.
#[derive(Debug)]
pub struct StatReply {
    bytes: [u8; 256],
    length: usize,
}

impl StatReply {
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes[..self.length]
    }
}

/// How a second build sees the files that it has changed: dated by its clock, and on another disk.
pub struct Shift {
    /// Times that the kernel gave. A time that a command set from its clock is ahead already.
    pub recent: std::ops::RangeInclusive<i64>,
    pub seconds: i64,
}

impl Shift {
    /// `times` and `blocks` are the offsets of 64-bit fields.
    fn apply(&self, bytes: &mut [u8], times: &[usize], blocks: usize) {
        let mut change = |at: usize, to: &dyn Fn(i64) -> i64| {
            if let Some(field) = bytes[at..].first_chunk_mut() {
                *field = to(i64::from_le_bytes(*field)).to_le_bytes();
            }
        };
        for at in times {
            change(*at, &|time| if self.recent.contains(&time) { time + self.seconds } else { time });
        }
        change(blocks, &|blocks| blocks + 8);
    }
}

/// The device that an empty file stands for.
#[derive(Debug, Clone, Copy)]
pub struct Device {
    kind: u32,
    major: u32,
    minor: u32,
}

impl Device {
    /// Reads the attribute that cairn's store gives it, such as `c:5:1`.
    pub fn of(file: &OwnedFd, stat: &Stat) -> Option<Device> {
        if stat.st_mode & libc::S_IFMT != libc::S_IFREG || stat.st_size != 0 {
            return None;
        }
        let mut value = [0u8; 32];
        let length = getxattr(name_of(file).as_c_str(), c"user.cairn.device", &mut value[..]).ok()?;
        let mut fields = std::str::from_utf8(value.get(..length)?).ok()?.split(':');
        let kind = if fields.next()? == "b" { libc::S_IFBLK } else { libc::S_IFCHR };
        Some(Device { kind, major: fields.next()?.parse().ok()?, minor: fields.next()?.parse().ok()? })
    }

    /// Replaces the kind of file in the mode at `at`.
    fn set_kind(self, bytes: &mut [u8], at: usize) {
        bytes[at + 1] = bytes[at + 1] & 0x0f | (self.kind >> 8) as u8;
    }
}

/// Describe an open file.
pub fn describe(
    file: &OwnedFd,
    layout: Layout,
    seen: ApparentFile,
    shift: Option<&Shift>,
    device: Option<Device>,
) -> Result<StatReply, Errno> {
    let mut told = StatReply { bytes: [0; 256], length: 256 };
    if let Layout::Extended { mask } = layout {
        sys::describe_more(file, mask, &mut told.bytes)?;
        put(&mut told.bytes, 20, seen.uid);
        put(&mut told.bytes, 24, seen.gid);
        told.bytes[29] |= (seen.special >> 8) as u8;
        if let Some(device) = device {
            device.set_kind(&mut told.bytes, 28);
            put(&mut told.bytes, 128, device.major);
            put(&mut told.bytes, 132, device.minor);
        }
        if let Some(shift) = shift {
            shift.apply(&mut told.bytes, &[64, 80, 96, 112], 48);
        }
        return Ok(told);
    }
    let mut wide = [0u8; 144];
    sys::describe(file, &mut wide)?;
    put(&mut wide, offset_of!(libc::stat, st_uid), seen.uid);
    put(&mut wide, offset_of!(libc::stat, st_gid), seen.gid);
    wide[offset_of!(libc::stat, st_mode) + 1] |= (seen.special >> 8) as u8;
    if let Some(device) = device {
        device.set_kind(&mut wide, offset_of!(libc::stat, st_mode));
        put(&mut wide, offset_of!(libc::stat, st_rdev), makedev(device.major, device.minor) as u32);
    }
    if let Some(shift) = shift {
        shift.apply(&mut wide, &[72, 88, 104], 64);
    }
    let (fields, length) = match layout {
        Layout::Narrow64 => (NARROW_64, 96),
        Layout::Narrow => (NARROW, 64),
        _ => (&[(0, 144, 0, 144)][..], size_of::<libc::stat>()),
    };
    for &(from, there, to, here) in fields {
        told.bytes[to..to + here].copy_from_slice(&wide[from..from + there.min(here)]);
    }
    told.length = length;
    Ok(told)
}

fn put(bytes: &mut [u8], at: usize, value: u32) {
    bytes[at..at + 4].copy_from_slice(&value.to_le_bytes());
}
