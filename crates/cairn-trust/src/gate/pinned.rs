//! The pins of released images. Their definitions name each pin and its publisher, so bad news about a base image
//! reaches an application even where there is no Dockerfile to read.

use super::{Gate, Opened, Source};
use crate::history::History;
use crate::inputs;
use crate::pins::{self, Pin};
use crate::statement::Entry;
use crate::verdict::{Status, Verdict};
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::tree::Name;
use std::collections::BTreeMap;

/// How a gate reaches the publishers of the base images that its releases pin.
pub trait Bases {
    /// The signatures of the publisher at `address`, held to the root with this fingerprint.
    fn open(&self, address: &str, root: Digest) -> Result<Opened>;

    /// The index that `name@digest` stands for, if it is one. The gate checks its hash.
    fn index(&self, name: &str, digest: Digest) -> Option<Vec<u8>>;
}

/// An image that a released definition pins under the name of a publisher with signers.
#[derive(Debug, PartialEq, Eq)]
struct ReleasedPin {
    name: String,
    digest: Digest,
    package: Name,
    /// The publisher's address and root fingerprint.
    publisher: (String, Digest),
}

impl Gate {
    /// This gate with the bad news about its pins, and about theirs, to this depth. It must precede the first
    /// verdict, because verdicts are cached.
    pub(super) fn following(mut self, bases: &dyn Bases, depth: usize) -> Gate {
        let mut gates = BTreeMap::new();
        for (entry, ReleasedPin { name, digest, package, publisher }) in self.released_pins() {
            let base = gates.entry(publisher).or_insert_with_key(|(address, root)| match depth {
                0 => Err("it lies below too many other publishers".to_owned()),
                _ => bases
                    .open(address, *root)
                    .map(|base| base.0.following(bases, depth - 1))
                    .map_err(|why| why.line()),
            });
            let platform = entry.platform.parse().unwrap_or_default();
            let judged = base.as_ref().map(|base| {
                base.on(platform).judge_cross_pin(&package, &name, digest, || bases.index(&name, digest))
            });
            let unchecked = |why: &str| Pin::new(&name, digest, Verdict::unchecked(why).into());
            let pin = match judged {
                // An expired snapshot or a missing file there could hide a withdrawal.
                Ok(pin) if pin.verdict().status() == Status::Refused => unchecked(&pin.verdict().summary()),
                Ok(pin) => pin,
                Err(why) => unchecked(why),
            };
            self.add_released_pin(entry.definition, &pin);
        }
        self
    }

    /// Every pin of every released definition, on all platforms.
    fn released_pins(&self) -> Vec<(Entry, ReleasedPin)> {
        let Ok(judge) = &self.judge else { return Vec::new() };
        let entries = judge.history().into_iter().flat_map(History::snapshots).flat_map(|one| &one.entries);
        let mut all = Vec::new();
        for (definition, entry) in BTreeMap::from_iter(entries.map(|entry| (entry.definition, entry))) {
            let text = inputs::text(&judge.trust.evidence, &definition).unwrap_or_default();
            all.extend(pins_in(&text).into_iter().map(|pin| (entry.clone(), pin)));
        }
        all
    }

    /// Keeps the worst pin of a definition.
    fn add_released_pin(&mut self, definition: Digest, pin: &Pin) {
        // Whether the base has all its votes was for the signers to check when they voted.
        let worst =
            self.rejected_pins.get(&definition).map_or(Status::Unvouched, |pin| pin.verdict().status());
        if pin.verdict().status() > worst {
            self.rejected_pins.insert(definition, pin.clone());
            self.other.iter_mut().for_each(|other| other.add_released_pin(definition, pin));
        }
    }

    pub(crate) fn has_rejected_pin(&self, definition: &Digest) -> bool {
        self.rejected_pins.get(definition).is_some_and(|pin| pin.verdict().status().is_rejected())
    }

    pub(super) fn inherit_from_released_pins(&self, verdict: &mut Verdict, definition: Digest) {
        if let Some(pin) = self.rejected_pins.get(&definition) {
            if verdict.status() < pin.verdict().status() {
                verdict.inherit(&pin.name(), pin.digest(), pin.verdict());
            }
        }
        if let Source::Publisher { dropped_definitions, .. } = &self.source
            && !verdict.status().is_rejected()
            && dropped_definitions.contains(&definition)
        {
            let why = "withdrawn: its publisher reports that it pins a withdrawn or disputed image";
            verdict.lower(Status::Withdrawn, why);
        }
    }
}

/// Reads the lines `publisher ADDRESS FINGERPRINT` and `image NAME@DIGEST DIGEST`. The longest address wins.
fn pins_in(definition: &str) -> Vec<ReleasedPin> {
    let lines = |start| definition.lines().filter_map(move |line| line.strip_prefix(start)?.split_once(' '));
    let publishers: BTreeMap<&str, &str> = lines("publisher ").collect();
    let pin = |(reference, digest): (&str, &str)| {
        let (name, _) = reference.split_once('@')?;
        let (address, path) =
            publishers.keys().rev().find_map(|one| Some((*one, pins::below(one, name)?)))?;
        Some(ReleasedPin {
            name: name.to_owned(),
            digest: digest.parse().ok()?,
            package: pins::package(&path)?,
            publisher: (address.to_owned(), publishers[address].parse().ok()?),
        })
    };
    lines("image ").filter_map(pin).collect()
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
            let pins = pins_in(&format!("{head}\nimage {name}@{hash} {hash}\n"));
            assert_eq!(pins.first().map(|pin| pin.publisher.0.as_str()), address, "{name}");
        }
    }
}
