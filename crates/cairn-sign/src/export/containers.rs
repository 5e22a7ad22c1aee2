//! For podman and skopeo: `policy.json`, keyrings, `registries.d`, a lookaside.
//!
//! They know "signed by any key of this keyring", and that every requirement of a list
//! must hold; [`super::sets`] says k of n people with that. An image that cairn refuses is
//! rejected by its name, tag or digest, which go before the rule for its group.

use super::{Export, Version, indented, voters};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use cairn_trust::people::Person;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

/// Where images are, and how their names become the signed ones.
type Namespace<'a> = (&'a str, Value);

/// A keyring in the policy's words: the member that has it, and a path or the keys themselves.
type Keys = (&'static str, String);

/// Writes all of it; gives the number of signatures in the lookaside.
pub fn write(export: &Export<'_>) -> Result<usize> {
    let dir = &export.dir;
    let places = places(export)?;
    let groups = groups(export);
    for group in groups.into_iter().filter(|group| !is_expressible(export, group)) {
        export.output.note(&format!(
            "podman and skopeo will reject new images of {group}: too few reproducers have OpenPGP keys"
        ));
    }
    let with_files = policy(export, &places, &|set| {
        let path = dir.join("keyrings").join(format!("{}.gpg", super::set_name(set)));
        write_whole(&path, &export.keyring(set)?)?;
        Ok(("keyPath", path.to_string_lossy().into_owned()))
    })?;
    write_whole(&dir.join("policy.json"), indented(&with_files).as_bytes())?;
    // For other machines, which have no keyrings/.
    write_whole(&dir.join("policy-with-keys.json"), self_contained(export)?.as_bytes())?;
    let mut registries = "docker:\n".to_owned();
    for (place, _) in &places {
        registries += &format!("  {place}:\n    lookaside: file://{}/lookaside\n", url(dir));
    }
    write_whole(&dir.join("registries.d/cairn.yaml"), registries.as_bytes())?;
    // The clients leave the registry's host out of the path.
    let paths: BTreeSet<&str> =
        places.iter().map(|(place, _)| place.split_once('/').map_or("", |(_, path)| path)).collect();
    let mut signatures = 0;
    for version in &export.versions {
        // A recorded image that is not trusted is rejected by name, whatever votes it has.
        if version.verdict.status().keeps_votes()
            || export.gate.on(Platform::Amd64).recorded().get(&version.name) == Some(&version.image)
        {
            signatures += write_lookaside(dir, version, &paths)?;
        }
    }
    Ok(signatures)
}

/// The policy with the keys inside.
pub fn self_contained(export: &Export<'_>) -> Result<String> {
    let keys = |set: &[&Person]| Ok(("keyData", BASE64_STANDARD.encode(export.keyring(set)?)));
    Ok(indented(&policy(export, &places(export)?, &keys)?))
}

fn places<'a>(export: &Export<'a>) -> Result<Vec<Namespace<'a>>> {
    let signed = plain(&export.trust.policy.repository, "trust/policy.toml: repository")?;
    let mut places = vec![(signed, json!({"type": "matchRepository"}))];
    // The clients refuse a policy that names a place twice.
    let mirrors: BTreeSet<&str> = export.mirrors.iter().map(String::as_str).collect();
    for mirror in mirrors.into_iter().filter(|mirror| *mirror != signed) {
        let identity = json!({"type": "remapIdentity", "prefix": mirror, "signedPrefix": signed});
        places.push((plain(mirror, "--mirror")?, identity));
    }
    Ok(places)
}

/// What clients may accept from these places; `keys` gives a keyring in the policy's words.
fn policy(
    export: &Export<'_>,
    places: &[Namespace<'_>],
    keys: &dyn Fn(&[&Person]) -> Result<Keys>,
) -> Result<Value> {
    let groups = groups(export);
    let mut rejected = rejected(export);
    let mut accepted = Vec::new();
    for group in groups {
        if is_expressible(export, group) {
            accepted.push((group.to_owned(), requirements(export, group, keys)?));
        } else {
            rejected.insert(group.to_owned());
        }
    }
    accepted.extend(with_retired_keys(export, &rejected)?);
    let mut scopes = serde_json::Map::new();
    for (scope, keys) in accepted {
        for (place, identity) in places {
            let signed = |(member, keys): &Keys| {
                json!({
                    "type": "signedBy",
                    "keyType": "GPGKeys",
                    *member: keys,
                    "signedIdentity": identity,
                })
            };
            scopes.insert(format!("{place}/{scope}"), keys.iter().map(signed).collect());
        }
    }
    let reject = json!([{"type": "reject"}]);
    for scope in rejected {
        scopes.extend(places.iter().map(|(place, _)| (format!("{place}/{scope}"), reject.clone())));
    }
    Ok(json!({"default": reject, "transports": {"docker": scopes}}))
}

fn groups<'a>(export: &Export<'a>) -> BTreeSet<&'a str> {
    export
        .gate
        .platforms()
        .flat_map(|gate| gate.subjects())
        .filter(|subject| subject.image.is_some())
        .map(|subject| subject.name.group())
        .collect()
}

/// Whether enough people have keys that podman can check.
fn is_expressible(export: &Export<'_>, group: &str) -> bool {
    voters(export.trust).len() >= export.trust.policy.group(group).reproducers as usize
}

/// A retired key is in no keyring, because podman would accept whatever it signs later. An image that needs
/// such a vote gets a rule for its digest alone, which names the keys that voted.
fn with_retired_keys(
    export: &Export<'_>,
    rejected: &BTreeSet<String>,
) -> Result<BTreeMap<String, Vec<Keys>>> {
    let mut rules = BTreeMap::new();
    for Version { name, image, verdict, .. } in &export.versions {
        let need = export.trust.policy.group(name.group()).reproducers as usize;
        let mut voted: Vec<_> =
            verdict.vote_keys.iter().filter_map(|key| export.trust.people.owner(key)).collect();
        voted.sort_by_key(|(_, key)| key.revoked.is_some());
        let needs_retired = voted.get(need - 1).is_some_and(|(_, key)| key.revoked.is_some());
        if needs_retired && verdict.status().keeps_votes() && !rejected.contains(name.as_str()) {
            let keys = voted[..need].iter().map(|key| {
                Ok(("keyData", BASE64_STANDARD.encode(export.certificates(std::iter::once(*key))?)))
            });
            rules.insert(format!("{name}@{image}"), keys.collect::<Result<_>>()?);
        }
    }
    Ok(rules)
}

/// `NAME`, `NAME:TAG` and `NAME@DIGEST` of all that clients must not accept.
fn rejected(export: &Export<'_>) -> BTreeSet<String> {
    let names = export.gate.recorded().keys().chain(export.versions.iter().map(|version| &version.name));
    // A rule cannot tell platforms apart. An arm64 image that only lacks votes fails by itself; any other fault
    // closes the name for both.
    let [amd64, arm64] = Platform::ALL.map(|platform| export.gate.on(platform));
    let has_enough_votes = |name: &Name| {
        arm64.verdict(name).votes.len() >= export.trust.policy.group(name.group()).reproducers as usize
    };
    let refused = names.filter(|name| {
        let first = if amd64.recorded().contains_key(name) || amd64.verdict(name).status().is_rejected() {
            amd64
        } else {
            arm64
        };
        !first.verdict(name).is_trusted() || !arm64.verdict(name).is_trusted() && has_enough_votes(name)
    });
    let mut scopes: BTreeSet<String> = refused.map(ToString::to_string).collect();
    let (good, bad): (Vec<&Version>, Vec<&Version>) =
        export.versions.iter().partition(|version| version.verdict.status().keeps_votes());
    let good_tags: BTreeSet<_> = good.iter().map(|version| (&version.name, &version.tag)).collect();
    for Version { name, tag, image, .. } in bad {
        scopes.insert(format!("{name}@{image}"));
        if tag != "latest" && !good_tags.contains(&(name, tag)) {
            scopes.insert(format!("{name}:{tag}"));
        }
    }
    scopes
}

/// A repository, if it is an image's name: it becomes a path and a line of YAML.
fn plain<'a>(repository: &'a str, said: &str) -> Result<&'a str> {
    let letter = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'-' | b'_' | b':');
    let part = |p: &str| !p.is_empty() && p.bytes().all(letter) && !p.bytes().all(|b| b == b'.');
    match repository.split('/').all(part) {
        true => Ok(repository),
        false => Err(Failure::failed(format!("{said} is not a name that podman knows"))
            .hint("write it as HOST/PATH, without https://")),
    }
}

/// A path as a URL has it.
fn url(path: &Path) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'/')
        .remove(b'.')
        .remove(b'_')
        .remove(b'-')
        .remove(b'+')
        .remove(b'@')
        .remove(b'~');
    percent_encode(path.as_os_str().as_bytes(), ESCAPED).to_string()
}

/// A keyring for every set of people of whom one must have signed.
fn requirements(
    export: &Export<'_>,
    group: &str,
    keys: &dyn Fn(&[&Person]) -> Result<Keys>,
) -> Result<Vec<Keys>> {
    let people = voters(export.trust);
    let need = export.trust.policy.group(group).reproducers as usize;
    let sets = super::sets(&people, need, &format!("reproducers of {group}"))?;
    sets.iter().map(|set| keys(set)).collect()
}

/// `REPOSITORY@sha256=HEX/signature-N`, without gaps and only of people who vote: a gap
/// or a file that is no signature makes the clients refuse the image. One signature for
/// each person is enough for them.
fn write_lookaside(dir: &Path, version: &Version, paths: &BTreeSet<&str>) -> Result<usize> {
    let votes = &version.verdict.votes;
    for path in paths {
        let target =
            dir.join("lookaside").join(path).join(format!("{}@sha256={}", version.name, version.image.hex()));
        for (index, vote) in votes.iter().enumerate() {
            write_whole(&target.join(format!("signature-{}", index + 1)), vote)?;
        }
    }
    Ok(votes.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_name_or_path_can_add_a_line_to_podmans_settings() {
        assert_eq!(url(Path::new("/a-b/c d#\né")), "/a-b/c%20d%23%0A%C3%A9");
        for (name, is_plain) in
            [("a.example:80/b", true), ("a/../b", false), ("a\nb", false), ("https://a", false)]
        {
            assert_eq!(plain(name, "").is_ok(), is_plain, "{name}");
        }
    }
}
