//! How many people are enough: `trust/policy.toml`.
//!
//! ```toml
//! version = 1
//! repository = "registry.example/cairn"    # what signed image names begin with
//!
//! [algorithms]
//! openpgp = ["ed25519", "rsa", "p256", "p384"]
//! ssh = ["ssh-ed25519", "sk-ssh-ed25519@openssh.com"]
//! hashes = ["sha256", "sha384", "sha512"]
//! rsa-minimum-bits = 3072
//!
//! [maximum-age]
//! signature-days = 400
//! snapshot-days = 30
//!
//! [snapshot]
//! threshold = 2                            # maintainers who sign the whole set
//!
//! [sets]                                   # without this table, every vote is signed singly
//! per-image = ["pallet"]                   # groups whose votes are also signed singly, for podman
//!
//! [groups.default]                         # a group without its own table
//! maintainers = 1                          # who proposed the definition
//! reviewers = 1                            # who read it; never its author
//! reproducers = 2                          # who rebuilt it
//! organisations = 2                        # at least so many among the reproducers;
//! cpu-vendors = 1                          # each of these four is 1 unless given
//! engines = 1
//! distributions = 1
//!
//! [groups.bootstrap]
//! …
//! ```
//!
//! A field that is unknown, a threshold of 0 or one that the people in the tree can
//! never reach is refused when the policy is loaded, not when an image is.

use crate::prelude::*;
use crate::{People, Role};

/// The whole policy.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Policy {
    version: u32,
    /// What every signed image name begins with.
    pub repository: String,
    /// What keys and signatures may be made of.
    pub algorithms: Algorithms,
    /// How old what may be.
    pub maximum_age: MaximumAge,
    /// Who signs the whole set.
    pub snapshot: SnapshotRule,
    sets: Option<SetRule>,
    groups: BTreeMap<String, Group>,
}

/// How `cairn sign` writes votes. Verifiers count both forms whatever it says.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct SetRule {
    per_image: Vec<String>,
}

/// What keys and signatures may be made of. What is not listed is refused.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Algorithms {
    /// `ed25519`, `rsa`, `p256`, `p384`.
    pub openpgp: BTreeSet<String>,
    /// Key types as SSH names them.
    pub ssh: BTreeSet<String>,
    /// `sha256`, `sha384`, `sha512`.
    pub hashes: BTreeSet<String>,
    /// Shorter RSA keys are refused.
    pub rsa_minimum_bits: u32,
}

/// Ages in days.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct MaximumAge {
    /// Of a signature.
    pub signature_days: u32,
    /// Of a snapshot, whatever expiry it claims.
    pub snapshot_days: u32,
}

/// Who signs the whole set.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SnapshotRule {
    /// This many maintainers.
    pub threshold: usize,
}

/// What an image of a group needs.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Group {
    /// People who proposed the definition.
    pub maintainers: usize,
    /// People who read it and did not propose it.
    pub reviewers: usize,
    /// People who rebuilt it.
    pub reproducers: usize,
    /// Distinct organisations among the reproducers.
    #[serde(default = "one")]
    pub organisations: usize,
    /// Distinct processor vendors.
    #[serde(default = "one")]
    pub cpu_vendors: usize,
    /// Distinct build engines.
    #[serde(default = "one")]
    pub engines: usize,
    /// Distinct host distributions.
    #[serde(default = "one")]
    pub distributions: usize,
}

fn one() -> usize {
    1
}

/// What this version of cairn knows; another word in the policy is a mistake.
const OPENPGP: [&str; 4] = ["ed25519", "p256", "p384", "rsa"];
const HASHES: [&str; 3] = ["sha256", "sha384", "sha512"];
const SSH: [&str; 5] =
    ["ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "sk-ssh-ed25519@openssh.com", "ssh-ed25519", "ssh-rsa"];

impl Policy {
    /// Reads the file's text and checks it against the people it will count.
    pub fn parse(text: &str, people: &People) -> Result<Policy, Fault> {
        let policy: Policy = crate::toml::read(text).map_err(Fault)?;
        policy.check(people)?;
        Ok(policy)
    }

    /// The rule for a group: its own table, or `default`.
    pub fn group(&self, name: &str) -> &Group {
        let own = self.groups.get(name).or_else(|| self.groups.get("default"));
        own.expect("a policy without groups.default is refused when it is read")
    }

    /// The rule for a package.
    pub fn of(&self, package: &Name) -> &Group {
        self.group(package.group())
    }

    /// Every group table with its name.
    pub fn groups(&self) -> impl Iterator<Item = (&String, &Group)> {
        self.groups.iter()
    }

    /// Whether it has the table `[sets]`, as every tree does that `cairn policy setup` starts.
    pub fn has_sets(&self) -> bool {
        self.sets.is_some()
    }

    /// The groups that `[sets]` names.
    pub fn per_image(&self) -> &[String] {
        self.sets.as_ref().map_or(&[], |sets| &sets.per_image)
    }

    /// Whether each vote for an image of this group gets a signature that podman can read.
    pub fn signs_per_image(&self, group: &str) -> bool {
        self.sets.as_ref().is_none_or(|sets| sets.per_image.iter().any(|named| named == group))
    }

    fn check(&self, people: &People) -> Result<(), Fault> {
        let days = 1..=3650;
        Fault::unless([
            (self.version == 1, "version: this cairn reads version 1"),
            (!self.repository.is_empty() && !self.repository.ends_with('/'), "repository: must be HOST/PATH"),
            (self.groups.contains_key("default"), "groups: `default` is missing"),
            (self.algorithms.rsa_minimum_bits >= 3072, "algorithms.rsa-minimum-bits: must be at least 3072"),
            (
                days.contains(&self.maximum_age.signature_days),
                "maximum-age.signature-days: must be between 1 and 3650",
            ),
            (
                days.contains(&self.maximum_age.snapshot_days),
                "maximum-age.snapshot-days: must be between 1 and 3650",
            ),
        ])?;
        known("algorithms.openpgp", &self.algorithms.openpgp, &OPENPGP)?;
        known("algorithms.ssh", &self.algorithms.ssh, &SSH)?;
        known("algorithms.hashes", &self.algorithms.hashes, &HASHES)?;
        reach(
            "snapshot.threshold",
            self.snapshot.threshold,
            people.with(Role::Maintainer).count(),
            "maintainers",
        )?;
        self.groups.iter().try_for_each(|(name, group)| group.check(&format!("groups.{name}"), people))
    }
}

impl Algorithms {
    /// Everything that a policy may list.
    pub fn all() -> Algorithms {
        let set = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        Algorithms { openpgp: set(&OPENPGP), ssh: set(&SSH), hashes: set(&HASHES), rsa_minimum_bits: 3072 }
    }

    /// What the text of a policy lists, whether or not its people have joined yet.
    pub fn of(policy: &str) -> Option<Algorithms> {
        crate::toml::read::<Policy>(policy).ok().map(|policy| policy.algorithms)
    }
}

impl Group {
    fn check(&self, path: &str, people: &People) -> Result<(), Fault> {
        let count = |role| people.with(role).count();
        let reproducers = count(Role::Reproducer);
        let organisations: BTreeSet<_> = people.with(Role::Reproducer).map(|one| &one.organisation).collect();
        let differing = "reproducers to differ in it";
        for (name, wanted, available, of) in [
            ("maintainers", self.maintainers, count(Role::Maintainer), "maintainers"),
            ("reviewers", self.reviewers, count(Role::Reviewer), "reviewers"),
            ("reproducers", self.reproducers, reproducers, "reproducers"),
            ("organisations", self.organisations, organisations.len(), "organisations with a reproducer"),
            ("cpu-vendors", self.cpu_vendors, reproducers, differing),
            ("engines", self.engines, reproducers, differing),
            ("distributions", self.distributions, reproducers, differing),
        ] {
            reach(&format!("{path}.{name}"), wanted, available, of)?;
        }
        Ok(())
    }
}

fn reach(field: &str, wanted: usize, available: usize, of: &str) -> Result<(), Fault> {
    Fault::unless([
        (wanted > 0, &format!("{field}: must be at least 1")),
        (wanted <= available, &format!("{field} is {wanted}, but there are only {available} {of}")),
    ])
}

fn known(field: &str, given: &BTreeSet<String>, known: &[&str]) -> Result<(), Fault> {
    match given.iter().find(|word| !known.contains(&word.as_str())) {
        Some(word) => Err(Fault(format!("{field}: `{word}` is none of {}", known.join(", ")))),
        None => Fault::unless([(!given.is_empty(), &format!("{field}: must not be empty"))]),
    }
}
