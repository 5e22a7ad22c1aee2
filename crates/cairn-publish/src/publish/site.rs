//! What all pages say about the tree as a whole.

use super::Publication;
use crate::advice::CATALOGUE;
use crate::catalogue::{Site, Team};
use crate::repository::Repository;
use cairn_core::branches::Branches;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::reference;
use cairn_core::text::redact;
use cairn_core::tree::{Name, PACKAGE_NAMES, read_or_empty, read_text};
use cairn_core::url::is_http;
use cairn_fetch::git::Git;
use cairn_fetch::program;
use cairn_trust::directory::{Trust, root_file};
use cairn_trust::envelope::MAX_FILE;
use cairn_trust::gate::Gate;
use cairn_trust::witness::{self, Witness};
use std::path::Path;

pub fn describe(request: &Publication<'_>, repository: Option<&Repository>) -> Result<Site> {
    let judge = request.gate.judge().ok();
    let mut team = team(request.root, request.gate)?;
    // An address for SSH is of no use to visitors.
    let origin = || from_history(request.root, &["config", "remote.origin.url"]).filter(|url| is_http(url));
    team.source = team.source.or_else(origin).map(|url| redact(&url));
    // A registry has the signatures beside its images, and a directory has them at the top of its host.
    let url = |one: &Repository| if request.has_layers { one.site() } else { reference::url(&one.text()) };
    let mut roots = judge.into_iter().flat_map(|judge| fingerprints(&judge.trust));
    Ok(Site {
        team,
        branches: Branches::load(request.root)?,
        repository: repository.map(|repository| repository.place.clone()).unwrap_or_default(),
        url: repository.map(url).unwrap_or_default(),
        state: from_history(request.root, &["log", "-1", "--abbrev=12", "--format=%h"]).unwrap_or_default(),
        root: roots.next(),
        later_roots: roots.collect(),
        policy: judge.map(|judge| judge.trust.policy.clone()),
        valid_until: judge.and_then(|judge| Some(judge.snapshot().ok()?.expires)),
        witnesses: request.gate.platforms().flat_map(witnesses).collect(),
        // A link could publish any file of this machine.
        package_names: match request.root.join(PACKAGE_NAMES).is_symlink() {
            true => None,
            false => read_text(request.root, PACKAGE_NAMES).map_err(doing("read the tree"))?,
        },
        ..Site::default()
    })
}

fn witnesses(gate: &Gate) -> impl Iterator<Item = (Digest, Vec<Witness>)> {
    gate.recorded().iter().map(|(name, image)| (*image, witness::of(gate, &gate.verdict(name))))
}

/// Every fingerprint that leads to the root in force, from the oldest on.
fn fingerprints(trust: &Trust) -> impl Iterator<Item = Digest> {
    let versions = trust.first_root().version..trust.root.version;
    let earlier = versions.flat_map(|version| trust.evidence.read(&root_file(version), MAX_FILE));
    earlier.map(|bytes| Digest::of(&bytes)).chain([trust.known.digest])
}

/// When the tree's last commit was made, in UTC.
pub fn commit_time(root: &Path) -> String {
    from_history(root, &["log", "-1", "--date=format-local:%Y-%m-%dT%H:%M:%SZ", "--format=%cd"])
        .unwrap_or_else(|| "1970-01-01T00:00:00Z".to_owned())
}

/// Reads and checks `catalogue.toml`.
pub fn team(root: &Path, gate: &Gate) -> Result<Team> {
    let text = read_or_empty(root, CATALOGUE)?;
    let mut team: Team = cairn_trust::toml::read(&text).map_err(|why| {
        Failure::failed("cannot read catalogue.toml")
            .cause(why)
            .hint("docs/guides/publishing.md, \"The catalogue\"")
    })?;
    for link in [&mut team.download, &mut team.manual].into_iter().flatten() {
        *link = redact(link);
        if !is_http(link) {
            return Err(Failure::failed(format!("catalogue.toml: {link} is not an HTTP or HTTPS address")));
        }
    }
    // A package that was released keeps its page after it has left the tree.
    let is_package = |name: Name| {
        root.join("packages").join(name.as_str()).is_dir()
            || gate.subject(&name).is_some()
            || gate.releases(&name).iter().any(|images| !images.is_empty())
    };
    let mut keys = team.usage.keys().chain(team.keywords.keys());
    match keys.find(|key| !key.parse().is_ok_and(is_package)) {
        Some(key) => Err(Failure::usage(format!("catalogue.toml names {key}, which is not a package"))
            .hint("write the name as GROUP/NAME, as cairn list shows it")),
        None => Ok(team),
    }
}

/// `None` if the tree is not a clone, or git is missing.
fn from_history(root: &Path, arguments: &[&str]) -> Option<String> {
    let said = program::run(Git::Clone(root).command(arguments).env("TZ", "UTC")).ok()?;
    Some(String::from_utf8(said).ok()?.trim().to_owned()).filter(|text| !text.is_empty())
}
