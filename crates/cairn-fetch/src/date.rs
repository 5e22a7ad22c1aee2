//! Dates as HTTP, apt and Debian's snapshot archive write them.

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// The seconds since 1970 of `Wed, 21 Oct 2015 07:28:00 GMT`.
pub(crate) fn parse(value: &str) -> Option<u64> {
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

/// `20151021T070000Z`: the full hour before a time in seconds since 1970.
pub(crate) fn hour_stamp(seconds: u64) -> String {
    let is_leap =
        |year: u64| year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    let (mut year, mut month, mut days) = (1970, 1, seconds / 86_400);
    loop {
        let length = match month {
            2 => 28 + u64::from(is_leap(year)),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        };
        if days < length {
            return format!("{year}{month:02}{:02}T{:02}0000Z", days + 1, seconds / 3600 % 24);
        }
        days -= length;
        (year, month) = if month == 12 { (year + 1, 1) } else { (year, month + 1) };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_survive_leap_days_and_year_ends() {
        for (text, seconds, stamp) in [
            ("Thu, 01 Jan 1970 00:00:00 GMT", 0, "19700101T000000Z"),
            ("Thu, 29 Feb 2024 00:00:01 GMT", 1_709_164_801, "20240229T000000Z"),
            ("Fri, 18 Dec 2026 17:22:15 UTC", 1_797_614_535, "20261218T170000Z"),
        ] {
            assert_eq!((parse(text), hour_stamp(seconds).as_str()), (Some(seconds), stamp));
        }
    }
}
