//! Locks between processes; they end with the process that holds them.

use std::fs::File;
use std::io::ErrorKind;
use std::path::Path;

use rustix::fs::{FlockOperation, flock};

use super::{Result, at};

/// Whether others may hold the lock at the same time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lock {
    Shared,
    Exclusive,
}

/// Holds a lock until it is dropped.
#[derive(Debug)]
pub struct Guard {
    file: File,
}

impl Guard {
    /// Makes a shared lock exclusive. `waiting` is called if others hold it; while this
    /// waits for them it holds nothing.
    pub(super) fn exclude(&self, path: &Path, waiting: impl FnOnce()) -> Result<()> {
        match flock(&self.file, FlockOperation::NonBlockingLockExclusive) {
            Ok(()) => return Ok(()),
            Err(rustix::io::Errno::WOULDBLOCK) => waiting(),
            Err(_) => {}
        }
        wait(&self.file, path, FlockOperation::LockExclusive)
    }
}

impl Drop for Guard {
    /// Closing the file is not enough while a child that is being started has a copy of it.
    fn drop(&mut self) {
        let _ = flock(&self.file, FlockOperation::Unlock);
    }
}

/// Whether somebody may be holding the file `path` exclusively.
pub fn is_held(path: &Path) -> bool {
    match File::open(path) {
        Ok(file) => flock(&Guard { file }.file, FlockOperation::NonBlockingLockShared).is_err(),
        Err(error) => error.kind() != ErrorKind::NotFound,
    }
}

/// The exclusive lock that is the file `path`, if nobody holds it.
pub(super) fn alone(path: &Path) -> Result<Option<Guard>> {
    let file = open(path)?;
    Ok(flock(&file, FlockOperation::NonBlockingLockExclusive).is_ok().then_some(Guard { file }))
}

/// Waits for the lock that is the file `path`.
pub fn acquire(path: &Path, lock: Lock) -> Result<Guard> {
    let file = open(path)?;
    let operation = match lock {
        Lock::Shared => FlockOperation::LockShared,
        Lock::Exclusive => FlockOperation::LockExclusive,
    };
    wait(&file, path, operation)?;
    Ok(Guard { file })
}

fn open(path: &Path) -> Result<File> {
    let file = match File::options().read(true).write(true).create(true).truncate(false).open(path) {
        // Nothing can be locked out there but what has a file already.
        Err(error) if error.kind() == ErrorKind::ReadOnlyFilesystem => {
            File::open(path).or_else(|_| File::open(path.parent().unwrap_or(path)))
        }
        file => file,
    };
    file.map_err(at("open", path))
}

fn wait(file: &File, path: &Path, operation: FlockOperation) -> Result<()> {
    rustix::io::retry_on_intr(|| flock(file, operation)).map_err(at("lock", path))
}
