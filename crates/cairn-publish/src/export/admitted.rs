//! What the exported policies admit, by digest and by tag. The policies only put that into their clients' words.

use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::text::count;
use cairn_core::tree::Name;
use cairn_trust::gate::Gate;
use cairn_trust::index::{self, Images, Manifests};
use cairn_trust::verdict::{Status, Verdict};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// An image that a registry may hold votes for.
pub struct Version {
    /// The tag that its votes name.
    pub tag: String,
    pub image: Digest,
    pub status: Status,
    pub is_current: bool,
    /// Whether it has, or may once have had, the votes that podman asks for.
    pub had_quorum: bool,
    pub verdict: Rc<Verdict>,
}

/// All that is known under one name.
#[derive(Default)]
pub struct Package {
    /// Those for amd64 come first.
    pub versions: Vec<Version>,
    /// The released indexes whose images are all admitted.
    pub indexes: BTreeSet<Digest>,
}

/// Judges every image that a snapshot has listed or somebody has voted for.
pub fn packages(
    gate: &Gate,
    manifests: Manifests<'_>,
    report: &dyn Report,
) -> Result<BTreeMap<Name, Package>> {
    let policy = &gate.judge()?.trust.policy;
    let mut packages = BTreeMap::<Name, Package>::new();
    for side in Platform::ALL.map(|platform| gate.on(platform)) {
        for name in side.recorded().keys() {
            packages.entry(name.clone()).or_default();
        }
        for (name, version, image) in side.known_images()? {
            let verdict = gate.verdict_anywhere(&name, image);
            let is_current = side.recorded().get(&name) == Some(&image);
            let status = if is_current {
                verdict.status().max(side.verdict(&name).status())
            } else {
                verdict.status()
            };
            let had_quorum = verdict.votes.len() >= policy.group(name.group()).reproducers;
            let version =
                Version { tag: layout::tag(&version), image, status, is_current, had_quorum, verdict };
            packages.entry(name).or_default().versions.push(version);
        }
    }
    let mut incomplete = Vec::new();
    for (name, package) in &mut packages {
        let releases = gate.releases(name);
        package.keep_released_tags();
        for version in &mut package.versions {
            // A site can hide votes from cairn and still serve them to podman.
            version.had_quorum |=
                releases.iter().flat_map(Images::values).any(|image| *image == version.image);
        }
        if !package.add_indexes(name, &releases, manifests) {
            incomplete.push(name);
        }
    }
    if let Some(first) = incomplete.first() {
        report.note(&format!(
            "indexes of {} are left out, because their manifests were not found (first: {first}); \
             if they are published, add --from URL",
            count(incomplete.len(), "package")
        ));
    }
    Ok(packages)
}

impl Package {
    /// One person can vote for an admitted image under any version. Only the version that counted makes a tag.
    fn keep_released_tags(&mut self) {
        self.versions.retain(|version| {
            let mut counted = version.verdict.tally.votes.iter();
            !version.status.keeps_votes()
                || counted.any(|vote| layout::tag(&vote.said.entry.version) == version.tag)
        });
    }

    /// Returns whether all could be computed.
    fn add_indexes(&mut self, name: &Name, releases: &BTreeSet<Images>, manifests: Manifests<'_>) -> bool {
        let is_admitted = |image: &Digest| self.admitted().any(|version| version.image == *image);
        let wanted = releases.iter().filter(|images| images.len() > 1 && images.values().all(is_admitted));
        let computed: Vec<_> = wanted.map(|images| index::compute(name, images, manifests)).collect();
        self.indexes = computed.iter().flatten().map(|index| Digest::of(index)).collect();
        computed.iter().all(Option::is_some)
    }

    /// The images that cairn accepts as a pin: trusted and replaced ones.
    pub fn admitted(&self) -> impl Iterator<Item = &Version> {
        self.versions.iter().filter(|version| version.status.keeps_votes())
    }

    pub fn refused(&self) -> impl Iterator<Item = &Version> {
        self.versions.iter().filter(|version| !version.status.keeps_votes())
    }

    /// The tags that may be pulled, each with the tag that the votes must name.
    pub fn tags(&self) -> BTreeMap<&str, &str> {
        let latest = self.admitted().find(|version| version.is_current).map(|version| ("latest", version));
        let numbered =
            self.admitted().filter(|version| version.tag != "latest").map(|one| (one.tag.as_str(), one));
        numbered
            .chain(latest)
            .filter(|(_, version)| self.lookalike(&version.tag).is_none())
            .map(|(tag, version)| (tag, version.tag.as_str()))
            .collect()
    }

    /// An image that must stay out, and that a rule for this tag would let in, because it cannot name a digest.
    /// An older one whose votes have merely run out does no more harm than a replaced one.
    pub fn lookalike(&self, tag: &str) -> Option<&Version> {
        let must_stay_out = |version: &Version| version.is_current || version.status.is_rejected();
        self.refused().find(|version| version.had_quorum && version.tag == tag && must_stay_out(version))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Status::{Disputed, Replaced, Trusted, Unvouched, Withdrawn};

    fn current(tag: &str, status: Status) -> Version {
        let (image, had_quorum) = (Digest::of(tag.as_bytes()), status != Unvouched);
        Version { tag: tag.to_owned(), image, status, is_current: true, had_quorum, verdict: Rc::default() }
    }

    fn older(tag: &str, status: Status) -> Version {
        Version { is_current: false, ..current(tag, status) }
    }

    #[test]
    fn a_tag_admits_only_votes_for_its_own_version() {
        for (versions, expected) in [
            ([older("1", Replaced), current("2", Trusted)], "1=1 2=2 latest=2"),
            ([older("1", Withdrawn), current("2", Trusted)], "2=2 latest=2"),
            ([older("1", Replaced), current("2", Withdrawn)], "1=1"),
            ([older("1", Replaced), current("1", Disputed)], ""),
            ([older("latest", Replaced), current("2", Disputed)], ""),
            // After a fix that keeps the version, a site could serve the withdrawn image under the same tag.
            ([older("1", Withdrawn), current("1", Trusted)], ""),
            ([older("1", Disputed), current("1", Trusted)], ""),
            ([older("1", Replaced), current("1", Trusted)], "1=1 latest=1"),
            // Two platforms.
            ([current("1", Trusted), current("1", Unvouched)], "1=1 latest=1"),
            ([current("1", Trusted), current("1", Disputed)], ""),
        ] {
            let package = Package { versions: versions.into(), ..Package::default() };
            let tags: Vec<_> = package.tags().iter().map(|(tag, signed)| format!("{tag}={signed}")).collect();
            assert_eq!(tags.join(" "), expected);
        }
    }
}
