//! What changed from one published image of a package to the next.

use crate::metadata::Published;
use cairn_trust::inputs;
use itertools::Itertools;
use std::collections::{BTreeMap, BTreeSet};

/// Sentences that compare `new` with the image that was released before it on the same platform.
pub fn since_previous(new: &Published, all: &[Published]) -> Vec<String> {
    let earlier: Vec<_> = all
        .iter()
        .filter(|old| old.config().architecture == new.config().architecture && old.rank() < new.rank())
        .collect();
    match earlier.iter().max_by_key(|old| old.rank()) {
        // Without snapshots, the order of several older images is not known.
        Some(old) if old.released.is_some() || earlier.len() == 1 => between(old, new),
        _ => Vec::new(),
    }
}

fn between(old: &Published, new: &Published) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut say = |start: &str, items: Vec<String>| {
        if !items.is_empty() {
            sentences.push(format!("{start} {}.", items.join(", ")));
        }
    };
    if old.version() != new.version() {
        say("Follows version", vec![old.version().to_owned()]);
    }
    let (before, after) = (versions(old), versions(new));
    let updated = after.iter().filter_map(|(name, version)| {
        before.get(name).filter(|was| *was != version).map(|was| format!("{name} from {was} to {version}"))
    });
    say("Changes", updated.collect());
    for (start, has, lacks) in [("Adds", &after, &before), ("Removes", &before, &after)] {
        say(start, has.keys().filter(|name| !lacks.contains_key(*name)).map(ToString::to_string).collect());
    }
    let fixed = |image: &Published| {
        BTreeSet::from_iter(image.sbom.components.iter().flat_map(|one| one.fixed.clone()))
    };
    say("Adds patches for", fixed(new).difference(&fixed(old)).cloned().collect());
    if let (Some(old), Some(new)) = (&old.definition, &new.definition) {
        let before = inputs::packages(old);
        let changed =
            inputs::packages(new).into_iter().filter(|(name, image)| before.get(name) != Some(image));
        say("Built with a new image of", changed.map(|(name, _)| name.to_string()).collect());
        if inputs::only_changed(old, new).is_none() {
            sentences.push("Its own definition changed.".to_owned());
        }
    }
    sentences
}

/// The versions of each program and library in the image.
fn versions(image: &Published) -> BTreeMap<&str, String> {
    let all = image.sbom.components.iter().map(|one| (one.name(), one.version())).into_group_map();
    all.into_iter().map(|(name, versions)| (name, versions.iter().sorted().dedup().join(" and "))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `component` is a name, a version and fixed CVEs.
    fn version(snapshot: i64, platform: &str, component: &str) -> Published {
        let (name, version) = component.split(' ').next_tuple().expect("two words");
        let entry = serde_json::json!({"name": name, "versionInfo": version, "sourceInfo": format!("patched with {component}")});
        Published {
            released: Some((snapshot, 0)),
            ..Published::example(platform, serde_json::json!({"packages": [entry]}))
        }
    }

    #[test]
    fn each_image_is_compared_with_the_one_before_on_its_platform() {
        let (all, expected): (Vec<_>, Vec<_>) = [
            (version(5, "amd64", "tls 1"), "Adds tls. Removes ssl."),
            (version(1, "amd64", "ssl 1"), ""),
            (version(2, "amd64", "ssl 1 CVE-2026-1111"), "Adds patches for CVE-2026-1111."),
            (version(3, "arm64", "ssl 2"), ""),
            (version(4, "amd64", "ssl 2"), "Changes ssl from 1 to 2."),
        ]
        .into_iter()
        .unzip();
        assert_eq!(Vec::from_iter(all.iter().map(|one| since_previous(one, &all).join(" "))), expected);
    }
}
