//! A definition is planned, or refused at a place that is in it.
#![no_main]

#[path = "../src/texts.rs"]
mod texts;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| texts::containerfile(bytes));
