//! Owners without the right to give files away.
//!
//! An ordinary user's files all belong to that user. What a build means by `chown` is kept
//! beside the file: in an extended attribute of regular files and directories (overlayfs
//! copies it up with the file), in a list of [`Notes`] for symbolic links, which cannot have
//! one. The same list has the setuid and setgid bits that a command gives to a file: on disk
//! the kernel would take them away with the next write, which it does not for root.
//!
//! Whoever looks at a file is told what root's build would show ([`crate::stat`]), and may do what
//! root's build would allow ([`crate::permissions`]).

use std::cell::Cell;
use std::ffi::CStr;
use std::mem::MaybeUninit;
use std::os::fd::AsFd;
use std::os::fd::{AsRawFd, BorrowedFd, OwnedFd};

use rustix::fs::{
    AtFlags, FileType, Mode, OFlags, ResolveFlags, Stat, XattrFlags, chmod, fsetxattr, fstat, getxattr,
    openat, openat2, setxattr, statat,
};
use rustix::io::Errno;

use crate::file::{directory_at, open_at, read_at};
use crate::notes::{Note, Notes};
use crate::plan::{MountPlan, Plan, What};
use crate::report::Message;
use crate::seccomp_rules::SPECIAL;
use crate::text::Text;

/// `AT_FDCWD`, as a directory.
pub const CWD: i32 = libc::AT_FDCWD;
/// An owner or group that stays as it is.
pub const NOT_GIVEN: u32 = u32::MAX;

const OWNER: &CStr = c"user.cairn.owner";

/// Which file a call means.
#[derive(Debug)]
pub struct File<'a> {
    /// Descriptor of the calling process, or [`CWD`].
    pub dir: i32,
    pub path: &'a CStr,
    /// Follow a symbolic link at the end.
    pub follow: bool,
    /// An empty path means `dir` itself.
    pub may_be_empty: bool,
}

/// The owner and group asked for.
#[derive(Debug, Clone, Copy)]
pub struct Change {
    pub uid: u32,
    pub gid: u32,
}

/// A file as root's build would show it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApparentFile {
    pub uid: u32,
    pub gid: u32,
    /// Setuid and setgid besides those on disk.
    pub special: u32,
}

pub struct Owners<'a> {
    pub plan: &'a Plan,
    pub proc: BorrowedFd<'a>,
    /// Of `/proc`.
    pub proc_device: u64,
    /// Directories that the command's user has been found to reach.
    pub reached: [Cell<(u64, u64)>; 16],
    notes: Notes,
    /// A name has changed: what is noted of links may have been copied up.
    moved: bool,
}

/// Open the file that process `pid` means, without any right on its contents.
///
/// Init's root is the sandbox's, so that no path leads out. Links of `/proc` are not followed,
/// since they would be init's own, but for `/proc/self/fd/3`, which C libraries use for `chmod`.
pub fn open(proc: BorrowedFd<'_>, pid: u32, file: &File<'_>) -> Result<OwnedFd, Errno> {
    let number = file.path.to_bytes().strip_prefix(b"/proc/self/fd/");
    if let Some(number) = number.and_then(|number| std::str::from_utf8(number).ok()?.parse().ok()) {
        return open(proc, pid, &File { dir: number, path: c"", follow: true, may_be_empty: true });
    }
    let empty = file.path.is_empty();
    if empty && !file.may_be_empty {
        return Err(Errno::NOENT);
    }
    let absolute = file.path.to_bytes().first() == Some(&b'/');
    let mut base: Text<48> = Text::new();
    base.push_number(pid);
    match (absolute, file.dir) {
        (true, _) => base.push(b"/root"),
        (false, CWD) => base.push(b"/cwd"),
        (false, number) if number >= 0 => base.push(b"/fd/").push_number(number as u32),
        _ => return Err(Errno::BADF),
    };
    let path = OFlags::PATH | OFlags::CLOEXEC;
    let base = openat(proc, base.as_c_str(), path, Mode::empty()).map_err(|errno| match errno {
        Errno::NOENT if !absolute && file.dir != CWD => Errno::BADF,
        other => other,
    })?;
    if empty {
        return Ok(base);
    }
    let flags = if file.follow { path } else { path | OFlags::NOFOLLOW };
    // A process may have changed its root below ours.
    let inside = if absolute { ResolveFlags::IN_ROOT } else { ResolveFlags::empty() };
    openat2(base, file.path, flags, Mode::empty(), inside | ResolveFlags::NO_MAGICLINKS)
}

/// A name by which calls that take none can be given an open file.
pub fn name_of(file: impl AsFd) -> Text<48> {
    let mut name = Text::new();
    name.push(b"/proc/self/fd/").push_number(file.as_fd().as_raw_fd() as u32);
    name
}

fn can_carry(stat: &Stat) -> bool {
    matches!(FileType::from_raw_mode(stat.st_mode), FileType::RegularFile | FileType::Directory)
}

impl<'a> Owners<'a> {
    pub fn new(plan: &'a Plan, proc: BorrowedFd<'a>) -> Owners<'a> {
        let proc_device = fstat(proc).map_or(0, |stat| stat.st_dev);
        let reached = [const { Cell::new((0, 0)) }; 16];
        let mut owners = Owners { plan, proc, proc_device, reached, notes: Notes::default(), moved: false };
        for path in &plan.special {
            let path = openat(rustix::fs::CWD, path, OFlags::PATH | OFlags::NOFOLLOW, Mode::empty());
            let found = path.and_then(|file| Ok((fstat(&file)?, file)));
            let Ok((stat, file)) = found else { continue };
            let ApparentFile { uid, gid, .. } = owners.of(&file, &stat);
            let _ = owners.notes.put(file, &stat, Note { uid, gid, special: stat.st_mode & SPECIAL });
        }
        owners
    }

    /// To be called before what is noted is looked up.
    pub fn refresh(&mut self) {
        if std::mem::take(&mut self.moved) {
            self.notes.refresh();
        }
    }

    /// To be called when owners, permissions or names change.
    fn forget_reached(&self) {
        self.reached.iter().for_each(|known| known.set((0, 0)));
    }

    /// The umask of a process.
    pub fn umask_of(&self, pid: u32) -> u32 {
        let mut path: Text<48> = Text::new();
        path.push_number(pid).push(b"/status");
        let mut text = [0u8; 128];
        let text = read_at(self.proc, path.as_c_str(), &mut text)
            .and_then(|text| str::from_utf8(text).ok())
            .unwrap_or("");
        let umask = text.lines().find_map(|line| line.strip_prefix("Umask:"));
        umask.and_then(|umask| u32::from_str_radix(umask.trim(), 8).ok()).unwrap_or(0o022)
    }

    /// As root's build would show an open file.
    pub fn of(&self, file: &OwnedFd, stat: &Stat) -> ApparentFile {
        if !self.plan.rootless {
            let special =
                self.notes.find(stat).or_else(|| self.written_to(stat)).map_or(0, |note| note.special);
            return ApparentFile { uid: stat.st_uid, gid: stat.st_gid, special };
        }
        // Of the host, or of the kernel: root's there.
        if stat.st_uid != 0 {
            return ApparentFile { uid: 0, gid: 0, special: 0 };
        }
        let note = self.notes.find(stat).or_else(|| self.written_to(stat));
        let special = note.map_or(0, |note| note.special);
        let known = match can_carry(stat) {
            true => recorded(file),
            false => note.map(|note| (note.uid, note.gid)).or_else(|| self.below(file)),
        };
        let (uid, gid) = known.unwrap_or_else(|| (self.plan.uid, self.inherited(file, stat)));
        ApparentFile { uid, gid, special }
    }

    /// What is noted of a program below that has been copied up by a write.
    fn written_to(&self, stat: &Stat) -> Option<Note> {
        let program = can_carry(stat) && stat.st_mode & 0o111 != 0 && !self.plan.special.is_empty();
        program.then(|| self.notes.find_open(stat)).flatten()
    }

    /// The group of a new file: that of its directory, if that has setgid.
    fn inherited(&self, file: &OwnedFd, stat: &Stat) -> u32 {
        let group = || {
            let dir = self.directory_of(file, stat).ok()?;
            let above = fstat(&dir).ok()?;
            let inherits = above.st_mode & libc::S_ISGID != 0 && above.st_uid == 0;
            inherits.then(|| self.of(&dir, &above).gid)
        };
        group().unwrap_or(self.plan.gid)
    }

    /// The directory that an open file is in.
    pub fn directory_of(&self, file: &OwnedFd, stat: &Stat) -> Result<OwnedFd, Errno> {
        if FileType::from_raw_mode(stat.st_mode) == FileType::Directory {
            return directory_at(file, c"..");
        }
        let mut buffer = [MaybeUninit::uninit(); 4096];
        let path = self.path_of(file, &mut buffer)?;
        let end = path.iter().rposition(|&byte| byte == b'/').ok_or(Errno::NOENT)?;
        let mut above: Text<4096> = Text::new();
        above.push(&path[..end.max(1)]);
        directory_at(rustix::fs::CWD, above.as_c_str())
    }

    /// Where it is now, from the root.
    pub fn path_of<'b>(
        &self,
        file: impl AsFd,
        buffer: &'b mut [MaybeUninit<u8>; 4096],
    ) -> Result<&'b [u8], Errno> {
        let mut link: Text<48> = Text::new();
        link.push(b"self/fd/").push_number(file.as_fd().as_raw_fd() as u32);
        let (path, _) = rustix::fs::readlinkat_raw(self.proc, link.as_c_str(), buffer)?;
        Ok(path)
    }

    /// Who owns a link (or the like) of a layer below; `None` if the command made it.
    fn below(&self, file: &OwnedFd) -> Option<(u32, u32)> {
        let mut buffer = [MaybeUninit::uninit(); 4096];
        let path = self.path_of(file, &mut buffer).ok()?.strip_prefix(b"/")?;
        // What is mounted for the run begins empty, or is read-only.
        let inside = |mount: &&MountPlan| {
            let rest = path.strip_prefix(mount.target.to_bytes());
            rest.is_some_and(|rest| rest.first() == Some(&b'/'))
        };
        if let Some(mount) = self.plan.mounts.iter().rfind(inside) {
            return matches!(mount.what, What::Tree { .. }).then_some((0, 0));
        }
        let mut name: Text<4096> = Text::new();
        name.push(path);
        let upper = self.plan.made.as_ref()?;
        if statat(upper, name.as_c_str(), AtFlags::SYMLINK_NOFOLLOW).is_ok() {
            return None;
        }
        let links = &self.plan.links;
        let found = links.binary_search_by(|(link, _)| link.as_slice().cmp(path)).ok();
        Some(found.map_or((0, 0), |n| links[n].1))
    }

    /// Record a new owner, if the command's user may give it.
    pub fn change(&mut self, file: OwnedFd, change: Change) -> Result<(), Errno> {
        self.forget_reached();
        let stat = fstat(&file)?;
        let now = self.of(&file, &stat);
        self.permit(now.uid, change)?;
        let given = |new: u32, old: u32| if new == NOT_GIVEN { old } else { new };
        let (uid, gid) = (given(change.uid, now.uid), given(change.gid, now.gid));
        if !can_carry(&stat) {
            return self.notes.put(file, &stat, Note { uid, gid, special: 0 });
        }
        if FileType::from_raw_mode(stat.st_mode) == FileType::Directory {
            self.fix_groups(&file, &stat)?;
        }
        self.record(&file, uid, gid)?;
        if FileType::from_raw_mode(stat.st_mode) == FileType::RegularFile {
            return self.drop_special(file, &stat, now.special);
        }
        Ok(())
    }

    fn record(&self, file: &OwnedFd, uid: u32, gid: u32) -> Result<(), Errno> {
        let mut value: Text<24> = Text::new();
        value.push_number(uid).push(b":").push_number(gid);
        match setxattr(name_of(file).as_c_str(), OWNER, value.as_bytes(), XattrFlags::empty()) {
            // Not a file of the image, such as one in /proc: nothing to keep.
            Err(Errno::OPNOTSUPP | Errno::PERM) => Ok(()),
            other => other,
        }
    }

    /// User 0 may do all; others may give their own files to the groups they are in.
    fn permit(&self, owner: u32, change: Change) -> Result<(), Errno> {
        let plan = self.plan;
        let ours = change.uid == NOT_GIVEN || change.uid == plan.uid;
        let group = change.gid == NOT_GIVEN || self.is_member(change.gid);
        let allowed = plan.uid == 0 || owner == plan.uid && ours && group;
        if allowed { Ok(()) } else { Err(Errno::PERM) }
    }

    /// Whether the command's user is in a group.
    pub fn is_member(&self, gid: u32) -> bool {
        gid == self.plan.gid || self.plan.groups.iter().any(|group| group.as_raw() == gid)
    }

    /// For root in a user namespace, before the kernel changes the mode (if one is given) or the owner of a file.
    /// Returns whether that has been done here instead.
    pub fn note_special(&mut self, file: OwnedFd, mode: Option<u32>) -> Result<bool, Errno> {
        let stat = fstat(&file)?;
        let noted = self.of(&file, &stat).special;
        if FileType::from_raw_mode(stat.st_mode) != FileType::RegularFile
            || (noted | mode.unwrap_or(0)) & SPECIAL == 0
        {
            return Ok(false);
        }
        match mode {
            Some(mode) => self.set_mode(file, &stat, mode & 0o7777).map(|()| true),
            None => self.drop_special(file, &stat, noted).map(|()| false),
        }
    }

    /// A new owner takes setuid and setgid away, as in the kernel.
    fn drop_special(&mut self, file: OwnedFd, stat: &Stat, noted: u32) -> Result<(), Errno> {
        let mode = stat.st_mode | noted;
        let lost = if mode & libc::S_IXGRP != 0 { SPECIAL } else { libc::S_ISUID } & mode;
        if lost == 0 {
            return Ok(());
        }
        self.set_mode(file, stat, mode & !lost & 0o7777)
    }

    /// Give an open file these permissions, if the command's user may.
    pub fn change_mode(&mut self, file: OwnedFd, mode: u32) -> Result<(), Errno> {
        self.forget_reached();
        let stat = fstat(&file)?;
        if self.plan.uid != 0 && self.of(&file, &stat).uid != self.plan.uid {
            return Err(Errno::PERM);
        }
        self.set_mode(file, &stat, mode & 0o7777)
    }

    fn set_mode(&mut self, file: OwnedFd, stat: &Stat, mode: u32) -> Result<(), Errno> {
        let name = name_of(&file);
        let is_file = FileType::from_raw_mode(stat.st_mode) == FileType::RegularFile;
        if !is_file {
            if mode & libc::S_ISGID != 0 {
                self.fix_groups(&file, stat)?;
            }
            return chmod(name.as_c_str(), Mode::from_raw_mode(mode));
        }
        let now = self.of(&file, stat);
        // As the kernel: nobody gives away rights of a group that he is not in.
        let foreign = self.plan.uid != 0 && !self.is_member(now.gid);
        let mode = if foreign { mode & !libc::S_ISGID } else { mode };
        chmod(name.as_c_str(), Mode::from_raw_mode(mode & !SPECIAL))?;
        let special = mode & SPECIAL;
        if special != 0 || (stat.st_mode | now.special) & SPECIAL != 0 {
            // It may have been copied up just now.
            self.notes.refresh();
            let stat = fstat(&file)?;
            return self.notes.put(file, &stat, Note { uid: now.uid, gid: now.gid, special });
        }
        Ok(())
    }

    /// Write down the groups of what is in a directory before its own group or setgid changes:
    /// files that say nothing would follow it.
    fn fix_groups(&self, dir: &OwnedFd, stat: &Stat) -> Result<(), Errno> {
        let mut buffer = [MaybeUninit::uninit(); 4096];
        let inherits = stat.st_mode & libc::S_ISGID != 0;
        let gid = if inherits { self.of(dir, stat).gid } else { self.plan.gid };
        let mut entries =
            rustix::fs::RawDir::new(open_at(dir, c".", OFlags::RDONLY | OFlags::DIRECTORY)?, &mut buffer);
        while let Some(entry) = entries.next() {
            let entry = entry?;
            if matches!(entry.file_name().to_bytes(), b"." | b"..") {
                continue;
            }
            let file = open_at(dir, entry.file_name(), OFlags::PATH | OFlags::NOFOLLOW)?;
            let stat = fstat(&file)?;
            if can_carry(&stat) && stat.st_uid == 0 && recorded(&file).is_none() {
                self.record(&file, self.plan.uid, gid)?;
            }
        }
        Ok(())
    }

    /// Write an owner down before a file gets another place, where it would say something else.
    pub fn keep(&mut self, file: OwnedFd) -> Result<(), Errno> {
        self.moved = true;
        self.forget_reached();
        let stat = fstat(&file)?;
        let seen = self.of(&file, &stat);
        match can_carry(&stat) {
            false if stat.st_uid == 0 && (seen.uid, seen.gid) != (self.plan.uid, self.plan.gid) => {
                self.notes.put(file, &stat, Note { uid: seen.uid, gid: seen.gid, special: 0 })
            }
            true if recorded(&file).is_none() && stat.st_uid == 0 => self.record(&file, seen.uid, seen.gid),
            _ => Ok(()),
        }
    }

    /// When nothing runs any more: setuid and setgid go to the disk, owners of links to the caller.
    pub fn finish(&self) {
        let mut buffer = [MaybeUninit::uninit(); 4096];
        self.notes.each(|file, note| {
            let Ok(stat) = fstat(file) else { return };
            if can_carry(&stat) {
                let mode = (stat.st_mode & 0o7777 & !SPECIAL) | note.special;
                if mode != stat.st_mode & 0o7777 {
                    let _ = chmod(name_of(file).as_c_str(), Mode::from_raw_mode(mode));
                }
                return;
            }
            let Ok(path) = self.path_of(file, &mut buffer) else { return };
            // A pipe or a socket has no place in the image.
            if let Some(path) = path.strip_prefix(b"/").filter(|_| stat.st_nlink > 0) {
                Message::Owner { uid: note.uid, gid: note.gid, path }.send(&self.plan.report);
            }
        });
    }
}

/// Make a directory of the sandbox's own root's. Memory keeps attributes since Linux 6.6.
pub fn give_to_root(above: &OwnedFd, name: &CStr) -> Result<(), Errno> {
    match fsetxattr(
        open_at(above, name, OFlags::RDONLY | OFlags::DIRECTORY)?,
        OWNER,
        b"0:0",
        XattrFlags::empty(),
    ) {
        Err(Errno::OPNOTSUPP) => Ok(()),
        other => other,
    }
}

/// What the attribute says.
fn recorded(file: &OwnedFd) -> Option<(u32, u32)> {
    let mut value = [0u8; 24];
    let length = getxattr(name_of(file).as_c_str(), OWNER, &mut value[..]).ok()?;
    let text = std::str::from_utf8(value.get(..length)?).ok()?;
    let (uid, gid) = text.split_once(':')?;
    Some((uid.parse().ok()?, gid.parse().ok()?))
}
