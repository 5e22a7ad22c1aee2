//! The page of one image, and the list of its files.

use super::html::{self, escape, size};
use super::{Entry, File, Pages, Site, Source, Version, check, picture, upstream};
use crate::folder::{blob_path, source_path};
use cairn_core::text::count;
use cairn_core::tree::Name;
use cairn_trust::date;
use cairn_trust::verdict::Status;
use std::fmt::Write;

pub fn page(site: &Site, entry: &Entry, used_by: &[&Name], pages: &Pages<'_>) -> String {
    let mut body = format!(
        "<section class=\"intro\">\n<p class=\"quiet\">{group} /</p>\n<h1>{name} <span class=\"version\">{version}</span></h1>\n\
         <p>{about}</p>\n",
        group = escape(entry.name.group()),
        name = escape(entry.name.base()),
        version = escape(&entry.version),
        about = html::prose(&html::sentence(&entry.about)),
    );
    let _ =
        writeln!(body, "{}<nav>{}</nav>\n</section>", check::usage(site, entry), links(site, entry, pages));
    people(&mut body, entry);
    body += &check::section(site, entry);
    history(&mut body, entry);
    let _ = write!(
        body,
        "<section>\n<h2>The image</h2>\n\
         <dl>\n<dt>Digest</dt><dd><code>{}</code></dd>\n<dt>Size</dt><dd>{}, {} compressed</dd>\n\
         <dt>Licence</dt><dd>{}</dd>\n",
        entry.image,
        size(entry.size),
        size(entry.packed),
        escape(&entry.licence),
    );
    for (term, value) in runs(entry) {
        let _ = writeln!(body, "<dt>{term}</dt><dd><code>{}</code></dd>", escape(&value));
    }
    let sbom = |(name, hash): &(String, _)| {
        format!(
            "<a href=\"../../{}\" download=\"{name}.spdx.json\">{name}</a>",
            blob_path(hash),
            name = escape(name)
        )
    };
    let sboms = if entry.sboms.is_empty() {
        "none".to_owned()
    } else {
        entry.sboms.iter().map(sbom).collect::<Vec<_>>().join(", ")
    };
    let vex = if site.has_vex {
        "<a href=\"../../vex.json\">vex.json</a>"
    } else {
        "none: no patch here fixes a CVE"
    };
    let _ = writeln!(body, "<dt id=\"sbom\">SBOM</dt><dd>{sboms}</dd>\n<dt>VEX</dt><dd>{vex}</dd>");
    let _ = write!(
        body,
        "<dt>Files</dt><dd><a href=\"files.html\">{}</a></dd>\n</dl>\n</section>\n",
        count(entry.files as usize, "file")
    );
    list(&mut body, "What it rests on", "These were not compiled from source here:", &entry.opaque);
    let _ = write!(
        body,
        "<section>\n<h2>Built from, and used by</h2>\n{}</section>\n",
        picture::html(&entry.name, &entry.needs, used_by, &|name| pages.contains_key(name))
    );
    list(&mut body, "Fixes", "Applied to the released source:", &entry.fixes);
    let sources: Vec<String> = entry.sources.iter().map(source).collect();
    html_list(&mut body, "Sources", "Built from these archives:", &sources);
    html::page(site, entry.name.as_str(), "../../", &body)
}

fn links(site: &Site, entry: &Entry, pages: &Pages<'_>) -> String {
    let all = [
        (Some("#check".to_owned()), "Check it"),
        (Some("#history".to_owned()), "History"),
        ((!entry.sboms.is_empty()).then(|| "#sbom".to_owned()), "SBOM"),
        (site.has_vex.then(|| "../../vex.json".to_owned()), "VEX"),
        (entry.recipe.as_ref().map(|path| format!("../../{path}")), "Definition"),
        (upstream::url(entry, pages), "Upstream"),
    ];
    all.into_iter().filter_map(|(url, text)| Some(html::link(&url?, text))).collect()
}

/// Every published image with its whole digest, so that whoever pinned one finds it.
fn history(body: &mut String, entry: &Entry) {
    let mut versions: Vec<&Version> = entry.versions.iter().collect();
    versions.sort_by_key(|version| std::cmp::Reverse((version.image == entry.image, version.released)));
    body.push_str("<section id=\"history\">\n<h2>Tags and history</h2>\n<ul class=\"history\">\n");
    for Version { platform, image, version, tags, released, verdict } in versions {
        let status = verdict.status();
        let class = match status {
            Status::Trusted => "people",
            _ if status.is_rejected() => "people bad",
            _ => "people none",
        };
        let mut facts =
            vec![if tags.is_empty() { "no tag".to_owned() } else { format!("tags: {}", tags.join(", ")) }];
        facts.push(platform.clone());
        facts.extend(verdict.is_trusted().then(|| verdict.summary()));
        facts.extend(released.map(|at| format!("released {}", date::show(at))));
        let why = if status.is_rejected() && *image != entry.image {
            format!("<br><span class=\"objection\">{}</span>", escape(&verdict.summary()))
        } else {
            String::new()
        };
        let _ = writeln!(
            body,
            "<li id=\"{}\"><b>{}</b> <span class=\"{class}\">{}</span> <span class=\"quiet\">{}</span>\
             <br><code>{image}</code>{why}</li>",
            image.hex(),
            escape(version),
            status.name(),
            escape(&facts.join(" · "))
        );
    }
    body.push_str("</ul>\n</section>\n");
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
    html::page(site, &format!("Files of {name}"), "../../", &body)
}
