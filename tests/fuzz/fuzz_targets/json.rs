//! What the reader accepts survives being written and read again.
#![no_main]

#[path = "../src/texts.rs"]
mod texts;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| texts::json(bytes));
