//! `Retry-After`: how long a busy server wants to be left alone.
//!
//! ```text
//! Retry-After: 120                              seconds
//! Retry-After: Wed, 21 Oct 2015 07:28:00 GMT    or a time
//! ```

use std::time::{Duration, SystemTime, UNIX_EPOCH};

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// From `now` on; `None` if the value is neither.
pub(super) fn seconds(value: &str, now: SystemTime) -> Option<Duration> {
    if let Ok(seconds) = value.trim().parse() {
        return Some(Duration::from_secs(seconds));
    }
    let then = UNIX_EPOCH + Duration::from_secs(time(value)?);
    Some(then.duration_since(now).unwrap_or_default())
}

/// The seconds since 1970 of `Wed, 21 Oct 2015 07:28:00 GMT`.
fn time(value: &str) -> Option<u64> {
    let mut words = value.split_once(',')?.1.split_whitespace();
    let day: u64 = words.next()?.parse().ok()?;
    let name = words.next()?;
    let month = MONTHS.iter().position(|month| *month == name)? as u64;
    let year: u64 = words.next()?.parse().ok().filter(|year| (1970..10_000).contains(year))?;
    let mut clock = words.next()?.split(':').map(|part| part.parse::<u64>().ok());
    let (hour, minute, second) = (clock.next()??, clock.next()??, clock.next()??);
    // Years and months that begin in March put the leap day at their end.
    let (year, month) = if month < 2 { (year - 1, month + 10) } else { (year, month - 2) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day;
    let days = days.checked_sub(719_469)?;
    Some(((days * 24 + hour) * 60 + minute) * 60 + second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_spellings_of_a_pause_are_understood() {
        let now = UNIX_EPOCH + Duration::from_secs(1_445_412_420);
        let seconds = |value| seconds(value, now).map(|pause| pause.as_secs());
        assert_eq!(seconds("120"), Some(120));
        assert_eq!(seconds("Wed, 21 Oct 2015 07:28:00 GMT"), Some(60));
        assert_eq!(seconds("Wed, 21 Oct 2015 07:00:00 GMT"), Some(0));
        assert_eq!(seconds("soon"), None);
        assert_eq!(time("Thu, 01 Jan 1970 00:00:00 GMT"), Some(0));
        assert_eq!(time("Thu, 29 Feb 2024 00:00:01 GMT"), Some(1_709_164_801));
        assert_eq!(time("Fri, 18 Dec 2026 17:22:15 GMT"), Some(1_797_614_535));
    }
}
