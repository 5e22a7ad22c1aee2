//! Dates in UTC, as `person.toml`, apt and Debian's snapshot archive write them.

use alloc::format;
use alloc::string::{String, ToString};
use chrono::{DateTime, Datelike, NaiveDate, NaiveDateTime, NaiveTime};
use core::ops::RangeInclusive;
use core::str::FromStr;

/// Seconds in a day; leap seconds do not exist in Unix time.
pub const DAY: i64 = 86_400;

const YEARS: RangeInclusive<i32> = 1970..=9999;

/// A moment, in seconds since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Date(pub i64);

impl FromStr for Date {
    type Err = String;

    fn from_str(text: &str) -> Result<Date, String> {
        parse(text).ok_or_else(|| format!("`{text}` is not a date: write it as \"2027-06-30\""))
    }
}

/// `2027-06-30` as its first second. Years 1970 to 9999.
pub fn parse(text: &str) -> Option<Date> {
    let seconds = text.parse::<NaiveDate>().ok()?.and_time(NaiveTime::MIN).and_utc().timestamp();
    // Every verifier must read a key's dates alike, so only one spelling is accepted.
    if show(seconds) == text { Some(Date(seconds)) } else { None }
}

/// The day of a moment, `2027-06-30`.
pub fn show(seconds: i64) -> String {
    match DateTime::from_timestamp(seconds, 0) {
        Some(time) if YEARS.contains(&time.year()) => time.date_naive().to_string(),
        _ => format!("second {seconds}"),
    }
}

/// A moment as an image's configuration has it, `2027-06-30T07:28:00Z`.
pub fn show_moment(seconds: u32) -> String {
    let time = DateTime::from_timestamp(seconds.into(), 0).unwrap_or_default();
    time.to_rfc3339_opts(chrono::SecondsFormat::Secs, true)
}

/// The seconds since 1970 of `Wed, 21 Oct 2015 07:28:00 UTC`, a date in one of apt's Release files.
pub fn parse_release(text: &str) -> Option<u64> {
    let (_weekday, rest) = text.split_once(',')?;
    let (time, _zone) = NaiveDateTime::parse_and_remainder(rest, " %d %b %Y %H:%M:%S").ok()?;
    time.and_utc().timestamp().try_into().ok()
}

/// `20151021T070000Z`: the full hour before a time in seconds since 1970.
pub fn hour_stamp(seconds: u64) -> String {
    let time = DateTime::from_timestamp(seconds.cast_signed(), 0).unwrap_or_default();
    time.format("%Y%m%dT%H0000Z").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_ends_on_the_day_its_owner_wrote() {
        for (text, seconds) in [("1970-01-01", 0), ("2000-03-01", 951_868_800), ("2026-11-22", 1_795_305_600)]
        {
            assert_eq!(parse(text), Some(Date(seconds)));
            assert_eq!(show(seconds + 3), text);
        }
        for bad in [
            "2026-02-29",
            "2026-13-01",
            "2026-00-01",
            "2026-1-01",
            "1969-12-31",
            "2026-01-32",
            "２026-01-01",
            " 2026-01-01",
            "+10000-01-01",
        ] {
            assert_eq!(parse(bad), None, "{bad}");
        }
    }

    #[test]
    fn dates_survive_leap_days_and_year_ends() {
        for (text, seconds, stamp) in [
            ("Thu, 01 Jan 1970 00:00:00 GMT", 0, "19700101T000000Z"),
            ("Thu,  1 Jan 1970  1:00:00 +0000", 3600, "19700101T010000Z"),
            ("Thu, 29 Feb 2024 00:00:01 GMT", 1_709_164_801, "20240229T000000Z"),
            ("Fri, 18 Dec 2026 17:22:15 UTC", 1_797_614_535, "20261218T170000Z"),
        ] {
            assert_eq!((parse_release(text), hour_stamp(seconds).as_str()), (Some(seconds), stamp));
        }
    }
}
