//! What people's archives may say and layers may not: names in any spelling, sparse files.

use std::io::{self, Read};

use std::collections::BTreeMap;

/// Most runs of data that one sparse file may have.
const MAX_RUNS: usize = 1 << 20;

/// `./a//b/../c` as `a/c`, as every other tar reads it; also `/a/c`. `None` if it leads out of the
/// archive. Empty is the place where the archive is unpacked.
pub fn clean(name: &[u8]) -> Option<Vec<u8>> {
    let mut parts: Vec<&[u8]> = Vec::new();
    for part in name.split(|byte| *byte == b'/') {
        match part {
            b"" | b"." => {}
            // Above an absolute name is nothing.
            b".." if parts.pop().is_none() && name.first() != Some(&b'/') => return None,
            b".." => {}
            part => parts.push(part),
        }
    }
    Some(parts.join(&b'/'))
}

/// A sparse file as GNU tar keeps it in PAX archives: runs of data, zeros between them.
///
/// ```text
/// GNU.sparse.major=1      the data begins with the runs: COUNT OFFSET LENGTH …, a line each,
///                         filled up to 512 bytes
/// GNU.sparse.map=0,512,…  the runs themselves (version 0.1)
/// ```
#[derive(Debug, Default)]
pub struct Sparse {
    /// Offset and length, in order.
    runs: Vec<(u64, u64)>,
    /// The run at hand.
    run: usize,
    /// Where in the file the next byte stands.
    at: u64,
    /// How long the file is.
    pub size: u64,
}

impl Sparse {
    /// What the records say, if they speak of a sparse file: its real name and length, and the
    /// runs if they are not in the data.
    pub fn of(records: &Records) -> Option<Result<Self, &'static str>> {
        let number = |key: &str| digits(records.get(key)?);
        let map = records.get("GNU.sparse.map");
        let size = number("GNU.sparse.realsize").or_else(|| number("GNU.sparse.size"));
        if size.is_none() && map.is_none() && !records.contains_key("GNU.sparse.major") {
            return None;
        }
        let known =
            map.is_some() || (number("GNU.sparse.major"), number("GNU.sparse.minor")) == (Some(1), Some(0));
        let Some(size) = size.filter(|_| known) else {
            return Some(Err("a sparse file in an unknown format"));
        };
        let mut sparse = Self { size, ..Self::default() };
        if let Some(map) = map {
            let numbers: Option<Vec<u64>> = map.split(|byte| *byte == b',').map(digits).collect();
            let numbers = numbers.unwrap_or_default();
            sparse.runs = numbers.chunks_exact(2).map(|pair| (pair[0], pair[1])).collect();
            if numbers.is_empty() || !numbers.len().is_multiple_of(2) {
                return Some(Err("a sparse file whose map cannot be read"));
            }
        }
        Some(Ok(sparse))
    }

    /// Whether the runs stand before the data.
    pub fn has_runs_in_data(&self) -> bool {
        self.runs.is_empty()
    }

    /// Takes the runs from the beginning of the data.
    pub fn read_runs(&mut self, mut block: impl FnMut() -> io::Result<[u8; 512]>) -> io::Result<()> {
        let bad = || io::Error::new(io::ErrorKind::InvalidData, "a sparse file whose map cannot be read");
        let mut text: Vec<u8> = Vec::new();
        let mut numbers: Vec<u64> = Vec::new();
        while numbers.first().is_none_or(|count| (numbers.len() as u64) < count.saturating_mul(2) + 1) {
            if numbers.first().is_some_and(|count| *count > MAX_RUNS as u64) {
                return Err(bad());
            }
            text.extend(block()?);
            while let Some(end) = text.iter().position(|byte| *byte == b'\n') {
                numbers.push(digits(&text[..end]).ok_or_else(bad)?);
                text.drain(..=end);
                if numbers.len() as u64 > numbers[0].saturating_mul(2) {
                    break;
                }
            }
        }
        self.runs = numbers[1..].chunks_exact(2).map(|pair| (pair[0], pair[1])).collect();
        Ok(())
    }

    /// Whether the runs are in order, within the file, and together as long as the `data`.
    pub fn fits(&self, data: u64) -> bool {
        let mut end = Some(0);
        let mut sum = Some(0);
        for (offset, length) in &self.runs {
            end = end.filter(|end| end <= offset).and_then(|_: u64| offset.checked_add(*length));
            sum = sum.and_then(|sum: u64| sum.checked_add(*length));
        }
        end.is_some_and(|end| end <= self.size) && sum == Some(data)
    }

    /// Reads the file, zeros included; `data` is asked for the runs only.
    pub fn read(&mut self, buffer: &mut [u8], mut data: impl Read) -> io::Result<usize> {
        while self.runs.get(self.run).is_some_and(|(offset, length)| self.at >= offset + length) {
            self.run += 1;
        }
        let run = self.runs.get(self.run);
        let in_run = run.is_some_and(|(offset, _)| self.at >= *offset);
        let end = match run {
            Some((offset, length)) if in_run => offset + length,
            Some((offset, _)) => *offset,
            None => self.size,
        };
        let want = usize::try_from(end - self.at).map_or(buffer.len(), |left| left.min(buffer.len()));
        let read = if in_run { data.read(&mut buffer[..want])? } else { want };
        if !in_run {
            buffer[..want].fill(0);
        }
        self.at += read as u64;
        Ok(read)
    }
}

pub(super) fn digits(text: impl AsRef<[u8]>) -> Option<u64> {
    let text = text.as_ref();
    let decimal = !text.is_empty() && text.iter().all(u8::is_ascii_digit);
    std::str::from_utf8(text).ok().filter(|_| decimal)?.parse().ok()
}

/// Seconds and nanoseconds of a PAX record such as `1000000000.25`; more digits are cut off.
pub fn time(record: &[u8]) -> Option<(i64, i64)> {
    let text = std::str::from_utf8(record).ok()?;
    let (seconds, part) = text.split_once('.').unwrap_or((text, ""));
    let nanoseconds = digits(format!("{part:0<9}").get(..9)?)?;
    Some((seconds.parse().ok()?, i64::try_from(nanoseconds).ok()?))
}

/// PAX records, and GNU's long names as if they were such.
pub(super) type Records = BTreeMap<String, Vec<u8>>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_mean_what_every_tar_takes_them_for() {
        let cases: [(&[u8], Option<&[u8]>); 8] = [
            (b"a/b", Some(b"a/b")),
            (b"./a//b/", Some(b"a/b")),
            (b"/etc/x", Some(b"etc/x")),
            (b"/../x", Some(b"x")),
            (b"a/../b", Some(b"b")),
            (b"./", Some(b"")),
            (b"../x", None),
            (b"a/../../x", None),
        ];
        for (name, expected) in cases {
            assert_eq!(clean(name).as_deref(), expected, "{}", String::from_utf8_lossy(name));
        }
    }

    #[test]
    fn times_keep_their_nanoseconds() {
        assert_eq!(time(b"12"), Some((12, 0)));
        assert_eq!(time(b"12.25"), Some((12, 250_000_000)));
        assert_eq!(time(b"12.0000000019"), Some((12, 1)));
        assert_eq!((time(b""), time(b"1.x"), time(b"1.+5")), (None, None, None));
    }
}
