//! The lines that a visitor pastes to check an image.

use super::Site;
use crate::metadata::Published;
use cairn_core::text::quote;

/// How to compile cairn itself from the team's tree.
pub fn compile(site: &Site) -> String {
    let clone =
        site.team.source.as_ref().map(|source| format!("git clone {} tree && cd tree &&\n  ", quote(source)));
    format!("{}cargo install --locked --path crates/cairn", clone.unwrap_or_default())
}

/// How to build it from source.
pub fn rebuild(site: &Site, entry: &Published) -> String {
    let build = format!("cairn build {}", entry.name);
    let Some(source) = &site.team.source else { return build };
    let checkout =
        if site.state.is_empty() { String::new() } else { format!(" && git checkout {}", site.state) };
    format!("git clone {} tree && cd tree{checkout} && {build}", quote(source))
}

/// How to check an image's signatures.
pub enum Verification {
    Unsigned,
    /// The site's address is not known.
    InDirectory(String),
    /// With `by_policy`, podman counts the votes itself.
    Online {
        docker: String,
        podman: String,
        by_policy: bool,
    },
}

pub fn verification(site: &Site, entry: &Published) -> Verification {
    let Some(root) = site.root else { return Verification::Unsigned };
    let (image, name) = (site.pinned(entry), &entry.name);
    if site.url.is_empty() {
        return Verification::InDirectory(format!(
            "cairn verify {name}@{} --from . --root {root}",
            site.pin(entry)
        ));
    }
    let from = format!("--from {} --root {root}", site.url);
    let after_verify = |pull: &str| format!("cairn verify {image} {from} &&\n  {pull} {image}");
    let docker = after_verify("docker pull");
    let pull = if site.url.starts_with("http://") { "podman pull --tls-verify=false" } else { "podman pull" };
    let votes = entry.verdict.votes.len();
    match &site.policy {
        Some(policy) if site.has_podman_policy && votes >= policy.group(name.group()).reproducers => {
            let mut export = format!("cairn policy export cairn-policy {from}");
            if policy.repository != site.repository {
                export += &format!(" --mirror {}", site.repository);
            }
            let podman = format!("{export} &&\n  {pull} --signature-policy cairn-policy/policy.json {image}");
            Verification::Online { docker, podman, by_policy: true }
        }
        _ => Verification::Online { docker, podman: after_verify(pull), by_policy: false },
    }
}
