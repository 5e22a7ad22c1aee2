//! Answers one question a line, for the vectors that two verifiers must agree on.
//!
//! ```text
//! TREE NAME VERSION DEFINITION IMAGE PLATFORM NOW ROOT SNAPSHOT     parted by tabs
//! ```
//!
//! ROOT and SNAPSHOT are `NUMBER:sha256:…` as a client remembers them, or `-`. The
//! answer is `accepted`, or `refused` and the reasons, parted by tabs.

use cairn_core::digest::Digest;
use cairn_core::text::visible_line;
use cairn_trust::directory::{Evidence, KnownRoot};
use cairn_trust::judge::Judge;
use cairn_trust::roots::SeenSnapshot;
use cairn_trust::statement::Entry;
use std::error::Error;
use std::io::BufRead;
use std::path::Path;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

fn main() -> Result<()> {
    for line in std::io::stdin().lock().lines() {
        let line = line?;
        let reasons = judge(&line).unwrap_or_else(|e| vec![e.to_string()]);
        let verdict = if reasons.is_empty() { "accepted" } else { "refused" };
        let reasons: Vec<String> = reasons.iter().map(visible_line).collect();
        println!("{verdict}\t{}", reasons.join("\t"));
    }
    Ok(())
}

fn judge(line: &str) -> Result<Vec<String>> {
    let words: Vec<&str> = line.split('\t').collect();
    let [tree, name, version, definition, image, platform, now, root, seen] = words.as_slice() else {
        return Err("nine words are needed".into());
    };
    let now = now.parse()?;
    let question = Entry {
        name: name.parse()?,
        version: (*version).to_owned(),
        definition: definition.parse()?,
        image: image.parse()?,
        platform: (*platform).to_owned(),
    };
    let known = remembered(root)?.map(|(version, digest)| KnownRoot { version, digest });
    let seen = remembered(seen)?.map(|(number, digest)| SeenSnapshot { number, digest });
    let judge = Judge::open(&Evidence::tree(Path::new(tree)), known, seen, now)?;
    let verdict = judge.judge(&question);
    Ok(if verdict.is_trusted() { Vec::new() } else { [verdict.reasons, verdict.ignored].concat() })
}

fn remembered(text: &str) -> Result<Option<(i64, Digest)>> {
    match text.split_once(':') {
        None => Ok(None),
        Some((number, digest)) => Ok(Some((number.parse()?, digest.parse()?))),
    }
}
