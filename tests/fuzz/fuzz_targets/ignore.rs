//! An ignore file is read as it means itself, or refused.
#![no_main]

#[path = "../src/texts.rs"]
mod texts;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| texts::ignore(bytes));
