//! What root's build would let a `USER` do.
//!
//! On disk an ordinary user's files all belong to that user, and the kernel lets him change every
//! one. So calls that change names or files are looked at first, and refused as they would be if
//! the files belonged to whom the image says. Reading is looked at only where something is not
//! for everybody to read: most images have nothing of the kind.

use std::os::fd::OwnedFd;

use rustix::fs::{FileType, Stat, fstat};
use rustix::io::Errno;

use crate::owners::Owners;
use crate::seccomp_rules::{Need, SPECIAL};

const READ: u32 = 4;
const WRITE: u32 = 2;
const SEARCH: u32 = 1;

impl Owners<'_> {
    /// Whether the command's user, if it is not root, may do this with a file that exists, `value`
    /// being the argument that the need names.
    pub fn may(&self, file: &OwnedFd, need: Need, value: u64) -> Result<(), Errno> {
        if self.plan.uid == 0 {
            return Ok(());
        }
        let stat = fstat(file)?;
        if self.plan.private {
            self.may_reach(file, &stat)?;
        }
        match need {
            // The kernel says that it exists.
            Need::Make => Ok(()),
            Need::Name | Need::Take => self.may_change_names(&self.directory_of(file, &stat)?, Some(file)),
            Need::Link => self.may_link(file, &stat),
            Need::Open { .. } if value & libc::O_PATH as u64 != 0 => Ok(()),
            Need::Open { .. } => {
                let truncate = if value & libc::O_TRUNC as u64 != 0 { WRITE } else { 0 };
                let rights = [READ, WRITE, READ | WRITE, READ | WRITE][value as usize & 3];
                self.has(file, &stat, rights | truncate)
            }
            Need::Create | Need::Write => self.has(file, &stat, WRITE),
            Need::Times { .. } if self.of(file, &stat).uid == self.plan.uid => Ok(()),
            Need::Times { .. } if value == 0 => self.has(file, &stat, WRITE),
            Need::Times { .. } => Err(Errno::PERM),
            Need::Access { .. } => self.has(file, &stat, value as u32 & 7),
            Need::Enter => self.has(file, &stat, SEARCH),
        }
    }

    /// As with `fs.protected_hardlinks`, which every distribution sets.
    fn may_link(&self, file: &OwnedFd, stat: &Stat) -> Result<(), Errno> {
        let seen = self.of(file, stat);
        let special = (stat.st_mode | seen.special) & SPECIAL != 0;
        let plain = FileType::from_raw_mode(stat.st_mode) == FileType::RegularFile && !special;
        let ours = seen.uid == self.plan.uid;
        if ours || plain && self.has(file, stat, READ | WRITE).is_ok() { Ok(()) } else { Err(Errno::PERM) }
    }

    /// Whether the command's user has all these rights.
    fn has(&self, file: &OwnedFd, stat: &Stat, rights: u32) -> Result<(), Errno> {
        // Devices, pipes and what the kernel shows are not the image's.
        let kind = FileType::from_raw_mode(stat.st_mode);
        if !matches!(kind, FileType::RegularFile | FileType::Directory) || stat.st_dev == self.proc_device {
            return Ok(());
        }
        let seen = self.of(file, stat);
        let class = match () {
            () if seen.uid == self.plan.uid => 6,
            () if self.is_member(seen.gid) => 3,
            () => 0,
        };
        if stat.st_mode >> class & rights == rights { Ok(()) } else { Err(Errno::ACCESS) }
    }

    /// Whether names in a directory may be made, or that of a file be taken away.
    pub fn may_change_names(&self, dir: &OwnedFd, taken: Option<&OwnedFd>) -> Result<(), Errno> {
        let uid = self.plan.uid;
        if uid == 0 {
            return Ok(());
        }
        let stat = fstat(dir)?;
        self.has(dir, &stat, WRITE | SEARCH)?;
        let Some(file) = taken.filter(|_| stat.st_mode & libc::S_ISVTX != 0) else { return Ok(()) };
        // In /tmp everybody removes what is his.
        let ours = self.of(dir, &stat).uid == uid || self.of(file, &fstat(file)?).uid == uid;
        if ours { Ok(()) } else { Err(Errno::PERM) }
    }

    /// Whether every directory on the way may be searched.
    pub fn may_reach(&self, file: &OwnedFd, stat: &Stat) -> Result<(), Errno> {
        let mut dir = match self.directory_of(file, stat) {
            // A pipe, a socket, or a file whose directory was deleted.
            Err(Errno::NOENT | Errno::NOTDIR) => return Ok(()),
            other => other?,
        };
        let first = fstat(&dir)?;
        // A compiler opens hundreds of files in few directories.
        let known = &self.reached[first.st_ino as usize % self.reached.len()];
        let identity = (first.st_dev, first.st_ino);
        if known.get() == identity {
            return Ok(());
        }
        loop {
            let stat = fstat(&dir)?;
            self.has(&dir, &stat, SEARCH)?;
            let above = self.directory_of(&dir, &stat)?;
            let higher = fstat(&above)?;
            if (higher.st_dev, higher.st_ino) == (stat.st_dev, stat.st_ino) {
                known.set(identity);
                return Ok(());
            }
            dir = above;
        }
    }
}
