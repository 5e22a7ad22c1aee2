//! URLs in Debian's snapshot archive, which keeps every state of the archive: `BASE/20261030T140000Z/pool/…`.

/// The base for a tree whose `mirrors.tsv` names no other.
pub const BASE: &str = "http://snapshot.debian.org/archive/debian";

/// What precedes and what follows the time stamp, if `url` has one.
pub fn split(url: &str) -> Option<(&str, &str)> {
    let is_stamp = |part: &&str| {
        part.bytes().map(|byte| if byte.is_ascii_digit() { b'0' } else { byte }).eq(*b"00000000T000000Z")
    };
    let (base, path) = url.split_once(url.split('/').find(is_stamp)?)?;
    Some((base.trim_end_matches('/'), path.trim_start_matches('/')))
}

/// The URL of the file at `pool`, which an index listed at `date`, in seconds since 1970.
#[cfg(feature = "index")]
pub fn url(base: &str, date: u64, pool: &str) -> String {
    // The archive serves its last import before the time stamp, and imports an index some time after its date.
    let stamp = cairn_core::date::hour_stamp(date + 6 * 3600);
    let archive = if pool.starts_with("pool/updates/") { "-security" } else { "" };
    format!("{}{archive}/{stamp}/{pool}", base.trim_end_matches("-security"))
}
