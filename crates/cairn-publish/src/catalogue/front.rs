//! The front page: how to get an image, and all of them.

use super::{Site, check, html, usage};
use crate::metadata::Published;
use askama::Template;
use cairn_core::date;
use cairn_core::text::size;
use cairn_core::url::is_http;
use cairn_trust::verdict::{Status, Verdict};
use cairn_workspace::names::other_names;
use itertools::Itertools;
use std::collections::HashMap;

/// The groups in the order in which people look for them.
const GROUPS: [(&str, &str, &str); 6] = [
    ("pallet", "Ready to run", "Languages and servers with all they need."),
    ("user", "Programs", "To copy into your own image."),
    ("core", "Libraries and tools", "What the others are built from."),
    ("bootstrap", "Bootstrap", "How the first compilers are built."),
    ("crates", "Rust crates", "The dependencies of Rust programs, as source."),
    ("modules", "Go and npm modules", "The dependencies of Go and Node programs, as source."),
];

/// More words that people search for, by the first part of a package's name.
const RELATED: [(&str, &str); 8] = [
    ("clang", "llvm c++ cpp"),
    ("gcc", "g++ c++ cpp"),
    ("node", "node.js javascript npm"),
    ("openjdk", "java jre"),
    ("openssl", "libssl tls"),
    ("postgresql", "psql pgsql"),
    ("ripgrep", "rg"),
    ("rust", "rustc rustlang cargo"),
];

/// With more images than this, all groups but the first begin folded.
const MOST_UNFOLDED: usize = 24;

#[derive(Template)]
#[template(path = "front.html")]
pub struct FrontPage<'a> {
    pub site: &'a Site,
    /// One for each page.
    pub images: Vec<&'a Published>,
    pub aliases: HashMap<&'a str, Vec<&'a str>>,
    pub has_manual: bool,
}

/// What Alpine and Debian call each package, by its name without the group. The names may have wildcards.
pub fn aliases(site: &Site) -> HashMap<&str, Vec<&str>> {
    let rows =
        site.package_names.iter().flat_map(|table| table.lines()).filter(|line| !line.starts_with('#'));
    // A slash marks the rows that say what pallets contain.
    let rows = rows.filter_map(|line| line.split_once('\t')).filter(|(_, names)| !names.contains('/'));
    // The other packages of a row are those that its first one needs.
    rows.filter_map(|(packages, names)| Some((packages.split(' ').next()?.split_once('/')?.1, names)))
        .into_group_map()
}

impl FrontPage<'_> {
    const HOME: &'static str = "./";

    /// Each group's name, title, description and images.
    fn sections(&self) -> Vec<(&str, &str, &str, Vec<&Published>)> {
        let mut members = self.images.iter().copied().into_group_map_by(|image| image.name.group());
        let others = self.images.iter().map(|image| (image.name.group(), image.name.group(), ""));
        let groups = GROUPS.into_iter().chain(others);
        groups
            .filter_map(|(group, title, about)| Some((group, title, about, members.remove(group)?)))
            .collect()
    }

    fn paragraphs(&self) -> Vec<String> {
        let text = self.site.team.text.as_deref().unwrap_or("Rebuild any of them and compare the digest.");
        text.replace("\r\n", "\n").trim().split("\n\n").map(str::to_owned).collect()
    }

    fn rests_on(&self, words: &str) -> bool {
        self.images.iter().flat_map(|image| &image.metadata.opaque).any(|line| line.contains(words))
    }

    fn example(&self) -> Option<String> {
        let usable = self.images.iter().filter(|image| !image.verdict.status().is_rejected());
        let image = usable
            .min_by_key(|image| (image.name.as_str() != "pallet/python", image.name.group() != "pallet"))?;
        Some(
            usage::start(self.site, image)
                .map_or_else(|| usage::in_dockerfile(self.site, image), |start| start.line),
        )
    }

    fn trusted(&self) -> usize {
        self.images.iter().filter(|image| image.verdict.is_trusted()).count()
    }

    /// Any scheme but HTTP could run a script when it is clicked.
    fn source_link(&self) -> Option<&str> {
        self.site.team.source.as_deref().filter(|url| is_http(url))
    }

    /// The names that mean this image elsewhere, and the words that the team has added.
    fn names(&self, image: &Published) -> String {
        let stem = image.name.base().split('-').next();
        let mut names = Vec::from_iter(other_names(&image.name).map(|names| -> &str { names }));
        names.extend(self.aliases.get(image.name.base()).into_iter().flatten());
        names.extend(RELATED.iter().filter(|(base, _)| Some(*base) == stem).map(|(_, words)| words));
        names.extend(self.site.team.keywords.get(image.name.as_str()).map(String::as_str));
        names.join(" ").replace('~', "").split_whitespace().filter(|name| *name != "-").unique().join(" ")
    }

    /// Those of all its published images, and of the index that its page shows.
    fn digests(&self, image: &Published) -> String {
        let all = self.site.images[&image.name].iter().map(|one| *one.digest());
        all.chain([self.site.pin(image)]).unique().map(|digest| digest.hex()).join(" ")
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
