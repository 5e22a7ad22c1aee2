//! Definitions that are built from the same upstream archive, such as llvm and clang, must agree on
//! its version and checksum. Otherwise an update or a security fix reaches only some of them.

use std::collections::HashMap;

use crate::version::is_pinned;
use cairn_core::branches::Branches;
use cairn_core::digest::Digest;
use cairn_core::tree::{Name, Package, Tree};
use cairn_core::url::Address;

use super::{Finding, definition, drawn};

struct Use<'a> {
    package: &'a Name,
    url: String,
    checksum: &'a Digest,
}

/// Every download of a tree, by its address without the version.
pub struct SharedArchives<'a>(HashMap<String, Vec<Use<'a>>>);

impl<'a> SharedArchives<'a> {
    pub fn new(tree: &'a Tree) -> Self {
        let mut uses: HashMap<String, Vec<Use<'a>>> = HashMap::new();
        for (name, package) in &tree.packages {
            for (checksum, source) in &package.needs.sources {
                let url = source.url.to_string();
                uses.entry(without_version(&url)).or_default().push(Use { package: name, url, checksum });
            }
        }
        Self(uses)
    }

    /// The downloads of `package` on which another definition disagrees.
    pub fn lint(&self, package: &Package, branches: &Branches) -> Vec<Finding> {
        let mut findings = Vec::new();
        for (checksum, source) in &package.needs.sources {
            let ours = Use { package: &package.name, url: source.url.to_string(), checksum };
            let mut others = self.0.get(&without_version(&ours.url)).into_iter().flatten();
            if let Some(message) = others.find_map(|theirs| disagreement(&ours, theirs, branches)) {
                let hint = "the same version and checksum in both definitions".to_owned();
                let finding = definition::Finding {
                    span: source.span,
                    rule: "shared-archive",
                    message,
                    hint,
                    is_warning: true,
                };
                findings.push(drawn(finding.rule, &finding.show(&package.recipe)));
            }
        }
        findings
    }
}

fn disagreement(ours: &Use<'_>, theirs: &Use<'_>, branches: &Branches) -> Option<String> {
    let (other, file) = (theirs.package, theirs.url.rsplit('/').next()?);
    if ours.url == theirs.url {
        return (ours.checksum != theirs.checksum)
            .then(|| format!("{other} has another checksum for {file}"));
    }
    let may_differ = ours.package == other || is_pinned(ours.package, branches) || is_pinned(other, branches);
    (!may_differ).then(|| format!("{other} uses another version of this archive, {file}"))
}

/// What the addresses of all versions of an archive have in common.
fn without_version(url: &str) -> String {
    let (directory, file) = url.rsplit_once('/').unwrap_or(("", url));
    // Debian's NAME_VERSION.orig.tar.xz and the like, from the main or the security archive.
    if directory.contains("/pool/")
        && let Some((name, rest)) = file.split_once('_')
    {
        let kind = [".orig", ".debian", ".diff", ".tar"].iter().find_map(|kind| rest.find(kind));
        let kind = kind.map_or("", |at| rest[at..].split(".tar").next().unwrap_or_default());
        return format!("debian {name}{kind}");
    }
    // Elsewhere a version is a number that follows a separator, or `v`.
    let Address { scheme, authority: host, path } = Address::split(url);
    let scheme = scheme.unwrap_or_default();
    let words = path.trim_start_matches('/').split(['/', '-', '_', '.']);
    let is_number = |word: &&str| word.trim_start_matches('v').parse::<u64>().is_ok();
    format!("{scheme} {host} {}", words.filter(|word| !is_number(word)).collect::<Vec<_>>().join(" "))
}
