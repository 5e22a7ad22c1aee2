//! Records of steps that have been done: `steps/KEY` holds a checksum and the value.

use std::fs::{self, File, FileTimes};
use std::io::Read;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::str::FromStr;
use std::time::{Duration, SystemTime};

use rustix::fs::OFlags;

use crate::digest::Digest;

use super::{Result, Store};

/// What every record begins with; a change of the format changes it.
const HEAD: &str = "cairn-step-1 ";

impl Store {
    /// The value stored under `key`. A damaged record counts as none.
    pub fn get_step(&self, key: &Digest) -> Result<Option<Vec<u8>>> {
        let path = self.home.join("steps").join(key.hex());
        let Some(bytes) = super::read(&path)? else { return Ok(None) };
        note_use(&path);
        Ok(unseal(&bytes).map(<[u8]>::to_vec))
    }

    /// The same for a value that was stored as its text. Other text counts as none.
    pub fn get_parsed<T: FromStr>(&self, key: &Digest) -> Result<Option<T>> {
        Ok(self.get_step(key)?.and_then(|bytes| str::from_utf8(&bytes).ok()?.parse().ok()))
    }

    /// Stores the text of `value`.
    pub fn put_text(&self, key: &Digest, value: impl ToString) -> Result<()> {
        self.put_step(key, value.to_string().as_bytes())
    }

    /// Stores `value` under `key`, replacing what was there.
    pub fn put_step(&self, key: &Digest, value: &[u8]) -> Result<()> {
        self.dirty.set()?;
        self.write_whole(&self.home.join("steps").join(key.hex()), &seal(value))
    }
}

/// Keeps the day of the last use, for `gc`: many disks are mounted so that reading does
/// not. It only matters there, so an error does not.
fn note_use(path: &Path) {
    const DAY: Duration = Duration::from_secs(24 * 60 * 60);
    let used = fs::metadata(path).and_then(|meta| meta.accessed());
    if used.is_ok_and(|used| used.elapsed().is_ok_and(|ago| ago > DAY)) {
        let now = FileTimes::new().set_accessed(SystemTime::now());
        let _ = File::open(path).and_then(|file| file.set_times(now));
    }
}

/// The value of the record at `path`, if that is whole. This does not count as using it.
pub(super) fn peek(path: &Path) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut file = File::options().read(true).custom_flags(OFlags::NOATIME.bits() as i32).open(path).ok()?;
    file.read_to_end(&mut bytes).ok()?;
    unseal(&bytes).map(<[u8]>::to_vec)
}

pub(super) fn seal(value: &[u8]) -> Vec<u8> {
    [HEAD.as_bytes(), Digest::of(value).hex().as_bytes(), b"\n", value].concat()
}

/// The value of a record, if the record is whole.
pub(super) fn unseal(bytes: &[u8]) -> Option<&[u8]> {
    let value = bytes.get(HEAD.len() + 65..)?;
    (seal(value) == bytes).then_some(value)
}
