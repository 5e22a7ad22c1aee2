//! Evidence that has been read, but cannot give a verdict until the publishers of its pins have been asked.
//!
//! A released definition names each pin and its publisher, so bad news about a base image reaches an application even
//! where there is no Dockerfile to read.

use super::Gate;
use crate::{DirectoryError, Evidence, Judge, Pin, StateFile, TrustState, pins};
use cairn_format::{Digest, Failure, Kind, Name, Platform, Result};
use cairn_rules::{Input, Packages, Status, Unaccepted, Verdict};
use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

/// How many applications deep the pins of published images are followed.
const MAX_DEPTH: usize = 8;

/// The signatures of a tree or a publisher. Without the news about the base images that they pin, these would call
/// an image trusted whose base has been withdrawn. So all that one can do with them is [`Opened::follow_pins`].
#[derive(Clone)]
pub struct Opened {
    /// An error: the tree has no signers.
    pub(super) judge: Result<Rc<Judge>>,
    /// For amd64 and arm64, as are the pins.
    pub(super) packages: [Packages; 2],
    pub(super) pins: [BTreeMap<Name, Vec<Pin>>; 2],
    /// That of the publishers which have been asked about its pins.
    pub(super) bases: Vec<Evidence>,
}

/// How a gate reaches the publishers of the base images that its releases pin.
pub trait Bases {
    /// The signatures of the publisher at `address`, held to the root with this fingerprint.
    fn open(&self, address: &str, root: Digest) -> Result<Opened>;

    /// The index that `name@digest` stands for, if it is one. The gate checks its hash.
    fn index(&self, name: &str, digest: Digest) -> Option<Vec<u8>>;
}

/// An image that a released definition pins under the name of a publisher with signers.
struct ReleasedPin<'a> {
    name: &'a str,
    digest: Digest,
    package: Name,
    address: &'a str,
    root: Digest,
}

/// The publishers that have been asked, by address, root and depth.
type Asked = BTreeMap<(String, Digest, usize), Result<Gate>>;

impl Opened {
    /// Reads the evidence below `root`, and remembers in `state` what was accepted.
    pub fn tree(
        root: &Path,
        mut packages: [Packages; 2],
        pins: [BTreeMap<Name, Vec<Pin>>; 2],
        state: &StateFile,
        now: i64,
    ) -> Result<Opened> {
        for (packages, pins) in packages.iter_mut().zip(&pins) {
            let inputs = |pins: &Vec<Pin>| pins.iter().map(|pin| pin.0.clone()).collect();
            packages.pins = pins.iter().map(|(name, pins)| (name.clone(), inputs(pins))).collect();
        }
        Ok(Opened { judge: open_judge(root, state, now)?, packages, pins, bases: Vec::new() })
    }

    pub(crate) fn published(judge: Judge) -> Opened {
        let packages = Platform::ALL.map(|platform| Packages::published(&judge, platform));
        Opened { judge: Ok(Rc::new(judge)), packages, pins: Default::default(), bases: Vec::new() }
    }

    /// Whether a snapshot is in force.
    pub fn is_fresh(&self) -> bool {
        self.judge.as_ref().is_ok_and(|judge| judge.snapshot().is_ok())
    }

    /// Asks the publishers that released definitions name, so that their disputes and withdrawals count.
    pub fn follow_pins(self, bases: &dyn Bases) -> Gate {
        self.follow(bases, MAX_DEPTH, &mut Asked::new())
    }

    fn follow(self, bases: &dyn Bases, depth: usize, asked: &mut Asked) -> Gate {
        let mut pins = BTreeMap::new();
        for judge in self.judge.iter() {
            for entry in judge.releases().flat_map(|snapshot| &snapshot.entries) {
                pins.entry(entry.definition).or_insert_with(|| {
                    let text = judge.ledger.texts.get(&entry.definition).map_or("", |text| text);
                    let platform = entry.platform.parse().unwrap_or_default();
                    pins_in(text).iter().map(|pin| pin.judge(platform, bases, depth, asked)).collect()
                });
            }
        }
        let bases = asked.values().flatten().flat_map(Gate::judge).map(|judge| judge.trust.evidence.clone());
        Gate::new(Opened { bases: bases.collect(), ..self }, Some(pins))
    }
}

impl ReleasedPin<'_> {
    fn judge(&self, platform: Platform, bases: &dyn Bases, depth: usize, asked: &mut Asked) -> Input {
        let (ReleasedPin { name, digest, package, .. }, key) =
            (self, (self.address.to_owned(), self.root, depth));
        if !asked.contains_key(&key) {
            let gate = match depth {
                0 => Err(Failure::failed("it lies below too many other publishers")),
                _ => bases.open(self.address, self.root).map(|base| base.follow(bases, depth - 1, asked)),
            };
            asked.insert(key.clone(), gate);
        }
        let why = match &asked[&key] {
            Ok(base) => {
                let Pin(input) =
                    base.on(platform).judge_cross_pin(package, name, *digest, || bases.index(name, *digest));
                if input.verdict.status() != Status::Refused {
                    return input;
                }
                // An expired snapshot or a missing file there could hide a withdrawal.
                input.verdict.summary()
            }
            Err(failure) => failure.line(),
        };
        Pin::new(name, *digest, Verdict::unchecked(&why).into()).0
    }
}

/// Reads the lines `publisher ADDRESS FINGERPRINT` and `image NAME@DIGEST DIGEST`. The longest address wins.
fn pins_in(definition: &str) -> Vec<ReleasedPin<'_>> {
    let lines = |start| definition.lines().filter_map(move |line| line.strip_prefix(start)?.split_once(' '));
    let publishers: BTreeMap<&str, &str> = lines("publisher ").collect();
    let pins = lines("image ").filter_map(|(reference, digest)| {
        let (name, _) = reference.split_once('@')?;
        let (address, path) =
            publishers.keys().rev().find_map(|one| Some((*one, pins::below(one, name)?)))?;
        let (digest, root) = (digest.parse().ok()?, publishers[address].parse().ok()?);
        Some(ReleasedPin { name, digest, package: pins::package(&path)?, address, root })
    });
    pins.collect()
}

/// The inner error says that the tree has no signers. Any other fault is the outer one, and gives no gate at all.
fn open_judge(root: &Path, state: &StateFile, now: i64) -> Result<Result<Rc<Judge>>> {
    let known = state.read()?;
    let evidence = state.memory().complete(&Evidence::tree(root))?;
    match Judge::open(&evidence, known.root, known.snapshot, now) {
        Ok(mut judge) => {
            state.remember(&mut judge, known)?;
            Ok(Ok(Rc::new(judge)))
        }
        // Unsigned images may be published, so deleting trust/ must not turn a signed tree into an unsigned one.
        Err(error) if known == TrustState::default() && has_no_signers(root, &error) => Ok(Err(error.into())),
        Err(DirectoryError::NoRoot) => {
            Err(Failure::new(Kind::Untrusted, "trust/ has no root document, but one was seen here before")
                .cause(format!("{} remembers it", state.file.display()))
                .hint("git checkout -- trust"))
        }
        Err(error) => Err(error.into()),
    }
}

/// There is no root document, or the first one is still being signed and nothing else has been.
fn has_no_signers(root: &Path, error: &DirectoryError) -> bool {
    match error {
        DirectoryError::NoRoot => true,
        DirectoryError::Root { version: 1, source: Unaccepted::TooFew { .. } } => {
            !root.join("signatures").exists() && !root.join("snapshots").exists()
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pin_is_judged_by_the_publisher_that_its_definition_names() {
        let hash = Digest::of(b"");
        let head =
            format!("publisher a.example {hash}\npublisher a.example/b {hash}\npublisher c.example unsigned");
        for (name, address) in [
            ("a.example/core/x:1", Some("a.example")),
            ("a.example/b/core-x", Some("a.example/b")),
            ("c.example/core/x", None),
            ("linux/amd64/core/x", None),
        ] {
            let text = format!("{head}\nimage {name}@{hash} {hash}\n");
            assert_eq!(pins_in(&text).first().map(|pin| pin.address), address, "{name}");
        }
    }
}
