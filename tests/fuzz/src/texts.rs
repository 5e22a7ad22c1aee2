//! The bodies of the fuzz targets for texts: Containerfiles, ignore files, JSON. They run
//! without a fuzzer, too: the test `mutated` of cairn-core gives each of them mutated good
//! inputs.
//!
//! A body takes what a stranger sends and panics if a promise is broken.

use std::collections::BTreeMap;

use cairn_core::containerfile::{Error, ignore::Patterns, parse};
use cairn_core::image::Config;
use cairn_core::json::Value;
use cairn_core::plan::plan;
use cairn_core::text;

/// A definition is planned, or refused at a place that is in it.
pub fn containerfile(bytes: &[u8]) {
    let Ok(text) = text::utf8(bytes) else { return };
    let in_text = |error: Error| {
        let line = text.split('\n').nth(error.line as usize - 1);
        assert_eq!(line.map(|line| line.trim_end_matches('\r')), Some(&*error.source_line), "{error}");
    };
    let recipe = match parse("Containerfile", text) {
        Ok(recipe) => recipe,
        Err(error) => return in_text(error),
    };
    assert_eq!(parse("Containerfile", text).as_ref(), Ok(&recipe));
    let args = BTreeMap::from([("VERSION".to_owned(), "*/1.2".to_owned())]);
    if let Err(error) = plan(&recipe, None, &args, &|_| Some(Config::scratch("amd64"))) {
        in_text(error);
    }
}

/// What fits a directory fits all in it, and a pattern alone decides as it does behind others.
pub fn ignore(bytes: &[u8]) {
    let Ok(text) = text::decode(bytes) else { return };
    let Ok(patterns) = Patterns::ignore_file(&text) else { return };
    let names = text.split(['\n', '/', '*', '!']).map(str::trim).filter(|name| !name.is_empty()).take(20);
    for name in names.chain(["a", "docs", "x.o"]) {
        let inside = format!("{name}/inside");
        if !patterns.has_negation() && patterns.fit(name) {
            assert!(patterns.fit(&inside), "{name}");
        }
        let all = Patterns::ignore_file(&format!("{text}\n**")).expect("one more good line");
        assert!(all.fit(name) && all.fit(&inside), "{name}");
    }
}

/// What the reader accepts survives being written and read again.
pub fn json(bytes: &[u8]) {
    if let Ok(value) = Value::parse(bytes) {
        for text in [value.compact(), value.indented(), value.visible()] {
            assert_eq!(Value::parse(text.as_bytes()).as_ref(), Ok(&value));
        }
    }
}
