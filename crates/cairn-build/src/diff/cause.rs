//! A guess at why two files differ, from the bytes around their first difference.
//!
//! `cairn reproduce` makes its second build differ in things that are easy to recognise,
//! and says in which ([`Known`]); then most guesses are certain. Two images from elsewhere
//! leave only what bytes look like.

use std::fmt;

use cairn_core::text::lossy;

/// How far around the difference is looked.
const AROUND: usize = 40;
const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// What is known to have been different on purpose; the first build's value stands first.
#[derive(Clone, Debug, Default)]
pub struct Known {
    /// Processors that a command sees.
    pub cpus: Option<(u32, u32)>,
    /// Host names inside.
    pub hostnames: Option<(String, String)>,
    /// Seconds by which the second clock is ahead.
    pub clock_ahead: Option<u32>,
    /// The number of the host's user who built the second.
    pub user: Option<u32>,
}

/// What may have got into the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A date, a time of day, or seconds since 1970.
    Time,
    /// The same lines or words in another order: of a directory, or of what runs at once.
    Order,
    /// The same lines, sorted by other rules.
    Locale,
    /// A directory of the machine.
    Path,
    /// A file name that nobody chose.
    TemporaryName,
    /// The number of processors.
    Processors,
    /// The name of the machine.
    HostName,
    /// The version of the kernel.
    Kernel,
    /// Who builds.
    User,
    /// An address in memory.
    Address,
    /// Digits or letters without any pattern.
    Random,
    /// One file goes on where the other ends.
    Length,
    /// Nothing that can be named.
    Unknown,
}

impl Cause {
    /// One word for scripts.
    pub fn word(self) -> &'static str {
        self.names().0
    }

    /// That word, and the same for a person.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Time => ("time", "the time"),
            Self::Order => ("order", "the same in another order: of a directory, or of what ran at once"),
            Self::Locale => ("locale", "the same, sorted by the rules of another locale"),
            Self::Path => ("path", "a path of the machine"),
            Self::TemporaryName => ("temporary-name", "a name made at random"),
            Self::Processors => ("processors", "the number of processors"),
            Self::HostName => ("host-name", "the name of the machine"),
            Self::Kernel => ("kernel", "the version of the kernel"),
            Self::User => ("user", "the user who builds"),
            Self::Address => ("address", "an address in memory"),
            Self::Random => ("random", "random"),
            Self::Length => ("length", "one goes on where the other ends"),
            Self::Unknown => ("unknown", "the cause is unclear"),
        }
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.names().1)
    }
}

/// Guesses from the bytes around `offset`, the first at which the two differ.
pub fn guess(a: &[u8], b: &[u8], offset: usize, known: &Known) -> Cause {
    if let Some(cause) = order(a, b) {
        return cause;
    }
    let [near_a, near_b] = [a, b].map(|bytes| around(bytes, offset, AROUND, |_| true));
    let (word_a, word_b) = (word(a, offset), word(b, offset));
    if known
        .hostnames
        .as_ref()
        .is_some_and(|(first, second)| near_a.contains(first) && near_b.contains(second))
    {
        return Cause::HostName;
    }
    if known.user.is_some_and(|user| near_b.contains(&user.to_string())) {
        return Cause::User;
    }
    if known.cpus.is_some() && known.cpus == last_number(&word_a).zip(last_number(&word_b)) {
        return Cause::Processors;
    }
    // A number in the name of a temporary file can look like seconds since 1970.
    let paths = path(&word_a, &word_b);
    if paths == Some(Cause::TemporaryName) && is_temporary(&word_a) && is_temporary(&word_b) {
        return Cause::TemporaryName;
    }
    if is_version(a, offset)
        && is_version(b, offset)
        && (about_kernels(&near_a, &word_a) || about_kernels(&near_b, &word_b))
    {
        return Cause::Kernel;
    }
    // A date that merely stands nearby explains nothing.
    let (token_a, token_b) = (token(a, offset, b""), token(b, offset, b""));
    let is_date = is_date_part(&token_a) && is_date_part(&token_b) && is_time(&near_a) && is_time(&near_b);
    let is_day = are_day_numbers(&token_a, &token_b, known)
        || is_shadow(&word_a, &token_a) && is_shadow(&word_b, &token_b);
    if is_date || is_day || is_year(&token_a) && is_year(&token_b) || binary_time(a, b, offset, known) {
        return Cause::Time;
    }
    if let Some(cause) = paths {
        return cause;
    }
    if is_address(&word_a) && is_address(&word_b) {
        return Cause::Address;
    }
    if about_hosts(&near_a, &word_a) && about_hosts(&near_b, &word_b) {
        return Cause::HostName;
    }
    let about_processors = ["cpu", "proc", "core", "thread", "job"];
    let lower = near_a.to_lowercase();
    if small(&word_a) && small(&word_b) && about_processors.iter().any(|word| lower.contains(word)) {
        return Cause::Processors;
    }
    match () {
        () if lower.contains("memtotal") => Cause::Unknown,
        () if is_random(&word_a, &word_b) || noise(a, b, offset) => Cause::Random,
        () if offset == a.len() || offset == b.len() => Cause::Length,
        () => Cause::Unknown,
    }
}

/// Whether both have the same lines, or else words, in different orders.
fn order(a: &[u8], b: &[u8]) -> Option<Cause> {
    let (a, b) = (str::from_utf8(a).ok().filter(|a| a.len() == b.len())?, str::from_utf8(b).ok()?);
    for separators in ["\n", "\n\t\x0c\r "] {
        let lists = [a, b].map(|text| Vec::from_iter(text.split(|c| separators.contains(c))));
        let [mut first, mut second] = lists.clone();
        first.sort_unstable();
        second.sort_unstable();
        if first != second {
            continue;
        }
        let [a, b] = lists.map(|list| Vec::from_iter(list.into_iter().filter(|item| !item.is_empty())));
        let is_folded = |list: &[&str]| list.is_sorted_by_key(|item| item.to_ascii_lowercase());
        // One or two items may be sorted by chance.
        let other_rules = a.len() > 2 && (a.is_sorted() && is_folded(&b) || is_folded(&a) && b.is_sorted());
        return Some(if other_rules { Cause::Locale } else { Cause::Order });
    }
    None
}

/// The bytes on both sides of `offset` that are `wanted`, at most so many on each.
fn around(bytes: &[u8], offset: usize, most: usize, wanted: impl Fn(&u8) -> bool) -> String {
    let before = bytes[..offset].iter().rev().take(most).take_while(|byte| wanted(byte)).count();
    let after = bytes[offset..].iter().take(most).take_while(|byte| wanted(byte)).count();
    lossy(&bytes[offset - before..offset + after])
}

/// The word around `offset`: up to blanks, quotes or bytes that are no characters.
fn word(bytes: &[u8], offset: usize) -> String {
    around(bytes, offset, 200, |byte| byte.is_ascii_graphic() && !b"\"'()<>{}[],;=|".contains(byte))
}

/// Whether a text says that it is a machine's name, or writes one behind a user's.
fn about_hosts(text: &str, word: &str) -> bool {
    let name = |c: char| c.is_ascii_alphanumeric() || ".-_@".contains(c);
    let text = text.to_lowercase();
    word.len() > 1
        && word.chars().all(name)
        && (word.contains('@') || ["host", "machine", "node"].iter().any(|noun| text.contains(noun)))
}

/// The number that a word ends in.
fn last_number(word: &str) -> Option<u32> {
    word.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

fn is_temporary(path: &str) -> bool {
    path.contains("/tmp/") || path.contains("/dev/shm/")
}

fn small(word: &str) -> bool {
    word.parse::<u32>().is_ok_and(|number| (1..=1024).contains(&number))
}

/// A number of 4 bytes around the difference that is a time in both files.
fn binary_time(a: &[u8], b: &[u8], offset: usize, known: &Known) -> bool {
    // One random number in six is a plausible time.
    if known.clock_ahead.is_none() && noise(a, b, offset) {
        return false;
    }
    // From 2015 to 2037.
    let recent = |time: u32| (1_420_000_000..2_145_000_000).contains(&time);
    let ahead = |first: u32, second: u32| match known.clock_ahead {
        // The second build starts when the first has ended: within a month.
        Some(ahead) => second.checked_sub(first).is_some_and(|by| by >= ahead && by - ahead < 30 * 86400),
        None => true,
    };
    (offset.saturating_sub(3)..=offset).any(|at| {
        let four = |bytes: &[u8]| -> Option<[u8; 4]> { bytes.get(at..at + 4)?.try_into().ok() };
        let (Some(a), Some(b)) = (four(a), four(b)) else { return false };
        let text = |bytes: [u8; 4]| bytes.iter().all(is_text);
        let both = |first, second| recent(first) && recent(second) && ahead(first, second);
        !(text(a) && text(b))
            && (both(u32::from_le_bytes(a), u32::from_le_bytes(b))
                || both(u32::from_be_bytes(a), u32::from_be_bytes(b)))
    })
}

/// Whether a text holds a date, a time of day, or seconds since 1970 of this century.
fn is_time(text: &str) -> bool {
    let numbers: Vec<&str> =
        text.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty()).collect();
    let year = numbers.iter().any(|digits| digits.len() == 4 && digits.starts_with("20"));
    let seconds =
        numbers.iter().any(|digits| matches!(digits.len(), 10 | 13 | 19) && "12".contains(&digits[..1]));
    let day = numbers.iter().any(|digits| matches!(digits.len(), 8 | 12 | 14) && digits.starts_with("20"));
    let clock = text
        .as_bytes()
        .windows(5)
        .any(|w| w[2] == b':' && [w[0], w[1], w[3], w[4]].iter().all(u8::is_ascii_digit));
    seconds
        || clock
        || day
        || year && (MONTHS.iter().any(|month| text.contains(month)) || text.contains(['-', '/']))
}

/// The letters, digits and `more` characters around `offset`.
fn token(bytes: &[u8], offset: usize, more: &[u8]) -> String {
    around(bytes, offset, AROUND, |byte| byte.is_ascii_alphanumeric() || more.contains(byte))
}

/// Days since 1970 that are as far apart as the two clocks were.
fn are_day_numbers(a: &str, b: &str, known: &Known) -> bool {
    let (Ok(first @ 16_000..30_000), Ok(second), Some(ahead)) =
        (a.parse::<u32>(), b.parse::<u32>(), known.clock_ahead)
    else {
        return false;
    };
    (first + ahead / 86400).abs_diff(second) <= 1
}

/// Whether `line` is from /etc/shadow, and `token` is its day of the last password change.
fn is_shadow(line: &str, token: &str) -> bool {
    line.split(':').count() == 9 && line.split(':').nth(2) == Some(token)
}

fn is_year(token: &str) -> bool {
    token.parse::<u32>().is_ok_and(|year| (2015..2045).contains(&year))
}

/// A number, or the name of a month or a weekday.
fn is_date_part(token: &str) -> bool {
    let mut names = MONTHS.iter().chain(&["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]);
    token.bytes().all(|byte| byte.is_ascii_digit() || b"TZv".contains(&byte))
        || names.any(|name| token.contains(name))
}

/// Whether `offset` is in a word that has three small numbers with points between them.
fn is_version(bytes: &[u8], offset: usize) -> bool {
    let has_three = |part: &str| {
        let numbers: Vec<&str> = part.split('.').collect();
        numbers.len() >= 3
            && numbers[..3].iter().all(|number| number.len() < 4 && number.parse::<u32>().is_ok())
    };
    token(bytes, offset, b".-").split('-').any(has_three)
}

/// Whether a version is that of a kernel, by the text near it or by its ending.
fn about_kernels(near: &str, word: &str) -> bool {
    let endings =
        ["-elsewhere", "-generic", "-amd64", "-arm64", "-arch", "-lts", "-aws", "-azure", "-WSL", ".x86_64"];
    let near = near.to_lowercase();
    word.starts_with("2.6.")
        || endings.iter().any(|ending| word.contains(ending))
        || ["linux", "kernel", "uname"].iter().any(|noun| near.contains(noun))
}

/// Paths that part; in their last name if one directory has them both.
fn path(a: &str, b: &str) -> Option<Cause> {
    const PLACES: [&str; 7] = ["/tmp/", "/home/", "/root/", "/build/", "/var/", "/dev/shm/", "/usr/src/"];
    if !PLACES.iter().any(|place| a.contains(place) || b.contains(place)) {
        return None;
    }
    // Where temporary files are, their names may be of any length; elsewhere of much the same.
    let place = is_temporary(a) && is_temporary(b);
    let alike = |a: &str, b: &str| place || a.len().abs_diff(b.len()) < 3;
    let mut pairs = a.split('/').zip(b.split('/')).filter(|(a, b)| a != b);
    let temporary = pairs.all(|(a, b)| alike(a, b) && mixed(a) && mixed(b));
    Some(if temporary { Cause::TemporaryName } else { Cause::Path })
}

/// As `mktemp` and compilers name files: with a digit, or with capitals among small letters.
fn mixed(name: &str) -> bool {
    let has = |kind: fn(&u8) -> bool| name.bytes().any(|byte| kind(&byte));
    has(u8::is_ascii_digit) || has(u8::is_ascii_uppercase) && has(u8::is_ascii_lowercase)
}

fn is_address(word: &str) -> bool {
    let digits = word.strip_prefix("0x").unwrap_or_default();
    digits.len() >= 6 && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Two words with many different characters in common places.
fn is_random(a: &str, b: &str) -> bool {
    let plain = |word: &str| {
        word.len() >= 4 && word.bytes().all(|b| b.is_ascii_alphanumeric() || b"-+/_.".contains(&b))
    };
    let different = a.bytes().zip(b.bytes()).filter(|(a, b)| a != b).count();
    let numbers = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit());
    plain(a) && plain(b) && a.len() == b.len() && different >= 4 && mixed(a) && mixed(b)
        || numbers(a) && numbers(b) && a.len().max(b.len()) > 2
}

/// Bytes that are no text and have next to nothing in common.
fn noise(a: &[u8], b: &[u8], offset: usize) -> bool {
    let [a, b] = [a, b].map(|bytes| &bytes[offset..bytes.len().min(offset + 16)]);
    let same = a.iter().zip(b).filter(|(a, b)| a == b).count();
    a.len() >= 8 && b.len() >= 8 && same <= 3 && !a.iter().all(is_text) && !b.iter().all(is_text)
}

fn is_text(byte: &u8) -> bool {
    byte.is_ascii_graphic() || byte.is_ascii_whitespace()
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::digest::Digest;

    fn guessed(a: &[u8], b: &[u8], known: &Known) -> Cause {
        let offset = a.iter().zip(b).position(|(a, b)| a != b).unwrap_or(a.len().min(b.len()));
        guess(a, b, offset, known)
    }

    #[test]
    fn the_cause_of_a_difference_is_guessed_from_its_bytes() {
        let table = [
            ("built Nov 22 2026", "built Nov 23 2026", Cause::Time),
            ("t=1763832000;", "t=1763835600;", Cause::Time),
            ("at 18:45 today", "at 18:46 today", Cause::Time),
            ("v20261122", "v20350209", Cause::Time),
            ("b\na\n", "a\nb\n", Cause::Order),
            ("c a b ", "a b c ", Cause::Order),
            ("B\na\nc\n", "a\nB\nc\n", Cause::Locale),
            ("in /home/ann/src/y", "in /home/bob/src/y", Cause::Path),
            ("in /tmp/tmp.Ab3xZ9/y", "in /tmp/tmp.qQ81mn/y", Cause::TemporaryName),
            ("/tmp/cc4711.o", "/tmp/cc815.o", Cause::TemporaryName),
            ("in /tmp/cc1169627841.o", "in /tmp/cc2608221734.o", Cause::TemporaryName),
            ("from /tmp/cc1234567890.o", "from /tmp/cc42.o", Cause::TemporaryName),
            ("/home/ann/a1", "/home/bob/a1", Cause::Path),
            ("make -j 2 # jobs", "make -j 8 # jobs", Cause::Processors),
            ("Linux 6.1.0-9 x86", "Linux 2.6.78 x86", Cause::Kernel),
            ("at 0x7f0012ab", "at 0x7f99bc01", Cause::Address),
            ("on host build-7", "on host elsewhere.example", Cause::HostName),
            ("by root@a", "by root@b", Cause::HostName),
            ("id 9f86d081884c7d65", "id 60303ae22b998861", Cause::Random),
            ("seed 17230", "seed 4242", Cause::Random),
            ("abc", "abcd", Cause::Length),
            ("abc", "abd", Cause::Unknown),
            ("red", "blue", Cause::Unknown),
        ];
        for (a, b, wanted) in table {
            assert_eq!(guessed(a.as_bytes(), b.as_bytes(), &Known::default()), wanted, "{a} / {b}");
        }
    }

    #[test]
    fn what_was_made_different_on_purpose_is_recognised() {
        let known = Known {
            cpus: Some((2, 5)),
            hostnames: Some(("cairn".into(), "elsewhere.example".into())),
            clock_ahead: Some(1000),
            user: Some(61705),
        };
        assert_eq!(guessed(b"mode=755 a", b"mode=755,uid=61705 a", &known), Cause::User);
        assert_eq!(guessed(b"n=2", b"n=5", &known), Cause::Processors);
        assert_eq!(guessed(b"n=2", b"n=6", &known), Cause::Unknown);
        assert_eq!(guessed(b"by root@cairn", b"by root@elsewhere.example", &known), Cause::HostName);
        let time = |time: u32| [b"\x01\x02".as_slice(), &time.to_le_bytes(), b"\x03"].concat();
        assert_eq!(guessed(&time(1_763_832_000), &time(1_763_833_007), &known), Cause::Time);
        assert_ne!(guessed(&time(1_763_832_000), &time(1_763_832_007), &known), Cause::Time);
    }

    #[test]
    fn bytes_without_pattern_are_random() {
        let (a, b) = (Vec::from_iter(0x80..0xa0u8), Vec::from_iter((0xa0..0xc0u8).rev()));
        assert_eq!(guessed(&a, &b, &Known::default()), Cause::Random);
    }

    #[test]
    fn a_random_identifier_is_not_blamed_on_the_clock() {
        let file = |seed: u32| [b"id\0\0".as_slice(), Digest::of(&seed.to_le_bytes()).as_bytes()].concat();
        for seed in 0..1000 {
            assert_eq!(guessed(&file(seed), &file(seed + 1), &Known::default()), Cause::Random, "{seed}");
        }
    }

    #[test]
    fn the_time_in_a_gzip_header_is_found_although_compressed_data_follows() {
        let data = Digest::of(b"data");
        let file = |time: u32| [b"\x1f\x8b\x08\0".as_slice(), &time.to_le_bytes(), data.as_bytes()].concat();
        assert_eq!(guessed(&file(1_763_832_000), &file(2_057_000_001), &Known::default()), Cause::Time);
    }
}
