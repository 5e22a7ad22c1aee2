//! Debian's version numbers: `[EPOCH:]UPSTREAM[-REVISION]`.

use std::cmp::Ordering;

/// A Debian version without epoch and revision.
pub fn upstream(version: &str) -> &str {
    let version = version.split_once(':').map_or(version, |(_, rest)| rest);
    version.rsplit_once('-').map_or(version, |(upstream, _)| upstream)
}

/// A version without what Debian adds to it when it repacks an archive.
pub fn original(upstream: &str) -> &str {
    let marks = ["+dfsg", "+ds", ".dfsg", "~dfsg", "-dfsg", "~ds", "+deb", "~deb", "+nmu", "+repack", "+~"];
    if let Some((_, really)) = upstream.rsplit_once("+really") {
        return original(really);
    }
    let end = marks.iter().filter_map(|mark| upstream.find(mark)).min();
    &upstream[..end.unwrap_or(upstream.len())]
}

/// The stable release that a version or file was made for: 13 for `1.2-1+deb13u2`.
pub fn stable_release(version: &str) -> Option<u32> {
    version.split("deb").skip(1).find_map(|rest| rest.split_once('u')?.0.parse().ok())
}

/// Debian's order of versions: letters before other characters, `~` before the end,
/// digits by their number.
pub fn compare(a: &str, b: &str) -> Ordering {
    let (epoch_a, a) = epoch(a);
    let (epoch_b, b) = epoch(b);
    let revision = |version: &str| version.rsplit_once('-').map_or("0", |(_, r)| r).to_owned();
    epoch_a
        .cmp(&epoch_b)
        .then_with(|| part(upstream(a), upstream(b)))
        .then_with(|| part(&revision(a), &revision(b)))
}

fn epoch(version: &str) -> (u64, &str) {
    match version.split_once(':') {
        Some((epoch, rest)) => (epoch.parse().unwrap_or(0), rest),
        None => (0, version),
    }
}

fn part(mut a: &str, mut b: &str) -> Ordering {
    let mut order = Ordering::Equal;
    while order.is_eq() && a.len() + b.len() > 0 {
        order = next(&mut a).cmp(&next(&mut b));
    }
    order
}

/// Takes the text and the number at the start, in a form that sorts as they do. The number stays a text, so that none
/// is too large.
fn next<'a>(version: &mut &'a str) -> (Vec<i32>, usize, &'a str) {
    let (text, rest) = version.split_at(version.find(|c: char| c.is_ascii_digit()).unwrap_or(version.len()));
    *version = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    let digits = rest[..rest.len() - version.len()].trim_start_matches('0');
    let weight = |byte: u8| match byte {
        b'~' => -1,
        _ if byte.is_ascii_alphabetic() => i32::from(byte),
        _ => i32::from(byte) + 256,
    };
    (text.bytes().map(weight).chain([0]).collect(), digits.len(), digits)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_ordered_as_debian_orders_them() {
        let rising = [
            "1.0~rc1-1",
            "1.0-1",
            "1.0-1+deb12u1",
            "1.0-2",
            "1.0-10",
            "1.0a-1",
            "1.0+ds-1",
            "1.0.1-1",
            "1.9-1",
            "1.10-1",
            "20240101-1",
            "1:0.1-1",
        ];
        for (place, small) in rising.iter().enumerate() {
            assert_eq!(compare(small, small), Ordering::Equal);
            for large in &rising[place + 1..] {
                assert_eq!(compare(small, large), Ordering::Less, "{small} {large}");
                assert_eq!(compare(large, small), Ordering::Greater, "{large} {small}");
            }
        }
        assert_eq!(compare("1.0", "1.00-0"), Ordering::Equal);
    }

    #[test]
    fn what_debian_adds_is_taken_off() {
        for (version, plain, first) in [
            ("1:1.3.dfsg+really1.3.1-1+deb13u1", "1.3.dfsg+really1.3.1", "1.3.1"),
            ("2:3.8.2+dfsg-1", "3.8.2+dfsg", "3.8.2"),
            ("2.1.13-stable-1~deb13u1", "2.1.13-stable", "2.1.13-stable"),
            ("20250419", "20250419", "20250419"),
        ] {
            assert_eq!((upstream(version), original(plain)), (plain, first), "{version}");
        }
    }
}
