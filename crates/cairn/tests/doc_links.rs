//! What cairn's messages and SECURITY.md point to exists. A hint that leads nowhere, or a
//! promise whose test is gone, is worse than none.

use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").canonicalize().expect("a clone")
}

/// Every file below a path, or the file itself.
fn files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files(&entry.expect("an entry").path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

fn text(path: &Path) -> String {
    String::from_utf8_lossy(&fs::read(path).unwrap_or_default()).into_owned()
}

/// `docs/NAME.md` wherever it stands in a line, and what follows it.
fn pages(line: &str) -> impl Iterator<Item = (&str, &str)> {
    line.match_indices("docs/").filter_map(|(at, _)| {
        let end = at + line[at..].find(".md")? + 3;
        let plain = |c: char| c.is_ascii_alphanumeric() || "/.-".contains(c);
        line[at..end].chars().all(plain).then(|| (&line[at..end], &line[end..]))
    })
}

#[test]
fn a_heading_that_a_hint_names_exists() {
    let root = root();
    let mut seen = 0;
    for file in files(&root.join("crates")).into_iter().filter(|f| f.extension().is_some_and(|e| e == "rs")) {
        for line in text(&file).lines().filter(|line| !line.trim_start().starts_with("//")) {
            for (page, rest) in pages(line) {
                let at = format!("{}: {}", file.display(), line.trim());
                let page = root.join(page);
                assert!(page.is_file(), "there is no {}\n{at}", page.display());
                // docs/reference/trust.md, \"The first ceremony\"
                let Some(heading) = rest.strip_prefix(", \\\"").and_then(|r| r.split("\\\"").next()) else {
                    assert!(!rest.starts_with(", `"), "headings stand in \\\"…\\\"\n{at}");
                    continue;
                };
                let is_it =
                    |line: &str| line.starts_with('#') && line.trim_start_matches('#').trim() == heading;
                assert!(text(&page).lines().any(is_it), "{} has no heading {heading}\n{at}", page.display());
                seen += 1;
            }
        }
    }
    assert!(seen > 0, "no hint names a heading: is this test still looking for the right thing?");
}

#[test]
fn a_test_that_security_md_names_exists() {
    let root = root();
    let table = text(&root.join("SECURITY.md"));
    let mut seen = 0;
    for cell in table.lines().filter(|line| line.starts_with("| ")).filter_map(|line| line.rsplit('|').nth(1))
    {
        // `PATH` "label", "label"; `PATH` …
        for part in cell.split(';').filter(|part| part.contains('`')) {
            let mut words = part.split('`').skip(1);
            let path = root.join(words.next().unwrap_or_default());
            assert!(path.exists(), "there is no {}", path.display());
            let all: String = files(&path).iter().map(|file| text(file)).collect();
            for label in words.next().unwrap_or_default().split('"').skip(1).step_by(2) {
                assert!(all.contains(label), "{} has no test \"{label}\"", path.display());
                seen += 1;
            }
        }
    }
    assert!(seen > 10, "SECURITY.md names {seen} tests");
}
