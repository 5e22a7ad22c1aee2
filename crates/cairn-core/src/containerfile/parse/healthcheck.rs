//! The flags of `HEALTHCHECK`.

use super::{Line, Parser};
use crate::containerfile::Error;
use crate::image::Healthcheck;

/// In the order of [`Healthcheck::numbers`].
const FLAGS: [&str; 5] = ["interval", "timeout", "start-period", "start-interval", "retries"];

pub(super) fn options(parser: &Parser<'_>, line: &Line<'_>) -> Result<Healthcheck, Error> {
    let flags = parser.flags(line, &FLAGS, &[])?;
    let mut check = Healthcheck::default();
    for (name, number) in FLAGS.into_iter().zip(&mut check.numbers) {
        let Some(word) = flags.value(name)? else { continue };
        let (value, expected) = match name {
            "retries" => (word.text.parse::<u16>().ok().map(i64::from), "a number"),
            _ => (nanoseconds(&word.text), "a duration of at least 1ms, such as 30s or 1m30s"),
        };
        *number = value
            .ok_or_else(|| parser.source.error(word.span(), format!("--{name} is not valid"), expected))?;
    }
    Ok(check)
}

/// A duration in Go's notation.
fn nanoseconds(text: &str) -> Option<i64> {
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let (mut rest, mut sum) = (if text == "0" { "" } else { text }, 0.0);
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(|c| !is_numeric(c))?);
        let (unit, after) = after.split_at(after.find(is_numeric).unwrap_or(after.len()));
        let units = [("ns", 1.0), ("us", 1e3), ("ms", 1e6), ("s", 1e9), ("m", 60e9), ("h", 3600e9)];
        sum += number.parse::<f64>().ok()? * units.iter().find(|(name, _)| *name == unit)?.1;
        rest = after;
    }
    (sum == 0.0 || (1e6..9e15).contains(&sum)).then_some(sum.round() as i64)
}
