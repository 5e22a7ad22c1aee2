//! The front page: how to get an image, and all of them.

use super::{Entry, Site, check, html, usage};
use askama::Template;
use cairn_core::date;
use cairn_core::url::is_http;
use cairn_trust::verdict::{Status, Verdict};
use std::collections::BTreeSet;

/// The groups in the order in which people look for them.
const GROUPS: [(&str, &str, &str); 6] = [
    ("pallet", "Ready to run", "Languages and servers with all they need."),
    ("user", "Programs", "To copy into your own image."),
    ("core", "Libraries and tools", "What the others are built from."),
    ("bootstrap", "Bootstrap", "How the first compilers are built."),
    ("crates", "Rust crates", "The dependencies of Rust programs, as source."),
    ("modules", "Go and npm modules", "The dependencies of Go and Node programs, as source."),
];

/// Other names that people search for.
const ALIASES: [(&str, &str); 12] = [
    ("clang", "llvm c++ cpp"),
    ("gcc", "g++ c++ cpp"),
    ("go", "golang"),
    ("java", "jdk jre openjdk"),
    ("node", "nodejs node.js javascript npm"),
    ("openjdk", "java jre"),
    ("openssl", "libssl tls"),
    ("postgresql", "psql pgsql"),
    ("python", "python3 cpython"),
    ("ripgrep", "rg"),
    ("rust", "rustc rustlang cargo"),
    ("sqlite", "sqlite3"),
];

/// With more images than this, all groups but the first begin folded.
const MOST_UNFOLDED: usize = 24;

#[derive(Template)]
#[template(path = "front.html")]
pub struct FrontPage<'a> {
    pub site: &'a Site,
    pub entries: &'a [Entry],
}

/// The images of one group.
struct Section<'a> {
    group: &'a str,
    title: &'a str,
    about: &'a str,
    entries: Vec<&'a Entry>,
}

impl FrontPage<'_> {
    const HOME: &'static str = "./";

    fn sections(&self) -> Vec<Section<'_>> {
        let mut others: BTreeSet<&str> = self.entries.iter().map(|entry| entry.name.group()).collect();
        let mut groups = GROUPS.to_vec();
        groups.retain(|(group, ..)| others.remove(group));
        groups.extend(others.into_iter().map(|group| (group, group, "")));
        let members = |group| self.entries.iter().filter(|entry| entry.name.group() == group).collect();
        groups
            .into_iter()
            .map(|(group, title, about)| Section { group, title, about, entries: members(group) })
            .collect()
    }

    fn is_short(&self) -> bool {
        self.entries.len() <= MOST_UNFOLDED
    }

    fn paragraphs(&self) -> Vec<String> {
        let text = self.site.team.text.as_deref().unwrap_or("Rebuild any of them and compare the digest.");
        text.replace("\r\n", "\n").trim().split("\n\n").map(str::to_owned).collect()
    }

    fn rests_on(&self, words: &str) -> bool {
        self.entries.iter().flat_map(|entry| &entry.opaque).any(|line| line.contains(words))
    }

    fn example(&self) -> Option<String> {
        let named = |name: &str| self.entries.iter().find(|entry| entry.name.as_str() == name);
        let entry = named("pallet/python").or_else(|| named("core/busybox")).or(self.entries.first())?;
        Some(usage::of(self.site, entry)?.line)
    }

    fn trusted(&self) -> usize {
        self.entries.iter().filter(|entry| entry.verdict.is_trusted()).count()
    }

    /// Any scheme but HTTP could run a script when it is clicked.
    fn source_link(&self) -> Option<&str> {
        self.site.team.source.as_deref().filter(|url| is_http(url))
    }

    /// What the search finds an image by.
    fn keywords(&self, entry: &Entry) -> String {
        let stem = entry.name.base().split('-').next().unwrap_or_default();
        let mut words = vec![entry.name.as_str(), &entry.about];
        words.extend(ALIASES.iter().filter(|(base, _)| *base == stem).map(|(_, aliases)| *aliases));
        words.extend(self.site.team.keywords.get(entry.name.as_str()).map(String::as_str));
        words.join(" ").replace('`', "")
    }
}

/// A verdict in a few words.
fn standing(verdict: &Verdict) -> String {
    match (verdict.status(), verdict.tally.votes.len()) {
        (Status::Trusted, 1) => "rebuilt by 1 person".to_owned(),
        (Status::Trusted, people) => format!("rebuilt by {people} people"),
        (Status::Unvouched | Status::Refused, _) => "not trusted".to_owned(),
        (status, _) => status.name().to_owned(),
    }
}
