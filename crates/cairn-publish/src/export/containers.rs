//! For podman and skopeo: `policy.json`, keyrings, `registries.d`, a lookaside.
//!
//! They know "signed by any key of this keyring", and that every requirement of a list
//! must hold; [`super::sets`] says k of n people with that. The narrowest scope decides:
//!
//! ```text
//! NAME@DIGEST   votes, if cairn accepts that image or index
//! NAME:TAG      votes that name the version which belongs under this tag, unless an image of that version is rejected
//! NAME          rejected
//! GROUP         votes; this is reached only by packages that are newer than the export
//! ```

use super::admitted::{Package, Version};
use super::{Export, indented, voters};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cairn_core::failure::Result;
use cairn_core::text::count;
use cairn_core::tree::Name;
use cairn_trust::envelope::parts::{KeyNumbers, key_numbers};
use cairn_trust::people::{Key, KeyKind, Person, Role};
use itertools::Itertools;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

/// What is required in one scope.
enum Rule {
    Reject,
    /// A signature by a key of each keyring, for this package.
    Votes(Vec<Keys>),
    /// The same for exactly this `NAME:TAG`.
    VotesFor(Vec<Keys>, String),
}

/// A keyring in the policy's words: the member that has it, and a path or the keys themselves.
type Keys = (&'static str, String);

/// Without GPGME, skopeo 1.22 reads OpenPGP with a library that has no Ed25519.
fn note_ed25519(export: &Export<'_>) {
    let is_ed25519 = |person: &Person, key: &Key| {
        key.kind == KeyKind::Openpgp
            && key.revoked.is_none()
            && matches!(key_numbers(export.trust.key_file(person, key)), Ok(Some(KeyNumbers::Ed25519(_))))
    };
    let people = export.trust.people.with(Role::Reproducer);
    let affected = people.filter(|person| person.keys.iter().any(|key| is_ed25519(person, key)));
    let names = affected.map(|person| &person.id).join(", ");
    if !names.is_empty() {
        export.output.note(&format!(
            "a skopeo without GPGME, such as user/skopeo, cannot check the Ed25519 votes of {names}; \
             use your distribution's skopeo, or cairn verify"
        ));
    }
}

/// Writes all of it; gives the number of signatures in the lookaside.
pub fn write(export: &Export<'_>) -> Result<usize> {
    let places = export.places()?;
    for group in groups(export).into_iter().filter(|group| !is_expressible(export, group)) {
        export.output.note(&format!(
            "podman and skopeo will reject new images of {group}: too few reproducers have OpenPGP keys"
        ));
    }
    note_uncheckable(export);
    note_ed25519(export);
    let with_files = policy(export, &|set| {
        let file = format!("keyrings/{}.gpg", super::set_name(set));
        export.write(&file, export.keyring(set)?)?;
        Ok(("keyPath", export.dir.join(file).to_string_lossy().into_owned()))
    })?;
    export.write("policy.json", with_files)?;
    // For other machines, which have no keyrings/.
    export.write("policy-with-keys.json", self_contained(export)?)?;
    let mut registries = "docker:\n".to_owned();
    for place in &places {
        registries += &format!("  {place}:\n    lookaside: file://{}/lookaside\n", url(&export.dir));
    }
    export.write("registries.d/cairn.yaml", registries)?;
    // The clients leave the registry's host out of the path.
    let paths: BTreeSet<&str> =
        places.iter().map(|place| place.split_once('/').map_or("", |(_, path)| path)).collect();
    let mut signatures = 0;
    for (name, package) in &export.packages {
        // A current image that is not trusted is rejected by the policy, whatever votes it has.
        for version in package.versions.iter().filter(|one| one.status.keeps_votes() || one.is_current) {
            signatures += write_lookaside(export, name, version, &paths)?;
        }
        note_missing_tag(export, name, package);
    }
    Ok(signatures)
}

/// The policy with the keys inside.
pub fn self_contained(export: &Export<'_>) -> Result<String> {
    let keys = |set: &[&Person]| Ok(("keyData", BASE64_STANDARD.encode(export.keyring(set)?)));
    policy(export, &keys)
}

/// What clients may accept; `keys` gives a keyring in the policy's words.
fn policy(export: &Export<'_>, keys: &dyn Fn(&[&Person]) -> Result<Keys>) -> Result<String> {
    let (mut rules, mut quorums) = (BTreeMap::new(), BTreeMap::new());
    for group in groups(export) {
        if is_expressible(export, group) {
            // A keyring for every set of people of whom one must have signed.
            let sets = super::sets(
                &voters(export.trust),
                export.reproducers(group),
                &format!("reproducers of {group}"),
            )?;
            quorums.insert(group, sets.iter().map(|set| keys(set)).collect::<Result<Vec<_>>>()?);
        }
        // This rule is for the packages that the export does not know.
        let rule = match quorums.get(group) {
            Some(quorum) if !export.request.digests_only => Rule::Votes(quorum.clone()),
            _ => Rule::Reject,
        };
        rules.insert(group.to_owned(), rule);
    }
    for (name, package) in &export.packages {
        rules.extend(package_rules(export, name, package, quorums.get(name.group()))?);
    }
    let (places, mut scopes) = (export.places()?, serde_json::Map::new());
    for (scope, rule) in &rules {
        scopes.extend(places.iter().map(|place| (format!("{place}/{scope}"), rule.at(place, places[0]))));
    }
    Ok(indented(&json!({"default": [{"type": "reject"}], "transports": {"docker": scopes}})))
}

/// The rules for one name, by scope. `quorum` is that of its group, if podman can check it.
fn package_rules(
    export: &Export<'_>,
    name: &Name,
    package: &Package,
    quorum: Option<&Vec<Keys>>,
) -> Result<BTreeMap<String, Rule>> {
    let mut rules = BTreeMap::from([(name.to_string(), Rule::Reject)]);
    // The first rule covers these. They are spelled out for people who merge an export into an earlier one.
    for Version { tag, image, .. } in package.refused() {
        rules.extend([format!("{name}@{image}"), format!("{name}:{tag}")].map(|scope| (scope, Rule::Reject)));
    }
    for version in checkable(package) {
        let keys = with_retired_keys(export, name, version)?.or_else(|| quorum.cloned());
        rules.extend(keys.map(|keys| (format!("{name}@{}", version.image), Rule::Votes(keys))));
    }
    // An index or a tag passes by the votes for the image behind it, so podman must be able to count some.
    let (Some(quorum), Some(_)) = (quorum, checkable(package).next()) else { return Ok(rules) };
    for index in &package.indexes {
        rules.insert(format!("{name}@{index}"), Rule::Votes(quorum.clone()));
    }
    if !export.request.digests_only {
        for (tag, signed) in package.tags() {
            rules.insert(format!("{name}:{tag}"), Rule::VotesFor(quorum.clone(), format!("{name}:{signed}")));
        }
    }
    Ok(rules)
}

/// The admitted images that have a vote in the form that podman reads. Rules for the others would only repeat keys.
fn checkable(package: &Package) -> impl Iterator<Item = &Version> {
    package.admitted().filter(|version| !version.verdict.votes.is_empty())
}

/// Says which packages cairn accepts and podman does not, because no vote has the form that podman reads.
fn note_uncheckable(export: &Export<'_>) {
    let is_uncheckable =
        |package: &Package| package.admitted().next().is_some() && checkable(package).next().is_none();
    let names: Vec<&Name> =
        export.packages.iter().filter(|(_, package)| is_uncheckable(package)).map(|(name, _)| name).collect();
    if let Some(first) = names.first() {
        export.output.note(&format!(
            "podman and skopeo will reject {}, such as {first}: they read only votes that were signed with gpg, \
             one image at a time",
            count(names.len(), "trusted package")
        ));
    }
}

fn note_missing_tag(export: &Export<'_>, name: &Name, package: &Package) {
    if let Some(refused) = checkable(package).find_map(|version| package.lookalike(&version.tag)) {
        export.output.note(&format!(
            "podman and skopeo accept {name}:{} only by digest, because an image of the same version is {}",
            refused.tag,
            refused.status.name()
        ));
    }
}

impl Rule {
    /// The requirements at `place`, for images whose votes name the repository `signed`.
    fn at(&self, place: &str, signed: &str) -> Value {
        let (keyrings, identity) = match self {
            Rule::Reject => return json!([{"type": "reject"}]),
            Rule::Votes(keys) if place == signed => (keys, json!({"type": "matchRepository"})),
            Rule::Votes(keys) => {
                (keys, json!({"type": "remapIdentity", "prefix": place, "signedPrefix": signed}))
            }
            Rule::VotesFor(keys, image) => {
                (keys, json!({"type": "exactReference", "dockerReference": format!("{signed}/{image}")}))
            }
        };
        let signed_by = |(member, keys): &Keys| {
            json!({
                "type": "signedBy",
                "keyType": "GPGKeys",
                *member: keys,
                "signedIdentity": identity,
            })
        };
        keyrings.iter().map(signed_by).collect()
    }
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
    voters(export.trust).len() >= export.reproducers(group)
}

/// A retired key is in no keyring, because podman would accept whatever it signs later. An image that needs
/// such a vote gets a rule for its digest alone, which names the keys that voted.
fn with_retired_keys(export: &Export<'_>, name: &Name, version: &Version) -> Result<Option<Vec<Keys>>> {
    let mut voted: Vec<_> =
        version.verdict.vote_keys.iter().filter_map(|key| export.trust.people.owner(key)).collect();
    voted.sort_by_key(|(_, key)| key.revoked.is_some());
    let need = export.reproducers(name.group());
    voted.truncate(need);
    if voted.len() < need || voted.iter().all(|(_, key)| key.revoked.is_none()) {
        return Ok(None);
    }
    let keys = |key| Ok(("keyData", BASE64_STANDARD.encode(export.certificates(std::iter::once(key))?)));
    voted.into_iter().map(keys).collect::<Result<_>>().map(Some)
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

/// `REPOSITORY@sha256=HEX/signature-N`, without gaps and only of people who vote: a gap
/// or a file that is no signature makes the clients refuse the image. One signature for
/// each person is enough for them.
fn write_lookaside(
    export: &Export<'_>,
    name: &Name,
    version: &Version,
    paths: &BTreeSet<&str>,
) -> Result<usize> {
    let votes = &version.verdict.votes;
    for (path, (vote, number)) in paths.iter().cartesian_product(votes.iter().zip(1..)) {
        export.write(
            &format!("lookaside/{path}/{name}@sha256={}/signature-{number}", version.image.hex()),
            vote,
        )?;
    }
    Ok(votes.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::export::plain;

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
