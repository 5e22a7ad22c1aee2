//! The front page: how to get an image, and all of them.

use super::html::{self, escape, size};
use super::{Entry, Site};
use cairn_trust::verdict::Status;
use std::fmt::Write;

/// The groups in the order in which people look for them.
const GROUPS: [(&str, &str, &str); 4] = [
    ("pallet", "Ready to run", "Languages and servers with all they need."),
    ("user", "Programs", "To copy into an image of your own."),
    ("core", "Libraries and tools", "What the others are built from."),
    ("bootstrap", "From the seed", "How 167 bytes become a compiler."),
];

pub fn page(site: &Site, entries: &[Entry]) -> String {
    let rebuilt = entries.iter().filter(|entry| entry.verdict.is_trusted()).count();
    let mut body = format!(
        "<section class=\"intro\">\n<h1>Images that you can check, down to the first 167 bytes</h1>\n\
         <p>Open source packages as container images. Every byte is compiled from source, starting with a \
         hand-written seed. Rebuild any of them: you get the same digest, or you have found something.</p>\n{}{}</section>\n",
        site.warning(),
        start(site, entries)
    );
    let _ = writeln!(
        body,
        "<div class=\"find\"><input id=\"find\" type=\"search\" placeholder=\"Find among {} images\" \
         aria-label=\"Find an image\" autocomplete=\"off\"><p id=\"none\" hidden>Nothing of that name.</p></div>",
        entries.len()
    );
    let others = entries.iter().map(|entry| entry.name.group());
    let mut groups: Vec<(&str, &str, &str)> = GROUPS.to_vec();
    for group in others {
        if !groups.iter().any(|(name, ..)| *name == group) {
            groups.push((group, group, ""));
        }
    }
    for (group, title, about) in groups {
        let members: Vec<&Entry> = entries.iter().filter(|entry| entry.name.group() == group).collect();
        if members.is_empty() {
            continue;
        }
        let _ = write!(body, "<section class=\"group\">\n<h2>{}</h2>\n", escape(title));
        let _ = writeln!(body, "<p class=\"quiet\">{}</p>\n<ul class=\"cards\">", escape(about));
        for entry in members {
            card(&mut body, entry);
        }
        body.push_str("</ul>\n</section>\n");
    }
    let _ = write!(
        body,
        "<footer><p>{rebuilt} of {} images are trusted by the policy of this \
         tree.{}</p></footer>\n<script src=\"search.js\"></script>\n",
        entries.len(),
        if site.state.is_empty() {
            String::new()
        } else {
            format!(" Made from <code>{}</code>.", escape(&site.state))
        }
    );
    html::page("cairn: images from a seed of 167 bytes", "", &body)
}

/// Three lines that somebody can paste.
fn start(site: &Site, entries: &[Entry]) -> String {
    let wanted = |name: &str| entries.iter().find(|entry| entry.name.as_str() == name);
    let Some(entry) = wanted("pallet/python").or_else(|| wanted("core/busybox")).or(entries.first()) else {
        return String::new();
    };
    format!("<pre><code>{}</code></pre>\n", escape(&super::package::pull(site, entry)))
}

fn card(body: &mut String, entry: &Entry) {
    let name = escape(entry.name.as_str());
    let (class, text) = match (entry.verdict.status(), entry.verdict.tally.votes.len()) {
        (Status::Trusted, 1) => ("people", "rebuilt by 1 person".to_owned()),
        (Status::Trusted, n) => ("people", format!("rebuilt by {n} people")),
        (status @ (Status::Disputed | Status::Withdrawn), _) => ("people bad", status.name().to_owned()),
        (status @ (Status::Replaced | Status::Unsigned), _) => ("people none", status.name().to_owned()),
        _ => ("people none", "not trusted".to_owned()),
    };
    let people = format!("<span class=\"{class}\">{text}</span>");
    let _ = writeln!(
        body,
        "<li data-find=\"{name} {about}\"><a href=\"{name}/\"><span><b>{short}</b> <span class=\"version\">{version}</span></span>\
         <span class=\"about\">{about}</span><span class=\"facts\">{size} {people}</span></a></li>",
        short = escape(entry.name.base()),
        version = escape(&entry.version),
        about = escape(&html::sentence(&entry.about)),
        size = size(entry.packed),
    );
}
