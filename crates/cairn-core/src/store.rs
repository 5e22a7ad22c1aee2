//! What has been fetched and built, kept under its hash.
//!
//! ```text
//! $CAIRN_HOME/
//!   mode               `root` or `user`: who made the store; the two never mix
//!   version            the number of this layout
//!   blobs/sha256/HEX   layers, configs, manifests
//!   trees/HEX/         unpacked files, used as overlay lower directories
//!   trees/HEX.owners   logical owners of what can have no extended attribute
//!   sums/HEX           the digest of the tree `HEX`
//!   steps/HEX          small records, each with its own checksum
//!   sources/sha256/HEX fetched files
//!   users/HEX          the path of a package tree that uses the store
//!   logs/              what commands printed
//!   locks/             one file for each named lock, and `store`
//!   claims/            the trees that builds are using: see [`Claim`]
//!   dirty/             one file for each process whose writes may not be on disk yet
//!   unchecked/         marks of what a crash of the machine can have damaged
//!   tmp/               whatever is not finished
//! ```
//!
//! Everything is written under `tmp/` and renamed when whole, so a process killed at
//! any moment leaves nothing half done outside `tmp/`, and the next one clears that. Blobs and sources are re-hashed
//! when they are opened, records carry a checksum: a flipped byte is found before it
//! is used. Trees cannot be checked that cheaply: they are compared with their sums by
//! [`Store::examine`], and once when they are needed after a crash of the machine or in a copy of the store.
//!
//! Several processes may use one store at once. [`Store::collect`] waits for all of them; a [`Removal`] spares
//! the trees that they have claimed.

mod blob;
mod claims;
mod copied;
mod dirty;
mod gc;
mod hashing;
mod identity;
mod key;
pub mod lock;
mod private;
mod references;
mod remove;
mod scratch;
mod step;
mod sum;
mod tree;
mod unchecked;
mod upgrade;
pub(crate) mod users;
mod verify;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use crate::digest::Digest;
use crate::disk;
use crate::disk::file_name;
use crate::disk::if_present;
use crate::tar;

pub use blob::BlobWriter;
pub use claims::{Claim, Removal};
pub use gc::{Freed, GcRoots};
pub use key::Key;
pub use lock::{Guard, Lock};
pub use references::mentioned;
pub use remove::remove_all;
pub use scratch::TempDir;
pub use verify::{Examined, Problem};

/// Why the store cannot do what was asked.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot {action} {path}: {source}")]
    Io { action: &'static str, path: PathBuf, source: io::Error },
    #[error("{digest} is not in the store")]
    Missing { digest: Digest },
    #[error("{path} is damaged: its content is {got}. Run cairn fsck --delete, then repeat this command")]
    Damaged { path: PathBuf, got: Digest },
    #[error("expected {expected}, got {got}")]
    WrongDigest { expected: Digest, got: Digest },
    #[error("{digest} has {size} bytes, more than {limit}")]
    TooLong { digest: Digest, size: u64, limit: u64 },
    #[error("{path}: a store made by {found} cannot be used by {wanted}")]
    Mode { path: PathBuf, found: String, wanted: &'static str },
    #[error("{path} belongs to {}, not to you", private::user(*owner))]
    Owner { path: PathBuf, owner: u32 },
    #[error("{path} was written by a newer cairn")]
    Newer { path: PathBuf },
    #[error("{path} must be upgraded, but an older cairn is using it; wait until that has ended")]
    Older { path: PathBuf },
    #[error("{path}: malformed record of owners")]
    Owners { path: PathBuf },
    #[error("layer {digest}: {source}")]
    Layer { digest: Digest, source: tar::ExtractError },
    #[error("{path}: {source}")]
    Tree { path: PathBuf, source: tar::WalkError },
}

impl Error {
    /// What to type next, if that is known.
    pub fn hint(&self) -> Option<String> {
        if let Error::Io { action: "make", .. } = self {
            return Some("export CAIRN_HOME=DIR    # a directory that you can write to".to_owned());
        }
        if let Error::Newer { .. } | Error::Older { .. } = self {
            return Some("export CAIRN_HOME=DIR    # to use another store meanwhile".to_owned());
        }
        let (Error::Owner { path, .. } | Error::Mode { path, .. }) = self else { return None };
        let root = rustix::process::geteuid().is_root();
        let usual = if root { "~root/.cache/cairn" } else { "~/.cache/cairn" };
        // The usual place may be the one that is somebody else's.
        let taken = path.components().any(|part| part.as_os_str() == ".cache");
        let other = if taken && !root { "~/cairn-store" } else { usual };
        Some(format!("export CAIRN_HOME={other}    # a store of your own"))
    }
}

type Result<T, E = Error> = std::result::Result<T, E>;

/// What every store has.
const DIRS: [&str; 9] =
    ["blobs/sha256", "trees", "sums", "steps", "sources/sha256", "logs", "locks", "dirty", "tmp"];

/// An open store. Cheap to share by reference between threads.
#[derive(Debug)]
pub struct Store {
    home: PathBuf,
    root: bool,
    /// Some things may have marks in `unchecked/`.
    doubts: bool,
    scratch: scratch::Scratch,
    /// Held while the store is open, so that `gc` removes nothing under our feet.
    users: Guard,
    /// Dropped after `users`: it looks whether anybody else is left.
    dirty: dirty::Marker,
}

impl Store {
    /// Opens the store at `home`, making it if there is none.
    pub fn open(home: &Path) -> Result<Store> {
        // Paths in the store are passed to processes with another working directory.
        let home = &std::path::absolute(home).map_err(at("find", home))?;
        let writable = private::claim(home)?;
        let root = rustix::process::geteuid().is_root();
        check_mode(home, root)?;
        if writable {
            upgrade::upgrade(home)?;
            dirty::recover(home)?;
            copied::detect(home)?;
        }
        let users = lock::acquire(&home.join("locks/store"), Lock::Shared)?;
        if writable {
            scratch::sweep(home);
        }
        let dirty = dirty::Marker::new(home);
        let scratch = scratch::Scratch::new(home, dirty.nonce());
        Ok(Store { home: home.to_owned(), root, doubts: unchecked::any(home), scratch, users, dirty })
    }

    /// The directory that holds the store.
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// True if files carry their true owners because root made them.
    pub fn is_root(&self) -> bool {
        self.root
    }

    /// How many more bytes its file system takes, if that says so.
    pub fn free_bytes(&self) -> Option<u64> {
        let disk = rustix::fs::statvfs(&self.home).ok().filter(|disk| disk.f_blocks > 0)?;
        Some(disk.f_bavail.saturating_mul(disk.f_frsize))
    }

    /// Where logs are kept; their names are up to the caller.
    pub fn logs(&self) -> PathBuf {
        self.home.join("logs")
    }

    /// Where blobs are kept, each under its hash. What is read there is unverified.
    pub fn blobs(&self) -> PathBuf {
        self.home.join("blobs/sha256")
    }

    /// Takes the lock `name` (letters, digits, `-`), waiting for whoever holds it.
    pub fn lock(&self, name: &str, lock: Lock) -> Result<Guard> {
        debug_assert!(name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'));
        lock::acquire(&self.home.join("locks").join(name), lock)
    }

    /// Whether somebody holds the lock `name` exclusively right now.
    pub fn is_locked(&self, name: &str) -> bool {
        lock::is_held(&self.home.join("locks").join(name))
    }

    /// Waits until no other process uses the store, and keeps all others out until this
    /// one is dropped. `waiting` is called if there is somebody to wait for.
    pub fn exclude(&self, waiting: impl FnOnce()) -> Result<()> {
        self.users.exclude(&self.home.join("locks/store"), waiting)
    }

    /// Waits until all that has been written is on the disk.
    pub fn sync(&self) -> Result<()> {
        self.dirty.sync()
    }
}

/// A store belongs to root or to an ordinary user for its whole life: files have their
/// true owners in the one and noted owners in the other.
fn check_mode(home: &Path, root: bool) -> Result<()> {
    let wanted = if root { "root" } else { "user" };
    let path = home.join("mode");
    let found = if_present(fs::read_to_string(&path)).map_err(at("read", &path))?.unwrap_or_default();
    // An empty one is what a crash of the machine leaves of a new store.
    if found.trim_matches(['\0', '\n']).is_empty() {
        return write_through(
            &home.join(format!("tmp/mode-{}", std::process::id())),
            &path,
            format!("{wanted}\n").as_bytes(),
        );
    }
    if found.trim() == wanted {
        Ok(())
    } else {
        Err(Error::Mode { path, found: found.trim().to_owned(), wanted })
    }
}

fn at<E: Into<io::Error>>(action: &'static str, path: &Path) -> impl FnOnce(E) -> Error {
    move |source| Error::Io { action, path: path.to_owned(), source: source.into() }
}

/// Writes a file that is there whole or not at all.
fn write_through(temporary: &Path, path: &Path, bytes: &[u8]) -> Result<()> {
    fs::write(temporary, bytes).map_err(at("write", temporary))?;
    fs::rename(temporary, path).map_err(at("write", path))
}

/// The content of a file, if there is one.
fn read(path: &Path) -> Result<Option<Vec<u8>>> {
    if_present(fs::read(path)).map_err(at("read", path))
}

/// The entries of `dir`, sorted.
fn list(dir: &Path) -> Result<Vec<PathBuf>> {
    disk::list(dir).map_err(at("list", dir))
}

/// Removes `path` and all below it, if there is anything.
fn remove(path: &Path) -> Result<()> {
    remove_all(path).map_err(at("remove", path))
}

/// The digest that a file is named by.
fn named_digest(path: &Path) -> Option<Digest> {
    Digest::from_hex(file_name(path)).ok()
}

#[cfg(test)]
mod tests;
