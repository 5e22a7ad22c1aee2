//! The page of one image, and the list of its files.

use super::html::{self, escape, size};
use super::{Entry, File, Site, Source, picture};
use crate::folder::source_path;
use cairn_core::tree::Name;
use cairn_trust::date;
use cairn_trust::verdict::Status;
use std::fmt::Write;

/// `known` says which packages have a page.
pub fn page(site: &Site, entry: &Entry, used_by: &[&Name], known: &dyn Fn(&Name) -> bool) -> String {
    let mut body = format!(
        "<section class=\"intro\">\n<p class=\"quiet\">{group} /</p>\n<h1>{name} <span class=\"version\">{version}</span></h1>\n\
         <p>{about}</p>\n",
        group = escape(entry.name.group()),
        name = escape(entry.name.base()),
        version = escape(&entry.version),
        about = escape(&html::sentence(&entry.about)),
    );
    let _ = writeln!(body, "<pre><code>{}</code></pre>\n</section>", escape(&pull(site, entry)));
    people(&mut body, entry);
    let _ = write!(
        body,
        "<section>\n<h2>The image</h2>\n<p class=\"quiet\">A tag can move. To pin these bytes, add @ and the digest.</p>\n\
         <dl>\n<dt>Digest</dt><dd><code>{}</code></dd>\n<dt>Size</dt><dd>{}, {} to fetch</dd>\n\
         <dt>Licence</dt><dd>{}</dd>\n",
        entry.image,
        size(entry.size),
        size(entry.packed),
        escape(&entry.licence),
    );
    for (term, value) in runs(entry) {
        let _ = writeln!(body, "<dt>{term}</dt><dd><code>{}</code></dd>", escape(&value));
    }
    let _ = write!(
        body,
        "<dt>Files</dt><dd><a href=\"files.html\">{} files</a></dd>\n</dl>\n</section>\n",
        entry.files
    );
    list(&mut body, "What it rests on", "Bytes below this image that no person can read:", &entry.opaque);
    let _ = write!(
        body,
        "<section>\n<h2>Built from, and used by</h2>\n{}</section>\n",
        picture::svg(&entry.name, &entry.needs, used_by, known)
    );
    list(&mut body, "Fixes", "Applied to the released source:", &entry.fixes);
    let sources: Vec<String> = entry.sources.iter().map(source).collect();
    html_list(&mut body, "Sources", "Compiled from these archives:", &sources);
    let check = format!(
        "git clone REPOSITORY cairn && cd cairn\nmake out/{}.tgz      # prints {}",
        entry.name.flat(),
        entry.image
    );
    let _ = write!(
        body,
        "<section>\n<h2>Check it yourself</h2>\n<p>Build it on your own machine. The digest is the same, or somebody \
         is wrong.</p>\n<pre><code>{}</code></pre>\n</section>\n",
        escape(&check)
    );
    html::page(&format!("{} · cairn", entry.name), "../../", &body)
}

/// How to get it, by its name.
pub fn pull(site: &Site, entry: &Entry) -> String {
    let place = if site.repository.is_empty() { "REGISTRY" } else { &site.repository };
    match entry.name.group() {
        "pallet" => format!("docker run --rm -it {place}/{}", entry.name),
        _ => format!("# in a Containerfile\nCOPY --from={place}/{} . /", entry.name),
    }
}

fn people(body: &mut String, entry: &Entry) {
    let (class, verdict) = match entry.verdict.status() {
        Status::Trusted => ("good", "Enough people have rebuilt it and got these bytes."),
        Status::Replaced => ("wait", "This image was trusted. Its successor is not published yet."),
        Status::Unsigned => ("wait", "Nobody has signed this image."),
        Status::Unvouched => ("wait", "This image is not trusted: signatures are missing."),
        Status::Refused => ("bad", "This image is not trusted."),
        Status::Withdrawn => ("bad", "This image, or one below it, was withdrawn. Do not use it."),
        Status::Disputed => ("bad", "People disagree about this image, or one below it. Do not use it."),
    };
    let _ = writeln!(body, "<section>\n<h2>Who rebuilt it</h2>\n<p class=\"verdict {class}\">{verdict}</p>");
    if !entry.verdict.tally.votes.is_empty() {
        body.push_str("<table>\n<tr><th>Person</th><th>On</th><th>When</th></tr>\n");
        for one in &entry.verdict.tally.votes {
            let host = &one.said.host;
            let organisation = if one.organisation.is_empty() {
                String::new()
            } else {
                format!(" ({})", escape(&one.organisation))
            };
            let _ = writeln!(
                body,
                "<tr><td>{}{organisation}</td><td>{}</td><td>{}</td></tr>",
                escape(&one.person),
                escape(&format!("{}, {}, {}", host.cpu, host.distribution, host.engine)),
                date::show(one.said.timestamp)
            );
        }
        body.push_str("</table>\n");
    }
    let class = if entry.verdict.status().is_rejected() { "objection" } else { "quiet" };
    for reason in &entry.verdict.reasons {
        let _ = writeln!(body, "<p class=\"{class}\">{}</p>", escape(reason));
    }
    body.push_str("</section>\n");
}

/// How the image starts, as far as it says so.
fn runs(entry: &Entry) -> Vec<(&'static str, String)> {
    let config = &entry.config;
    let command = [&config.entrypoint, &config.cmd].into_iter().flatten().flatten();
    let all = [
        ("Starts", command.cloned().collect::<Vec<_>>().join(" ")),
        ("User", config.user.clone()),
        ("Ports", config.exposed_ports.iter().cloned().collect::<Vec<_>>().join(", ")),
        ("Volumes", config.volumes.iter().cloned().collect::<Vec<_>>().join(", ")),
    ];
    all.into_iter().filter(|(_, value)| !value.is_empty()).collect()
}

/// An archive under its own name, to download if it is in the folder.
fn source(source: &Source) -> String {
    let place = escape(&source.place);
    let name = escape(source.place.rsplit('/').next().unwrap_or_default());
    let place = if source.here {
        format!("<a href=\"../../{}\" download=\"{name}\">{place}</a>", source_path(&source.hash))
    } else {
        place
    };
    format!("{place} <span class=\"quiet\">{}</span>", source.hash)
}

fn list(body: &mut String, title: &str, about: &str, items: &[String]) {
    let items: Vec<String> = items.iter().map(|item| escape(item)).collect();
    html_list(body, title, about, &items);
}

fn html_list(body: &mut String, title: &str, about: &str, items: &[String]) {
    if items.is_empty() {
        return;
    }
    let _ =
        writeln!(body, "<section>\n<h2>{title}</h2>\n<p class=\"quiet\">{about}</p>\n<ul class=\"plain\">");
    for item in items {
        let _ = writeln!(body, "<li>{item}</li>");
    }
    body.push_str("</ul>\n</section>\n");
}

pub fn files(site: &Site, name: &Name, files: &[File]) -> String {
    let mut body = format!(
        "<section class=\"intro\">\n<p class=\"quiet\"><a href=\"./\">{}</a> /</p>\n<h1>Files</h1>\n{}</section>\n<pre class=\"files\">",
        escape(name.as_str()),
        site.warning()
    );
    for File { path, size: bytes, mode, link } in files {
        let link = link.as_ref().map_or(String::new(), |to| format!(" → {}", escape(to)));
        let _ = writeln!(body, "{mode:04o} {:>8}  /{}{link}", size(*bytes), escape(path));
    }
    body.push_str("</pre>\n");
    html::page(&format!("Files of {name} · cairn"), "../../", &body)
}
