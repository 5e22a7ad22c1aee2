//! A release is all or nothing. Images go out by digest. The snapshot, and then the tags, follow only when the
//! destination has a new image for each one that the release takes from its users.

use cairn_core::digest::Digest;
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::tree::Name;
use cairn_trust::destination;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Gate;
use cairn_trust::statement::Snapshot;

/// An image that a package's tags should serve.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Target {
    pub name: Name,
    pub platform: Platform,
    pub image: Digest,
    /// The version's, and `latest`.
    pub tags: Vec<String>,
}

impl Target {
    pub fn new(name: &Name, platform: Platform, image: Digest, version: &str) -> Target {
        let mut tags = vec![layout::tag(version), "latest".to_owned()];
        tags.dedup();
        Target { name: name.clone(), platform, image, tags }
    }
}

/// The images in a snapshot that `gate` accepts.
pub fn targets_of(gate: &Gate, snapshot: &Snapshot) -> Vec<Target> {
    let listed = snapshot.entries.iter().filter_map(|entry| {
        Some(Target::new(&entry.name, entry.platform.parse().ok()?, entry.image, &entry.version))
    });
    listed
        .filter(|one| gate.on(one.platform).verdict_on(&one.name, one.image).status().keeps_votes())
        .collect()
}

/// The same for the snapshot in force.
pub fn targets(gate: &Gate) -> Vec<Target> {
    let snapshot = gate.judge().ok().and_then(|judge| judge.snapshot().ok());
    snapshot.map(|snapshot| targets_of(gate, snapshot)).unwrap_or_default()
}

/// The targets that replace an image which is trusted at the destination, each with that image.
pub fn replacements(published: &Evidence, gate: &Gate) -> Vec<(Target, Digest)> {
    let current = destination::trusted_images(published, gate);
    let replaced = |target: Target| {
        let old = *current.get(&(target.name.clone(), target.platform))?;
        // Users lose an image with an objection in any case.
        let is_rejected = gate.on(target.platform).verdict_on(&target.name, old).status().is_rejected();
        (old != target.image && !is_rejected).then_some((target, old))
    };
    targets(gate).into_iter().filter_map(replaced).collect()
}

/// The gate to publish with while the destination is `lacking` images. `None` if the release goes out.
pub fn hold(published: &Evidence, gate: &Gate, lacking: &[Target], report: &dyn Report) -> Option<Gate> {
    let Target { name, platform, .. } = lacking.first()?;
    let held = destination::without_release(published, gate);
    let outcome = match held {
        Some(_) => "users keep the last release until it has them all",
        None => "this release cannot wait, so their users are refused until it has them",
    };
    report.warn(&format!(
        "the destination lacks {} of the release's images, such as {name} for {platform}; {outcome}",
        lacking.len()
    ));
    held
}
