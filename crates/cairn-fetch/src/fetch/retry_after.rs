//! `Retry-After`: how long a busy server wants to be left alone.
//!
//! ```text
//! Retry-After: 120                              seconds
//! Retry-After: Wed, 21 Oct 2015 07:28:00 GMT    or a time
//! ```

use std::time::{Duration, SystemTime};

/// From `now` on; `None` if the value is neither.
pub(super) fn seconds(value: &str, now: SystemTime) -> Option<Duration> {
    if let Ok(seconds) = value.trim().parse() {
        return Some(Duration::from_secs(seconds));
    }
    let then = httpdate::parse_http_date(value).ok()?;
    Some(then.duration_since(now).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_spellings_of_a_pause_are_understood() {
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(1_445_412_420);
        let seconds = |value| seconds(value, now).map(|pause| pause.as_secs());
        assert_eq!(seconds("120"), Some(120));
        assert_eq!(seconds("Wed, 21 Oct 2015 07:28:00 GMT"), Some(60));
        assert_eq!(seconds("Wed, 21 Oct 2015 07:00:00 GMT"), Some(0));
        assert_eq!(seconds("soon"), None);
    }
}
