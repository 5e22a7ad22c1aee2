//! The catalogue as a visitor and a search engine see it.

use cairn_core::digest::Digest;
use cairn_core::image::Config;
use cairn_core::tree::Name;
use cairn_publish::Directory;
use cairn_publish::catalogue::{self, Entry, Site, Source};
use cairn_publish::contents::File;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn name(text: &str) -> Name {
    text.parse().expect("a name")
}

fn entry(text: &str, needs: &[&str]) -> Entry {
    Entry {
        name: name(text),
        about: format!("{text}: reads <b>text</b> & \"more\"."),
        version: "1.3.1".to_owned(),
        licence: "MIT".to_owned(),
        image: Digest::of(text.as_bytes()),
        index: None,
        config: Config::scratch("amd64"),
        size: 20_738_560,
        packed: 6_178_782,
        needs: needs.iter().map(|need| name(need)).collect(),
        verdict: std::rc::Rc::default(),
        opaque: vec!["the seed, 167 bytes".to_owned()],
        fixes: vec!["CVE-2025-1.patch".to_owned()],
        sources: vec![Source {
            place: "https://example.org/a.tar.xz".to_owned(),
            hash: Digest::of(b"a"),
            here: true,
        }],
        files: 1,
        sboms: Vec::new(),
        recipe: None,
        versions: Vec::new(),
    }
}

/// Every page below `directory`.
fn pages(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).expect("a directory").map(|entry| entry.expect("an entry").path());
    entries.flat_map(|path| if path.is_dir() { pages(&path) } else { vec![path] }).collect()
}

/// What is between `before` and the next quote.
fn quoted<'a>(text: &'a str, before: &'a str) -> impl Iterator<Item = &'a str> {
    text.split(before).skip(1).filter_map(|rest| rest.split('"').next())
}

#[test]
fn every_link_leads_to_a_page_and_nothing_is_asked_of_another_host() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let directory = Directory::open(dir.path()).expect("a directory");
    let entries = [entry("core/zlib", &["bootstrap/stage3"]), entry("pallet/python", &["core/zlib"])];
    for entry in &entries {
        let file = File { path: "usr/bin/<i>a".to_owned(), size: 10, mode: 0o755, link: None };
        catalogue::files(&directory, &Site::default(), &entry.name, &[file]).expect("written");
    }
    directory.put(&format!("sources/{}", Digest::of(b"a").hex()), b"a").expect("written");
    catalogue::write(&directory, &Site::default(), &entries).expect("written");
    let mut seen = BTreeSet::new();
    for page in pages(dir.path()).into_iter().filter(|path| path.extension().is_some_and(|e| e == "html")) {
        let text = fs::read_to_string(&page).expect("a page");
        assert!(!text.contains("verdict good"), "{}: the default verdict is good", page.display());
        assert!(
            !text.contains("<b>text") && !text.contains("<i>"),
            "{}: a package wrote a tag",
            page.display()
        );
        for link in quoted(&text, "href=\"").chain(quoted(&text, "src=\"")).filter(|link| {
            !link.starts_with("data:") && !link.starts_with('#') && *link != "https://example.org/"
        }) {
            assert!(!link.contains("://") && !link.starts_with('/'), "{}: {link}", page.display());
            let mut target = page.parent().expect("a directory").join(link.split('#').next().unwrap_or(link));
            if target.is_dir() {
                target.push("index.html");
            }
            assert!(target.is_file(), "{}: {link} leads nowhere", page.display());
            seen.insert(target.canonicalize().expect("it is there"));
        }
    }
    assert!(seen.len() >= 6, "{seen:?}");
}

#[test]
fn nothing_is_written_again_when_nothing_changed() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let directory = Directory::open(dir.path()).expect("a directory");
    let entries = [entry("core/zlib", &[])];
    let times = || {
        let mut all: Vec<_> =
            pages(dir.path()).iter().map(|p| fs::metadata(p).expect("a file").modified().ok()).collect();
        all.sort();
        all
    };
    catalogue::write(&directory, &Site::default(), &entries).expect("written");
    let before = times();
    catalogue::write(&directory, &Site::default(), &entries).expect("written again");
    assert_eq!(before, times());
}

#[test]
fn the_front_page_knows_common_names_and_admits_the_starting_compiler() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let rust = Entry { opaque: vec!["bootstrap/rust-debian: rustc".to_owned()], ..entry("pallet/rust", &[]) };
    let entries = [entry("pallet/go", &[]), entry("pallet/node", &[]), rust];
    catalogue::write(&Directory::open(dir.path()).expect("a directory"), &Site::default(), &entries)
        .expect("written");
    let page = fs::read_to_string(dir.path().join("index.html")).expect("a page");
    let found = |word: &str| quoted(&page, "data-find=\"").position(|words| words.contains(word));
    assert_eq!([found("golang"), found("nodejs")], [Some(0), Some(1)]);
    assert!(page.contains("starting compiler"));
}
