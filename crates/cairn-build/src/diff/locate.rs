//! The first real difference between two files.
//!
//! One changed string also changes a program's build id, and may shift every offset after it. So programs and
//! archives are compared part by part, data first, and compressed files by their contents.

use std::io::Read;
use std::ops::Range;

use cairn_core::text::is_text;
use cairn_packed::Packing;

use super::{Cause, Change, Known, MAX_COMPARED, cause, part};

/// How much of each side is shown.
const SHOWN: usize = 32;
const HALF_A_LINE: usize = 80;
/// How many archives and compressions are opened inside each other.
const MAX_DEPTH: usize = 4;

/// The change between two different files. Its offset counts in the first, or in its decompressed data.
pub fn change(a: &[u8], b: &[u8], known: &Known) -> Change {
    within(a, b, known, &[], 0)
}

/// `outer` names the parts around these bytes, and `base` is where they begin.
fn within(a: &[u8], b: &[u8], known: &Known, outer: &[String], base: usize) -> Change {
    let inner = |name: String| [outer, &[name]].concat();
    if outer.len() < MAX_DEPTH {
        if let Some((a, b)) = decompressed(a).zip(decompressed(b)).filter(|(a, b)| a != b) {
            return within(&a, &b, known, &inner("decompressed".to_owned()), 0);
        }
        if let Some((name, ours, theirs)) = differing_part(a, b) {
            return within(&a[ours.clone()], &b[theirs], known, &inner(name), base + ours.start);
        }
    }
    let is_section = outer.last().is_some_and(|name| name.starts_with("section "));
    let (from_a, from_b) = is_section.then(|| differing_string(a, b)).flatten().unwrap_or_default();
    let (a, b) = (&a[from_a..], &b[from_b..]);
    let offset = a.iter().zip(b).position(|(a, b)| a != b).unwrap_or(a.len().min(b.len()));
    let is_text = !is_section && is_text(a) && is_text(b);
    let shown = |bytes| if is_text { line_at(bytes, offset) } else { bytes_at(bytes, offset) }.to_vec();
    let (names, is_time) = part::around(a, offset);
    let parts = [outer, &names].concat();
    let is_opaque = Packing::of(a).is_some() && offset >= 10 || a.starts_with(b"PK\x03\x04");
    let cause = match cause::guess(a, b, offset, known) {
        _ if is_time => Cause::Time,
        // Compressed data and checksums look random whatever changed.
        Cause::Random if is_opaque || parts.iter().any(|name| rank(name) == DERIVED) => Cause::Unknown,
        cause => cause,
    };
    let offset = (base + from_a + offset) as u64;
    Change::Content { part: parts.join(", "), offset, first: shown(a), second: shown(b), cause, is_text }
}

/// The line with its line end. A very long one is cut on both sides.
fn line_at(text: &[u8], offset: usize) -> &[u8] {
    let before = text[..offset].iter().rev().take(HALF_A_LINE).take_while(|byte| **byte != b'\n').count();
    let after = text[offset..].iter().take(HALF_A_LINE).take_while(|byte| **byte != b'\n').count();
    &text[offset - before..text.len().min(offset + after + 1)]
}

fn bytes_at(bytes: &[u8], offset: usize) -> &[u8] {
    let word = bytes[..offset].iter().rev().take(SHOWN / 2).take_while(|byte| byte.is_ascii_graphic());
    &bytes[offset - word.count()..(offset + SHOWN).min(bytes.len())]
}

fn decompressed(file: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    Packing::of(file)?.unpack(file).take(MAX_COMPARED).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// The most telling part that both files have, with different contents.
fn differing_part(a: &[u8], b: &[u8]) -> Option<(String, Range<usize>, Range<usize>)> {
    let pairs = part::all(a).into_iter().zip(part::all(b)).take_while(|(ours, theirs)| ours.0 == theirs.0);
    let pairs = pairs.map(|((name, ours), (_, theirs))| (name, ours, theirs));
    pairs.filter(|(_, ours, theirs)| a[ours.clone()] != b[theirs.clone()]).min_by_key(
        |(name, ours, theirs)| {
            let has_text = || differing_string(&a[ours.clone()], &b[theirs.clone()]).is_some();
            (rank(name) != DATA || !has_text(), rank(name))
        },
    )
}

const DATA: u8 = 0;
const CODE: u8 = 1;
const DERIVED: u8 = 2;

fn rank(part: &str) -> u8 {
    let has = |words: &str| words.split(' ').any(|word| part.contains(word));
    match part.split(' ').next() {
        Some("symbol") => DERIVED,
        Some("section")
            if has("build-id buildid debuglink hash .rela .relr dynsym symtab eh_frame .dynamic .got") =>
        {
            DERIVED
        }
        Some("section") if !has("data str comment buildinfo") => CODE,
        _ => DATA,
    }
}

/// Where the first pair of different strings begins. Tables of offsets may come before it.
fn differing_string(a: &[u8], b: &[u8]) -> Option<(usize, usize)> {
    strings(a).zip(strings(b)).find(|(a, b)| a.1 != b.1).map(|(a, b)| (a.0, b.0))
}

fn strings(bytes: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    let mut next = 0;
    let runs = bytes.split(|byte| !(b' '..=b'~').contains(byte)).map(move |run| {
        next += run.len() + 1;
        (next - run.len() - 1, run)
    });
    runs.filter(|(_, run)| run.len() >= 6)
}
