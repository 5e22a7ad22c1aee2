//! The front page: how to get an image, and all of them.

use super::html::{self, escape, size};
use super::{Entry, Site, check, upstream};
use cairn_trust::date;
use cairn_trust::verdict::Status;
use std::collections::BTreeSet;
use std::fmt::Write;

/// The groups in the order in which people look for them.
const GROUPS: [(&str, &str, &str); 6] = [
    ("pallet", "Ready to run", "Languages and servers with all they need."),
    ("user", "Programs", "To copy into your own image."),
    ("core", "Libraries and tools", "What the others are built from."),
    ("bootstrap", "Bootstrap", "How the first compilers are built."),
    ("crates", "Rust crates", "The dependencies of Rust programs, as source."),
    ("modules", "Go modules", "The dependencies of Go programs, as source."),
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

pub fn page(site: &Site, entries: &[Entry]) -> String {
    let present: BTreeSet<&str> = entries.iter().map(|entry| entry.name.group()).collect();
    let others = present.iter().filter(|group| !GROUPS.iter().any(|(name, ..)| name == *group));
    let groups = GROUPS
        .into_iter()
        .filter(|(group, ..)| present.contains(group))
        .chain(others.map(|group| (*group, *group, "")));
    let (mut links, mut lists) = (String::new(), String::new());
    for (group, title, about) in groups {
        let members: Vec<&Entry> = entries.iter().filter(|entry| entry.name.group() == group).collect();
        let open = if lists.is_empty() || entries.len() <= MOST_UNFOLDED { " open" } else { "" };
        links += &html::link(&format!("#group-{group}"), title);
        let _ = writeln!(
            lists,
            "<details class=\"group\" id=\"group-{group}\"{open}>\n\
             <summary><h2>{title} <span class=\"version\">{}</span></h2></summary>\n\
             <p class=\"quiet\">{about}</p>\n<ul class=\"cards\">",
            members.len()
        );
        members.into_iter().for_each(|entry| card(&mut lists, site, entry));
        lists.push_str("</ul>\n</details>\n");
    }
    let body = format!(
        "{}<div class=\"find\"><input id=\"find\" type=\"search\" placeholder=\"Search {} images\" \
         aria-label=\"Search\" autocomplete=\"off\">\n<nav aria-label=\"Groups\">{links}</nav>\n\
         <p id=\"none\" hidden>No image matches.</p></div>\n{lists}{}<script src=\"search.js\"></script>\n",
        intro(site, entries),
        entries.len(),
        footer(site, entries)
    );
    html::page(site, "Images", "", &body)
}

fn intro(site: &Site, entries: &[Entry]) -> String {
    let title = escape(site.team.name.as_deref().unwrap_or("Container images that you can check"));
    let text = site
        .team
        .text
        .as_deref()
        .unwrap_or("Rebuild any of them and compare the digest.")
        .replace("\r\n", "\n");
    let mut html = format!("<section class=\"intro\">\n<h1>{title}</h1>\n");
    html.extend(text.trim().split("\n\n").map(|paragraph| format!("<p>{}</p>\n", html::prose(paragraph))));
    // A team's own text does not replace this.
    let rests_on =
        |words: &str| entries.iter().flat_map(|entry| &entry.opaque).any(|line| line.contains(words));
    let compilers = if rests_on("bootstrap/rust") {
        " Rust, and everything written in it, rests on a prebuilt starting compiler."
    } else if rests_on("starting compiler") {
        " Some rest on a prebuilt starting compiler."
    } else {
        ""
    };
    let _ = writeln!(
        html,
        "<p class=\"quiet\">Each page lists the binaries that its image rests on.{compilers}</p>"
    );
    let wanted = |name: &str| entries.iter().find(|entry| entry.name.as_str() == name);
    let example = wanted("pallet/python").or_else(|| wanted("core/busybox")).or(entries.first());
    html + site.warning()
        + &example.map(|entry| check::usage(site, entry)).unwrap_or_default()
        + "</section>\n"
}

fn footer(site: &Site, entries: &[Entry]) -> String {
    let trusted = entries.iter().filter(|entry| entry.verdict.is_trusted()).count();
    let mut sentences =
        vec![format!("{trusted} of {} images were trusted when this page was written.", entries.len())];
    sentences.extend(site.valid_until.map(|end| format!("Their snapshot expires on {}.", date::show(end))));
    sentences.extend(
        (!site.state.is_empty()).then(|| format!("Made from commit <code>{}</code>.", escape(&site.state))),
    );
    sentences.extend(
        site.team
            .source
            .iter()
            .filter(|url| upstream::is_web(url))
            .map(|url| html::link(url, "Package tree")),
    );
    format!(
        "<footer><p>{}</p>\n{}</footer>\n",
        sentences.join(" "),
        site.root.map(check::fingerprint).unwrap_or_default()
    )
}

fn card(body: &mut String, site: &Site, entry: &Entry) {
    let name = escape(entry.name.as_str());
    let (class, text) = match (entry.verdict.status(), entry.verdict.tally.votes.len()) {
        (Status::Trusted, 1) => ("people", "rebuilt by 1 person".to_owned()),
        (Status::Trusted, n) => ("people", format!("rebuilt by {n} people")),
        (status @ (Status::Disputed | Status::Withdrawn), _) => ("people bad", status.name().to_owned()),
        (status @ (Status::Replaced | Status::Unsigned), _) => ("people none", status.name().to_owned()),
        _ => ("people none", "not trusted".to_owned()),
    };
    let mut words = vec![entry.name.as_str(), &entry.about];
    words.extend(
        ALIASES
            .iter()
            .filter(|(base, _)| entry.name.base().split('-').next() == Some(base))
            .map(|(_, aliases)| *aliases),
    );
    words.extend(site.team.keywords.get(entry.name.as_str()).map(String::as_str));
    let first_sentence = entry.about.split_inclusive(". ").next().unwrap_or_default();
    let people = format!("<span class=\"{class}\">{text}</span>");
    let _ = writeln!(
        body,
        "<li data-find=\"{}\"><a href=\"{name}/\"><span><b>{short}</b> <span class=\"version\">{version}</span></span>\
         <span class=\"about\">{about}</span><span class=\"facts\">{size} {people}</span></a></li>",
        escape(&words.join(" ").replace('`', "")),
        short = escape(entry.name.base()),
        version = escape(&entry.version),
        about = html::prose(&html::sentence(first_sentence)),
        size = size(entry.packed),
    );
}
