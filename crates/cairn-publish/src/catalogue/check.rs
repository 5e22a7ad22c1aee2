//! The lines that a visitor pastes: to use an image, and to check it.

use super::html::{command, escape};
use super::{Entry, Site};
use cairn_core::digest::Digest;
use cairn_core::text::quote;

/// `HOST/PATH/GROUP/NAME@sha256:…`
fn pinned(site: &Site, entry: &Entry) -> String {
    let place = if site.repository.is_empty() { "REGISTRY" } else { &site.repository };
    format!("{place}/{}@{}", entry.name, entry.image)
}

/// How to use exactly this image. Nothing for one that must not be used.
pub fn usage(site: &Site, entry: &Entry) -> String {
    match entry.name.group() {
        _ if entry.verdict.status().is_rejected() => String::new(),
        "pallet" => command(&format!("docker run --rm -it {}", pinned(site, entry))),
        _ => command(&format!("COPY --from={} . /", pinned(site, entry))),
    }
}

/// The root's fingerprint, and why not to take it from here.
pub fn fingerprint(root: Digest) -> String {
    format!(
        "<p class=\"verdict wait\">Get the root fingerprint elsewhere, from the team itself, and compare it with this one. \
         Whoever controls this site could change it. <code>{root}</code></p>\n"
    )
}

pub fn section(site: &Site, entry: &Entry) -> String {
    let signatures = site.root.map(|root| signatures(site, entry, root)).unwrap_or_default();
    let checkout =
        if site.state.is_empty() { String::new() } else { format!(" && git checkout {}", site.state) };
    let build = format!("cairn build {}", entry.name);
    let (place, line) = match &site.team.source {
        Some(source) => ("", format!("git clone {} tree && cd tree{checkout} && {build}", quote(source))),
        None => (" Run this in a clone of the team's package tree.", build),
    };
    format!(
        "<section id=\"check\">\n<h2>Check it yourself</h2>\n{signatures}<h3>From source</h3>\n\
         <p>A build of the same definition must print the same digest.{place}</p>\n{}</section>\n",
        command(&line)
    )
}

fn signatures(site: &Site, entry: &Entry, root: Digest) -> String {
    let (image, name) = (pinned(site, entry), &entry.name);
    if site.url.is_empty() {
        return fingerprint(root)
            + "<p>In this directory:</p>\n"
            + &command(&format!("cairn verify {name}@{} --from . --root {root}", entry.image));
    }
    let from = format!("--from {} --root {root}", site.url);
    let verify = format!("cairn verify {image} {from}");
    let podman =
        if site.url.starts_with("http://") { "podman pull --tls-verify=false" } else { "podman pull" };
    let mut html = fingerprint(root)
        + "<h3>Docker</h3>\n"
        + &command(&format!("{verify} &&\n  docker pull {image}"))
        + "<h3>podman</h3>\n";
    let policy = site.policy.as_ref().filter(|policy| {
        site.has_podman_policy && entry.verdict.votes.len() >= policy.group(name.group()).reproducers as usize
    });
    let Some(policy) = policy else { return html + &command(&format!("{verify} &&\n  {podman} {image}")) };
    let mirror = if policy.repository == site.repository {
        String::new()
    } else {
        format!(" --mirror {}", site.repository)
    };
    html += &command(&format!(
        "cairn policy export cairn-policy {from}{mirror} &&\n  {podman} --signature-policy cairn-policy/policy.json {image}"
    ));
    html + &format!(
        "<p class=\"quiet\">Without cairn, podman can use this site's <a href=\"../../policy.json\">policy.json</a>. \
         Then you trust {} to name the right keys.</p>\n",
        escape(&site.url)
    )
}
