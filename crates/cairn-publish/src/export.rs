//! `cairn policy export`: the same rule for clients that are not ours.
//!
//! ```text
//! containers   policy.json, policy-with-keys.json, keyrings/,
//!              registries.d/, lookaside/                            podman, skopeo
//! kubernetes   kubernetes.json: the admitted digests                Kubernetes
//! sqv          sqv/: the snapshot, detached signatures, keyrings    sqv, gpgv
//! in_toto      in-toto/GROUP-NAME/: a layout and links              in-toto-verify
//! ssh          allowed_signers                                      ssh-keygen
//! ```
//!
//! Most of them know keys and no people. k of n people is said to them in words that
//! they have: for *each* set of n − k + 1 people, somebody of that set must have signed.
//! If fewer than k signed, the others are at least n − k + 1, and the set made of them
//! fails. A person's keys are always in one set together, so two keys are not two people.
//!
//! They cannot be told the rest of the rule. So each image is judged here, and the policies list the
//! result ([`admitted`]), or leave out what would vouch for a refused image.

mod admitted;
mod containers;
mod in_toto;
mod kubernetes;
mod sqv;
mod ssh;
mod stale;

use crate::repository::Repository;
use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_core::text::redact;
use cairn_core::tree::Name;
use cairn_trust::directory::Trust;
use cairn_trust::gate::Gate;
use cairn_trust::index::Manifests;
use cairn_trust::people::{Key, KeyKind, Person, Role};
use itertools::Itertools;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// More sets than a client should be asked to check for one image.
const MAX_SETS: usize = 1000;

/// So many refused packages are named one by one.
const MAX_NOTES: usize = 10;

/// A publisher's addresses, where they are not the beginning of the name that it signs.
pub fn mirrors(gate: &Gate, places: &[String]) -> Vec<String> {
    let signed = gate.judge().map(|judge| format!("{}/", judge.trust.policy.repository)).unwrap_or_default();
    let hosts = places.iter().filter_map(|place| Repository::parse(&redact(place)).ok());
    hosts.map(|host| host.place).filter(|place| !signed.starts_with(&format!("{place}/"))).collect()
}

/// What the caller chooses and supplies.
pub struct ExportOptions<'a> {
    /// Registries that have the images under another name.
    pub mirrors: &'a [String],
    /// podman gets no rule for a tag or a group.
    pub digests_only: bool,
    /// Indexes are computed from these.
    pub manifests: Manifests<'a>,
}

/// What is exported, and where to.
pub struct Export<'a> {
    trust: &'a Trust,
    gate: &'a Gate,
    packages: BTreeMap<Name, admitted::Package>,
    /// Absolute: clients are told paths below it.
    dir: PathBuf,
    request: &'a ExportOptions<'a>,
    output: &'a dyn Report,
}

/// Writes the files of all clients into `dir`.
pub fn run(gate: &Gate, dir: &Path, request: &ExportOptions<'_>, output: &dyn Report) -> Result<()> {
    gate.judge()?;
    fs::create_dir_all(dir).map_err(doing(format!("make {}", dir.display())))?;
    let dir = dir.canonicalize().map_err(doing(format!("open {}", dir.display())))?;
    let export = Export::new(gate, dir, request, output)?;
    stale::remove(&export.dir)?;
    kubernetes::write(&export)?;
    let signatures = containers::write(&export)?;
    ssh::write(&export)?;
    sqv::write(&export)?;
    let links = in_toto::write(&export)?;
    output.note(&format!(
        "{}: policy.json, registries.d, keyrings, allowed_signers, sqv, in-toto, kubernetes.json; \
         {signatures} signatures, {links} links",
        export.dir.display()
    ));
    Ok(())
}

/// The text of `policy-with-keys.json`; `None` if podman could accept no image by it.
pub fn podman_policy(gate: &Gate, mirrors: &[String], manifests: Manifests<'_>) -> Result<Option<String>> {
    let request = ExportOptions { mirrors, digests_only: false, manifests };
    let export = Export::new(gate, PathBuf::new(), &request, &|_: &str| {})?;
    Ok(Some(containers::self_contained(&export)?).filter(|policy| policy.contains("\"signedBy\"")))
}

impl<'a> Export<'a> {
    fn new(
        gate: &'a Gate,
        dir: PathBuf,
        request: &'a ExportOptions<'a>,
        output: &'a dyn Report,
    ) -> Result<Export<'a>> {
        let trust = &gate.judge()?.trust;
        let recorded =
            gate.subjects().iter().filter(|subject| subject.image.is_some()).map(|subject| &subject.name);
        let refused = recorded.filter(|name| !gate.verdict(name).is_trusted()).collect_vec();
        for name in refused.iter().take(MAX_NOTES) {
            output.note(&format!("{name}: nobody will accept it: {}", gate.verdict(name).summary()));
        }
        if refused.len() > MAX_NOTES {
            output.note(&format!("{} more are rejected; cairn verify says why", refused.len() - MAX_NOTES));
        }
        let packages = admitted::packages(gate, request.manifests, output)?;
        for (name, package) in &packages {
            for version in package.refused().filter(|version| version.status.is_rejected()) {
                output.note(&format!("{name}@{}: rejected as {}", version.image, version.status.name()));
            }
        }
        Ok(Export { trust, gate, packages, dir, request, output })
    }

    /// How many votes an image of this group needs.
    fn reproducers(&self, group: &str) -> usize {
        self.trust.policy.group(group).reproducers
    }

    /// Writes a file below the directory.
    fn write(&self, file: &str, bytes: impl AsRef<[u8]>) -> Result<()> {
        write_whole(&self.dir.join(file), bytes.as_ref())
    }

    /// The name that the votes are for, and then each mirror.
    fn places(&self) -> Result<Vec<&'a str>> {
        let signed = &self.trust.policy.repository;
        // The clients refuse a policy that names a place twice.
        let places = std::iter::once(signed).chain(self.request.mirrors.iter().sorted()).unique();
        places
            .map(|place| {
                plain(place, if place == signed { "trust/policy.toml: repository" } else { "--mirror" })
            })
            .collect()
    }

    /// All OpenPGP keys of these people: keyrings are plain concatenations.
    fn keyring(&self, people: &[&Person]) -> Result<Vec<u8>> {
        self.certificates(people.iter().flat_map(|p| openpgp(p).map(move |key| (*p, key))))
    }

    fn certificates<'k>(&self, keys: impl Iterator<Item = (&'k Person, &'k Key)>) -> Result<Vec<u8>> {
        let mut ring = Vec::new();
        for (person, key) in keys {
            let certificate = cairn_trust::envelope::dearmor(self.trust.key_file(person, key));
            ring.extend(certificate.map_err(doing(format!("read the key {}", key.fingerprint)))?);
        }
        Ok(ring)
    }
}

/// A repository, if it is only an image's name: it becomes a path and a line of YAML.
fn plain<'a>(repository: &'a str, said: &str) -> Result<&'a str> {
    match Repository::parse(repository) {
        Ok(parsed) if parsed.place == repository && !repository.contains(['[', ']']) => Ok(repository),
        _ => Err(Failure::failed(format!("{said} is not a name that podman knows"))
            .hint("write it as HOST/PATH, without https://")),
    }
}

/// People who can reproduce and have an OpenPGP key that counts.
fn voters(trust: &Trust) -> Vec<&Person> {
    with_openpgp(trust, Role::Reproducer)
}

fn with_openpgp(trust: &Trust, role: Role) -> Vec<&Person> {
    trust.people.with(role).filter(|p| openpgp(p).next().is_some()).collect()
}

/// The keys that other people's tools know and that are not revoked.
fn openpgp(person: &Person) -> impl Iterator<Item = &Key> {
    person.keys.iter().filter(|k| k.kind == KeyKind::Openpgp && k.revoked.is_none())
}

/// Every set of people of whom one must have signed, so that `need` of all have.
fn sets<'a>(people: &[&'a Person], need: usize, of: &str) -> Result<Vec<Vec<&'a Person>>> {
    if people.len() < need {
        return Err(Failure::failed(format!(
            "{need} {of} are needed, and only {} have OpenPGP keys",
            people.len()
        ))
        .cause("podman, skopeo and sqv verify no other keys"));
    }
    let sets = people.iter().copied().combinations(people.len() - need + 1).take(MAX_SETS + 1).collect_vec();
    if sets.len() > MAX_SETS {
        return Err(Failure::failed(format!(
            "{need} of {} {of} would be {} requirements or more",
            people.len(),
            sets.len()
        )));
    }
    Ok(sets)
}

/// `ada+bob`; a hash of that where it is longer than a file's name may be.
fn set_name(set: &[&Person]) -> String {
    let name = set.iter().map(|person| &person.id).join("+");
    match name.len() {
        ..=200 => name,
        _ => format!("{}-people-{:.16}", set.len(), Digest::of(name.as_bytes()).hex()),
    }
}

/// A document for another program, which is neither hashed nor signed here.
fn indented(document: &serde_json::Value) -> String {
    cairn_core::json::Value::of(document).indented()
}
