//! Removing whatever a build can leave behind.
//!
//! Directories may forbid their owner to enter them, and be nested deeper than a path or
//! the number of open files reaches: what lies too deep is moved to the top first. No
//! symbolic link is followed, whoever else may write there.

use std::ffi::CStr;
use std::io;
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};
use std::path::Path;

use rustix::fs::{AtFlags, CWD, Dir, FileType, Mode, OFlags};
use rustix::io::Errno;

use crate::disk::set_mode;

/// Directories that are open at once.
const DEPTH: usize = 64;

/// Removes `path` and everything below it. It is no error if there is nothing.
pub fn remove_all(path: &Path) -> io::Result<()> {
    match rustix::fs::unlinkat(CWD, path, AtFlags::empty()) {
        Ok(()) | Err(Errno::NOENT) => return Ok(()),
        Err(Errno::ISDIR | Errno::PERM) => {}
        Err(error) => return Err(error.into()),
    }
    let top = open(CWD, path)?;
    let mut moved = 0;
    loop {
        let before = moved;
        empty(top.as_fd(), top.as_fd(), 0, &mut moved)?;
        if moved == before {
            break;
        }
    }
    Ok(rustix::fs::unlinkat(CWD, path, AtFlags::REMOVEDIR)?)
}

/// Removes everything in `dir`. `moved` counts the directories that came to `top`
/// because they lay too deep.
fn empty(top: BorrowedFd<'_>, dir: BorrowedFd<'_>, depth: usize, moved: &mut u64) -> io::Result<()> {
    for entry in Dir::read_from(dir)? {
        let entry = entry?;
        let name = entry.file_name();
        if matches!(name.to_bytes(), b"." | b"..") {
            continue;
        }
        if entry.file_type() != FileType::Directory {
            match rustix::fs::unlinkat(dir, name, AtFlags::empty()) {
                Ok(()) | Err(Errno::NOENT) => continue,
                // Not every file system says what an entry is.
                Err(Errno::ISDIR | Errno::PERM) if entry.file_type() == FileType::Unknown => {}
                Err(error) => return Err(error.into()),
            }
        }
        let inner = match open(dir, name) {
            // It has been moved to the top, which is being read.
            Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
            inner => inner?,
        };
        if depth == DEPTH {
            move_up(top, dir, name, moved)?;
            continue;
        }
        empty(top, inner.as_fd(), depth + 1, moved)?;
        drop(inner);
        rustix::fs::unlinkat(dir, name, AtFlags::REMOVEDIR)?;
    }
    Ok(())
}

fn move_up(top: BorrowedFd<'_>, dir: BorrowedFd<'_>, name: &CStr, moved: &mut u64) -> io::Result<()> {
    loop {
        *moved += 1;
        match rustix::fs::renameat(dir, name, top, format!("deep-{moved}")) {
            Ok(()) => return Ok(()),
            Err(Errno::NOTEMPTY | Errno::EXIST | Errno::NOTDIR) => {}
            Err(error) => return Err(error.into()),
        }
    }
}

/// Opens a directory whose entries can then be removed.
fn open(dir: impl AsFd, name: impl rustix::path::Arg + Copy) -> io::Result<OwnedFd> {
    let flags = OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let open = || rustix::fs::openat(&dir, name, flags | OFlags::RDONLY, Mode::empty());
    let opened = match open() {
        Err(Errno::ACCESS) => {
            // Its mode can only be changed by a path, and a path could be a link by now.
            let place = rustix::fs::openat(&dir, name, flags | OFlags::PATH, Mode::empty())?;
            let path = format!("/proc/self/fd/{}", std::os::fd::AsRawFd::as_raw_fd(&place));
            set_mode(path.as_ref(), 0o700)?;
            open()?
        }
        opened => opened?,
    };
    let mode = Mode::from_raw_mode(rustix::fs::fstat(&opened)?.st_mode);
    if !mode.contains(Mode::RWXU) && !rustix::process::geteuid().is_root() {
        rustix::fs::fchmod(&opened, Mode::RWXU)?;
    }
    Ok(opened)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rustix::fs::{mkdirat, openat, symlinkat};
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    fn directory(name: &str) -> std::path::PathBuf {
        let path = std::env::temp_dir().join(format!("cairn-remove-{name}-{}", std::process::id()));
        fs::create_dir(&path).expect("the name is unique");
        path
    }

    #[test]
    fn directories_nested_deeper_than_any_path_go() {
        let top = directory("deep");
        let mut dir = openat(CWD, &top, OFlags::DIRECTORY, Mode::empty()).expect("it is there");
        for _ in 0..3_000 {
            mkdirat(&dir, "d", Mode::RWXU).expect("writable");
            symlinkat("/", &dir, "link").expect("writable");
            dir = openat(&dir, "d", OFlags::DIRECTORY, Mode::empty()).expect("just made");
        }
        drop(dir);
        remove_all(&top).expect("all of it is ours");
        assert!(!top.exists());
    }

    #[test]
    fn directories_that_forbid_it_go_and_what_links_lead_to_stays() {
        let (top, kept) = (directory("closed"), directory("kept"));
        fs::write(kept.join("file"), "").expect("writable");
        for mode in [0o000, 0o100, 0o500] {
            let dir = top.join(format!("{mode}"));
            fs::create_dir_all(dir.join("inner")).expect("writable");
            std::os::unix::fs::symlink(&kept, dir.join("link")).expect("writable");
            fs::set_permissions(&dir, fs::Permissions::from_mode(mode)).expect("it is ours");
        }
        remove_all(&top).expect("all of it is ours");
        assert!(!top.exists() && kept.join("file").exists());
        remove_all(&top).expect("nothing is left to do");
        std::os::unix::fs::symlink(&kept, &top).expect("writable");
        remove_all(&top).expect("it is a link");
        assert!(kept.join("file").exists());
        remove_all(&kept).expect("it is ours");
    }
}
