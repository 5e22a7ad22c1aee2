//! Root of a namespace that has no other user, as `unshare -r` and bubblewrap make it.
//!
//! It can give no file away, so to a build it is an ordinary user. It becomes one by name, too, in a namespace of its
//! own, and nothing else needs to know:
//!
//! ```text
//! uid_map before    0 1000 1      one user, who is called 0
//! uid_map after  1000    0 1      the same user, called 1000
//! ```

use std::fs;
use std::io;

use crate::sys;

/// The name that an ordinary user usually has.
const ORDINARY: u32 = 1000;
/// Who lacks this right cannot give root another name (Linux 5.12): CAP_SETFCAP.
const TO_RENAME: u64 = 1 << 31;

/// Makes such a root an ordinary user; does nothing for anybody else. To be called before there are threads.
///
/// Where the kernel refuses, all stays as it was, and the first build says what it cannot do.
pub fn drop_single_uid_root() {
    let is_root = rustix::process::geteuid().is_root();
    let is_alone = || fs::read_to_string("/proc/self/uid_map").is_ok_and(|map| users(&map) == 1);
    let may = || fs::read_to_string("/proc/self/status").is_ok_and(|status| rights(&status) & TO_RENAME != 0);
    if is_root && is_alone() && may() {
        let _ = leave();
    }
}

/// How many users a map has: `INSIDE OUTSIDE COUNT` on each line.
fn users(map: &str) -> u64 {
    let count = |line: &str| line.split_whitespace().nth(2)?.parse::<u64>().ok();
    map.lines().filter_map(count).sum()
}

fn rights(status: &str) -> u64 {
    let effective = status.lines().find_map(|line| line.strip_prefix("CapEff:"));
    effective.and_then(|rights| u64::from_str_radix(rights.trim(), 16).ok()).unwrap_or_default()
}

fn leave() -> io::Result<()> {
    let group = rustix::process::getegid().as_raw();
    sys::unshare_user()?;
    // Without this a group cannot be mapped; it may have been said before.
    let _ = fs::write("/proc/self/setgroups", "deny");
    fs::write("/proc/self/gid_map", format!("{ORDINARY} {group} 1\n"))?;
    fs::write("/proc/self/uid_map", format!("{ORDINARY} 0 1\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_map_of_one_user_is_a_lone_root() {
        assert_eq!(users("         0       1000          1\n"), 1);
        assert_eq!(users("0 1000 1\n1 100000 65536\n"), 65537);
        assert_eq!(users("0 0 4294967295\n"), 4_294_967_295);
        assert_eq!(rights("Name:\tx\nCapEff:\t0000000080000001\n"), TO_RENAME | 1);
    }
}
