//! The one gate. `cairn verify`, the catalogue and the exported policy show a [`Verdict`]. `pull`, `--from-layout`,
//! `publish`, `push` and a build on a pinned image need a [`Permit`].
//!
//! ```text
//! a tree, or a publisher's bundle ──> Opened ──follow_pins──> Gate ──permit──> Permit
//! ```

mod indexes;
mod opened;
mod permit;

pub use cairn_rules::verdicts::NO_SIGNERS;
pub use opened::{Bases, Opened};
pub use permit::{Accept, Permit};

use crate::{Evidence, Judge, Pin};
use cairn_format::{Digest, Failure, Name, Platform, Result, doing};
use cairn_rules::verdicts::{self, Case, Verdicts};
use cairn_rules::{Input, Packages, Subject, Verdict};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The verdicts on the images of one tree or publisher, as one platform sees them. Votes for one platform never count
/// for the other.
#[derive(Clone)]
pub struct Gate {
    platform: Platform,
    /// The gate of the other platform.
    other: Option<Box<Gate>>,
    opened: Rc<Opened>,
    verdicts: Rc<Verdicts>,
    /// Whether the publishers of its pins were asked. Otherwise it gives no permit.
    has_followed_pins: bool,
}

impl Gate {
    /// `pins` are the verdicts on the pins of each released definition, if their publishers were asked.
    fn new(opened: Opened, pins: Option<BTreeMap<Digest, Vec<Input>>>) -> Gate {
        let (judge, has_followed_pins) =
            (opened.judge.as_ref().ok().map(|judge| judge.rules.clone()), pins.is_some());
        let case = Case { judge, packages: opened.packages.clone(), pins: pins.unwrap_or_default() };
        let (opened, verdicts) = (Rc::new(opened), Rc::new(Verdicts::of(case)));
        let gate = Gate { platform: Platform::Amd64, other: None, opened, verdicts, has_followed_pins };
        let arm64 = Gate { platform: Platform::Arm64, other: Some(Box::new(gate.clone())), ..gate.clone() };
        Gate { other: Some(Box::new(arm64)), ..gate }
    }

    /// What clients will make of a publication, as far as that does not depend on other publishers.
    pub fn preview(judge: Judge) -> Gate {
        Gate::new(Opened::published(judge), None)
    }

    /// The same definitions and pins, under other signatures.
    pub fn judged_by(&self, judge: Judge) -> Gate {
        let opened = Opened { judge: Ok(Rc::new(judge)), ..Opened::clone(&self.opened) };
        let pins = self.has_followed_pins.then(|| self.verdicts.case.pins.clone());
        Gate::new(opened, pins).into_platform(self.platform)
    }

    pub fn platform(&self) -> Platform {
        self.platform
    }

    pub fn into_platform(self, platform: Platform) -> Gate {
        self.on(platform).clone()
    }

    /// This gate, then that of the other platform.
    pub fn platforms(&self) -> impl Iterator<Item = &Gate> {
        std::iter::once(self).chain(self.other.as_deref())
    }

    pub fn on(&self, platform: Platform) -> &Gate {
        self.platforms().find(|gate| gate.platform == platform).unwrap_or(self)
    }

    /// The trusted files. Fails in a tree without signers.
    pub fn judge(&self) -> Result<&Judge> {
        self.opened.judge.as_deref().map_err(Failure::clone)
    }

    /// Its own, and that of every publisher below it.
    pub(crate) fn all_evidence(&self) -> impl Iterator<Item = &Evidence> {
        self.opened.judge.iter().map(|judge| &judge.trust.evidence).chain(&self.opened.bases)
    }

    fn packages(&self) -> &Packages {
        self.verdicts.case.on(self.platform)
    }

    /// Every package whose inputs are all recorded. Those of a tree are in build order.
    pub fn subjects(&self) -> &[Subject] {
        self.packages().subjects()
    }

    pub fn subject(&self, name: &Name) -> Option<&Subject> {
        self.packages().subject(name)
    }

    /// What `digests/` records for the packages of the tree, or else what the last release lists.
    pub fn recorded(&self) -> &BTreeMap<Name, Digest> {
        &self.packages().recorded
    }

    /// A recorded package whose definition cannot be read.
    pub fn unreadable(&self) -> Option<&Name> {
        let lacks_input = |name| self.packages().unrecorded_input.contains_key(name);
        self.recorded().keys().find(|name| self.subject(name).is_none() && !lacks_input(*name))
    }

    /// What a package of the tree pins of other publishers.
    pub fn pins(&self, name: &Name) -> &[Pin] {
        self.opened.pins[self.platform as usize].get(name).map_or(&[], Vec::as_slice)
    }

    /// Whether a released definition pins a withdrawn or disputed image.
    pub fn has_rejected_pin(&self, definition: &Digest) -> bool {
        self.verdicts
            .case
            .pins
            .get(definition)
            .into_iter()
            .flatten()
            .any(|pin| pin.verdict.status().is_rejected())
    }

    /// The verdict on the recorded image of a package, as the tree defines it now.
    pub fn verdict(&self, name: &Name) -> Rc<Verdict> {
        self.verdicts.current(self.platform, name)
    }

    /// The verdict on any image under a package's name, recorded or not.
    pub fn verdict_on(&self, name: &Name, image: Digest) -> Rc<Verdict> {
        self.verdicts.image(&(self.platform, name.clone(), image))
    }

    /// The verdict on an image whose platform is not known. An objection on any platform counts.
    pub fn verdict_anywhere(&self, name: &Name, image: Digest) -> Rc<Verdict> {
        let knows = |gate: &&Gate| {
            gate.recorded().get(name).is_some_and(|recorded| *recorded == image || self.opened.judge.is_err())
                || self.verdicts.versions.contains_key(&(gate.platform, name.clone(), image))
        };
        let verdicts = self.platforms().filter(knows).map(|gate| gate.verdict_on(name, image));
        verdicts
            .min_by_key(|verdict| (!verdict.status().is_rejected(), verdict.status()))
            .unwrap_or_else(|| self.verdict_on(name, image))
    }

    /// Whether a build with these twins, or with none, can be voted for.
    pub fn accepts_twins(&self, twins: Option<Digest>) -> bool {
        let passes = |key| self.verdicts.image(&key).status().keeps_votes();
        twins.is_none_or(|image| verdicts::twins(self.platform, image).is_some_and(passes))
    }

    /// Name, version and digest of every image that a snapshot has listed or somebody has voted for.
    pub fn known_images(&self) -> Result<BTreeSet<(Name, String, Digest)>> {
        let judge = self.judge()?;
        // A policy that is made of an incomplete list would say nothing against the missing images.
        judge.history.as_ref().map_err(doing("read the signatures"))?;
        judge.ledger.unreadable.as_ref().map_or(Ok(()), Err).map_err(doing("read the signatures"))?;
        let mut all = BTreeSet::new();
        for ((_, name, image), versions) in
            self.verdicts.versions.iter().filter(|(key, _)| key.0 == self.platform)
        {
            all.extend(versions.keys().map(|(version, _)| (name.clone(), version.clone(), *image)));
        }
        Ok(all)
    }
}
