//! The fuzz targets' bodies for texts with mutated good inputs, on every machine and without
//! a fuzzer. The mutations follow from a number, so a failure can be repeated:
//!
//! ```text
//! CAIRN_MUTATIONS=1000000 cargo test --release -p cairn-core --test mutated
//! ```

#[path = "../../../tests/fuzz/src/seeds.rs"]
mod seeds;
#[path = "../../../tests/fuzz/src/texts.rs"]
mod texts;

use seeds::{Numbers, files};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// What parsers stumble over.
const WORDS: [&str; 34] = [
    "\\", "\n", "\r\n", "\t", " ", "\"", "'", "`", "$", "${", "}", ":-", "//", "#", "%", "*", "**", "/", "[",
    "]", "!", "^", "|", ",", "=", "<<", "<<-E", "--", "\u{a0}", "\u{feff}", "ä", "\\ud800", "1e9", "FROM ",
];

/// `seed` with a few pieces taken out, put in twice or replaced.
fn mutate(seed: &[u8], numbers: &mut Numbers) -> Vec<u8> {
    let mut bytes = seed.to_vec();
    for _ in 0..=numbers.below(4) {
        let start = numbers.below(bytes.len() + 1);
        let end = (start + numbers.below(12)).min(bytes.len());
        let piece = match numbers.below(3) {
            0 => Vec::new(),
            1 => bytes[start..end].repeat(2),
            _ => WORDS[numbers.below(WORDS.len())].into(),
        };
        bytes.splice(start..end, piece);
    }
    bytes
}

fn run(name: &str, seeds: &[Vec<u8>], body: impl Fn(&[u8])) {
    assert!(seeds.len() > 20, "{name}: only {} seeds", seeds.len());
    let count = std::env::var("CAIRN_MUTATIONS").ok().and_then(|text| text.parse().ok()).unwrap_or(1000);
    let mut numbers = Numbers(0x9e37_79b9_7f4a_7c15);
    for _ in 0..count {
        let bytes = mutate(&seeds[numbers.below(seeds.len())], &mut numbers);
        let held = catch_unwind(AssertUnwindSafe(|| body(&bytes)));
        assert!(held.is_ok(), "{name} broke a promise on {:?}", String::from_utf8_lossy(&bytes));
    }
}

#[test]
fn no_definition_breaks_the_parser_or_the_planner() {
    run("containerfile", &files("tests/tool/golden/cases", ".Containerfile"), texts::containerfile);
}

#[test]
fn no_ignore_file_breaks_its_reader() {
    let patterns =
        include_str!("ignore.txt").lines().filter_map(|line| line.strip_prefix("[\"")?.split('"').next());
    let patterns: Vec<&str> = patterns.collect();
    let seeds: Vec<Vec<u8>> = patterns.windows(3).map(|lines| lines.join("\n").into_bytes()).collect();
    run("ignore", &seeds, texts::ignore);
}

#[test]
fn no_document_breaks_the_reader_of_json() {
    run("json", &files("tests/tool/golden/documents", ".json"), texts::json);
}
