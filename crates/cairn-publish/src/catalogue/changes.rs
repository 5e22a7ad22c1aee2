//! What changed from one published image of a package to the next.

use super::Version;
use crate::advisories::Component;
use cairn_trust::inputs;
use std::collections::{BTreeMap, BTreeSet};

/// Sentences that compare `new` with the image that was released before it on the same platform.
pub fn since_previous(new: &Version, all: &[Version]) -> Vec<String> {
    let earlier: Vec<_> =
        all.iter().filter(|old| old.platform == new.platform && old.rank() < new.rank()).collect();
    match earlier.iter().max_by_key(|old| old.rank()) {
        // Without snapshots, the order of several older images is not known.
        Some(old) if old.released.is_some() || earlier.len() == 1 => between(old, new),
        _ => Vec::new(),
    }
}

fn between(old: &Version, new: &Version) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut say = |start: &str, items: Vec<String>| {
        if !items.is_empty() {
            sentences.push(format!("{start} {}.", items.join(", ")));
        }
    };
    if old.version != new.version {
        say("Follows version", vec![old.version.clone()]);
    }
    let (before, after) = (versions(old), versions(new));
    let updated = after.iter().filter_map(|(name, version)| {
        before.get(name).filter(|was| *was != version).map(|was| format!("{name} from {was} to {version}"))
    });
    say("Changes", updated.collect());
    for (start, has, lacks) in [("Adds", &after, &before), ("Removes", &before, &after)] {
        say(start, has.keys().filter(|name| !lacks.contains_key(*name)).map(ToString::to_string).collect());
    }
    let fixed =
        |version| -> BTreeSet<String> { components(version).flat_map(|one| one.fixed.clone()).collect() };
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

fn components(version: &Version) -> impl Iterator<Item = &Component> {
    version.components.iter().flat_map(|component| component.contains.iter().chain([component]))
}

/// The versions of each program and library in the image.
fn versions(version: &Version) -> BTreeMap<&str, String> {
    let mut all = BTreeMap::<&str, BTreeSet<&str>>::new();
    for component in components(version) {
        all.entry(&component.name).or_default().insert(&component.version);
    }
    all.into_iter().map(|(name, versions)| (name, Vec::from_iter(versions).join(" and "))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::Release;
    use cairn_core::digest::Digest;

    /// `component` is a name, a version and fixed CVEs.
    fn version(snapshot: i64, platform: &str, component: &str) -> Version {
        let mut words = component.split(' ').map(str::to_owned);
        let (name, version) = words.next().zip(words.next()).expect("two words");
        Version {
            platform: platform.to_owned(),
            image: Digest::of(b""),
            version: "1".to_owned(),
            tags: Vec::new(),
            released: Some(Release { snapshot, time: 0 }),
            verdict: Default::default(),
            components: vec![Component { name, version, fixed: words.collect(), ..Component::default() }],
            definition: None,
        }
    }

    #[test]
    fn each_image_is_compared_with_the_one_before_on_its_platform() {
        let (all, expected): (Vec<_>, Vec<_>) = [
            (version(5, "amd64", "tls 1"), "Adds tls. Removes ssl."),
            (version(1, "amd64", "ssl 1"), ""),
            (version(2, "amd64", "ssl 1 CVE-2026-1"), "Adds patches for CVE-2026-1."),
            (version(3, "arm64", "ssl 2"), ""),
            (version(4, "amd64", "ssl 2"), "Changes ssl from 1 to 2."),
        ]
        .into_iter()
        .unzip();
        assert_eq!(Vec::from_iter(all.iter().map(|one| since_previous(one, &all).join(" "))), expected);
    }
}
