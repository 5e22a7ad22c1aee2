//! Where in a file a byte is: the section of a program, the member of an archive, a header.
//!
//! Archives are looked into, so the answer may have several parts: a difference in
//! `libx.a` is in *member x.o*, and there in *.rodata*. A file that cannot be read as what
//! it seems to be has no parts; that is no error.

use std::ops::Range;

use cairn_core::text::lossy;
use elf::{ElfBytes, abi::SHT_NOBITS, endian::AnyEndian, section::SectionHeader};

/// The names of the parts around the byte at `offset`, outermost first, and whether the format says that it belongs
/// to a time.
pub fn around(mut file: &[u8], mut offset: usize) -> (Vec<String>, bool) {
    let mut names = Vec::new();
    while let Some(Part { name, range, kind }) =
        parts(file).into_iter().find(|part| part.range.contains(&offset))
    {
        names.push(name);
        match kind {
            Kind::Member => (offset, file) = (offset - range.start, &file[range]),
            Kind::Section => break,
            Kind::Other { time } => return (names, time.contains(&offset)),
        }
    }
    (names, false)
}

/// The sections of a program, or the members of an `ar` or tar archive, with their places.
pub fn all(file: &[u8]) -> Vec<(String, Range<usize>)> {
    let contents = parts(file).into_iter().filter(|part| !matches!(part.kind, Kind::Other { .. }));
    contents.map(|part| (part.name, part.range)).collect()
}

/// One of them.
struct Part {
    name: String,
    /// A header's begins at 0, so that it takes in the padding before it.
    range: Range<usize>,
    kind: Kind,
}

enum Kind {
    Section,
    /// A file of its own.
    Member,
    Other {
        time: Range<usize>,
    },
}

/// What ends at `end`, unless an earlier part has it.
fn other(name: impl Into<String>, end: usize, time: Range<usize>) -> Part {
    Part { name: name.into(), range: 0..end, kind: Kind::Other { time } }
}

/// The parts of a file, as far as it can be read. The first that has a byte counts.
fn parts(file: &[u8]) -> Vec<Part> {
    let mut parts = Vec::new();
    match file {
        _ if file.starts_with(b"!<arch>\n") => archive(file, &mut parts),
        _ if file.starts_with(b"\x7fELF") => sections(file, &mut parts),
        [0x1f, 0x8b, ..] => return vec![other("gzip header", 10, 4..8)],
        _ if file.starts_with(b"PK\x03\x04") => zip(file, &mut parts),
        _ if file.get(257..262) == Some(b"ustar") => tar(file, &mut parts),
        _ => None,
    };
    parts
}

/// A member of an `ar` or tar archive, with the header before it.
fn with_header(name: String, range: Range<usize>, time: Range<usize>) -> [Part; 2] {
    [other(format!("header of {name}"), range.start, time), Part { name, range, kind: Kind::Member }]
}

/// `ar`: 60 bytes of header (name 16, time 12, owner 6, group 6, mode 8, size 10, 2), the
/// content, padded to an even length.
fn archive(file: &[u8], parts: &mut Vec<Part>) -> Option<()> {
    let mut at = 8;
    let mut long_names: &[u8] = b"";
    loop {
        let header = file.get(at..at + 60)?;
        let size: usize = text(&header[48..58]).parse().ok()?;
        let start = at + 60;
        let end = start.checked_add(size)?.min(file.len());
        let name = match text(&header[..16]) {
            "/" | "/SYM64/" => "symbol table".to_owned(),
            "//" => {
                long_names = &file[start..end];
                "long names".to_owned()
            }
            name => format!("member {}", member(name, long_names)),
        };
        parts.extend(with_header(name, start..end, at + 16..at + 28));
        at = end + end % 2;
    }
}

/// `x.o/`, or `/NUMBER` into the list of long names.
fn member<'a>(name: &'a str, long_names: &'a [u8]) -> &'a str {
    let long = name.strip_prefix('/').and_then(|number| number.parse::<usize>().ok());
    match long.and_then(|from| long_names.get(from..)) {
        // Every member may name the same place, so no name is read without end.
        Some(rest) => text(
            rest[..rest.len().min(4096)].split(|byte| matches!(byte, b'/' | b'\n')).next().unwrap_or(rest),
        ),
        None => name.trim_end_matches('/'),
    }
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap_or_default().trim_end()
}

fn sections(file: &[u8], parts: &mut Vec<Part>) -> Option<()> {
    let parsed = ElfBytes::<AnyEndian>::minimal_parse(file).ok()?;
    let (headers, names) = parsed.section_headers_with_strtab().ok()?;
    let section = |header: SectionHeader| {
        let start = usize::try_from(header.sh_offset).ok()?;
        let end =
            start.checked_add(usize::try_from(header.sh_size).ok()?).filter(|end| *end <= file.len())?;
        let name = names.as_ref()?.get(header.sh_name as usize).ok()?;
        Some(Part { name: format!("section {name:.200}"), range: start..end, kind: Kind::Section })
    };
    parts.extend(headers?.iter().skip(1).filter(|header| header.sh_type != SHT_NOBITS).filter_map(section));
    parts.extend([other("ELF header", 64, 0..0), other("outside every section", usize::MAX, 0..0)]);
    Some(())
}

/// A little-endian number of `size` bytes.
fn number(file: &[u8], at: usize, size: usize) -> Option<usize> {
    let bytes = file.get(at..at.checked_add(size)?)?;
    Some(bytes.iter().rev().fold(0, |number, &byte| number << 8 | usize::from(byte)))
}

/// Local headers one behind the other: 30 bytes, name, extra fields, content.
fn zip(file: &[u8], parts: &mut Vec<Part>) -> Option<()> {
    let mut at = 0;
    while file.get(at..at + 4)? == b"PK\x03\x04" {
        let end_of_name = at + 30 + number(file, at + 26, 2)?;
        let (start, name) = (end_of_name + number(file, at + 28, 2)?, lossy(file.get(at + 30..end_of_name)?));
        parts.push(other(format!("header of member {name}"), start, at + 10..at + 14));
        at = start.checked_add(number(file, at + 18, 4)?)?;
        parts.push(other(format!("member {name}, compressed"), at, 0..0));
    }
    parts.push(other("directory of the archive", usize::MAX, 0..0));
    Some(())
}

/// Headers of 512 bytes, contents padded to as many.
fn tar(file: &[u8], parts: &mut Vec<Part>) -> Option<()> {
    let mut at = 0;
    loop {
        let header = file.get(at..at + 512)?;
        if header.iter().all(|byte| *byte == 0) {
            parts.push(other("end of the archive", usize::MAX, 0..0));
            return Some(());
        }
        let size = usize::from_str_radix(text(&header[124..135]).trim_end_matches('\0'), 8).ok()?;
        let name = lossy(header[..100].split(|byte| *byte == 0).next()?);
        let end = (at + 512).checked_add(size)?.min(file.len());
        parts.extend(with_header(format!("member {name}"), at + 512..end, at + 136..at + 148));
        at = end.next_multiple_of(512);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(file: &[u8], offset: usize) -> String {
        around(file, offset).0.join(", ")
    }

    fn is_time(file: &[u8], offset: usize) -> bool {
        around(file, offset).1
    }

    fn elf() -> Vec<u8> {
        let mut file = vec![0; 64 + 16];
        file[..7].copy_from_slice(b"\x7fELF\x02\x01\x01");
        file[64..72].copy_from_slice(b"constant");
        file.extend(b"\0.rodata\0.names\0");
        let (names, table) = (80, file.len());
        // Name, type, and then place and length: nothing, .rodata, .names.
        for (name, place, length) in [(0u32, 0u64, 0u64), (1, 64, 8), (9, names, 16)] {
            let mut header = [0u8; 64];
            header[..4].copy_from_slice(&name.to_le_bytes());
            header[4] = 1;
            header[24..32].copy_from_slice(&place.to_le_bytes());
            header[32..40].copy_from_slice(&length.to_le_bytes());
            file.extend(header);
        }
        file[40..48].copy_from_slice(&(table as u64).to_le_bytes());
        file[58] = 64;
        file[60] = 3;
        file[62] = 2;
        file
    }

    fn ar(members: &[(&str, &[u8])]) -> Vec<u8> {
        let mut file = b"!<arch>\n".to_vec();
        for (name, content) in members {
            let header = format!(
                "{name:<16}{:<12}{:<6}{:<6}{:<8}{:<10}`\n",
                1_700_000_000,
                0,
                0,
                100644,
                content.len()
            );
            file.extend(header.as_bytes());
            file.extend(*content);
            file.resize(file.len().next_multiple_of(2), b'\n');
        }
        file
    }

    #[test]
    fn a_byte_is_found_in_its_section_and_member() {
        let elf = elf();
        assert_eq!(name(&elf, 66), "section .rodata");
        assert_eq!(name(&elf, 3), "ELF header");
        let library = ar(&[("/", b"odd"), ("//", b"a-very-long-name.o/\n"), ("/0", &elf), ("y.o/", b"abc")]);
        let inner = library.windows(8).position(|w| w == b"constant").expect("it is in there");
        assert_eq!(name(&library, inner), "member a-very-long-name.o, section .rodata");
        assert_eq!(name(&library, library.len() - 3), "member y.o");
        assert_eq!(name(&library, 8 + 60), "symbol table");
        assert!(is_time(&library, 8 + 20) && !is_time(&library, inner));
        assert_eq!(name(&library, 8 + 20), "header of symbol table");
    }

    #[test]
    fn headers_with_times_are_known() {
        let gzip = [0x1f, 0x8b, 8, 0, 1, 2, 3, 4, 0, 3, 0, 0];
        assert!(is_time(&gzip, 5) && !is_time(&gzip, 9));
        assert_eq!(name(&gzip, 5), "gzip header");
        let mut zip = b"PK\x03\x04".to_vec();
        zip.resize(30, 0);
        (zip[18], zip[26]) = (3, 1);
        zip.extend(b"nabc");
        assert!(is_time(&zip, 11));
        assert_eq!(name(&zip, 32), "member n, compressed");
        let mut tar = vec![0; 1024];
        tar[..4].copy_from_slice(b"file");
        tar[124..136].copy_from_slice(b"00000000003\0");
        tar[257..262].copy_from_slice(b"ustar");
        assert!(is_time(&tar, 140));
        assert_eq!(name(&tar, 513), "member file");
    }

    #[test]
    fn a_damaged_file_has_no_parts() {
        for file in [elf(), ar(&[("x.o/", b"abc")])] {
            for length in 0..file.len() {
                name(&file[..length], length / 2);
                let mut spoiled = file.clone();
                spoiled[length] = 0xff;
                name(&spoiled, file.len() - 1);
            }
        }
    }
}
